"""Lots and counts: random elections of every method, ties and written names among them, with their whole results."""

from collections.abc import Sequence
from random import Random
from typing import Any

import msgspec

from ballot.voting.counting import METHODS, Tally, lot
from ballot.voting.counting.conditions import CONDITIONS
from ballot.voting.counting.method import Electorate, Form, seats_of
from ballot.voting.counting.star import STARS
from ballot.voting.counting.traits import traits_of
from ballot.voting.counting.withdrawal import can_withdraw
from ballot.voting.definitions.question import Question
from tests.support.counts import ELECTING, GRADES
from tests.support.decisions import random_contest
from tests.support.party_lists import LIST_METHODS, random_marks

Ballots = Sequence[tuple[Sequence[int | str], int]]
OF_EACH = 12
NAMES = ["jane doe", "joe", "\U0001f600", "\uff5e", "option 1"]


def lots() -> dict[str, Any]:
    cases = [
        {"seed": seed, "question": number, "candidates": 7, "lot": lot.draw(seed, number, 7), "valid": True}
        for seed in (bytes(32), bytes(range(32)))
        for number in (0, 1)
    ]
    return {"about": "`lot` has the numbers of the candidates in the order drawn", "cases": cases}


def counts(of_each: int = OF_EACH, seed: int = 1) -> dict[str, Any]:
    random = Random(seed)
    first = [method for method in METHODS if traits_of(method).since == 1]  # Later ones must not change their cases.
    electing = [method for method in first if method in ELECTING]
    cases = [_case(method, random) for method in first for _ in range(of_each)]
    cases += [_case(method, random, conditions=True) for method in electing for _ in range(of_each)]
    cases += [_with_withdrawals(method, random) for method in electing for _ in range(of_each)]
    cases += [_case("borda", random, conditions=bool(number % 2)) for number in range(of_each)]
    cases += [
        _with_lists_or_heaps(method, random) for method in ("cumulative", *LIST_METHODS) for _ in range(2 * of_each)
    ]
    about = (
        "`result` of one question, from its `ballots` as [answer, weight]; the lot is that of question 0 under `seed`"
        "; `roll` is there for verdicts, and `withdrawn` has the candidates who have withdrawn"
    )
    return {"about": about, "cases": cases}


def _case(method: str, random: Random, *, conditions: bool = False) -> dict[str, Any]:
    asked = _motion(random) if method == "motion" else _question(method, random)
    asked = _with_conditions(asked, random) if conditions else asked
    ballots = [
        (_answer(asked, random), random.randint(1, 2 if conditions else 9))
        for _ in range(random.choice([0, 1, 3, 8, 20]))
    ]
    return case_of(method, asked, ballots, random.randbytes(32))


def _with_withdrawals(method: str, random: Random) -> dict[str, Any]:
    asked = _question(method, random)
    asked = _with_conditions(asked, random) if random.random() < 0.5 else asked
    ballots = [(_answer(asked, random), random.randint(1, 3)) for _ in range(random.choice([1, 3, 8, 20]))]
    candidates = [option for option in range(len(asked.candidates)) if can_withdraw(asked, option)]
    count = random.choice([1, 1, 1, 2, len(candidates) - 1, len(candidates)])
    withdrawn = sorted(random.sample(candidates, max(0, min(count, len(candidates)))))
    return case_of(method, asked, ballots, random.randbytes(32), withdrawn)


def _with_lists_or_heaps(method: str, random: Random) -> dict[str, Any]:
    question = random_contest(random, method, has_seat_rules=False).question
    ballots = [(random_marks(random, question), random.randint(1, 3)) for _ in range(random.choice([0, 2, 4, 8, 20]))]
    withdrawn = [option for option in range(len(question.options)) if random.random() < 0.1]
    return case_of(method, question, ballots, random.randbytes(32), withdrawn)


