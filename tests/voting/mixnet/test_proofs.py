"""Points, ballots, shuffles and shares. The vectors add a forgery of each kind, with the name of its refusal."""

from collections import Counter
from dataclasses import replace
from functools import partial

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ballot.schemes.mixnet.voting import group, schnorr
from ballot.schemes.mixnet.voting.ballots import _statement, check_ballot, make_ballot
from ballot.schemes.mixnet.voting.decryption import check_shares, make_shares
from ballot.schemes.mixnet.voting.embedding import embed, extract, pack_choice, unpack_choice, width_of
from ballot.schemes.mixnet.voting.group import (
    BASE,
    IDENTITY,
    ONE,
    ZERO,
    add,
    generator,
    multiply,
    random_scalar,
    word,
    words,
)
from ballot.schemes.mixnet.voting.shuffle import (
    ShuffleStatement,
    check_shuffle,
    make_shuffle,
    prove_shuffle,
    reencrypt,
    shuffle_bytes,
)
from ballot.schemes.mixnet.voting.steps import finish
from ballot.voting.definitions.question import InvalidChoice, Question
from tests.support.mixnet import ORDER_8, MixElection, fault_of, fixed_draw, put, shifted, voter_id
from tests.support.vectors import FOLDER, mixnet, text_of

ELECTION = MixElection.of()
CONTEXT = ELECTION.context
WRITTEN = Question("?", "stv", [f"option {number}" for number in range(190)], 4, write_ins=2)


def statement_of(size, width):
    return ShuffleStatement(bytes(32), 0, CONTEXT.key, width, b"".join(map(generator, range(2 * size * width))))


@pytest.mark.parametrize("name", mixnet.MAKERS)
def test_every_forgery_is_refused_by_name_and_the_vectors_are_what_the_code_makes(name):
    assert (FOLDER / "mixnet" / f"{name}.json").read_text() == text_of(mixnet.MAKERS[name]())


def test_multiplication_neither_clamps_nor_fails_at_zero():
    assert multiply(ONE) == BASE and multiply(group.scalar_of(2), CONTEXT.key) == add(CONTEXT.key, CONTEXT.key)
    assert multiply(ZERO) == multiply(ZERO, CONTEXT.key) == multiply(ONE, IDENTITY) == IDENTITY
    assert fault_of(multiply, ONE, add(BASE, ORDER_8)) == "InvalidPoint"


def test_generators_are_distinct_points_of_the_group():
    points = set(map(generator, range(50))) - {BASE}
    assert len(points) == 50 and all(map(group.is_valid_point, points))


@settings(max_examples=30, deadline=None)
@given(st.binary(min_size=30, max_size=30) | st.sampled_from([bytes(30), b"\xff" * 30]))
def test_every_piece_can_be_embedded(piece):
    point = embed(piece, random_scalar)
    assert group.is_valid_point(point) and extract(point) == piece


def test_the_width_is_one_for_most_elections_and_three_with_a_written_name():
    question = Question("?", "plurality", ["a", "b"], 1)
    assert [width_of([question] * count) for count in (1, 30, 31)] == [1, 1, 2]
    assert width_of([Question("?", "plurality", ["a", "b"], 1, write_ins=1)]) == 3


@settings(max_examples=50, deadline=None)
@given(st.data())
def test_a_choice_comes_back_as_it_was(data):
    marks = data.draw(st.lists(st.integers(0, 189), unique=True, max_size=2))
    names = data.draw(st.lists(st.text(st.characters(categories=["L", "Zs"]), min_size=1, max_size=16), max_size=2))
    answer = data.draw(st.permutations(marks + names))
    assert unpack_choice([WRITTEN], pack_choice([WRITTEN], [answer])) == [answer]


@settings(max_examples=100, deadline=None)
@given(st.integers(0, 149), st.integers(0, 255))
def test_a_changed_plaintext_is_invalid_or_another_choice(at, byte):
    honest = pack_choice([WRITTEN], [[7, "zoë"]])
    changed = honest[:at] + bytes([byte]) + honest[at + 1 :]
    try:
        answers = unpack_choice([WRITTEN], changed)
    except InvalidChoice:
        answers = None
    assert (answers == [[7, "zoë"]]) == (changed == honest)


def test_an_invalid_choice_is_not_packed():
    with pytest.raises(InvalidChoice):
        pack_choice([WRITTEN], [[252]])


def test_each_piece_has_its_own_randomness():
    assert len({point for _ in range(2) for point in words(make_ballot(CONTEXT, voter_id(1), 0, bytes(60)))}) == 16


