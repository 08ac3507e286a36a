"""All that the minutes of a meeting state."""

import msgspec
from falcon.asgi import Request

from ...projections import meetings, proxies, queries
from ...projections.meetings import MeetingRow
from ...projections.rows import Connection
from ...voting.definitions.definition import decode_definition
from ...voting.presence import Presence, all_members, entitled_members, presence
from ..plumbing.parse import B64
from ..services import Services
from ..signin.permissions import meeting_row
from .meetings import MeetingView, meeting_view
from .results import ResultsView, results_of


class HeldVote(msgspec.Struct, frozen=True):
    """`presence` is as it was at the opening: the `present` were entitled. `by_proxy`: proxies that were used."""

    id: B64
    presence: Presence
    by_proxy: int
    results: ResultsView


class MinutesView(msgspec.Struct, frozen=True):
    """`held` has every vote that was opened, in that order, also a cancelled one. `attended`: so many ever came."""

    meeting: MeetingView
    attended: int
    held: list[HeldVote]


async def minutes_view(services: Services, req: Request, user: bytes, election: bytes) -> MinutesView:
    view = await meeting_view(services, req, election, user)
    async with services.reading() as connection:
        meeting, votes = await meeting_row(connection, election), await queries.votes_of(connection, election)
        held = [await _held(services, connection, meeting, row) for row in votes if row.definition]
        came = await meetings.attendance(connection, election)
    return MinutesView(view, sum(not person.guest for person in came), held)


async def _held(services: Services, connection: Connection, meeting: MeetingRow, row: queries.ElectionRow) -> HeldVote:
    _, roll = await meetings.headcount(connection, row.election)
    definition = decode_definition(row.definition or b"")
    entitled, members = entitled_members(definition, roll), all_members(definition)
    return HeldVote(
        id=B64(row.election),
        presence=presence(entitled, members, meeting.quorum, meeting.quorum_by),
        by_proxy=(await proxies.count(connection, row.election)).used,
        results=await results_of(services, connection, row),
    )
