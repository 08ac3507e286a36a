"""Mailed codes, as far as no script in Redis decides. `test_logins.py` has the rest."""

from unittest.mock import AsyncMock, Mock

import msgspec
import pytest

from ballot.http.plumbing.limits import Limit
from ballot.http.signin.codes import Asked, Codes, Pending
from ballot.ledger.store.vault import Vault
from tests.support.services import refuses

PENDING = Pending("login", "voter@example.org", b"t" * 32)
ASKED = Asked(bytes(16), "123456", "key", b"body")


class Values:
    """Stands for a Redis with plain values, whose scripts all give `script`'s answer."""

    def __init__(self):
        self.values = {}
        self.lifetimes = {}
        self.script = AsyncMock(return_value=(bytes(16), b"6", 1))
        self.register_script = Mock(return_value=self.script)

    async def get(self, name):
        return self.values.get(name)

    async def set(self, name, value, ex, nx=False):
        if nx and name in self.values:
            return False
        self.values[name] = value
        self.lifetimes[name] = ex
        return True

    async def delete(self, name):
        self.values.pop(name, None)


@pytest.fixture
def store():
    return Values()


@pytest.fixture
def codes(store):
    return Codes(store, b"k" * 32, Vault(bytes(32)), 600, Limit(20, 3600))


async def test_a_challenge_has_sixteen_bytes(codes):
    openings = [await codes.open("login", PENDING), await codes.open_link(PENDING, 600)]
    assert [(len(opening.challenge), opening.mail) for opening in openings] == [(16, True)] * 2


def test_what_a_code_confirms_is_stored_as_nodes_of_the_last_release_read_it():
    fields = ["login", "voter@example.org", b"t" * 32, b"", b"", b"", 0]
    assert msgspec.msgpack.encode(PENDING) == msgspec.msgpack.encode(fields)


async def test_a_challenge_that_another_version_sealed_has_expired(codes, store):
    store.hmget = AsyncMock(return_value=[b"login", bytes(64), b"code", b"wrong"])
    store.script.return_value = (bytes(16), b"6", 1, 1000)
    with refuses("CodeExpired"):
        await codes.renew(bytes(16))


async def test_a_retry_with_its_key_gets_the_same_result_for_a_minute(codes, store):
    carry_out = AsyncMock(side_effect=[b"first", b"without a key", b"with another key"])
    assert [await codes.once(ASKED, carry_out) for _ in range(2)] == [b"first", b"first"]
    assert [store.lifetimes[name] for name in store.values] == [60]
    assert await codes.once(ASKED._replace(key=None), carry_out) == b"without a key"
    assert await codes.once(ASKED._replace(key="other"), carry_out) == b"with another key"
    with refuses("IdempotencyKeyReused"):
        await codes.once(ASKED._replace(body=b"other"), carry_out)


async def test_a_retry_is_put_off_while_the_first_attempt_runs_but_for_twenty_seconds_at_most(codes, store):
    with refuses("Unavailable"):
        await codes.once(ASKED, lambda: codes.once(ASKED, AsyncMock(return_value=b"second")))
    assert list(store.lifetimes.values()) == [20]
