"""The subgroup of prime order of Ed25519. Points and scalars are their encodings, *words* of 32 bytes.

libsodium does all arithmetic, on scalars too, because Python's integers take a time that depends on their value. Long
lists stay concatenated in one buffer, which takes less than half the memory of a list of words.
"""

import secrets
from collections.abc import Callable, Iterable, Iterator
from functools import lru_cache, reduce
from itertools import count

from nacl import bindings as sodium

from ....ledger.format.frame import frame_hash, u32
from .errors import MixnetError
from .steps import Buffer, Steps

Point = bytes
Scalar = bytes
Draw = Callable[[], Scalar]
"""A source of random scalars. Only tests pass another than `random_scalar`."""

WORD = 32
ORDER = 2**252 + 27742317777372353535851937790883648493
BASE: Point = bytes.fromhex("58" + "66" * 31)
IDENTITY: Point = (1).to_bytes(WORD, "little")
ZERO: Scalar = bytes(WORD)
ONE: Scalar = (1).to_bytes(WORD, "little")

_FEW_ADDITIONS = 4  # A multiplication costs about five.
_ORDER_TWO = bytes.fromhex("ec" + "ff" * 30 + "7f")
_OUTSIDE_SUBGROUP = bytes.fromhex("95" + "99" * 31)  # The base plus the point of order 2.
_FIRST_GENERATOR = bytes.fromhex("b67597a79e94e3fa6877b1cc01321723e9f8edb92af113e445ad75c7a537f666")

# These two accept any point of the curve, so whatever arrives goes through `check_words` first.
add = sodium.crypto_core_ed25519_add
subtract = sodium.crypto_core_ed25519_sub
is_valid_point = sodium.crypto_core_ed25519_is_valid_point

scalar_add = sodium.crypto_core_ed25519_scalar_add
scalar_subtract = sodium.crypto_core_ed25519_scalar_sub
scalar_multiply = sodium.crypto_core_ed25519_scalar_mul


def random_scalar() -> Scalar:
    """A uniformly random scalar from the operating system."""
    return sodium.crypto_core_ed25519_scalar_reduce(secrets.token_bytes(2 * WORD))


def scalar_of_hash(digest: bytes) -> Scalar:
    """A SHA-256 hash modulo the order. The order is so close to 2^252 that the bias is below 2^-127."""
    return sodium.crypto_core_ed25519_scalar_reduce(digest + bytes(WORD))


def scalar_of(number: int) -> Scalar:
    """A public integer modulo the order."""
    return (number % ORDER).to_bytes(WORD, "little")


def multiply_add(left: Scalar, right: Scalar, addend: Scalar) -> Scalar:
    """left * right + addend."""
    return scalar_add(scalar_multiply(left, right), addend)


def multiply(scalar: Scalar, point: Point = BASE) -> Point:
    """The multiple of a valid point or the identity, in constant time."""
    try:
        if point == BASE:
            return sodium.crypto_scalarmult_ed25519_base_noclamp(scalar)
        return sodium.crypto_scalarmult_ed25519_noclamp(scalar, point)
    except RuntimeError:
        # libsodium also refuses to return the identity.
        if point == IDENTITY or (scalar == ZERO and is_valid_point(point)):
            return IDENTITY
        raise MixnetError("InvalidPoint", "a point is not in the group") from None


def add_multiple(point: Point, factor: Scalar, other: Point) -> Point:
    """point + factor * other, for validated points. The factor must be public, because the time depends on it."""
    number = int.from_bytes(factor, "little")
    if number <= _FEW_ADDITIONS:
        return reduce(add, [other] * number, point)
    if ORDER - number <= _FEW_ADDITIONS:
        return reduce(subtract, [other] * (ORDER - number), point)
    return add(point, multiply(factor, other))


def total(points: Iterable[Point]) -> Point:
    """The sum of a few points."""
    rest = iter(points)
    return reduce(add, rest, next(rest, IDENTITY))


def weighted_sum(scalars: Iterable[Scalar], points: Iterable[Point]) -> Steps[Point]:
    """The sum of the points, each multiplied by its scalar."""
    result = IDENTITY
    for scalar, point in zip(scalars, points, strict=True):
        result = add(result, multiply(scalar, point))
        yield
    return result


def word(data: Buffer, index: int) -> bytes:
    """The word at this position, from 0."""
    return bytes(data[WORD * index : WORD * (index + 1)])


