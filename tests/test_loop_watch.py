"""What holds an event loop is named, and a loop that only has much to do, or waits, is not accused."""

import asyncio
import logging
import time
from collections.abc import Awaitable, Callable
from pathlib import Path
from typing import Any

import pytest
from cryptography.hazmat.primitives.serialization import load_pem_private_key

from ballot.ledger.format import rsa
from ballot.loop_watch import LoopWatch
from ballot.node.logs import JsonLines
from tests.support.held import accused, logged

LIMIT_S = 0.03


def held(caplog: pytest.LogCaptureFixture, work: Callable[[], Awaitable[object]]) -> list[Any]:
    """The log lines that a watch writes while `work` runs."""

    async def run() -> None:
        LoopWatch(LIMIT_S, threads=True).start()
        await asyncio.sleep(0.05)
        await work()
        await asyncio.sleep(0.05)

    with caplog.at_level(logging.WARNING, logger="ballot.loop"):
        asyncio.run(run())
    return list(caplog.records)


def compute(seconds: float) -> None:
    until = time.thread_time() + seconds
    while time.thread_time() < until:
        pass


def test_a_long_step_is_named_with_what_it_did(caplog: pytest.LogCaptureFixture) -> None:
    async def work() -> None:
        compute(0.5)

    (record,) = held(caplog, work)
    assert record.getMessage() == "a step held the event loop"
    assert record.ms >= 490 and "compute" in record.where


def test_a_thread_that_keeps_the_interpreter_is_named(caplog: pytest.LogCaptureFixture) -> None:
    pem = rsa.dump_private(rsa.generate(3072))

    def load_checked() -> None:
        for _ in range(3):
            load_pem_private_key(pem, None)

    records = held(caplog, lambda: asyncio.to_thread(load_checked))
    assert {record.getMessage() for record in records} == {"a thread held the interpreter"}
    assert any("load_checked" in record.where for record in records)


def test_many_short_steps_and_waiting_are_nothing(caplog: pytest.LogCaptureFixture) -> None:
    async def work() -> None:
        for _ in range(40):
            compute(0.005)
            await asyncio.sleep(0)
        await asyncio.sleep(0.1)
        time.sleep(0.1)  # noqa: ASYNC251 The loop stands still, but computes nothing: the machine could be to blame.

    assert held(caplog, work) == []


def test_short_steps_before_a_step_do_not_make_it_a_long_one(caplog: pytest.LogCaptureFixture) -> None:
    async def work() -> None:
        for _ in range(5):
            for _ in range(14):
                compute(0.002)
                await asyncio.sleep(0)
            compute(LIMIT_S - 0.007)
            await asyncio.sleep(0)

    assert held(caplog, work) == []


def told(ms: int = 90, waited_ms: int = 0, where: str = "tally.py:7 count < jobs.py:9 run") -> dict[str, Any]:
    return {"ms": ms, "waited_ms": waited_ms, "where": where}


def test_a_function_that_holds_a_loop_again_and_again_is_accused_and_no_slow_machine() -> None:
    assert len(accused([told(), told(where="tally.py:8 count < jobs.py:9 run"), told(70)])) == 3
    for innocent in (told(50), told(waited_ms=30), told(where="")):
        assert accused([innocent] * 5 + [told()] * 2 + [told(where="board.py:7 sort")]) == []


def test_what_a_node_logs_about_its_loop_is_found_by_the_tests_of_clusters(tmp_path: Path) -> None:
    with (tmp_path / "log").open("wb") as file:
        for name in ("ballot.loop", "ballot.node"):
            JsonLines(file).emit(logging.makeLogRecord({"name": name, "msg": "ballot.loop", "ms": 70}))
    assert [line["ms"] for line in logged([tmp_path / "log"], log="ballot.loop")] == [70]


def test_half_a_line_of_a_killed_process_hides_no_other(tmp_path: Path) -> None:
    half, whole = '{"at":"1","event":"role","le', '{"at":"2","event":"role"}\n'
    (tmp_path / "log").write_text(f"{half}a warning of Python\n{half}{whole}{whole}")
    assert [line["at"] for line in logged([tmp_path / "log"], event="role")] == ["2", "2"]
