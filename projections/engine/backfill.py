"""Fills `history` and `meeting_progress` for the entries that were applied before these tables existed.

A migration cannot do it, because SQL cannot read entries. So a node does it once, when it starts.
"""

from collections.abc import Sequence
from typing import get_args

from ...ledger.format.entry import Entry, parse
from ...ledger.store.lane import Lane
from ...ledger.turns import in_turns
from ...voting import events as e
from ...voting.election.book import Violation
from ...voting.election.history import Noted, noted
from ...voting.state import Change
from ..db.rows import Connection, column, select
from .projector import statements

PAGE = 100
_ENTRIES = """
select header, public from ledger_entry
where index > %s and index <= (select index from ledger_applied) and kind = any(%s) order by index limit %s"""
# A void entry changed nothing, so no row has its index.
_APPLIED = """
select at from commands where command = any(%(commands)b)
union select unnest(array[drafted_at, opened_at, closed_at]) from elections where election = any(%(elections)b)"""


async def backfill_history(connection: Connection, lane: Lane) -> None:
    """Call it before the next entry is applied. If it is cut off, it begins again at the next start."""
    if not await column(connection, "select pending from history_backfill"):
        return
    kinds, last = [kind.__name__ for kind in get_args(Noted)], 0
    while page := await select(connection, _ENTRIES, (last, kinds, PAGE)):
        entries = await in_turns(lambda row: parse(*row), page)
        if batch := statements(await _changes(connection, entries)):
            await lane.run(batch)
        last = entries[-1].index
    await connection.execute("delete from history_backfill")


async def _changes(connection: Connection, entries: Sequence[Entry]) -> list[tuple[int, list[Change]]]:
    read = [one for one in await in_turns(_read, entries) if one]
    commands = [event.command for event, _, _ in read if event.command]
    keys = {"commands": commands, "elections": [event.election for event, _, _ in read]}
    applied = set(await column(connection, _APPLIED, keys))
    return [(index, changes) for _, index, changes in read if index in applied]


def _read(entry: Entry) -> tuple[Noted, int, list[Change]] | None:
    try:
        event = e.read_event(entry)
        return (event, entry.index, list(noted(event, entry))) if isinstance(event, Noted) else None
    except e.EventError, Violation:
        return None
