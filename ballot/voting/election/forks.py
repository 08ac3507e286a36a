"""Forks of the log: a majority signed entries, lost them, and then signed others in their place.

The event proves the first entry of both branches. So every node and every audit can judge it from the list of members
alone, and no single node can invent a fork to discredit an election.
"""

from ...ledger.decision import Known
from ...ledger.format.entry import Entry, decode_map
from ...ledger.format.fork import ForkError, SignedEntry, verify_fork, verify_signed
from ...ledger.format.members import membership_of
from .. import tables as t
from ..life_cycle import CANCELLED
from ..state import Place, View, put
from .book import Changes, Decided, Violation, change, decision, happens, rule
from .messages import Cause, Command, Event, Hash
from .nodes import member_rows
from .topic import Topic

TOPIC = Topic(findings={"signatures": "ForkMisstated"}, refusals={})


class RecordFork(Command, frozen=True):
    lost: SignedEntry
    kept: SignedEntry


@TOPIC.event(Cause.NODE, None, correction=None, since=9)
class ForkRecorded(Event, frozen=True, kw_only=True):
    lost_header: bytes
    lost_proof: list[Hash]
    lost_note: bytes
    kept_header: bytes
    kept_proof: list[Hash]
    kept_note: bytes

    @property
    def lost(self) -> SignedEntry:
        return SignedEntry(self.lost_header, tuple(self.lost_proof), self.lost_note)

    @property
    def kept(self) -> SignedEntry:
        return SignedEntry(self.kept_header, tuple(self.kept_proof), self.kept_note)


def fork_rows(message: RecordFork | ForkRecorded) -> list[Place]:
    return [t.RecordedFork.place(message.lost.id), t.RecordedFork.place(message.kept.id)]


def _recorded_at(view: View, branch: SignedEntry) -> int:
    row = view.get(t.RecordedFork, branch.id)
    return row.recorded_at if row else 0


@decision(member_rows, fork_rows)
def record_fork(view: View, cmd: RecordFork, now_us: int) -> Decided:
    if index := _recorded_at(view, cmd.lost):
        return Known(index)
    event = ForkRecorded(
        lost_header=cmd.lost.header,
        lost_proof=list(cmd.lost.proof),
        lost_note=cmd.lost.note,
        kept_header=cmd.kept.header,
        kept_proof=list(cmd.kept.proof),
        kept_note=cmd.kept.note,
    )
    return happens(event)


@rule(fork_rows)
def a_fork_is_recorded_once(view: View, event: ForkRecorded, now_us: int) -> None:
    """Refuses old evidence, also with its branches swapped: it would cast doubt on all elections held since."""
    if _recorded_at(view, event.lost) or _recorded_at(view, event.kept):
        raise Violation("ForkMisstated", "this fork was recorded before")


@rule(member_rows)
def a_majority_signed_both_branches(view: View, event: ForkRecorded, now_us: int) -> None:
    row = view.get(t.Members, t.IN_FORCE)
    if row is None:
        raise Violation("ForkMisstated", "the log has no members")
    membership = membership_of(decode_map(row.listed))
    try:
        verify_fork(event.lost, event.kept_header, membership.origin, membership.members)
        verify_signed(event.kept, membership.origin, membership.members)
    except ForkError as error:
        raise Violation("ForkMisstated", f"the evidence proves no fork: {error}") from error


@change
def fork_recorded(event: ForkRecorded, entry: Entry) -> Changes:
    lost = event.lost
    yield put(t.RecordedFork, lost.id, lost_at=lost.index, recorded_at=entry.index, recorded_us=entry.time_us)


class AcknowledgeFork(Command, frozen=True):
    """The operator ends the alarm. The fork need not be recorded, since its signers may have been replaced."""

    fork: Hash


@TOPIC.event(Cause.ADMIN, None, correction=None, since=9)
class ForkAcknowledged(Event, frozen=True, kw_only=True):
    fork: Hash


@decision(lambda cmd: [t.RecordedFork.place(cmd.fork)])
def acknowledge_fork(view: View, cmd: AcknowledgeFork, now_us: int) -> Decided:
    row = view.get(t.RecordedFork, cmd.fork)
    if row and row.is_acknowledged:
        return Known(row.acknowledged_at)
    return happens(ForkAcknowledged(fork=cmd.fork))


@change
def fork_acknowledged(event: ForkAcknowledged, entry: Entry) -> Changes:
    yield put(t.RecordedFork, event.fork, acknowledged_at=entry.index)


def was_open_during(election: t.Election, fork: t.RecordedFork) -> bool:
    """Tells whether people could vote between the last common entry and the record of the fork.

    That includes an election that was created in between, since the lost branch may have held the same vote. A
    cancelled election has no result to doubt.
    """
    had_begun = 0 < election.opened_at < fork.recorded_at and election.opens_us <= fork.recorded_us
    had_ended = 0 < election.closed_at < fork.lost_at
    return had_begun and not had_ended and election.status != CANCELLED
