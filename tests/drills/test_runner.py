"""Which nodes a drill asks, and on which it runs at all."""

import asyncio
from collections.abc import Sequence
from typing import Any, cast
from unittest.mock import AsyncMock

import pytest
import redis

from ballot.drills import runner
from ballot.drills.cluster import DrillCluster, Parts
from ballot.drills.mailbox import DrillMailbox
from ballot.drills.record import Failed, Recorder, expect
from ballot.drills.report import DrillResult
from ballot.drills.runner import Drills, NotNow
from ballot.ledger.client import LedgerClient
from ballot.ledger.status import NodeStatus
from tests.support.node_status import node_status
from tests.world.log import genesis, members

URLS = {1: "http://one.example", 2: "http://two.example", 4: "http://four.example"}


class Ledger:
    def __init__(self, **status: Any) -> None:
        self._status = node_status(**{"voters": [1, 2], "learners": [4]} | status)

    async def status(self) -> NodeStatus:
        return self._status


async def nothing_open() -> Sequence[str]:
    return []


async def asks_everybody(cluster: DrillCluster, record: Recorder) -> None:
    with record.step("who is asked") as step:
        step.saw = ", ".join(cluster.connections.urls)
        expect(list(cluster.parts.urls.values()) == cluster.connections.urls, "not the same")


def run(monkeypatch: pytest.MonkeyPatch, **status: Any) -> DrillResult:
    monkeypatch.setattr(runner, "DRILLS", {"vote": asks_everybody})
    parts = Parts(1, URLS, cast(LedgerClient, Ledger(**status)), cast(Any, None), genesis(members()), AsyncMock())
    return asyncio.run(Drills(parts, nothing_open).run("vote"))


def test_voters_and_learners_are_asked(monkeypatch: pytest.MonkeyPatch) -> None:
    assert [step.saw for step in run(monkeypatch).steps] == [", ".join(URLS.values())]


def test_a_node_that_was_removed_is_left_out_and_the_report_says_so(monkeypatch: pytest.MonkeyPatch) -> None:
    report = run(monkeypatch, voters=[1, 4], learners=[])
    assert report.passed
    assert [step.saw for step in report.steps] == ["node 2", "http://one.example, http://four.example"]


def test_a_node_that_is_no_member_runs_no_drill(monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(NotNow, match="no member of the cluster"):
        run(monkeypatch, member=False)


def test_a_drill_that_meets_a_wrong_answer_fails_and_says_so() -> None:
    record = Recorder("login")
    with pytest.raises(Failed), record.step("log in with a wrong password"):
        expect(False, "answered yes")
    report = record.report()
    assert (report.passed, [(step.ok, step.saw) for step in report.steps]) == (False, [(False, "answered yes")])


@pytest.mark.parametrize("error", [redis.TimeoutError("Timeout reading from socket"), redis.ConnectionError("Closed")])
def test_a_redis_that_is_slow_or_away_fails_the_step(error: redis.RedisError) -> None:
    class BrokenRedis:
        async def lpop(self, key: str) -> None:
            raise error

    record = Recorder("vote")
    with pytest.raises(Failed), record.step("confirm the code that was mailed"):
        asyncio.run(DrillMailbox(cast(Any, BrokenRedis())).code("voter@drill.invalid"))
    report = record.report()
    assert (report.passed, report.steps[0].saw) == (False, f"Redis failed: {error}")
