"""Lists a meeting's open business for its committee, with the warnings that only the desk needs."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from ...ledger.format.base64url import b64, unb64
from ...projections.db.rows import Connection
from ...projections.elections import queries
from ...projections.meetings import meetings
from ...projections.meetings.meetings import MeetingRow
from ...projections.results.open_business import derive_business, read_votes
from ...voting.life_cycle import DRAFT
from ...voting.meetings.open_business import NONE_AT_RISK, BusinessEntry, MeetingVote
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
        votes = await read_votes(connection, services.private, meeting, rows, drafts)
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
    business = await services.ask(derive_business, services.private, meeting, rows, votes)
    entries = [entry for entry in business.entries if not meeting.is_over or entry.kind in POSSIBLE_AFTER_END]
    vacancies = [
        VacancyView(_id(item), _id(vote), question, seats, title)
        for item, vote, question, seats, title in business.vacancies
    ]
    return OpenBusinessView([_entry_view(entry, obstacles) for entry in entries], vacancies)


async def _without_quorum(connection: Connection, meeting: MeetingRow, votes: Sequence[MeetingVote]) -> set[str]:
    """Finds the votes that would lack the meeting's quorum if they opened now. Their excluded members do not count."""
    if not meeting.quorum_in_force:
        return set()
    due = [vote for vote in votes if vote.status is DRAFT or vote.next_round]
    barred = {vote.id: frozenset(vote.excluded) for vote in due if not vote.draft.procedural}
    headcounts = await meetings.headcounts_without(connection, meeting.election, set(barred.values()))
    return {
        vote
        for vote, members in barred.items()
        if presence(*headcounts[members], meeting.quorum_in_force, meeting.quorum_by).has_quorum is False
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
