"""A chair who generates a meeting, and always takes the first entry of its open business."""

from contextlib import suppress
from dataclasses import dataclass, field
from random import Random

from ballot.client.api import Refused
from tests.support.drafting import WEIGHTS, Committee, Vote, contest
from tests.support.meetings import count_hands, motion, open_business

PEOPLE = ("Ada", "Bo", "Cy", "Di", "Eve")
RULES = (
    {"ties": "decide"},
    {"ties": "open"},
    {"needs": ">1/2", "ties": "open"},
    {"needs": ">1/2", "ties": "decide"},
    {},
)
RESTLESS_STEPS = 14
"""For this many steps, members come and go, and candidates withdraw or decline. Then the room settles down."""
MOST_STEPS = 80


def warning_in(entry, code):
    return next((warning for warning in entry["warnings"] if warning["code"] == code), {})


@dataclass
class Chair:
    """`present` has the weights of the voters who are in the room."""

    committee: Committee
    rng: Random
    meeting: str = ""
    has_one_office: bool = False
    is_restless: bool = True
    present: set = field(default_factory=lambda: set(WEIGHTS))
    offices: int = 0

    async def prepare(self):
        self.has_one_office = self.rng.random() < 0.8
        self.meeting = await self._call_meeting()
        await self._ask("POST", "/items", {"title": "Welcome"})
        for _ in range(self.rng.randint(2, 3)):
            await self.committee.add_vote(
                self.meeting, contests=[self._office() for _ in range(self.rng.randint(1, 2))]
            )
        main = await self.committee.add_vote(self.meeting, questions=[motion("That we spend 100", ties="decide")])
        await self._move_amendment(main)
        await self._ask("POST", "/items", {"title": "Any other business"})

    def _call_meeting(self):
        return self.committee.meeting(one_office=self.has_one_office, quorum=3, needs_quorum=True)

    async def _move_amendment(self, main):
        await self.committee.add_vote(self.meeting, questions=[motion("Replace 100 by 80")], amends=main.id)

    def _lacks_quorum(self):
        return 1 not in self.present

    def _office(self):
        self.offices += 1
        title = f"Office {self.offices}"
        names = self.rng.sample(PEOPLE, self.rng.choice([1, 2, 2, 3, 4]))
        if len(names) == 1:
            return contest(title, *names, if_unopposed=self.rng.choice(["elected", "yes_no"]))
        seats = {"seats": 2} if len(names) > 2 and self.rng.random() < 0.4 else {}
        return contest(title, *names, rules=self.rng.choice(RULES) | seats)

    async def preside(self):
        for step in range(MOST_STEPS):
            self.is_restless = step < RESTLESS_STEPS
            await self._come_and_go()
            entries = (await open_business(self.committee, self.meeting))["entries"]
            if not entries:
                return
            entry = entries[0]
            print(entry)
            await getattr(self, f"_{entry['kind']}")(entry, Vote(self.committee, entry["vote"], self.meeting))
            if self._happens(0.15):
                await self._decline()
        raise AssertionError("the meeting does not end")

    def _happens(self, chance):
        return self.is_restless and self.rng.random() < chance

    def _ask(self, method, path, body=None):
        return self.committee.ask(method, f"/meetings/{self.meeting}{path}", body)

    async def _come_and_go(self):
        is_present = not self._happens(0.2)
        if is_present != (1 in self.present):
            voter, _, _ = await Vote(self.committee, self.meeting).voter_ids()
            await self._ask("PUT", f"/attendance/{voter}", {"present": is_present})
            self.present ^= {1}

    async def _discuss(self, entry, vote):
        await self._ask("PUT", "/debate", {"item": entry["item"]})

    async def _declare(self, entry, vote):
        await (self._remove_obstacle(entry, vote) if warning_in(entry, "obstacle") else vote.post("/declare"))

    async def _reword(self, entry, vote):
        await vote.patch(questions=[motion("That we spend 80", ties="decide")])

    async def _further_round(self, entry, vote):
        further = await vote.make("/second-round", yes_no_if_alone=True)
        if self.rng.random() < 0.7:
            await self._ask("PUT", "/agenda", {"votes": [further.id]})

    _repeat = _further_round

    async def _ruling(self, entry, vote):
        decision = (await vote.get("/results"))["decision"][entry["question"]]
        tie = next(tie for tie in decision["ties"] if tie["decidable"] and tie["about"] != "reserves")
        choice = {"candidates": tie["candidates"], "chosen": [self.rng.choice(tie["candidates"])]}
        await vote.post("/rulings", question=entry["question"], kind="tie", reason="By lot.", **choice)

    async def _vote(self, entry, vote):
        if warning_in(entry, "obstacle"):
            await self._remove_obstacle(entry, vote)
            return
        assert bool(warning_in(entry, "no_quorum")) == self._lacks_quorum()
        shown = await vote.open()
        elections = [number for number, asked in enumerate(shown["questions"]) if asked["method"] == "approval"]
        if elections and self._happens(0.2):
            number = self.rng.choice(elections)
            with suppress(Refused):
                await vote.post(
                    "/withdraw", question=number, name=self.rng.choice(shown["questions"][number]["options"])
                )

    async def _remove_obstacle(self, entry, vote):
        """Does what the refusal says: takes an officer off the ballot, or drops a round that is outdated."""
        obstacle = warning_in(entry, "obstacle")["obstacle"]
        if entry["item"] != vote.id:
            await vote.post("/cancel")
            return
        assert obstacle["cause"] in ("holds_office", "stands_elsewhere"), obstacle
        contests = await vote.contests()
        for office in contests:
            office["candidates"] = [
                candidate for candidate in office["candidates"] if candidate["name"] != obstacle["values"]["name"]
            ]
        contests = [office for office in contests if office["candidates"]]
        for office in contests:
            if len(office["candidates"]) == 1:
                office["rules"] = {}
        await (vote.patch(contests=contests) if contests else vote.post("/cancel"))

    async def _close(self, entry, vote):
        entitled = [voter["id"] for voter in (await vote.get("/roll"))["voters"]]
        await vote.post("/paper/voters", voters=entitled)
        await vote.post("/close")

    async def _count(self, entry, vote):
        shown = await vote.get()
        if not shown["awaits_paper"]:
            await vote.results()
            return
        weights = WEIGHTS[-shown["roll_size"] :]
        questions = list(zip(shown["questions"], shown["withdrawn"], strict=True))
        await count_hands(vote, {weight: [self._answer(*asked) for asked in questions] for weight in weights})

    def _answer(self, question, withdrawn):
        """A restless room marks at random, and often everybody or nobody. A settled one marks the first."""
        options = [option for option in range(len(question["options"])) if option not in withdrawn]
        if not self.is_restless:
            return options[: question["rules"].get("seats", 1)]
        count = self.rng.choice([0, 1, 1, question["max_choices"], question["max_choices"]])
        return sorted(self.rng.sample(options, min(count, len(options))))

    async def _decline(self):
        seats = [
            (link, seat["name"]) for link, decision in (await self.decisions()).items() for seat in decision["seats"]
        ]
        if seats:
            (election, question), name = self.rng.choice(seats)
            ruling = {"question": question, "kind": "declined", "candidates": [name], "reason": "In the hall."}
            with suppress(Refused):  # For example, a further round is running.
                await Vote(self.committee, election).post("/rulings", new_vote=self.rng.random() < 0.3, **ruling)

    async def decisions(self):
        """Returns the decision on each office, by the election and question of its first round."""
        decisions = {}
        for vote in (await self._ask("GET", ""))["votes"]:
            if vote["status"] == "tallied" or (vote["status"] == "draft" and not vote["questions"]):
                results = await Vote(self.committee, vote["id"]).get("/results")
                for decision in [*(results["decision"] or ()), *(seats["decision"] for seats in results["unopposed"])]:
                    first = decision["rounds"][0]
                    decisions[first["election"], first["question"]] = decision
        return decisions
