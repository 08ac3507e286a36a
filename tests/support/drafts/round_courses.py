"""A committee that does anything that the routes offer to an election with further rounds, in a random order."""

from dataclasses import dataclass, field
from random import Random

from ballot.client.api import Refused
from ballot.voting.contests.names import same_key
from tests.support.drafting import Committee, Vote, contest, names_in
from tests.support.drafts.round_rules import IGNORED_CHANGES, board_rules, changed_rules, check_as_stated

NAMES = ["Ana Berg", "Bo Kern", "Cy Lund", "Di Moss", "Eve Noor"]
NEW_NAMES = [*NAMES, "Anna Berg", "bo kern", "Zed Ott", "Zed Ott", "ZED OTT"]
ALIASES = ("Lea Roth", "Lea Roth-Pohl")
"""One person stands under both, so that "one office each" lists its people."""
EVERY_VOTER = 7
YES_BY_TWO_OF_THREE = 3


def random_contests(rng):
    """Returns the contests, and the votes that leave most of them open."""
    contests, votes = [], []
    aliases = list(ALIASES) if rng.random() < 0.3 else []
    titles = ("Chair", "Clerk", "Board")[: rng.randint(2, 3)]
    for title in titles:
        names = rng.sample(NAMES, 3)
        if title == titles[-1] and not aliases and rng.random() < 0.25:
            rules = {"needs": ">=3/4", "further_rounds": [{}]}
            contests.append(contest(title, names[0], rules=rules, if_unopposed="yes_no"))
            votes.append(YES_BY_TWO_OF_THREE)
            continue
        candidates = [{"name": name, "id": name} for name in names]
        if aliases:
            candidates.append({"name": aliases.pop(), "person": "lea"})
        fields = {"method": rng.choice(["approval", "irv"]), "rules": {"ties": rng.choice(["open", "decide"])}}
        if title == "Board":
            fields = {"method": rng.choice(["approval", "stv"]), "rules": fields["rules"] | board_rules(rng, names)}
        if rng.random() < 0.4:
            candidates[0]["declared"] = True
            fields["write_ins"] = 1
        contests.append(contest(title, *candidates, **fields))
        tie = [[name] for name in names] if title == "Board" else [names[:1], names[1:2], []]
        if title == "Board" and rng.random() < 0.4:  # A tie about terms, or about the second seat.
            tie = rng.choice([[names[:2], names[1::-1], []], [names[:2], names[::2], names[:1]]])
        is_decided = title != "Chair" and rng.random() < 0.4
        votes.append([names[:2], names[:2], names[1:]] if is_decided else tie)
    if rng.random() < 0.4:
        contests.append(contest("Treasurer", rng.choice(["Anna Berg", "Zed Ott"]), unopposed=True))
    return contests, votes


def holders(decision):
    return [seat["name"] for seat in decision["seats"]]


