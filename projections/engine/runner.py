"""Turns committed entries into SQL statements, on every node.

For each entry, `AppliedView` checks the rules (`ballot/voting/rules.py`) and computes the changes to rows
(`ballot/voting/fold.py`). `projector.py` writes those as SQL, and the ledger's applier runs that in one transaction.
"""

from collections.abc import Iterator, Sequence

from ...ledger.format.entry import Entry
from ...ledger.machine import Erased
from ...ledger.store.applier import note_cleared
from ...ledger.store.lane import Statement
from ...ledger.store.vault import Vault
from ...ledger.turns import in_turns, take_turn
from ...voting.state import Change, Clear, Put
from ..db.rows import Connection
from ..erasure.erasing import Erasures
from ..event_index import index_entries
from .applied_view import AppliedView
from .projector import statements

_NOTE_SKIPPED = "insert into skipped_entries values ($1, $2, $3) on conflict do nothing"


class ProjectionRunner:
    """Applies one batch of entries at a time.

    `view` caches the rows that the rules read. `folded` has the index and the changes of each entry in the batch.
    """

    def __init__(self, vault: Vault) -> None:
        self.view = AppliedView(vault.address_tag)
        self.folded: list[tuple[int, list[Change]]] = []
        self._erasures = Erasures(vault)

    def erased(self, entry: Entry) -> Sequence[Erased]:
        """Returns the private parts that an erasure of the current batch deletes. A void one deletes none."""
        is_void = not next(changes for index, changes in self.folded if index == entry.index)
        return () if is_void else self._erasures.of(entry)

    async def apply(self, reader: Connection, entries: Sequence[Entry]) -> list[Statement]:
        """Loads the rows that the entries' rules read, and returns the statements that apply the entries."""
        await self.view.load(reader, entries)
        await self._erasures.look(reader, entries)
        self.folded = await in_turns(lambda entry: (entry.index, self._fold(entry)), entries)
        await take_turn()
        return [*statements(self.folded), index_entries(entries), *self._bookkeeping()]

    def _bookkeeping(self) -> Iterator[Statement]:
        """Yields the statements that record which entries were not applied in full, and which tables lost rows.

        `consistency.py` allows for both when it compares the tables with the log. Deleted rows also call for a purge.
        """
        for skipped in self.view.skipped:
            yield _NOTE_SKIPPED, skipped
        cleared = {
            change.table: index for index, changes in self.folded for change in changes if isinstance(change, Clear)
        }
        if cleared:
            yield note_cleared(cleared)

    def _fold(self, entry: Entry) -> list[Change]:
        """Returns the entry's changes. An erasure of several people, or of one still needed, deletes no rows."""
        changes = self.view.fold(entry)
        if not self._erasures.is_refused(entry):
            return changes
        return [change for change in changes if isinstance(change, Put)]
