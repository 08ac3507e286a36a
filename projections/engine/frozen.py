"""Lets a node whose tables PostgreSQL cannot read go on storing and signing the log."""

from collections.abc import Sequence

from ...ledger.format.entry import Entry
from ...ledger.machine import Erased
from ...ledger.store.connections import connect_patiently
from ...ledger.store.lane import Statement
from ...ledger.store.vault import Vault
from ..db.rows import column
from .machine import ElectionMachine


class FrozenMachine(ElectionMachine):
    """Leaves the tables alone. The rebuild catches up on all entries, and on their erasures."""

    async def open(self) -> None:
        """Opens nothing, because a damaged node decides no commands."""

    def erased(self, entry: Entry) -> Sequence[Erased]:
        return ()

    async def apply(self, entries: Sequence[Entry]) -> list[Statement]:
        return []

    def applied(self, entries: Sequence[Entry]) -> None:
        """Has nothing to remember."""


async def machine_for(dsn: str, vault: Vault) -> ElectionMachine:
    """Returns the state machine that the tables allow."""
    async with await connect_patiently(dsn) as connection:
        is_frozen = any(await column(connection, "select is_frozen from ledger_projection"))
    return (FrozenMachine if is_frozen else ElectionMachine)(dsn, vault)
