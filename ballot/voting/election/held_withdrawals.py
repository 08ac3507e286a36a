"""A withdrawal is held in private while publishing it would show how somebody voted.

The log gets only a salted commitment, which is also what an order signs. The leader publishes the withdrawal with that
salt, and at the latest just before the close: see `leader/withdrawals.py`.
"""

from typing import NamedTuple

from msgspec import UNSET

from ...ledger.decision import Known
from ...ledger.format.entry import Entry
from .. import orders
from .. import tables as t
from ..life_cycle import OPEN, When
from ..state import Place, Plus, View, put
from .book import (
    Changes,
    Decided,
    Denied,
    Happening,
    Violation,
    change,
    decision,
    election_of,
    happens,
    organised_by,
    rule,
)
from .closing import ElectionClosed
from .corrections import Statement
from .mail import NOTICE, next_round
from .messages import Cause, Command, Hash, Id, OrderBytes, OrderedEvent, PrivatePart
from .topic import Topic
from .withdrawals import CandidateWithdrawn, Position, require_candidate, require_in_time, withdrawal_of

TOPIC = Topic(findings={}, refusals={})
WHILE_OPEN = When({OPEN}, "CorrectedTooLate", "NotOpen")


class Hold(NamedTuple):
    """A held withdrawal. With `mail`, the voters are told if it is published while they can still vote."""

    question: Position
    option: Position
    name: Statement
    salt: Hash
    mail: bool

    @property
    def commitment(self) -> bytes:
        return orders.withdrawal_commitment(self.salt, self.question, self.name)


def hold_rows(election: bytes, hold: Hold) -> list[Place]:
    return [
        t.HeldWithdrawal.place(election, hold.commitment),
        t.Withdrawal.place(election, hold.question, hold.option),
    ]


def held_row(view: View, election: bytes, commitment: bytes) -> t.HeldWithdrawal | None:
    """Returns the row of this withdrawal if it is still held."""
    row = view.get(t.HeldWithdrawal, election, commitment)
    return row if row and row.in_force else None


def _hold_ended(election: bytes, commitment: bytes) -> Changes:
    yield put(t.HeldWithdrawal, election, commitment, in_force=False)
    yield put(t.Election, election, held_withdrawals=Plus(-1))


# -- holding


class HoldWithdrawal(Command, frozen=True):
    command: bytes
    election: bytes
    organiser: bytes
    hold: Hold
    order: OrderBytes | None = None

    since = 11


@TOPIC.event(Cause.ORGANISER, WHILE_OPEN, correction=None, since=11)
class WithdrawalHeld(OrderedEvent, frozen=True, kw_only=True):
    election: Id
    eid: Hash
    by: bytes
    commitment: Hash

    class Private(PrivatePart, frozen=True):
        """It has no name, and so nothing that a person could have erased."""

        question: Position
        option: Position
        salt: Hash
        mail: bool

    def act(self, view: View) -> orders.Act:
        return orders.holding(self.commitment)


@decision(lambda cmd: hold_rows(cmd.election, cmd.hold))
def hold_withdrawal(view: View, cmd: HoldWithdrawal, now_us: int) -> Decided:
    election = organised_by(view, cmd.election, cmd.organiser)
    hold = cmd.hold
    if election.status is not OPEN:
        raise Denied("NotOpen", f"the election is {election.status}")
    require_candidate(election, hold.question, hold.option, hold.name)
    if withdrawal_of(view, cmd.election, hold.question, hold.option):
        raise Denied("AlreadyWithdrawn", f"{hold.name} has withdrawn already")
    event = WithdrawalHeld(
        command=cmd.command,
        election=cmd.election,
        eid=election.eid,
        by=cmd.organiser,
        commitment=hold.commitment,
        order=cmd.order or UNSET,
    )
    return happens(event, WithdrawalHeld.Private(hold.question, hold.option, hold.salt, hold.mail))


@rule(lambda event: [t.HeldWithdrawal.place(event.election, event.commitment)])
def a_commitment_is_held_once(view: View, event: WithdrawalHeld, now_us: int) -> None:
    require_in_time(election_of(view, event.election), now_us)
    if view.get(t.HeldWithdrawal, event.election, event.commitment):
        raise Violation("WithdrawnWrongly", "this salt was used before", refusal="AlreadyWithdrawn")