def test_a_reencrypted_copy_with_an_adjusted_response_is_refused():
    """It would pass if the challenge did not cover the ciphertexts."""
    voter = voter_id(1)
    ballot = make_ballot(CONTEXT, voter, 0, bytes(60))
    row = ballot[:128]
    challenge = schnorr._challenge(_statement(CONTEXT, voter, 0, row), list(words(row, 0, 2)), ballot[128:192])
    copy = put(shifted(shifted(ballot, 0), 1, CONTEXT.key), 6, group.scalar_add(word(ballot, 6), challenge))
    assert multiply(word(copy, 6)) == add(word(copy, 4), multiply(challenge, word(copy, 0)))
    assert fault_of(check_ballot, CONTEXT, voter, 0, copy) == "BallotProof"


@pytest.mark.parametrize(("size", "width"), [(0, 1), (1, 1), (2, 3), (9, 1)])
def test_an_honest_shuffle_passes_and_shares_no_point_with_its_input(size, width):
    statement = statement_of(size, width)
    data = finish(make_shuffle(statement))
    assert len(data) == shuffle_bytes(width, size) and not fault_of(check_shuffle, statement, data)
    assert set(words(data)).isdisjoint(words(statement.rows))


def test_every_word_of_a_shuffle_is_checked():
    statement = statement_of(2, 2)
    data = finish(make_shuffle(statement))
    changed = [shifted(data, at) if at < 21 else put(data, at, ONE) for at in range(len(data) // 32)]
    assert {fault_of(check_shuffle, statement, forged) for forged in changed} == {"ShuffleProof"}


def test_a_commitment_to_something_other_than_a_permutation_is_refused():
    statement = statement_of(2, 1)
    doubled = finish(reencrypt(replace(statement, rows=statement.rows[:64] * 2)))
    forged = finish(prove_shuffle(statement, replace(doubled, order=[0, 0])))
    assert fault_of(check_shuffle, statement, put(forged, 5, BASE)) == "ShuffleProof"


def test_every_order_is_about_equally_likely():
    draw, statement = fixed_draw("orders"), statement_of(3, 1)
    orders = Counter(tuple(finish(reencrypt(statement, draw)).order) for _ in range(180))
    assert len(orders) == 6 and min(orders.values()) > 15


def test_every_word_of_the_shares_is_checked():
    points, secret = BASE + CONTEXT.key, random_scalar()
    data = finish(make_shares(b"", points, secret))
    changed = [shifted(data, 0), shifted(data, 1), put(data, 2, ZERO), put(data, 3, ZERO)]
    assert {fault_of(check_shares, b"", points, multiply(secret), forged) for forged in changed} == {"DecryptionProof"}


def test_no_step_grows_with_the_list(monkeypatch):
    calls, real = [], group.sodium.crypto_scalarmult_ed25519_noclamp
    monkeypatch.setattr(group.sodium, "crypto_scalarmult_ed25519_noclamp", lambda *x: calls.append(1) or real(*x))
    statement = statement_of(8, 4)
    data, shares = finish(make_shuffle(statement)), finish(make_shares(b"", statement.rows, ONE))
    for steps in (
        make_shuffle(statement),
        check_shuffle(statement, data),
        make_shares(b"", statement.rows, ONE),
        check_shares(b"", statement.rows, BASE, shares),
    ):
        calls.clear()
        for _ in steps:
            assert len(calls) <= 3
            calls.clear()


NOT_ON_THE_CURVE = (2).to_bytes(32, "little")
NOT_CANONICAL = b"\xee" + b"\xff" * 30 + b"\x7f"  # The identity, with y = p + 1.


def test_every_invalid_point_is_refused_as_such_wherever_it_stands():
    """The checks leave the validation of most points to their multiplication."""
    statement, points, secret = statement_of(2, 1), BASE + CONTEXT.key, random_scalar()
    shuffle, shares = finish(make_shuffle(statement)), finish(make_shares(b"", points, secret))
    faults = set()
    for data, count, check in (
        (shuffle, 15, partial(check_shuffle, statement)),
        (shares, 2, partial(check_shares, b"", points, multiply(secret))),
    ):
        for at in range(count):
            invalid = add(word(data, at), ORDER_8), ORDER_8, IDENTITY, NOT_ON_THE_CURVE, NOT_CANONICAL
            faults |= {fault_of(check, put(data, at, point)) for point in invalid}
    assert faults == {"InvalidPoint"}


@pytest.mark.parametrize(
    ("name", "stand_in", "reason"),
    [
        ("is_valid_point", lambda point: True, "CVE-2025-69277"),
        ("add", lambda left, right: multiply(ONE, left), "other generators"),
    ],
)
def test_an_unsound_libsodium_is_refused(monkeypatch, name, stand_in, reason):
    monkeypatch.setattr(group, name, stand_in)
    with pytest.raises(ImportError, match=reason):
        group.require_sound_library()
