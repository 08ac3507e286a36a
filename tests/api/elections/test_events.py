"""Server-sent events: changes only, steps that are the same for all, and an end."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import pytest
from falcon.asgi import SSEvent
from falcon.testing import create_asgi_req

from ballot.http.plumbing import sse
from ballot.http.plumbing.sse import STOPPING, Changes, moments, until_error
from ballot.http.views.election_status import StatusEvent


def test_a_state_that_stays_is_told_once_and_a_silence_is_broken(monkeypatch: pytest.MonkeyPatch) -> None:
    changes = Changes()
    [first] = changes.told(7, status=StatusEvent("open"), keys=None)
    assert (first.event, first.event_id, first.data) == ("status", "7", b'{"status":"open"}')
    assert not list(changes.told(8, status=StatusEvent("open")))
    assert len(list(changes.told(9, status=StatusEvent("closed")))) == 1
    monkeypatch.setattr(sse, "HEARTBEAT_S", 0)
    [beat] = changes.told(10, status=StatusEvent("closed"))
    assert beat.comment and beat.data is None


async def test_all_listeners_look_at_the_same_moments(monkeypatch: pytest.MonkeyPatch) -> None:
    """However many connect, and whenever: what they see together is no finer than what one sees."""
    now = [0.0]

    @asynccontextmanager
    async def passes(seconds: float) -> AsyncIterator[None]:
        now[0] += seconds
        raise TimeoutError
        yield

    monkeypatch.setattr(sse, "time", lambda: now[0])
    monkeypatch.setattr("asyncio.timeout", passes)

    async def listen(began: float) -> list[float]:
        now[0] = began
        looked = moments(create_asgi_req())
        return [await anext(looked) for _ in range(4)]

    for began in (100.0, 100.25, 101.875):
        assert await listen(began) == [began, 102.0, 104.0, 106.0]


async def test_a_stream_ends_by_itself_and_with_its_worker(monkeypatch: pytest.MonkeyPatch) -> None:
    ending, stopping = create_asgi_req(), asyncio.Event()
    ending.scope["state"] = {STOPPING: stopping}
    stopping.set()
    assert len([moment async for moment in moments(ending)]) == 1
    monkeypatch.setattr(sse, "LASTS_S", 0)
    assert len([moment async for moment in moments(create_asgi_req())]) == 1


async def test_an_error_ends_a_stream(caplog: pytest.LogCaptureFixture) -> None:
    async def failing() -> AsyncIterator[SSEvent]:
        yield SSEvent(comment="on")
        raise ConnectionError("database gone")

    assert len([event async for event in until_error(failing())]) == 1
    assert "the stream of events ended" in caplog.text
