"""The scrub reads a log's rows, and reports the first that is not as it was written."""

import pytest

from ballot.ledger.decision import NewEvent
from ballot.ledger.store.damage import LogDamaged
from ballot.ledger.store.vault import Vault
from ballot.projections.engine.scrub import walk
from tests.world.log import Log, chain, founded, notes

VAULT = Vault(bytes(32))
ENTRIES = chain(notes("abcd"))


class LogTables:
    """Stands for the connection to a database with these entries."""

    def __init__(self, entries=ENTRIES):
        self.rows = {
            entry.index: [entry.index, entry.term, entry.kind, entry.header, entry.public, None] for entry in entries
        }
        self.checkpoints = {}

    async def select(self, query, values):
        if "ledger_checkpoint" in query:
            return [(size, note) for size, note in self.checkpoints.items() if values[0] <= size <= values[1]]
        return [tuple(row) for index, row in self.rows.items() if values["first"] <= index <= values["last"]]

    async def batches(self, last=None):
        return [batch async for batch in walk.LogWalk(self, VAULT).batches(last or max(self.rows))]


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


@pytest.mark.parametrize("index", [1, 2, 3, 4, 5])
async def test_a_missing_entry_is_named(index):
    tables = LogTables()
    del tables.rows[index]
    with pytest.raises(LogDamaged, match=rf"entry {index} \(it is missing"):
        await tables.batches(5)


@pytest.mark.parametrize(
    ("row", "reason"),
    [
        (LogTables(chain(notes("xb"))).rows[3], "it does not follow"),
        ([3, 1, "Note", ENTRIES[2].header, ENTRIES[1].public, None], ""),
    ],
    ids=["of another log", "with another payload"],
)
async def test_a_replaced_entry_is_named(row, reason):
    tables = LogTables()
    tables.rows[3] = row
    with pytest.raises(LogDamaged, match=rf"entry 3 \({reason}"):
        await tables.batches()


async def test_each_checkpoint_must_be_that_of_the_entries_up_to_it():
    log = Log(founded())
    tables = LogTables(log.entries)
    tables.checkpoints = {1: log.note(1), 2: log.note(2)}
    assert await tables.batches() == [log.entries]
    for note in (Log(founded(leader=2)).note(2), b"no note"):
        tables.checkpoints[2] = note
        with pytest.raises(LogDamaged, match=r"entry 2 .*contradict their checkpoint"):
            await tables.batches()


async def test_a_batch_begins_with_each_page_and_each_erasure(monkeypatch):
    monkeypatch.setattr(walk, "PAGE_ENTRIES", 2)
    erasure = NewEvent("PrivateErased", b"\x80")
    tables = LogTables(chain([erasure, *notes("a"), erasure, *notes("bcd")]))
    assert [[entry.index for entry in batch] for batch in await tables.batches()] == [[1], [2, 3], [4, 5, 6], [7]]


async def test_a_private_part_is_left_out_if_it_cannot_be_read():
    entries = chain([NewEvent("Note", b"\x80", b"secret")] * 3)
    tables = LogTables(entries)
    tables.rows[2][-1] = VAULT.seal_private(entries[1])
    tables.rows[3][-1] = b"damaged" * 10
    [batch] = await tables.batches()
    assert [entry.private for entry in batch] == [None, b"secret", None, None]
