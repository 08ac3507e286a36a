"""Small elections for tests of decisions: written by hand, or drawn at random."""

import random
from collections import Counter
from contextlib import suppress

from ballot.voting.counting import METHODS, NO_SEED, Tally, lot
from ballot.voting.counting.conditions import Electorate
from ballot.voting.counting.method import Form
from ballot.voting.counting.traits import traits_of
from ballot.voting.counting.withdrawal import can_withdraw
from ballot.voting.definitions.definition import check_questions
from ballot.voting.definitions.question import DefinitionError, Question
from ballot.voting.seating.contest import Contest
from ballot.voting.seating.decision_types import Ruling
from tests.support.counts import GRADES, letters, papers, ranks
from tests.support.party_lists import random_list_question, random_marks

ROLL = Electorate(100, 100)
BOUNDS = [
    *({"at_most": most} for most in (0, 1, 1, 1, 2)),
    *({"at_least": least} for least in (1, 1, 1, 2)),
    *({"at_least": least, "unfilled": "release"} for least in (1, 2)),
    {"at_least": 1, "at_most": 2},
]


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


def ruling(kind, names, chosen="", question=0, **more):
    return Ruling(question, kind, list(names), list(chosen), **more)


def holders(decision):
    return "".join(seat.name for seat in decision.seats)


def random_contest(rng, method, text="?", *, names=None, has_seat_rules=True):
    """With few votes, so that ties are common."""
    if traits_of(method).has_lists:
        return random_vote(rng, random_list_question(rng, method, text, names))
    names = list("YNA") if method == "motion" else names or sorted(rng.sample("ABCDEF", rng.randint(2, 5)))
    grades = GRADES if METHODS[method].form is Form.GRADES else []
    while True:
        rules = _thresholds(rng, method, names) | ({} if method == "motion" else _seats(rng, method, names))
        if not has_seat_rules:
            rules = {
                rule: value
                for rule, value in rules.items()
                if rule not in ("limits", "terms", "seat_names", "things", "further_rounds", "conditions")
            }
        options = names + ["Nobody"] * bool(rules.keys() & {"none_of_these", "default_option"})
        question = Question(
            text, method, options, 1 if method in ("plurality", "motion") else len(options), rules, grades
        )
        with suppress(DefinitionError):
            check_questions([question])
            return random_vote(rng, question)


def random_vote(rng, question, withdrawing=0.05):
    form = METHODS[question.method].form
    ballots = Counter(_answer(rng, question, form) for _ in range(rng.choice((0, 2, 3, 4, 4, 6, 6, 9, 14, 20))))
    gone = [at for at in range(len(question.options)) if can_withdraw(question, at) and rng.random() < withdrawing]
    return contest(question, ballots.items(), gone, int(rng.random() < 0.1), rng.random() < 0.03)


def _sometimes(rng, **rules):
    return {rule: value for rule, (chance, value) in rules.items() if rng.random() < chance}


def _thresholds(rng, method, names):
    rules = _sometimes(rng, quorum=(0.05, 4), abstention_ceiling=(0.08, rng.choice((">1/3", ">=1/4"))))
    if method == "motion":
        return rules | _sometimes(rng, ties=(0.7, "decide"), min_yes=(0.3, 3), of=(0.2, "took_part"))
    rules |= _sometimes(
        rng, ties=(0.7, rng.choice(("lot", "open", "open", "decide", "decide"))), none_of_these=(0.15, len(names))
    )
    if traits_of(method).takes_majority:
        plan = rng.choice(({"field": "all", "needs": ">1/2"}, {"field": "all_but_last"}, {"best": 3}))
        rules |= _sometimes(rng, needs=(0.4, rng.choice((">1/2", ">1/2", ">=1/4"))), further_rounds=(0.2, [plan]))
    if method == "plurality" and "needs" not in rules:
        rules |= _sometimes(rng, conditions=(0.2, [{"needs": ">1/2"}, {"needs": ">=3/100", "of": "roll"}]))
    if traits_of(method).transfers and "none_of_these" in rules:
        rules |= _sometimes(rng, none_of_these_eliminated=(0.5, True))
    if method == "schulze" and rng.random() < 0.3:
        ratios = {names[0]: rng.choice((2, "3/2"))}
        rules |= {"default_option": "Nobody"} | _sometimes(rng, option_quorum=(0.5, 2), ratios=(0.5, ratios))
    method_rules = {
        "schulze": {"unranked": "no_opinion"},
        "stv": {"quota_required": True},
        "borda": {"points": [5, 2]},
        "cumulative": {"per_candidate": 2},
    }
    return rules | (method_rules.get(method, {}) if rng.random() < 0.3 else {})


def _seats(rng, method, names):
    seats = 1 if method == "irv" else rng.randint(1, max(1, len(names) - 1))
    limits = [
        {"name": f"list {number}", "candidates": rng.sample(names, rng.randint(1, max(1, len(names) - 1)))}
        | rng.choice(BOUNDS)
        for number in range(rng.randint(1, 3))
    ]
    terms = sorted(rng.choice(("long", "short")) for _ in range(seats))
    rules = _sometimes(
        rng, limits=(0.7, limits), terms=(0.5, terms), replacement=(0.4, rng.choice(("next", "recount")))
    )
    aside = random.Random(repr(limits))  # Draws from `rng` would change the rare elections that tests name by seed.
    if "terms" in rules and aside.random() < 0.4:
        rules["seat_names"] = rules.pop("terms")
    rules |= _sometimes(aside, things=(0.08, True))
    return rules | ({"seats": seats} if seats > 1 else {})


def _answer(rng, question, form):
    options = len(question.options)
    if rng.random() < 0.08:
        return ()
    if traits_of(question.method).repeats_marks or traits_of(question.method).has_lists:
        return random_marks(rng, question)
    if form is Form.LIST:
        return tuple(rng.sample(range(options), rng.randint(1, question.max_choices)))
    numbers = {Form.RANKS: (-1, 1, min(2, options), options), Form.POINTS: (-1, 0, 3, 5), Form.GRADES: (-1, 0, 1, 2)}[
        form
    ]
    return tuple(rng.choice(numbers) for _ in range(options))
