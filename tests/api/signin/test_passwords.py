"""Passwords: whole, salted, and as slow for nobody as for somebody."""

from time import process_time

import pytest

from ballot.http.deps import HttpSettings
from ballot.http.plumbing.problems import Refused
from ballot.http.signin.passwords import Passwords, _common, check_strength, prehash

PASSWORD = "correct horse"  # noqa: S105
QUICK = 4


async def test_a_password_checks_against_its_own_hash_only() -> None:
    passwords = Passwords(QUICK)
    stored, again = await passwords.hash(prehash(PASSWORD), ""), await passwords.hash(prehash(PASSWORD), "")
    assert stored != again and stored.startswith(b"$2b$%02d$" % QUICK)
    said = [await passwords.check(guess, stored, "") for guess in (PASSWORD, "correct horsf", "")]
    assert said == [True, False, False]
    assert HttpSettings(node=1, issuer="ballot.test").bcrypt_cost == 12


def test_a_password_counts_whole_and_in_either_spelling_of_its_letters() -> None:
    """bcrypt itself reads 72 bytes, and ends at a zero byte."""
    for one, other in (("x" * 100 + "a", "x" * 100 + "b"), ("a\0b", "a\0c")):
        assert prehash(one) != prehash(other) and len(prehash(one)) <= 72 and b"\0" not in prehash(one)
    assert prehash("caf\u00e9") == prehash("cafe\u0301")


async def test_nobody_has_no_password_and_it_takes_as_long_to_say_so() -> None:
    """In time of the processor, and the least of several: others on this machine must not be what is measured."""

    async def cost(passwords: Passwords, stored: bytes | None) -> float:
        began = process_time()
        assert not await passwords.check("wrong password", stored, "")
        return process_time() - began

    passwords = Passwords(9)
    stored = await passwords.hash(prehash(PASSWORD), "")
    pairs = [(await cost(passwords, stored), await cost(passwords, None)) for _ in range(5)]
    known, unknown = min(known for known, _ in pairs), min(unknown for _, unknown in pairs)
    assert 0.2 < unknown / known < 5


WEAK = {
    "nothing": "",
    "too short": "seven77",
    "too long": "correct horse" + "x" * 1012,
    "common": "password1",
    "common in capitals": "PassWord1",
    "common, a row of keys": "1qaz2wsx",
    "one character": "aaaaaaaa",
    "one character, in two sizes": "aAaAaAaAaAaA",
    "two in turn": "kqkqkqkqkqkq",
    "three in turn, broken off": "x7!x7!x7!x",
    "counting up": "abcdefghij",
    "counting down": "zyxwvuts",
    "counting twice": "abcdef234567",
    "pairs that count": "hhiijjkkllmm",
    "the address": "ada.lovelace@example.org",
    "the name and a year": "Ada.Lovelace1815",
    "our own name": "BallotLedger!",
    "what it is for": "election-2026",
}
FINE = [
    "correct horse",
    "a7%kQz!8",
    "p\u00e4ssw\u00f6rter und mehr",
    "\U0001f40e\U0001f50b\U0001f4ce\u2702" * 2,
    "\u4e00\u4e8c\u4e09\u56db\u4e94\u516d\u4e03\u516b",
    "abcdefgh k7Q",
    "banana split",
    "y" * 500 + "correct horse",
]


@pytest.mark.parametrize("password", WEAK.values(), ids=WEAK.keys())
def test_a_weak_password_is_refused(password: str) -> None:
    with pytest.raises(Refused) as caught:
        check_strength(password, "ada.lovelace@example.org")
    assert caught.value.refusal == "WeakPassword"
    assert not password or password not in caught.value.detail


@pytest.mark.parametrize("password", FINE, ids=len)
def test_any_other_password_is_taken_whatever_it_is_made_of(password: str) -> None:
    check_strength(password, "ada.lovelace@example.org")


def test_thousands_of_common_passwords_are_known() -> None:
    """At least the 3,000 most frequent that are long enough."""
    assert len(_common()) > 3000
    assert all(len(word) >= 8 and word == word.casefold() for word in _common())