def case_of(name: str, asked: Question, ballots: Ballots, seed: bytes, withdrawn: Sequence[int] = ()) -> dict[str, Any]:
    """The count of these ballots, as answers with their weights."""
    tally = Tally([asked])
    for answer, weight in ballots:
        tally.add([answer], weight)
    given = {"name": name, "question": msgspec.to_builtins(asked), "ballots": ballots, "seed": seed.hex()}
    roll = Electorate(len(ballots) + seed[0] % 9, sum(weight for _, weight in ballots) + 3 * (seed[0] % 9))
    if asked.method == "motion" or asked.rules.keys() & CONDITIONS:
        given["roll"] = roll._asdict()
    if withdrawn:
        given["withdrawn"] = withdrawn
    return given | {"result": tally.results(seed, roll, None, {0: set(withdrawn)})[0], "valid": True}


def _motion(random: Random) -> Question:
    rules: dict[str, Any] = {
        "needs": random.choice([">1/2", ">=1/2", ">=2/3", ">2/3", ">=1/3", ">=1/1"]),
        "of": random.choice(["yes_no", "took_part", "roll"]),
        "quorum": random.choice([3, "1/4", ">1/2", "9/10"]),
        "quorum_by": random.choice(["heads", "weight"]),
    }
    chosen = {name: value for name, value in rules.items() if random.random() < 0.7}
    return Question("?", "motion", ["Yes", "No", "Abstain"][: random.randint(2, 3)], 1, chosen)


def _with_conditions(asked: Question, random: Random) -> Question:
    options: list[dict[str, Any]] = [{"ties": "open"}]
    if traits_of(asked.method).takes_majority:
        options += [{"needs": random.choice([">1/2", ">=2/3", ">=1/3"]), "of": random.choice(["counted", "roll"])}]
    none = random.randrange(len(asked.options))
    if seats_of(asked) < len(asked.options) and none != asked.rules.get("drop_in_round_1"):
        options += [{"none_of_these": none}]
    rules = {name: value for some in options if random.random() < 0.7 for name, value in some.items()}
    if random.random() < 0.3:
        rules |= {"quorum": random.choice([3, "1/4", ">1/2"]), "quorum_by": random.choice(["heads", "weight"])}
    return msgspec.structs.replace(asked, rules=asked.rules | rules)


def _question(method: str, random: Random) -> Question:
    form, options = METHODS[method].form, random.randint(1, 6)
    lists = form is Form.LIST
    write_ins = random.choice([0, 0, 1, 2]) if lists and method not in ("plurality", "borda") and options > 1 else 0
    most = 1 if method == "plurality" else options + write_ins if lists else options
    return Question(
        "?",
        method,
        [f"option {number}" for number in range(options)],
        most,
        _rules(method, options, random),
        GRADES if form is Form.GRADES else [],
        write_ins,
        ["joe"] if write_ins and random.random() < 0.5 else [],
    )


def _rules(method: str, options: int, random: Random) -> dict[str, int | bool]:
    if method != "irv":
        return {"seats": random.randint(1, options)} | ({"max_score": 3} if method == "score" else {})
    rules: dict[str, int | bool] = {
        "max_skipped_ranks": random.randint(0, 1),
        "overvote_skips": random.random() < 0.5,
        "repeat_exhausts": random.random() < 0.5,
        "batch_elimination": random.random() < 0.5,
        "drop_in_round_1": random.randrange(options),
    }
    return {name: value for name, value in rules.items() if random.random() < 0.5}


def _answer(asked: Question, random: Random) -> list[int | str]:
    form, options = METHODS[asked.method].form, len(asked.options)
    if random.random() < 0.1:
        return []
    if form is not Form.LIST:
        low, high = {
            Form.RANKS: (1, options),
            Form.POINTS: (0, int(asked.rules.get("max_score", STARS))),
            Form.GRADES: (0, len(asked.grades) - 1),
        }[form]
        return [random.choice([-1, *range(low, high + 1)]) for _ in range(options)]
    if asked.method == "irv":
        marks: list[int | str] = [random.randint(-2, options - 1) for _ in range(random.randint(1, asked.max_choices))]
    else:
        marks = list(random.sample(range(options), random.randint(1, min(options, asked.max_choices))))
    for _ in range(random.randint(0, asked.write_ins)):
        if len(marks) < asked.max_choices:
            marks.insert(random.randint(0, len(marks)), random.choice(NAMES))
    return marks
