"""In generated meetings, every vote and declaration is judged by the quorum of its own sitting.

Members come and go, and the chair adjourns and calls sittings at random. What must happen is worked out here from who
is in the room, and is held against the desk, the results, the minutes and both audits.
"""

import asyncio
import os
import re
import secrets
from dataclasses import dataclass, field
from fractions import Fraction
from random import Random
from typing import NamedTuple

import pytest

from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting import codes
from ballot.voting.definitions.definition import election_id
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount
from tests.support import node
from tests.support.coded import Coded
from tests.support.drafting import Committee, Vote, contest, refused
from tests.support.meetings import motion, open_business
from tests.support.minutes import minutes_text

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

MEETINGS = int(os.environ.get("GENERATED_MEETINGS", "8"))
IN_CI = 2
WEIGHTS = (1, 2, 3, 5, 8)
QUORUMS = {"heads": (2, 3, 4, "1/2", "3/4"), "weight": (6, 10, 14, "1/2", "3/4")}
SITTINGS = 3


class Expectation(NamedTuple):
    """`has_quorum` is None where those present are one. A declaration has no `verdict`."""

    title: str
    sitting: int
    has_quorum: bool | None
    verdict: str = ""


@dataclass
class GeneratedMeeting:
    """`weights` and `holders` are by member, `quorums` by sitting, and `expectations` by vote."""

    committee: Committee
    rng: Random
    unit: str
    has_codes: bool
    id: str = ""
    organiser: Organiser | None = None
    weights: dict = field(default_factory=dict)
    holders: dict = field(default_factory=dict)
    present: set = field(default_factory=set)
    quorums: list = field(default_factory=list)
    expectations: dict = field(default_factory=dict)

    def ask(self, method, path="", body=None):
        return self.committee.ask(method, f"/meetings/{self.id}{path}", body)

    async def prepare(self):
        seed = secrets.token_bytes(32)
        key = codes.organiser_key(seed) if self.has_codes else None
        self.organiser = Organiser(self.committee.town.organiser_account.api, key)
        self.quorums = [self.rng.choice(QUORUMS[self.unit][1:])]
        fields = {"quorum": self.quorums[0], "quorum_by": self.unit, "proxies": 2}
        fields |= {"way": "code", "organiser_key": key.public.hex()} if key else {}
        self.id = (await self.committee.ask("POST", "/meetings", {"title": "Meeting"} | fields))["id"]
        member_list = Vote(self.committee, self.id)
        coded = Coded(self.committee.town, unb64(self.id), seed)
        lines = [coded.line(secrets.token_bytes(16)) if key else {"email": f"m{n}@example.org"} for n in WEIGHTS]
        voters = [line | {"weight": weight} for line, weight in zip(lines, WEIGHTS, strict=True)]
        await member_list.post("/roll", voters=voters)
        roll = sorted((await member_list.get("/roll"))["voters"], key=lambda voter: voter["weight"])
        self.weights = {voter["id"]: voter["weight"] for voter in roll}
        holder, *members = self.rng.sample(list(self.weights), 3)
        for member in members:
            await self.organiser.proxies(unb64(self.id)).record(member, holder)
            self.holders[member] = holder
        await self.ask("POST", "/begin", {})

    async def preside(self):
        await self._fill_room()
        if self.rng.random() < 0.5:
            await self._call_sitting()
        while True:
            for _ in range(2):
                await self.rng.choice([self._vote, self._vote, self._declare])()
                if len(self.present) > 1:
                    attendees = [member for member in self.weights if member in self.present]
                    await self._mark(self.rng.choice(attendees), False)
            if len(self.quorums) == SITTINGS:
                break
            await self._vote(procedural=True)
            await self.ask("POST", "/adjourn", {})
            self.present.clear()
            await self._call_sitting()
            await self.ask("POST", "/resume", {})
            await self._fill_room()
        await self.ask("POST", "/end", {})

    async def _call_sitting(self):
        self.quorums.append(self.rng.choice([None, *QUORUMS[self.unit]]))
        await self.organiser.chair(unb64(self.id)).call_sitting(len(self.quorums), self.quorums[-1])

    async def _fill_room(self):
        for member in self.rng.sample(list(self.weights), self.rng.randint(2, 4)):
            await self._mark(member, True)

    async def _mark(self, member, is_present):
        await self.ask("PUT", f"/attendance/{member}", {"present": is_present})
        self.present ^= {member}

    def _entitled(self):
        return [member for member in self.weights if self.present & {member, self.holders.get(member)}]

    def _has_quorum(self):
        quorum = self.quorums[-1]
        if quorum is None:
            return None
        worth = self.weights if self.unit == "weight" else dict.fromkeys(self.weights, 1)
        needed = quorum if isinstance(quorum, int) else Fraction(quorum) * sum(worth.values())
        return sum(worth[member] for member in self._entitled()) >= needed

    def _title(self):
        return f"Business {len(self.expectations) + 10}"

    async def _declare(self):
        if self._has_quorum() is False:
            item = await self.committee.add_vote(self.id, contests=[contest("Auditor", "Bo", unopposed=True)])
            assert (await refused(item.post("/declare"))).refusal == "NoQuorum"
            await item.post("/cancel")
            return
        title = self._title()
        item = await self.committee.add_vote(self.id, contests=[contest(title, "Ada", unopposed=True)])
        await item.post("/declare")
        self.expectations[item.id] = Expectation(title, len(self.quorums), self._has_quorum())

    async def _vote(self, *, procedural=False):
        title = self._title()
        vote = await self.committee.add_vote(self.id, questions=[motion(title)], procedural=procedural)
        has_quorum = self._has_quorum()
        is_void = has_quorum is False and not procedural
        assert (await self.ask("GET"))["presence"]["has_quorum"] is has_quorum
        entries = (await open_business(self.committee, self.id))["entries"]
        [warnings] = [entry["warnings"] for entry in entries if entry["vote"] == vote.id]
        assert any(warning["code"] == "no_quorum" for warning in warnings) == is_void
        await self._raise_all_hands(vote)
        verdict = "no_quorum" if is_void else "carried"
        self.expectations[vote.id] = Expectation(title, len(self.quorums), has_quorum, verdict)

    async def _raise_all_hands(self, vote):
        election = unb64(vote.id)
        eid = election_id(unb64((await vote.post("/opening"))["definition"])) if self.has_codes else b""
        await self.organiser.open(election, eid)
        await self.organiser.tick_paper_voters(election, list(map(unb64, self._entitled())))
        await self.organiser.close(election)
        yes = [QuestionCount([AnswerCount([0], 1)], 0)]
        batches = [PaperBatch([member], self.weights[member], "", yes) for member in self._entitled()]
        await self.organiser.enter_paper_ballots(election, batches)
        await vote.results()


