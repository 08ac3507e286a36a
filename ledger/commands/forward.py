"""Sends commands to the leader, on whichever node it is, and waits until their results are committed.

The leader answers before the commit, with a `Verdict`: a term, an index, and perhaps a refusal. This node then checks
in its own log that the entry at that index was committed with that term, so the answer holds even if the leader fails
meanwhile. If it was not, the command is sent again. That is safe, because the leader recognises a command that it has
carried out before.

Commands that arrive in one turn of the event loop are sent together. Start with `forward_all`, then read `_deliver`.
"""

import asyncio
import logging
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Protocol

import msgspec
from msgspec.structs import replace

from ..causes import Grounds
from ..decision import Refusal
from ..errors import Unavailable
from ..peers.transport import PeerLost, Transport
from ..raft.core import RaftCore
from ..raft.messages import NotLeader, Overloaded
from ..store.applier import Applier
from .queue import MAX_BATCH, CommandQueue, Outcome, Request, Verdict

log = logging.getLogger("ballot.submit")

ASK_TIMEOUT_S = 2.0
RETRY_S = 0.02
SETTLE_S = 0.05
"""How often a waiting request checks whether its entry was lost with an old leader."""
MAX_QUESTION_BYTES = 1 << 20
"""The most bytes of commands in one message to the leader. A larger command is sent alone."""


Result = Verdict | Exception


@dataclass(slots=True)
class _Call:
    """A request, and the future that its caller waits for."""

    request: Request
    verdict: asyncio.Future[Result]


def _fail(calls: Sequence[_Call], error: Exception) -> None:
    for call in calls:
        if not call.verdict.done():
            call.verdict.set_result(error)


class LeaderGate(Protocol):
    """Refuses commands that a leader of an older version would not understand: see `cluster_version.VersionGate`."""

    def before_sending(self, leader: int, command: bytes) -> Refusal | None: ...
    def explain(self, leader: int, refusal: Refusal) -> Refusal: ...


