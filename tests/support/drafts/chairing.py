"""Plays a meeting with one office each, in which the chair and the nominees do whatever comes to mind."""

from collections import Counter
from contextlib import suppress
from dataclasses import dataclass, field
from random import Random

from ballot.client.api import Refused
from tests.support.coded import in_days
from tests.support.drafting import Committee, Vote, contest, question
from tests.support.drafts.detours import MOTION

MEMBERS = ("Ada", "Bo", "Cy")
"""The three voters, who can be nominated."""
PEOPLE = (*MEMBERS, "Di")
RULES = ({"unopposed": True}, {"if_unopposed": "elected"}, {"if_unopposed": "elected"}, {"if_unopposed": "yes_no"})


def voted_on(item):
    listed = [name for asked in item["questions"] if asked["method"] != "motion" for name in asked["options"]]
    return {*listed, *filter(None, item["nominees"])}


def unopposed_in(item):
    return {name for position in item["unopposed"] for name in position["names"]}


@dataclass
class Sitting:
    """`items` are the meeting's votes as they were read last, and `rulings` the numbers of those in force.

    `promised` has a vote and a name for each unopposed office that was shown, until it is given up or contested.
    """

    committee: Committee
    rng: Random
    meeting: str = ""
    items: dict = field(default_factory=dict)
    promised: set = field(default_factory=set)
    rulings: dict = field(default_factory=dict)
    candidacies: Counter = field(default_factory=Counter)
    has_call: bool = False

    async def play(self, length):
        """It begins with two nominees who are elected unopposed."""
        self.meeting = await self.committee.meeting(one_office=True)
        for name in MEMBERS[:2]:
            await self._nominate(self._candidates([name], 1), [])
            await self._read()
        # With only a few kinds of steps, a meeting is more likely to combine them.
        theme = self.rng.choice(
            [
                [self.withdraw, self.erase_all, self.rule],
                [self.erase_all, self.move, self.move, self.rule],
                [self.add_nominated, self.hold, self.hold, self.erase_one, self.annul],
                [self.add_questions, self.hold, self.hold, self.rule, self.annul],
                [self.hold, self.hold_runoff, self.rule, self.take_back],
            ]
        )
        others = [self.add_nominated, self.add_questions, self.confirm, self.withdraw, self.erase_one, self.erase_all]
        others += [self.move, self.hold, self.hold_runoff, self.annul, self.drop, self.rule, self.take_back]
        steps = [self.add_typed, *theme, *self.rng.sample(others, 2)]
        for _ in range(length):
            outcome = None
            while outcome is None:  # The step found nothing to work on.
                step = self.rng.choice(steps)
                try:
                    outcome = await step()
                except Refused as refusal:
                    outcome = refusal
            print(step.__name__, outcome)
            await self._read()
        await self._end()

    async def holders(self):
        """The vote and the name for each seat. A further round's seats count for its first one."""
        seats = {}
        for vote in self.items:
            results = await self._vote(vote).get("/results")
            decisions = [*(results["decision"] or ()), *(position["decision"] for position in results["unopposed"])]
            for decision in () if results["annulled"] else decisions:
                first = decision["rounds"][0]
                seats[first["election"], first["question"]] = decision["seats"]
        return [(vote, seat["name"]) for (vote, _), filled in seats.items() for seat in filled]

    async def _read(self):
        self.items = {item["id"]: item for item in (await self._ask("GET"))["votes"]}
        for vote, item in self.items.items():
            if item["status"] != "cancelled" and not item["corrections"]:
                departed = {name for (ruled, _), name in self.rulings.items() if ruled == vote}
                self.promised |= {(vote, name) for name in unopposed_in(item) - departed}
            self.promised -= {(vote, name) for name in voted_on(item) if self.candidacies[name] > 1}

    async def _end(self):
        """A chair who is refused confirms the ballot, and then drops items until the meeting can end."""
        for remedy in (self.confirm, *[self.drop] * len(self.items), None):
            try:
                await self._ask("POST", "/end", {})
                break
            except Refused as refusal:
                print("end", refusal)
                assert refusal.cause and remedy, refusal
            with suppress(Refused):
                await remedy()
            await self._read()
        for vote, item in self.items.items():
            if self._is_waiting(item) and item["questions"]:  # The desk has said that it is dropped.
                self._forget(vote)

    def _ask(self, method, path="", body=None):
        return self.committee.ask(method, f"/meetings/{self.meeting}{path}", body)

    def _nominations(self, method, path="", body=None):
        return self.committee.ask(method, f"/nominations/{self.meeting}{path}", body)

    def _vote(self, vote):
        return Vote(self.committee, vote, self.meeting)

    def _is_waiting(self, item):
        return item["status"] == "draft"

    def _is_counted(self, item):
        return item["status"] == "tallied" and not item["corrections"]

    def _pick(self, fits):
        found = [vote for vote, item in self.items.items() if fits(item)]
        return self._vote(self.rng.choice(found)) if found else None

    def _forget(self, vote):
        self.promised = {own for own in self.promised if own[0] != vote}

    @property
    def _title(self):
        return f"Office {len(self.items)}"

    def _candidates(self, people, count):
        names = self.rng.sample(people, count)
        self.candidacies.update(names)
        return names

    def _beside(self):
        """What else the item asks, so that it may have to be opened."""
        return self.rng.choice([[], [], [], [MOTION]])

    async def add_typed(self):
        names = self._candidates(PEOPLE, self.rng.choice([1, 1, 2]))
        rule = {"rules": {"ties": "open"}} if names[1:] else self.rng.choice(RULES)
        await self.committee.add_vote(self.meeting, contests=[contest(self._title, *names, **rule), *self._beside()])
        return self._title, names, rule

    async def add_questions(self):
        officer, *rivals = self._candidates(PEOPLE, 3)
        vote = await self.committee.add_vote(self.meeting, questions=[question(self._title, *rivals, ties="open")])
        await vote.patch(unopposed=[{"position": f"Deputy of {self._title}", "names": [officer]}])
        return self._title, rivals, officer

    async def add_nominated(self):
        return await self._nominate(self._candidates(MEMBERS, self.rng.choice([1, 2, 2])), self._beside())

    async def _nominate(self, names, beside):
        position = contest(self._title, nominations={}, rules={"ties": "open"})
        vote = await self.committee.add_vote(self.meeting, contests=[position, *beside])
        for days in (-1,) if self.has_call else (1, -1):
            await self._nominations("PUT", "", {"unopposed": "elected", "closes_at": in_days(days).isoformat()})
        self.has_call = True
        positions = (await self._nominations("GET"))["call"]["positions"]
        number = [own["vote"] for own in positions].index(vote.id)
        for name in names:
            entry = {"name": name, "position": number, "member": self._account(name).email}
            listed = await self._nominations("POST", "/entries", entry)
            [entry] = [own for own in listed["nominations"] if own["state"] == "consented"]
            verdict = {"accept": True, "version": entry["version"]}
            await self._nominations("POST", f"/entries/{entry['id']}/decision", verdict)
        await self.confirm()
        return self._title, names

    def _account(self, name):
        return self.committee.voters[MEMBERS.index(name)]

    async def confirm(self):
        return (await self._nominations("POST", "/ballot", {}))["elected"] if self.has_call else None

    async def _as_nominee(self, method, path, body, fits):
        """Returns the vote and the name of the nomination that the request was about."""
        if not self.has_call:
            return None
        listed = await self._nominations("GET")
        votes = [position["vote"] for position in listed["call"]["positions"]]
        if not (entries := [own for own in listed["nominations"] if fits(self.items[votes[own["position"]]])]):
            return None
        entry = self.rng.choice(entries)
        url = f"/api/nominations/{self.meeting}/own/{entry['id']}{path}"
        await self._account(entry["name"]).api.ask(method, url, body)
        return votes[entry["position"]], entry["name"]

    async def withdraw(self):
        self.promised.discard(withdrawn := await self._as_nominee("POST", "/withdrawal", {}, self._is_waiting))
        return withdrawn

    async def erase_one(self):
        return await self._as_nominee("DELETE", "", None, lambda item: item["eid"])

    async def erase_all(self):
        if not self.has_call:
            return None
        await self._nominations("DELETE")
        self.has_call = False
        return self.meeting

    async def move(self):
        if vote := self._pick(self._is_waiting):
            await self._ask("PUT", "/agenda", {"votes": [vote.id]})
        return vote and vote.id

    async def hold(self):
        if vote := self._pick(lambda item: self._is_waiting(item) and item["questions"]):
            await self._count(vote)
        return vote and vote.id

    async def _count(self, vote):
        await vote.count(*map(self._totals, (await vote.open())["questions"]))

    def _totals(self, asked):
        if asked["method"] == "motion":
            return 7
        return {name: self.rng.choice([3, 3, 7]) for name in self.rng.sample(asked["options"], asked["max_choices"])}

    async def hold_runoff(self):
        vote = self._pick(self._is_counted)
        if not (vote and (await vote.get("/results"))["next_round"]):
            return None
        [newcomer] = self._candidates(sorted({*PEOPLE} - voted_on(self.items[vote.id])), 1)
        await self._count(await vote.make("/second-round", nominated=[{"name": newcomer}]))
        return vote.id, newcomer

    async def annul(self):
        if vote := self._pick(self._is_counted):
            annulled = self.items[vote.id]
            repeat = await (await vote.make("/annul", reason="Guests voted.")).get()
            departed = {name for (ruled, _), name in self.rulings.items() if ruled == vote.id}
            assert voted_on(repeat) | unopposed_in(repeat) == (voted_on(annulled) | unopposed_in(annulled)) - departed
            self.promised |= {(repeat["id"], name) for own, name in self.promised if own == vote.id}
            self._forget(vote.id)
        return vote and vote.id

    async def drop(self):
        ruled = {vote for vote, _ in self.rulings}
        if vote := self._pick(lambda item: self._is_waiting(item) and item["id"] not in ruled):
            await vote.post("/cancel")
            self._forget(vote.id)
        return vote and vote.id

    async def rule(self):
        vote = self._pick(lambda item: self._is_counted(item) or (unopposed_in(item) and not item["questions"]))
        if vote is None:
            return None
        results = await vote.get("/results")
        decisions = [*(results["decision"] or ()), *(position["decision"] for position in results["unopposed"])]
        if not (seats := [(number, seat["name"]) for number, own in enumerate(decisions) for seat in own["seats"]]):
            return None
        number, name = self.rng.choice(seats)
        kind = self.rng.choice(["declined", "declined", "accepted"])
        results = await vote.post("/rulings", question=number, kind=kind, candidates=[name], reason="In the hall.")
        self.rulings[vote.id, results["rulings"][-1]["number"]] = name if kind == "declined" else None
        if kind == "declined":
            self.promised.discard((vote.id, name))
        return vote.id, name, kind

    async def take_back(self):
        if not self.rulings:
            return None
        vote, number = self.rng.choice(list(self.rulings))
        await self._vote(vote).post("/rulings/take-back", number=number, reason="A mistake.")
        return vote, self.rulings.pop((vote, number))
