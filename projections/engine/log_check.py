"""Checks a node's whole log, without its tables."""

from ...ledger.store.absence import expected_parts
from ...ledger.store.damage import damaged_entry
from ...ledger.store.table import bare_indexes
from ...ledger.store.vault import Vault
from ..db.rows import Connection, select
from .scrub.walk import LogWalk

# A restore refuses a log that ends before any of these positions.
_POSITIONS = """
select size, root, greatest(
    (select commit from ledger_state), (select index from ledger_applied), (select max(index) from ledger_entry))
from ledger_signed"""


async def check_log(connection: Connection, vault: Vault) -> int:
    """Walks the log, and returns the first entry whose private part is lost, or 0. Raises LogDamaged."""
    [(signed_size, signed_root, last)] = await select(connection, _POSITIONS)
    walk = LogWalk(connection, vault)
    first_lost = await _walk_to(connection, walk, signed_size)
    if signed_size and walk.tree.root() != signed_root:
        raise damaged_entry(signed_size, "the entries up to it contradict what this node has signed")
    later_lost = await _walk_to(connection, walk, last)
    return first_lost or later_lost


async def _walk_to(connection: Connection, walk: LogWalk, last: int) -> int:
    first_lost = 0
    async for batch in walk.batches(last):
        walk.tree.completed_tiles()  # Only the root is needed, so they are dropped.
        if not first_lost and (indexes := bare_indexes(batch)):
            first_lost = min(await expected_parts(connection, indexes), default=0)
    return first_lost
