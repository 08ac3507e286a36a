"""Generated elections that mix methods, limits, ties, offices, rounds, withdrawals and rulings."""

import random
from dataclasses import dataclass, field, replace

from ballot.voting.counting import METHODS
from ballot.voting.counting.seat_rules import candidates_of, limits_of
from ballot.voting.counting.traits import traits_of
from ballot.voting.further_rounds.second_round import next_question
from ballot.voting.seating.decision import Proceedings, decide_election
from ballot.voting.seating.decision_types import LaterRound, NewContest, Ruling, Withdrawal
from ballot.voting.seating.editions import CURRENT
from tests.support.counts import ELECTING
from tests.support.decisions import random_contest, random_vote
from tests.support.party_lists import LIST_METHODS

FIRST_METHODS = [method for method in METHODS if traits_of(method).since < 8]
USUAL_METHODS = [*FIRST_METHODS, "plurality", "plurality", "approval", "irv", "stv"]
LATER_METHODS = [method for method in ELECTING if method not in FIRST_METHODS]


@dataclass
class History:
    """`states` has the decisions after the count, and after each of the `steps`."""

    seed: int
    edition: int
    contests: list
    one_office: bool
    steps: list = field(default_factory=list)
    states: list = field(default_factory=list)

    def __post_init__(self):
        self._proceedings = Proceedings(self.contests, self.one_office)
        self._record()

    def add(self, step):
        self.steps.append(step)
        self._proceedings.apply(step)
        self._record()

    def _record(self):
        self.states.append(self._proceedings.decisions() if self.edition == CURRENT else self.decide(self.edition))

    def decide(self, edition):
        return decide_election(self.contests, self.steps, self.one_office, edition=edition)

    def counts(self, number, steps=None):
        """The rounds of one contest, after this many steps."""
        first = [*self.contests, *(step.contest for step in self.steps if isinstance(step, NewContest))][number]
        later = (step for step in self.steps[:steps] if isinstance(step, LaterRound) and step.question == number)
        return [first, *(step.contest for step in later)]

    def offices(self):
        """Every state of every contest that is no motion: its rounds so far, and its decision."""
        for steps, decisions in enumerate(self.states):
            for number, decision in enumerate(decisions):
                if (counts := self.counts(number, steps))[0].question.method != "motion":
                    yield counts, decision


def nominees(contest):
    default = contest.question.rules.get("default_option")
    names = [*candidates_of(contest.question).values(), contest.nominee]
    return [name for name in names if name and name != default]


def withdrawn(contest):
    return [contest.question.options[at] for at in contest.result.get("withdrawn", {}).get("options", [])]


def random_history(seed, edition=CURRENT):
    rng = random.Random(seed)
    # Only some seeds draw the later methods, so that the rare elections that tests name by seed stay as they are.
    methods = USUAL_METHODS + LATER_METHODS * 5 if seed % 5 == 1 else USUAL_METHODS
    contests = [_contest(rng, number, methods) for number in range(rng.choice((1, 1, 1, 2, 2, 3)))]
    history = History(seed, edition, contests, one_office=rng.random() < 0.8)
    for _ in range(rng.randrange(6)):
        history.add(_step(rng, history))
    return history


def random_list_history(seed):
    """Returns one election by lists, with rulings on its ties, and with people who accept or leave.

    Every fourth one begins with an open tie.
    """
    rng = random.Random(seed)
    contest = random_contest(rng, rng.choice(LIST_METHODS), "Council")
    while seed % 4 == 0 and contest.result.get("verdict") != "tied":
        contest = random_contest(rng, rng.choice(LIST_METHODS), "Council")
    history = History(seed, CURRENT, [contest], one_office=False)
    for _ in range(rng.randrange(6)):
        [decision] = history.states[-1]
        tied = decision.tie.candidates if decision.tie else []
        if tied and rng.random() < 0.5:
            history.add(Ruling(0, "tie", tied, rng.sample(tied, rng.randint(1, len(tied) - 1))))
        else:
            name = rng.choice([seat.name for seat in decision.seats] * 2 + tied * 3 + contest.question.options)
            history.add(Ruling(0, rng.choice(("accepted", "declined", "declined", "ineligible", "resigned")), [name]))
    return history


def _contest(rng, number, methods=USUAL_METHODS):
    contest = random_contest(rng, method := rng.choice(methods), f"Office {number}")
    return replace(contest, nominee=rng.choice(["", *"BCD"])) if method == "motion" else contest


def _step(rng, history):
    decisions = history.states[-1]
    if history.edition == CURRENT and rng.random() < 0.04:
        return NewContest(_contest(rng, len(decisions)))
    number = rng.randrange(len(decisions))
    decision, counts = decisions[number], history.counts(number)
    if (ties := [tie for tie in decision.ties if tie.decidable]) and rng.random() < 0.7:
        tied = rng.choice(ties).candidates
        return Ruling(number, "tie", tied, rng.sample(tied, rng.randint(1, len(tied) - 1)))
    names = sorted({name for counted in counts for name in nominees(counted)})
    if not names or ((decision.open_seats or decision.tie) and rng.random() < 0.6):
        return LaterRound(number, _further_round(rng, counts, decision, names))
    name = rng.choice([seat.name for seat in decision.seats] * 3 + names)
    if rng.random() < 0.05:
        return Withdrawal(number, name)
    kind = rng.choice(("accepted", "declined", "declined", "ineligible", "resigned"))
    return Ruling(number, kind, [name], new_vote=kind != "accepted" and rng.random() < 0.15)


def _further_round(rng, counts, decision, names):
    """The one that the rules announce, or one that the organiser has changed at will."""
    question, lists = counts[0].question, [limit.name for limit in limits_of(counts[0].question) if rng.random() < 0.5]
    nominated = {"G": lists} if decision.open_seats and not decision.runoff and "G" not in names else {}
    if rng.random() < 0.7 and (announced := next_question(counts, decision, None, nominated)):
        return random_vote(rng, announced, withdrawing=0.15)
    field = decision.runoff or sorted({*rng.sample(names, min(2, len(names))), "G"})
    return random_contest(rng, question.method, question.text, names=field, has_seat_rules=False)
