"""Reads a node's log from its beginning, and checks every entry, the chain and the checkpoints."""

from collections.abc import AsyncIterator
from contextlib import suppress

from ....ledger.format.checkpoint import Checkpoint, CheckpointError, parse_body
from ....ledger.format.entry import ZERO_HASH, Entry, EntryError, parse
from ....ledger.format.members import membership_of
from ....ledger.format.merkle import Tree, leaf_hash
from ....ledger.store.applier import ERASURES
from ....ledger.store.damage import damaged_entry
from ....ledger.store.vault import Vault, VaultError
from ...db.rows import Connection, select

PAGE_ENTRIES = 500
PAGE_BYTES = 1 << 20

_PAGE = f"""
select index, term, kind, header, public, sealed from (
    select index, term, kind, header, public, sealed,
           sum(octet_length(public) + coalesce(octet_length(sealed), 0)) over (order by index) as bytes
    from ledger_entry left join ledger_private using (index) where index between %(first)b and %(last)b) as page
where bytes <= {PAGE_BYTES} or index = %(first)b order by index"""
_CHECKPOINTS = "select size, note from ledger_checkpoint where size between %b and %b"


class LogWalk:
    """`tree` is the Merkle tree of the entries that have been read."""

    def __init__(self, connection: Connection, vault: Vault) -> None:
        self._connection = connection
        self._vault = vault
        self._head = ZERO_HASH
        self._origin = ""
        self.tree = Tree()

    async def batches(self, last: int) -> AsyncIterator[list[Entry]]:
        """Yields the next entries up to `last`, without private parts that cannot be read. Raises LogDamaged."""
        while (first := self.tree.size + 1) <= last:
            page = await select(self._connection, _PAGE, {"first": first, "last": min(last, first + PAGE_ENTRIES)})
            if not page:
                raise damaged_entry(first, "it is missing")
            notes = dict(await select(self._connection, _CHECKPOINTS, (first, page[-1][0])))
            batch: list[Entry] = []
            for *row, sealed in page:
                entry = self._append(*row)
                if entry.index in notes:
                    self._compare(notes[entry.index])
                if entry.kind in ERASURES and batch:  # An erasure begins a batch, as in the applier.
                    yield batch
                    batch = []
                batch.append(self._with_private(entry, sealed))
            yield batch

    def _append(self, index: int, term: int, kind: str, header: bytes, public: bytes) -> Entry:
        if index != self.tree.size + 1:
            raise damaged_entry(self.tree.size + 1, "it is missing")
        try:
            entry = parse(header, public)
        except EntryError as error:
            raise damaged_entry(index, str(error)) from error
        if (entry.index, entry.term, entry.kind) != (index, term, kind):
            raise damaged_entry(index, "its row contradicts its header")
        if entry.prev_hash != self._head:
            raise damaged_entry(index, "it does not follow the entry before it, so one of the two was changed")
        if index == 1:
            self._origin = membership_of(entry.fields).origin
        self._head = entry.hash
        self.tree.append(leaf_hash(entry.leaf))
        return entry

    def _compare(self, note: bytes) -> None:
        with suppress(CheckpointError):
            checkpoint = parse_body(note.partition(b"\n\n")[0] + b"\n")
            if checkpoint == Checkpoint(self._origin, self.tree.size, self.tree.root()):
                return
        raise damaged_entry(self.tree.size, "the entries up to it contradict their checkpoint")

    def _with_private(self, entry: Entry, sealed: bytes | None) -> Entry:
        if sealed is None:
            return entry
        try:
            return self._vault.open_private(entry, sealed)
        except VaultError, EntryError:
            return entry
