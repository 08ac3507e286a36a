"""Reads a meeting's agenda as it was worded when the meeting began."""

from typing import NamedTuple

from ...ledger.turns import take_turn
from ...voting.drafts.documents import decode_draft
from ...voting.drafts.draft import ElectionDraft
from ...voting.meetings.agenda import AgendaItem
from ...voting.vote_links import Lineage
from ..db.private import PrivateReader, named_in
from ..db.rows import Connection, select
from ..elections import queries
from . import meetings
from .agenda import agenda_at, cancelled_before_end, order_at

_DRAFT_VERSIONS = """
select index, public from ledger_entry
where kind in ('ElectionDrafted', 'ElectionAmended') and index between %b and %b
  and position(%b in substring(public for 500)) > 0 order by index desc"""


class Wording(NamedTuple):
    """`drafts` has the votes among the `items`, and an erased one is empty. `motions`: that of each amendment."""

    items: list[AgendaItem]
    drafts: dict[bytes, ElectionDraft]
    motions: dict[bytes, bytes]


async def wording_at_beginning(connection: Connection, private: PrivateReader, meeting: meetings.MeetingRow) -> Wording:
    """Reads the items in their order. A meeting that never began is read as it stands, or stood when it ended."""
    began_at = await meetings.began_at(connection, meeting.election)
    rows = await queries.votes_of(connection, meeting.election)
    if began_at:
        rows = [row for row in rows if row.drafted_at < began_at]
        written_at, votes = await order_at(connection, meeting.election, {row.election for row in rows}, began_at)
    else:
        dropped = await cancelled_before_end(connection, meeting.election)
        written_at = meeting.written_at
        votes = [row.election for row in rows if row.election not in dropped]
    agenda = (await agenda_at(connection, private, written_at)).with_votes(votes)
    drafts = {
        row.election: await _draft_at(connection, private, row, began_at or row.draft_at or 0)
        for row in rows
        if row.election in votes
    }
    rows.sort(key=lambda row: row.drafted_at)
    return Wording(
        items=[item for item in agenda.items if item.id in drafts or not item.is_vote],
        drafts=drafts,
        motions=Lineage([row.election for row in rows]).motions(),
    )


async def draft_versions(
    connection: Connection, private: PrivateReader, vote: queries.ElectionRow
) -> dict[int, ElectionDraft]:
    """Reads all versions of a vote's draft that are left, by their entries."""
    versions = await select(connection, _DRAFT_VERSIONS, (vote.drafted_at, vote.draft_at or 0, vote.election))
    indexes = [index for index, public in versions if named_in(public, "election") == vote.election]
    entries = await private.entries(connection, indexes)
    drafts = {}
    for index, entry in entries.items():
        await take_turn()
        drafts[index] = decode_draft(entry.private or b"")
    return drafts


async def _draft_at(
    connection: Connection, private: PrivateReader, vote: queries.ElectionRow, last: int
) -> ElectionDraft:
    """Reads the version that was in force at this entry. For a fixed ballot, that is the one with its contests."""
    versions = await select(connection, _DRAFT_VERSIONS, (vote.drafted_at, last, vote.election))
    newest = next(index for index, public in versions if named_in(public, "election") == vote.election)
    draft = await _read_draft(connection, private, newest)
    return await _read_draft(connection, private, draft.derived_from) if draft.derived_from else draft


async def _read_draft(connection: Connection, private: PrivateReader, index: int) -> ElectionDraft:
    entry = (await private.entries(connection, [index])).get(index)
    return decode_draft(entry.private or b"" if entry else b"")
