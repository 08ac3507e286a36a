"""The scrub reads a log's rows, and reports the first that is not as it was written."""

import pytest

from ballot.ledger.store.damage import LogDamaged
from ballot.ledger.store.vault import Vault
from ballot.projections.engine.scrub import walk
from tests.world.log import chain, notes

VAULT = Vault(bytes(32))
ENTRIES = chain(notes("abcd"))


class LogTables:
    """Stands for the connection to a database with these entries."""

    def __init__(self, entries=ENTRIES):
        self.rows = {one.index: [one.index, one.term, one.kind, one.header, one.public, None] for one in entries}
        self.checkpoints = {}

    async def select(self, query, values):
        if "ledger_checkpoint" in query:
            return [(size, note) for size, note in self.checkpoints.items() if values[0] <= size <= values[1]]
        return [tuple(row) for index, row in self.rows.items() if values["first"] <= index <= values["last"]]

    async def batches(self, last=ENTRIES[-1].index):
        return [batch async for batch in walk.LogWalk(self, VAULT).batches(last)]


@pytest.fixture(autouse=True)
def no_database(monkeypatch):
    monkeypatch.setattr(walk, "select", LogTables.select)


@pytest.mark.parametrize(("column", "value"), [(1, 0), (1, 2), (2, "Other")], ids=["lower term", "higher term", "kind"])
async def test_a_row_whose_term_or_kind_alone_was_changed_is_reported(column, value):
    tables = LogTables()
    assert await tables.batches() == [ENTRIES]
    tables.rows[3][column] = value
    with pytest.raises(LogDamaged, match=r"entry 3\b.*its row contradicts its header"):
        await tables.batches()
