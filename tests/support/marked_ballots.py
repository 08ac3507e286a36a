"""A ballot of each counting method, with a member's marks on it."""

from typing import NamedTuple

NAMES = ["Ann", "Ben", "Cyd"]
LISTS = [{"name": "Red", "candidates": ["Ann", "Ben"]}, {"name": "Blue", "candidates": ["Cyd"]}]
LIST_RULES = {"formula": "dhondt", "exhausted": "vacant", "seats": 2, "lists": LISTS}


class MarkedBallot(NamedTuple):
    """`marks` and `invalid_marks` have values by name. `answer` is what the marks put on the ballot."""

    question: dict
    marks: dict
    answer: list
    summary: str
    invalid_marks: dict


def _question(method, max_choices=3, rules=None, **fields):
    return {
        "text": method,
        "method": method,
        "options": NAMES,
        "max_choices": max_choices,
        "rules": rules or {},
    } | fields


def _ticks(*names):
    return dict.fromkeys(names)


BALLOTS = [
    MarkedBallot(_question("plurality", 1), _ticks("Ben"), [1], "Ben", _ticks("Ann", "Ben")),
    MarkedBallot(
        _question("approval", write_ins=1, declared=["Dee"]),
        _ticks("Cyd", "zoë"),
        [2, "zoë"],
        "Cyd; zoë",
        _ticks("x", "y"),
    ),
    MarkedBallot(_question("irv", 2), _ticks("Cyd", "Ann"), [2, 0], "1. Cyd; 2. Ann", _ticks(*NAMES)),
    MarkedBallot(_question("stv", rules={"seats": 2}), _ticks("Ben", "Ann"), [1, 0], "1. Ben; 2. Ann", _ticks("zoë")),
    MarkedBallot(_question("meek", full_text="For two years."), {}, [], "Abstain", {"Ann": 1}),
    MarkedBallot(_question("borda", 2, {"points": [5, 1]}), _ticks("Cyd"), [2], "1. Cyd", _ticks(*NAMES)),
    MarkedBallot(_question("schulze"), {"Ann": 2, "Cyd": 1}, [2, -1, 1], "1. Cyd; 2. Ann", {"Ann": 0}),
    MarkedBallot(
        _question("majority_judgement", grades=["Good", "Poor"]), {"Ben": 0}, [-1, 0, -1], "Ben: Good", {"Ben": 2}
    ),
    MarkedBallot(_question("score", rules={"max_score": 7}), {"Ann": 7}, [7, -1, -1], "Ann: 7/7", {"Ann": 8}),
    MarkedBallot(_question("star"), {"Ann": 0, "Ben": 5}, [0, 5, -1], "Ann: 0/5; Ben: 5/5", _ticks("Ann")),
    MarkedBallot(
        _question("cumulative", rules={"per_candidate": 2}),
        {"Ann": 1, "Cyd": 2},
        [0, 2, 2],
        "Ann: 1; Cyd: 2",
        {"Ann": 3},
    ),
    MarkedBallot(_question("closed_list", 1, LIST_RULES), _ticks("Blue"), [4], "Blue", _ticks("Ann")),
    MarkedBallot(
        _question("open_list", 1, LIST_RULES | {"list_votes": True}),
        {"Red": 1},
        [3],
        "Red: 1",
        {"Red": 1, "Cyd": 1},
    ),
]
