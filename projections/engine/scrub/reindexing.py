"""Recreates the indexes that do not pass the check of the relations."""

from contextlib import suppress

import psycopg
from msgspec.structs import replace

from ....ledger.store.connections import connect_patiently
from ....ledger.store.damage import IndexDamaged, StorageDamaged
from ....ledger.store.indexes import recreate_index
from .outcome import ScrubOutcome, outcome_of
from .process import ScrubTarget, scan_in_child
from .relations import RelationCheck


async def recreate_damaged_indexes(dsn: str) -> bool:
    """Checks all indexes outside a pass, and tells whether one was recreated. Other damage is left to the caller."""
    has_recreated = False
    with suppress(StorageDamaged, TimeoutError, psycopg.Error):
        async with await connect_patiently(dsn) as connection:
            damages = await RelationCheck(connection).damages()
        for damage in damages:
            if isinstance(damage, IndexDamaged):
                await recreate_index(dsn, damage)
                has_recreated = True
    return has_recreated


async def scan_and_reindex(target: ScrubTarget) -> ScrubOutcome:
    """Returns the outcome of the last scan. An index is recreated only once, and else stays a finding.

    Raises ScrubPostponed.
    """
    while True:
        outcome = await scan_in_child(target)
        indexes = [index for index in outcome.damaged_indexes if index not in target.recreated]
        if not indexes:
            return outcome
        try:
            for index in indexes:
                await recreate_index(target.dsn, IndexDamaged(index, outcome.damaged_indexes[index]))
        except StorageDamaged as damage:
            return outcome if outcome.damage else outcome_of([damage])
        except TimeoutError, psycopg.Error:
            return outcome
        target = replace(target, recreated=[*target.recreated, *indexes])
