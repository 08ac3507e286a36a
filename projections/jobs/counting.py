"""Counts ballots in separate processes, on all cores.

This work would block the ledger process, and the other nodes would think that it is dead.
"""

import asyncio
import os
import pickle
from collections import deque
from collections.abc import AsyncGenerator, AsyncIterator, Callable, Iterable, Sequence
from concurrent.futures import BrokenExecutor, ProcessPoolExecutor
from multiprocessing import get_context

from ...ledger.child import end_with_parent
from ...voting.counting.conditions import Electorates
from ...voting.counting.withdrawal import Withdrawn
from ...voting.definitions.definition import decode_definition, election_id
from ...voting.paper import EnteredPaper
from ...voting.scheme import SchemeName, scheme_named
from ...voting.tally import Count, OpenedBallot

CORES = len(os.sched_getaffinity(0))
KEPT_PARTS = 200
NICE = 10
"""A low priority: the ledger's own processes come first."""


class CountPool:
    """The processes start when they are needed, and all elections share them. `count_part` makes a part's count.

    They end `idle_s` after their last work, because each takes about 30 MB.
    """

    idle_s = 15.0

    def __init__(self) -> None:
        self._pool: ProcessPoolExecutor | None = None
        self._users = 0
        self._ending: asyncio.TimerHandle | None = None

    async def added(self, counts: Sequence[bytes], part: bytes) -> list[bytes]:
        """The counts with that of one more part. Many are merged into one, to save memory. Raises BrokenExecutor."""
        together = [*counts, part]
        if len(together) < KEPT_PARTS:
            return together
        return [merged async for merged in self.each(merge, _one((together,)))]

    async def document(
        self,
        definition: bytes,
        counts: Sequence[bytes],
        roll: Electorates | None = None,
        paper: EnteredPaper | None = None,
        withdrawn: Withdrawn | None = None,
    ) -> bytes:
        """The count document, from the counts of all parts. Raises BrokenExecutor."""
        [document] = [found async for found in self.each(finish, _one((definition, counts, roll, paper, withdrawn)))]
        return document

    async def run[T](self, work: Callable[..., T], *arguments: object) -> T:
        """The result of one piece of work. Raises BrokenExecutor."""
        [result] = [found async for found in self.each(work, _one(arguments))]
        return result

    async def each[T](self, work: Callable[..., T], parts: AsyncIterator[tuple[object, ...]]) -> AsyncGenerator[T]:
        """The results in the order of the parts. The next parts are worked on meanwhile."""
        loop, pool, waiting = asyncio.get_running_loop(), self._started(), deque[asyncio.Future[T]]()
        self._users += 1
        try:
            async for part in parts:
                waiting.append(loop.run_in_executor(pool, work, *part))
                if len(waiting) > 2 * CORES:
                    yield await waiting.popleft()
            while waiting:
                yield await waiting.popleft()
        except BrokenExecutor:
            self.close()
            raise
        finally:
            for future in waiting:
                future.cancel()
            self._users -= 1
            if not self._users:
                self._ending = loop.call_later(self.idle_s, self.close)

    def _stay(self) -> None:
        if self._ending:
            self._ending.cancel()

    def _started(self) -> ProcessPoolExecutor:
        self._stay()
        if self._pool is None:
            self._pool = ProcessPoolExecutor(CORES, mp_context=get_context("spawn"), initializer=_start)
        return self._pool

    def warm_up(self, scheme: SchemeName) -> None:
        """Starts the processes and loads the scheme's code before they are needed. That takes most of a second."""
        self._stay()
        if self._pool is None:
            for _ in range(CORES):
                self._started().submit(_load_scheme, scheme)

    def close(self) -> None:
        """Ends the processes. The next count starts new ones."""
        if self._pool is not None:
            self._pool.shutdown(wait=False, cancel_futures=True)
            self._pool = None


async def _one[T](part: T) -> AsyncIterator[T]:
    yield part


# -- in those processes


def _start() -> None:
    end_with_parent()
    os.nice(NICE)


def _load_scheme(scheme: SchemeName) -> None:
    scheme_named(scheme)


def count_part(definition: bytes, ballots: Iterable[OpenedBallot | None], lot: bytes = b"") -> bytes:
    """The count of some ballots, as bytes that the ledger process passes on unread. `lot` is as in `Count`."""
    count = Count(decode_definition(definition), election_id(definition), lot)
    for ballot in ballots:
        count.add(ballot)
    return pickle.dumps(count)


def merge(counted: Sequence[bytes]) -> bytes:
    """One count from several."""
    return pickle.dumps(_with_parts(pickle.loads(counted[0]), counted[1:]))


def finish(
    definition: bytes,
    counted: Sequence[bytes],
    roll: Electorates | None,
    paper: EnteredPaper | None = None,
    withdrawn: Withdrawn | None = None,
) -> bytes:
    """The count document from all parts."""
    whole = _with_parts(Count(decode_definition(definition), election_id(definition)), counted)
    return whole.document(roll, paper, withdrawn)


def _with_parts(whole: Count, counted: Sequence[bytes]) -> Count:
    for part in counted:
        whole.merge(pickle.loads(part))
    return whole
