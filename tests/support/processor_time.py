"""`pytest --processor-time=N` lists the files that cost the most, with the servers and browsers that they use.

Elapsed time says little while several workers share the processors. A shared town's start counts for the first file
that uses it. A process that is killed together with its parent counts only until the last reading.
"""

import os
from collections import Counter, defaultdict
from contextlib import suppress

import pytest

LONG_PHASE_S = 1.0


def used_seconds() -> float:
    """The processor time of this process and its descendants, running or waited for. The fields are in proc(5)."""
    children = defaultdict(list)
    ticks = {}
    for pid in map(int, filter(str.isdigit, os.listdir("/proc"))):
        with suppress(OSError, IndexError), open(f"/proc/{pid}/stat", "rb", buffering=0) as stat:
            fields = stat.read().rpartition(b")")[2].split()
            children[int(fields[1])].append(pid)
            ticks[pid] = sum(map(int, fields[11:15]))
    family = [os.getpid()]
    for parent in family:
        family += children[parent]
    return sum(ticks[pid] for pid in family) / os.sysconf("SC_CLK_TCK")


class ProcessorTime:
    """Workers add their readings to their reports, and the main process sums them up."""

    def __init__(self, listed_files: int) -> None:
        self._listed_files = listed_files
        self._seconds = Counter()
        self._last_reading = 0.0
        self._is_last_of_file = False

    def pytest_collection_finish(self) -> None:
        self._last_reading = used_seconds()

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_protocol(self, item: pytest.Item, nextitem: pytest.Item | None) -> None:
        self._is_last_of_file = nextitem is None or nextitem.path != item.path

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_makereport(self):
        report = yield
        # A reading takes longer than most tests do.
        if self._is_last_of_file or report.duration > LONG_PHASE_S:
            reading = used_seconds()
            report.processor_s = max(0.0, reading - self._last_reading)
            self._last_reading = reading
        return report

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self._seconds[report.fspath] += getattr(report, "processor_s", 0.0)

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        terminalreporter.section(f"{self._seconds.total():.0f} processor seconds")
        for file, seconds in self._seconds.most_common(self._listed_files):
            terminalreporter.line(f"{seconds:7.1f} s  {file}")
