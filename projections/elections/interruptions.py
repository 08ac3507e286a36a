"""Queries about what restores did to elections.

A restore runs the ledger by itself, and serves nobody meanwhile. So it has a term of the log that holds only its work.
"""

from ..db.rows import Connection, column


def is_paused(election: str) -> str:
    """Returns `tables.Election.is_paused` in SQL, for a row of `elections` with this name."""
    return f"(coalesce({election}.paused_at, 0) > coalesce({election}.resumed_at, 0))"


STOPS = f"""(
    select election, made_at, repeat, paused is true as paused,
           cancelled is true or stopped.status = 'cancelled' and {is_paused("stopped")} as cancelled
    from interruptions join elections as stopped using (election))"""
"""The table `interruptions`, in which an election that was cancelled during its pause counts as cancelled too."""
_FROM_INTERRUPTION = f"""
    from {STOPS} as stop
    where stop.election = elections.election
       or stop.cancelled and (stop.election = elections.replaces or stop.repeat = elections.election)"""
AFTER_RESTORE = f"""(
    select case when stop.election <> elections.election then 'repeat'
                when stop.cancelled then 'cancelled'
                when not stop.paused then 'redrafted'
                when {is_paused("elections")} then 'paused' else 'resumed' end {_FROM_INTERRUPTION}
    order by stop.election = elections.election and (stop.cancelled or stop.paused) desc,
             stop.cancelled desc, stop.made_at desc limit 1)"""
"""The `AfterRestore` of a row of `elections`, or null."""

_TERM = "(select term from ledger_entry where index = interruptions.made_at)"
RESTORE_TERMS = f"array(select {_TERM} from interruptions)"
_INTERRUPTED_AT = f"""
select coalesce(min(earlier.made_at), 0) from elections
cross join lateral (
    select stop.election, stop.made_at {_FROM_INTERRUPTION} order by stop.made_at desc limit 1) as newest
join interruptions as earlier on earlier.election = newest.election
where elections.election = %b and (earlier.made_at = newest.made_at or earlier.paused and not exists (
    select from corrections where election = newest.election and kind = 'resumed'
    and made_at between earlier.made_at and newest.made_at))"""

REMINDER_TERMS = 3
_TO_ANNOUNCE = f"""
select distinct interruptions.election from interruptions
join elections as original using (election)
cross join lateral (select term - {_TERM} as age from ledger_entry where index = %b) as terms
where age = 0 or age between 1 and %b and (original.status = 'open' and {is_paused("original")} or exists (
    select from elections where election in (original.election, original.replaced_by, repeat) and status = 'draft'))"""


async def interrupted_at(connection: Connection, election: bytes) -> int:
    """Returns the entry at which a restore last stopped this election or the one that it repeats, or 0.

    If the election was still paused from an earlier restore, the earlier one counts.
    """
    [index] = await column(connection, _INTERRUPTED_AT, (election,))
    return int(index)


async def interrupted_before(connection: Connection, term_opened_at: int) -> list[bytes]:
    """Lists the elections whose committees are told of a restore in the term that begins with this entry.

    The first mail may have failed on a new machine. So the next few terms repeat it, while a draft or a pause
    still waits.
    """
    return await column(connection, _TO_ANNOUNCE, (term_opened_at - 1, REMINDER_TERMS))
