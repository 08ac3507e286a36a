"""Reads what a meeting's open business follows from. `voting/meetings/open_business.py` derives the list."""

from collections.abc import Mapping, Sequence

from ...ledger.format.base64url import b64, unb64
from ...voting.drafts.draft import ElectionDraft
from ...voting.leader.leading_rounds import Family
from ...voting.life_cycle import CANCELLED, DRAFT, TALLIED, Status
from ...voting.meetings.open_business import MeetingVote, OpenBusiness, open_business
from ..db.private import PrivateReader
from ..db.rows import Connection
from ..elections import corrections, queries
from ..elections.queries import ElectionRow
from ..meetings import meetings
from ..meetings.agenda import agenda_at, cancelled_before_end, minuted_items
from ..meetings.lineage import read_lineage
from ..meetings.meetings import MeetingRow
from ..roll.replacements import newest_ids
from .amendments import amendment_mismatches
from .decisions import decided, unopposed_in_draft
from .drafts import read_drafts


async def open_business_of(connection: Connection, private: PrivateReader, meeting: MeetingRow) -> OpenBusiness:
    """Returns the list without quorums and obstacles. After the meeting, it has what the end left open."""
    rows = await queries.votes_of(connection, meeting.election)
    votes = await read_votes(connection, private, meeting, rows, await read_drafts(connection, private, rows))
    return await derive_business(connection, private, meeting, rows, votes)


async def derive_business(
    connection: Connection,
    private: PrivateReader,
    meeting: MeetingRow,
    rows: Sequence[ElectionRow],
    votes: Sequence[MeetingVote],
) -> OpenBusiness:
    agenda = await agenda_at(connection, private, meeting.written_at)
    agenda = agenda.with_votes(row.election for row in rows)
    held_votes = {row.election for row in rows if row.eid or row.declared_us}
    passed_items = agenda.passed(held_votes, {unb64(vote.id) for vote in votes if vote.draft.procedural})
    passed_items |= await minuted_items(connection, private, meeting, agenda)
    return open_business(votes, [b64(item.id) for item in agenda.items], set(map(b64, passed_items)))


async def read_votes(
    connection: Connection,
    private: PrivateReader,
    meeting: MeetingRow,
    rows: Sequence[ElectionRow],
    drafts: Mapping[bytes, ElectionDraft],
) -> list[MeetingVote]:
    statuses = await _statuses(connection, meeting, rows)
    lineage = await read_lineage(connection, meeting.election)
    unapplied, undone = await amendment_mismatches(connection, private, meeting.election, lineage)
    excluded = await meetings.excluded_by_vote(connection, meeting.election)
    newest = await newest_ids(connection, meeting.election) if excluded else {}
    family = Family()
    votes = []
    for row in rows:
        name = row.election
        if statuses[name] is TALLIED and not family.questions(name):
            family = await decided(connection, name)
        vote = MeetingVote(
            id=b64(name),
            status=statuses[name],
            draft=drafts[name],
            standings=family.questions(name),
            next_round=family.next_round(name),
            unopposed=await unopposed_in_draft(connection, row, drafts[name]),
            is_declared=bool(row.declared_us or meeting.ended_us),
            amends=b64(lineage.motion_of(name) or b""),
            unapplied_amendments=list(map(b64, unapplied.get(name, ()))),
            undone_amendments=list(map(b64, undone.get(name, ()))),
            excluded={newest.get(voter, voter) for voter in excluded.get(name, ())},
        )
        votes.append(vote)
    return votes


async def _statuses(connection: Connection, meeting: MeetingRow, rows: Sequence[ElectionRow]) -> dict[bytes, Status]:
    """Returns the status of each vote. An annulled one is cancelled, and one that only the end dropped is a draft."""
    statuses = {row.election: row.status for row in rows}
    if meeting.is_over:
        dropped = await cancelled_before_end(connection, meeting.election)
        statuses |= {row.election: DRAFT for row in rows if not row.eid and row.election not in dropped}
    return statuses | dict.fromkeys(await corrections.annulled(connection, list(statuses)), CANCELLED)
