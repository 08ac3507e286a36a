"""Version 0.4's test of unfinished votes. `reports/influence.py` has today's."""

from ..reports.influence import unfinished_influence
from ..voting.counting.result_types import Result
from ..voting.definitions.question import Question
from ..voting.seating.decision import Decision


def unfinished_could_change(question: Question, result: Result, decision: Decision, votes: int, ballots: int) -> bool:
    return unfinished_influence(question, result, decision, votes, ballots) != "none"
