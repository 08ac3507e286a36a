"""Shuffles one list of rows, with the proof of Terelius and Wikström.

It follows the pseudo-code of Haenni, Locher, Koenig and Dubuis (2017), extended to rows as by Haines (2019). The short
names are those of docs/protocol/mixnet.md. Memory grows in proportion to the list. A step does a few group operations
at most, but making a shuffle ends with one copy of the result, so a node shuffles a long list outside its event loop.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from itertools import chain

from ....ledger.format.frame import frame_hash, u32
from .errors import MixnetError
from .group import (
    BASE,
    IDENTITY,
    ONE,
    WORD,
    ZERO,
    Draw,
    Point,
    Scalar,
    add,
    check_words,
    check_words_through,
    cut,
    generator,
    multiply,
    multiply_add,
    random_scalar,
    scalar_add,
    scalar_multiply,
    scalar_of_hash,
    subtract,
    weighted_sum,
    weights,
    word,
    words,
)
from .steps import Buffer, Steps, digest_of


@dataclass(frozen=True)
class ShuffleStatement:
    """The list to be shuffled. `start` is the hash that ties the proof to its election, author and turn."""

    start: bytes
    weight_class: int
    key: Point
    width: int
    rows: Buffer

    @property
    def size(self) -> int:
        """The number of rows."""
        return len(self.rows) // (2 * WORD * self.width)

    @property
    def bases(self) -> list[Point]:
        """For each column, the point whose multiples re-encrypt it."""
        return [BASE, self.key] * self.width


@dataclass(frozen=True)
class Reencryption:
    """Row i of `rows` is row `order[i]` of the input, re-encrypted with row i of `randomness`."""

    rows: Buffer
    order: Sequence[int] = field(repr=False)
    randomness: Buffer = field(repr=False)


def shuffle_bytes(width: int, size: int) -> int:
    """The length of a shuffle of `size` rows, with its proof."""
    return WORD * ((2 * width + 5) * size + 3 * width + 6) if size else 0


def make_shuffle(statement: ShuffleStatement, draw: Draw = random_scalar) -> Steps[bytes]:
    """The shuffled rows, followed by the proof. An empty list has no proof."""
    if not statement.size:
        return b""
    mixed = yield from reencrypt(statement, draw)
    return (yield from prove_shuffle(statement, mixed, draw))


def reencrypt(statement: ShuffleStatement, draw: Draw = random_scalar) -> Steps[Reencryption]:
    """Puts the rows in a random order (Fisher and Yates), and re-encrypts every piece."""
    order: list[int] = []
    for i in range(statement.size):
        other = int.from_bytes(draw(), "little") % (i + 1)
        order.append(i)
        order[i], order[other] = order[other], order[i]
        yield
    rows, randomness = bytearray(), bytearray()
    for source in order:
        for piece in range(statement.width * source, statement.width * (source + 1)):
            rho = draw()
            randomness += rho
            rows += add(word(statement.rows, 2 * piece), multiply(rho))
            rows += add(word(statement.rows, 2 * piece + 1), multiply(rho, statement.key))
            yield
    return Reencryption(rows, order, randomness)


def prove_shuffle(statement: ShuffleStatement, mixed: Reencryption, draw: Draw = random_scalar) -> Steps[bytes]:
    """The rows of `mixed`, followed by the proof that they are a shuffle of the statement's."""
    size, width = statement.size, statement.width
    generators = yield from _generators(size)
    r, commitments = bytearray(), bytearray(WORD * size)
    for source, h in zip(mixed.order, words(generators), strict=True):
        r += (r_i := draw())
        commitments[WORD * source : WORD * (source + 1)] = add(multiply(r_i), h)
        yield
    seed = yield from _seed(statement, mixed.rows, commitments)
    u = yield from weights(seed, size)
    v = yield from _collect(word(u, source) for source in mixed.order)

    r_hat, omega_hat, omega_prime, links, t_hat = (bytearray() for _ in range(5))
    link, r_sum, r_chain = generator(0), ZERO, ZERO
    for r_i, v_i in zip(words(r), words(v), strict=True):
        r_hat += (r_hat_i := draw())
        omega_hat += (omega_hat_i := draw())
        omega_prime += (omega_prime_i := draw())
        t_hat += add(multiply(omega_hat_i), multiply(omega_prime_i, link))
        links += (link := add(multiply(r_hat_i), multiply(v_i, link)))
        r_sum, r_chain = scalar_add(r_sum, r_i), multiply_add(r_chain, v_i, r_hat_i)
        yield

    omega = b"".join(draw() for _ in range(3 + width))
    t = b"".join((yield from _images(statement, mixed.rows, generators, omega, omega_prime)))
    c = yield from _challenge(seed, links, t_hat, t)
    witness = [r_sum, r_chain, (yield from _inner_product(words(v), words(r)))]
    for piece in range(width):
        witness.append((yield from _inner_product(words(v), words(mixed.randomness, piece, width))))
    hidden = chain(witness, words(r_hat), words(v))
    nonces = chain(words(omega), words(omega_hat), words(omega_prime))
    responses = yield from _collect(multiply_add(c, x, nonce) for x, nonce in zip(hidden, nonces, strict=True))
    return b"".join((mixed.rows, commitments, links, t_hat, t, responses))