@dataclass
class Course:
    """`counted` begins with the first rounds. `at_opening` has the offices as they were when each round opened.

    `as_drafted` has them as they were when a round was drafted, unless somebody has edited it since.
    """

    committee: Committee
    rng: Random
    one_office: bool = False
    counted: list[Vote] = field(default_factory=list)
    drafts: list[Vote] = field(default_factory=list)
    running: list[Vote] = field(default_factory=list)
    at_opening: dict = field(default_factory=dict)
    as_drafted: dict = field(default_factory=dict)
    results: dict = field(default_factory=dict)
    history: list = field(default_factory=list)

    async def run(self, title, steps):
        await self.begin(title)
        await self.read()
        for _ in range(steps):
            action = self.rng.choice(self.possible_actions())
            before = await self.state()
            try:
                await action()
            except Refused as refusal:
                self.history.append(f"    refused: {refusal}")
                assert refusal.status < 500
                await self.read()
                assert await self.state() == before, "a refused request has changed something"
                if action == self.open:
                    is_as_drafted = self.as_drafted.get(self.drafts[-1].id) == self.offices()
                    assert not (is_as_drafted and refusal.cause in IGNORED_CHANGES), "the server's own draft"
                    await self.discard()
            else:
                await self.read()
                self.check_one_office()

    async def begin(self, title):
        self.one_office = self.rng.random() < 0.8
        contests, votes = random_contests(self.rng)
        self.history += [f"one office each: {self.one_office}", *contests, votes]
        if self.rng.random() < 0.6:
            first = await self.committee.opened(title=title, contests=contests, one_office=self.one_office)
            await first.count(*votes)
            self.counted.append(first)
            return
        meeting = await self.committee.meeting(title=title, one_office=self.one_office)
        for parts, totals in (
            ([contests[0], *contests[len(votes) :]], votes[:1]),
            (contests[1 : len(votes)], votes[1:]),
        ):
            parts = [part | {"candidates": [own | {"person": ""} for own in part["candidates"]]} for part in parts]
            vote = await self.committee.add_vote(meeting, title=title, contests=parts)
            await vote.open()
            await vote.count(*totals)
            self.counted.append(vote)

    def possible_actions(self):
        is_due = not self.drafts and any(self.results[vote.id]["next_round"] for vote in self.counted)
        actions = [self.prepare] * (6 if is_due else 1) + [self.rule, self.rule, self.take_back]
        if self.drafts:
            actions += [self.respell, self.add_newcomer, self.edit_rules] * 2 + [self.edit_offices] + [self.open] * 8
        if self.running:
            actions += [self.withdraw] * 3 + [self.count] * 4 + [self.cancel, self.correct, self.correct]
        return actions + [self.annul] * bool(self.counted[0].meeting)

    # -- what is observed

    async def read(self):
        """Also forgets the votes that were cancelled or annulled."""
        self.results = {vote.id: await vote.get("/results") for vote in self.counted}
        self.counted = [vote for vote in self.counted if not self.results[vote.id]["annulled"]]

    async def state(self):
        statuses = [(await vote.get("/status"))["status"] for vote in (*self.drafts, *self.running)]
        return statuses, self.offices()

    def offices(self):
        """The decision of each, by the first of its rounds."""
        results = [self.results[vote.id] for vote in self.counted]
        decisions = [own for shown in results for own in shown["decision"]]
        decisions += [own["decision"] for shown in results for own in shown["unopposed"]]
        return {tuple(own["rounds"][0].values()): own for own in decisions}

    def people(self):
        """Gives all spellings of a person the same key."""
        rounds = [own for vote in self.counted for rounds in self.results[vote.id]["rounds"] for own in rounds]
        changes = [change for own in rounds for change in own["changes"] if change["kind"] == "respelled"]
        pairs = [(change["before"][0], change["after"][0]) for change in changes]
        keys = {name: same_key(name) for name in (*NEW_NAMES, *ALIASES)}
        for old, new in pairs + [ALIASES] * (not self.counted[0].meeting):
            keys = {name: keys[old] if key == keys[new] else key for name, key in keys.items()}
        return keys

    def check_one_office(self):
        people = self.people()
        officers = [person for own in self.offices().values() for person in {people[name] for name in holders(own)}]
        assert not self.one_office or len(set(officers)) == len(officers), f"two offices: {officers}"

    def check_seated(self, vote, number, winner):
        """Only an office that was still open when the round began can keep her from the seat."""
        decision = self.results[vote.id]["decision"][number]
        if winner in holders(decision):
            return
        assert self.one_office, f"{winner} is not seated: {decision}"
        people = self.people()
        unsettled = [key for key, own in self.at_opening[vote.id].items() if own["open_seats"] or not own["seats"]]
        newly_seated = {
            people[name]
            for key, own in self.offices().items()
            for name in holders(own)
            if key in unsettled and name not in holders(self.at_opening[vote.id][key])
        }
        assert decision["verdict"] == "waiting" or people[winner] in newly_seated, f"{winner} is not seated: {decision}"

    async def check_ballot(self, vote, rankings):
        """What the ballot of a round states is what decides."""
        shown = await vote.get()
        first_rule = (await self.counted[0].get())["one_office"]
        assert isinstance(first_rule, list) or bool(shown["one_office"]) == first_rule, "another rule about offices"
        for number, ranking in rankings.items():
            question = shown["questions"][number]
            decision = self.results[vote.id]["decision"][number]
            assert not question["rules"].get("things"), "its first round elects people"
            check_as_stated(
                question, self.at_opening[vote.id][tuple(decision["rounds"][0].values())], decision, ranking
            )

    # -- what the committee does

    def note(self, vote, action, *details):
        self.history.append(f"{vote.id[:4]}: {action} {details}")

    def opened(self, vote):
        self.running.append(vote)
        self.at_opening[vote.id] = self.offices()

    async def prepare(self):
        vote = self.rng.choice([vote for vote in self.counted if self.results[vote.id]["next_round"]] or self.counted)
        due = self.results[vote.id]["next_round"]
        nominated = [{"name": self.rng.choice(NEW_NAMES), "question": at} for at in due if self.rng.random() < 0.4]
        self.note(vote, "prepare", nominated)
        draft = await vote.make("/second-round", nominated=nominated)
        if draft not in self.drafts:
            self.as_drafted[draft.id] = self.offices()
        self.drafts = [*(other for other in self.drafts if other != draft), draft]
        contests = await draft.contests()
        self.note(draft, "is drafted", *map(names_in, contests))
        if len(contests) > 1 and self.rng.random() < 0.4:
            self.note(draft, "leaves out", contests.pop(self.rng.randrange(len(contests)))["text"])
            await draft.patch(contests=contests)

    def edited(self, vote, contests, *, adds):
        self.as_drafted.pop(vote.id, None)
        own = self.rng.choice(contests)
        name = self.rng.choice(NEW_NAMES)
        if own["method"] == "motion":
            self.note(vote, "change the nominee", name)
            own["nominee"] = name
        elif adds:
            self.note(vote, "add", own["text"], name)
            own["candidates"].append({"name": name, "id": f"new{len(self.history)}"})
        else:
            candidate = self.rng.choice(own["candidates"])
            self.note(vote, "respell", own["text"], candidate["name"], name)
            candidate["name"] = name
        return contests

    async def respell(self):
        draft = self.rng.choice(self.drafts)
        await draft.patch(contests=self.edited(draft, await draft.contests(), adds=False))

    async def add_newcomer(self):
        draft = self.rng.choice(self.drafts)
        await draft.patch(contests=self.edited(draft, await draft.contests(), adds=True))

    async def edit_rules(self):
        draft = self.drafts[-1]
        contests = await draft.contests()
        own = contests[-1] if self.rng.random() < 0.7 else self.rng.choice(contests)
        if own["method"] != "motion":
            own["rules"] = changed_rules(self.rng, own)
            self.note(draft, "change the rules", own["text"], own["rules"])
            self.as_drafted.pop(draft.id, None)
            await draft.patch(contests=contests)

    async def edit_offices(self):
        """Switches "one office each" on or off, or reverses the questions."""
        draft = self.drafts[-1]
        change = self.rng.choice([{"one_office": not self.one_office}, {"contests": (await draft.contests())[::-1]}])
        self.note(draft, "change", *change)
        self.as_drafted.pop(draft.id, None)
        await draft.patch(**change)

    async def discard(self):
        draft = self.drafts[-1]
        self.note(draft, "discard")
        await draft.post("/cancel")
        self.drafts.remove(draft)

    async def open(self):
        draft = self.drafts[-1]
        self.note(draft, "open")
        await draft.open()
        self.drafts.remove(draft)
        self.opened(draft)

    async def standing(self, vote):
        """For each question. A motion has its nominee."""
        shown = await vote.get()
        return [
            [name for option, name in enumerate(asked["options"]) if option not in shown["withdrawn"][at]]
            if asked["method"] != "motion"
            else shown["nominees"][at]
            for at, asked in enumerate(shown["questions"])
        ]

    async def withdraw(self):
        vote = self.rng.choice(self.running)
        number, names = self.rng.choice(list(enumerate(await self.standing(vote))))
        if isinstance(names, list) and names:
            name = self.rng.choice([*names, names[-1]])
            self.note(vote, "withdraw", number, name)
            await vote.post("/withdraw", question=number, name=name)

    async def cancel(self):
        vote = self.rng.choice(self.running)
        self.note(vote, "cancel")
        await vote.post("/cancel")
        self.running.remove(vote)

    async def correct(self):
        vote = self.rng.choice(self.running)
        if vote.meeting:
            await self.annul(vote)
            return
        contests = (await vote.get("/reissue"))["contests"]
        self.note(vote, "correct")
        if contests:
            contests = self.edited(vote, contests, adds=self.rng.random() < 0.5)
        corrected = await vote.make("/reissue", contests=contests, mail=False)
        self.running.remove(vote)
        await self.read()
        self.opened(corrected)

    async def annul(self, vote=None):
        """The first vote stays, so that there is something to continue."""
        vote = vote or self.rng.choice(self.counted[1:] or self.drafts or self.counted)
        if vote == self.counted[0]:
            return
        reinstate = self.rng.choice([None, False, True])
        self.note(vote, "annul", reinstate)
        repeat = await vote.make("/annul", reason="Guests voted.", reinstate=reinstate)
        self.running = [other for other in self.running if other != vote]
        self.drafts = [draft for draft in self.drafts if (await draft.get("/status"))["status"] == "draft"]
        if (await repeat.get())["first_round"]:
            self.drafts.append(repeat)

    async def count(self):
        vote = self.rng.choice(self.running)
        votes, winners, rankings = [], {}, {}
        for number, names in enumerate(await self.standing(vote)):
            if isinstance(names, str):
                votes.append(EVERY_VOTER)
                winners[number] = names
            elif names and self.rng.random() < 0.7:
                winners[number] = self.rng.choice([*names, names[-1]])
                rankings[number] = list(dict.fromkeys([winners[number], self.rng.choice(names)]))
                votes.append([[winners[number]], rankings[number], rankings[number]])
            else:
                votes.append([names[:1], names[1:2], []])
        self.note(vote, "count", votes)
        await vote.count(*votes)
        self.running.remove(vote)
        self.counted.append(vote)
        await self.read()
        for number, winner in winners.items():
            self.check_seated(vote, number, winner)
        await self.check_ballot(vote, rankings)

    async def rule(self):
        vote = self.rng.choice(self.counted)
        results = self.results[vote.id]
        decisions = [*results["decision"], *(own["decision"] for own in results["unopposed"])]
        number, decision = self.rng.choice(list(enumerate(decisions)))
        tie = decision["tie"]
        if tie and tie["decidable"] and self.rng.random() < 0.3:
            ruling = {"kind": "tie", "candidates": tie["candidates"], "chosen": tie["candidates"][:1]}
        else:
            name = self.rng.choice([*holders(decision) * 4, *(name for tier in decision["order"] for name in tier)])
            new_vote = name in holders(decision) and self.rng.random() < 0.5
            ruling = {"kind": "declined", "candidates": [name], "new_vote": new_vote}
        self.note(vote, "rule", number, ruling)
        await vote.post("/rulings", question=number, reason="As minuted.", **ruling)

    async def take_back(self):
        made = [(vote, own) for vote in self.counted for own in self.results[vote.id]["rulings"]]
        if not (in_force := [(vote, own["number"]) for vote, own in made if not own["taken_back"]]):
            await self.rule()
            return
        vote, number = self.rng.choice(in_force)
        self.note(vote, "take back", number)
        await vote.post("/rulings/take-back", number=number, reason="A mistake.")
