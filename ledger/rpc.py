"""The node's side of its Unix socket: takes commands from its HTTP workers and its operator, and answers with proofs
and status.
"""

import asyncio
import logging
import os
import signal
import socket
from collections.abc import Awaitable, Callable
from contextlib import suppress
from pathlib import Path
from typing import Any, cast

from msgspec import to_builtins
from msgspec.structs import astuple

from .client import Answer
from .commands.forward import Result
from .commands.queue import Verdict
from .errors import Unavailable
from .format.entry import Entry
from .format.newer import VERSION
from .format.proof import ProofError
from .format.rsa import modulus
from .members.orders import signed
from .node import Node
from .peers.transport import PeerLost
from .peers.wire import FrameProtocol
from .raft.messages import NotLeader
from .status import ClockStatus, NodeStatus, RaftRole
from .store.damage import CORRUPTION, LogDamaged, StorageDamaged
from .store.repairs import TRY_AGAIN

log = logging.getLogger("ballot.rpc")

PEER_TIMEOUT_S = 2.0
ANSWER_FIRST_S = 0.05
TABLES_FOLLOW_S = 0.25
CHECKPOINT_TIMEOUT_S = 8.0

Method = Callable[[Any], Awaitable[Any]]


class RpcServer:
    """`restart()` ends the ledger process in order, and starts it again. `unacknowledged_forks()` returns ids."""

    def __init__(
        self,
        node: Node,
        restart: Callable[[], None] = lambda: None,
        unacknowledged_forks: Callable[[], list[bytes]] = list,
    ) -> None:
        self._unacknowledged_forks = unacknowledged_forks
        self._start_again = restart
        self._node = node
        self._run_id = os.urandom(8).hex()  # A stored counter would start again when the node is emptied.
        self._server: asyncio.AbstractServer | None = None
        self._tasks: set[asyncio.Task[None]] = set()
        self._methods: dict[str, Method] = {
            "submit": self._submit,
            "order": self._order,
            "status": self._status,
            "metrics": self._metrics,
            "wait": self._wait,
            "read_index": self._read_index,
            "inclusion": self._inclusion,
            "consistency": self._consistency,
            "checkpoint": self._checkpoint,
            "checkpoint_over": self._checkpoint_over,
            "witness": self._witness,
            "at": self._at,
            "restart": self._restart,
            "repair": lambda indexes: node.parts.repair(indexes),
            "log_damaged": self._log_damaged,
            "corruption": node.repairs.handle,
            "accept_clock": lambda _: node.accept_clock(),
        }
        # Other nodes may ask for these too.
        node.answers |= {
            "status": self._status,
            "drill": self._drill,
            "public_keys": self._public_keys,
            "peers": self._peers,
        }

    async def start(self) -> None:
        path = self._node.settings.socket
        path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        with suppress(FileNotFoundError):
            path.unlink()
        loop = asyncio.get_running_loop()
        self._server = await loop.create_unix_server(lambda: FrameProtocol(self._on_frame), sock=private_socket(path))

    async def stop(self) -> None:
        if self._server is not None:
            self._server.close()
        for task in list(self._tasks):
            task.cancel()

    def _on_frame(self, link: FrameProtocol, frame: Any) -> None:
        if not isinstance(frame, list) or len(frame) != 3 or not isinstance(frame[1], str):
            link.abort()
            return
        task = asyncio.ensure_future(self._answer(link, frame))
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    async def _answer(self, link: FrameProtocol, frame: Any) -> None:
        number, method, argument = frame
        try:
            link.send([number, True, await self._methods[method](argument)])
        except Exception as error:
            self._node.notice_error(error)
            link.send([number, False, _reason(method, error)])

    # -- methods

    async def _submit(self, argument: Any) -> list[Any]:
        """For each command the fields of an `Answer`, or the reason why there is none."""
        commands, receipt, tables, timeout_s = argument
        node = self._node
        node.machine.checked(commands)
        results = await node.forwarder.forward_all(commands, receipt=receipt, timeout_s=timeout_s, tables=tables)
        recorded = [one.index for one in results if isinstance(one, Verdict) and not one.refusal]
        note = await self._checkpoint_over(max(recorded)) if receipt and recorded else None
        answers: list[Any] = []
        for result in results:
            try:
                answers.append(astuple(await self._answer_to(result, note)))
            except Exception as error:
                node.notice_error(error)
                answers.append(_reason("submit", error))
        return answers

    async def _answer_to(self, verdict: Result, note: bytes | None) -> Answer:
        """With a receipt, unless `note` is None. Raises Unavailable."""
        if isinstance(verdict, Exception):
            raise verdict
        if verdict.refusal:
            return Answer(verdict.index, verdict.refusal, verdict.detail, grounds=verdict.grounds)
        [entry] = await self._node.read_committed(verdict.index, verdict.index)
        return Answer(
            entry.index,
            new=verdict.new,
            kind=entry.kind,
            time_us=entry.time_us,
            header=entry.header,
            public=entry.public,
            salt=entry.salt,
            proof=() if note is None else await self._proof(entry, note),
            note=note or b"",
        )

    async def _order(self, argument: Any) -> Any:
        """A change of members, which this node signs in its operator's name."""
        order, timeout_s = argument
        node = self._node
        place = node.members.current.origin, node.core.log.conf_index, node.settings.node
        return (await self._submit([[signed(order, *place, node.cosigner.keys.rsa)], False, True, timeout_s]))[0]

    async def _checkpoint_over(self, index: int) -> bytes:
        """A checkpoint with this entry, of a tree that this node has. Empty if none comes in time."""
        with suppress(TimeoutError):
            async with asyncio.timeout(CHECKPOINT_TIMEOUT_S):
                note = await self._node.notes.covering(index)
                await self._node.applier.grown.reached(size_of(note))
                return note
        return b""

    async def _proof(self, entry: Entry, note: bytes) -> tuple[bytes, ...]:
        if entry.private_digest and entry.private is None:
            # A receipt needs the salt, which is erased with the private part after the close.
            raise Unavailable("recorded, but its private part is being erased")
        if not note:
            raise Unavailable("recorded, but a majority has not signed a checkpoint yet: try again")
        return tuple(await self._inclusion([entry.index, size_of(note)]))

    async def _status(self, _: Any) -> Any:
        node = self._node
        core, clock = node.core, node.clock
        status = NodeStatus(
            node=core.node,
            origin=node.membership.origin,
            member=node.members.is_member(core.log, node.applier.applied, core.leader),
            damage=node.damage,
            alerts={name: found for name, alert in node.alerts.items() if (found := alert())},
            unacknowledged_forks=[fork.hex() for fork in self._unacknowledged_forks()],
            scrub=node.scrub_status(),
            run_id=self._run_id,
            role=cast(RaftRole, core.role),
            abstains=core.abstains,
            leader=core.leader,
            term=core.term,
            commit=core.commit,
            last=core.log.last_index,
            durable=core.log.durable,
            writes=core.writes,
            appends=node.transport.appends,
            fetched_parts=node.parts.fetched,
            applied=node.applier.applied,
            checkpoint=node.notes.newest_size,
            voters=list(core.log.conf.voters),
            learners=list(core.log.conf.learners),
            members_since=core.log.conf_index,
            highest_node=node.members.current.highest_id,
            version=VERSION,
            cluster_version=node.version.current,
            versions={str(member): version for member, version in node.version.members().items()},
            connected=node.transport.connected(),
            match={peer: p.match for peer, p in core.leadership.peers.items()} if core.leadership else {},
            waits_for=core.leadership.pace.waits_for if core.leadership else 0,
            clock=ClockStatus(
                now_us=clock.now_us(),
                correction_us=clock.correction_us,
                synchronised=clock.synchronised,
                jump_us=node.machine_clock.jump_us,
                ahead_us=node.ahead_us,
                offsets={peer: (s.offset_us, s.round_trip_us) for peer, s in clock.offsets().items()},
            ),
        )
        return to_builtins(status)

    async def _public_keys(self, _: Any) -> list[bytes]:
        """Ed25519 and RSA, for the node that is about to add this one."""
        keys = self._node.settings.keys
        return [keys.ed25519.public_key().public_bytes_raw(), modulus(keys.rsa)]

    async def _peers(self, _: Any) -> dict[str, Any]:
        """Whom this node dials, and whose certificates it accepts. A node that joins must be known to all."""
        authorities = await asyncio.to_thread(self._node.settings.tls.authority.read_bytes)
        return {"names": self._node.transport.names, "authorities": authorities}

    async def _at(self, argument: Any) -> Any:
        """Asks any node one of its `answers`: for example its status, or its part in a drill."""
        number, topic, body = argument
        if number == self._node.core.node:
            return await self._node.answers[topic](body)
        return await self._node.transport.ask(number, topic, body, PEER_TIMEOUT_S)

    async def _drill(self, argument: Any) -> int:
        """Does what a drill asks. Returns the id of this process. Raises Unavailable if drills are not allowed."""
        node = self._node
        if not node.settings.drills:
            raise Unavailable(f"drills are not enabled on node {node.core.node}")
        action, number = argument
        log.warning("a drill", extra={"action": action, "argument": number})
        if action == "end":
            # Ends like in a crash, but a moment later, so that the answer is still sent.
            asyncio.get_running_loop().call_later(ANSWER_FIRST_S, os.kill, os.getpid(), signal.SIGKILL)
        elif action == "hand-over":
            node.office.hand_over()
        elif action == "unreadable":
            node.table.unreadable = int(number)
        elif action == "skew":
            node.skew_us = int(number)
        else:
            raise ValueError(f"there is no such action: {action}")
        return os.getpid()

    async def _log_damaged(self, finding: Any) -> None:
        self._node.report_damage(LogDamaged(finding))

    async def _restart(self, _: Any) -> None:
        asyncio.get_running_loop().call_later(ANSWER_FIRST_S, self._start_again)

    async def _metrics(self, _: Any) -> bytes:
        return self._node.metrics.text()

    async def _wait(self, argument: Any) -> int:
        index, timeout_s = argument
        async with asyncio.timeout(timeout_s):
            await self._node.applier.reached(index)
        return self._node.applier.applied

    async def _read_index(self, timeout_s: Any) -> int:
        return await self._node.read_index(timeout_s)

    async def _inclusion(self, argument: Any) -> list[bytes]:
        index, size = argument
        return await self._node.applier.inclusion_proof(index, size)

    async def _consistency(self, argument: Any) -> list[bytes]:
        old, new = argument
        tree = self._node.applier.tree
        await self._node.applier.fetch_tiles(tree.consistency_tiles(old, new))
        return tree.consistency_proof(old, new)

    async def _checkpoint(self, _: Any) -> bytes:
        """Whoever gets a checkpoint may ask for its entries next, so the tables get a moment to follow."""
        notes = self._node.notes
        note = notes.newest
        with suppress(TimeoutError):
            await self._wait([notes.newest_size, TABLES_FOLLOW_S])
        return note

    async def _witness(self, argument: Any) -> None:
        await self._node.notes.keep_witness(*argument)


def _reason(method: str, error: Exception) -> str:
    """What the caller is told. An error that nobody expected goes into the log instead."""
    if isinstance(error, Unavailable | NotLeader | PeerLost | TimeoutError | ProofError | LookupError | StorageDamaged):
        return str(error) or type(error).__name__
    if isinstance(error, CORRUPTION):
        return TRY_AGAIN
    log.error("a call failed", extra={"method": method}, exc_info=error)
    return "internal error"


def private_socket(path: Path) -> socket.socket:
    """A Unix socket that only its owner can open, from the first moment on."""
    bound = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
    before = os.umask(0o177)
    try:
        bound.bind(str(path))
    finally:
        os.umask(before)
    bound.setblocking(False)
    return bound


def size_of(note: bytes) -> int:
    """The size in one of our own checkpoints, which is verified already."""
    return int(note.split(b"\n", 2)[1])
