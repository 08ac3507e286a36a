"""All ways of repeating a round give the same ballot, which is that of a new round."""

from contextlib import suppress
from dataclasses import dataclass, field
from random import Random

import pytest

from ballot.client.api import Refused
from tests.support.drafting import Committee, Vote, contest

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

NAMES = ["Ana", "Bo", "Cy", "Di", "Eve", "Fay"]
SEEDS = range(1, 6)
ROUNDS = 2


def random_office(rng, title):
    names = rng.sample(NAMES, 4)
    rules = {"ties": "open", "needs": ">3/4"}
    if title == "Board":
        rules |= {"seats": 2, "terms": ["2 years", "1 year"]}
        rules["limits"] = [{"name": "Staff", "candidates": names[:2], "at_most": 1}]
    method = "approval" if title == "Board" else rng.choice(["approval", "plurality", "irv"])
    return contest(title, *({"name": name, "id": name} for name in names), method=method, rules=rules)


@dataclass
class Course:
    """An election or a meeting whose further rounds go wrong. `counted` has the votes that stand."""

    committee: Committee
    rng: Random
    in_meeting: bool
    counted: list[Vote] = field(default_factory=list)
    options: dict = field(default_factory=dict)
    compared: int = 0

    async def run(self):
        await self.begin()
        for number in range(ROUNDS):
            due = [vote for vote in self.counted if (await vote.get("/results"))["next_round"]]
            if due:
                await self.hold_twice(self.rng.choice(due), f"Newcomer {number}")

    async def begin(self):
        self.options = {"yes_no_if_alone": self.rng.random() < 0.7}
        offices = [random_office(self.rng, title) for title in ("Chair", "Clerk", "Board")]
        one_office = self.rng.random() < 0.6
        if self.in_meeting:
            meeting = await self.committee.meeting(["Late"], one_office=one_office, quorum=4, needs_quorum=True)
            votes = [await self.committee.add_vote(meeting, contests=part) for part in (offices[:2], offices[2:])]
        else:
            votes = [await self.committee.draft(contests=offices, one_office=one_office)]
        for vote in votes:
            with suppress(Refused):  # One of its candidates may have been elected.
                await self.open(vote)
                await self.count(vote)
                self.counted.append(vote)

    async def open(self, vote):
        """In a meeting, the member who makes the quorum comes or goes first."""
        if vote.meeting:
            roll = await self.committee.ask("GET", f"/elections/{vote.meeting}/roll")
            [late] = [line["id"] for line in roll["voters"] if line["name"] == "Late"]
            attendance = {"present": self.rng.random() < 0.75}
            await self.committee.ask("PUT", f"/meetings/{vote.meeting}/attendance/{late}", attendance)
        await vote.open()

    async def count(self, vote):
        questions = (await vote.get())["questions"]
        await vote.count(*([[self.rng.choice(asked["options"])] for _ in range(3)] for asked in questions))

    async def hold_twice(self, earlier, newcomer):
        """Holds a further round with mishaps, compares its repeats, and holds one of them."""
        due = (await earlier.get("/results"))["next_round"]
        nominated = [{"name": newcomer, "question": self.rng.choice(due)}] * (self.rng.random() < 0.4)
        vote = await self.new_round(earlier, nominated)
        if vote is None:
            return
        await self.open(vote)
        shown = await vote.get()
        leavers = await self.mishaps(vote, shown["questions"])
        ways = await self.ways_of_repeating(vote)
        ballots = []
        for way in ways:
            try:
                repeat = await way(vote)
            except Refused as refusal:  # A withdrawal that settles one of its questions forbids a correction.
                assert refusal.cause == "round_settled"
                return
            ballots.append(await ballot_of(repeat))
            if repeat and way != ways[-1]:
                await repeat.post("/cancel")
        due = (await earlier.get("/results"))["next_round"]
        nominated = [entry for entry in nominated if entry["question"] in due and newcomer not in leavers]
        new_round = await self.new_round(earlier, nominated)
        texts = {asked["text"] for asked in shown["questions"]}
        expected = [asked for asked in await ballot_of(new_round) if asked["text"] in texts]
        assert ballots == [expected] * len(ways), [way.__name__ for way in ways]
        self.compared += bool(expected)
        if new_round not in (None, repeat):  # The same request returns the same draft.
            await new_round.post("/cancel")
        if repeat:
            await self.open(repeat)
            await self.count(repeat)
            self.counted.append(repeat)

    async def new_round(self, earlier, nominated):
        return await unless_nothing_is_due(earlier.make("/second-round", nominated=nominated, **self.options))

    async def mishaps(self, vote, questions):
        """Returns those who withdrew or declined. The vote ends up open, cancelled or counted."""
        number = self.rng.randrange(len(questions))
        leavers = [self.rng.choice([name for name in questions[number]["options"] if name != "None of these"])]
        if self.in_meeting and self.rng.random() < 0.4:
            await self.count(vote)
            await vote.post("/rulings", question=number, kind="declined", candidates=leavers, reason="In the hall.")
        else:
            await vote.post("/withdraw", question=number, name=leavers[0])
            if self.rng.random() < 0.5:
                return leavers
            await vote.post("/cancel")
        first = self.rng.choice(self.counted)
        ruling = {"kind": "declined", "candidates": [self.rng.choice(NAMES)], "reason": "By letter."}
        with suppress(Refused):  # She may not have stood there.
            await first.post("/rulings", question=0, **ruling)
        return leavers

    async def ways_of_repeating(self, vote):
        if not self.in_meeting:
            return [self.correct_as_the_console]
        status = (await vote.get("/status"))["status"]
        if status == "cancelled":
            return [self.repeat, self.annul]
        return [self.annul, self.repeat] if status == "open" else [self.annul]

    async def annul(self, vote):
        repeat = await unless_nothing_is_due(vote.make("/annul", reason="Guests.", reinstate=False, **self.options))
        if repeat is None and (await vote.get("/status"))["status"] == "open":
            await vote.post("/cancel")
        return None if repeat == vote else repeat

    async def repeat(self, vote):
        return await unless_nothing_is_due(vote.make("/repeat", **self.options))

    async def correct_as_the_console(self, vote):
        contests = (await vote.get("/reissue"))["contests"]
        request = vote.make("/reissue", contests=contests, send=False, mail=False, **self.options)
        repeat = await unless_nothing_is_due(request)
        if repeat is None:
            await vote.post("/cancel")
        return repeat


async def unless_nothing_is_due(request):
    try:
        return await request
    except Refused as refusal:
        if refusal.refusal != "NoSecondRound" and "no candidate is left" not in refusal.detail:
            raise
        return None


async def ballot_of(vote):
    """Leaves out the majority, which a repeat keeps even if the decision now announces another."""
    questions = (await vote.get())["questions"] if vote else []
    return [asked | {"rules": asked["rules"] | {"needs": None}} for asked in questions]


@pytest.mark.extended
async def test_all_ways_of_repeating_a_round_give_the_same_ballot(committee):
    compared = 0
    for seed in SEEDS:
        print("seed", seed)
        course = Course(committee, Random(seed), in_meeting=seed % 4 > 0)
        await course.run()
        compared += course.compared
    assert compared >= len(SEEDS)
