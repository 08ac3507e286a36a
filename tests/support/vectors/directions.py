"""Vectors of a member's answers to contests."""

from typing import Any

import msgspec

from ballot.voting.contest_answers import (
    CandidateMark,
    ContestAnswer,
    ballot_answer,
    contest_wording_hash,
    contests_digest,
)
from ballot.voting.definitions.question import Question
from tests.support.marked_ballots import BALLOTS, LIST_RULES, MarkedBallot

DESCRIPTION = "Für zwei Jahre."
CONTEST = bytes(range(16))
DIRECTIONS = bytes(range(32))
OTHER_LISTS = [{"name": "Red", "candidates": ["Ann"]}, {"name": "Blue", "candidates": ["Ben", "Cyd"]}]
CHANGES: dict[str, dict[str, Any]] = {
    "plurality": {"options": ["Ann", "Ben", "Cy"]},
    "approval": {"write_ins": 2},
    "irv": {"max_choices": 3},
    "stv": {"rules": {}},
    "meek": {"method": "stv"},
    "borda": {"rules": {"points": [2, 1]}},
    "schulze": {"text": "Chair"},
    "majority_judgement": {"grades": ["Poor", "Good"]},
    "score": {"rules": {"max_score": 10}},
    "star": {"full_text": "For life."},
    "cumulative": {"rules": {"per_candidate": 3}},
    "closed_list": {"rules": LIST_RULES | {"lists": OTHER_LISTS}},
    "open_list": {"rules": LIST_RULES},
}


def contest_answers() -> dict[str, Any]:
    cases = list(map(_case, BALLOTS))
    changed = [case | {"question": case["question"] | CHANGES[case["name"]], "valid": False} for case in cases]
    return {
        "about": "A question and its candidates' ids give the wording, and the marks give the answer. The digest "
        "is that of a form with only this answer. In an invalid case the question has changed, so the wording differs.",
        "description": DESCRIPTION,
        "contest": CONTEST,
        "directions": DIRECTIONS,
        "cases": cases + changed,
    }


def _case(ballot: MarkedBallot) -> dict[str, Any]:
    question = msgspec.convert(ballot.question, Question)
    ids = ["" if number == question.other else f"k{11 - number}" for number in range(len(question.candidates))]
    by_name = dict(zip(question.candidates, ids, strict=True))
    marks = [CandidateMark(by_name.get(name, ""), name, value) for name, value in ballot.marks.items()]
    assert ballot_answer(question, ids, marks) == ballot.answer
    wording = contest_wording_hash(DESCRIPTION, question, ids)
    return {
        "name": question.method,
        "question": ballot.question,
        "ids": ids,
        "wording": wording,
        "marks": msgspec.to_builtins(marks),
        "answer": ballot.answer,
        "digest": contests_digest(DIRECTIONS, [ContestAnswer(CONTEST, wording, marks)]),
        "valid": True,
    }
