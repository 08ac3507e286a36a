"""A ballot whose randomness follows from a seed, so that another device can seal it again and compare fingerprints."""

from collections.abc import Sequence
from itertools import count

from ....ledger.format.base64url import b64, unb64
from ....ledger.format.frame import frame_hash, u32
from ....voting.definitions.question import InvalidChoice, Question
from ....voting.uncast_ballot import BadTest, CheckedTest, UncastBallot
from .ballots import BallotContext, make_ballot
from .ceremony import fingerprint
from .embedding import PIECE_BYTES, unpack_choice
from .group import Draw, scalar_of_hash

TEST_PREFIX = "BALLOT-TEST-1."
SEED_BYTES = 32
_EID_BYTES = 32


def seal(context: BallotContext, voter: bytes, weight_class: int, plaintext: bytes, seed: bytes) -> UncastBallot:
    """Encrypts a plaintext with a fresh random seed, which must never be used again."""
    ballot = make_ballot(context, voter, weight_class, plaintext, _seeded_draw(context.eid, seed))
    test = TEST_PREFIX + b64(context.eid + seed + plaintext.rstrip(b"\0"))
    return UncastBallot(ballot_fingerprint(context.eid, ballot), ballot, test)


def ballot_fingerprint(eid: bytes, ballot: bytes) -> str:
    """Returns the fingerprint of the ballot's row, which is its first half. The proof is the other half."""
    return fingerprint(frame_hash("mix-ballot-fingerprint", eid, ballot[: len(ballot) // 2]))


def check_test(context: BallotContext, questions: Sequence[Question], text: str) -> CheckedTest:
    """Seals the ballot of a test again. Raises BadTest."""
    eid, seed, marks = _read_test(text)
    if eid != context.eid:
        raise BadTest("OtherElection", "this test belongs to another election, or to another round")
    plaintext = marks.ljust(PIECE_BYTES * context.width, b"\0")
    try:
        answers = unpack_choice(questions, plaintext)
    except InvalidChoice as error:
        raise BadTest("InvalidChoice", f"the tested ballot would be invalid: {error}") from error
    # The row depends on neither the voter nor the class.
    return CheckedTest(seal(context, b"", 0, plaintext, seed).fingerprint, answers)


def _read_test(text: str) -> tuple[bytes, bytes, bytes]:
    """Returns the eid, the seed, and the plaintext without its trailing zeros."""
    malformed = BadTest("MalformedTest", f"this is not a whole test: copy all of it, from {TEST_PREFIX} on")
    text = "".join(text.split())
    try:
        data = unb64(text.removeprefix(TEST_PREFIX))
    except ValueError:
        raise malformed from None
    marks = data[_EID_BYTES + SEED_BYTES :]
    if not text.startswith(TEST_PREFIX) or len(data) < _EID_BYTES + SEED_BYTES or marks.endswith(b"\0"):
        raise malformed
    return data[:_EID_BYTES], data[_EID_BYTES : _EID_BYTES + SEED_BYTES], marks


def _seeded_draw(eid: bytes, seed: bytes) -> Draw:
    numbers = count()
    return lambda: scalar_of_hash(frame_hash("mix-ballot-random", seed, eid, u32(next(numbers))))
