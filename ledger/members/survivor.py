"""Recovery when a majority of the nodes is lost: one node, the survivor, checks its whole log and goes on alone.

The node's ledger process must be stopped first. Nothing is written before `go_on`, which is one transaction.
"""

import logging
from dataclasses import dataclass, field
from pathlib import Path

from psycopg import AsyncConnection

from ..clock import system_time_us
from ..format import rsa
from ..format.checkpoint import CheckpointError, verify_note
from ..format.entry import Entry, EntryError, check_link, encode_map, seal
from ..format.members import CONF_KINDS, Membership, membership_of
from ..format.merkle import Tree, leaf_hash
from ..format.recovery import KIND, Recovery, plan
from ..raft.messages import HardState, Write
from ..settings import NodeSettings
from ..store.notes import Notes
from ..store.statefile import StateFile
from ..store.table import LogTable, open_held

log = logging.getLogger("ballot.survivor")


class RecoveryRefused(Exception):
    """This node cannot be the survivor. The message says why. Nothing was changed."""


@dataclass
class Walk:
    """The log up to here: its last entry, its members, and the newest checkpoint (see `Recovery`)."""

    last: Entry
    members: Membership
    tree: Tree = field(default_factory=Tree)
    checkpoint: int = 0
    evidence: bytes = b""

    def __post_init__(self) -> None:
        self.tree.append(leaf_hash(self.last.leaf))

    def take(self, entry: Entry) -> None:
        """Adds an entry. Raises EntryError if it does not follow the last one."""
        check_link(self.last, entry)
        self.last = entry
        self.tree.append(leaf_hash(entry.leaf))
        self.tree.completed_tiles()  # Drop the finished tiles: only roots are needed.
        if entry.kind in CONF_KINDS:
            self.members = membership_of(entry.fields)

    def compare(self, note: bytes, committed: int) -> None:
        """Compares a stored checkpoint with the log up to here, which it covers, or more. Raises RecoveryRefused."""
        try:
            signed = verify_note(note, self.members.origin, self.members.members)
        except CheckpointError as error:
            log.warning("a stored checkpoint is not valid", extra={"entry": self.last.index, "error": str(error)})
            return
        if (signed.size, signed.root) == (self.tree.size, self.tree.root()):
            self.checkpoint, self.evidence = signed.size, b""
        elif signed.size <= committed:
            raise RecoveryRefused(f"the log does not lead to the checkpoint of {signed.size} entries: it is damaged")
        else:
            self.evidence = note


class Survivor:
    def __init__(self, settings: NodeSettings, genesis: Entry) -> None:
        self._settings, self._genesis = settings, genesis
        self._table = LogTable(settings.dsn, settings.vault)
        self._notes = Notes(settings.dsn)
        self._state: StateFile | None = None
        self._provisional_file: Path | None = None
        self._hard: HardState
        self.last: Entry
        self.members: Membership

    async def examine(self, *, restored: bool = False) -> Recovery:
        """Keeps all other processes from writing, checks the whole log, and returns what the recovery will do.

        `restored`: the database comes from a dump, and nothing else of the node is left but its secrets. Raises
        RecoveryRefused, ChangeRefused, Amnesia, EntryError, UnsafeDatabase, psycopg.Error.
        """
        file = self._settings.state_file
        if not restored and not file.exists():
            raise RecoveryRefused(
                f"{file} is missing: nothing shows that the database was not wiped or restored; "
                "if it was restored, and no node has anything newer, say so with --restored"
            )
        if restored and file.exists():
            raise RecoveryRefused(f"{file} is there: this node's own database may be, too, and that holds more")
        if restored:
            # Until the recovery is in the log, the copy must not pass for the node's own database.
            file = self._provisional_file = file.with_suffix(".new")
            file.unlink(missing_ok=True)
        self._state = StateFile(file, self._settings.node)
        durable, _ = await open_held(self._table, self._state)
        self._hard, last = durable.hard, durable.tail[-1].index if durable.tail else 0
        if last < 2:
            raise RecoveryRefused("the log holds nothing that could be recovered")
        await self._notes.open()
        committed = max(self._hard.commit, await self._applied())
        walk = await self._walk(last, committed)
        self.last, self.members = walk.last, walk.members
        found = plan(
            walk.members,
            self._settings.node,
            last=last,
            committed=max(committed, walk.checkpoint),
            checkpoint=walk.checkpoint,
            evidence=walk.evidence,
            restored=restored,
        )
        self._check_keys()
        return found

    async def _applied(self) -> int:
        async with await AsyncConnection.connect(self._settings.dsn) as connection:
            row = await (await connection.execute("select index from ledger_applied")).fetchone()
        assert row is not None
        return int(row[0])

    async def _walk(self, last: int, committed: int) -> Walk:
        """Reads all entries, and compares the tree with everything that was signed."""
        signed_size, signed_root = await self._notes.signed()
        if max(signed_size, committed) > last:
            raise RecoveryRefused(f"the log ends at entry {last}, before what this node has signed or applied")
        walk = await self._begin()
        while walk.last.index < last:
            first = walk.last.index + 1
            batch = await self._table.read(first, last)
            if not batch or batch[0].index != first:
                raise EntryError(f"entry {first} is missing from the log")
            notes = dict(await self._notes.between(first, batch[-1].index))
            for entry in batch:
                walk.take(entry)
                if entry.index == signed_size and walk.tree.root() != signed_root:
                    raise RecoveryRefused(f"the log does not lead to the tree of size {signed_size} this node signed")
                if entry.index in notes:
                    walk.compare(notes[entry.index], committed)
        if self._notes.newest_size > last:
            walk.compare(self._notes.newest, committed)
        return walk

    async def _begin(self) -> Walk:
        [first] = await self._table.read(1, 1)
        if first.header != self._genesis.header:
            raise RecoveryRefused("this database belongs to another ledger: its first entry differs")
        return Walk(first, membership_of(first.fields))

    def _check_keys(self) -> None:
        """The survivor will sign all checkpoints, so its secrets must match the keys in the log."""
        keys, record = self._settings.keys, self.members.node(self._settings.node)
        if (keys.ed25519.public_key().public_bytes_raw(), rsa.modulus(keys.rsa)) != (record.ed25519, record.rsa):
            raise RecoveryRefused(f"the secrets are not those of node {self._settings.node}")

    async def go_on(self, recovery: Recovery) -> Entry:
        """Writes the recovery to the log as a committed entry. From then on the survivor is a majority. Raises
        psycopg.Error, OSError.

        The entry has a new term, in which this node votes for itself. No other node has seen that term.
        """
        assert self._state is not None
        last, node = self.last, self._settings.node
        entry = seal(
            prev_hash=last.hash,
            index=last.index + 1,
            term=self._hard.term + 1,
            time_us=max(system_time_us() + self._settings.clock_offset_us, last.time_us + 1),
            kind=KIND,
            public=encode_map(recovery.to_fields()),
        )
        write = Write(1, HardState(entry.term, node, entry.index), 0, [entry], sync=True)
        await self._table.recover(write, recovery.checkpoint)
        self._state.record(entry.term, node, entry.index, entry.hash)
        if self._provisional_file:
            self._provisional_file.replace(self._settings.state_file)
        return entry

    async def close(self) -> None:
        await self._notes.close()
        await self._table.close()
        if self._state is not None:
            self._state.close()
