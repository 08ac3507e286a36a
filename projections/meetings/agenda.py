"""Reads a meeting's agenda, and who may not vote on its motions."""

from collections.abc import Awaitable, Callable
from functools import partial
from typing import NamedTuple

from ...ledger.format.entry import Entry, parse
from ...ledger.format.frame import frame_hash, u64
from ...voting.drafts.documents import decode_draft
from ...voting.drafts.draft import ElectionDraft
from ...voting.events import (
    AgendaOrdered,
    AgendaWritten,
    ElectionCancelled,
    Event,
    EventError,
    ExclusionChanged,
    MailOrdered,
    MeetingEnded,
    VoteAdded,
    read_event,
    read_private,
)
from ...voting.life_cycle import CANCELLED
from ...voting.meetings.agenda import NO_AGENDA, Agenda, AgendaItem
from ..db.derived import Derived
from ..db.private import PrivateReader
from ..db.rows import Connection, column, select
from ..elections import queries
from ..elections.documents import read_documents
from ..results.ballot_sources import read_sources
from . import meetings
from .exclusions import ExclusionRow, exclusion_rows

INVITED = Derived(list[bytes])


class Exclusion(NamedTuple):
    """`reason` is empty once it is erased."""

    vote: bytes
    voter: bytes
    reason: str
    is_inherited: bool = False


async def agenda_at(connection: Connection, private: PrivateReader, written_at: int) -> Agenda:
    """As this entry has it. Empty if none was written, or if it is erased."""
    return (await private.read(connection, written_at, Agenda) if written_at else None) or NO_AGENDA


def is_dropped(vote: queries.ElectionRow) -> bool:
    return vote.status is CANCELLED and vote.eid is None


async def exclusions(connection: Connection, private: PrivateReader, meeting: bytes) -> list[Exclusion]:
    """Those in force, of all votes of the meeting, the oldest first."""
    rows = await exclusion_rows(connection, meeting)
    entries = await private.entries(connection, {row.at for row in rows})
    parts = {index: read_private(entry, ExclusionChanged.Private) for index, entry in entries.items()}

    def with_reason(row: ExclusionRow) -> Exclusion:
        part = parts.get(row.at) or ExclusionChanged.Private("")
        return Exclusion(row.vote, row.voter, part.reason, row.is_derived or part.is_inherited)

    return list(map(with_reason, rows))


# A vote that is dropped names itself, and not its meeting.
_AGENDA_ENTRIES = """
select header, public from ledger_entry
where index between (select drafted_at from elections where election = %(meeting)b) and %(last)s
  and (kind = 'ElectionCancelled' or kind in ('VoteAdded', 'AgendaOrdered', 'AgendaWritten', 'MailOrdered')
       and position(%(meeting)b in substring(public for 500)) > 0)
order by index"""


async def as_invited(
    connection: Connection, private: PrivateReader, meeting: bytes
) -> tuple[list[AgendaItem], dict[bytes, bytes]]:
    """The items in the order that gives them their numbers: those of the invitation, then those that were added until
    the meeting began. Also, for each vote that was added later, the item that the room was shown at that time.
    A procedural motion is left out there, because it is about the meeting and not about that item.

    Tables keep only the newest order, so this is read from the log.
    """
    items, debated = await _as_invited(connection, meeting, partial(agenda_at, connection, private))
    rows = [row for row in await queries.votes_of(connection, meeting) if row.election in debated] if debated else []
    documents = await read_documents(connection, private, rows)
    return items, {vote: item for vote, item in debated.items() if not decode_draft(documents[vote][0]).procedural}


async def invited_ids(
    connection: Connection, private: PrivateReader, meeting: meetings.MeetingRow, agenda: Agenda
) -> list[bytes]:
    """The ids of those items, for a whole hall. Once the meeting has begun, its changes no longer affect them."""

    async def derive() -> list[bytes]:
        return [item.id for item in (await as_invited(connection, private, meeting.election))[0]]

    subject = b"invited" + meeting.election
    entries = (agenda.printed_at,) if meeting.began_us else (meeting.agenda_at, meeting.written_at)
    return await INVITED.get(connection, subject, frame_hash("agenda", subject, *map(u64, entries)), derive)


async def versions_in_minutes(connection: Connection, private: PrivateReader, meeting: bytes) -> set[int]:
    """The entries with the versions of the agenda that `as_invited` needs."""
    versions = set()

    async def read(written_at: int) -> Agenda:
        versions.add(written_at)
        return await agenda_at(connection, private, written_at)

    await _as_invited(connection, meeting, read)
    return versions


