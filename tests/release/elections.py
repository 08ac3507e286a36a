"""Holds varied elections and records the answers. `answers.py` runs this file with the code of an earlier release.

It records every request that changes something. Between the steps, it reads every route that the release offered for an
election. No count has a tie that the lot would break.
"""

import asyncio
import json
import re
import sys
import traceback
from collections import Counter
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace

from ballot.client.api import Connections, Refused
from ballot.client.code_file import CodeHolder, new_code_file, new_voter_id
from ballot.client.code_keeper import CodeKeeper
from ballot.client.organiser import Organiser
from ballot.client.trustee import Trustee
from ballot.keys.make import load_genesis
from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.members import RollMember
from ballot.local.cluster import read_environment
from ballot.node.config import read_settings
from ballot.node.operator import change_role
from ballot.voting.definitions.question import Question
from ballot.voting.paper import AnswerCount, PaperBatch, QuestionCount
from tests.promises.stored import MOTION, vote_for_all, vote_with_code
from tests.support.mix_town import count_mixnet, open_mixnet
from tests.support.town import Town, refusal
from tests.support.waiting import PATIENCE_S, until
from tests.world.keys import key

NAMES = ["Ada", "Bo", "Cy"]
PEOPLE = ["Ann Berg", "John Smith", "Eva Lund", "Max Roth", "Ines Diaz", "Uwe Ott"]
CHAIR = Question("Chair", "plurality", NAMES[:2], 1)
RANKINGS = [[0, 1, 2]] * 3 + [[1, 0, 2]] * 2
DEADLINE = "2099-01-01T00:00:00Z"
NOT_READ = re.compile(r"/(events|keepsake|attachments)$")
"""A stream that never ends, a copy of the pages, and single files."""
FOR_VOTERS = re.compile(r"\}(/(proxy|own|call|status|roll))?$")


class Recording:
    def __init__(self):
        self.answers, self.step, self.includes_reading, self._seen = {}, "", False, Counter()

    def listen(self):
        send = Connections.send

        async def recorded(connections, node, method, path, **options):
            try:
                reply = await send(connections, node, method, path, **options)
            except Refused as refused:
                cause = {"cause": refused.cause} if getattr(refused, "cause", "") else {}
                self._add(method, path, {"status": refused.status, "refusal": refused.refusal} | cause)
                raise
            body = "<a file>" if reply.body else None
            with suppress(ValueError):
                body = json.loads(reply.body)
            self._add(method, path, {"status": reply.status, "body": body})
            return reply

        Connections.send = recorded

    def _add(self, method, path, answer):
        if self.step and (method != "GET" or self.includes_reading):
            name = f"{self.step}: {method} {re.sub('[A-Za-z0-9_-]{22,}', '{}', path)}"
            self._seen[name] += 1
            self.answers[f"{name} #{self._seen[name]}"] = answer


class Club(Town):
    def __init__(self, cluster, routes):
        super().__init__(cluster)
        self.routes, self.recording = routes, Recording()

    async def caught_up(self, account=None):
        """There is only one node."""

    def members(self, weights=(1,) * 6, groups=("",) * 6):
        details = enumerate(zip(PEOPLE, self.people, weights, groups, strict=False), 1)
        return [
            RollMember(number=str(number), name=name, email=voter.account.email, weight=weight, group=group)
            for number, (name, voter, weight, group) in details
        ]

    async def read(self, account, moment, paths):
        recording, step = self.recording, self.recording.step
        recording.step, recording.includes_reading = f"{step}, {moment}", True
        try:
            for path in paths:
                await refusal(account.api.ask("GET", path))
        finally:
            recording.step, recording.includes_reading = step, False

    async def look(self, moment, election, kind="elections"):
        """Reads all about it as the organiser, and some as a voter, once its mail has left."""

        async def is_quiet():
            counts = (await self.organiser.mailed(election))["counts"]
            return all(count["state"] == "sent" for count in counts)

        await until(is_quiet)
        routes = [
            route for route in self.routes if route.startswith(f"/api/{kind}/{{}}") and not NOT_READ.search(route)
        ]
        await self.read(self.organiser_account, moment, [route.format(b64(election)) for route in routes])
        paths = [route.format(b64(election)) for route in routes if FOR_VOTERS.search(route)]
        await self.read(self.people[0].account, f"{moment}, as a voter", paths)

    async def cast_all(self, election, ballots):
        for voter, answers in zip(self.people, ballots, strict=False):
            opened = await voter.fetch_election(election)
            await voter.ask_credential(opened)
            voter.fill_in(opened, answers)
            await voter.accept(opened, (await self.cast(voter, opened)).json())

    async def result(self, election, moment="counted"):
        await self.organiser.wait_for(election, ["tallied"], PATIENCE_S)
        await self.attested(election)
        await self.look(moment, election)

    async def finish(self, election, ballots=(), moment="counted"):
        await self.cast_all(election, ballots)
        await self.organiser.close(election)
        await self.result(election, moment)

    async def ids(self, election):
        return {voter["name"]: unb64(voter["id"]) async for voter in self.organiser.voters(election)}

    async def close_with_paper(self, election, names):
        """These members vote for the first option on paper, and are entered as `ballot organiser paper` does."""
        ids, piles = await self.ids(election), {}
        ticked = await self.organiser.tick_paper_voters(election, [ids[name] for name in names])
        await self.look("open", election)
        await self.organiser.close(election)
        await self.organiser.wait_for(election, ["published"], PATIENCE_S)
        for voter in ticked["voters"]:
            piles.setdefault((voter["units"], voter["group"]), []).append(voter["id"])
        batches = [
            PaperBatch(voters, *pile, [QuestionCount([AnswerCount([0], len(voters))], 0)])
            for pile, voters in sorted(piles.items())
        ]
        await self.organiser.enter_paper_ballots(election, batches)
        await self.result(election)


