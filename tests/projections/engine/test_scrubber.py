"""When the scrub runs, and what it answers to those who ask for a pass."""

import asyncio
from contextlib import asynccontextmanager
from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest
from psycopg import errors

from ballot.ledger.errors import Unavailable
from ballot.ledger.status import ScrubStatus
from ballot.projections.engine.scrub import scrubber
from ballot.projections.engine.scrub.outcome import ScrubOutcome
from ballot.projections.engine.scrub.postponing import ScrubPostponed
from ballot.projections.engine.scrub.process import ScrubTarget
from ballot.projections.engine.upkeep import prepare_tables
from tests.support.stores import VAULT
from tests.support.waiting import beside, until

pytestmark = pytest.mark.cluster


@asynccontextmanager
async def scrubbing(dsn, monkeypatch, **constants):
    await prepare_tables(dsn, VAULT)
    for name, value in constants.items():
        monkeypatch.setattr(scrubber, name, value)
    tasks = []
    node = SimpleNamespace(
        parts=AsyncMock(find_withheld=AsyncMock(return_value=0)),
        repairs=AsyncMock(),
        alerts={},
        answers={},
        spawn=tasks.append,
        rejoin=SimpleNamespace(done=asyncio.Event()),
    )
    node.rejoin.done.set()
    subject = scrubber.Scrubber(node, ScrubTarget(dsn, b"", ""), ScrubStatus())
    subject.start()
    async with beside(*tasks):
        yield subject


async def test_passes_follow_each_other_unasked(dsn, monkeypatch):
    scan = AsyncMock(return_value=ScrubOutcome(7))
    async with scrubbing(
        dsn, monkeypatch, scan_and_reindex=scan, FIRST_REST_S=0, MIN_REST_S=0, REST_FACTOR=1
    ) as subject:
        await until(lambda: scan.await_count > 1)
        assert subject.status().index == 7


async def test_a_pass_that_began_before_a_request_does_not_answer_it(dsn, monkeypatch):
    outcomes = asyncio.Queue()

    async def next_outcome(target):
        return await outcomes.get()

    scan = AsyncMock(side_effect=next_outcome)
    async with scrubbing(dsn, monkeypatch, scan_and_reindex=scan, FIRST_REST_S=0) as subject:
        await until(lambda: scan.await_count == 1)
        ticket = await subject.answer(None)
        outcomes.put_nowait(ScrubOutcome(1))
        await until(lambda: scan.await_count == 2)
        assert await subject.answer(ticket) == ticket
        outcomes.put_nowait(ScrubOutcome(2))
        await until(lambda: subject.status().index == 2)
        assert (await subject.answer(ticket))["index"] == 2


async def test_a_pass_without_a_result_is_not_clean_and_raises_the_alarm_in_the_end(dsn, monkeypatch):
    scan = AsyncMock(side_effect=ScrubPostponed("no room"))
    async with scrubbing(dsn, monkeypatch, scan_and_reindex=scan, RETRIES_S=(0,), OVERDUE_S=0) as subject:
        ticket = await subject.answer(None)
        await until(lambda: "no room" in subject.alert())
        with pytest.raises(Unavailable, match="no room"):
            await subject.answer(ticket)
        assert subject.status().clean_at is None


async def test_a_finding_raises_the_alarm_at_once_even_if_it_cannot_be_stored(dsn, monkeypatch):
    scan = AsyncMock(return_value=ScrubOutcome(failure="no access"))
    store = AsyncMock(side_effect=errors.IoError())
    async with scrubbing(dsn, monkeypatch, scan_and_reindex=scan, store_outcome=store, FIRST_REST_S=0) as subject:
        await until(lambda: "no access" in subject.alert())
