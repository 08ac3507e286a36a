"""Redis over TCP and with uvloop, as in a cluster. A Unix socket or asyncio's own loop would hide these faults."""

import asyncio
import re
import ssl
from contextlib import suppress
from unittest.mock import Mock

import pytest
import uvloop
from redis.exceptions import RedisError

from ballot.redis_clients import make_redis
from tests.support.source_tree import product_code
from tests.support.tcp_relay import TcpRelay
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.cluster


@pytest.fixture
def relay(redis_server):
    with TcpRelay(redis_server.url.removeprefix("unix://")) as relay:
        yield relay


async def end_idle_connections(relay, fault):
    """Ends the connections, and lets the client's loop poll its sockets, as it does while it is idle."""
    fault(relay)
    await asyncio.sleep(0.05)


@pytest.mark.parametrize("fault", [TcpRelay.reset, TcpRelay.close])
def test_idle_connections_that_were_ended_fail_no_command(relay, fault):
    async def ping_before_and_after():
        async with make_redis(f"redis://127.0.0.1:{relay.port}", PATIENCE_S) as redis:
            await asyncio.gather(*(redis.ping() for _ in range(4)))
            await end_idle_connections(relay, fault)
            return await asyncio.gather(*(redis.ping() for _ in range(4)))

    assert uvloop.run(ping_before_and_after()) == [True] * 4


@pytest.mark.parametrize("turns", range(4))
def test_a_reset_at_any_moment_of_a_command_is_an_error_of_redis_and_the_next_one_works(relay, turns):
    async def reset_meanwhile():
        async with make_redis(f"redis://127.0.0.1:{relay.port}", PATIENCE_S) as redis:
            await redis.ping()
            waiting = asyncio.create_task(redis.blpop(["nothing"], 0.01))
            for _ in range(turns):
                await asyncio.sleep(0)
            relay.reset()
            with suppress(RedisError):
                await waiting
            await end_idle_connections(relay, TcpRelay.reset)
            return await redis.ping()

    assert uvloop.run(reset_meanwhile())


async def test_all_tls_connections_of_a_client_load_the_certificates_once(relay, monkeypatch):
    monkeypatch.setattr(ssl, "create_default_context", Mock(wraps=ssl.create_default_context))
    relay.is_refusing = True
    async with make_redis(f"rediss://127.0.0.1:{relay.port}", PATIENCE_S) as redis:
        errors = await asyncio.gather(*(redis.ping() for _ in range(4)), return_exceptions=True)
    assert all(isinstance(error, RedisError) for error in errors)
    assert ssl.create_default_context.call_count == 1


def test_no_other_module_makes_a_client():
    making = [path.name for path in product_code() if re.search(r"Redis\.from_|\bRedis\(", path.read_text())]
    assert making == ["redis_clients.py"]