async def accounts(club):
    club.people = [await club.voter(password=not number) for number in range(len(PEOPLE))]
    account = club.people[0].account
    await account.login()
    await account.refresh()
    await refusal(Organiser(account.api).draft("Not allowed", [CHAIR]))
    await club.read(account, "signed in", ["/api/auth/me", "/api/auth/provider", "/api/branding", "/api/roles"])


async def every_method(club):
    questions = [
        Question("Plurality", "plurality", NAMES, 1, {"quorum": "1/2"}),
        Question("Motion", "motion", ["Yes", "No", "Abstain"], 1, {"needs": ">=2/3"}),
        Question("Approval", "approval", NAMES, 2, {"seats": 2}),
        Question("Runoff", "irv", NAMES, 3),
        *(Question(method, method, NAMES, 3, {"seats": 2}) for method in ("stv", "meek")),
        Question("Grades", "majority_judgement", NAMES, 3, grades=["Good", "Fair", "Poor"]),
        *(Question(method, method, NAMES, 3) for method in ("schulze", "score", "star")),
    ]
    organiser = club.organiser
    election = await organiser.draft("Methods", questions, closes_at=DEADLINE, audience="everyone")
    await refusal(organiser.open(election))
    await organiser.amend(election, {"description": "One question for each method."})
    await organiser.upload_roll(election, club.members())
    await organiser.committee(election).appoint(club.people[5].account.email, "observer")
    await club.look("draft", election)
    await organiser.open(election)
    await organiser.mail(election, "invitation")
    await refusal(organiser.amend(election, {"title": "Too late"}))
    await club.look("open", election)
    ballots = [
        [order[:1], order[:1], sorted({0, order[0]}), *[order] * 4, *[[rank + 1 for rank in order]] * 3]
        for order in RANKINGS
    ]
    await club.finish(election, ballots)
    await organiser.copy(election)


async def weights_and_groups(club):
    staff = Question("Staff", "motion", ["Yes", "No"], 1, {"count_by": "both"}, groups=["A"])
    election = await club.open_for(club.members([3, 1, 1, 1], "AABB"), [CHAIR, staff], "Shares")
    await club.finish(election, [[[0], [0]], [[1], [1]], [[1], []]])


async def proxies_and_paper(club):
    election = await club.open_for(club.members([2, 2, 1, 2]), [CHAIR], "Paper", proxies=1, paper=True)
    holder, member = (voter.account for voter in club.people[:2])
    await club.organiser.proxies(election).record(member.email, holder.email)
    await refusal(club.organiser.proxies(election).record(holder.email, member.email))
    await vote_for_all(club, holder, election, [0])
    await club.close_with_paper(election, PEOPLE[2:4])


async def unused_groups(club):
    election = await club.open_for(club.members(groups="AABC"), [CHAIR], "Branches", paper=True)
    await club.cast_all(election, [[[0]], [[1]]])
    await club.close_with_paper(election, PEOPLE[2:4])


async def unused_groups_with_weights(club):
    election = await club.open_for(club.members([2, 2, 1], "ABA"), [CHAIR], "Branches and shares")
    await club.finish(election, [[[0]], [[1]], [[0]]])


async def unused_groups_in_a_meeting(club):
    await meeting(club, groups="AABB", weights=[1] * 4)


async def late_voters(club):
    organiser, spouse = club.organiser, {"number": "8", "name": "Per Berg", "email": club.people[0].account.email}
    election = await club.open_for(club.members(), [CHAIR], "Latecomers", late_voters=True)
    await club.cast_all(election, [[[0]], [[0]]])
    ids = await club.ids(election)
    await organiser.upload_roll(election, [club.members()[0], "late@example.org", "no address"])
    await organiser.change_roll(election, [b64(ids["Uwe Ott"])], [{"id": b64(ids["Max Roth"]), "name": "Max Rot"}])
    await refusal(organiser.remove_voter(election, ids["Ann Berg"]))
    await club.look("open", election)
    club.recording.step = "namesakes with numbers"
    await organiser.upload_roll(election, [RollMember(number="7", name="John Smith", email="john@example.org")])
    await refusal(organiser.change_roll(election, add=[spouse]))


