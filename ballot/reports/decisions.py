"""What follows from a decision: who left, which recounts decided, and which reserves are listed."""

from collections.abc import Iterable

from ..voting.definitions.question import Question
from ..voting.seating.decision import Decision
from ..voting.seating.decision_types import DEPARTURES, FurtherCount, ListSeats

MOST_RESERVES = 10


def departed(decision: Decision) -> list[str]:
    return [candidate.name for candidate in decision.passed_over if candidate.reason in DEPARTURES]


def fills_vacancy(decision: Decision, recount: FurtherCount) -> bool:
    """Whether it followed a departure, and left others in their seats. Version 0.4's recounts have no `result`."""
    others_stay = any(not seat.replaces for seat in decision.seats)
    return bool(recount.result) and others_stay and not set(departed(decision)).isdisjoint(recount.without)


def reserves_wanted(question: Question) -> int:
    """None, unless the organiser asked for reserves, or stated that the next in line moves up."""
    return question.number("reserves", MOST_RESERVES if question.rules.get("replacement") == "next" else 0)


def listed_reserves(question: Question, decision: Decision) -> list[str]:
    """Nobody is next in line while a seat is open."""
    return [] if decision.open_seats else decision.reserves[: reserves_wanted(question)]


def apportioned_lists(decision: Decision) -> list[ListSeats]:
    """Returns the lists with their seats, or none if there was no quorum."""
    return [] if decision.verdict == "no_quorum" else decision.lists or []


def last_recounts(decision: Decision) -> dict[int, FurtherCount]:
    """The one that decided in each round that was counted again, by the round's number."""
    return {recount.round: recount for recount in decision.recounts}


def deciding_rounds(decisions: Iterable[Decision]) -> list[str]:
    """Returns, for each motion that a vote has carried, the id of the round that carried it."""
    return [decision.rounds[-1].election for decision in decisions if decision.verdict == "carried"]


def carried_rounds(decisions: Iterable[Decision]) -> list[str]:
    """Returns the ids of the elections in which a motion was put, if a vote has carried one."""
    return [link.election for decision in decisions if decision.verdict == "carried" for link in decision.rounds]
