"""When a pass of the scrub may run, and how it sums up what its parts find. Those and the database are stand-ins."""

from pathlib import Path
from types import SimpleNamespace
from unittest.mock import AsyncMock, MagicMock, Mock

import pytest
from psycopg import errors

from ballot.ledger.store.damage import LogDamaged
from ballot.projections.engine.scrub import scan
from ballot.projections.engine.scrub.outcome import ScrubOutcome

MB = 1 << 20


@pytest.fixture
def world(monkeypatch):
    """A database of this version, with 18 MB of tables and just enough room beside them."""
    answers = {"schema_migration": [2], "relation_size": [8 * MB, 10 * MB], "advisory_lock": [True]}
    answers |= {"current_schema": ["real"], "ledger_applied": [7]}
    walk = MagicMock(tree=Mock(size=7))
    scratch = AsyncMock(**{"lost_parts.return_value": []})
    comparison = AsyncMock(**{"differing_tables.return_value": [], "unprovable_tables.return_value": ["accounts"]})
    comparison.notices_canary.return_value = True
    disk = SimpleNamespace(free=100 * MB)
    connection = MagicMock(execute=AsyncMock())
    connection.__aenter__.return_value = connection

    async def column(connection, query, values=()):
        return next(answer for word, answer in answers.items() if word in query)

    monkeypatch.setattr(scan, "AsyncConnection", Mock(connect=AsyncMock(return_value=connection)))
    monkeypatch.setattr(scan, "column", column)
    monkeypatch.setattr(scan, "migrations", lambda: ["first", "second"])
    monkeypatch.setattr(scan, "shutil", Mock(disk_usage=lambda path: disk))
    monkeypatch.setattr(scan.RelationCheck, "damages", AsyncMock(return_value=[]))
    for name, part in {"LogWalk": walk, "ScratchTables": scratch, "TableComparison": comparison}.items():
        monkeypatch.setattr(scan, name, Mock(return_value=part))
    return SimpleNamespace(answers=answers, walk=walk, scratch=scratch, comparison=comparison, disk=disk)


async def one_pass():
    return await scan.scan("dbname=none", None, Path())


async def test_a_pass_needs_room_for_the_tables_twice_and_some_to_spare(world):
    assert await one_pass() == ScrubOutcome(7, canary=True)
    world.disk.free -= 1
    with pytest.raises(scan.ScrubPostponed, match="it needs 100 MB"):
        await one_pass()


@pytest.mark.parametrize(
    ("query", "answer", "reason"),
    [
        ("schema_migration", 1, "another version"),
        ("schema_migration", 3, "another version"),
        ("advisory_lock", False, "gave way"),
    ],
)
async def test_a_pass_waits_for_an_upgrade_or_a_rebuild(world, query, answer, reason):
    world.answers[query] = [answer]
    with pytest.raises(scan.ScrubPostponed, match=reason):
        await one_pass()


async def test_a_pass_whose_session_is_ended_has_given_way(world):
    world.scratch.create.side_effect = errors.AdminShutdown()
    with pytest.raises(scan.ScrubPostponed, match="gave way"):
        await one_pass()


@pytest.mark.parametrize(
    "error",
    [errors.DiskFull, errors.OutOfMemory, errors.DeadlockDetected, errors.LockNotAvailable, errors.QueryCanceled],
)
async def test_contention_and_lack_of_room_postpone_a_pass(world, error):
    world.walk.batches.side_effect = error("not now")
    with pytest.raises(scan.ScrubPostponed, match="not now"):
        await one_pass()


@pytest.mark.parametrize("error", [errors.IoError, errors.InternalError_, errors.UniqueViolation])
async def test_any_other_error_is_a_finding_that_blames_no_log_and_quotes_no_row(world, error):
    world.walk.batches.side_effect = error("odd\nKey (address)=(ada@example.org)")
    assert await one_pass() == ScrubOutcome(failure="odd")


@pytest.mark.parametrize("error", [LogDamaged, errors.UndefinedTable])
async def test_a_damaged_log_is_the_outcome_of_the_pass(world, error):
    world.walk.batches.side_effect = error("torn")
    outcome = await one_pass()
    assert "torn" in outcome.log_damage
    assert not outcome.canary, "no table was compared"


@pytest.mark.parametrize("lost_parts", [[], [5]])
async def test_a_table_that_differs_is_wrong_unless_that_proves_nothing(world, lost_parts):
    world.scratch.lost_parts.return_value = lost_parts
    world.comparison.differing_tables.return_value = ["accounts", "roll"]
    assert await one_pass() == ScrubOutcome(7, "", ["roll"], ["accounts"], lost_parts, canary=True)
    world.comparison.differing_tables.assert_awaited_once_with(with_private=not lost_parts)
