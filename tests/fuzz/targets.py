"""Every parser that takes bytes from outside: valid examples, the refusals that may escape, and the way back."""

import asyncio
import hashlib
import io
import json
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cache, partial
from types import ModuleType
from typing import Any, cast
from unittest.mock import Mock

import msgspec

from ballot.client.api import NoAnswer, Reply
from ballot.client.trust import Untrusted
from ballot.http.actions import roll_parsing
from ballot.http.plumbing.parse import CSV
from ballot.http.plumbing.parse import decode as decode_body
from ballot.http.plumbing.parse import encode as encode_body
from ballot.http.plumbing.problems import Refused
from ballot.http.routes import diag, elections, opening, roll
from ballot.http.routes.signin import auth
from ballot.http.signin.tokens import AccessTokens, TokenKey, _split
from ballot.keys.make import dump_genesis
from ballot.ledger.clock import Clock
from ballot.ledger.format import checkpoint, receipt, rsa
from ballot.ledger.format.base64url import b64, unb64
from ballot.ledger.format.entry import EntryError, decode_map, parse, seal, to_wire
from ballot.ledger.format.frame import FrameError, frame, parse_frame
from ballot.ledger.format.members import CONF_KINDS, MembershipError, membership_of
from ballot.ledger.peers.codec import CodecError, EntryParts, _read
from ballot.ledger.peers.codec import encode as encode_message
from ballot.ledger.peers.listener import node_named
from ballot.ledger.peers.transport import ANSWER, ASK, RAFT, TELL, Transport
from ballot.ledger.peers.wire import FrameProtocol, WireError, pack, unpack
from ballot.ledger.raft.messages import Append, Heartbeat, HeartbeatReply, Vote
from ballot.ledger.settings import PeerTls
from ballot.lists import sheet
from ballot.replay.audit.run import audit
from ballot.replay.consistency import read_older, read_proof
from ballot.replay.count import ballot_file
from ballot.replay.count.ballot_file import BallotFileError
from ballot.replay.export import records as export
from ballot.replay.receipt import check_receipt, pinned
from ballot.schemes.blind.client.board import _read as read_board_chunk
from ballot.schemes.blind.routes import credentials, votes
from ballot.schemes.blind.voting import ballot
from ballot.schemes.blind.voting.envelope import Context, EnvelopeError, InvalidEnvelope, check_shape, open_with_seed
from ballot.voting import choice as choices
from ballot.voting import commands as c
from ballot.voting.counting.method import Form
from ballot.voting.cryptography.keycheck import WeakKey, check_one_use_key
from ballot.voting.definitions import definition as definitions
from ballot.voting.definitions import document
from ballot.voting.definitions.definition import DefinitionError
from ballot.voting.drafts import documents, editing, requests
from ballot.voting.drafts import draft as drafts
from ballot.voting.events import EventError, UnknownKind, read_event
from tests.fuzz.shapes import FRAME, JSON, LINES, MSGPACK, Shape
from tests.support.exporting import as_bytes
from tests.support.peers import Heard
from tests.support.services import jwt_key
from tests.world.election import ANSWERS, ELECTION, ORGANISER, QUESTIONS, trustee_election_log
from tests.world.election import election_log as log
from tests.world.keys import key, modulus
from tests.world.log import ORIGIN, Draft, seal_drafts


@dataclass(frozen=True)
class Target:
    """`parse` takes any bytes and raises nothing but `refusals`; `encode`, where there is one, gives the very bytes
    back for whatever `parse` made of them. `shape` takes the bytes apart, for changes that keep their form. `dear`: a
    single run takes many milliseconds.
    """

    examples: Callable[[], Sequence[bytes]]
    parse: Callable[[bytes], Any]
    refusals: tuple[type[Exception], ...] | type[Exception]
    encode: Callable[[Any], bytes] | None = None
    shape: Shape | None = None
    dear: bool = False

    def take(self, data: bytes) -> bool:
        """Whether the bytes were accepted. Raises whatever is a bug."""
        try:
            value = self.parse(data)
        except self.refusals:
            return False
        if self.encode is not None:
            again = self.encode(value)
            assert again == data, (again, data)
        return True


# -- ledger


