"""Small elections for tests of decisions: written by hand, or drawn at random."""

import random
from collections import Counter
from dataclasses import dataclass, field

from ballot.voting.counting import METHODS, NO_SEED, Tally, lot
from ballot.voting.counting.conditions import WITH_MAJORITY, Electorate
from ballot.voting.counting.contest import Contest
from ballot.voting.counting.decision import LaterRound, Ruling, decide_election
from ballot.voting.counting.method import Form
from ballot.voting.definitions.definition import check_questions
from ballot.voting.definitions.question import DefinitionError, Question
from tests.support.counts import GRADES, letters, papers, ranks

ROLL = Electorate(100, 100)


def contest(question, ballots, withdrawn=(), decimals=0, lacks_quorum=False):
    """The question, counted from (answer, votes)."""
    check_questions([question])
    tally = Tally([question], decimals)
    for answer, votes in ballots:
        tally.add([answer], votes)
    [result] = tally.results(NO_SEED, ROLL, withdrawn={0: set(withdrawn)})
    return Contest(question, result, lot.draw(NO_SEED, 0, len(question.candidates)), tally.ballots()[0], lacks_quorum)


def lettered(method, options, ballots, text="?", **rules):
    """lettered("stv", "ABC", "5 AC 3 B", seats=2): candidates are letters, and "-" is a blank ballot."""
    read = ranks if METHODS[method].form is Form.RANKS else letters
    most = 1 if method in ("plurality", "motion") else len(options)
    given = papers(ballots, options, lambda marks, names: read(marks.strip("-"), names))
    return contest(Question(text, method, list(options), most, rules), given)


def limit(candidates, **bounds):
    return {"name": f"list {candidates}", "candidates": list(candidates), **bounds}


def holders(decision):
    return "".join(seat.name for seat in decision.seats)


@dataclass
class Case:
    contests: list
    one_office: bool
    steps: list = field(default_factory=list)

    def decide(self, steps=None):
        return decide_election(self.contests, self.steps[:steps], self.one_office)


def random_case(rng: random.Random, method):
    """Up to three questions with few votes, so that ties are common, and what may happen after their count."""
    contests = [random_contest(rng, method, f"Office {number}") for number in range(rng.choice((1, 1, 2, 3)))]
    case = Case(contests, one_office=rng.random() < 0.6)
    for _ in range(rng.randrange(5)):
        number = rng.randrange(len(contests))
        decision, names = case.decide()[number], contests[number].question.options
        if decision.tie and rng.random() < 0.7:
            tied = decision.tie.candidates
            case.steps.append(Ruling(number, "tie", tied, rng.sample(tied, rng.randint(1, max(1, len(tied) - 1)))))
        elif decision.verdict != "elected" and rng.random() < 0.5:
            case.steps.append(LaterRound(number, random_contest(rng, method, f"Office {number}", is_later=True)))
        else:
            name = rng.choice([seat.name for seat in decision.seats] * 3 + names)
            kind = rng.choice(("accepted", "declined", "declined", "ineligible", "resigned"))
            case.steps.append(Ruling(number, kind, [name], new_vote=rng.random() < 0.15))
    return case


def random_contest(rng, method, text="?", *, is_later=False, has_seat_rules=True):
    names = list("YNA") if method == "motion" else list("ABCDEF"[: rng.randint(2, 6)])
    form = METHODS[method].form
    most = 1 if method in ("plurality", "motion") else len(names)
    while True:
        rules = _thresholds(rng, method, names) | ({} if method == "motion" else _seats(rng, method, names))
        if is_later or not has_seat_rules:
            rules = {rule: value for rule, value in rules.items() if rule not in ("limits", "terms")}
        question = Question(text, method, names, most, rules, GRADES if form is Form.GRADES else [])
        try:
            check_questions([question])
        except DefinitionError:
            continue
        ballots = Counter(_answer(rng, question, form) for _ in range(rng.choice((0, 2, 3, 4, 6, 9, 14, 20))))
        can_go = [] if method == "motion" else [at for at in range(len(names) - 1) if rng.random() < 0.05]
        return contest(question, ballots.items(), can_go, int(rng.random() < 0.1), rng.random() < 0.03)


def _sometimes(rng, **rules):
    return {rule: value for rule, (chance, value) in rules.items() if rng.random() < chance}


def _thresholds(rng, method, names):
    rules = _sometimes(rng, quorum=(0.05, 4), abstention_ceiling=(0.08, rng.choice((">1/3", ">=1/4"))))
    if method == "motion":
        return rules | _sometimes(rng, ties=(0.7, "decide"), min_yes=(0.3, 3), of=(0.2, "took_part"))
    rules |= _sometimes(rng, ties=(0.6, rng.choice(("open", "decide", "decide"))), none_of_these=(0.2, len(names) - 1))
    if method in WITH_MAJORITY:
        rules |= _sometimes(rng, needs=(0.25, rng.choice((">1/2", ">=1/4"))))
    if method == "schulze" and rng.random() < 0.3:
        ratios = {names[0]: rng.choice((2, "3/2"))}
        rules |= {"default_option": names[-1]} | _sometimes(rng, option_quorum=(0.5, 2), ratios=(0.5, ratios))
    own = {"schulze": {"unranked": "no_opinion"}, "stv": {"quota_required": True}, "borda": {"points": [5, 2]}}
    return rules | (own.get(method, {}) if rng.random() < 0.3 else {})


def _seats(rng, method, names):
    seats = 1 if method == "irv" else rng.randint(1, len(names) - 1)
    limits = [
        {"name": f"list {number}", "candidates": rng.sample(names, rng.randint(1, len(names) - 1))}
        | rng.choice(({"at_most": 0}, {"at_most": 1}, {"at_most": 1}, {"at_least": 1}, {"at_least": 1, "at_most": 2}))
        for number in range(rng.randint(1, 3))
    ]
    terms = sorted(rng.choice(("long", "short")) for _ in range(seats))
    rules = _sometimes(
        rng, limits=(0.7, limits), terms=(0.5, terms), replacement=(0.4, rng.choice(("next", "recount")))
    )
    return rules | ({"seats": seats} if seats > 1 else {})


def _answer(rng, question, form):
    options = len(question.options)
    if rng.random() < 0.08:
        return ()
    if form is Form.LIST:
        return tuple(rng.sample(range(options), rng.randint(1, question.max_choices)))
    numbers = {Form.RANKS: (-1, 1, 2, options), Form.POINTS: (-1, 0, 3, 5), Form.GRADES: (-1, 0, 1, 2)}[form]
    return tuple(rng.choice(numbers) for _ in range(options))
