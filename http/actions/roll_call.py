"""The roll call of a meeting's vote: who is entitled now, and which settings the vote takes from its meeting.

Apart from merging the groups of the meeting's list, this only reads. `voting/election/vote_opening.py` has the
one decision that records it all and opens the vote.
"""

import dataclasses
import hmac
from collections.abc import Set

from msgspec.structs import replace

from ...ledger.clock import system_time_us
from ...ledger.turns import in_turns
from ...projections.db.rows import Connection
from ...projections.elections import queries
from ...projections.meetings import meetings
from ...projections.roll import proxies, roll_views
from ...projections.roll.copying import START, voters_after
from ...voting import commands as c
from ...voting.definitions.meeting import InMeeting
from ...voting.drafts.documents import decode_draft
from ...voting.drafts.draft import ElectionDraft
from ...voting.election.preparing import Leaves
from ...voting.election.roll_call import MOST_MEMBERS, drops_weights
from ...voting.election.vote_opening import MAX_CALLED
from ...voting.life_cycle import DRAFT, OPEN
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import known_election, meeting_row
from ..views.secrecy import planned_moves
from .ballots import opening_document
from .meeting_sync import follow_people, in_meeting
from .merging import merge_classes

LONGEST_VOTE_US = 86_400_000_000
"""With codes a vote needs a closing time, to end even without the code file."""
LARGE_LIST = 2000
"""The roll call of a longer list keeps the leader so busy that it must not add the voters in the same step."""
LARGE_LIST_PART = 250


@dataclasses.dataclass(frozen=True, repr=False)
class RollCall:
    """What a vote is to open with."""

    vote: queries.ElectionRow
    meeting_version: int
    draft: bytes
    draft_salt: bytes
    entitled: list[c.NewVoter]
    absent: list[bytes]  # They are on the vote's roll, and no longer entitled.
    leaves: Leaves
    has_large_list: bool

    @property
    def fits_one_command(self) -> bool:
        return len(self.entitled) + len(self.absent) <= MAX_CALLED

    async def record_ahead(self, services: Services, user: bytes, *, is_signed: bool) -> RollCall:
        """Records the roll before the opening if that is needed, and returns what the opening has to name.

        Whoever signs reads the roll, to compare it. Any other opening names its voters once more if they fit, since a
        second request may have changed the roll in between. Raises Refused, Unavailable.
        """
        names_voters = self.fits_one_command and not is_signed
        if self.has_large_list or not names_voters:
            vote = self.vote.election
            size = LARGE_LIST_PART if self.has_large_list else MAX_CALLED
            for start in range(0, len(self.absent), size):
                await services.record(c.CallRoll(vote, user, [], self.absent[start : start + size]))
            for start in range(0, len(self.entitled), size):
                await services.record(c.CallRoll(vote, user, self.entitled[start : start + size], []))
        return self if names_voters else dataclasses.replace(self, entitled=[], absent=[])

    def command(self, opening: c.OpenElection) -> c.OpenMeetingVote:
        roll = c.CallRoll(opening.election, opening.organiser, self.entitled, self.absent)
        return c.OpenMeetingVote(opening.election, opening.organiser, self.meeting_version, roll, opening)


async def call_roll(services: Services, row: queries.ElectionRow, user: bytes) -> RollCall | None:
    """None unless this is a meeting's vote that waits to be opened.

    Raises Refused (IsAMeeting, MeetingNotBegun, MeetingEnded, VoteRunning, RollEmpty, RollTooLarge, DraftChanged),
    Unavailable.
    """
    if row.is_meeting:
        raise Refused("IsAMeeting", "this is a meeting: begin it, and open its votes one by one")
    if row.meeting is None or row.status is not DRAFT:
        return None
    await services.position.ask_majority()  # Whoever was told "you are present" is.
    async with services.reading() as connection:
        listed, meeting = await known_election(connection, row.meeting), await meeting_row(connection, row.meeting)
        excluded = await meetings.excluded(connection, row.election)
        entitled = await meetings.entitled(connection, row.meeting, excluded)
        on_roll = await meetings.on_roll(connection, row.election)
    if meeting.state != "running":
        raise Refused("MeetingEnded" if meeting.is_over else "MeetingNotBegun", f"the meeting is {meeting.state}")
    await refuse_running(services, row)
    await services.ask(require_callable, listed, excluded)
    if not entitled:
        raise Refused("RollEmpty", "nobody is present")
    await follow_people(services, listed, row)
    vote = await services.ask(known_election, row.election)
    draft, salt = await _draft(services, listed, vote)
    voters = await _voters(services, listed.election, vote.election, entitled)
    drafted = decode_draft(draft)
    async with services.reading() as connection:
        planned = await planned_moves(services, connection, vote, drafted)
    if moves := await merge_classes(services, listed, user, planned):
        voters = await in_turns(lambda new: replace(new, group=moves.get(new.franchise, new.franchise).group), voters)
    if drops_weights(drafted):
        voters = await in_turns(lambda voter: replace(voter, weight=1), voters)
    leaves = Leaves()
    await in_turns(lambda new: leaves.add(new.voter, new.weight, new.salt, new.address, new.group, new.key), voters)
    absent = sorted(on_roll - entitled)
    return RollCall(vote, listed.draft_changes, draft, salt, voters, absent, leaves, listed.roll_size > LARGE_LIST)


