"""A whole election with real keys: five on the roll, four credentials, three ballots of which one is invalid.

Every event is made by the real decisions. `ElectionLog` is the log of all that, to be audited, exported and attacked.
"""

import hashlib
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cache, cached_property
from typing import Any

from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey
from msgspec import UNSET, UnsetType

from ballot.ledger.format import rsa
from ballot.ledger.format.frame import frame, u32
from ballot.ledger.format.proof import root_of
from ballot.schemes.blind.voting.ballot import cast_frame, credential_message
from ballot.schemes.blind.voting.definition import BlindDefinition, ListedTrustee, Registrar, as_blind, pad_length
from ballot.schemes.blind.voting.envelope import Context, ballot_id
from ballot.schemes.blind.voting.envelope import seal as seal_envelope
from ballot.schemes.blind.voting.opener import Opener, seeds_of
from ballot.schemes.blind.voting.signatures import BlindSigner, blind, finalize
from ballot.voting import commands as c
from ballot.voting.attestation import board_message
from ballot.voting.choice import encode_choice
from ballot.voting.counting.conditions import Electorate, electorates
from ballot.voting.definitions import document
from ballot.voting.definitions.definition import Question, Roll, decode_definition, election_id, encode_definition
from ballot.voting.definitions.drafting import BOUND
from ballot.voting.franchise import Franchise
from ballot.voting.paper import EnteredPaper
from ballot.voting.roll_leaf import roll_leaf
from ballot.voting.tally import OpenedBallot, count_document
from ballot.voting.weight import Weight
from tests.world.keys import factors_of, key, modulus, offered, trustee_key
from tests.world.log import ORIGIN, START_US, Draft, Log, founded

ELECTION = b"e" * 16
ORGANISER = b"o" * 16
QUESTIONS = [
    Question("Mayor?", "irv", ["Ada", "Bo", "Cy"], 3),
    Question("Parks?", "approval", ["Hill", "Pond"], 2),
]
ANSWERS = [[[0, 1], [0]], [[0], [0, 1]]]


def define(**changes: Any) -> BlindDefinition:
    """An election with one trustee and one registrar, unless told otherwise."""
    questions = changes.get("questions", QUESTIONS)
    fields: dict[str, Any] = {
        "title": "City election",
        "questions": questions,
        "opens_us": 1,
        "closes_us": 0,
        "pad_len": pad_length(questions),
        "k": 1,
        "trustees": [ListedTrustee("Cluster", modulus("trustee").hex())],
        "registrars": [Registrar(1, modulus("registrar").hex())],
        "roll": Roll(1, "0" * 64),
        "origin": ORIGIN,
        "genesis": "0" * 64,
    }
    return BlindDefinition(**(fields | changes))


@dataclass(frozen=True)
class Voter:
    number: int
    weight: Weight = 1
    group: str = ""

    @property
    def id(self) -> bytes:
        return hashlib.sha256(b"voter %d" % self.number).digest()[:16]

    @property
    def tag(self) -> bytes:
        return hashlib.sha256(b"tag %d" % self.number).digest()

    @property
    def address(self) -> str:
        return f"voter{self.number}@example.org"

    @property
    def ballot_key(self) -> RSAPrivateKey:
        return key(f"ballot{self.number}")

    @property
    def bpk(self) -> bytes:
        return rsa.modulus(self.ballot_key)

    @property
    def prefix(self) -> bytes:
        return hashlib.sha256(b"prefix %d" % self.number).digest()

    @property
    def registrar(self) -> str:
        """The name of the key that signs credentials of the voter's weight."""
        return "registrar" if self.weight == 1 else f"registrar{self.weight}"

    @property
    def leaf(self) -> bytes:
        return roll_leaf(self.id, self.weight, hashlib.sha256(self.address.encode()).digest(), self.group)


VOTERS = [Voter(number) for number in range(5)]
WEIGHTED = [Voter(number, weight) for number, weight in enumerate((1, 5, 5, 1, 1))]


def make_credential(eid: bytes, voter: Voter) -> tuple[bytes, bytes, bytes]:
    """(blinded, blind_sig, credential)."""
    message = voter.prefix + credential_message(eid, voter.bpk)
    blinded = blind(modulus(voter.registrar), message)
    blind_sig = BlindSigner(key(voter.registrar)).sign(blinded.message)
    return blinded.message, blind_sig, finalize(modulus(voter.registrar), message, blind_sig, blinded.inverse)


def make_body(definition: BlindDefinition, eid: bytes, voter: Voter, credential: bytes, choice: bytes) -> bytes:
    """A ballot, F(ballot, cast, sig)."""
    trustees = tuple(bytes.fromhex(trustee.n) for trustee in definition.trustees)
    context = Context(eid, ballot_id(voter.bpk), definition.k, trustees, definition.pad_len)
    envelope = seal_envelope(context, choice, hashlib.sha256(b"seed %d" % voter.number).digest())
    return sign_cast(voter, cast_frame(eid, voter.bpk, voter.prefix, credential, envelope))


