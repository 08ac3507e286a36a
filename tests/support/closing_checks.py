"""Reports a check at the end of a shared fixture as a failure of its own.

pytest ends a shared fixture while it sets up the next test. An exception there would fail that test before it runs.
"""

import traceback
from contextlib import contextmanager

import pytest

KEY = "closing_failures"


@contextmanager
def closing_check(config, name):
    """Reports an exception in the block as the failed test `name`. A worker leaves that to the main process."""
    try:
        yield
    except Exception:
        failure = name, traceback.format_exc()
        if hasattr(config, "workeroutput"):
            config.workeroutput.setdefault(KEY, []).append(failure)
        else:
            _report(config, *failure)


@pytest.hookimpl(optionalhook=True)
def pytest_testnodedown(node):
    for failure in getattr(node, "workeroutput", {}).pop(KEY, ()):
        _report(node.config, *failure)


def _report(config, name, details):
    file = "tests/conftest.py"
    report = pytest.TestReport(f"{file}::{name}", (file, None, name), {}, "failed", details, "call")
    config.hook.pytest_runtest_logreport(report=report)
