"""What holds an event loop is named, and a loop that only has much to do, or waits, is not accused."""

import asyncio
import logging
import threading
import time
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from ballot import loop_watch
from ballot.loop_watch import LoopWatch
from ballot.node.logs import JsonLines
from tests.support.held import accused, logged
from tests.support.waiting import PATIENCE_S

LIMIT_S = 0.03


class Machine:
    """The clocks and the event loop that a watch sees. Time passes, and the watch's thread wakes, only in `spend`."""

    def __init__(self):
        self.now_s = self.loop_s = self.others_s = self.delay_s = 0.0
        self._asleep, self._woken = threading.Semaphore(0), threading.Semaphore(0)

    def monotonic(self):
        return self.now_s

    def process_time(self):
        return self.loop_s + self.others_s

    def pthread_getcpuclockid(self, thread):
        return 0

    def clock_gettime(self, clock):
        return self.loop_s

    def sleep(self, seconds):
        self._wakes_at = self.now_s + seconds
        self._asleep.release()
        self._woken.acquire()

    def call_later(self, seconds, callback):
        self._timer = self.now_s + seconds, callback

    def wait_for_the_watch(self):
        assert self._asleep.acquire(timeout=PATIENCE_S)

    def spend(self, seconds, on=""):
        """One step of the loop, during which `on` has the processor: "loop", "thread", "stranger" or nobody."""
        self.now_s += seconds
        self.loop_s += seconds * (on == "loop")
        self.others_s += seconds * (on in ("thread", "stranger"))
        self.delay_s += seconds * (on == "stranger")
        if self.now_s >= self._wakes_at:
            self._woken.release()
            self.wait_for_the_watch()
        due_s, callback = self._timer
        if self.now_s >= due_s:
            callback()


@pytest.fixture
def machine(monkeypatch):
    machine = Machine()
    monkeypatch.setattr(loop_watch, "time", machine)
    monkeypatch.setattr(loop_watch, "asyncio", SimpleNamespace(get_running_loop=lambda: machine))
    monkeypatch.setattr(loop_watch, "_delay_s", lambda schedstat: machine.delay_s)
    LoopWatch(LIMIT_S, threads=True).start()
    machine.wait_for_the_watch()
    return machine


def test_a_long_step_is_named_with_what_it_did(machine, caplog):
    machine.spend(0.5, on="loop")
    (record,) = caplog.records
    assert (record.getMessage(), record.ms, record.waited_ms) == ("a step held the event loop", 500, 0)
    assert "test_a_long_step" in record.where


def test_a_thread_that_keeps_the_interpreter_is_named(machine, caplog):
    started, done = threading.Event(), threading.Event()

    def keep_the_interpreter():
        started.set()
        done.wait()

    threading.Thread(target=keep_the_interpreter, daemon=True).start()
    started.wait()
    machine.spend(0.5, on="thread")
    done.set()
    (record,) = caplog.records
    assert record.getMessage() == "a thread held the interpreter" and "keep_the_interpreter" in record.where


def test_many_short_steps_waiting_and_a_busy_machine_are_nothing(machine, caplog):
    for _ in range(40):
        machine.spend(0.005, on="loop")
    machine.spend(0.5)
    machine.spend(0.5, on="stranger")
    assert caplog.records == []


def test_short_steps_before_a_step_do_not_make_it_a_long_one(machine, caplog):
    for short_steps in range(10, 20):
        for _ in range(short_steps):
            machine.spend(0.002, on="loop")
        machine.spend(LIMIT_S - 0.007, on="loop")
    assert caplog.records == []


async def test_the_real_clocks_show_a_long_step(caplog):
    LoopWatch(LIMIT_S, threads=False).start()
    end_s = time.thread_time() + 2 * LIMIT_S
    while time.thread_time() < end_s:
        pass
    await asyncio.sleep(LIMIT_S)  # The watch's timer is due before this one.
    assert caplog.records[0].ms >= 2000 * LIMIT_S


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
