"""The app's connections: what was away is found again soon, however long it was away."""

import asyncio
from contextlib import suppress
from pathlib import Path

import pytest
from psycopg_pool import PoolTimeout
from psycopg_pool.base import AttemptWithBackoff

from ballot.http import deps
from tests.support.waiting import PATIENCE_S, beside

FASTER = 20


async def test_a_database_that_is_away_is_tried_about_every_second_and_not_ever_more_rarely(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Two at a time, twenty tries take some ten seconds. Twice as long after each, they would take eight minutes."""
    monkeypatch.setattr(AttemptWithBackoff, "INITIAL_DELAY", AttemptWithBackoff.INITIAL_DELAY / FASTER)
    monkeypatch.setattr(deps, "RECONNECT_S", deps.RECONNECT_S / FASTER)
    tries, delays, update_delay = asyncio.Semaphore(0), [], AttemptWithBackoff.update_delay

    def record_delay(attempt: AttemptWithBackoff, now: float) -> None:
        update_delay(attempt, now)
        delays.append(attempt.delay * FASTER)

    monkeypatch.setattr(AttemptWithBackoff, "update_delay", record_delay)

    def turn_away(_: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        tries.release()
        writer.close()

    async def ask(pool: deps.Pool) -> None:
        while True:
            with suppress(PoolTimeout):
                async with pool.connection(timeout=0.2 / FASTER):
                    pass

    async with (
        await asyncio.start_unix_server(turn_away, tmp_path / ".s.PGSQL.5432"),
        deps.make_pool(f"host={tmp_path} port=5432 connect_timeout=5") as pool,
        beside(ask(pool)),
        asyncio.timeout(PATIENCE_S),
    ):
        for _ in range(20):
            await tries.acquire()
    assert 0 < max(delays) < 3
