"""The connection of an HTTP worker to its own node: a Unix socket with requests `[number, method, argument]`. Answers
may come in another order.

Whoever can open the socket can do everything that an operator can. The permissions of its folder protect it.
"""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, cast

import msgspec

from .causes import Grounds
from .errors import Unavailable
from .peers.wire import FrameProtocol
from .status import NodeStatus, parse_status

CONNECT_TIMEOUT_S = 1.0
# Longer than any limit of the ledger process: only one that hangs takes so long.
ANSWER_TIMEOUT_S = 30.0
SCRUB_POLL_S = 0.2
MAX_BATCH, MAX_BATCH_BYTES = 100, 1 << 20


class Answer(msgspec.Struct, frozen=True, array_like=True):
    """The result of a command. `refusal` is empty if the command is recorded; then the other fields describe its entry.

    `proof` and `note` are there only if a receipt was asked for: `proof` shows that leaf `index - 1` is in the
    checkpoint `note`.
    """

    index: int
    refusal: str = ""
    detail: str = ""
    new: bool = True
    kind: str = ""
    time_us: int = 0
    header: bytes = b""
    public: bytes = b""
    salt: bytes = b""
    proof: tuple[bytes, ...] = ()
    note: bytes = b""
    grounds: Grounds = {}


@dataclass(slots=True)
class _Submission:
    """Commands that came in one turn of the event loop and share a request. `how` is (receipt, tables, timeout_s)."""

    how: tuple[bool, bool, float]
    size: int = 0
    commands: list[bytes] = field(default_factory=list)
    answers: list[asyncio.Future[Any]] = field(default_factory=list)


def _give_up(waited: asyncio.Future[Any], reason: str) -> None:
    if not waited.done():
        waited.set_exception(Unavailable(reason))


def _answer_of(said: Any) -> Answer:
    """Raises Unavailable if the ledger process gave a reason instead."""
    if isinstance(said, str):
        raise Unavailable(said)
    return msgspec.convert(said, Answer)


def _require_status(answer: object) -> NodeStatus:
    """Raises Unavailable, because a malformed status counts as no answer."""
    status = parse_status(answer)
    if status is None:
        raise Unavailable("the node's status cannot be read")
    return status


