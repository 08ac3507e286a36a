"""Long work leaves the event loop to others now and then."""

import asyncio
from collections.abc import Sequence

import pytest

from ballot.ledger import turns
from tests.support.waiting import PATIENCE_S


@pytest.mark.parametrize(("turn_s", "order"), [(0, [1, "other", 2]), (3600, [1, 2])])
async def test_others_come_first_when_a_turn_is_over(
    monkeypatch: pytest.MonkeyPatch, turn_s: float, order: list[object]
) -> None:
    monkeypatch.setattr(turns, "TURN_S", turn_s)
    done: list[object] = []
    asyncio.get_running_loop().call_soon(done.append, "other")
    assert await turns.in_turns(done.append, [1, 2]) == [None, None]
    assert done == order


async def test_many_tasks_share_one_turn(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(turns, "TURN_S", 0)
    done: list[object] = []

    async def work(number: int) -> None:
        await turns.take_turn()
        done.append(number)
        asyncio.get_running_loop().call_soon(done.append, "other")

    await asyncio.gather(*map(work, range(3)))
    assert done == [0, "other", 1, "other", 2, "other"]


async def test_long_work_does_not_keep_later_work_waiting(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(turns, "TURN_S", 0)
    done: list[str] = []
    await asyncio.gather(turns.in_turns(done.append, "aaaaa"), turns.in_turns(done.append, "bb"))
    assert "".join(done) == "aababaa"


async def test_who_gives_up_waiting_leaves_the_queue(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(turns, "TURN_S", 0)
    first, leaving, last = (asyncio.create_task(turns.take_turn()) for _ in range(3))
    await asyncio.sleep(0)
    assert leaving.cancel()
    await asyncio.wait_for(asyncio.gather(first, last), PATIENCE_S)


@pytest.mark.parametrize("leaving", [(), (1, 2, 3), (2, 3, 4), (4, 9), range(1, 9)])
async def test_a_long_queue_keeps_its_order_whoever_leaves_it(
    monkeypatch: pytest.MonkeyPatch, leaving: Sequence[int]
) -> None:
    monkeypatch.setattr(turns, "TURN_S", 0)
    monkeypatch.setattr(turns, "MAX_AWAKE", 2)
    done: list[int] = []
    tasks = [asyncio.create_task(turns.in_turns(done.append, [number])) for number in range(10)]
    await asyncio.sleep(0)
    for number in leaving:
        assert tasks[number].cancel()
    await asyncio.wait_for(asyncio.wait(tasks), PATIENCE_S)
    assert done == [number for number in range(10) if number not in leaving]
