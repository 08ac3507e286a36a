"""Runs inside a ledger process, and waits for one whole pass of each of its jobs. `Town.settled` asks for that."""

import asyncio

from ballot.ledger.store.purge import Purger
from ballot.projections.jobs.duty import Duty
from ballot.projections.jobs.mailing import Mailing
from ballot.projections.jobs.notifying import Notifying
from tests.support.waiting import PATIENCE_S, until

ANSWER_S = 2.0
_passes = {}


async def has_passed(node, jobs, request):
    """Says whether every job has done what was due when this request first came. It answers before a call times out."""
    if request not in _passes:
        listeners = [getattr(watcher, "__self__", None) for watcher in node.watchers]
        purgers = [listener for listener in listeners if isinstance(listener, Purger)]
        _passes[request] = asyncio.gather(*map(_await_pass, [*jobs, *purgers]))
    finished, _ = await asyncio.wait([_passes[request]], timeout=ANSWER_S)
    if finished:
        _passes.pop(request).result()
    return bool(finished)


async def _await_pass(job):
    match job:
        case object(duties=duties):  # A DutyGroup, which earlier releases lack.
            await asyncio.gather(*map(_await_pass, duties))
        case Duty():
            await until(lambda: not job._served)  # A look skips the elections that are being served.
            job._look_again = 0.0
            await _await_call(job, "look")
            await until(lambda: not job._served)
        case Mailing():
            job._noted_at = float("-inf")  # Otherwise it looks for some kinds of mail only every few seconds.
            await _await_call(job, "_work")
        case Notifying():
            job._steps.put_nowait((b"no election", 0))  # It is taken once all earlier steps are done.
            await until(lambda: job._steps.empty() and not job._outbox._sending)
        case Purger() if job._delay_s < PATIENCE_S:
            await until(lambda: job._since is None and not job._erased.is_set())


async def _await_call(job, name):
    """Waits for the end of the next call of a method."""
    method = getattr(job, name)
    end = asyncio.Event()

    async def observe(*arguments):
        setattr(job, name, method)
        result = await method(*arguments)
        end.set()
        return result

    setattr(job, name, observe)
    await end.wait()
