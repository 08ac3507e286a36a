"""What voters send, made on all cores: their keys are of primes from a bounded store, all else is each one's own."""

import hashlib
import secrets
from collections import deque
from collections.abc import Iterator, Sequence
from concurrent.futures import Future, ProcessPoolExecutor
from dataclasses import dataclass, field

from ballot.client.vote import TrustedElection
from ballot.ledger.format.frame import frame
from ballot.schemes.blind.client.ballot import context_of
from ballot.schemes.blind.voting.ballot import cast_frame, credential_message
from ballot.schemes.blind.voting.envelope import seal
from ballot.schemes.blind.voting.primitives import public_operation
from ballot.voting.choice import encode_choice
from ballot.voting.definitions.definition import Question, decode_definition, election_id

from .keys import PRIME_BITS, QuickKey, make_quick_key

BALLOT_BITS = 2048
PIECE = 250
QUESTIONS = [Question("Who?", "plurality", ["Ada", "Bo", "Cy"], 1)]


def make_primes() -> list[int]:
    """What the keys of an election's voters are made of."""
    return sorted({prime for _ in range(16) for prime in make_quick_key(BALLOT_BITS).primes})


@dataclass(frozen=True)
class Booth:
    """What a process needs to make voters of an election with these `QUESTIONS`: `document` is its definition."""

    document: bytes
    registrar: QuickKey
    primes: Sequence[int] = field(default_factory=make_primes)

    @property
    def election(self) -> TrustedElection:
        return TrustedElection(b"", election_id(self.document), decode_definition(self.document))


@dataclass(frozen=True)
class Made:
    """One voter's part: credential, ballot, and what opens it."""

    voter: bytes
    blinded: bytes
    blind_sig: bytes
    body: bytes
    seed: bytes
    answer: int


def make_ballots(booth: Booth, count: int) -> list[bytes]:
    """So many different ballots."""
    with ProcessPoolExecutor() as pool:
        return [one.body for piece in make_ahead(pool, booth, 0, count) for one in piece]


def make_ahead(pool: ProcessPoolExecutor, booth: Booth, first: int, count: int) -> Iterator[list[Made]]:
    """The voters in pieces, which the pool makes ahead."""
    making: deque[Future[list[Made]]] = deque()
    for start in range(first, first + count, PIECE):
        making.append(pool.submit(make_voters, booth, start, min(PIECE, first + count - start)))
    while making:
        yield making.popleft().result()


def voter_id(number: int) -> bytes:
    return hashlib.sha256(b"voter %d" % number).digest()[:16]


def make_voters(booth: Booth, first: int, count: int) -> list[Made]:
    """Voters `first` to `first + count - 1`."""
    election = booth.election
    return [_make(booth, election, number) for number in range(first, first + count)]


def _make(booth: Booth, election: TrustedElection, number: int) -> Made:
    registrar, answer = booth.registrar, number % len(QUESTIONS[0].options)
    # Whatever a registrar signs blindly: the log shows a number and its root.
    root = secrets.randbelow(registrar.n)
    key, prefix, seed = _own_key(booth.primes), secrets.token_bytes(32), secrets.token_bytes(32)
    credential = registrar.sign(prefix + credential_message(election.eid, key.modulus))
    envelope = seal(context_of(election, key.modulus), encode_choice([[answer]]), seed)
    cast = cast_frame(election.eid, key.modulus, prefix, credential, envelope)
    return Made(
        voter=voter_id(number),
        blinded=public_operation(registrar.modulus, root),
        blind_sig=root.to_bytes(len(registrar.modulus), "big"),
        body=frame("ballot", cast, key.sign(cast)),
        seed=seed,
        answer=answer,
    )


def _own_key(primes: Sequence[int]) -> QuickKey:
    """Of primes drawn from the store: no two keys have the same ones."""
    while True:
        key = QuickKey(tuple(secrets.SystemRandom().sample(primes, BALLOT_BITS // PRIME_BITS)))
        if key.n.bit_length() == BALLOT_BITS:
            return key
