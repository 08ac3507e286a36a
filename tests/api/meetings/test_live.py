"""Whom a meeting's watch tells what, and when its streams end."""

import asyncio
import json
from unittest.mock import AsyncMock, Mock

import pytest

from ballot.http.actions import meeting_stream as live
from ballot.http.plumbing.parse import B64
from ballot.http.plumbing.position import Position
from ballot.ledger.errors import Unavailable
from tests.support.waiting import PATIENCE_S

VOTE = B64(bytes(16))


@pytest.mark.parametrize(
    ("listeners", "seldom", "casts"), [(live.CROWD, True, 2), (live.CROWD + 1, False, 2), (live.CROWD + 1, True, 1)]
)
async def test_only_members_in_a_crowd_miss_a_turnout(listeners: int, seldom: bool, casts: int) -> None:
    watch, heard = live.Watch(Mock(), VOTE), []
    watch.listeners = listeners
    watch._tell({"time": live.TimeEvent(None)})

    async def listen() -> None:
        async for event in watch.events(seldom=seldom):
            heard.append(event.event)

    listening = asyncio.create_task(listen())
    turnouts = [{"turnout": live.CastEvent(VOTE, cast, issued=2)} for cast in (1, 2)]
    for states in ({}, *turnouts, {"agenda": live.AgendaEvent(1)}):
        watch._tell(states)
        await asyncio.sleep(0)
    listening.cancel()
    assert heard == ["time", *["turnout"] * casts, "agenda"]


async def test_a_crowd_hears_the_close_and_the_result_at_once_and_the_steps_between_with_other_news() -> None:
    watch, heard = live.Watch(Mock(), VOTE), []
    watch.listeners = live.CROWD + 1
    watch._tell({"time": live.TimeEvent(None)})

    async def listen() -> None:
        async for event in watch.events(seldom=True):
            if event.event == "vote":
                heard.append(tuple(json.loads(event.data)[name] for name in ("status", "keys_missing")))

    def vote(status: str, keys_missing: int = 0) -> live.States:
        return {"vote": live.VoteEvent(VOTE, "Accounts", status, 60, None, None, None, keys_missing, None, None)}

    listening = asyncio.create_task(listen())
    count = vote("published", 2), vote("published", 1), {"agenda": live.AgendaEvent(1)}, vote("published")
    for states in ({}, vote("open"), vote("closed"), *count, vote("tallied")):
        watch._tell(states)
        await asyncio.sleep(0)
    listening.cancel()
    assert heard == [("open", 0), ("closed", 0), ("published", 1), ("tallied", 0)]


async def test_streams_end_before_the_next_beat_when_the_ledger_process_is_gone(monkeypatch) -> None:
    monkeypatch.setattr(live, "time", lambda: live.BEAT_S)
    ledger = Mock(status=AsyncMock(side_effect=Unavailable), read_index=AsyncMock(side_effect=[0, Unavailable]))
    watch = live.Watch(Mock(position=Position(ledger), ask=AsyncMock()), VOTE)
    watch.listeners = 1
    monkeypatch.setattr(watch, "_read", AsyncMock())
    await asyncio.wait_for(watch.run(asyncio.Event()), PATIENCE_S)
    assert isinstance(watch._failure, Unavailable)
