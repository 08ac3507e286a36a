"""Reads what a meeting's open business follows from. `voting/meetings/open_business.py` derives the list."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from ...ledger.format.base64url import b64, unb64
from ...projections.db.rows import Connection
from ...projections.elections import corrections, queries
from ...projections.elections.queries import ElectionRow
from ...projections.meetings import meetings
from ...projections.meetings.agenda import agenda_at, cancelled_before_end, minuted_items
from ...projections.meetings.lineage import read_lineage
from ...projections.meetings.meetings import MeetingRow
from ...projections.results.amendments import amendment_mismatches
from ...projections.results.decisions import decided, unopposed_in_draft
from ...projections.roll.replacements import newest_ids
from ...voting.drafts.draft import ElectionDraft
from ...voting.leader.leading_rounds import Family
from ...voting.life_cycle import CANCELLED, DRAFT, TALLIED, Status
from ...voting.meetings.open_business import NONE_AT_RISK, BusinessEntry, MeetingVote, OpenBusiness, open_business
from ...voting.meetings.presence import presence
from ..plumbing.parse import B64
from ..services import Services
from ..signin.permissions import meeting_row, own_meeting
from ..views.open_business import BusinessEntryView, BusinessWarningView, Obstacle, OpenBusinessView, VacancyView
from .directed_ballots import directed_ballots
from .obstacles import find_obstacles

POSSIBLE_AFTER_END = ("count", "ruling")


async def open_business_view(services: Services, user: bytes, election: bytes) -> OpenBusinessView:
    """Returns what the committee can still do. Raises Refused."""
    member_list = await services.ask(own_meeting, election, user)
    async with services.reading() as connection:
        meeting = await meeting_row(connection, election)
        rows = await queries.votes_of(connection, election)
        drafts = await services.drafts(connection, rows)
        votes = await _read_votes(services, connection, meeting, rows, drafts)
        inquorate = await _without_quorum(connection, meeting, votes)
        directed = await directed_ballots(connection, services, member_list, rows, drafts)
    obstacles = {b64(obstacle.vote): obstacle for obstacle in await find_obstacles(services, member_list, rows, drafts)}
    votes = [
        replace(
            vote,
            lacks_quorum=vote.id in inquorate,
            has_obstacle=vote.id in obstacles,
            directed=directed.get(unb64(vote.id), NONE_AT_RISK),
        )
        for vote in votes
    ]
    business = await services.ask(_derive, services, meeting, rows, votes)
    entries = [entry for entry in business.entries if not meeting.is_over or entry.kind in POSSIBLE_AFTER_END]
    vacancies = [
        VacancyView(_id(item), _id(vote), question, seats, title)
        for item, vote, question, seats, title in business.vacancies
    ]
    return OpenBusinessView([_entry_view(entry, obstacles) for entry in entries], vacancies)


async def open_business_of(connection: Connection, services: Services, meeting: MeetingRow) -> OpenBusiness:
    """Returns the list without quorums and obstacles. After the meeting, it has what the end left open."""
    rows = await queries.votes_of(connection, meeting.election)
    votes = await _read_votes(services, connection, meeting, rows, await services.drafts(connection, rows))
    return await _derive(connection, services, meeting, rows, votes)


async def _derive(
    connection: Connection,
    services: Services,
    meeting: MeetingRow,
    rows: Sequence[ElectionRow],
    votes: Sequence[MeetingVote],
) -> OpenBusiness:
    agenda = await agenda_at(connection, services.private, meeting.written_at)
    agenda = agenda.with_votes(row.election for row in rows)
    reached = agenda.reached({row.election for row in rows if row.eid or row.declared_us})
    minuted = await minuted_items(connection, services.private, meeting, agenda)
    return open_business(votes, [b64(item.id) for item in agenda.items], reached, set(map(b64, minuted)))


async def _read_votes(
    services: Services,
    connection: Connection,
    meeting: MeetingRow,
    rows: Sequence[ElectionRow],
    drafts: Mapping[bytes, ElectionDraft],
) -> list[MeetingVote]:
    statuses = await _statuses(connection, meeting, rows)
    lineage = await read_lineage(connection, meeting.election)
    unapplied, undone = await amendment_mismatches(connection, services.private, meeting.election, lineage)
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


async def _without_quorum(connection: Connection, meeting: MeetingRow, votes: Sequence[MeetingVote]) -> set[str]:
    """Finds the votes that would lack the meeting's quorum if they opened now. Their excluded members do not count."""
    if not meeting.quorum:
        return set()
    barred = {vote.id: frozenset(vote.excluded) for vote in votes if vote.status is DRAFT or vote.next_round}
    headcounts = await meetings.headcounts_without(connection, meeting.election, set(barred.values()))
    return {
        vote
        for vote, members in barred.items()
        if presence(*headcounts[members], meeting.quorum, meeting.quorum_by).has_quorum is False
    }


def _entry_view(entry: BusinessEntry, obstacles: Mapping[str, Obstacle]) -> BusinessEntryView:
    details = {"obstacle": obstacles.get(entry.vote or "")}
    warnings = [
        BusinessWarningView(code, _id(vote) if vote else None, details.get(code), members)
        for code, vote, members in entry.warnings
    ]
    vote = _id(entry.vote) if entry.vote else None
    return BusinessEntryView(entry.kind, _id(entry.item), vote, entry.question, warnings, [*map(_id, entry.amendments)])


def _id(text: str) -> B64:
    return B64(unb64(text))