@change
def withdrawal_held(event: WithdrawalHeld, entry: Entry) -> Changes:
    signed = event.order or b""
    yield put(t.HeldWithdrawal, event.election, event.commitment, in_force=True, held_at=entry.index, signed=signed)
    yield put(t.Election, event.election, held_withdrawals=Plus(1))


# -- taking it back


class DropWithdrawal(Command, frozen=True):
    command: bytes
    election: bytes
    organiser: bytes
    commitment: Hash
    order: OrderBytes | None = None

    since = 11


@TOPIC.event(Cause.ORGANISER, WHILE_OPEN, correction=None, since=11)
class WithdrawalDropped(OrderedEvent, frozen=True, kw_only=True):
    """A held withdrawal is taken back. The log never shows whose it was."""

    election: Id
    eid: Hash
    by: bytes
    commitment: Hash

    def act(self, view: View) -> orders.Act:
        return orders.holding(self.commitment, undo=True)


def _commitment_rows(message: DropWithdrawal | WithdrawalDropped) -> list[Place]:
    return [t.HeldWithdrawal.place(message.election, message.commitment)]


@decision(_commitment_rows)
def drop_withdrawal(view: View, cmd: DropWithdrawal, now_us: int) -> Decided:
    return happens(
        WithdrawalDropped(
            command=cmd.command,
            election=cmd.election,
            eid=organised_by(view, cmd.election, cmd.organiser).eid,
            by=cmd.organiser,
            commitment=cmd.commitment,
            order=cmd.order or UNSET,
        )
    )


@rule(_commitment_rows)
def only_a_held_withdrawal_is_dropped(view: View, event: WithdrawalDropped, now_us: int) -> None:
    require_in_time(election_of(view, event.election), now_us)
    if not held_row(view, event.election, event.commitment):
        raise Violation("WithdrawnWrongly", "this withdrawal is no longer held", refusal="NotWithdrawn")


@change
def withdrawal_dropped(event: WithdrawalDropped, entry: Entry) -> Changes:
    return _hold_ended(event.election, event.commitment)


# -- publishing it


class PublishWithdrawal(Command, frozen=True):
    """Publishes a held withdrawal while voting goes on."""

    election: bytes
    hold: Hold

    leaders_duty = True
    since = 11


@decision(lambda cmd: [*hold_rows(cmd.election, cmd.hold), t.MailOrder.place(cmd.election, NOTICE)])
def publish_withdrawal(view: View, cmd: PublishWithdrawal, now_us: int) -> Decided:
    row = view.get(t.HeldWithdrawal, cmd.election, cmd.hold.commitment)
    if row and not row.in_force:  # It was published or taken back meanwhile.
        return Known(row.at)
    mail = next_round(view, UNSET, cmd.election, NOTICE, now_us) if cmd.hold.mail else []
    return [publication(view, cmd.election, cmd.hold), *mail]


def publication(view: View, election: bytes, hold: Hold) -> Happening:
    """Builds the event that puts a held withdrawal in force. It names no organiser: she may have left the committee."""
    vote = election_of(view, election)
    row = held_row(view, election, hold.commitment)
    event = CandidateWithdrawn(
        election=election,
        eid=vote.eid,
        by=b"",
        question=hold.question,
        option=hold.option,
        name=hold.name,
        casts=vote.cast_count,
        salt=hold.salt,
        hold_order=row.signed if row and row.signed else UNSET,
    )
    return happens(event)[0]


def _commitment_in(event: CandidateWithdrawn) -> bytes:
    return orders.withdrawal_commitment(event.salt or b"", event.question, event.name)


@rule(lambda event: [t.HeldWithdrawal.place(event.election, _commitment_in(event))] if event.salt else [])
def a_withdrawal_with_a_salt_was_held(view: View, event: CandidateWithdrawn, now_us: int) -> None:
    if event.salt is UNSET:
        return
    row = held_row(view, event.election, _commitment_in(event))
    if row is None or row.signed != (event.hold_order or b""):
        raise Violation("WithdrawnWrongly", "no such withdrawal is held, or it had another order")


@change
def withdrawal_published(event: CandidateWithdrawn, entry: Entry) -> Changes:
    return _hold_ended(event.election, _commitment_in(event)) if event.salt else ()


@rule()
def no_withdrawal_is_held_at_the_close(view: View, event: ElectionClosed, now_us: int) -> None:
    if election_of(view, event.election).held_withdrawals:
        raise Violation("WithdrawnWrongly", "a withdrawal is still held")
