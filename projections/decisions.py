"""Derives an election's decision from its count, its rulings and its other rounds."""

import asyncio
from collections.abc import Hashable, Sequence
from dataclasses import replace

import msgspec

from ..ledger.format.base64url import b64
from ..voting import tables as t
from ..voting.counting.contest import BallotsNeeded
from ..voting.counting.decision import Decision, Ruling
from ..voting.counting.rounds import CountedRound, continues, decide_rounds
from ..voting.counting.second_round import may_have_further_round
from ..voting.counting.unopposed import UnopposedResult, decide_unopposed
from ..voting.definitions.definition import Definition, decode_definition
from ..voting.presence import lacks_quorum
from ..voting.rulings import in_force
from . import corrections, meetings, queries
from .plain_ballots import answers_of
from .queries import ElectionRow
from .rows import Connection, column, quoted, select

KEPT_DECISIONS = 256
MOST_STAR_BALLOTS = 10_000
"""STAR's order past the last seat takes the ballots. More than these are read only when a seat depends on it."""

_TABLE = t.TABLES[t.Ruling.table]
_RULINGS = f"select {quoted(_TABLE.columns)}, at from rulings where election = %b order by number"
_NAMING = """
select election from elections
where status = 'tallied' and opened_at > %b and meeting is not distinct from %b and position(%b in definition) > 0"""
_RUNNING = """
select election from elections
where status not in ('tallied', 'cancelled') and opened_at > %b and position(%b in definition) > 0"""

_kept: dict[Hashable, dict[str, list[Decision]]] = {}


async def rulings_of(connection: Connection, election: bytes) -> list[t.Ruling]:
    """In the order of their numbers, also those that were taken back."""
    rows = [_TABLE.read(row) for row in await select(connection, _RULINGS, (election,))]
    return [row for row in rows if isinstance(row, t.Ruling)]


async def rounds_of(connection: Connection, row: ElectionRow) -> list[ElectionRow]:
    """The counted rounds that end in one decision with this counted election, the first round first.

    There are none before the count.
    """
    if not row.tally:
        return []
    if await _is_annulled(connection, row):
        return [row]
    while (named := _definition(row).first_round) and (
        first := await queries.election(connection, bytes.fromhex(named))
    ):
        if not continues(_definition(row), _definition(first)) or await _is_annulled(connection, first):
            break
        row = first
    rounds = [row]
    for earlier in rounds:
        rounds += await _next_rounds(connection, earlier)
    return sorted(rounds, key=lambda counted: counted.tally_at or 0)


async def _next_rounds(connection: Connection, row: ElectionRow) -> list[ElectionRow]:
    if not may_have_further_round(_definition(row), row.tally or b"", row.rulings):
        return []
    name, found = row.election.hex(), []
    for election in await column(connection, _NAMING, (row.tally_at, row.meeting, _naming(row))):
        later = await queries.election(connection, election)
        follows = later and _definition(later).first_round == name and continues(_definition(later), _definition(row))
        if later and follows and not await _is_annulled(connection, later):
            found.append(later)
    return found


def _naming(row: ElectionRow) -> bytes:
    """What the definition of its next round contains."""
    return f'"first_round":"{row.election.hex()}"'.encode()


async def running_rounds(connection: Connection, rounds: Sequence[ElectionRow]) -> list[bytes]:
    """The ids of the further rounds whose count is still to come."""
    return [later for row in rounds for later in await column(connection, _RUNNING, (row.tally_at, _naming(row)))]


def decision_version(rounds: Sequence[ElectionRow]) -> int:
    """The index of the latest count or ruling in any round. 0 before the count."""
    return max((max(counted.tally_at or 0, counted.ruled_at) for counted in rounds), default=0)


async def decisions_of(
    connection: Connection, row: ElectionRow, *, adding: Ruling | None = None, without: int = 0
) -> list[Decision] | None:
    """One for each question, or None before the count.

    For a preview: as they would be after `adding` a ruling, or `without` the one that has this number.
    """
    return await decisions_in(connection, row, await rounds_of(connection, row), adding=adding, without=without)


async def decisions_in(
    connection: Connection,
    row: ElectionRow,
    rows: Sequence[ElectionRow],
    *,
    adding: Ruling | None = None,
    without: int = 0,
) -> list[Decision] | None:
    """The same, for a caller that has already read the election's rounds."""
    if not rows:
        return None
    key = tuple((counted.eid, counted.tally_digest, counted.ruled_at) for counted in rows)
    if not (adding or without) and key in _kept:
        return _kept[key][b64(row.election)]
    rounds = [await _counted(connection, own, without if own.election == row.election else 0) for own in rows]
    if adding:
        at = [own.election for own in rows].index(row.election)
        rounds[at] = replace(rounds[at], rulings=[*rounds[at].rulings, (2**63, adding)])
    decided = await _decided(connection, rows, rounds)
    if not (adding or without):
        _kept[key] = decided
        while len(_kept) > KEPT_DECISIONS:
            del _kept[next(iter(_kept))]
    return decided[b64(row.election)]


async def unopposed_of(
    connection: Connection, row: ElectionRow, *, adding: Ruling | None = None, without: int = 0
) -> list[UnopposedResult]:
    """Who holds the positions that needed no vote. There are none before the opening. See `decisions_of`."""
    if not row.definition or not (definition := _definition(row)).unopposed:
        return []
    rows = [ruling for ruling in await rulings_of(connection, row.election) if ruling.number != without]
    rulings = [*(ruling for _, ruling in in_force(rows)), *filter(None, [adding])]
    return decide_unopposed(b64(row.election), len(definition.questions), definition.unopposed, rulings)


async def _decided(
    connection: Connection, rows: Sequence[ElectionRow], rounds: Sequence[CountedRound]
) -> dict[str, list[Decision]]:
    """Most decisions follow from the counts alone."""
    has_star = any(question.method == "star" for counted in rounds for question in counted.definition.questions)
    if not has_star or sum(row.published for row in rows) > MOST_STAR_BALLOTS:
        try:
            return await asyncio.to_thread(decide_rounds, rounds)
        except BallotsNeeded:
            pass
    ballots = [await answers_of(connection, row) for row in rows]
    complete = [replace(counted, ballots=answers) for counted, answers in zip(rounds, ballots, strict=True)]
    return await asyncio.to_thread(decide_rounds, complete)


async def _counted(connection: Connection, row: ElectionRow, without: int) -> CountedRound:
    definition, rulings = _definition(row), await rulings_of(connection, row.election) if row.rulings else []
    meeting = await meetings.meeting(connection, row.meeting) if definition.needs_quorum and row.meeting else None
    _, roll = await meetings.headcount(connection, row.election) if meeting else (None, None)
    return CountedRound(
        election=b64(row.election),
        definition=definition,
        tally=msgspec.json.decode(row.tally or b""),
        counted_at=row.tally_at or 0,
        rulings=in_force(ruling for ruling in rulings if ruling.number != without),
        lacks_quorum=bool(meeting and roll and lacks_quorum(definition, roll, meeting.quorum, meeting.quorum_by)),
    )


def _definition(row: ElectionRow) -> Definition:
    return decode_definition(row.definition or b"")


async def _is_annulled(connection: Connection, row: ElectionRow) -> bool:
    return bool(row.meeting) and await corrections.annulment(connection, row.election) is not None