def words(data: Buffer, first: int = 0, stride: int = 1) -> Iterator[bytes]:
    """The words of a buffer. With `stride` words in a row, this is the column `first`."""
    return (bytes(data[at : at + WORD]) for at in range(WORD * first, len(data), WORD * stride))


def cut(data: Buffer, *lengths: int) -> list[memoryview]:
    """Consecutive views of so many words each, and then the rest. Nothing is copied."""
    rest, views = memoryview(data), []
    for length in lengths:
        views.append(rest[: WORD * length])
        rest = rest[WORD * length :]
    return [*views, rest]


def check_length(data: Buffer, length: int) -> None:
    """Raises WrongLength unless there are exactly so many bytes."""
    if len(data) != length:
        raise MixnetError("WrongLength", f"there are {len(data)} bytes instead of {length}")


def check_words(data: Buffer, points: int, scalars: int) -> Steps[None]:
    """Checks a message of points followed by scalars. Raises WrongLength, InvalidPoint or InvalidScalar."""
    check_length(data, WORD * (points + scalars))
    for index, encoded in enumerate(words(data)):
        if index < points and not is_valid_point(encoded):
            raise MixnetError("InvalidPoint", f"word {index} is not a point of the group, or is its identity")
        if index >= points and int.from_bytes(encoded, "little") >= ORDER:
            raise MixnetError("InvalidScalar", f"word {index} is not below the order of the group")
        yield


def check_words_through(proof: Steps[None], data: Buffer, points: int, scalars: int) -> Steps[None]:
    """The same as `check_words` followed by `proof`, without validating any point twice.

    libsodium validates every point that it multiplies, which is half the cost of `multiply`. So `proof` must multiply
    each point of the message, or compare it with a point that it has computed from valid ones.
    """
    try:
        check_length(data, WORD * (points + scalars))
        for index, encoded in enumerate(words(data)):
            if encoded == IDENTITY if index < points else int.from_bytes(encoded, "little") >= ORDER:
                raise MixnetError("InvalidPoint" if index < points else "InvalidScalar", f"word {index} is not allowed")
            yield
        yield from proof
    except MixnetError, RuntimeError:  # `add` raises the second for a point that is not on the curve.
        yield from check_words(data, points, scalars)  # An invalid word comes before every other fault.
        raise


def weights(seed: bytes, length: int) -> Steps[bytearray]:
    """The scalars of a random linear combination. The seed must cover everything that is combined."""
    result = bytearray()
    for index in range(length):
        result += scalar_of_hash(frame_hash("mix-weight", seed, u32(index)))
        yield
    return result


def hash_to_point(seed: bytes) -> Point:
    """A point whose logarithm nobody knows. The seed must be public, because the time depends on it."""
    attempts = count()
    while True:
        point = frame_hash("mix-point", seed, u32(next(attempts)))
        try:
            for _ in range(3):  # Multiplying by the cofactor 8 leads into the subgroup.
                point = add(point, point)
        except RuntimeError:  # The hash is not on the curve.
            continue
        if point != IDENTITY:
            return point


@lru_cache(maxsize=1 << 14)
def generator(index: int) -> Point:
    """The independent generator with this number, from 0."""
    return hash_to_point(frame_hash("mix-generator", u32(index)))


def require_sound_library() -> None:
    """Raises ImportError unless libsodium behaves as this module needs. PyNaCl may be built against an old one."""
    advice = "install PyNaCl from its wheel, or upgrade the system's libsodium"
    try:
        sodium.crypto_scalarmult_ed25519_noclamp(ONE, _OUTSIDE_SUBGROUP)
        accepts_outsider = True
    except RuntimeError:
        accepts_outsider = is_valid_point(_OUTSIDE_SUBGROUP)
    if accepts_outsider:
        raise ImportError(f"this libsodium accepts points outside the group (CVE-2025-69277): {advice}")
    try:
        adds_outsiders = add(BASE, _ORDER_TWO) == _OUTSIDE_SUBGROUP  # Otherwise `hash_to_point` gives other points.
    except RuntimeError:
        adds_outsiders = False
    if not adds_outsiders or generator(0) != _FIRST_GENERATOR:
        raise ImportError(f"this libsodium derives other generators than the protocol has: {advice}")


require_sound_library()
