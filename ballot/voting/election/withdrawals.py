"""A candidate withdraws, and a withdrawal is taken back. Both are corrections, and possible until the close.

The ballots keep their form, so those that were cast stay valid. `counting/withdrawal.py` passes over the candidate.
The leader refuses either if it would expose ballots (`leader/withdrawals.py`).
"""

from typing import Annotated

from msgspec import UNSET, Meta, UnsetType

from ...ledger.format.entry import Entry
from .. import orders
from .. import tables as t
from ..counting.withdrawal import can_withdraw
from ..life_cycle import CORRECTABLE
from ..state import Place, View, clear, put
from ..versions import Since
from .book import (
    Changes,
    Decided,
    Violation,
    change,
    decision,
    definition_of,
    election_of,
    happens,
    organised_by,
    rule,
)
from .corrections import OpeningTakenBack, Statement
from .messages import Cause, Command, CorrectionKind, Count, Hash, Id, OrderBytes, OrderedEvent
from .topic import Topic

TOPIC = Topic(
    findings={"ballots": "WithdrawnWrongly"},
    refusals={
        "UnknownCandidate": (422, "There is no such candidate"),
        "AlreadyWithdrawn": (409, "The candidate has withdrawn already"),
        "NotWithdrawn": (409, "The candidate has not withdrawn"),
        "WouldExposeBallots": (409, "This would show how somebody voted"),
    },
)
_DETAILS = ("question", "option", "casts")

Position = Annotated[int, Meta(ge=0, le=2**32 - 1)]


class WithdrawCandidate(Command, frozen=True):
    """With `undo`, the candidate stands again."""

    command: bytes
    election: bytes
    organiser: bytes
    question: Position
    option: Position
    name: Statement
    undo: bool = False
    order: OrderBytes | None = None


@TOPIC.event(
    Cause.ORGANISER,
    CORRECTABLE,
    correction=CorrectionKind(
        "withdrawn", "a candidate withdrew: {text} (online votes until then: {count})", text="name", details=_DETAILS
    ),
    since=4,
)
class CandidateWithdrawn(OrderedEvent, frozen=True, kw_only=True):
    """`casts`: so many ballots were cast before.

    If the withdrawal was held, `salt` opens its commitment, and `hold_order` repeats the order that signed that.
    """

    election: Id
    eid: Hash
    by: bytes
    question: Position
    option: Position
    name: Statement
    casts: Count
    salt: Annotated[Hash | UnsetType, Since(11)] = UNSET
    hold_order: Annotated[OrderBytes | UnsetType, Since(11)] = UNSET

    def act(self, view: View) -> orders.Act:
        return orders.withdrawing(self.question, self.name)


@TOPIC.event(
    Cause.ORGANISER,
    CORRECTABLE,
    correction=CorrectionKind(
        "reinstated",
        "a withdrawal was taken back: {text} (online votes in the meantime: {count})",
        text="name",
        details=_DETAILS,
    ),
    since=4,
)
class CandidateReinstated(OrderedEvent, frozen=True, kw_only=True):
    """`casts`: so many ballots were cast since the withdrawal, by voters who were not offered the candidate."""

    election: Id
    eid: Hash
    by: bytes
    question: Position
    option: Position
    name: Statement
    casts: Count

    def act(self, view: View) -> orders.Act:
        return orders.withdrawing(self.question, self.name, undo=True)


def _candidate_rows(said: WithdrawCandidate | CandidateWithdrawn | CandidateReinstated) -> list[Place]:
    return [t.Withdrawal.place(said.election, said.question, said.option)]


def withdrawal_of(view: View, election: bytes, question: int, option: int) -> t.Withdrawal | None:
    row = view.get(t.Withdrawal, election, question, option)
    return row if row and row.in_force else None


def _casts(election: t.Election, withdrawal: t.Withdrawal | None) -> int:
    return election.cast_count - (withdrawal.casts if withdrawal else 0)


def require_in_time(election: t.Election, now_us: int) -> None:
    if election.is_past_closing_time(now_us):
        raise Violation("CorrectedTooLate", "the deadline has passed", refusal="TooLate")


def require_candidate(election: t.Election, number: int, option: int, name: str) -> None:
    questions = definition_of(election.definition).questions
    question = questions[number] if number < len(questions) else None
    if not (question and can_withdraw(question, option) and question.candidates[option] == name):
        raise Violation("WithdrawnWrongly", "there is no such candidate", refusal="UnknownCandidate")


@decision(_candidate_rows)
def withdraw_candidate(view: View, cmd: WithdrawCandidate, now_us: int) -> Decided:
    election = organised_by(view, cmd.election, cmd.organiser)
    return happens(
        (CandidateReinstated if cmd.undo else CandidateWithdrawn)(
            command=cmd.command,
            election=cmd.election,
            eid=election.eid,
            by=cmd.organiser,
            question=cmd.question,
            option=cmd.option,
            name=cmd.name,
            casts=_casts(election, withdrawal_of(view, cmd.election, cmd.question, cmd.option)),
            order=cmd.order or UNSET,
        )
    )


@rule(_candidate_rows)
def a_candidate_withdraws_or_returns_before_the_deadline(
    view: View, event: CandidateWithdrawn | CandidateReinstated, now_us: int
) -> None:
    election = election_of(view, event.election)
    if not (isinstance(event, CandidateWithdrawn) and event.salt):  # A held one came in time.
        require_in_time(election, now_us)
    require_candidate(election, event.question, event.option, event.name)
    withdrawal = withdrawal_of(view, event.election, event.question, event.option)
    if withdrawal and isinstance(event, CandidateWithdrawn):
        raise Violation("WithdrawnWrongly", f"{event.name} has withdrawn already", refusal="AlreadyWithdrawn")
    if not withdrawal and isinstance(event, CandidateReinstated):
        raise Violation("WithdrawnWrongly", f"{event.name} has not withdrawn", refusal="NotWithdrawn")
    if event.casts != _casts(election, withdrawal):
        raise Violation("WithdrawnWrongly", "it misstates how many ballots were cast")


@change
def candidacy_changed(event: CandidateWithdrawn | CandidateReinstated, entry: Entry) -> Changes:
    name, question, option = event.election, event.question, event.option
    withdraws = isinstance(event, CandidateWithdrawn)
    yield put(t.Withdrawal, name, question, option, in_force=withdraws, casts=event.casts)


@change
def withdrawals_forgotten(event: OpeningTakenBack, entry: Entry) -> Changes:
    """The next definition may number its candidates otherwise."""
    yield clear(t.Withdrawal, election=event.election)