async def namesakes_without_numbers(club):
    couple = [RollMember(name=name, email="garcia@example.org") for name in ("Maria Garcia", "Jose Maria Garcia")]
    await club.organiser.upload_roll(await club.organiser.draft("Couple", [CHAIR]), couple)


async def corrections(club):
    organiser, question = club.organiser, Question("Chair", "irv", NAMES, 3)
    election = await organiser.draft("Corrected", [question], opens_at="2098-01-01T00:00:00Z", closes_at=DEADLINE)
    await organiser.upload_csv(election, f"Name;E-mail\nAnn Berg;{club.people[0].account.email}\nBad;x@\n".encode())
    await organiser.open(election)
    await organiser.back_to_draft(election)
    await organiser.open(election)
    await organiser.start(election)
    await organiser.move_deadline(election, datetime(2099, 2, 1, tzinfo=UTC))
    await organiser.plan_reminders(election, [datetime(2099, 1, 15, tzinfo=UTC)])
    await organiser.show_notice(election, "Cy has withdrawn.")
    await organiser.withdraw_candidate(election, 0, "Cy")
    await organiser.cancel(election)
    await club.look("cancelled", election)


async def second_round(club):
    question = Question("Chair", "plurality", NAMES, 1, {"needs": ">1/2"})
    first = await club.open_for(club.members(), [question], "Majority")
    await club.finish(first, [[[option]] for option in (0, 0, 0, 1, 1, 2)])
    second = unb64((await club.organiser.second_round(first, best=2))["id"])
    await club.organiser.open(second)
    await club.finish(second, [[[1]]], "second round counted")
    await club.look("first round afterwards", first)


async def two_drafts_of_a_round(club):
    question = Question("Chair", "plurality", NAMES[:2], 1, {"ties": "open"})
    first = await club.open_for(club.members(), [question], "Tie")
    await club.finish(first, [[[0]], [[1]]])
    for title in ("On Monday", "On Friday"):
        await refusal(club.organiser.second_round(first, title=title))


async def meeting(club, groups=("",) * 4, weights=(2, 1, 1, 1)):
    chair = await club.organiser.call_meeting("Annual meeting", quorum="1/2")
    await club.organiser.upload_roll(chair.meeting, club.members(weights, groups))
    item, vote = await chair.add_item("Report"), await chair.add_vote(MOTION)
    await refusal(club.organiser.open(vote))
    await chair.begin()
    ids = await club.ids(chair.meeting)
    for name in PEOPLE[:3]:
        await chair.mark(ids[name], present=True)
    await chair.write_notes(item, "It was read.")
    await club.organiser.open(vote)
    await club.look("running", chair.meeting, "meetings")
    await club.finish(vote, [[[0]], [[0]], [[1]]])
    await chair.end()
    await club.look("ended", chair.meeting, "meetings")


async def named_vote(club):
    await club.finish(await club.open_for(club.members(), [CHAIR], "Named", scheme="open"), [[[1]]])


async def trustees(club):
    election, account = await club.organiser.draft("Trustees", [CHAIR]), await club.account()
    await club.organiser.upload_roll(election, club.members())
    await club.organiser.invite_trustee(election, account.email, "Tess")
    trustee = Trustee(account, club.log(), key("trustee1"))
    await trustee.enrol(await trustee.invitation(election))
    await club.organiser.open(election)
    await club.cast_all(election, [[[0]]])
    await club.organiser.close(election)
    await club.organiser.wait_for(election, ["published"], PATIENCE_S)
    await trustee.release(await trustee.board(election))
    await club.result(election)


async def mixnet(club):
    election, keepers = await open_mixnet(club, club.members(), [CHAIR], n=1, title="Mixed")
    await club.cast_all(election, [[[0]], [[0]], [[1]]])
    await count_mixnet(club, election, keepers)
    await club.result(election)


async def voting_codes(club):
    organiser = Organiser(club.organiser_account.api)
    election = await organiser.draft("Codes", [CHAIR], closes_at=DEADLINE)
    file = new_code_file(election)
    file.members.extend(CodeHolder(voter=new_voter_id(), name=name) for name in PEOPLE[:2])
    keeper = CodeKeeper(organiser, file)
    await keeper.adopt(election, "code")
    await keeper.enrol(await keeper.compare(election), file.members)
    await organiser.open(election, (await keeper.prepare_opening(await keeper.compare(election))).eid)
    await vote_with_code(club, (await keeper.compare(election)).followed.codes[file.members[0].voter], election, [1])
    await refusal(club.organiser.close(election))
    await organiser.close(election)
    await club.result(election)


