"""Reads an election for a user who may see it or manage it, and refuses everybody else."""

from collections.abc import Sequence
from contextvars import ContextVar
from dataclasses import replace

from msgspec import UnsetType

from ...ledger.format.frame import read_u64
from ...projections.db.private import PrivateReader
from ...projections.db.rows import Connection
from ...projections.elections import queries, readers
from ...projections.elections.committee import COMMITTEE
from ...projections.meetings import meetings
from ...projections.meetings.meetings import MeetingRow
from ...projections.roll import code_keys, personal_links
from ...voting.definitions.way import Way
from ..plumbing.problems import Refused
from .tokens import Bearer

current_roles: ContextVar[Sequence[str]] = ContextVar("current_roles", default=())
"""The roles of the login whose request is being answered. A login for voting has none."""


async def is_reader(connection: Connection, private: PrivateReader, election: bytes, bearer: Bearer | None) -> bool:
    """Tells whether the login of this request may read the election. Without a login, only a published one."""
    if "admin" in current_roles.get():
        return True
    if bearer is None or bearer.has_account:
        return await readers.user_reads(connection, election, bearer.user if bearer else b"")
    for granting in await readers.granting_elections(connection, election):
        if await is_in_force(connection, private, bearer, granting):
            return True
    return await readers.user_reads(connection, election, b"")


async def is_in_force(connection: Connection, private: PrivateReader, bearer: Bearer, election: bytes | None) -> bool:
    """Tells whether a login's voting code or personal link is good in this election or its meeting, or else in any."""
    if bearer.by_link:
        return await personal_links.is_in_force(connection, bearer.user, read_u64(bearer.login), election)
    return await code_keys.is_in_force(connection, private, bearer.user, election)


def for_login(seen: queries.UserElection, user: bytes) -> queries.UserElection:
    """The same without the user's seat on the committee, unless this login has the role that goes with it."""
    role = "organiser" if seen.election.organiser == user else COMMITTEE
    return replace(seen, seat=None) if seen.seat and role not in current_roles.get() else seen


def is_visible(seen: queries.UserElection) -> bool:
    """Drafts exist only for their committee and trustees, and a meeting's list for its members too."""
    row = seen.election
    return bool(row.eid or seen.seat or seen.trustee or (row.is_meeting and seen.on_roll))


async def takes_part(connection: Connection, meeting: bytes, user: bytes) -> bool:
    """Tells whether this login is among a meeting's members, trustees and committee."""
    seen = await queries.seen(connection, meeting, user)
    return seen is not None and is_visible(for_login(seen, user))


async def known_election(connection: Connection, election: bytes) -> queries.ElectionRow:
    """The election, whoever asks. Raises Refused(UnknownElection)."""
    row = await queries.election(connection, election)
    if row is None:
        raise Refused("UnknownElection", "there is no such election")
    return row


async def seen_election(connection: Connection, election: bytes, user: bytes) -> queries.UserElection:
    """As this login sees it. Raises Refused(UnknownElection)."""
    seen = await queries.seen(connection, election, user)
    if seen is None or not is_visible(seen := for_login(seen, user)):
        raise Refused("UnknownElection", "there is no such election")
    return seen


async def shown_election(connection: Connection, election: bytes, user: bytes) -> queries.UserElection:
    """As `seen_election`, but a request without a login (an empty `user`) is asked for one that may see the draft."""
    if not user and not (await known_election(connection, election)).eid:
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


def require_mailbox(way: Way | UnsetType, *, by_code: bool) -> None:
    """With the way "both", a login by voting code alone may do nothing. Raises Refused(MailboxNeeded)."""
    if by_code and way == "both":
        raise Refused("MailboxNeeded", "here the code is not enough: sign in with the mailbox too")