def _messages() -> list[bytes]:
    entries = log().entries
    raft = [Vote(2, 1, 7, 9, 6, True), Append(2, 1, 7, 0, 0, 1, entries[:3]), Append(2, 1, 7, 4, 1, 1, entries[4:5])]
    said: list[Any] = [[RAFT, encode_message(message), []] for message in raft]
    said += [[RAFT, encode_message(Heartbeat(2, 1, 7, 9, 1)), [1, correction]] for correction in (None, -2)]
    said += [[RAFT, encode_message(HeartbeatReply(2, 1, 7, 9)), [1, 2, 3]]]
    said += [[ASK, 1, "submit", [b"command", True]], [ANSWER, 1, True, ["verdict"]], [ANSWER, 1, False, "no"]]
    said += [[TELL, "sign", 7], [TELL, "signed", [7, bytes(32), "line"]], [TELL, "note", log().note()]]
    return [pack(one) for one in said]


LOOP = asyncio.Runner()


def _hear(data: bytes) -> None:
    """Node 1 hears what peer 2 sends, as from a socket."""

    async def hear() -> None:
        transport = Transport(1, ("", 0), {2: ("", 0)}, cast(PeerTls, None), Clock(3), Heard())
        link = FrameProtocol(partial(transport._on_frame, 2))
        link.connection_made(Mock(is_closing=lambda: False, get_write_buffer_size=lambda: 0))
        link.data_received(data)
        await transport.stop()
        await asyncio.sleep(0)

    LOOP.run(hear())


def _entry(entry: Any) -> bytes:
    return pack(list(to_wire(entry)))[4:]


def _conf(data: bytes) -> Any:
    """An entry that a leader sealed over whatever it likes."""
    for kind in sorted(CONF_KINDS):
        parse(*to_wire(seal(prev_hash=bytes(32), index=1, term=0, time_us=1, kind=kind, public=data)))
    return membership_of(decode_map(data))


def _verify_note(data: bytes) -> Any:
    checkpoint.read_note(data)
    return checkpoint.verify_note(data, ORIGIN, membership_of(log().entries[0].fields).members)


def _receipts() -> list[bytes]:
    return [log().receipt(log().find("BallotCast", number) + 1) for number in (0, 1)]


def _proofs() -> list[bytes]:
    proof = list(map(b64, log().tree.consistency_proof(5, 24)))
    return [json.dumps({"proof": proof, "members": 1}).encode(), b'{"proof":[]}']


def _certificate(data: bytes) -> None:
    name = data.decode("utf-8", "replace")
    node = node_named({"subject": ((("commonName", name),),)})
    assert node == 0 or name == f"node-{node}"


# -- voting


def _envelope(data: bytes) -> Any:
    definition, body = log().definition, ballot.parse_ballot(log().bodies[0])
    trustees = tuple(bytes.fromhex(trustee.n) for trustee in definition.trustees)
    context = Context(log().eid, body.bid, definition.k, trustees, definition.pad_len)
    check_shape(context, data)
    return open_with_seed(context, data, hashlib.sha256(b"seed 0").digest())


def _ballot_bytes(one: ballot.Ballot) -> bytes:
    return frame("ballot", ballot.cast_frame(one.eid, one.bpk, one.prefix, one.credential, one.envelope), one.signature)


def _choices() -> list[bytes]:
    answers: list[list[list[int]]] = [*ANSWERS, [[], []], [[-1, -2, 2], [1]]]
    return list(map(choices.encode_choice, answers))


def _documents() -> list[bytes]:
    return [log().document, log().entries[log().find("TallyPublished")].fields["document"], *_choices()]


def _commands() -> list[bytes]:
    voter = c.NewVoter(b"v" * 16, b"t" * 32, "a@example.org", b"s" * 32, 1)
    commands: list[c.Command] = [
        c.RegisterUser(b"c" * 16, b"u" * 16, b"t" * 32, "a@example.org", b"hash"),
        c.AddVoters(b"c" * 16, ELECTION, ORGANISER, [voter]),
        c.CastBallot(ELECTION, log().bodies[0]),
        c.PublishBallots(ELECTION, 0, True, log().board),
        c.ReleaseTrusteeKey(ELECTION, 1, b"p" * 192, b"q" * 192, 1, bytes(32), b"s" * 384),
    ]
    return list(map(c.encode_command, commands))


# -- http


@cache
def _bodies() -> list[type[msgspec.Struct]]:
    """Whatever a request may have as its body, and what a mail's link or a page's cursor could be made of."""
    modules: tuple[ModuleType, ...] = (
        auth,
        credentials,
        diag,
        documents,
        drafts,
        elections,
        opening,
        requests,
        roll,
        votes,
    )
    found = {kind for module in modules for kind in vars(module).values() if isinstance(kind, type)}
    structs = [kind for kind in found if issubclass(kind, msgspec.Struct)]
    return sorted((kind for kind in structs if kind.__struct_config__.forbid_unknown_fields), key=repr)


