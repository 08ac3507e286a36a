"""Generates elections, and holds them directly or by a detour. It knows each person by a number of its own."""

from copy import deepcopy
from dataclasses import dataclass, field

from tests.support.drafting import EMPLOYER, STUDENT, WEIGHTS, contest, names_in

NAMES = ("Anna Berg", "Jonas Berg", "Eva McKay", "Pat O'Neil", "Иван Петров", "Lea Roth", "Noe Faure")
EMPLOYERS = ("Acme Ltd", "Birch's", "Ward 1.1", "Ward 11")
MOTION = contest("Dues", "Yes", "No", method="motion")
"""It is on every ballot, so that there is a vote even if everybody is unopposed."""


def spellings(text):
    return [text, text.upper(), text.replace(" ", "  "), text.replace("'", "\N{RIGHT SINGLE QUOTATION MARK}")]


def usual_spelling(text):
    """A ballot may print another of a person's spellings, which a program then sends back."""
    return next((name for name in NAMES if text in spellings(name)), text)


def mistyped(name):
    return name[:-1]


PEOPLE = {text: person for person, name in enumerate(NAMES) for text in (*spellings(name), mistyped(name))}


@dataclass
class Office:
    """`names` has the candidates as they are written.

    `totals` has the approvals or Yes votes that each person would get, and `rankings` each voter's order of people.
    """

    title: str
    method: str
    rules: dict
    details: list
    names: list
    totals: list
    rankings: list
    is_nominated: bool


@dataclass
class Plan:
    offices: list
    employers: list
    students: set
    one_office: bool
    unopposed: str

    def candidate(self, office, name):
        person = PEOPLE[name]
        details = {"Employer": self.employers[person]} if EMPLOYER in office.details else {}
        if STUDENT in office.details and person in self.students:
            details["Student"] = "yes"
        return {"name": name, "details": details}

    def contest(self, office):
        fields = {"method": office.method, "rules": office.rules}
        if office.is_nominated:
            return contest(office.title, **fields, nominations={"details": office.details})
        candidates = [self.candidate(office, name) for name in office.names]
        return contest(office.title, *candidates, **fields, details=office.details, if_unopposed=self.unopposed)

    def with_all(self, *, nominated):
        plan = deepcopy(self)
        for office in plan.offices:
            office.is_nominated = nominated
        return plan


def random_plan(rng):
    return Plan(
        offices=[_random_office(rng, title) for title in ("Chair", "Board", "Audit")[: rng.randint(2, 3)]],
        employers=[rng.choice(EMPLOYERS) for _ in NAMES],
        students=set(rng.sample(range(len(NAMES)), 2)),
        one_office=rng.random() < 0.7,
        unopposed=rng.choice(["yes_no", "elected"]),
    )


def _random_office(rng, title):
    seats = rng.randint(1, 3)
    rules = {"seats": seats} if seats > 1 else {}
    if seats > 1 and rng.random() < 0.3:
        rules["terms"] = ["3 years", "2 years", "1 year"][:seats]
    method = rng.choice(["approval", "stv"] if seats > 1 else ["approval", "plurality", "plurality", "irv"])
    if method != "approval":
        rules["ties"] = "open"  # Each election draws its own lots.
    if method != "stv" and rng.random() < 0.4:
        rules["needs"] = rng.choice([">1/2", ">=2/3"])
    details = rng.choice([[], [EMPLOYER], [EMPLOYER], [STUDENT]]) if seats > 1 else []
    names = rng.sample(NAMES, rng.choice([0, 1, 2, 3, 3, 4, 4]))
    rankings = [rng.sample(range(len(NAMES)), len(NAMES)) for _ in WEIGHTS]
    return Office(title, method, rules, details, names, rng.sample(range(1, 8), 7), rankings, rng.random() < 0.3)


@dataclass
class Mistake:
    """The office has the `wrong` name in place of the `right` one. Either may be missing."""

    office: int
    wrong: str | None
    right: str | None