def check_shuffle(statement: ShuffleStatement, data: Buffer) -> Steps[None]:
    """Raises MixnetError unless `data` starts with a shuffle of the statement's rows, and goes on with its proof."""
    size, width = statement.size, statement.width
    if not size:
        yield from check_words(data, 0, 0)
        return
    points, scalars = (2 * width + 3) * (size + 1), 3 + width + 2 * size
    yield from check_words_through(_check_proof(statement, data), data, points, scalars)


def _check_proof(statement: ShuffleStatement, data: Buffer) -> Steps[None]:
    """It multiplies the rows, the commitments and the links, and compares `t_hat` and `t` with what they must be."""
    size, width = statement.size, statement.width
    lengths = 2 * width * size, size, size, size, 3 + 2 * width, 3 + width, size
    rows, commitments, links, t_hat, t, s, s_hat, s_prime = cut(data, *lengths)
    seed = yield from _seed(statement, rows, commitments)
    u = yield from weights(seed, size)
    c = yield from _challenge(seed, links, t_hat, t)
    generators = yield from _generators(size)

    previous, difference, product = generator(0), IDENTITY, ONE
    for i, link in enumerate(words(links)):
        image = add(multiply(word(s_hat, i)), multiply(word(s_prime, i), previous))
        _check_equation(image, word(t_hat, i), c, link)
        difference = add(difference, subtract(word(commitments, i), word(generators, i)))
        previous, product = link, scalar_multiply(product, word(u, i))
        yield

    targets = [difference, subtract(previous, multiply(product, generator(0)))]
    targets.append((yield from weighted_sum(words(u), words(commitments))))
    for column in range(2 * width):
        targets.append((yield from weighted_sum(words(u), words(statement.rows, column, 2 * width))))
    images = yield from _images(statement, rows, generators, s, s_prime)
    for image, commitment, target in zip(images, words(t), targets, strict=True):
        _check_equation(image, commitment, c, target)
        yield


def _images(
    statement: ShuffleStatement, rows: Buffer, generators: Buffer, z: Buffer, z_prime: Buffer
) -> Steps[list[Point]]:
    """The linear map of the proof. It turns the nonces into commitments, and the responses into left-hand sides."""
    third = yield from weighted_sum(words(z_prime), words(generators))
    images = [multiply(word(z, 0)), multiply(word(z, 1)), add(multiply(word(z, 2)), third)]
    # Each column has its own equation. With one for their sum, a shuffler could move value between the pieces.
    for column, base in enumerate(statement.bases):
        combined = yield from weighted_sum(words(z_prime), words(rows, column, 2 * statement.width))
        images.append(subtract(combined, multiply(word(z, 3 + column // 2), base)))
    return images


def _check_equation(image: Point, commitment: Point, c: Scalar, target: Point) -> None:
    if commitment != subtract(image, multiply(c, target)):
        raise MixnetError("ShuffleProof", "the proof does not show that these are the same ballots in another order")


def _seed(statement: ShuffleStatement, rows: Buffer, commitments: Buffer) -> Steps[bytes]:
    before = yield from digest_of(statement.rows)
    after = yield from digest_of(rows, commitments)
    numbers = u32(statement.weight_class), u32(statement.width), u32(statement.size)
    return frame_hash("mix-shuffle", statement.start, statement.key, *numbers, before, after)


def _challenge(seed: bytes, links: Buffer, t_hat: Buffer, t: Buffer) -> Steps[Scalar]:
    commitments = yield from digest_of(links, t_hat, t)
    return scalar_of_hash(frame_hash("mix-shuffle-challenge", seed, commitments))


def _generators(size: int) -> Steps[bytearray]:
    return _collect(map(generator, range(1, size + 1)))


def _collect(items: Iterable[bytes]) -> Steps[bytearray]:
    result = bytearray()
    for item in items:
        result += item
        yield
    return result


def _inner_product(left: Iterable[Scalar], right: Iterable[Scalar]) -> Steps[Scalar]:
    result = ZERO
    for x, y in zip(left, right, strict=True):
        result = multiply_add(x, y, result)
        yield
    return result
