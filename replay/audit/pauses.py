"""Checks what the rules cannot see of a pause, and finds what recoveries mean for a result."""

from ...ledger.format.entry import Entry
from ...voting import tables as t
from ...voting.election.pausing import ElectionPaused, recovered_at
from ...voting.life_cycle import CANCELLED
from ...voting.outages import allows_double_votes, outages_during
from .state import AuditedElection, AuditState, checks


@checks
def paused(state: AuditState, event: ElectionPaused, entry: Entry) -> None:
    if state.elections[event.election].last_vote > recovered_at(state.tables):
        state.find("PausedTooLate", entry.index, "people voted after the recovery, perhaps with lost credentials")


def recoveries_during(state: AuditState, row: t.Election) -> list[int]:
    """Returns the entries of the recoveries that may have lost votes which count."""
    return [] if row.status is CANCELLED else [outage.recovered_at for outage in outages_during(row, state.outages)]


def may_have_double_votes(state: AuditState, election: AuditedElection) -> bool:
    pauses = [stop.made_at for stop in state.tables.under(t.Interruption, election.election) if stop.paused]
    return allows_double_votes(election.row, state.outages, min(pauses, default=0), election.last_vote)
