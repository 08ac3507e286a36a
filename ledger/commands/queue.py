"""The leader's queue: commands arrive, are decided in their order, and become entries.

Everything that has arrived since the last turn is one batch. A batch needs one query for facts, one append and one
write to the disk.

    commands ──► prepare ──► decide ──► append ──► Verdict(term, index)
"""

import asyncio
import logging
import time
from collections import Counter, deque
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple, Protocol, cast

import msgspec

from ..causes import Grounds
from ..clock import Clock
from ..decision import Decision, Known, NewEvent, Refusal
from ..format.entry import CLOCK_SET_BACK, MAX_PAYLOAD_BYTES, Entry, encode_map
from ..raft.belief import Lie
from ..raft.core import LEADER, RaftCore
from ..raft.messages import ConfRefused, NotLeader, Overloaded, Ticket
from ..turns import in_turns

log = logging.getLogger("ballot.queue")

MAX_BATCH = 1000
MAX_WAITING = 4 * MAX_BATCH
PACE_S = 0.01
FULL_BYTES = 8 << 10
"""A command of this size is a batch by itself, like a part of a roll. To wait for others would save nothing."""


class Verdict(msgspec.Struct, frozen=True):
    """The leader's answer to one command. It is true if and only if the entry that is applied at `index` has the term
    `term` (rule R5 in docs/develop/architecture.md).

    `refusal` is empty if the command was accepted, or was known before. For a refusal, `index` is the newest entry that
    the leader knew.
    """

    term: int
    index: int
    new: bool = True
    refusal: str = ""
    detail: str = ""
    grounds: Grounds = {}


class Request(NamedTuple):
    """A command. `receipt`: a checkpoint that covers it is needed soon. `forwarded`: it comes from another node."""

    command: bytes
    receipt: bool
    forwarded: bool = False


Outcome = Verdict | NotLeader | Overloaded
"""The result of one request. Unless it is a Verdict, nothing was appended."""


@dataclass(slots=True)
class _Batch:
    """Requests that came together are answered together: `answer` is ready when all `outcomes` are there."""

    size: int
    answer: asyncio.Future[list[Outcome]]
    outcomes: list[Outcome] = field(default_factory=list)

    def add(self, outcome: Outcome) -> None:
        self.outcomes.append(outcome)
        if len(self.outcomes) == self.size and not self.answer.done():
            self.answer.set_result(self.outcomes)


class Decider(Protocol):
    """The part of `machine.StateMachine` that the queue uses."""

    async def prepare(self, commands: Sequence[bytes]) -> None: ...
    def decide(self, command: bytes, now_us: int) -> Decision: ...
    def decide_forwarded(self, command: bytes, now_us: int) -> Decision: ...
    def proposed(self, entries: Sequence[Entry]) -> None: ...