class LedgerClient:
    def __init__(self, socket: Path) -> None:
        self._socket = socket
        self._link: FrameProtocol | None = None
        self._connecting = asyncio.Lock()
        self._asked: dict[int, asyncio.Future[Any]] = {}
        self._numbers = 0
        self._collecting: dict[tuple[bool, bool, float], _Submission] = {}
        self._sending: set[asyncio.Task[None]] = set()

    async def _connected(self) -> FrameProtocol:
        if self._link is not None and self._link.is_open:
            return self._link
        async with self._connecting:
            if self._link is None or not self._link.is_open:
                loop = asyncio.get_running_loop()
                try:
                    async with asyncio.timeout(CONNECT_TIMEOUT_S):
                        _, self._link = await loop.create_unix_connection(
                            lambda: FrameProtocol(self._on_frame, self._on_lost), str(self._socket)
                        )
                except (OSError, TimeoutError) as error:
                    raise Unavailable(f"this node's ledger process does not answer: {error}") from error
            return self._link

    def _on_frame(self, link: FrameProtocol, frame: Any) -> None:
        number, fine, body = frame
        future = self._asked.pop(number, None)
        if future is not None and not future.done():
            if fine:
                future.set_result(body)
            else:
                future.set_exception(Unavailable(str(body)))

    def _on_lost(self, link: FrameProtocol) -> None:
        asked, self._asked = self._asked, {}
        for future in asked.values():
            _give_up(future, "this node's ledger process went away: outcome unknown")

    async def call(self, method: str, argument: Any = None) -> Any:
        """Asks the ledger process. Raises Unavailable: the outcome is unknown, and the same call may be made again."""
        link = await self._connected()
        loop = asyncio.get_running_loop()
        self._numbers += 1
        number = self._numbers
        future = self._asked[number] = loop.create_future()
        hangs = "this node's ledger process does not answer: outcome unknown"
        timer = loop.call_later(ANSWER_TIMEOUT_S, _give_up, future, hangs)
        try:
            if not link.send([number, method, argument]):
                raise Unavailable("this node's ledger process went away")
            return await future
        finally:
            timer.cancel()
            self._asked.pop(number, None)

    async def submit(
        self, command: bytes, *, receipt: bool = False, tables: bool = True, timeout_s: float = 8.0
    ) -> Answer:
        """Records a command, or returns the name of the refusal. Raises Unavailable.

        `tables`: also waits until this node's tables show it. It is durable on a majority of the nodes before that.
        """
        loop, how = asyncio.get_running_loop(), (receipt, tables, timeout_s)
        batch = self._collecting.get(how)
        if batch is None or len(batch.commands) == MAX_BATCH or batch.size + len(command) > MAX_BATCH_BYTES:
            batch = self._collecting[how] = _Submission(how)
            task = loop.create_task(self._send(batch))
            self._sending.add(task)
            task.add_done_callback(self._sending.discard)
        batch.size += len(command)
        batch.commands.append(command)
        batch.answers.append(answer := loop.create_future())
        return _answer_of(await answer)

    async def _send(self, batch: _Submission) -> None:
        self._collecting.pop(batch.how, None)
        try:
            results = await self.call("submit", [batch.commands, *batch.how])
        except Unavailable as error:
            results = [str(error)] * len(batch.answers)
        for answer, result in zip(batch.answers, results, strict=True):
            if not answer.done():
                answer.set_result(result)

    async def order(self, order: bytes, timeout_s: float = 8.0) -> Answer:
        """Orders a change of members in the name of this node's operator. Raises Unavailable."""
        return _answer_of(await self.call("order", [order, timeout_s]))

    async def accept_clock(self) -> int:
        """The operator's word that the machine's clock is right: see `Node.accept_clock`. Raises Unavailable."""
        return cast(int, await self.call("accept_clock"))

    async def status(self) -> NodeStatus:
        """Returns this node's status. Raises Unavailable."""
        return _require_status(await self.call("status"))

    async def status_of(self, node: int) -> NodeStatus:
        """Returns the status of any node, asked through this one. Raises Unavailable."""
        return _require_status(await self.ask(node, "status"))

    async def status_within(self, timeout_s: float, node: int | None = None) -> NodeStatus | None:
        """Returns the status of `node`, by default of this one, or None if it gives none in time."""
        try:
            async with asyncio.timeout(timeout_s):
                return await (self.status() if node is None else self.status_of(node))
        except Unavailable, TimeoutError:
            return None

    async def ask(self, node: int, topic: str, body: Any = None) -> Any:
        """Asks any node, through this one, for one of its `Node.answers`. Raises Unavailable."""
        return await self.call("at", [node, topic, body])

    async def drill(self, node: int, action: str, argument: int = 0) -> int:
        """For drills: makes a node `end` like in a crash, `hand-over` leadership, `skew` its clock by `argument`
        microseconds, or find the private part of entry `argument` `unreadable`.

        Returns the id of its ledger process. Raises Unavailable, also if drills are not allowed.
        """
        return cast(int, await self.ask(node, "drill", [action, argument]))

    async def repair(self, indexes: Sequence[int]) -> list[int]:
        """Replaces the damaged private parts of these entries, and returns those that stay lost. Raises Unavailable."""
        return cast(list[int], await self.call("repair", list(indexes)))

    async def report_log_damage(self, finding: str) -> None:
        """Tells the node of damage that another of its processes has met. Raises Unavailable."""
        await self.call("log_damaged", finding)

    async def report_corruption(self, reason: str) -> str:
        """Has the node repair or report what PostgreSQL's message names. Returns its answer. Raises Unavailable."""
        return cast(str, await self.call("corruption", reason))

    async def scrub(self, node: int) -> dict[str, Any]:
        """Has any node scrub its storage now, and waits for the report. It is clean if it has no `findings`.

        Raises Unavailable if the pass has no result, or the node is too old to scrub.
        """
        answer = await self.ask(node, "scrub")
        while isinstance(answer, float):  # A ticket to ask again with, because a pass outlasts any request.
            await asyncio.sleep(SCRUB_POLL_S)
            answer = await self.ask(node, "scrub", answer)
        return cast(dict[str, Any], answer)

    async def metrics(self) -> bytes:
        """The metrics of the ledger process, in Prometheus' text format."""
        return cast(bytes, await self.call("metrics"))

    async def wait(self, index: int, timeout_s: float = 5.0) -> int:
        """Waits until this node has applied entry `index`. Returns the applied index. Raises Unavailable."""
        return cast(int, await self.call("wait", [index, timeout_s]))

    async def read_index(self, timeout_s: float = 5.0) -> int:
        """Waits until this node has applied all that is committed. Returns the index. Raises Unavailable."""
        return cast(int, await self.call("read_index", timeout_s))

    async def inclusion(self, index: int, size: int) -> list[bytes]:
        """Inclusion proof of entry `index` in the tree of `size` entries."""
        return cast(list[bytes], await self.call("inclusion", [index, size]))

    async def consistency(self, old: int, new: int) -> list[bytes]:
        return cast(list[bytes], await self.call("consistency", [old, new]))

    async def checkpoint(self) -> bytes:
        """The newest checkpoint of this node. Empty before the first one."""
        return cast(bytes, await self.call("checkpoint"))

    async def checkpoint_over(self, index: int) -> bytes:
        """Waits for a checkpoint that covers entry `index`. Raises Unavailable."""
        if note := await self.call("checkpoint_over", index):
            return cast(bytes, note)
        raise Unavailable(f"no majority has signed a checkpoint over entry {index} yet")

    async def witness(self, vkey: str, size: int, line: str) -> None:
        """Stores a witness's signature, which the caller has verified, for the checkpoint of `size` entries."""
        await self.call("witness", [vkey, size, line])

    def close(self) -> None:
        if self._link is not None:
            self._link.close()
