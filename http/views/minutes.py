"""The facts behind the minutes of a meeting, and the committee's remarks for any minutes."""

import asyncio
from typing import Annotated

import msgspec
from falcon.asgi import Request

from ...ledger.format.base64url import unb64
from ...projections.db.rows import Connection
from ...projections.elections import queries
from ...projections.elections.remarks import newest_remarks
from ...projections.meetings import attendance, meetings
from ...projections.meetings.agenda import as_invited
from ...projections.meetings.meetings import MeetingRow
from ...projections.results.decisions import decisions_of
from ...projections.roll import proxies
from ...voting.definitions.definition import decode_definition
from ...voting.definitions.moment import from_time
from ...voting.meetings.attendance import periods
from ...voting.meetings.presence import Presence, all_members, entitled_members, presence
from ...voting.remarks import Remarks
from ...voting.vote_links import Lineage
from ..plumbing.parse import B64, doc
from ..services import Services
from ..signin.permissions import meeting_row, own_election
from .meetings import MeetingView, meeting_view
from .results import ResultsView, results_of, time_of_entry


class HeldVote(msgspec.Struct, frozen=True):
    id: B64
    presence: Annotated[Presence, doc("As it was at the opening: those `present` were entitled.")]
    by_proxy: Annotated[int, doc("How many proxies were used, also by hand or on a slip.")]
    results: ResultsView
    represented: Annotated[int, doc("How many of the entitled were there by proxy.")] = 0


class ByElectionView(msgspec.Struct, frozen=True):
    id: Annotated[B64, doc("That of its newest attempt, which may have been dropped or annulled.")]
    vote: Annotated[B64, doc("The id of the vote that left the seats open.")]
    question: Annotated[int, doc("The number of that vote's question, or of its unopposed position after those.")]


class MinutesView(msgspec.Struct, frozen=True):
    meeting: MeetingView
    attended: Annotated[int, doc("How many members ever came.")]
    held: Annotated[list[HeldVote], doc("Every vote that was opened, in that order, also a cancelled one.")]
    by_elections: list[ByElectionView]


class RemarksView(msgspec.Struct, frozen=True):
    remarks: Remarks
    version: Annotated[int, doc("A change names the one that it replaces.")]
    invited: Annotated[list[B64], doc("A meeting's items, as its invitation numbers them.")]


async def election_with_minutes(services: Services, user: bytes, election: bytes) -> bytes:
    """The election whose minutes cover this one: its first round, or itself. Raises Refused."""
    async with services.reading() as connection:
        row = await own_election(connection, election, user)
        decisions = await decisions_of(connection, row) if row.tally and not row.meeting else None
        first = next((unb64(decision.rounds[0].election) for decision in decisions or () if decision.rounds), election)
        return (await own_election(connection, first, user)).election


async def remarks_view(services: Services, user: bytes, election: bytes) -> RemarksView:
    election = await election_with_minutes(services, user, election)
    async with services.reading() as connection:
        remarks, version = await newest_remarks(connection, services.private, election)
        is_meeting = await meetings.meeting(connection, election) is not None
        invited = (await as_invited(connection, services.private, election))[0] if is_meeting else []
    return RemarksView(remarks, version, [B64(item.id) for item in invited])


async def minutes_view(services: Services, req: Request, user: bytes, election: bytes) -> MinutesView:
    view = await meeting_view(services, req, election, user)
    async with services.reading() as connection:
        meeting, votes = await meeting_row(connection, election), await queries.votes_of(connection, election)
        proxied = await representations(connection, election, votes)
        held = [
            await _held(services, connection, meeting, row, proxied[row.election]) for row in votes if row.definition
        ]
        came = await meetings.attendance(connection, election)
    return MinutesView(view, sum(not person.guest for person in came), held, _by_elections(view))


def _by_elections(meeting: MeetingView) -> list[ByElectionView]:
    lineage = Lineage([bytes(vote.id) for vote in meeting.votes])
    return [
        ByElectionView(B64(by_election), vote.id, number)
        for vote in meeting.votes
        for number in range(len(vote.questions) + len(vote.unopposed) + len(vote.vacancies))
        for by_election in lineage.by_elections(bytes(vote.id), number)
    ]


async def representations(
    connection: Connection, meeting: bytes, votes: list[queries.ElectionRow]
) -> dict[bytes, attendance.Representation]:
    """For each of the votes that was opened."""
    times = await asyncio.to_thread(periods, await attendance.steps(connection, meeting))
    return {
        vote.election: await attendance.representation(connection, meeting, times, vote.election, from_time(opened))
        for vote in votes
        if (opened := await time_of_entry(connection, vote.opened_at))
    }


async def _held(
    services: Services,
    connection: Connection,
    meeting: MeetingRow,
    row: queries.ElectionRow,
    proxied: attendance.Representation,
) -> HeldVote:
    _, roll = await meetings.headcount(connection, row.election)
    definition = decode_definition(row.definition or b"")
    entitled, members = entitled_members(definition, roll), all_members(definition)
    return HeldVote(
        id=B64(row.election),
        presence=presence(entitled, members, meeting.quorum_at(row.opened_at), meeting.quorum_by),
        by_proxy=(await proxies.count(connection, row.election)).used + len(proxied.offline),
        represented=len(proxied.entitled),
        results=await results_of(services, connection, row),
    )
