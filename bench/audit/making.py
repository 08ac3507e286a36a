"""Makes exports that an audit passes, of any length: elections of up to 25,000 voters, three entries a voter."""

import hashlib
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context
from pathlib import Path
from typing import IO, Any

from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey
from msgspec.structs import asdict

from ballot.ledger.decision import NewEvent
from ballot.ledger.format import rsa
from ballot.ledger.format.checkpoint import Checkpoint
from ballot.ledger.format.entry import Entry, encode_map
from ballot.ledger.format.merkle import Tree, leaf_hash
from ballot.ledger.format.proof import root_of
from ballot.replay.export.records import MAGIC, CheckpointRecord, EndRecord, EntryRecord, pack
from ballot.schemes.blind.projections.node_keys import make_release
from ballot.schemes.blind.voting.definition import ListedTrustee, Registrar
from ballot.voting.definitions.definition import Roll, encode_definition
from ballot.voting.roll_leaf import roll_leaf
from ballot.voting.tally import OpenedBallot, count_document
from tests.world.election import attestation, define
from tests.world.log import ORIGIN, follow, founded, genesis, sign

from .keys import make_quick_key
from .voters import QUESTIONS, Booth, Made, make_ahead, voter_id

CHECKPOINT_EVERY = 100
MOST_VOTERS = 25_000
CHUNK, ROLL_CHUNK = 500, 2_000
ORGANISER = b"o" * 16


class Export:
    """Entries, sealed one after another into a file. `told` hears how many there are."""

    def __init__(self, file: IO[bytes], told: Callable[[int], None]) -> None:
        file.write(MAGIC)
        self._file, self._told = file, told
        self._last: Entry | None = None
        self.tree = Tree()
        self.checkpoints = 0
        for draft in founded():
            self.add(draft.kind, draft.public)

    def add(self, kind: str, public: dict[str, Any], private: bytes | None = None) -> None:
        event = NewEvent(kind, encode_map(public), private)
        entry = self._last = follow(self._last, event, term=int(self._last is not None))
        self.tree.append(leaf_hash(entry.leaf))
        self.tree.completed_tiles()
        self._file.write(pack(EntryRecord(entry.header, entry.public)))
        if entry.index % CHECKPOINT_EVERY == 0:
            self.checkpoint()
        self._told(entry.index)

    @property
    def state(self) -> Checkpoint:
        return Checkpoint(ORIGIN, self.tree.size, self.tree.root())

    def checkpoint(self) -> None:
        self._file.write(pack(CheckpointRecord(sign(self.state))))
        self.checkpoints += 1


def make_booth(trustees: Sequence[RSAPrivateKey], k: int, leaves: Sequence[bytes]) -> Booth:
    """An election with these trustees, of whom `k` are needed, and this roll."""
    registrar = make_quick_key(3072)
    definition = define(
        questions=QUESTIONS,
        k=k,
        trustees=[ListedTrustee(f"trustee {number}", rsa.modulus(key).hex()) for number, key in enumerate(trustees, 1)],
        registrars=[Registrar(1, registrar.modulus.hex())],
        roll=Roll(len(leaves), root_of(leaves).hex()),
        genesis=genesis().hash.hex(),
    )
    return Booth(encode_definition(definition), registrar)


