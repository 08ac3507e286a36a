"""The count: the leader starts it, key holders send their steps in parts, and the nodes attest each step.

Checking a proof takes too long for a rule. So a complete step is pending until a majority of the nodes has checked it.
"""

from hashlib import sha256
from typing import Annotated, Literal

from msgspec import Meta
from msgspec.structs import asdict

from ....ledger.decision import Known
from ....ledger.format.entry import Entry
from ....ledger.format.frame import frame, u32, u64
from ....voting import tables as t
from ....voting.election.annulment import refuse_annulled
from ....voting.election.book import (
    Changes,
    Decided,
    Denied,
    Violation,
    also_reads,
    change,
    decision,
    election_of,
    happens,
    rule,
)
from ....voting.election.count import AttestCount, CountAttested
from ....voting.election.count_gate import count_waits_for
from ....voting.election.messages import Cause, Command, Count, Ed25519, Hash, Id, Name, Node, Number, Rsa3072
from ....voting.election.nodes import is_majority, require_word
from ....voting.franchise import MAX_WEIGHT_CLASSES
from ....voting.life_cycle import CLOSED, PUBLISHED, Status, When
from ....voting.state import Place, Plus, View, put
from ..problems import TOPIC
from . import tables as own
from .casting import input_of
from .keys import SERVERS
from .messages import U32, MixnetEvent, as_violation, violation
from .parts import PART_BYTES, StepKind, check_part, extend_digest, part_count, step_start
from .turns import (
    MixTurns,
    count_rows,
    has_enough_shares,
    opened_election,
    pack_sizes,
    require_uninterrupted,
    turn_rows,
)

MAX_BEGUN, MAX_REJECTED = 50, 3
"""So that no trustee can fill the log, or keep the nodes busy."""

Outcome = Literal["pending", "accepted", "rejected"]

# -- starting


class StartMix(Command, frozen=True):
    """`classes` is their number in the definition."""

    election: bytes
    classes: Annotated[int, Meta(ge=0, le=MAX_WEIGHT_CLASSES)]

    leaders_duty = True


@TOPIC.event(
    Cause.NODE, When({CLOSED}, "MixStartedTooEarly", "NotClosed", leads_to={PUBLISHED}), correction=None, since=4
)
class MixStarted(MixnetEvent, frozen=True, kw_only=True):
    """`sizes` has the number of ballots in each class."""

    election: Id
    eid: Hash
    input: Hash
    sizes: Annotated[list[Count], Meta(max_length=MAX_WEIGHT_CLASSES)]


def _start_rows(start: StartMix | MixStarted) -> list[Place]:
    classes = start.classes if isinstance(start, StartMix) else len(start.sizes)
    return [*count_rows(start.election), *(own.MixClass.place(start.election, number) for number in range(classes))]


def _sizes(view: View, election: bytes, classes: int) -> list[int]:
    return [row.ballots if (row := view.get(own.MixClass, election, number)) else 0 for number in range(classes)]


@decision(_start_rows)
def start_mix(view: View, cmd: StartMix, now_us: int) -> Decided:
    election = election_of(view, cmd.election)
    if election.published_at:
        return Known(election.published_at)
    sizes = _sizes(view, cmd.election, cmd.classes)
    return happens(MixStarted(election=cmd.election, eid=election.eid, input=input_of(view, election), sizes=sizes))


@rule(_start_rows)
def the_count_starts_with_all_ballots(view: View, event: MixStarted, now_us: int) -> None:
    election = election_of(view, event.election)
    require_uninterrupted(view, election)
    if count_waits_for(election):
        raise violation("MixStartedTooEarly", "the count is still held back")
    has_all_classes = len(event.sizes) == len(opened_election(election).classes)
    if not has_all_classes or event.sizes != _sizes(view, event.election, len(event.sizes)):
        raise violation("InputDiffers", "it misstates the number of ballots in each class")
    if event.input != input_of(view, election):
        raise violation("InputDiffers", "it misstates the hash of the ballots")


@change
def mix_started(event: MixStarted, entry: Entry) -> Changes:
    name, sizes = event.election, pack_sizes(event.sizes)
    yield put(t.Election, name, status=Status.PUBLISHED, published_at=entry.index, published=sum(event.sizes))
    yield put(own.MixCount, name, input=event.input, previous=event.input, sizes=sizes, started_us=entry.time_us)


# -- sending a step


class SendMixPart(Command, frozen=True):
    election: bytes
    kind: StepKind
    author: U32
    previous: Hash
    part: U32
    data: bytes
    signature: Ed25519


