"""A member tells the holder of their proxy how to vote. Nothing enforces it, and it ends with the proxy.

Instructions are a text. In a meeting, directions add an answer for each motion, and either replaces the other.
Both are private parts. What is public, and signed where there are codes, is their salted hash. No rule knows the
organiser's key of a sealed draft, so there it is checked when they are read.
"""

from typing import Annotated, Any

from msgspec import UNSET, Meta, UnsetType

from ...ledger.format.entry import Entry
from .. import proxy
from .. import tables as t
from ..cryptography.ed25519 import is_signed
from ..directions import MOST_ANSWERS, MotionAnswer, directions_digest
from ..life_cycle import PROXIES_OPEN
from ..state import Place, Put, View
from .book import Changes, Decided, Violation, change, decision, definition_of, election_of, happens, organised_by, rule
from .corrections import Statement
from .messages import Cause, Command, Ed25519, Event, Hash, Id, PrivatePart
from .proxies import proxy_of, require_signer
from .topic import Topic

TOPIC = Topic(
    findings={},
    refusals={
        "UnknownMotion": (409, "There is no such motion"),
        "WordingChanged": (409, "The motion was reworded"),
    },
)


class InstructHolder(Command, frozen=True):
    """`by` is an organiser who copies the instructions from a form, or empty. An empty `text` withdraws them."""

    command: bytes
    election: bytes
    by: bytes
    voter: bytes
    holder: bytes
    text: Statement
    salt: Hash
    signer: bytes = b""
    signature: bytes = b""


@TOPIC.event(Cause.ORGANISER, PROXIES_OPEN, correction=None, since=4)
class HolderInstructed(Event, frozen=True, kw_only=True):
    election: Id
    by: bytes
    voter: Id
    holder: Id
    digest: Hash
    signer: Hash | UnsetType = UNSET
    signature: Ed25519 | UnsetType = UNSET

    class Private(PrivatePart, frozen=True):
        text: str
        salt: bytes


class DirectProxy(Command, frozen=True):
    """Replaces all of a member's earlier answers and instructions. `by` is as in `InstructHolder`."""

    command: bytes
    election: bytes
    by: bytes
    voter: bytes
    holder: bytes
    text: Statement
    answers: Annotated[list[MotionAnswer], Meta(max_length=MOST_ANSWERS)]
    salt: Hash
    signer: bytes = b""
    signature: bytes = b""

    since = 8


@TOPIC.event(Cause.ORGANISER, PROXIES_OPEN, correction=None, since=8)
class ProxyDirected(Event, frozen=True, kw_only=True):
    """The voter has told the holder how to vote on the motions of a meeting."""

    election: Id
    by: bytes
    voter: Id
    holder: Id
    digest: Hash
    signer: Hash | UnsetType = UNSET
    signature: Ed25519 | UnsetType = UNSET

    class Private(PrivatePart, frozen=True):
        text: str
        answers: list[MotionAnswer]
        salt: bytes


def _member_rows(request: InstructHolder | HolderInstructed | DirectProxy | ProxyDirected) -> list[Place]:
    return [row.place(request.election, request.voter) for row in (t.Voter, t.Proxy)]


def _public_fields(view: View, cmd: InstructHolder | DirectProxy) -> dict[str, Any]:
    """Returns what both events take from their command. Refuses a `by` who is no organiser."""
    if cmd.by:
        organised_by(view, cmd.election, cmd.by)
    parties = {name: getattr(cmd, name) for name in ("command", "election", "by", "voter", "holder")}
    return parties | {"signer": cmd.signer or UNSET, "signature": cmd.signature or UNSET}


@decision(_member_rows)
def instruct_holder(view: View, cmd: InstructHolder, now_us: int) -> Decided:
    event = HolderInstructed(**_public_fields(view, cmd), digest=proxy.instructions_digest(cmd.salt, cmd.text))
    return happens(event, HolderInstructed.Private(cmd.text, cmd.salt))


@decision(_member_rows)
def direct_proxy(view: View, cmd: DirectProxy, now_us: int) -> Decided:
    event = ProxyDirected(**_public_fields(view, cmd), digest=directions_digest(cmd.salt, cmd.text, cmd.answers))
    return happens(event, ProxyDirected.Private(cmd.text, cmd.answers, cmd.salt))


@rule()
def only_a_meeting_has_directions(view: View, event: ProxyDirected, now_us: int) -> None:
    if election_of(view, event.election).meeting != event.election:
        raise Violation("ProxyWrongly", "only the proxies of a meeting can be directed", refusal="UnknownMeeting")


@rule(_member_rows)
def instructions_come_from_the_member_or_an_organiser(
    view: View, event: HolderInstructed | ProxyDirected, now_us: int
) -> None:
    given, member = proxy_of(view, event.election, event.voter), view.get(t.Voter, event.election, event.voter)
    if member is None or given.holder != event.holder:
        raise Violation("ProxyWrongly", "the member has given no proxy to this holder", refusal="UnknownProxy")
    if event.by and not election_of(view, event.election).is_organised_by(event.by):
        raise Violation("NotOnCommittee", "it was done by somebody who is no organiser", refusal="NotOrganiser")
    signer, signature = event.signer or b"", event.signature or b""
    if member.key and not (signer if event.by else signer == member.key):
        detail = "the instructions are signed neither with the member's code nor with the code file"
        raise Violation("ProxySignature", detail, refusal="CodeNeeded")
    if document := election_of(view, event.election).definition:
        require_signer(definition_of(document), member, signer)
    words = proxy.directing if isinstance(event, ProxyDirected) else proxy.instructing
    message = words(event.election, event.voter, event.holder, given.turn, event.digest)
    if (signer or signature) and not is_signed(signer, signature, message):
        raise Violation("ProxySignature", "the signature is not for these instructions", refusal="BadSignature")


@change
def holder_instructed(event: HolderInstructed | ProxyDirected, entry: Entry) -> Changes:
    columns = {"instructed_at": entry.index, "directed": isinstance(event, ProxyDirected) or None}
    yield Put(t.Proxy.table, (event.election, event.voter), columns)