class Election:
    """One election from the draft to the attested count, with keys of its own."""

    def __init__(self, log: Export, first: int, voters: int, trustee: RSAPrivateKey | None = None) -> None:
        self._log, self._first = log, first
        self._ids = [voter_id(number) for number in range(first, first + voters)]
        self._leaves = sorted(roll_leaf(voter, 1, hashlib.sha256(voter).digest()) for voter in self._ids)
        self._trustee = trustee or rsa.generate(3072)
        self._booth = make_booth([self._trustee], 1, self._leaves)
        self._eid = self._booth.election.eid
        self._named = {"election": hashlib.sha256(b"election %d" % first).digest()[:16], "eid": self._eid}

    def run(self, pool: ProcessPoolExecutor) -> None:
        pieces = make_ahead(pool, self._booth, self._first, len(self._ids))
        for voter in self._ids:
            self._log.add("UserRegistered", {"command": voter, "user": voter}, b"address")
        self._open()
        made = [self._take(one) for piece in pieces for one in piece]
        for _ in made:
            self._log.add("BallotCast", self._named, b"a ballot")
        self._log.add("ElectionClosed", self._named | {"casts": len(made), "by": ORGANISER})
        self._finish(sorted(made, key=lambda one: hashlib.sha256(one.body).digest()))

    def _open(self) -> None:
        log, election = self._log, {"election": self._named["election"]}
        log.add("ElectionDrafted", election | {"organiser": ORGANISER, "draft": b"{}"})
        for chunk in chunks(self._ids, ROLL_CHUNK):
            log.add("VotersAdded", election | {"command": chunk[0], "voters": [[voter, 1] for voter in chunk]})
        root = root_of(self._leaves)
        log.add("RollFrozen", election | {"leaves": self._leaves, "root": root, "size": len(self._leaves)})
        log.add("ElectionOpened", self._named | {"definition": self._booth.document})

    def _take(self, one: Made) -> Made:
        """A voter is issued a credential."""
        issued = {"voter": one.voter, "blinded": one.blinded, "blind_sig": one.blind_sig}
        self._log.add("CredentialIssued", self._named | issued)
        return one

    def _finish(self, board: Sequence[Made]) -> None:
        log, named = self._log, self._named
        self._add_chunks("BallotsPublished", "ballots", [one.body for one in board])
        released = make_release(named["election"], self._eid, 1, self._trustee, log.state)
        log.add("TrusteeKeyReleased", asdict(released) | named)
        self._add_chunks("TallySeeds", "seeds", [one.seed for one in board])
        votes = (OpenedBallot(one.seed, [[one.answer]], 1) for one in board)
        made = count_document(self._booth.election.definition, self._eid, votes)
        log.add("TallyPublished", named | {"document": made})
        for node in (1, 2, 3):
            digest, signature = attestation(self._eid, node, made)
            log.add("TallyAttested", named | {"node": node, "agrees": True, "digest": digest, "signature": signature})

    def _add_chunks(self, kind: str, what: str, values: Sequence[bytes]) -> None:
        for number, chunk in enumerate(chunks(values, CHUNK)):
            last = (number + 1) * CHUNK >= len(values)
            self._log.add(kind, self._named | {"chunk": number, "last": last, what: list(chunk)})


def make_export(path: Path, entries: int, workers: int, told: Callable[[int], None]) -> dict[str, int]:
    """Writes an export of about so many entries; `told` hears how many there are so far.

    Returns how many verifications of each kind an audit of its signatures cannot do without: `rsa3072`, `rsa2048` and
    `ed25519`, as `bare.run_bare` knows them. The check of a blind signature counts as one of RSA-3072.
    """
    voters = entries // 3
    with path.open("wb") as file, ProcessPoolExecutor(workers, mp_context=get_context("spawn")) as pool:
        log = Export(file, told)
        for first in range(0, voters, MOST_VOTERS):
            Election(log, first, min(MOST_VOTERS, voters - first)).run(pool)
        log.checkpoint()
        file.write(pack(EndRecord(log.tree.size, log.tree.size)))
    elections = -(-voters // MOST_VOTERS)
    # Of a voter: blind signature and credential; of an election: release, three attestations.
    long = 2 * voters + 4 * elections + log.checkpoints
    return {"rsa3072": long, "rsa2048": voters, "ed25519": 2 * log.checkpoints}


def chunks(values: Sequence[Any], size: int) -> Iterator[Sequence[Any]]:
    return (values[start : start + size] for start in range(0, len(values), size))
