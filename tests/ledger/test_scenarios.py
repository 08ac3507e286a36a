"""Plays every scenario file: each stands for a bug that a real Raft implementation shipped, or for an ordinary flow.

Those about the log table are played on PostgreSQL. REWRITE_SCENARIOS=1 writes what the scenarios print into their
files; read the difference before keeping it.
"""

from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from tests.support.scenario import Scenario
from tests.support.scenario_guards import GUARDS, SCENARIOS
from tests.support.script import Script, compare
from tests.support.storage import GENESIS, Storage
from tests.support.stores import PostgresStore


def plays() -> Iterator[object]:
    """Every file with what it is played on, which some need a server for."""
    for path in sorted(SCENARIOS.glob("*.txt")):
        marks, name = GUARDS.get(path.stem, []), path.stem
        if "# Language: storage" not in path.read_text():
            yield pytest.param(path, lambda _: Scenario(), id=name, marks=marks)
        else:
            yield pytest.param(path, on_postgres, id=name, marks=[pytest.mark.cluster, *marks])


def on_postgres(request: pytest.FixtureRequest) -> Script:
    return Storage(PostgresStore(request.getfixturevalue("postgres"), GENESIS))


@pytest.mark.parametrize(("path", "make"), list(plays()))
def test_the_scenario_goes_as_written(
    path: Path, make: Callable[[pytest.FixtureRequest], Script], request: pytest.FixtureRequest
) -> None:
    assert not (difference := compare(path, make(request))), "\n".join(difference)


def test_every_guard_belongs_to_a_scenario() -> None:
    assert GUARDS.keys() <= {path.stem for path in SCENARIOS.glob("*.txt")}