async def lists(club):
    for name, account in (("as the organiser", club.organiser_account), ("as a voter", club.people[0].account)):
        await club.read(account, name, ["/api/elections", "/api/meetings"])


async def audit(club):
    report = await club.audit()
    assert (report.passed, report.findings) == (True, []), report.findings


async def rulings(club):
    limit = {"name": "Acme", "candidates": NAMES[:2], "at_most": 1}
    board = Question("Board", "borda", NAMES, 3, {"seats": 2, "limits": [limit], "terms": ["2 years", "1 year"]})
    tied = Question("Chair", "plurality", ["Di", "Ed"], 1, {"ties": "decide"})
    election = await club.open_for(club.members(), [board, tied], "Statutes", one_office=True)
    await club.finish(election, [[[0, 1, 2], [0]], [[0, 1, 2], [1]]])
    ask, path = club.organiser_account.api.ask, f"/api/elections/{b64(election)}/rulings"
    for ruling in (
        {"question": 1, "kind": "tie", "candidates": ["Di", "Ed"], "chosen": ["Ed"]},
        {"question": 0, "kind": "declined", "candidates": ["Ada"]},
    ):
        await ask("POST", f"{path}/preview", ruling)
        await ask("POST", path, ruling | {"reason": "As announced."})
    await club.look("ruled", election)
    await club.organiser.take_ruling_back(election, 2, "A mistake.")


async def nominations(club):
    ask = club.organiser_account.api.ask
    election = unb64((await ask("POST", "/api/elections?unfinished=1", {"title": "AGM", "questions": []})).json()["id"])
    await club.organiser.upload_roll(election, club.members())
    path = f"/api/nominations/{b64(election)}"
    call = {"positions": [{"title": "Chair"}, {"title": "Treasurer"}], "unopposed": "elected"}
    await ask("PUT", path, call | {"closes_at": DEADLINE})
    await club.people[3].account.api.ask("POST", f"{path}/proposals", {"nominee": club.people[0].account.email})
    for voter, name, position in zip(club.people, PEOPLE, (0, 0, 1), strict=False):
        shown = (await voter.account.api.ask("PUT", f"{path}/own", {"name": name, "position": position})).json()
        own = next(nomination for nomination in shown["nominations"] if nomination["own"])
        await ask("POST", f"{path}/entries/{own['id']}/decision", {"accept": True, "version": own["version"]})
    await club.look("called", election, "nominations")
    await audit(club)
    await ask("PUT", path, call | {"closes_at": "2020-01-01T00:00:00Z"})
    await ask("POST", f"{path}/ballot", {})
    await club.look("filled", election)
    await club.organiser.open(election)
    await club.finish(election, [[[0]]])


# The audit comes before the elections that today's server may record in a newer format.
SCENARIOS = [
    *(accounts, every_method, weights_and_groups, proxies_and_paper, corrections, meeting, named_vote, trustees),
    *(mixnet, voting_codes, lists, unused_groups, unused_groups_with_weights, unused_groups_in_a_meeting),
    *(late_voters, namesakes_without_numbers, audit),
    *([nominations, rulings] if hasattr(Organiser, "make_ruling") else []),
    *(second_round, two_drafts_of_a_round),
]


def running_cluster(folder):
    """The node that runs in this folder. Another process starts and stops it."""
    settings = read_settings(read_environment(folder / "node1" / "environment"))
    return SimpleNamespace(
        nodes=[SimpleNamespace(url="http://{}:{}".format(*settings.http))],
        mailbox=folder / "mailbox",
        genesis=load_genesis(folder / "keys" / "genesis"),
        grant=lambda email, role: change_role(settings, email, role),
        start=lambda: None,
        remove=lambda: None,
    )


def main(folder, offered, file):
    cluster = running_cluster(folder)
    club, failures = Club(cluster, sorted(set(re.findall(r"^route GET (\S+)", offered.read_text(), re.MULTILINE)))), {}
    club.start()
    club.recording.listen()
    for scenario in SCENARIOS:
        try:
            club.run(hold(club, scenario))
        except Exception:
            failures[scenario.__name__] = traceback.format_exc()
    club.stop()
    file.write_text(json.dumps({"answers": club.recording.answers, "failures": failures}, indent=1))


async def hold(club, scenario):
    for voter in getattr(club, "people", ()):
        await voter.account.refresh()
    club.recording.step = scenario.__name__.replace("_", " ")
    try:
        await asyncio.wait_for(scenario(club), 5 * PATIENCE_S)
    finally:
        club.recording.step = ""


if __name__ == "__main__":
    main(*map(Path, sys.argv[1:]))
