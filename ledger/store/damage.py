"""The kinds of damage to a node's storage. The message of each names its remedy."""

from collections.abc import Collection
from typing import Any

from psycopg import AsyncConnection, errors

from ..format.entry import EntryError

CORRUPTION = (errors.DataCorrupted, errors.IndexCorrupted, errors.UndefinedFile, errors.IoError)
"""How PostgreSQL reports a damaged page, a missing file and an unreadable sector. `diagnosis.py` finds what is hit."""

REBUILD = "run `ballot node rebuild`, or on a host `ballot host rebuild`"
RESYNC = (
    "run `ballot node resync`, or on a host `ballot host resync`. "
    "A single server must restore a backup instead, with `ballot host restore`"
)

# Damage to the log takes precedence, because its remedy repairs the tables too.
_RECORD = """
update ledger_projection set damage = %(finding)s, is_log_damaged = %(is_log)s
where damage = '' or %(is_log)s > is_log_damaged"""
_FREEZE = "update ledger_projection set is_frozen = true where not is_frozen"


class StorageDamaged(Exception):
    """What this node has derived from its log cannot be trusted."""

    def __init__(self, finding: str) -> None:
        super().__init__(finding)
        self.finding = finding

    def __str__(self) -> str:
        return f"this node's tables contradict its log: {self.finding}. To repair them, {REBUILD}"


class LogDamaged(StorageDamaged, EntryError):
    """The log itself cannot be trusted, so only another copy of it helps."""

    def __str__(self) -> str:
        return f"{self.finding}. To repair that, {RESYNC}"


class IndexDamaged(StorageDamaged):
    """An index cannot be trusted. `indexes.py` recreates it from its table, without the operator."""

    def __init__(self, index: str, reason: str) -> None:
        super().__init__(f"the index {index} is damaged ({reason})")
        self.index = index
        self.reason = reason

    def __str__(self) -> str:
        return f"{self.finding}. The node recreates it, and nothing is lost. Check the disk"


class PartLost(Exception):
    """Private parts are needed that no node which answers can read. Everything else goes on.

    The record of their erasure may be all that is lost, unless a rebuild has restored that record: `after_rebuild`.
    """

    def __init__(self, indexes: Collection[int], *, after_rebuild: bool = False) -> None:
        rebuild = "" if after_rebuild else f"Then {REBUILD}, which ends this alarm if the part was erased on purpose. "
        others = f" (and {len(indexes) - 1} more)" if len(indexes) > 1 else ""
        super().__init__(
            f"the private part of entry {min(indexes)}{others} is damaged or missing, and no other node gave a copy. "
            f"Start any node that is stopped. {rebuild}Otherwise only a backup has it"
        )
        self.first = min(indexes)


def damaged_entry(index: int, reason: str) -> LogDamaged:
    reason = reason.removeprefix(f"entry {index}: ")
    return LogDamaged(f"this node's log is damaged at entry {index} ({reason})")


def damaged_tile(error: BaseException) -> StorageDamaged:
    return StorageDamaged(f"a tile of the Merkle tree is damaged ({error})")


def damaged_database(error: BaseException) -> LogDamaged:
    return LogDamaged(f"this node's database is damaged ({error})")


async def record_damage(connection: AsyncConnection[Any], damage: StorageDamaged) -> None:
    """Stores the damage, so that a restart does not forget it."""
    await connection.execute(_RECORD, {"finding": damage.finding, "is_log": isinstance(damage, LogDamaged)})


async def freeze_tables(connection: AsyncConnection[Any], damage: StorageDamaged) -> bool:
    """Stores the damage, and that no entry is applied to the tables until a rebuild. Returns whether that is new."""
    await record_damage(connection, damage)
    return bool((await connection.execute(_FREEZE)).rowcount)


async def recorded_damage(connection: AsyncConnection[Any]) -> StorageDamaged | None:
    cursor = await connection.execute("select damage, is_log_damaged from ledger_projection where damage <> ''")
    for finding, is_log_damaged in await cursor.fetchall():
        return LogDamaged(finding) if is_log_damaged else StorageDamaged(finding)
    return None
