"""Keeps a node from serving with tables that contradict its log: before it starts, and while it runs."""

import asyncio
import logging
from collections.abc import Sequence
from contextlib import suppress

from psycopg import AsyncConnection

from ...ledger.format.entry import Entry
from ...ledger.format.newer import VERSION
from ...ledger.machine import StateMachine
from ...ledger.node import Node
from ...ledger.store.connections import connect_patiently
from ...ledger.store.damage import (
    LogDamaged,
    StorageDamaged,
    record_damage,
    recorded_damage,
)
from ...ledger.store.lane import with_options
from ...ledger.store.vault import Vault
from ...voting.events import KINDS
from ..db.rows import Connection, column, select
from .applied_view import UNKNOWN_KIND
from .consistency import QUICK, THOROUGH, Sampler
from .machine import BY_KEY
from .rebuild import is_under_way, rebuild
from .scrub.reindexing import recreate_damaged_indexes

log = logging.getLogger("ballot.projections")

CHECK_S, SOONEST_S = 30.0, 1.0
LOG_EVERY = 10_000
CHECK_TABLES = "check_tables"
"""The topic under which a worker that has met a wrong row asks for `TableWatch.hurry`."""

_APPLIED = "select coalesce(max(index), 0) from ledger_applied"
_DATE_CLEARING = "update ledger_cleared set cleared_at = (" + _APPLIED + ") where cleared_at is null"
_TAKE_OVER = """
insert into ledger_projection (version, inherited) values (%s, %s)
on conflict (one) do update set version = excluded.version, inherited = excluded.inherited"""
_UNKNOWN_KINDS = "select kind, count(*) from skipped_entries where reason = %s group by kind"


async def prepare_tables(dsn: str, vault: Vault) -> None:
    """Before a node starts: finishes a rebuild, or does one if an earlier version skipped entries."""
    async with await AsyncConnection.connect(with_options(dsn, BY_KEY), autocommit=True) as connection:
        await connection.execute(_DATE_CLEARING)
        if await is_under_way(connection):
            log.warning("finishing the rebuild of the tables")
        elif skipped := await _skipped_before_upgrade(connection, vault):
            log.error("an earlier version skipped entries, so the tables are rebuilt now", extra={"found": skipped})
        else:
            return
    await rebuild_at_start(dsn, vault)


async def rebuild_at_start(dsn: str, vault: Vault) -> None:
    """Rebuilds the tables, and logs the progress. Raises RebuildError, LogDamaged."""
    logged = 0

    def progress(applied: int, target: int) -> None:
        nonlocal logged
        if applied >= logged + LOG_EVERY:
            logged = applied
            log.info("rebuilding the tables", extra={"applied": applied, "of": target})

    log.info("the tables are rebuilt", extra={"applied": await rebuild(dsn, vault, progress)})


async def _skipped_before_upgrade(connection: Connection, vault: Vault) -> str:
    """What an earlier version left out, or empty. Then this version has taken the tables over."""
    if known := [kind for kind, _ in await select(connection, _UNKNOWN_KINDS, (UNKNOWN_KIND,)) if kind in KINDS]:
        return f"entries of the kind {known[0]}"
    if await column(connection, "select version from ledger_projection") == [VERSION]:
        return ""
    # An entry may have been void only because it was too new. Versions up to 4 did not record what they skipped.
    for index in await column(connection, "select index from skipped_entries order by index limit 1"):
        return f"entry {index}"
    [applied] = await column(connection, _APPLIED)
    if finding := await Sampler(vault, applied).contradiction(connection, THOROUGH):
        return finding
    await connection.execute(_TAKE_OVER, (VERSION, applied))
    return ""


class TableWatch:
    """Compares tables and log now and then, and soon after a void entry, which is how wrong tables show."""

    def __init__(self, dsn: str, vault: Vault, machine: StateMachine) -> None:
        self._dsn, self._vault, self._machine = with_options(dsn, BY_KEY), vault, machine
        self._sampler: Sampler | None = None
        self._void = 0
        self._suspicious = asyncio.Event()
        self._unknown: list[tuple[str, int]] = []

    def skipped(self) -> str:
        """An alert about entries that a newer version wrote, or empty."""
        if not self._unknown:
            return ""
        count, kinds = sum(count for _, count in self._unknown), ", ".join(repr(kind) for kind, _ in self._unknown[:3])
        return f"this node skipped entries that it does not know ({count}, such as {kinds}): upgrade it"

    def notice(self, entries: Sequence[Entry]) -> None:
        """Hears of entries that were applied."""
        if self._machine.void != self._void or any(entry.kind not in KINDS for entry in entries):
            self._void = self._machine.void
            self._suspicious.set()

    async def hurry(self, _body: object) -> None:
        """Brings the next comparison forward."""
        self._suspicious.set()

    async def damage(self, depth: int = QUICK) -> str:
        """Says why the node must not serve and what to do, or nothing. It is remembered until a rebuild."""
        async with await connect_patiently(self._dsn) as connection:
            self._unknown = await select(connection, _UNKNOWN_KINDS, (UNKNOWN_KIND,))
            [inherited] = await column(connection, "select inherited from ledger_projection")
            self._sampler = self._sampler or Sampler(self._vault, inherited)
            damage = await recorded_damage(connection)
            finding = "" if damage else await self._sampler.contradiction(connection, depth)
            if finding and await recreate_damaged_indexes(self._dsn):  # The row may be missing only from an index.
                finding = await self._sampler.contradiction(connection, depth)
            if finding:
                damage = StorageDamaged(finding)
                await record_damage(connection, damage)
        return str(damage or "")

    @property
    def log_damage(self) -> LogDamaged | None:
        """The damaged entry that the last comparison met, if any."""
        return self._sampler.log_damage if self._sampler else None

    async def run(self, node: Node) -> None:
        """Tells the node of any damage, until it stops serving."""
        while not node.damage:
            if self.log_damage and "log" not in node.alerts:
                node.report_damage(self.log_damage)
            await asyncio.sleep(SOONEST_S)
            with suppress(TimeoutError):
                async with asyncio.timeout(CHECK_S):
                    await self._suspicious.wait()
            depth = THOROUGH if self._suspicious.is_set() else QUICK
            self._suspicious.clear()
            await node.repairs.refresh()
            if damage := await self.damage(depth):
                node.distrust_tables(damage)