async def _as_invited(
    connection: Connection, meeting: bytes, read: Callable[[int], Awaitable[Agenda]]
) -> tuple[list[AgendaItem], dict[bytes, bytes]]:
    rows = await queries.votes_of(connection, meeting)
    [applied] = await column(connection, "select index from ledger_applied")
    [(changed, newest)] = await select(
        connection, "select at, written_at from meetings where election = %b", (meeting,)
    )
    began, own = await meetings.began_at(connection, meeting) or applied, {row.election for row in rows}
    last = max(began, changed)  # Whatever adds a vote changes the meeting's row.
    entries = [parse(*row) for row in await select(connection, _AGENDA_ENTRIES, {"meeting": meeting, "last": last})]
    events = {entry.index: _event_in(entry) for entry in entries}
    invited_at = min(began, (await read(newest)).printed_at or began)
    written_at = 0
    debated: dict[bytes, bytes] = {}
    for index, event in events.items():
        match event:
            case MailOrdered(election=election, kind="invitation" | "meeting") if election == meeting:
                invited_at = min(invited_at, index)
            case AgendaWritten(election=election) if election == meeting:
                written_at = index
            case VoteAdded(vote=vote) if vote in own and index > began:
                opened = [row.election for row in rows if 0 < (row.opened_at or 0) < index]
                shown = (await read(written_at)).debate_after(opened[-1] if opened else b"")
                debated |= {vote: shown.id} if shown else {}
    items: dict[bytes, AgendaItem] = {}
    for until in sorted({invited_at, began}):
        written_at, votes = _replay(meeting, own, {index: event for index, event in events.items() if index <= until})
        agenda = (await read(written_at)).with_votes(votes)
        items |= {item.id: item for item in agenda.items if item.id in votes or not item.is_vote}
    return list(items.values()), debated


async def order_at(connection: Connection, meeting: bytes, own: set[bytes], last: int) -> tuple[int, list[bytes]]:
    """Returns the entry that had the agenda after the entry `last`, and those of these votes that were on it."""
    entries = [parse(*row) for row in await select(connection, _AGENDA_ENTRIES, {"meeting": meeting, "last": last})]
    return _replay(meeting, own, {entry.index: _event_in(entry) for entry in entries})


_LAST_WRITTEN = """
select coalesce(max(index), 0) from ledger_entry
where kind = 'AgendaWritten' and index < %s and position(%b in substring(public for 500)) > 0"""


async def minuted_items(
    connection: Connection, private: PrivateReader, meeting: meetings.MeetingRow, agenda: Agenda
) -> set[bytes]:
    """Returns the items without a vote whose notes were written in the meeting, and not just prepared for it."""
    notes = {item.id: item.notes for item in agenda.items if item.notes and not item.is_vote}
    if not (notes and meeting.began_us):
        return set()
    began = await meetings.began_at(connection, meeting.election)
    [written_at] = await column(connection, _LAST_WRITTEN, (began, meeting.election))
    earlier_notes = {item.id: item.notes for item in (await agenda_at(connection, private, written_at)).items}
    return {item for item, text in notes.items() if text != earlier_notes.get(item)}


def _replay(meeting: bytes, own: set[bytes], events: dict[int, Event | None]) -> tuple[int, list[bytes]]:
    """After these events: the entry that has the agenda, and the votes in their order."""
    written_at, votes = 0, list[bytes]()
    for index, event in events.items():
        match event:
            case AgendaWritten(election=election) if election == meeting:
                written_at = index
            case VoteAdded(vote=vote) if vote in own:
                votes.append(vote)
            case AgendaOrdered(votes=order):
                votes = list(dict.fromkeys([*filter(votes.__contains__, order), *votes]))
            case ElectionCancelled(election=vote) if vote in votes:
                votes.remove(vote)
    return written_at, votes


_DRAFT_ENTRIES = """
select election, array(select index from ledger_entry
                       where kind in ('ElectionDrafted', 'ElectionAmended') and index between drafted_at and opened_at
                         and position(election in substring(public for 500)) > 0 order by index)
from elections where meeting = %b and opened_at is not null"""


def moved_version(versions: list[int], began: int) -> int:
    """Of the entries with a vote's draft, the one that came before its meeting."""
    return max((index for index in versions if index < began), default=versions[0])


async def as_moved(connection: Connection, private: PrivateReader, meeting: bytes) -> dict[bytes, ElectionDraft]:
    """The draft of each vote that was amended in the meeting, as it came before the meeting, unless that is erased."""
    began, found = await meetings.began_at(connection, meeting), {}
    for vote, indexes in await select(connection, _DRAFT_ENTRIES, (meeting,)):
        first = moved_version(indexes, began)
        if first != indexes[-1] and (entry := (await private.entries(connection, [first])).get(first)):
            draft = decode_draft(entry.private or b"")
            if draft.takes_nominations and (row := await queries.election(connection, vote)):
                sources = await read_sources(connection, private, row)
                if sources.call is None:
                    continue
                draft = sources.with_drafts({vote: draft}).derived(vote)
            found[vote] = draft
    return found


_ENDINGS = """
select header, public from ledger_entry
where index between (select drafted_at from elections where election = %(meeting)b)
                and (select max(at) from elections where meeting = %(meeting)b)
  and kind in ('ElectionCancelled', 'MeetingEnded')
order by index"""


async def cancelled_before_end(connection: Connection, meeting: bytes) -> set[bytes]:
    """The end of a meeting cancels the votes that are left, but nobody took those off the agenda."""
    found = set[bytes]()
    for row in await select(connection, _ENDINGS, {"meeting": meeting}):
        if isinstance(event := _event_in(parse(*row)), ElectionCancelled | MeetingEnded):
            if event.election == meeting:
                break
            found.add(event.election)
    return found


def _event_in(entry: Entry) -> Event | None:
    """None if the entry is void for its form."""
    try:
        return read_event(entry)
    except EventError:
        return None