def _decode_bodies(data: bytes) -> None:
    taken = 0
    for shape in _bodies():
        try:
            body = decode_body(shape, data)
        except Refused:
            continue
        taken += 1
        assert decode_body(shape, encode_body(body)) == body
        if isinstance(body, requests.DraftBody):
            with suppress(DefinitionError):
                documents.decode_draft(documents.encode_draft(editing.draft_of(body)))
    if not taken:
        raise Refused("MalformedBody", "no request has this body")


QUESTION = {"text": "Who?", "method": "plurality", "options": ["Ada", "Bo"], "max_marks": 1}
TIMES = {"opens_at": "2026-01-01T00:00:00Z", "closes_at": "2026-01-01T00:00:00.5+02:00"}
ROLL = json.dumps({"voters": [{"email": "a@example.org", "weight": 2}, {"email": "b@example.org"}]}).encode()
BODIES: list[Any] = [
    {"email": "a@example.org", "password": "correct horse"},
    {"challenge": "AAAA", "code": "123456"},
    {"challenge": "AAAA", "code": "123456", "password": "correct horse"},
    {"title": "City", "questions": [QUESTION], **TIMES},
    {"ballot": "AAAA"},
    {"role": "organiser"},
    {},
]


def _roll_csv(data: bytes) -> None:
    upload = roll_parsing.read_upload(CSV, data)
    assert len(upload.voters) + len(upload.refused) <= sum(map(data.count, (b"\n", b"\r", b"@", b"<"))) + 1


CSVS = [
    b"email,weight\na@example.org,2\nb@example.org\n",
    b'\xef\xbb\xbfE-Mail\r\n"c@example.org"\r\n\r\nno address,7\r\n',
    b"a@example.org;1\nA@EXAMPLE.org,4294967295\n",
    "j\u00fcrgen@b\u00fccher.example,1\n".encode(),
]


@cache
def _access() -> AccessTokens:
    return AccessTokens([TokenKey(jwt_key())], issuer="ballot.test", audience="ballot", lifetime_s=10**9)


def _refresh(data: bytes) -> None:
    """As a header brings it: any character that a byte can be."""
    text = data.decode("latin-1")
    _split(text)
    assert unb64(text, 48)


# -- replay and client


def _audit(data: bytes) -> None:
    """An insider seals a log of whatever they like, as (kind, fields): the audit says what is wrong, and ends."""
    said = unpack(data)
    try:
        sealed = seal_drafts(Draft(str(kind), dict(public), pinned=True) for kind, public in said)
    except (ValueError, TypeError, KeyError, AttributeError, IndexError, OverflowError) as error:
        raise WireError(f"nobody can seal this: {error}") from error
    assert audit(sealed, workers=1).entries == len(said)


def _drafts() -> list[bytes]:
    logs = (log(), trustee_election_log())
    return [pack([[draft.kind, draft.public] for draft in made.drafts])[4:] for made in logs]


def _event(data: bytes) -> None:
    name, _, public = data.partition(b"\n")
    kind = name.decode("utf-8", "replace")
    read_event(seal(prev_hash=bytes(32), index=2, term=1, time_us=1, kind=kind, public=public))


def _events() -> list[bytes]:
    first = {entry.kind: entry.public for entry in reversed(log().entries)}
    return [kind.encode() + b"\n" + public for kind, public in first.items()]


BLTS = [
    b'3 1\n-2\n4 1 3 0\n(id) 2 3 1 0\n1 - 3 0\n0\n"Ada"\n"Bo"\nCy\n"A title"\n',
    b"2 2 # two of two\n1 1 2 0\n3 1=2 0\n0\nA\nB\nT",
]
LISTS = [b"count,first,second\n3,Ada,Bo\n1,undervote,Ada\n2,overvote,\n"]


