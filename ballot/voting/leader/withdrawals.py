"""What the leader adds to the rule book about withdrawals: none exposes a ballot, and no held one is lost.

Both need what no rule can read: the whole roll, and private parts. `projections/engine/leader_withdrawals.py` loads it.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from ...ledger.decision import Decision, Known, Refusal
from .. import tables as t
from ..decide import decide
from ..election.book import Denied, Happening, definition_of, election_of
from ..election.closing import CancelElection, ElectionCancelled, ElectionClosed, postponed
from ..election.held_withdrawals import (
    Hold,
    HoldWithdrawal,
    PublishWithdrawal,
    held_row,
    hold_rows,
    publication,
)
from ..election.messages import Command
from ..election.pausing import CancelPaused
from ..election.reissuing import ReissueElection
from ..election.withdrawals import WithdrawCandidate, withdrawal_of
from ..franchise import CROWD
from ..state import Place, View
from .leading_rounds import PENDING


@dataclass(frozen=True)
class SecrecyReview:
    """Whether a withdrawal or a reinstatement `exposes` ballots, at a moment when `issued` voters had voted.

    `changed_at` is the newest withdrawal or reinstatement by then. If it `is_lasting`, further votes change nothing.
    """

    exposes: bool
    issued: int
    changed_at: int
    is_lasting: bool


@dataclass(frozen=True)
class WithdrawalFacts:
    """The `holds` of an election, and the `review` of the command if it needs one and that is ready."""

    election: bytes
    holds: Sequence[Hold] = ()
    review: SecrecyReview | None = None


def candidate_rows(view: View, election: bytes) -> list[Place]:
    """Names the row of each candidate's withdrawal. It reads the election's."""
    return [t.Withdrawal.place(election, *candidate) for candidate in _candidates(view, election)]


def _candidates(view: View, election: bytes) -> list[tuple[int, int]]:
    row = view.get(t.Election, election)
    questions = definition_of(row.definition).questions if row and row.definition else []
    return [(number, option) for number, question in enumerate(questions) for option in range(len(question.candidates))]


def fact_rows(facts: WithdrawalFacts) -> list[Place]:
    return [place for hold in facts.holds for place in hold_rows(facts.election, hold)]


def decide_with_withdrawals(facts: WithdrawalFacts, view: View, command: Command, now_us: int) -> Decision:
    """Decides as `decide` does, and publishes the held withdrawals in front of a close or a cancellation."""

    def complete(happenings: Sequence[Happening]) -> list[Happening]:
        holds = [hold for hold in facts.holds if held_row(view, facts.election, hold.commitment)]
        if not isinstance(command, CancelElection | CancelPaused):  # These must work even if a private part is lost.
            _require_all_known(view, facts.election, holds)
        if isinstance(command, HoldWithdrawal):
            _require_not_held(holds, command.hold.question, command.hold.option)
        elif isinstance(command, WithdrawCandidate):
            _require_not_held(holds, command.question, command.option, undo=command.undo)
        elif isinstance(command, ReissueElection):
            _require_same_candidates(view, command, holds)
        return _after_publications(view, facts.election, holds, happenings)

    decision = decide(view, command, now_us, complete)
    if isinstance(decision, Refusal | Known) or not isinstance(command, WithdrawCandidate | PublishWithdrawal):
        return decision
    return _exposure_refusal(facts, view, undo=isinstance(command, WithdrawCandidate) and command.undo) or decision


def _require_all_known(view: View, election: bytes, holds: Sequence[Hold]) -> None:
    """Raises Denied if a held withdrawal is still on its way to the tables."""
    if len(holds) != election_of(view, election).held_withdrawals:
        raise Denied(PENDING, "a withdrawal is being held: try again")


def _require_not_held(holds: Sequence[Hold], question: int, option: int, *, undo: bool = False) -> None:
    for hold in holds:
        if (hold.question, hold.option) == (question, option):
            refusal = "NotWithdrawn" if undo else "AlreadyWithdrawn"
            raise Denied(refusal, f"the withdrawal of {hold.name} is held already. It can only be taken back")


def _require_same_candidates(view: View, command: ReissueElection, holds: Sequence[Hold]) -> None:
    """Raises Denied unless the correction was made with today's withdrawals, whether public or held."""
    leaving = {(hold.question, hold.option) for hold in holds}
    for question, option, has_withdrawn in command.candidates:
        is_public = withdrawal_of(view, command.election, question, option) is not None
        if has_withdrawn != (is_public or (question, option) in leaving):
            detail = "a candidate has withdrawn or returned meanwhile: read the correction again"
            raise Denied("OriginalChanged", detail)


def _after_publications(
    view: View, election: bytes, holds: Sequence[Hold], happenings: Sequence[Happening]
) -> list[Happening]:
    """Puts the held withdrawals in front of these events, if they end the voting."""
    endings = [new.event for new in happenings if isinstance(new.event, ElectionClosed | ElectionCancelled)]
    if not any(ending.election == election for ending in endings):
        return list(happenings)
    publications = [publication(view, election, hold) for hold in holds]
    return publications + [postponed(new, len(publications)) for new in happenings]


def _exposure_refusal(facts: WithdrawalFacts, view: View, *, undo: bool) -> Refusal | None:
    if facts.review is None or not _is_current(facts.review, view, facts.election):
        return Refusal(PENDING, "it is not yet known whose ballots this would expose: try again")
    if not facts.review.exposes:
        return None
    remedy = "correct the vote and send it again" if undo else "have it held, or correct the vote and send it again"
    detail = f"fewer than {CROWD} voters were offered the same candidates, so this would expose their ballots: {remedy}"
    return Refusal("WouldExposeBallots", detail)


def _is_current(review: SecrecyReview, view: View, election: bytes) -> bool:
    rows = (view.get(t.Withdrawal, election, *candidate) for candidate in _candidates(view, election))
    has_same_candidates = review.changed_at == max((row.at for row in rows if row), default=0)
    return has_same_candidates and (review.is_lasting or review.issued == election_of(view, election).issued)