@TOPIC.event(Cause.TRUSTEE, When({PUBLISHED}, "StepOutOfTurn", "StepOutOfTurn"), correction=None, since=4)
class MixPartSent(MixnetEvent, frozen=True, kw_only=True):
    """`digest` is the one after this part. The `last` part makes the step pending."""

    election: Id
    eid: Hash
    kind: StepKind
    author: U32
    previous: Hash
    part: U32
    data: bytes
    digest: Hash
    last: bool
    signature: Ed25519


def _part_name(part: SendMixPart | MixPartSent) -> bytes:
    return sha256(part.signature + part.data).digest()


def _step_rows(message: SendMixPart | MixPartSent | AttestMixStep | MixStepAttested) -> list[Place]:
    return turn_rows(message.election)


def _turns(view: View, election: bytes, refusal: str) -> MixTurns:
    row = election_of(view, election)
    if row.scheme != MixnetEvent.scheme:
        raise Denied(refusal, "this is no opened election of the ballot scheme mixnet")
    return MixTurns.of(view, row)


def _digest_before(turns: MixTurns, part: SendMixPart | MixPartSent) -> bytes:
    if part.part:
        return turns.authors[part.author].digest
    return step_start(turns.opened.context.eid, part.kind, part.author, part.previous)


@decision(_step_rows, lambda cmd: [own.MixPart.place(cmd.election, _part_name(cmd))])
def send_part(view: View, cmd: SendMixPart, now_us: int) -> Decided:
    turns = _turns(view, cmd.election, "StepOutOfTurn")
    with as_violation():
        turns.opened.keys.signing_key(cmd.author)
    author, known = turns.authors[cmd.author], view.get(own.MixPart, cmd.election, _part_name(cmd))
    # Two attempts at shares differ only in the proof, which may begin in the last part but one. So their equal parts
    # are recorded again after a rejection, and when the author returns to the first part.
    begins_again = cmd.kind == "shares" and not cmd.part and author.parts > 1
    is_sent = known and 0 < author.begun_at <= known.at and not begins_again
    if known and (is_sent or turns.turn_of(cmd.author) != cmd.kind):
        return Known(known.at)
    refuse_annulled(election_of(view, cmd.election))
    if cmd.author != SERVERS and not cmd.part and (author.begun >= MAX_BEGUN or author.rejected >= MAX_REJECTED):
        raise Denied("TooManySteps", "this trustee has begun too many steps, or sent too many wrong ones")
    digest = extend_digest(_digest_before(turns, cmd), cmd.data)
    last = cmd.part + 1 == part_count(turns.length(cmd.kind))
    return happens(MixPartSent(**asdict(cmd), eid=turns.opened.context.eid, digest=digest, last=last))


@rule(_step_rows)
def a_part_continues_a_step_that_is_due(view: View, event: MixPartSent, now_us: int) -> None:
    election = election_of(view, event.election)
    require_uninterrupted(view, election)
    turns = MixTurns.of(view, election)
    with as_violation():
        key = turns.opened.keys.signing_key(event.author)
    if event.kind != turns.turn_of(event.author) or event.previous != turns.count.previous:
        raise violation("StepOutOfTurn", f"the count does not need this {event.kind} of key holder {event.author} now")
    if event.part and not (turns.is_current(event.author) and event.part == turns.authors[event.author].parts):
        raise violation("StepOutOfTurn", f"part {event.part} does not continue an unfinished step")
    left = turns.length(event.kind) - event.part * PART_BYTES
    if (len(event.data), event.last) != (min(left, PART_BYTES), left <= PART_BYTES):
        raise violation("WrongLength", f"{left} bytes of the step are left, and a part takes {PART_BYTES}")
    with as_violation():
        digest = check_part(key, _digest_before(turns, event), event.data, event.signature)
    if event.digest != digest:
        raise violation("StepSignature", "it misstates the digest")


@change
def part_sent(event: MixPartSent, entry: Entry) -> Changes:
    name, index = event.election, entry.index
    parts, pending_at = (0, index) if event.last else (event.part + 1, 0)
    author = put(own.MixAuthor, name, event.author, digest=event.digest, parts=parts, pending_at=pending_at)
    begun = put(
        own.MixAuthor, name, event.author, kind=event.kind, previous=event.previous, begun_at=index, begun=Plus(1)
    )
    yield author if event.part else author | begun
    yield put(own.MixPart, name, _part_name(event), author=event.author)
    if event.last:
        yield put(own.MixStep, name, index, kind=event.kind, author=event.author, digest=event.digest)


# -- attesting a step


class AttestMixStep(Command, frozen=True):
    election: bytes
    step: Number
    node: Number
    fault: Name
    signature: bytes