def with_mistakes(plan, rng):
    """The plan as somebody careless would enter it, and what has to be mended. Other spellings need no mending."""
    plan = deepcopy(plan)
    plan.employers = [rng.choice(spellings(employer)) for employer in plan.employers]
    mistakes = []
    for number, office in enumerate(plan.offices):
        stranger = rng.choice([name for name in NAMES if name not in office.names])
        choices = [Mistake(number, stranger, None)]
        for name in office.names[:1]:
            choices += [Mistake(number, None, name), Mistake(number, stranger, name)]
            if not office.is_nominated:
                choices.append(Mistake(number, mistyped(name), name))
        mistake = rng.choice(choices)
        office.names = [name for name in office.names if name != mistake.right]
        if not office.is_nominated:
            office.names = [rng.choice(spellings(name)) for name in office.names]
        office.names += [mistake.wrong] if mistake.wrong else []
        mistakes.append(mistake)
    rng.shuffle(mistakes)
    return plan, mistakes


@dataclass
class Course:
    """One way from a plan to its result. The `plan` always says what has been entered so far.

    `erases`: nominations are erased once their ballot is open.
    """

    committee: object
    plan: Plan
    mistakes: list = field(default_factory=list)
    erases: bool = False
    vote: object = None
    erasable: list = field(default_factory=list)
    is_open: bool = False

    async def begin(self, *, in_meeting=False):
        contests = [*map(self.plan.contest, self.plan.offices), MOTION]
        if in_meeting:
            meeting = await self.committee.meeting(self._members, one_office=self.plan.one_office)
            self.vote = await self.committee.add_vote(meeting, contests=contests)
        else:
            self.vote = await self.committee.draft(self._members, contests=contests, one_office=self.plan.one_office)
        await self._nominate()
        return self

    @property
    def _members(self):
        return NAMES if any(office.is_nominated for office in self.plan.offices) else ()

    async def _nominate(self):
        offices = [office for office in self.plan.offices if office.is_nominated]
        if positions := [[self.plan.candidate(office, name) for name in office.names] for office in offices]:
            await self.vote.nominate(positions, self.plan.unopposed)
            self.erasable = (await self.vote.nominations("GET"))["nominations"] if self.erases else []

    async def open(self):
        if not self.is_open:
            await self.vote.open()
            await self._erase_nominations()
        self.is_open = True

    async def _erase_nominations(self):
        """Only what the ballot still shows. It has no answers of the unopposed, and does not tell two of them apart."""
        unopposed = {entry["position"]: entry for entry in self.erasable if entry["elected"] and not entry["details"]}
        for entry in [*(entry for entry in self.erasable if not entry["elected"]), *unopposed.values()]:
            await self.vote.nominations("DELETE", f"/entries/{entry['id']}")
        self.erasable = []

    def _mend(self, contests):
        """Mends the next mistake, unless that is up to the nominations."""
        if not self.mistakes or "nominations" in contests[self.mistakes[-1].office]:
            return contests
        mistake = self.mistakes.pop()
        office = self.plan.offices[mistake.office]
        listed = names_in(contests[mistake.office])
        assert sorted(map(usual_spelling, listed)) == sorted(map(usual_spelling, office.names)), (listed, office.names)
        candidates = contests[mistake.office].setdefault("candidates", [])
        wrong = next(
            (candidate for candidate in candidates if usual_spelling(candidate["name"]) == mistake.wrong), None
        )
        if wrong and PEOPLE[mistake.wrong] == PEOPLE.get(mistake.right):
            wrong["name"] = mistake.right
        else:
            candidates[:] = [candidate for candidate in candidates if candidate is not wrong]
            candidates += [self.plan.candidate(office, mistake.right)] if mistake.right else []
        office.names = names_in(contests[mistake.office])
        return contests

    async def edit(self):
        if not self.is_open:
            await self.vote.patch(contests=self._mend(await self.vote.contests()))

    async def _withdraw(self):
        """Whoever is on the ballot by mistake withdraws."""
        await self.open()
        asked = [question["text"] for question in (await self.vote.get())["questions"]]
        for mistake in self.mistakes:
            office = self.plan.offices[mistake.office]
            if mistake.wrong in NAMES and office.title in asked:
                shown = (await self.vote.get())["questions"][asked.index(office.title)]["options"]
                [name] = [name for name in shown if name in spellings(mistake.wrong)]
                await self.vote.post("/withdraw", question=asked.index(office.title), name=name)
                office.names = [listed for listed in office.names if usual_spelling(listed) != mistake.wrong]
                mistake.wrong = None

    async def correct(self):
        await self.open()
        start = await self.vote.get("/reissue")
        contests = self._mend(start["contests"])
        self.vote = await self.vote.make("/reissue", contests=contests, basis=start["basis"], mail=False)

    async def resend_questions(self):
        await self._withdraw()
        questions = (await self.vote.get())["questions"]
        for question in questions:
            question["full_text"] = question.get("full_text", "") + "Sorry."
        self.vote = await self.vote.make("/reissue", questions=questions, mail=False)

    async def withdraw_and_redraft(self):
        await self._withdraw()
        await self.redraft()

    async def redraft(self):
        await self.open()
        if self.vote.meeting:
            self.vote = await self.vote.make("/annul", reason="A mistake.")
        else:
            self.vote = await self.vote.make("/reissue", send=False, mail=False)
        self.is_open = False
        await self.edit()

    async def count_and_repeat(self):
        await self.seats()
        await self.redraft()

    async def copy(self):
        await self._go_on_with(await self.vote.make("/copy"))

    async def save_and_open_file(self):
        await self._go_on_with(await self.committee.draft(self._members, **await self.vote.get("/file")))

    async def _go_on_with(self, copy):
        """A copy has neither the nominees nor those who were elected without a vote, so they are entered again."""
        unopposed = [self._office(position["position"]) for position in (await self.vote.get())["unopposed"]]
        self.vote = copy
        self.is_open = False
        contests = await copy.contests()
        for office, copied in zip(self.plan.offices, contests, strict=False):
            if office in unopposed and not office.is_nominated:
                assert names_in(copied) == []
                copied["candidates"] = [self.plan.candidate(office, name) for name in office.names]
                await copy.patch(contests=contests)
        await self._nominate()

    async def wander(self, rng):
        steps = [self.edit, self.redraft, self.withdraw_and_redraft]
        if self.vote.meeting:
            steps += [self.count_and_repeat]
        else:
            steps += [self.correct, self.resend_questions, self.copy, self.save_and_open_file]
        for step in rng.choices(steps, k=rng.randint(1, 4)):
            print(step.__name__)
            before = self.vote
            await step()
            if (await before.get())["replaced_by"]:
                assert not (await before.get("/results"))["unopposed"], "only its correction elects anybody"
        while remaining := len(self.mistakes):
            await self.edit()
            if len(self.mistakes) == remaining:
                await self.redraft()

    def _totals(self, question):
        office = self._office(question["text"])
        if office is None:
            return 7
        if question["method"] == "approval":
            return {name: office.totals[PEOPLE[name]] for name in question["options"]}
        if question["method"] != "motion":
            names = {PEOPLE[name]: name for name in question["options"]}
            return [[names[person] for person in ranking if person in names] for ranking in office.rankings]
        return next(office.totals[person] for name, person in PEOPLE.items() if name in question["text"])

    def _office(self, text):
        return next((office for office in self.plan.offices if text.startswith(office.title)), None)

    async def seats(self):
        """Holds the vote. Returns for each office who is elected for which term, and how many seats stay open."""
        await self.open()
        questions = (await self.vote.get())["questions"]
        results = await self.vote.count(*map(self._totals, questions))
        decided = [
            (question["text"], decision) for question, decision in zip(questions, results["decision"], strict=True)
        ]
        decided += [(position["position"], position["decision"]) for position in results.get("unopposed", [])]
        seats = {office.title: {"open": 0} for office in self.plan.offices}
        for text, decision in decided:
            if office := self._office(text):
                seats[office.title] |= {PEOPLE[seat["name"]]: seat.get("term") for seat in decision["seats"]}
                seats[office.title]["open"] += decision["open_seats"]
        return seats
