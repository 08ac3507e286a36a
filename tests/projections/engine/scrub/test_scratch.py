"""What the scrub notes of a batch that it replays. The database and the projection are stand-ins."""

from unittest.mock import AsyncMock, MagicMock, Mock

import pytest

from ballot.ledger.decision import NewEvent
from ballot.ledger.format.entry import parse
from ballot.projections.engine.scrub import scratch
from tests.world.log import chain

ENTRIES = chain([NewEvent(kind, b"\x80", b"secret") for kind in ("Second", "Third", "Fourth", "Fifth")])


@pytest.fixture
def check():
    return Mock()


@pytest.fixture
def tables(monkeypatch, check):
    async def column(connection, query, values):
        """The node has skipped entries 2 and 5, and had lost the private part of entry 1 before an upgrade."""
        return [index for index in (2, 5) if values[0] <= index <= values[1]] if "skipped_entries" in query else [1]

    runner = Mock(apply=AsyncMock(return_value=[]), view=Mock(signature_checks=[check]))
    monkeypatch.setattr(scratch, "ProjectionRunner", lambda vault: runner)
    monkeypatch.setattr(scratch, "AsyncRawCursor", MagicMock())
    monkeypatch.setattr(scratch, "column", column)
    monkeypatch.setattr(scratch, "expected_parts", AsyncMock(side_effect=lambda connection, indexes: indexes))
    return scratch.ScratchTables(Mock(), "real", None)


@pytest.mark.parametrize("batch", [ENTRIES, ENTRIES[1:]], ids=["from the genesis", "from a skipped entry"])
async def test_only_ballots_that_the_node_accepted_are_spared_their_signature_checks(tables, check, batch):
    await tables.apply(batch, [])
    assert [call.args[0].index for call in check.trust_entry.call_args_list] == [3, 4]


async def test_the_parts_that_the_node_should_have_and_lacks_are_lost(tables):
    for bare in ENTRIES[3:]:
        await tables.apply([parse(bare.header, bare.public)], [])
    assert await tables.lost_parts() == [1, 4, 5]
