"""For worker processes that another process starts."""

import os
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context, parent_process
from threading import Thread


def in_child[T](work: Callable[[], T]) -> T:
    """Does the work in a new process, and waits for it. Work and result are pickled.

    Raises what the work raises, and BrokenExecutor if the process was ended from outside.
    """
    with ProcessPoolExecutor(1, get_context("spawn"), end_with_parent) as pool:
        return pool.submit(work).result()


def end_with_parent() -> None:
    """Ends this process when its parent ends. Otherwise it would wait for work for ever."""
    parent = parent_process()
    assert parent is not None

    def watch() -> None:
        parent.join()
        os._exit(1)

    Thread(target=watch, daemon=True).start()
