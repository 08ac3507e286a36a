"""The garbage collector of a node's processes."""

import gc


def relax_collector() -> None:
    """Makes Python's garbage collector run less often, and ignore everything that is loaded now.

    Every entry makes some dozens of objects, and they hardly ever form cycles. By default the collector would run every
    few entries. If it ran still less often, each run would hold the event loop for too long.
    """
    gc.collect()
    gc.freeze()
    gc.set_threshold(5_000, 5, 200)