def verdicts_in(report):
    elections = [election for election in report["elections"] if election.get("decision")]
    return {b64(bytes.fromhex(audited["election"])): audited["decision"][0]["verdict"] for audited in elections}


@pytest.mark.parametrize(
    "seed", [pytest.param(seed, marks=[pytest.mark.extended] * (seed >= IN_CI)) for seed in range(MEETINGS)]
)
@pytest.mark.small_classes
async def test_the_desk_the_minutes_and_both_audits_agree_on_each_sittings_quorum(committee, seed, tmp_path):
    town = committee.town
    meeting = GeneratedMeeting(committee, Random(seed), ("heads", "weight")[seed // 2 % 2], has_codes=bool(seed % 2))
    await meeting.prepare()
    await meeting.preside()

    minutes = " ".join((await minutes_text(town.organiser, unb64(meeting.id))).split())
    sittings = minutes.split("Sitting ")[1:]
    assert len(sittings) == SITTINGS
    for title, sitting, has_quorum, verdict in meeting.expectations.values():
        told = re.split(r"[\d.] Business", sittings[sitting - 1].split(title, 1)[1])[0]
        assert ("The meeting had its quorum." in told) == bool(has_quorum), told
        assert ("no quorum" in told) == (has_quorum is False), told
        assert ("Carried" in told) == (verdict == "carried"), told

    verdicts = {vote: expected.verdict for vote, expected in meeting.expectations.items() if expected.verdict}
    for vote, verdict in verdicts.items():
        assert (await Vote(committee, vote).get("/results"))["decision"][0]["verdict"] == verdict
    export = tmp_path / "export"
    export.write_bytes(await town.export())
    reports = [(await town.audit()).to_json(), *await asyncio.to_thread(node.audits, [export])]
    for report in reports:
        assert report["passed"] and verdicts_in(report).items() >= verdicts.items()
        [audited] = [entry for entry in report["meetings"] if entry["meeting"] == unb64(meeting.id).hex()]
        assert [sitting["quorum"] for sitting in audited["sittings"]] == [str(q or "") for q in meeting.quorums[1:]]
