"""The garbage collector of a node's processes."""

import asyncio
import gc

YOUNG_EVERY_S, ALL_EVERY_S = 0.1, 600


def relax_collector() -> None:
    """Makes Python's garbage collector run less often, and ignore everything that is loaded now.

    Every entry makes some dozens of objects, and they hardly ever form cycles. By default the collector would run every
    few entries. If it ran still less often, each run would hold the event loop for too long.
    """
    gc.collect()
    gc.freeze()
    gc.set_threshold(5_000, 5, 200)


async def collect_often() -> None:
    """For the ledger process: looks at new objects while they are few.

    Python counts new objects less deleted ones. A full cache deletes one for each that it takes, so the collector would
    not run for a long time, and then hold the event loop for longer than followers wait for their leader.
    """
    gc.set_threshold(*gc.get_threshold()[:2], round(ALL_EVERY_S / YOUNG_EVERY_S))
    while True:
        await asyncio.sleep(YOUNG_EVERY_S)
        gc.collect(1)
