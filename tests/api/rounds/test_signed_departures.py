"""With voting codes, an annulment keeps a round's departures if it brings an order for each."""

import secrets

import msgspec
import pytest

from ballot.ledger.format.base64url import b64, unb64
from ballot.voting import codes, orders
from ballot.voting.definitions.definition import election_id
from ballot.voting.paper import PaperBatch, encode_paper, paper_digest
from tests.support import node
from tests.support.coded import Coded
from tests.support.drafting import Committee, Vote, contest, refused, winners

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]

REASON = "Guests voted."


class CodedMeeting:
    """Three members with codes, who vote by a show of hands."""

    def __init__(self, committee: Committee) -> None:
        self.committee = committee
        self.seed = secrets.token_bytes(32)
        self.voters: list[bytes] = []

    async def begin(self) -> str:
        key = codes.organiser_key(self.seed).public.hex()
        fields = {"title": "Meeting", "scheme": "open", "way": "code", "organiser_key": key}
        meeting = (await self.committee.ask("POST", "/meetings", fields))["id"]
        members = Coded(self.committee.town, unb64(meeting), self.seed)
        await members.ask("POST", "/roll", {"voters": list(map(members.line, members.voters))})
        await self.committee.ask("POST", f"/meetings/{meeting}/begin", {})
        self.voters = sorted(members.voters)
        for voter in self.voters:
            await self.committee.ask("PUT", f"/meetings/{meeting}/attendance/{b64(voter)}", {"present": True})
        return meeting

    async def sign(self, vote: Vote, *acts: orders.Act) -> list[str]:
        """Returns an order for each act, each following the one before."""
        coded = Coded(self.committee.town, unb64(vote.id), self.seed)
        newest = await coded.newest()
        signed = []
        for act in acts:
            signed.append(await coded.order(act, newest))
            newest = orders.as_newest(signed[-1])
        return list(map(b64, signed))

    async def hold(self, vote: Vote, choices: list[int]) -> None:
        eid = election_id(unb64((await vote.post("/opening"))["definition"]))
        opening, *later = await self.sign(vote, orders.opening(eid), orders.ticking(self.voters), orders.CLOSING)
        await vote.post(f"/open?order={opening}", eid=b64(eid), by_hand=True, hand_orders=later)
        answers = [[{"answers": [{"answer": [choice], "ballots": 1}], "spoilt": 0}] for choice in choices]
        batches = [
            {"voters": [b64(voter)], "weight": 1, "group": "", "questions": questions}
            for voter, questions in zip(self.voters, answers, strict=True)
        ]
        document = encode_paper(msgspec.convert(batches, list[PaperBatch]))
        [order] = await self.sign(vote, orders.entering_paper(paper_digest(document)))
        await vote.post(f"/paper/ballots?order={order}", batches=batches)
        await vote.results()

    async def annul(self, vote: Vote, **body: object) -> Vote:
        [order] = await self.sign(vote, orders.annulling(REASON))
        return await vote.make(f"/annul?order={order}", reason=REASON, **body)


def declining(name: str) -> orders.Act:
    return orders.ruling(0, "declined", [name], [], False, "In the hall.")


async def runoff_that_ada_declined(chair: CodedMeeting) -> tuple[Vote, Vote]:
    office = contest("Chair", "Ada", "Bo", "Cy", "Di", rules={"needs": ">3/4", "ties": "open"})
    first = await chair.committee.add_vote(await chair.begin(), contests=[office])
    await chair.hold(first, [0, 1, 2])
    second = await first.make("/second-round")
    await chair.hold(second, [0, 0, 1])
    [order] = await chair.sign(second, declining("Ada"))
    await second.post(f"/rulings?order={order}", kind="declined", candidates=["Ada"], reason="In the hall.")
    return first, second


async def test_a_signed_departure_is_recorded_on_the_round_before(town):
    chair = CodedMeeting(await Committee.of(town))
    first, second = await runoff_that_ada_declined(chair)
    [ruling] = (await second.get("/annul"))["rulings"]
    assert (ruling["election"], ruling["candidates"], ruling["reason"]) == (first.id, ["Ada"], "In the hall.")
    wrong_orders = await chair.sign(first, declining("Bo"))
    assert (await refused(chair.annul(second, ruling_orders=wrong_orders))).refusal == "BadOrder"
    ruling_orders = await chair.sign(first, declining("Ada"))
    repeat = await chair.annul(second, ruling_orders=ruling_orders)
    assert await chair.annul(second, ruling_orders=ruling_orders) == repeat
    [ruling] = (await first.get("/results"))["rulings"]
    assert (ruling["election"], ruling["candidates"]) == (first.id, ["Ada"])
    assert (await repeat.get())["questions"][0]["options"] == ["Bo", "Cy"]
    await chair.hold(repeat, [0, 0, 1])
    assert winners(await first.get("/results")) == [["Bo"]]
    assert (await town.audit()).passed
    with node.running_verifier() as verify:
        assert verify(await town.export(), None, ())["findings"] == []


async def test_without_their_orders_the_annulment_records_no_ruling(committee):
    chair = CodedMeeting(committee)
    first, second = await runoff_that_ada_declined(chair)
    repeat = await chair.annul(second)
    assert (await first.get("/results")).get("rulings", []) == []
    assert "Ada" not in (await repeat.get())["questions"][0]["options"]