class CommandQueue:
    """`wake()` tells the node that there is something to do. `want(index)` asks for a checkpoint. `confirm()` returns
    when a majority has confirmed that this node still leads, and raises NotLeader. A batch begins at least `every_s`
    seconds after the one before, unless its first command is large.

    `now_us` is the time of the last decision. Its entries get the same time: a second clock reading could fall after
    the close of an election. While `is_halted`, nothing is decided.
    """

    def __init__(
        self,
        core: RaftCore,
        machine: Decider,
        clock: Clock,
        wake: Callable[[], None],
        want: Callable[[int], None],
        confirm: Callable[[], Awaitable[None]],
        every_s: float = 0.0,
    ) -> None:
        self._core, self._machine, self._clock = core, machine, clock
        self._wake, self._want, self._confirm = wake, want, confirm
        self._every_s = every_s
        self.now_us = 0
        self.is_halted = False
        self.refusals: Counter[str] = Counter()
        self._waiting: list[tuple[_Batch, Request]] = []
        self._batch: deque[tuple[_Batch, Request]] = deque()
        self._since = self._next_at = 0.0
        self._more = asyncio.Event()

    async def decide_all(self, requests: Sequence[Request]) -> list[Outcome]:
        """Decides on commands that came together, in their order."""
        if no := self._cannot_take(len(requests)):
            return [no] * len(requests)
        batch = _Batch(len(requests), asyncio.get_running_loop().create_future())
        self._waiting += [(batch, request) for request in requests]
        self._more.set()
        outcomes = await batch.answer
        if any(map(_rests_on_the_past, outcomes)):
            return await self._confirmed(outcomes)
        return outcomes

    def set_clock_back(self) -> int:
        """Appends the entry from which on the log has the clock's time again. Returns its index. Raises NotLeader."""
        if not self._may_decide() or len(self._core.log.conf.voters) > 1:
            raise self._not_leading()
        self.now_us = self._clock.now_us()
        index = self._propose([NewEvent(CLOCK_SET_BACK, encode_map({}))]).index
        self._want(index)
        self._wake()
        return index

    def _cannot_take(self, count: int) -> NotLeader | Overloaded | None:
        if not self._may_decide():
            return self._not_leading()
        if len(self._waiting) + count > MAX_WAITING:
            return Overloaded(f"{len(self._waiting)} commands wait already")
        return None

    def _not_leading(self) -> NotLeader:
        return NotLeader(0 if self._core.role == LEADER else self._core.leader)

    async def _confirmed(self, outcomes: list[Outcome]) -> list[Outcome]:
        """Asks a majority whether this node still leads, before it answers with old knowledge.

        An old leader that does not know about its successor could refuse something that is allowed now. Or it could
        tell the place of a ballot that was published meanwhile, which must stay secret.
        """
        try:
            await self._confirm()
        except NotLeader as error:
            return [error if _rests_on_the_past(one) else one for one in outcomes]
        return outcomes

    def _may_decide(self) -> bool:
        """A leader may decide when the first entry of its term is applied, and a majority agrees with its clock."""
        core = self._core
        leading = core.leadership is not None and core.applied >= core.leadership.first_index
        return leading and self._clock.synchronised and not self.is_halted

    async def run(self) -> None:
        while True:
            await self._more.wait()
            self._more.clear()
            while self._waiting:
                left_s = self._next_at - time.monotonic()
                if left_s > 0 and len(self._waiting[0][1].command) < FULL_BYTES:
                    await asyncio.sleep(left_s)
                most = min(MAX_BATCH, self._core.room)
                batch, self._waiting = self._waiting[:most], self._waiting[most:]
                await (self._decide(batch) if batch else asyncio.sleep(PACE_S))

    @property
    def waits_s(self) -> float:
        """For how many seconds the present batch has waited for the database."""
        return time.monotonic() - self._since if self._batch else 0.0

    def abandon(self) -> None:
        """Leadership began or ended: everybody who waits must ask the new leader."""
        waiting, self._waiting, self._batch = (*self._batch, *self._waiting), [], deque()
        for together, _ in waiting:
            together.add(self._not_leading())

    async def _decide(self, batch: Sequence[tuple[_Batch, Request]]) -> None:
        # Leaves out requests that nobody waits for any more.
        self._batch, self._since = deque(one for one in batch if not one[0].answer.done()), time.monotonic()
        self._next_at = self._since + self._every_s
        await self._machine.prepare([request.command for _, request in self._batch])
        await in_turns(self._decide_next, range(len(self._batch)))
        self._wake()

    def _decide_next(self, _: int) -> None:
        if not self._batch:
            return  # It was abandoned between two turns.
        together, request = self._batch.popleft()
        self._since = time.monotonic()
        if not together.answer.done():
            together.add(self._outcome(request) if self._may_decide() else self._not_leading())

    def _outcome(self, request: Request) -> Outcome:
        try:
            return self._decide_one(request)
        except (NotLeader, Overloaded) as error:
            return error

    def _decide_one(self, request: Request) -> Verdict:
        last = cast(Entry, self._core.log.last)
        # Time never goes back: a slow clock must not open an election again (rule R8).
        self.now_us = max(self._clock.now_us(), last.time_us + 1)
        decision = self._judge(request, self.now_us)
        if not isinstance(decision, Refusal | Known) and any(_size(draft) > MAX_PAYLOAD_BYTES for draft in decision):
            # The entry would be too large to send to the other nodes, and would block everything behind it.
            decision = Refusal("TooLarge", f"an entry has at most {MAX_PAYLOAD_BYTES} bytes")
        verdict = self._carry_out(decision)
        if isinstance(verdict, Refusal):
            self.refusals[verdict.name] += 1
            log.debug("refused", extra={"refusal": verdict.name})
            return Verdict(last.term, last.index, False, verdict.name, verdict.detail, verdict.grounds)
        if request.receipt:
            self._want(verdict.index)
        return verdict

    def _judge(self, request: Request, now_us: int) -> Decision:
        try:
            decide = self._machine.decide_forwarded if request.forwarded else self._machine.decide
            return decide(request.command, now_us)
        except Exception:
            # This is our bug. The leader must go on: otherwise the command would be sent to the next leader and end
            # that one too.
            log.exception("deciding on a command failed")
            return Refusal("InternalError", "the command could not be decided; the error was logged")

    def _carry_out(self, decision: Decision) -> Verdict | Refusal:
        if isinstance(decision, Refusal):
            return decision
        if isinstance(decision, Known):
            return Verdict(self._core.log.term(decision.index), decision.index, new=False)
        try:
            return self._propose(decision)
        except (ConfRefused, Lie) as error:
            return Refusal("MembersRefused", str(error))

    def _propose(self, drafts: Sequence[NewEvent]) -> Verdict:
        tickets: list[Ticket] = self._core.propose(drafts)
        entries = [cast(Entry, self._core.log.entry(ticket.index)) for ticket in tickets]
        self._machine.proposed(entries)
        return Verdict(tickets[-1].term, tickets[-1].index)


def _rests_on_the_past(outcome: Outcome) -> bool:
    """Whether the answer depends on old knowledge: a refusal, or an entry that was known before."""
    return isinstance(outcome, Verdict) and not outcome.new


def _size(draft: NewEvent) -> int:
    return len(draft.public) + len(draft.private or b"")
