"""Envelopes: the bytes of the protocol, and one answer to everybody. `test_threshold.py` corrupts them at will."""

import json
from collections.abc import Callable
from dataclasses import replace
from itertools import combinations
from typing import Any

import pytest

from ballot.ledger.format import rsa
from ballot.ledger.format.frame import frame, parse_frame
from ballot.schemes.blind.voting.envelope import (
    Context,
    EnvelopeError,
    InvalidEnvelope,
    OpenedEnvelope,
    _Keys,
    ballot_id,
    check_shape,
    envelope_size,
    open_with_keys,
    open_with_seed,
    seal,
)
from tests.world.keys import DATA, long_key, modulus

CASES: list[dict[str, Any]] = json.loads((DATA / "envelope-vectors.json").read_text())["cases"]
SEED = bytes(range(32))
CHOICE = b'{"answers":[[2]]}'
KEYS = {number: long_key(number) for number in (1, 2, 3)}
CTX = Context(b"e" * 32, b"b" * 32, 2, tuple(map(rsa.modulus, KEYS.values())), 64)
SEALED = seal(CTX, CHOICE, SEED)
FIELDS = parse_frame("envelope", SEALED, 4)


def outcomes(ctx: Context, env: bytes) -> set[OpenedEnvelope | None]:
    """What each k of the trustees find."""
    found: set[OpenedEnvelope | None] = set()
    for chosen in combinations(list(KEYS.items())[: len(ctx.trustees)], ctx.k):
        try:
            found.add(open_with_keys(ctx, env, dict(chosen)))
        except InvalidEnvelope:
            found.add(None)
    return found


@pytest.mark.parametrize("case", CASES, ids=lambda case: f"{case['k']}-of-{case['n']}")
def test_the_published_vectors_byte_for_byte(case: dict[str, Any]) -> None:
    eid, choice, seed, env = (bytes.fromhex(case[name]) for name in ("eid", "choice", "s", "envelope"))
    ctx = Context(eid, ballot_id(modulus("ballot0")), case["k"], CTX.trustees[: case["n"]], case["pad_len"])
    assert seal(ctx, choice, seed) == env
    assert envelope_size(case["n"], case["pad_len"]) == len(env)
    assert outcomes(ctx, env) == {OpenedEnvelope(seed, choice)}


def test_every_choice_gives_the_same_size() -> None:
    sizes = {len(seal(CTX, b"c" * length)) for length in (0, 1, 62)}
    assert sizes == {envelope_size(3, 64)}
    with pytest.raises(EnvelopeError):
        seal(CTX, b"c" * 63)


def test_two_envelopes_of_one_choice_have_nothing_in_common() -> None:
    assert not set(FIELDS) & set(parse_frame("envelope", seal(CTX, CHOICE), 4))


def test_an_envelope_copied_to_another_ballot_or_election_is_invalid() -> None:
    for other in (replace(CTX, bid=b"c" * 32), replace(CTX, eid=b"c" * 32), replace(CTX, k=3)):
        assert outcomes(other, SEALED) == {None}
    with pytest.raises(InvalidEnvelope):
        open_with_seed(replace(CTX, trustees=CTX.trustees[::-1]), SEALED, SEED)


@pytest.mark.parametrize(
    "padded",
    [b"\0\x03abc".ljust(63, b"\0") + b"\x01", b"\0\x3f".ljust(64, b"c"), b"\xff\xff".ljust(64, b"c")],
    ids=["a byte after the choice", "one byte too long", "far too long"],
)
def test_another_padding_is_invalid(padded: bytes) -> None:
    keys = _Keys(CTX, SEED)
    body = keys.cipher.encrypt(keys.nonce, padded, CTX.encoded)
    assert outcomes(CTX, frame("envelope", body, *FIELDS[1:])) == {None}


@pytest.mark.parametrize("seed", [b"", SEED[1:], SEED + b"\0", bytes(32)], ids=len)
def test_another_seed_does_not_open(seed: bytes) -> None:
    with pytest.raises(InvalidEnvelope):
        open_with_seed(CTX, SEALED, seed)


@pytest.mark.parametrize(
    "env",
    [
        pytest.param(b"", id="empty"),
        pytest.param(SEALED[:-1], id="cut short"),
        pytest.param(frame("envelope", *FIELDS[:-1]), id="a share missing"),
        pytest.param(frame("envelope", *FIELDS, FIELDS[-1]), id="a share too many"),
        pytest.param(frame("envelope", FIELDS[0] + b"\0", *FIELDS[1:]), id="longer body"),
        pytest.param(frame("envelope", *FIELDS[:3], FIELDS[3][1:]), id="shorter share"),
        pytest.param(frame("envelope", *FIELDS[:3], CTX.trustees[2]), id="share not below n"),
    ],
)
def test_a_wrong_shape_is_seen_by_anyone(env: bytes) -> None:
    looks: list[Callable[[], object]] = [
        lambda: check_shape(CTX, env),
        lambda: open_with_keys(CTX, env, KEYS),
        lambda: open_with_seed(CTX, env, SEED),
    ]
    for look in looks:
        with pytest.raises(EnvelopeError):
            look()


@pytest.mark.parametrize("numbers", [{}, {1: 1}, {1: 2, 2: 1}, {0: 1, 1: 1}, {3: 3, 4: 1}], ids=str)
def test_too_few_or_wrong_keys_say_nothing_about_the_ballot(numbers: dict[int, int]) -> None:
    with pytest.raises(ValueError, match="key"):
        open_with_keys(CTX, SEALED, {place: KEYS[number] for place, number in numbers.items()})


@pytest.mark.parametrize(
    "change",
    [{"eid": b"e"}, {"bid": b""}, {"k": 0}, {"k": 4}, {"trustees": ()}, {"pad_len": 1}, {"pad_len": 65538}],
    ids=str,
)
def test_an_impossible_context_is_refused(change: dict[str, Any]) -> None:
    with pytest.raises(ValueError):
        replace(CTX, **change)