@TOPIC.event(Cause.NODE, When({PUBLISHED}, "AttestedTooEarly", "AttestedTooEarly"), correction=None, since=4)
class MixStepAttested(MixnetEvent, frozen=True, kw_only=True):
    """`step` is the entry with its last part. `fault` is empty if the node found none. `outcome` is the step's state
    after this attestation.
    """

    election: Id
    eid: Hash
    step: Count
    kind: StepKind
    author: U32
    digest: Hash
    node: Node
    fault: Name
    outcome: Outcome
    signature: Rsa3072


def step_message(eid: bytes, node: int, step: int, digest: bytes, fault: str) -> bytes:
    """What a node signs about a step."""
    return frame("attest-mix-step", eid, u32(node), u64(step), digest, fault.encode())


def _attestation_rows(attestation: AttestMixStep | MixStepAttested) -> list[Place]:
    step = attestation.election, attestation.step
    return [own.MixStep.place(*step), own.MixAttestation.place(*step, attestation.node)]


def _outcome(view: View, step: own.MixStep, fault: str) -> Outcome:
    if not is_majority(view, (step.differ if fault else step.agree) + 1):
        return "pending"
    return "rejected" if fault else "accepted"


def kind_of(step: own.MixStep) -> StepKind:
    return "shuffle" if step.kind == "shuffle" else "shares"


@decision(_step_rows, _attestation_rows)
def attest_step(view: View, cmd: AttestMixStep, now_us: int) -> Decided:
    if known := view.get(own.MixAttestation, cmd.election, cmd.step, cmd.node):
        return Known(known.at)
    step = view.get(own.MixStep, cmd.election, cmd.step)
    if step is None:
        raise Denied("AttestedTooEarly", f"no step ends with entry {cmd.step}")
    if _turns(view, cmd.election, "AttestedTooEarly").pending(step.author) != cmd.step:
        return Known(step.at)  # A majority was faster.
    return happens(
        MixStepAttested(
            **asdict(cmd),
            eid=election_of(view, cmd.election).eid,
            kind=kind_of(step),
            author=step.author,
            digest=step.digest,
            outcome=_outcome(view, step, cmd.fault),
        )
    )


@rule(_step_rows, _attestation_rows)
def each_node_attests_a_pending_step_once(view: View, event: MixStepAttested, now_us: int) -> None:
    election, step = election_of(view, event.election), view.get(own.MixStep, event.election, event.step)
    require_uninterrupted(view, election)
    is_meant = step and (step.kind, step.author, step.digest) == (event.kind, event.author, event.digest)
    if step is None or not is_meant or MixTurns.of(view, election).pending(step.author) != event.step:
        raise violation("AttestedTooEarly", f"no such step is pending at entry {event.step}")
    message = step_message(event.eid, event.node, event.step, event.digest, event.fault)
    require_word(view, event.node, event.signature, message)
    if view.get(own.MixAttestation, event.election, event.step, event.node):
        raise Violation("AttestedTwice", f"node {event.node} has already attested this step")
    if event.outcome != (outcome := _outcome(view, step, event.fault)):
        raise Violation("AttestationMisstated", f"with this attestation the step is {outcome}, not {event.outcome}")


@change
def step_attested(event: MixStepAttested, entry: Entry) -> Changes:
    name, author, faults = event.election, event.author, int(bool(event.fault))
    yield put(own.MixAttestation, name, event.step, event.node, fault=event.fault)
    step = put(own.MixStep, name, event.step, outcome=event.outcome, agree=Plus(1 - faults), differ=Plus(faults))
    yield step | put(own.MixStep, name, event.step, fault=event.fault) if event.outcome == "rejected" else step
    if event.outcome == "rejected":
        yield put(own.MixAuthor, name, author, pending_at=0, begun_at=0, rejected=Plus(1))
    elif event.outcome == "accepted" and event.kind == "shuffle":
        yield put(own.MixAuthor, name, author, pending_at=0, shuffled_at=event.step)
        yield put(own.MixCount, name, previous=event.digest)
    elif event.outcome == "accepted":
        yield put(own.MixAuthor, name, author, pending_at=0, decrypted_at=event.step)
        yield put(own.MixCount, name, decryptions=Plus(1))


# -- the result

also_reads(AttestCount, lambda cmd: count_rows(cmd.election))


@rule(lambda event: count_rows(event.election))
def nodes_count_only_with_enough_shares(view: View, event: CountAttested, now_us: int) -> None:
    election = election_of(view, event.election)
    if election.scheme == MixnetEvent.scheme and not has_enough_shares(view, election):
        raise violation("AttestedTooEarly", "the shares of too few trustees are accepted")