def sign_cast(voter: Voter, cast: bytes) -> bytes:
    return frame("ballot", cast, rsa.sign(voter.ballot_key, cast))


def open_board(
    definition: BlindDefinition,
    eid: bytes,
    bodies: Sequence[bytes],
    keys: Mapping[int, RSAPrivateKey],
    seeds: Sequence[bytes] = (),
) -> list[OpenedBallot | None]:
    """All votes in their order, None for an invalid one. Each has a seed, empty where the keys must open the ballot."""
    opener = Opener(definition, eid, keys)
    return [opener.open(body, seed) for body, seed in zip(bodies, seeds or [b""] * len(bodies), strict=True)]


class ElectionLog(Log):
    """The whole election. `bodies` are the ballots in the order they were cast, `credentials` by voter number.

    With `trustees`, so many are invited and enrol, more than half of them are needed, and the last ones release keys.
    With `attested`, the nodes attest the board before it is erased, and the count before it is published. With `nodes`
    each node is a trustee.
    """

    attested = nodes = False
    paper: EnteredPaper | None = None
    withdrawn: dict[int, set[int]] | None = None
    answers: Sequence[Sequence[Sequence[int]]] = ANSWERS

    def __init__(
        self,
        voters: Sequence[Voter] = VOTERS,
        claims_s: int | UnsetType = UNSET,
        trustees: int = 0,
        *,
        attested: bool = False,
        nodes: bool = False,
    ) -> None:
        super().__init__(founded())
        self.attested, self.nodes = attested, nodes
        self.voters, self.claims_s, self.trustees = voters, claims_s, range(1, trustees + 1)
        self.credentials: dict[int, bytes] = {}
        self.bodies: list[bytes] = []
        for node in (1, 2, 3) if nodes else ():
            self.carry_out(offered(node, trustee_key(node)))
        self._accounts()
        self._open()
        for voter in voters[:4]:
            self._issue(voter)
        for voter, choice in zip(voters, [*map(encode_choice, self.answers), b"no choice"], strict=False):
            self.bodies.append(make_body(self.definition, self.eid, voter, self.credentials[voter.number], choice))
            self.carry_out(c.CastBallot(ELECTION, self.bodies[-1]))
        self._publish()
        self._count()

    def _accounts(self) -> None:
        self.carry_out(c.RegisterUser(b"c" * 16, ORGANISER, b"t" * 32, "organiser@example.org", b"hash"))
        self.carry_out(c.GrantRole(bytes(16), ORGANISER, "organiser", b""))
        for voter in self.voters[:4]:
            command = hashlib.sha256(b"register" + voter.tag).digest()[:16]
            self.carry_out(c.RegisterUser(command, voter.id, voter.tag, voter.address, b"hash"))

    def _open(self) -> None:
        self.carry_out(c.DraftElection(ELECTION, ORGANISER, self.draft))
        sealed = self.entries[-1]
        roll = [
            c.NewVoter(voter.id, voter.tag, voter.address, b"s" * 32, voter.weight, group=voter.group)
            for voter in self.voters
        ]
        self.carry_out(c.AddVoters(b"a" * 16, ELECTION, ORGANISER, roll))
        self._enrol_trustees()
        leaves = sorted(voter.leaf for voter in self.voters)
        made = encode_definition(self._definition(root_of(leaves)))
        frozen = self.draft, made, leaves, root_of(leaves), [b"registrar" for _ in self._registrars()]
        self.carry_out(c.OpenElection(ELECTION, ORGANISER, *frozen, self._changes, 1, sealed.salt))

    @property
    def draft(self) -> bytes:
        """What the definition says before there are keys and a roll."""
        definition = document.decode(encode_definition(self._definition(bytes(32))))
        said = {name: definition[name] for name in BOUND if name in definition}
        return document.encode({**said, "k": 0, "language": "en"})

    @property
    def _changes(self) -> int:
        return 2 * len(self.trustees)

    def _enrol_trustees(self) -> None:
        for number in self.trustees:
            name, n = f"Trustee {number}", rsa.modulus(trustee_key(number))
            user, command = b"trustee %d......." % number, b"invitation %d...." % number
            self.carry_out(c.InviteTrustee(command, ELECTION, ORGANISER, user, user * 2, f"{number}@example.org", name))
            proof = rsa.sign(trustee_key(number), frame("trustee-key", ELECTION, name.encode(), n))
            self.carry_out(c.EnrolTrustee(ELECTION, user, name, n, proof))

    @property
    def _holders(self) -> dict[int, str]:
        """The trustees' names by their numbers; the cluster alone, as earlier versions had it, where there are none."""
        if self.nodes:
            return {number: f"node {number}" for number in (1, 2, 3)}
        return {number: f"Trustee {number}" for number in self.trustees} or {1: "Cluster"}

    def _registrars(self) -> list[Registrar]:
        names = {int(voter.weight): voter.registrar for voter in self.voters}
        return [Registrar(weight, modulus(names[weight]).hex()) for weight in sorted(names)]

    def _definition(self, root: bytes) -> BlindDefinition:
        return define(
            opens_us=START_US,
            k=len(self._holders) // 2 + 1,
            trustees=[
                ListedTrustee(name, rsa.modulus(trustee_key(number)).hex()) for number, name in self._holders.items()
            ],
            registrars=self._registrars(),
            roll=Roll(len(self.voters), root.hex()),
            genesis=self.entries[0].hash.hex(),
            claims_s=self.claims_s,
            attested=self.attested or UNSET,
            node_trustees=self.nodes or UNSET,
        )

    @cached_property
    def document(self) -> bytes:
        """The definition's bytes."""
        return bytes(self.row("elections", ELECTION)["definition"])

    @cached_property
    def definition(self) -> BlindDefinition:
        return as_blind(decode_definition(self.document))

    @cached_property
    def eid(self) -> bytes:
        return election_id(self.document)

    def _issue(self, voter: Voter) -> None:
        blinded, blind_sig, credential = make_credential(self.eid, voter)
        self.credentials[voter.number] = credential
        self.carry_out(c.IssueCredential(ELECTION, self.eid, voter.id, blinded, blind_sig))

    def _publish(self) -> None:
        casts = [entry.index for entry in self.entries if entry.kind == "BallotCast"]
        self.carry_out(c.CloseElection(ELECTION, ORGANISER))
        board = self.board
        self.carry_out(c.PublishBallots(ELECTION, 0, False, board[:2]))
        self.carry_out(c.PublishBallots(ELECTION, 1, True, board[2:]))
        if self.attested:
            names = hashlib.sha256(b"".join(hashlib.sha256(body).digest() for body in board)).digest()
            self._attest_board(len(self.entries), names)
        self.carry_out(c.EraseCasts(ELECTION, casts[0], casts[-1], True))
        self.add(claim(self.eid, self.voters[3], self.credentials[3]))

    def _attest_board(self, board: int, names: bytes) -> None:
        for node in (1, 2, 3):
            signature = rsa.sign(key(f"node{node}"), board_message(self.eid, node, board, names, agrees=True))
            self.carry_out(c.AttestBoard(ELECTION, board, node, True, names, signature))

    @property
    def board(self) -> list[bytes]:
        """The ballots in the order of their names."""
        return sorted(self.bodies, key=lambda body: hashlib.sha256(body).digest())

    @property
    def roll(self) -> dict[str, Electorate]:
        voters = Counter(Franchise(voter.weight, voter.group) for voter in self.voters)
        return electorates(voters, self.definition.decimals or 0)

    def _count(self) -> None:
        releasing = list(self._holders)[-self.definition.k :]
        for number in releasing:
            p, q = factors_of(number)
            self.carry_out(c.ReleaseTrusteeKey(ELECTION, number, p, q, len(self.entries), bytes(32), bytes(384)))
        keys = {number: trustee_key(number) for number in releasing}
        votes = open_board(self.definition, self.eid, self.board, keys)
        self.carry_out(c.PublishSeeds(ELECTION, 0, True, seeds_of(votes)))
        made = count_document(self.definition, self.eid, votes, self.roll, self.paper, withdrawn=self.withdrawn)
        attest = c.AttestCount if self.attested else c.AttestTally
        said = [attest(ELECTION, node, *attestation(self.eid, node, made)) for node in (1, 2, 3)]
        published = [c.PublishTally(ELECTION, made)]
        for command in [*said, *published] if self.attested else [*published, *said]:
            self.carry_out(command)


def claim(eid: bytes, voter: Voter, credential: bytes) -> Draft:
    """A voter says that the credential was not used."""
    signature = rsa.sign(voter.ballot_key, frame("unused", eid, voter.bpk, voter.prefix, credential))
    public = {"bpk": voter.bpk, "prefix": voter.prefix, "credential": credential, "signature": signature}
    return Draft("CredentialUnused", {"election": ELECTION, "eid": eid, **public})


def attestation(eid: bytes, node: int, document: bytes) -> tuple[bytes, bytes]:
    """(digest, signature) of a node's count."""
    digest = hashlib.sha256(document).digest()
    return digest, rsa.sign(key(f"node{node}"), frame("attest", eid, u32(node), digest))


@cache
def election_log() -> ElectionLog:
    """Made once a session; tests copy what they change."""
    return ElectionLog()


@cache
def weighted_log() -> ElectionLog:
    """The same, in which ballots weigh differently."""
    return ElectionLog(WEIGHTED)


@cache
def trustee_election_log() -> ElectionLog:
    """The same, opened by two of three trustees."""
    return ElectionLog(trustees=3)
