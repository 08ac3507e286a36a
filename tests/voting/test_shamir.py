"""Secret sharing: any k shares give the secret. Vectors of envelopes compare it with a second implementation."""

from random import Random

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ballot.schemes.blind.voting.shamir import combine, share

SIZE = 4


@st.composite
def sharings(draw: st.DrawFn) -> tuple[bytes, bytes, int, int]:
    """A secret, coefficients, k and n."""
    n = draw(st.one_of(st.integers(1, 7), st.just(255)))
    k = draw(st.integers(1, min(n, 7)))
    secret = draw(st.binary(min_size=SIZE, max_size=SIZE))
    return secret, draw(st.binary(min_size=SIZE * (k - 1), max_size=SIZE * (k - 1))), k, n


def test_the_product_that_the_standard_of_aes_works_out() -> None:
    assert share(b"\x00", b"\x57", 0x83)[-1] == b"\xc1"  # FIPS 197, section 4.2


@given(sharings(), st.randoms(use_true_random=False), st.integers(1, 255))
def test_any_k_shares_give_the_secret_and_a_changed_one_another(
    sharing: tuple[bytes, bytes, int, int], random: Random, difference: int
) -> None:
    secret, coefficients, k, n = sharing
    shares = share(secret, coefficients, n)
    chosen = {index: shares[index - 1] for index in random.sample(range(1, n + 1), k)}
    assert combine(chosen) == secret
    index, value = chosen.popitem()
    assert combine({**chosen, index: bytes([value[0] ^ difference]) + value[1:]}) != secret


@pytest.mark.parametrize(
    ("secret", "coefficients", "n"),
    [(b"ab", b"c", 3), (b"", b"", 3), (b"ab", b"cdef", 2), (b"ab", b"", 0), (b"ab", b"", 256)],
)
def test_impossible_sharings_are_refused(secret: bytes, coefficients: bytes, n: int) -> None:
    with pytest.raises(ValueError):
        share(secret, coefficients, n)


@pytest.mark.parametrize("shares", [{}, {0: b"a"}, {256: b"a"}, {1: b"a", 2: b"ab"}])
def test_impossible_shares_are_refused(shares: dict[int, bytes]) -> None:
    with pytest.raises(ValueError):
        combine(shares)
