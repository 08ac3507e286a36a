"""The lock keeps two apart where it can, and never stops anybody where it cannot."""

import asyncio
import os
import signal
from unittest.mock import patch

import pytest
from redis.asyncio import Redis

from ballot.http.plumbing.lock import FAILURE_SHOWN_S, Mutex
from ballot.local.embedded import EmbeddedRedis
from ballot.redis_clients import REDIS_TIMEOUT_S, make_redis
from tests.support.services import refuses
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.cluster, pytest.mark.core]

HOLD_S = 3600.0


class Clock:
    """The lock's clock. It moves by `step_s` with each reading, and otherwise only when a test sets it."""

    now_s = step_s = 0.0

    def __call__(self) -> float:
        self.now_s += self.step_s
        return self.now_s


@pytest.fixture(autouse=True)
def clock(monkeypatch: pytest.MonkeyPatch) -> Clock:
    monkeypatch.setattr("ballot.http.plumbing.lock.monotonic", clock := Clock())
    return clock


async def passes(mutex: Mutex, name: str = "one", seconds: float = 0.0) -> None:
    async with mutex.hold(name):
        await asyncio.sleep(seconds)


async def test_two_blocks_of_one_name_run_one_after_the_other(redis: Redis) -> None:
    inside, most = 0, 0

    async def block(mutex: Mutex) -> None:
        nonlocal inside, most
        async with mutex.hold("one"):
            inside += 1
            most = max(most, inside)
            await asyncio.sleep(0.03)
            inside -= 1
        await mutex.close()

    await asyncio.gather(*(block(Mutex(redis, hold_s=HOLD_S)) for _ in range(5)))
    assert most == 1


async def test_a_lock_held_by_another_is_refused_by_name_after_a_while(redis: Redis, clock: Clock) -> None:
    mutex = Mutex(redis, wait_s=3, hold_s=HOLD_S)
    with pytest.raises(ZeroDivisionError):
        async with mutex.hold("one"):
            await passes(mutex, "two")
            clock.step_s = 1
            with refuses("VoteInProgress"):
                await passes(mutex)
            assert 3 <= clock.now_s <= 5, "it does not wait until the other's time is over"
            raise ZeroDivisionError
    await passes(mutex)  # Free again, also after an error.
    await mutex.close()


async def test_a_lock_that_runs_out_is_logged_and_no_error(redis: Redis, caplog: pytest.LogCaptureFixture) -> None:
    mutex, other = Mutex(redis, hold_s=0.1), Mutex(redis, wait_s=0.1)
    async with mutex.hold("one"):
        await asyncio.sleep(0.2)
        await passes(other)
        await other.close()
    await mutex.close()
    assert "a lock ended too early" in caplog.text


async def test_without_redis_the_block_goes_on_and_says_so(no_redis: Redis, caplog: pytest.LogCaptureFixture) -> None:
    mutex = Mutex(no_redis)
    for _ in range(100):
        await passes(mutex)
    assert mutex.state() == {"enabled": True, "failing": True}
    assert len([line for line in caplog.messages if line == "lock not taken"]) == 1


async def test_a_failure_is_no_longer_shown_after_a_while(no_redis: Redis, clock: Clock) -> None:
    mutex = Mutex(no_redis, rest_s=0.0)
    await passes(mutex)
    assert mutex.state()["failing"]
    clock.now_s += FAILURE_SHOWN_S
    assert not mutex.state()["failing"]


async def finds_redis(mutex: Mutex, clock: Clock) -> None:
    """Each try has its own name, because one that timed out may have left its lock behind."""
    async with asyncio.timeout(PATIENCE_S):
        await passes(mutex, f"try {clock.now_s}")
        while mutex.state()["failing"]:
            await asyncio.sleep(0.1)
            clock.now_s += 1
            await passes(mutex, f"try {clock.now_s}")
    await mutex.close()


async def test_a_redis_that_hangs_costs_one_wait_and_is_found_again(redis_server: EmbeddedRedis, clock: Clock) -> None:
    """Not one for every vote, which fifty of them would take fifteen seconds for."""
    async with make_redis(redis_server.url, REDIS_TIMEOUT_S) as redis:
        mutex = Mutex(redis, rest_s=0.5)
        await finds_redis(mutex, clock)
        clock.now_s += 1
        os.kill(redis_server.pid, signal.SIGSTOP)
        try:
            with patch.object(redis, "execute_command", wraps=redis.execute_command) as sent:
                for number in range(50):
                    await passes(mutex, f"vote {number}")
        finally:
            os.kill(redis_server.pid, signal.SIGCONT)
        assert sent.call_count == 1 and mutex.state()["failing"]
        await finds_redis(mutex, clock)


async def test_locks_are_told_by_kind_and_node_and_never_by_name(redis: Redis) -> None:
    first, second = Mutex(redis, node=1, hold_s=HOLD_S), Mutex(redis, node=2, hold_s=HOLD_S)
    off = Mutex(redis, enabled=False)
    async with first.hold("cast:election:ballot"), second.hold("credential:election:voter"), off.hold("cast:other"):
        held = sorted(await first.held(10))
        assert [(kind, node) for kind, node, _ in held] == [("cast", 1), ("credential", 2)]
        assert all(0 < left <= 1000 * HOLD_S for _, _, left in held)
        assert len(await first.held(1)) == 1
    await first.close()
    await second.close()
    assert await first.held(10) == []


async def test_locks_asked_for_at_once_share_round_trips(redis: Redis) -> None:
    mutex, all_inside = Mutex(redis, hold_s=HOLD_S), asyncio.Barrier(50)

    async def calls() -> int:
        await passes(mutex, "warm")
        await mutex.close()
        return int((await redis.info("commandstats"))["cmdstat_evalsha"]["calls"])

    async def block(number: int) -> None:
        async with mutex.hold(f"vote {number}"):
            await all_inside.wait()

    before = await calls()
    await asyncio.gather(*map(block, range(50)))
    assert await calls() - before < 50, "two round trips a vote would be a hundred"
    assert await redis.keys("lock:*") == []