class Forwarder:
    def __init__(
        self,
        core: RaftCore,
        queue: CommandQueue,
        applier: Applier,
        transport: Callable[[], Transport],
        gate: LeaderGate,
    ) -> None:
        self._gate = gate
        self._core = core
        self._queue = queue
        self._applier = applier
        self._transport = transport
        self._unsent: list[_Call] = []
        self._tasks: set[asyncio.Task[None]] = set()

    async def forward(self, command: bytes, *, receipt: bool, timeout_s: float) -> Verdict:
        """Sends one command, and returns its result once this node has applied it. Raises Unavailable."""
        [result] = await self.forward_all([command], receipt=receipt, timeout_s=timeout_s)
        if isinstance(result, Exception):
            raise result
        return result

    async def forward_all(
        self, commands: Sequence[bytes], *, receipt: bool, timeout_s: float, tables: bool = True
    ) -> list[Result]:
        """Sends several commands. Their errors are returned, so that one command does not spoil the others.

        `receipt` asks for a signed checkpoint that covers them. With `tables`, this waits until they are in this node's
        tables, and otherwise only until they are committed and on its disk.
        """
        loop = asyncio.get_running_loop()
        calls = [_Call(Request(command, receipt), loop.create_future()) for command in commands]
        if not self._unsent:
            loop.call_soon(self._send)
        self._unsent += calls
        timeout_error = Unavailable(f"no majority of the nodes answered within {timeout_s:g} s")
        deadline = loop.time() + timeout_s
        timer = loop.call_at(deadline, _fail, calls, timeout_error)
        try:
            results = [await call.verdict for call in calls]
            if tables:
                indexes = [result.index for result in results if isinstance(result, Verdict)]
                async with asyncio.timeout_at(deadline):
                    await self._applier.reached(max(indexes, default=0))
            return results
        except TimeoutError:
            return [Unavailable(f"this node's tables did not follow within {timeout_s:g} s")] * len(commands)
        finally:
            timer.cancel()
            _fail(calls, timeout_error)

    def _send(self) -> None:
        while self._unsent:
            task = asyncio.ensure_future(self._deliver(self._take_message()))
            self._tasks.add(task)
            task.add_done_callback(self._tasks.discard)

    def _take_message(self) -> list[_Call]:
        """Removes and returns as many unsent calls as fit into one message."""
        count = 0
        size = 0
        for call in self._unsent:
            size += len(call.request.command)
            if count and (size > MAX_QUESTION_BYTES or count == MAX_BATCH):
                break
            count += 1
        calls = self._unsent[:count]
        self._unsent = self._unsent[count:]
        return calls

    async def _deliver(self, calls: list[_Call]) -> None:
        """Asks the leader again and again, until each request has a final result or nobody waits for it."""
        try:
            while calls := [call for call in calls if not call.verdict.done() and not self._refuse_if_too_new(call)]:
                outcomes = await self._ask_leader([call.request for call in calls])
                await self._wait_until_settled([outcome for outcome in outcomes if isinstance(outcome, Verdict)], calls)
                for call, outcome in zip(calls, outcomes, strict=True):
                    self._conclude(call.verdict, outcome)
                if not all(call.verdict.done() for call in calls):
                    await asyncio.sleep(RETRY_S)
        except Exception as error:
            _fail(calls, error)

    def _refuse_if_too_new(self, call: _Call) -> bool:
        """Refuses a command that the leader's version would misunderstand, and returns whether it did."""
        leader = self._core.leader
        if leader in (0, self._core.node):  # 0 means that no leader is known.
            return False
        refusal = self._gate.before_sending(leader, call.request.command)
        if refusal is None:
            return False
        index = self._applier.applied
        call.verdict.set_result(Verdict(self._core.log.term(index), index, False, refusal.name, refusal.detail))
        return True

    def _conclude(self, verdict: asyncio.Future[Result], outcome: Outcome) -> None:
        """Answers the caller if the outcome is final. Otherwise the command will be sent again."""
        if verdict.done():
            return
        if isinstance(outcome, Overloaded):
            verdict.set_result(Unavailable(f"the ledger is overloaded: {outcome}"))
        elif isinstance(outcome, Verdict) and self._core.log.term(outcome.index) == outcome.term:
            verdict.set_result(outcome)

    async def _ask_leader(self, requests: Sequence[Request]) -> list[Outcome]:
        """Submits the requests to this node's own queue if it leads, and else over the network."""
        leader = self._core.leader
        if leader == self._core.node:
            return await self._queue.decide_all(requests)
        try:
            if not leader:
                raise PeerLost("no leader is known")
            question = [(request.command, request.receipt) for request in requests]
            answers = await self._transport().ask(leader, "submit", question, ASK_TIMEOUT_S)
            if not isinstance(answers, list) or len(answers) != len(requests):
                raise PeerLost("the answer does not fit the question")
        except PeerLost as error:
            log.debug("asking the leader failed", extra={"leader": leader, "error": str(error)})
            return [NotLeader(0)] * len(requests)
        return [self._explained(leader, _decode(answer)) for answer in answers]

    def _explained(self, leader: int, outcome: Outcome) -> Outcome:
        """Rewords the refusal of an older leader that did not know the command, so that it asks for an upgrade."""
        if not isinstance(outcome, Verdict) or not outcome.refusal:
            return outcome
        refusal = self._gate.explain(leader, Refusal(outcome.refusal, outcome.detail))
        return replace(outcome, refusal=refusal.name, detail=refusal.detail)

    async def receive(self, body: list[list[object]]) -> list[list[object]]:
        """Decides the commands that another node forwarded to this one. Raises ValueError if they cannot be read."""
        requests = []
        for command, receipt in body:
            if not isinstance(command, bytes):
                raise ValueError("a command is bytes")
            requests.append(Request(command, bool(receipt), forwarded=True))
        return [_encode(outcome) for outcome in await self._queue.decide_all(requests)]

    async def _wait_until_settled(self, verdicts: Sequence[Verdict], calls: Sequence[_Call]) -> None:
        """Waits until each verdict's index is in this node's Merkle tree, or a later term has superseded it."""
        while open_indexes := [verdict.index for verdict in verdicts if not self._is_settled(verdict)]:
            if all(call.verdict.done() for call in calls):
                return  # A dishonest leader may name an index that the log never reaches.
            with suppress(TimeoutError):
                async with asyncio.timeout(SETTLE_S):
                    await self._applier.grown.reached(max(open_indexes))

    def _is_settled(self, verdict: Verdict) -> bool:
        if self._applier.grown.index >= verdict.index:
            return True
        return self._core.term > verdict.term and self._core.log.term(verdict.index) != verdict.term


def _encode(outcome: Outcome) -> list[object]:
    match outcome:
        case Verdict():
            grounds = [outcome.grounds] if outcome.grounds else []
            return ["verdict", outcome.term, outcome.index, outcome.new, outcome.refusal, outcome.detail, *grounds]
        case Overloaded():
            return ["overloaded", str(outcome)]
        case NotLeader():
            return ["elsewhere", outcome.hint]


def _grounds_in(rest: Sequence[object]) -> Grounds:
    try:
        return msgspec.convert(rest[0], Grounds) if rest else {}
    except msgspec.ValidationError:
        return {}


def _decode(answer: list[object]) -> Outcome:
    """Reads the leader's answer. Anything unreadable counts as NotLeader, so that the command is sent again."""
    match answer:
        case ["verdict", int(term), int(index), bool(new), str(refusal), str(detail), *rest] if index > 0 and term >= 0:
            return Verdict(term, index, new, refusal, detail, _grounds_in(rest))
        case ["overloaded", str(text)]:
            return Overloaded(text)
        case _:
            return NotLeader(0)