async def require_callable(connection: Connection, listed: queries.ElectionRow, excluded: Set[bytes]) -> None:
    """Raises Refused(ExclusionOutdated, RollTooLarge) unless a vote's roll can be made from this meeting's list."""
    barred = await roll_views.lines(connection, listed.election, list(excluded)) if excluded else {}
    if excluded != {voter for voter, line in barred.items() if line.weight}:
        detail = "somebody who may not vote on this was corrected or taken off the list: lift that, and say it anew"
        raise Refused("ExclusionOutdated", detail)
    if listed.roll_size > MOST_MEMBERS:
        raise Refused("RollTooLarge", f"a meeting has at most {MOST_MEMBERS} members")


async def state_meeting(
    connection: Connection, vote: queries.ElectionRow, draft: ElectionDraft, called: RollCall | None
) -> tuple[InMeeting | None, list[bytes]]:
    """What the definition says about the vote's meeting, if it has one, and the ids of everybody on its list."""
    if not vote.meeting:
        return None, []
    by_heads: set[bytes] = set()
    if drops_weights(draft):
        unrecorded = {voter.voter for voter in called.entitled} if called else set()
        by_heads = unrecorded or await meetings.on_roll(connection, vote.election)
    return await meetings.roll_call(connection, vote.meeting, vote.election, by_heads)


async def refuse_running(services: Services, row: queries.ElectionRow) -> None:
    """Raises Refused(VoteRunning) if this is a vote of a meeting in which another one is open. The leader
    decides that; this spares the work before, and comes before a refusal of keys that the other vote took.
    """
    if row.meeting and set(await services.ask(meetings.votes, row.meeting, OPEN)) - {row.election}:
        raise Refused("VoteRunning", "another vote of this meeting is open: close it first")


async def _draft(services: Services, listed: queries.ElectionRow, vote: queries.ElectionRow) -> tuple[bytes, bytes]:
    """The draft with which the vote opens, and its salt."""
    async with services.reading() as connection:
        settled = in_meeting(await services.draft(connection, listed), await services.draft(connection, vote))
    if settled.way and not settled.closes_us:
        settled = replace(settled, closes_us=system_time_us() + LONGEST_VOTE_US)
    return await opening_document(services, vote, settled)


async def _voters(services: Services, meeting: bytes, vote: bytes, entitled: Set[bytes]) -> list[c.NewVoter]:
    """The entitled members, sorted by the ids that they have on the meeting's list."""
    async with services.reading() as connection:
        recorded = await services.private.members(connection, await proxies.named_at(connection, vote, list(entitled)))

    def for_vote(member: c.NewVoter) -> c.NewVoter:
        """A private part is recorded once. The salt is derived, so that simultaneous requests agree on it."""
        if known := recorded.get(member.voter):
            return replace(member, salt=known.salt, address=known.address)
        return replace(member, salt=hmac.digest(member.salt, vote, "sha256")) if member.tag else member

    voters: list[c.NewVoter] = []
    place: tuple[int, bytes] | None = START
    while place is not None:
        members, place = await services.ask(voters_after, services.private, meeting, place)
        voters += await in_turns(for_vote, [member for member in members if member.voter in entitled])
    return sorted(voters, key=lambda member: member.voter)
