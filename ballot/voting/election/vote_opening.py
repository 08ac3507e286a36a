"""Opening a meeting's vote is one decision: the vote takes the meeting's settings, gets its roll, and opens.

Both commands here state what the vote shall be, and the leader records only what is missing. So it does not matter what
the vote has already: the roll of an opening that was never signed, or the first entries of this very decision, if the
leader changed in between.
"""

from collections.abc import Iterator
from typing import cast

from msgspec import UNSET
from msgspec.structs import replace

from ...ledger.decision import Known
from .. import tables as t
from ..life_cycle import Status
from ..state import Place, TableRow, View
from .addresses import PrivateAddresses
from .book import (
    Decided,
    Denied,
    Happening,
    decision,
    election_of,
    happens,
    organised_by,
    require_draft_version,
    rows_for,
)
from .messages import Command, Number, OrderBytes
from .opening import OpenElection, draft_recorded, is_sealed, open_election
from .roll import ChangeVoter, NewVoter, VotersAdded, change_voter, franchise_of, weight_of
from .voting_codes import CodesGiven

MAX_CALLED = 1000
"""One command names at most this many voters, because the leader decides on it without a pause. Their leaves must fit
into one part (`CHECKED_PART`), since no part can be listed before its voters are on the roll.
"""
VOTERS_PER_ENTRY = 100


class CallRoll(Command, frozen=True):
    """Puts the `entitled` on the roll of a vote, as the meeting's list has them, and takes the `absent` off it.

    It is sent by itself only if the roll or the meeting's list is long, or if the roll is to be signed.
    """

    election: bytes
    organiser: bytes
    entitled: list[NewVoter]
    absent: list[bytes]


class OpenMeetingVote(Command, frozen=True):
    """`opening.draft` becomes the vote's draft. It has the settings of version `meeting_version` of the meeting's."""

    election: bytes
    organiser: bytes
    meeting_version: Number
    roll: CallRoll
    opening: OpenElection
    order: OrderBytes | None = None

    @property
    def definition(self) -> bytes:
        return self.opening.definition


def _roll_rows(cmd: CallRoll) -> list[Place]:
    voters = [*(new.voter for new in cmd.entitled), *cmd.absent]
    places = [row.place(cmd.election, voter) for voter in voters for row in (t.Voter, t.Proxy)]
    tags = [t.VoterTag.place(cmd.election, new.tag) for new in cmd.entitled if new.tag]
    return [t.RollVersion.place(cmd.election), *places, *tags]


@decision(_roll_rows)
def call_roll(view: View, cmd: CallRoll, now_us: int) -> Decided:
    vote = _vote_of(view, cmd)
    if not (happenings := list(_roll_changes(view, cmd, now_us))):
        return Known((view.get(t.RollVersion, cmd.election) or vote).at)
    if vote.status is not Status.DRAFT:
        raise Denied("NotADraft", f"the vote is {vote.status}")
    return happenings


@decision(lambda cmd: _roll_rows(cmd.roll), lambda cmd: rows_for(cmd.opening))
def open_meeting_vote(view: View, cmd: OpenMeetingVote, now_us: int) -> Decided:
    vote = _vote_of(view, cmd)
    opening = replace(cmd.opening, organiser=cmd.organiser, order=cmd.order)
    has_draft = is_sealed(view, opening)
    if has_draft:  # Perhaps by this very command, which then names the version before.
        opening = replace(opening, draft_changes=vote.draft_changes)
    if vote.status is not Status.DRAFT:
        return open_election(view, opening, now_us)
    require_draft_version(election_of(view, vote.meeting), cmd.meeting_version)
    happenings = [] if has_draft else draft_recorded(opening)
    roll = replace(cmd.roll, organiser=cmd.organiser)
    happenings += _roll_changes(view, roll, now_us)
    arrived = sum(not weight_of(view, cmd.election, new.voter) for new in roll.entitled)
    left = sum(bool(weight_of(view, cmd.election, voter)) for voter in roll.absent)
    called = WithElection(view, replace(vote, roll_size=vote.roll_size + arrived - left))
    return [*happenings, *cast(list[Happening], open_election(called, opening, now_us))]


def _vote_of(view: View, cmd: CallRoll | OpenMeetingVote) -> t.Election:
    vote = organised_by(view, cmd.election, cmd.organiser)
    if vote.meeting in (b"", cmd.election):
        raise Denied("MalformedCommand", "this is no vote of a meeting")
    return vote


def _roll_changes(view: View, cmd: CallRoll, now_us: int) -> Iterator[Happening]:
    """The entries have no natural keys: after some of them, the same command must still record the others."""
    if len(cmd.entitled) + len(cmd.absent) > MAX_CALLED:
        raise Denied("MalformedCommand", f"one command calls at most {MAX_CALLED} voters")
    vote, new_voters = cmd.election, []
    changes = [ChangeVoter(b"", vote, cmd.organiser, voter, 0) for voter in cmd.absent if weight_of(view, vote, voter)]
    new_keys: list[tuple[t.Voter, bytes]] = []
    for new in cmd.entitled:
        if (known := view.get(t.Voter, vote, new.voter)) is None:
            new_voters.append(new)
            continue
        if franchise_of(known) != (new.weight, new.group):
            changes.append(ChangeVoter(b"", vote, cmd.organiser, new.voter, new.weight, group=new.group))
        if new.key and new.key != known.key:
            new_keys.append((known, new.key))
    for change in changes:
        for happening in change_voter(view, change, now_us):
            yield from happens(replace(happening.event, command=UNSET))
    if new_keys:
        keys, replaced = [(row.voter, key) for row, key in new_keys], sum(bool(row.key) for row, _ in new_keys)
        yield from happens(CodesGiven(election=vote, eid=b"", keys=keys, replaced=replaced))
    yield from _additions(view, vote, new_voters)


def _additions(view: View, vote: bytes, voters: list[NewVoter]) -> Iterator[Happening]:
    if any(new.tag and view.get(t.VoterTag, vote, new.tag) for new in voters):
        detail = "a member was added to this vote's own roll, under another id: drop the vote, and add it again"
        raise Denied("RollChanged", detail)
    for start in range(0, len(voters), VOTERS_PER_ENTRY):
        part = voters[start : start + VOTERS_PER_ENTRY]
        event = replace(VotersAdded.of(b"", vote, part), command=UNSET)
        yield from happens(event, PrivateAddresses([new.private for new in part if new.tag]))


class WithElection:
    """A view in which one election has another row."""

    def __init__(self, view: View, election: t.Election) -> None:
        self._view, self._election = view, election

    def get[R: TableRow](self, row: type[R], /, *key: bytes | int | str) -> R | None:
        if row.place(*key) == t.Election.place(self._election.election):
            return cast(R, self._election)
        return self._view.get(row, *key)
