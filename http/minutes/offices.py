"""Whether the minutes may say that nobody can hold two offices."""

from collections.abc import Sequence

from ...voting.contests.names import same_key
from ...voting.counting.seat_rules import is_about_things
from ...voting.seating.unopposed import UnopposedResult
from .record import MinutesRecord


def keeps_one_office(record: MinutesRecord, unopposed: Sequence[UnopposedResult]) -> bool:
    """A meeting can set or drop the rule between its votes, and the rule of a single vote does not bind the others."""
    votes = [vote for vote in record.votes if not vote.results.annulled]
    counted = [
        decision
        for vote in votes
        for question, decision in zip(vote.results.questions, vote.results.decision or (), strict=False)
        if not is_about_things(question)
    ]
    decisions = [*counted, *(position.decision for position in unopposed)]
    seats = {decision.rounds[0]: decision.seats for decision in decisions if decision.seats}
    holders = [same_key(seat.name) for filled in seats.values() for seat in filled]
    electing = {link.election for link in seats}
    ruled = {vote.id for vote in record.votes if vote.election.one_office}
    binds_all = record.election.one_office or (len(electing) <= 1 and electing <= ruled)
    return bool(ruled and binds_all) and len(set(holders)) == len(holders)
