"""Traps are bugs that other implementations had. Each has tests that fail without the guard against it."""

import importlib
import inspect
from pathlib import Path
from typing import Any, NamedTuple

import pytest

from tests.support.guards import Guard
from tests.support.scenario_guards import GUARDS, SCENARIOS

ROOT = Path(__file__).parents[2]


class Trap(NamedTuple):
    bug: str
    tests: list[str]
    """Files of tests, or how the names of its scenarios begin."""
    guarded_in: list[str]


TRAPS = {
    1: Trap("a vote is sent before it is stored", ["trap-01-*"], ["ledger/raft/core.py"]),
    2: Trap("a node steps down, forgets its vote, and votes twice in one term", ["trap-02-*"], ["ledger/raft/core.py"]),
    3: Trap("a restart forgets terms and votes", ["trap-03-*"], ["ledger/raft/core.py"]),
    4: Trap("an entry of an older term is committed by counting copies", ["trap-04-*"], ["ledger/raft/replication.py"]),
    5: Trap("a follower acknowledges more than was compared", ["trap-05-*"], ["ledger/raft/core.py"]),
    6: Trap("a late append deletes newer entries", ["trap-06-*"], ["ledger/raft/core.py"]),
    7: Trap(
        "an answer from an older term counts", ["trap-07-*"], ["ledger/raft/replication.py", "ledger/raft/core.py"]
    ),
    8: Trap(
        "the commit index falls, or covers unverified entries",
        ["trap-08-*"],
        ["ledger/raft/core.py", "ledger/raft/replication.py"],
    ),
    9: Trap(
        "a new leader answers reads before it has committed an entry", ["trap-09-*"], ["ledger/raft/replication.py"]
    ),
    10: Trap("old heartbeats confirm a new read", ["trap-10-*"], ["ledger/raft/replication.py"]),
    11: Trap(
        "an old write completes, and the entries that replaced it count as stored",
        ["trap-11-*"],
        ["ledger/raft/log.py", "ledger/raft/core.py"],
    ),
    12: Trap(
        "an entry counts, or is applied, before the node's own disk has it",
        ["trap-12-*"],
        ["ledger/raft/replication.py", "ledger/raft/core.py"],
    ),
    13: Trap(
        "an entry is applied twice",
        ["tests/ledger/store/test_one_node.py"],
        ["ledger/store/applier.py", "ledger/migrations/0003_applied_once.sql"],
    ),
    14: Trap("two memberships whose majorities do not overlap", ["trap-14-*"], ["ledger/raft/replication.py"]),
    15: Trap("a change of members is overwritten and stays in force", ["trap-15-*"], ["ledger/raft/log.py"]),
    16: Trap(
        "nodes that reach only some of the others depose every leader",
        ["trap-16-*"],
        ["ledger/raft/core.py", "ledger/raft/replication.py"],
    ),
    17: Trap("pre-votes that block elections", ["trap-17-*"], ["ledger/raft/core.py"]),
    18: Trap(
        "a command counts as recorded because its place is committed",
        ["trap-18-*"],
        ["ledger/raft/core.py", "ledger/commands/forward.py"],
    ),
    19: Trap(
        "a retry after a lost answer is carried out twice",
        ["trap-19-*"],
        ["ledger/raft/core.py", "ledger/commands/queue.py"],
    ),
    20: Trap(
        "the outcome of a COMMIT is unknown, the disk is full, or the session was ended",
        ["trap-20-*"],
        ["ledger/node.py"],
    ),
    21: Trap(
        "a node with an old copy of its database forgets what it promised",
        ["trap-21-*"],
        ["ledger/store/statefile.py", "ledger/store/table.py"],
    ),
    22: Trap(
        "two processes write to one database",
        ["trap-22-*", "tests/ledger/store/test_one_node.py"],
        [
            "ledger/store/takeover.py",
            "ledger/store/table.py",
            "ledger/migrations/0001_log.sql",
            "ledger/store/applier.py",
        ],
    ),
    23: Trap(
        "one bit of a stored entry flips",
        ["tests/ledger/store/test_one_node.py"],
        ["ledger/store/table.py", "ledger/store/applier.py", "ledger/node.py"],
    ),
    24: Trap(
        "nodes sign two different histories",
        ["tests/ledger/signing/test_cosign.py"],
        ["ledger/signing/cosign.py", "ledger/raft/core.py"],
    ),
    25: Trap(
        "a receipt is only half verified",
        ["tests/ledger/format/test_receipt.py", "tests/ledger/format/test_checkpoint.py"],
        ["ledger/format/checkpoint.py", "ledger/format/proof.py", "ledger/format/receipt.py"],
    ),
    26: Trap("a node votes for a log that a crash then loses", ["trap-26-*"], ["ledger/raft/core.py"]),
    27: Trap(
        "a slow follower never catches up", ["trap-27-*"], ["ledger/raft/progress.py", "ledger/raft/replication.py"]
    ),
    28: Trap("many small appends on their way make each one slow", ["trap-28-*"], ["ledger/raft/replication.py"]),
}
"""Comments in the code cite them by these numbers."""


def guards_of(tests: str) -> list[Guard]:
    """Of a file of tests, or of the scenarios whose names begin so."""
    if tests.endswith(".py"):
        module = importlib.import_module(tests.removesuffix(".py").replace("/", "."))
        marks = [mark for one in vars(module).values() for mark in getattr(one, "pytestmark", [])]
    else:
        marks = [one.mark for name, found in GUARDS.items() if name.startswith(tests[:-1]) for one in found]
    return [mark.args[0] for mark in marks if mark.name == "fails_without"]


def file_of(function: Any) -> str:
    found = inspect.getsourcefile(inspect.unwrap(function))
    assert found is not None
    return str(Path(found).resolve().relative_to(ROOT))


def test_every_scenario_of_a_trap_is_listed() -> None:
    named = {tests for trap in TRAPS.values() for tests in trap.tests}
    assert {f"{path.stem[:7]}-*" for path in SCENARIOS.glob("trap-*.txt")} <= named


@pytest.mark.parametrize("number", TRAPS)
def test_every_trap_has_tests_that_fail_without_its_guards(number: int) -> None:
    known = set(TRAPS[number].guarded_in)
    assert all((ROOT / file).is_file() for file in known)
    for named in TRAPS[number].tests:
        guards = guards_of(named)
        assert guards, named
        if named.startswith("trap"):
            assert {file_of(one.function) for one in guards if not isinstance(one.function, str)} <= known
            for path in SCENARIOS.glob(f"{named}.txt"):
                assert path.read_text().startswith(f"# Trap {number}"), path.name
