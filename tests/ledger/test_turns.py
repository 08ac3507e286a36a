"""Long work leaves the event loop to others now and then."""

import asyncio

import pytest

from ballot.ledger import turns


@pytest.mark.parametrize(("turn_s", "order"), [(0, [1, "other", 2]), (3600, [1, 2])])
async def test_others_come_first_when_a_turn_is_over(
    monkeypatch: pytest.MonkeyPatch, turn_s: float, order: list[object]
) -> None:
    monkeypatch.setattr(turns, "TURN_S", turn_s)
    done: list[object] = []
    asyncio.get_running_loop().call_soon(done.append, "other")
    assert await turns.in_turns(done.append, [1, 2]) == [None, None]
    assert done == order
