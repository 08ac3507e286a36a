"""How the API shows the progress of a mix-net election."""

from typing import Annotated, Literal

import msgspec

from ...http.plumbing.parse import B64, doc
from ...http.plumbing.problems import Refused
from ...http.services import Services
from ...http.signin.permissions import shown_election
from ...projections.db.rows import Connection, column, select
from ...voting.drafts.draft import ElectionDraft
from .projections.progress import MixProgress, Stage, TrusteeProgress, Turn, progress_of
from .projections.state import steps_of
from .voting import tables as own
from .voting.counting import kind_of
from .voting.parts import StepKind
from .voting.turns import MixTurns

StepState = Literal["pending", "accepted", "rejected", "discarded"]

_NAME = "select name from invited_trustees where election = %b and user_id = %b"
_SIZES = "select weight_class, ballots from mix_classes where election = %b"
# The numbers are those of the attempt before, and stay the same unless the trustees have changed since.
_COMPLAINT = """
select trustee, dealer from mix_complaints as complaint where election = %b and attempt = %b - 1
and at > (select max(invited.at) from invited_trustees as invited where invited.election = complaint.election)"""


class MixTrusteeView(msgspec.Struct, frozen=True):
    """A trustee, with what they have sent to make the key."""

    number: Annotated[int | None, doc("From 1. Null until an attempt lists the trustee.")]
    name: str
    own: Annotated[bool, doc("It is the user who asks.")]
    enrolment: Annotated[B64 | None, doc("As the trustee sent it. Null until then.")]
    deal: Annotated[B64 | None, doc("As the trustee sent it. Null until then.")]
    confirmation: Annotated[B64 | None, doc("As the trustee sent it. Null until then.")]
    lost: Annotated[bool, doc("The trustee's key is recorded as lost.")]
    turn: Annotated[Turn | None, doc("What this trustee can do now.")]


class ComplaintView(msgspec.Struct, frozen=True):
    trustee: Annotated[str, doc("The name of the trustee who got a wrong share.")]
    dealer: Annotated[str, doc("The name of the trustee who dealt it.")]


class MixStepView(msgspec.Struct, frozen=True):
    index: Annotated[int, doc("The entry with its last part.")]
    kind: StepKind
    author: Annotated[int, doc("A trustee's number, or 0 for the servers.")]
    state: StepState
    fault: Annotated[str, doc("Why it was rejected.")]


class MixnetView(msgspec.Struct, frozen=True):
    """Whom everybody is waiting for. It is a hint: a trustee's program checks the log itself."""

    scope: Annotated[B64, doc("The election or meeting that the trustees' key is made for.")]
    k: Annotated[int, doc("How many trustees are needed to decrypt.")]
    stage: Stage
    waiting_for: Annotated[list[str], doc("The names of the trustees who can act now.")]
    needed: Annotated[int, doc("How many trustees this stage still needs.")]
    attempt: Annotated[int, doc("The current attempt to make the key, or 0.")]
    complaint: Annotated[ComplaintView | None, doc("It ended the attempt before this one.")]
    trustees: list[MixTrusteeView]
    ballots: Annotated[list[int], doc("The number in each class, from the close on.")]
    input: Annotated[B64 | None, doc("The hash of the ballots that are mixed. Null until the count begins.")]
    previous: Annotated[B64 | None, doc("What the next step must name.")]
    steps: list[MixStepView]


def require_mixnet(draft: ElectionDraft) -> None:
    if draft.scheme != "mixnet":
        raise Refused("WrongElection", "the election does not use the ballot scheme mixnet")


async def invited_name(connection: Connection, election: bytes, trustee: bytes | None) -> str | None:
    """The name under which the trustee with this id is invited. It is the same in all elections that share a key."""
    return next(iter(await column(connection, _NAME, (election, trustee))), None) if trustee else None


async def mixnet_view(services: Services, election: bytes, user: bytes) -> MixnetView:
    """Raises Refused(UnknownElection, WrongElection)."""
    async with services.reading() as connection:
        seen = await shown_election(connection, election, user)
        require_mixnet(draft := await services.draft(connection, seen.election))
        steps = await steps_of(connection, election)
        progress = await progress_of(connection, seen.election, draft)
        own = await invited_name(connection, election, seen.trustee)
        complaint = await _complaint(connection, progress)
        sizes = dict(await select(connection, _SIZES, (election,)))
    turns = progress.turns if seen.election.closed_at else None
    started = turns.count if turns and turns.count.started_us else None
    return MixnetView(
        scope=B64(progress.scope),
        k=progress.k,
        stage=progress.stage,
        waiting_for=progress.waiting_for,
        needed=progress.needed,
        attempt=progress.attempt,
        complaint=complaint,
        trustees=[_trustee_view(trustee, own) for trustee in progress.trustees],
        ballots=[sizes.get(number, 0) for number in range(len(turns.opened.classes))] if turns else [],
        input=B64(started.input) if started else None,
        previous=B64(started.previous) if started else None,
        steps=[_step_view(step, turns) for step in steps] if turns else [],
    )


async def _complaint(connection: Connection, progress: MixProgress) -> ComplaintView | None:
    names = {trustee.number: trustee.name for trustee in progress.trustees}
    for trustee, dealer in await select(connection, _COMPLAINT, (progress.scope, progress.attempt)):
        if trustee in names and dealer in names:
            return ComplaintView(names[trustee], names[dealer])
    return None


def _trustee_view(trustee: TrusteeProgress, own: str | None) -> MixTrusteeView:
    enrolment, deal, confirmation = (
        B64(sent) if sent else None for sent in (trustee.enrolment, trustee.deal, trustee.confirmation)
    )
    return MixTrusteeView(
        trustee.number, trustee.name, trustee.name == own, enrolment, deal, confirmation, trustee.lost, trustee.turn
    )


def _step_view(step: own.MixStep, turns: MixTurns) -> MixStepView:
    """`turns` may be newer than the step's row."""
    author = turns.authors[step.author]
    state: StepState = "pending"
    if step.step in (author.shuffled_at, author.decrypted_at):
        state = "accepted"
    elif step.outcome == "rejected":
        state = "rejected"
    elif turns.pending(step.author) != step.step:
        state = "discarded"
    return MixStepView(step.step, kind_of(step), step.author, state, step.fault)
