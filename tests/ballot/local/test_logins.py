"""Logins outlast the end of a host's Redis, and those that were ended stay so."""

import os
import signal
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path

import pytest
from redis.asyncio import Redis

from ballot.http.plumbing.problems import Refused
from ballot.http.signin.tokens import RefreshTokens, login_of
from ballot.local.logins import LoginRedis

pytestmark = pytest.mark.cluster

ANN, BOB = b"a" * 16, b"b" * 16


@asynccontextmanager
async def until_killed(home: Path) -> AsyncIterator[RefreshTokens]:
    server = LoginRedis(home)
    server.start()
    try:
        async with Redis.from_url(server.url) as redis:
            yield RefreshTokens(redis, 3600)
    finally:
        os.kill(server.pid, signal.SIGKILL)
        server.stop()


async def test_logins_outlast_a_crash_and_ended_ones_stay_ended(tmp_path: Path) -> None:
    async with until_killed(tmp_path / "logins") as tokens:
        _, kept = await tokens.rotate(await tokens.issue(ANN))
        ended = [await tokens.issue(ANN), await tokens.issue(BOB)]
        await tokens.revoke(ended[0])
        await tokens.revoke_all(BOB)
    async with until_killed(tmp_path / "logins") as tokens:
        assert (await tokens.rotate(kept))[0].user == ANN
        for token, user in zip(ended, (ANN, BOB), strict=True):
            assert await tokens.was_ended(login_of(token), user)
            with pytest.raises(Refused, match="wrong or too old"):
                await tokens.rotate(token)


async def test_a_damaged_file_ends_the_logins_and_not_the_host(tmp_path: Path) -> None:
    async with until_killed(tmp_path / "logins") as tokens:
        token = await tokens.issue(ANN)
    for file in (tmp_path / "logins").rglob("*.aof"):
        file.write_bytes(b"*2\r\nnonsense" + file.read_bytes())
    async with until_killed(tmp_path / "logins") as tokens:
        assert not await tokens.is_login(ANN, token)
        assert await tokens.is_login(ANN, await tokens.issue(ANN))
