"""Makes the registrars' keys while drafts wait."""

import asyncio
import os
import threading
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any, LiteralString

from ....ledger.node import Node
from ....projections.db.rows import Connection
from ....projections.jobs.duty import DueWork, Duty
from ....voting.franchise import MAX_WEIGHT_CLASSES
from . import registrar_keys

NICE = 10
"""A low priority: voters come first."""
MOST_STOCKED = 2 * MAX_WEIGHT_CLASSES
"""All drafts share the stock. However many there are, it grows no larger."""

# A draft with one franchise takes a spare key. The votes of a meeting follow each other too fast for that.
_SHORT = f"""
with wanted as (
  select (select count(*) from franchises where election = coalesce(meeting, elections.election)) as keys, meeting
  from elections where status in ('draft', 'frozen'))
select ''::bytea as election
where (select count(*) from {registrar_keys.UNUSED})
  < %b + (select least(coalesce(sum(keys), 0), %b) from wanted where keys > 1 or meeting is not null)"""


class Stocking(Duty[DueWork]):
    """Makes one key at a time. `spare`: so many are kept beyond what drafts want."""

    name = "stocking"
    row = DueWork
    after = ("VotersAdded", "ElectionOpened")

    def __init__(self, node: Node, dsn: str, spare: int) -> None:
        super().__init__(node, dsn)
        self._spare = spare
        self._maker = key_maker("registrar-keys", NICE)

    def due(self) -> tuple[LiteralString, Sequence[Any]]:
        """One row without an election, if there are too few keys."""
        return _SHORT, (self._spare, MOST_STOCKED)

    async def work(self, connection: Connection, election: DueWork) -> None:
        # Without the spare keys an opening may be waiting, and on a busy machine a low priority would starve it.
        maker = self._maker if await registrar_keys.count(connection) >= self._spare else None
        key = await asyncio.get_running_loop().run_in_executor(maker, registrar_keys.make_key)
        await registrar_keys.store(connection, self._node.settings.vault, key)
        self._news.set()

    def close(self) -> None:
        self._maker.shutdown(wait=False, cancel_futures=True)


def key_maker(name: str, nice: int) -> ThreadPoolExecutor:
    """A thread is enough: making a key does not hold the interpreter's lock."""
    return ThreadPoolExecutor(1, name, lambda: os.setpriority(os.PRIO_PROCESS, threading.get_native_id(), nice))