TARGETS: dict[str, Target] = {
    "frame": Target(
        lambda: [frame("ballot", b"a", b""), frame("ballot", b"", b"b" * 300)],
        lambda data: parse_frame("ballot", data, 2),
        FrameError,
        lambda fields: frame("ballot", *fields),
        FRAME,
    ),
    "peer": Target(_messages, _hear, (), shape=Shape(lambda data: MSGPACK.split(data[4:]), pack)),
    "entry": Target(
        lambda: [_entry(log().entries[place]) for place in (0, log().find("BallotCast"), -1)],
        lambda data: parse(*_read(EntryParts, unpack(data))),
        (EntryError, CodecError, WireError),
        _entry,
        MSGPACK,
    ),
    "members": Target(lambda: [log().entries[0].public], _conf, (EntryError, MembershipError), shape=MSGPACK),
    "note": Target(
        lambda: [log().note(None, (1, 2, 3)), log().note(1, (1,))],
        _verify_note,
        checkpoint.CheckpointError,
        shape=LINES,
    ),
    "receipt": Target(_receipts, receipt.parse, receipt.ReceiptError, receipt.encode, LINES),
    "receipt-check": Target(
        _receipts,
        lambda data: check_receipt(data, log().entries[0], log().bodies[0]),
        receipt.ReceiptError,
        shape=LINES,
    ),
    "older": Target(
        lambda: [log().note(5), checkpoint.read_note(log().note(5)).body(), *_receipts()],
        read_older,
        receipt.ReceiptError,
        shape=LINES,
    ),
    "consistency": Target(_proofs, read_proof, receipt.ReceiptError, shape=JSON),
    "genesis": Target(lambda: [dump_genesis(log().entries[0])], pinned, receipt.ReceiptError, dump_genesis, FRAME),
    "signature": Target(
        lambda: [modulus("ballot0") + rsa.sign(key("ballot0"), b"message") + b"message"],
        lambda data: rsa.verify(data[:256], data[256:512], data[512:]),
        rsa.BadSignature,
    ),
    "certificate-name": Target(lambda: [b"node-1", b"node-01", b"node-999999"], _certificate, ()),
    "ballot": Target(lambda: log().bodies, ballot.parse_ballot, ballot.BallotError, _ballot_bytes, FRAME),
    "ballot-key": Target(lambda: [modulus("ballot0")], check_one_use_key, WeakKey),
    "envelope": Target(
        lambda: [ballot.parse_ballot(body).envelope for body in log().bodies],
        _envelope,
        (EnvelopeError, InvalidEnvelope),
        shape=FRAME,
    ),
    "document": Target(_documents, document.decode, document.DocumentError, document.encode, JSON),
    "definition": Target(
        lambda: [log().document], definitions.decode_definition, DefinitionError, definitions.encode_definition, JSON
    ),
    "choice": Target(
        _choices,
        lambda data: choices.decode_choice(QUESTIONS, data),
        choices.InvalidChoice,
        cast(Callable[[Any], bytes], choices.encode_choice),
        JSON,
    ),
    "command": Target(_commands, c.decode_command, c.CommandError, shape=MSGPACK),
    "json-body": Target(
        lambda: [ROLL, *(json.dumps(body).encode() for body in BODIES)], _decode_bodies, Refused, shape=JSON
    ),
    "roll-json": Target(
        lambda: [ROLL], lambda data: roll_parsing.read_upload("application/json", data), Refused, shape=JSON
    ),
    "roll-csv": Target(lambda: CSVS, _roll_csv, Refused, shape=LINES),
    "access-token": Target(
        lambda: [_access().issue(bytes(16)).encode()], lambda data: _access().read(data.decode("latin-1")), Refused
    ),
    "refresh-token": Target(lambda: [b"A" * 64], _refresh, Refused),
    "export": Target(
        lambda: [as_bytes(log().records(4))],
        lambda data: list(export.read_export(io.BytesIO(data))),
        export.ExportError,
        as_bytes,
    ),
    "ballots-blt": Target(
        lambda: BLTS,
        lambda data: ballot_file.read_blt(sheet.decode(data), Form.LIST),
        (BallotFileError, sheet.SheetError),
        shape=LINES,
    ),
    "ballots-csv": Target(
        lambda: LISTS,
        lambda data: ballot_file.read_csv(sheet.decode(data), Form.LIST),
        (BallotFileError, sheet.SheetError),
        shape=LINES,
    ),
    "event": Target(_events, _event, (EventError, UnknownKind)),
    "audit": Target(_drafts, _audit, WireError, shape=MSGPACK, dear=True),
    "server-json": Target(
        lambda: [b'{"last":3}', b"[1.5,null]"], lambda data: Reply(200, 0, data).json(), NoAnswer, shape=JSON
    ),
    "board-chunk": Target(
        lambda: [entry.public for entry in log().entries if entry.kind == "BallotsPublished"],
        read_board_chunk,
        Untrusted,
        shape=MSGPACK,
    ),
}
