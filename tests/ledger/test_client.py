"""The worker's line to its ledger process: a process that hangs is one that does not answer."""

import asyncio
from pathlib import Path
from typing import Any

import pytest

from ballot.ledger import client
from ballot.ledger.client import LedgerClient
from ballot.ledger.errors import Unavailable


async def test_a_process_that_hangs_is_not_waited_for_for_ever(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(client, "ANSWER_TIMEOUT_S", 0.01)

    async def ask() -> int:
        server = await asyncio.get_running_loop().create_unix_server(asyncio.Protocol, str(tmp_path / "socket"))
        asked = LedgerClient(tmp_path / "socket")
        try:
            with pytest.raises(Unavailable, match="outcome unknown"):
                await asked.status()
            return len(asked._asked)
        finally:
            asked.close()
            server.close()

    assert await ask() == 0


async def test_commands_of_one_moment_share_a_request_and_each_has_its_own_answer() -> None:
    requests = []

    class Answering(LedgerClient):
        async def call(self, method: str, argument: Any = None) -> Any:
            commands, receipt, *_ = argument
            requests.append((len(commands), receipt))
            return [[len(command)] if command else "no majority" for command in commands]

    ledger, large = Answering(Path()), bytes(client.MAX_BATCH_BYTES)
    asked = [*map(ledger.submit, (b"a", b"", b"abc", large)), ledger.submit(b"ab", receipt=True)]
    answers = await asyncio.gather(*asked, return_exceptions=True)
    assert [getattr(one, "index", type(one)) for one in answers] == [1, Unavailable, 3, len(large), 2]
    assert requests == [(3, False), (1, False), (1, True)]
