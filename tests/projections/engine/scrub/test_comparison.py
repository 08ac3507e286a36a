"""Which tables the scrub compares, and in which a difference proves damage. The database is a stand-in."""

from unittest.mock import AsyncMock, MagicMock

import pytest

from ballot.projections.engine.scrub import comparison
from ballot.projections.engine.scrub.comparison import PERSONAL_TABLES, SUM_QUERIES, TableComparison
from ballot.projections.engine.scrub.scratch import REPLAYED

EVERY_TABLE = [*REPLAYED, *SUM_QUERIES]


@pytest.fixture
def tables():
    return TableComparison(MagicMock(execute=AsyncMock()), "real")


async def test_tables_of_private_parts_are_compared_only_if_no_part_is_lost(tables, monkeypatch):
    monkeypatch.setattr(comparison, "select", AsyncMock(return_value=[(1, 2)]))
    assert await tables.differing_tables(with_private=True) == EVERY_TABLE
    public = await tables.differing_tables(with_private=False)
    assert "elections" in public
    assert "accounts" not in public


async def test_each_table_is_compared_with_its_replay_or_its_sums(tables, monkeypatch):
    select = AsyncMock(return_value=[])
    monkeypatch.setattr(comparison, "select", select)
    assert await tables.differing_tables(with_private=True) == []
    queries = dict(zip(EVERY_TABLE, (call.args[1] for call in select.await_args_list), strict=True))
    assert [name for name in queries if f"pg_temp.{name} " in queries[name]] == list(REPLAYED)
    assert [name for name in queries if "UnsignedBallot" in queries[name]] == ["skipped_entries"]
    assert {name for name in queries if "bare_entries" in queries[name]} == {"casts", "mail", "redacted_copies"}


@pytest.mark.parametrize(
    ("is_inherited", "has_erased", "unprovable"),
    [(False, False, ()), (False, True, PERSONAL_TABLES), (True, False, EVERY_TABLE)],
)
async def test_a_difference_proves_nothing_after_an_erasure_or_an_upgrade(
    tables, monkeypatch, is_inherited, has_erased, unprovable
):
    monkeypatch.setattr(comparison, "column", AsyncMock(side_effect=[[is_inherited], [has_erased]]))
    assert set(await tables.unprovable_tables()) == set(unprovable)
