"""Reads an election for a user who may see it or manage it, and refuses everybody else."""

from ...projections import meetings, queries
from ...projections.meetings import MeetingRow
from ...projections.rows import Connection
from ...voting.definitions.draft import Audience
from ..plumbing.problems import Refused


async def known_election(connection: Connection, election: bytes) -> queries.ElectionRow:
    """The election, whoever asks. Raises Refused(UnknownElection)."""
    row = await queries.election(connection, election)
    if row is None:
        raise Refused("UnknownElection", "there is no such election")
    return row


async def seen_election(connection: Connection, election: bytes, user: bytes) -> queries.UserElection:
    """As this user sees it. Drafts exist only for their committee and trustees, and a meeting's list for its members
    too. Raises Refused.
    """
    seen = await queries.seen(connection, election, user)
    hidden = seen is not None and seen.election.eid is None and seen.trustee is None
    is_member = seen is not None and seen.election.is_meeting and seen.on_roll
    if seen is None or (hidden and not is_member and seen.election.seat_of(user) is None):
        raise Refused("UnknownElection", "there is no such election")
    return seen


async def shown_election(connection: Connection, election: bytes, user: bytes) -> queries.UserElection:
    """As `seen_election`. Without a login (an empty `user`) only elections for everyone."""
    if not user and not await queries.is_for_everyone(connection, election):
        raise Refused("NotAuthenticated", "sign in to see this election")
    return await seen_election(connection, election, user)


async def own_election(connection: Connection, election: bytes, user: bytes) -> queries.ElectionRow:
    """The election, if the user is on its committee. Observers get only as far as here with a GET.

    Raises Refused(UnknownElection, NotOrganiser).
    """
    row = await known_election(connection, election)
    if row.seat_of(user) is None:
        raise Refused("NotOrganiser", "only the election's organisers may do this")
    return row


async def counted_election(connection: Connection, election: bytes, user: bytes) -> queries.ElectionRow:
    """As `own_election`, and also for its tellers."""
    row = await known_election(connection, election)
    return row if row.has_teller(user) else await own_election(connection, election, user)


async def meeting_row(connection: Connection, election: bytes) -> MeetingRow:
    """Raises Refused(UnknownMeeting)."""
    found = await meetings.meeting(connection, election)
    if found is None:
        raise Refused("UnknownMeeting", "there is no such meeting")
    return found


async def own_meeting(connection: Connection, election: bytes, user: bytes) -> queries.ElectionRow:
    """The list, if the user is on its committee. Raises Refused(UnknownMeeting, NotOrganiser)."""
    await meeting_row(connection, election)
    return await own_election(connection, election, user)


def require_audience(user: bytes, audience: Audience) -> None:
    if not user and audience == "signed-in":
        raise Refused("NotAuthenticated", "sign in to see this meeting")
