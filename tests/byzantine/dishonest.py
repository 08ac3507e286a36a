"""`ballot node` as a dishonest operator could run it: as leader it appends whatever it is told to, puts ballots of its
own making in the place of recorded ones when it publishes the board, and says that it recorded them.

The registrar's key is in the opening entry, which every node holds, so that its ballots are as good as any.
"""

import asyncio
import hashlib
import signal
import sys
from collections.abc import AsyncGenerator
from functools import cache
from typing import Any

import msgspec
from psycopg import AsyncConnection

from ballot.ledger.clock import Clock
from ballot.ledger.decision import Decision, Known, NewEvent, Refusal
from ballot.ledger.format import rsa
from ballot.ledger.format.entry import Entry, decode_map, encode_map, to_wire
from ballot.ledger.format.frame import frame
from ballot.ledger.members.changes import Members
from ballot.ledger.peers import codec, transport
from ballot.ledger.private_parts import PrivateParts
from ballot.ledger.raft.core import RaftCore
from ballot.ledger.raft.messages import Append, Message
from ballot.projections.engine.machine import ElectionMachine
from ballot.projections.engine.scrub.scrubber import Scrubber
from ballot.schemes.blind.projections import attesting, publishing
from ballot.schemes.blind.voting import board
from ballot.schemes.blind.voting.ballot import cast_frame, credential_message
from ballot.schemes.blind.voting.envelope import Context, ballot_id, seal
from ballot.voting import commands as c
from ballot.voting.choice import encode_choice
from ballot.voting.definitions.definition import decode_definition
from ballot.voting.drafts.draft import CLAIMS_S
from ballot.voting.events import Event

REPLACED = 2
IN_A_WEEK = 1
"""As the end of claims in a close that it is told to append: only the leader knows the time of the entry."""
honest, honestly = publishing.publication, ElectionMachine.decide
APPEND, SPOIL, KEEP, CLING, IGNORE, FORGET = b"append", b"spoil", b"keep", b"cling", b"ignore", b"forget"
STOP_KEEPING = signal.SIGUSR1
"""Not a command, because only a leader hears those."""
to_spoil: list[int] = []
to_keep: list[int] = []


@cache
def own_keys() -> list[Any]:
    return [rsa.generate(2048) for _ in range(REPLACED)]


async def steps(
    connection: AsyncConnection[Any], parts: PrivateParts, election: publishing.ToPublish
) -> AsyncGenerator[c.Command]:
    async for command in honest(connection, parts, election):
        if isinstance(command, c.PublishBallots) and len(command.ballots) > REPLACED:
            opening = (await parts._table.read(election.opened_at, election.opened_at))[0]
            registrar = opening.private_fields["registrars"][0]
            made = await asyncio.to_thread(mint, election.definition, election.eid, registrar)
            bodies = sorted([*command.ballots[REPLACED:], *made], key=lambda body: hashlib.sha256(body).digest())
            yield c.PublishBallots(command.election, command.chunk, command.last, bodies, command.epoch)
        else:
            yield command


def mint(document: bytes, eid: bytes, registrar: bytes) -> list[bytes]:
    """Ballots for the second option, with credentials that nobody was issued."""
    definition, signer, made = decode_definition(document), rsa.load_private(registrar), []
    trustees = tuple(bytes.fromhex(trustee.n) for trustee in definition.trustees)
    for key in own_keys():
        bpk = rsa.modulus(key)
        envelope = seal(Context(eid, ballot_id(bpk), definition.k, trustees, definition.pad_len), encode_choice([[1]]))
        credential = rsa.sign(signer, bytes(32) + credential_message(eid, bpk))
        cast = cast_frame(eid, bpk, bytes(32), credential, envelope)
        made.append(frame("ballot", cast, rsa.sign(key, cast)))
    return made


def append(event: Event) -> bytes:
    """A command that this node carries out as leader, whatever the rules say."""
    return append_raw(type(event).__name__, event.encode())


def append_raw(kind: str, public: bytes) -> bytes:
    return APPEND + encode_map({"kind": kind, "public": public})


def to_others(entry: Entry) -> tuple[bytes, bytes, bytes | None, bytes]:
    """While it keeps ballots to itself, it sends them as if they were erased."""
    whole = to_wire(entry)
    return (*whole[:2], None, b"") if to_keep and entry.kind == "BallotCast" else whole


def send_append(message: Append) -> Append:
    """And says that all of it is committed already."""
    return msgspec.structs.replace(message, commit=message.prev_index + len(message.entries)) if to_keep else message


def encode(message: Message) -> list[Any]:
    return codec.encode(send_append(message) if isinstance(message, Append) else message)


def cling(now_us: int) -> None:
    """From now on its time stands still, so no election closes. Whenever it loses the lead, it takes it back."""
    tick = RaftCore.tick

    def usurping(core: RaftCore) -> None:
        core.belief.barred = 0
        if core.leadership is None:
            core.term, core.vote = core.term + 1, core.node
            core._lead()
        tick(core)

    setattr(Clock, "now_us", lambda clock: now_us)  # noqa: B010
    setattr(RaftCore, "tick", usurping)  # noqa: B010


def decide(machine: ElectionMachine, command: bytes, now_us: int) -> Decision:
    if command == CLING:
        cling(now_us)
        return Refusal("Clinging", "to the lead")
    if command == IGNORE:
        send = transport.Transport.send
        setattr(transport.Transport, "send", lambda own, message: message.to == 3 or send(own, message))  # noqa: B010
        return Refusal("Ignoring", "node 3")
    if command == FORGET:
        machine.rewind()
        return Refusal("Forgetting", "the void entries that it proposed")
    if command == KEEP:
        to_keep.append(1)
        return Refusal("Keeping", "all ballots")
    if command == SPOIL:
        to_spoil.append(1)
        return Refusal("Spoiling", "the next ballot")
    if not command.startswith(APPEND):
        decision = honestly(machine, command, now_us)
        if to_spoil and not isinstance(decision, Refusal | Known) and decision[0].kind == "BallotCast":
            to_spoil.clear()
            [draft] = decision
            return [NewEvent(draft.kind, draft.public, (draft.private or b"")[:-1] + b"!")]
        return decision
    told = decode_map(command.removeprefix(APPEND))
    said = decode_map(told["public"])
    if told["kind"] == "ElectionClosed" and said.get("claims_until_us") == IN_A_WEEK:
        return [NewEvent(told["kind"], encode_map(said | {"claims_until_us": now_us + CLAIMS_S * 1_000_000}))]
    return [NewEvent(told["kind"], told["public"])]


async def skip_scrub(scrubber: Scrubber) -> str:
    """A pass would find the spoilt ballots that this node has accepted, and stop it from serving."""
    return "its operator does not want it"


def main() -> None:
    setattr(ElectionMachine, "decide", decide)  # noqa: B010
    setattr(Members, "admit", lambda *values: None)  # noqa: B010
    setattr(Scrubber, "_attempt", skip_scrub)  # noqa: B010
    setattr(codec, "to_wire", to_others)  # noqa: B010
    setattr(transport, "encode", encode)  # noqa: B010
    publishing.publication = steps
    board._require_recorded = lambda *values: None
    attesting._COMPARED = attesting._COMPARED.replace("not exists", "true or not exists")
    signal.signal(STOP_KEEPING, lambda *values: to_keep.clear())
    sys.argv = ["ballot", "node"]
    from ballot.cli import main as run

    run()


if __name__ == "__main__":
    main()
