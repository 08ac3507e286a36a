"""No run of the garbage collector has a whole cache to look at."""

import gc
from collections import deque

from ballot.node.collector import collect_often
from tests.support.waiting import beside, until


async def test_what_a_full_cache_took_does_not_wait_for_one_long_run() -> None:
    before, cache = gc.get_threshold(), deque(([number] for number in range(50_000)), maxlen=50_000)
    gc.collect()
    gc.set_threshold(5_000)
    try:
        cache.extend([number] for number in range(50_000))
        assert len(gc.get_objects(0)) >= 50_000, "Python itself does not look"
        async with beside(collect_often()):
            await until(lambda: len(gc.get_objects(0)) + len(gc.get_objects(1)) < 10_000)
    finally:
        gc.set_threshold(*before)
