"""What `voting/counting/words.py` offered to programs until version 0.5. The sentences are today's statements."""

from decimal import Decimal
from typing import cast

from ..reports.catalogue import catalogue
from ..reports.record import ResultRecord
from ..reports.statements import model, statements_of
from ..reports.wording import lines_of, worded
from ..voting.counting.outcome import QuestionOutcome
from ..voting.counting.result_types import CountDocument
from ..voting.counting.traits import traits_of
from ..voting.definitions.question import Question

BROKEN_BY = {
    "lot": "by lot",
    "earlier_round": "by the votes of an earlier round",
    "majority_value": "by the grades nearest to the middle",
    "preferences": "by how often each was preferred to the others",
    "points": "by the points",
    "top_marks": "by how often each got five points",
}
VERDICTS = {
    "carried": "Carried",
    "not_carried": "Not carried",
    "no_quorum": "No quorum, so not decided",
    "tied": "Tied, so a casting vote decides",
    "undecided": "Too many abstentions, so not decided",
}
OPEN = {
    "nobody": "no candidate has a vote",
    "no_quorum": "there is no quorum",
    "no_majority": "the majority needed was not reached",
    "none_of_these": 'the voters chose "none of these"',
    "tied": "a tie leaves the seat open",
    "undecided": "too many abstained",
}
"""Why a seat is not filled."""


def headline(question: Question, outcome: QuestionOutcome) -> str:
    """The result in one line. That of a motion has its votes."""
    statements = _statements(question, outcome)
    votes = model.only(statements, "votes") if traits_of(question.method).is_motion else []
    return worded(catalogue("en"), model.headline(statements), *votes)


def remarks(question: Question, outcome: QuestionOutcome) -> list[str]:
    """Majority and quorum, ties, and the votes that were counted."""
    return lines_of(
        catalogue("en"), model.without(_statements(question, outcome), "decision", "lead", "votes", "paper")
    )


def _statements(question: Question, outcome: QuestionOutcome) -> list[model.ResultStatement]:
    """These callers have no count document, so the figures that statements take from it are restored."""

    def units(votes: float | str) -> int:
        return int(Decimal(str(votes)).scaleb(outcome.decimals))

    result = {
        "ballots": units(outcome.counted) + units(outcome.blank),
        "decimals": outcome.decimals,
        "whole": units(outcome.deciding.whole),
        "rounds": [{"votes": {str(line.option): units(line.votes) for line in outcome.deciding.standing}}],
    }
    tally = cast(CountDocument, {"questions": [result]})
    return statements_of(ResultRecord(questions=[question], tally=tally, outcome=[outcome]), 0)
