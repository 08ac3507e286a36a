"""The base of all work that nobody asks for: it finds elections that need something, and handles each one separately.

Every step is a command like any other. The leader decides on it, and it is recorded once, even if it is sent again. So
it does not matter which node does it, how often, or where it is interrupted.
"""

from __future__ import annotations

import asyncio
import logging
import time
from abc import ABC, abstractmethod
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import asynccontextmanager, suppress
from functools import partial
from typing import Any, LiteralString

import msgspec
from psycopg import AsyncConnection, OperationalError
from psycopg.rows import dict_row

from ...ledger.errors import Unavailable
from ...ledger.format.entry import Entry
from ...ledger.node import Node
from ...ledger.raft.core import LEADER
from ...ledger.store.connections import connect_patiently
from ...ledger.store.damage import CORRUPTION
from ...mail.transport import MailDown
from ...voting import commands as c
from ...voting.life_cycle import Status
from ...voting.scheme import vote_kinds
from ..db.rows import Connection

log = logging.getLogger("ballot.duties")

FIRST_REST_S, LONGEST_REST_S = 1.0, 60.0
NOT_ABOUT_ONE = (Unavailable, MailDown, OperationalError)
"""Errors that concern all elections, so the caller must handle them."""


class Bulkhead:
    """Works for elections. If one fails, the others do not have to wait. `duty` is the name in logs and metrics."""

    def __init__(self, node: Node, duty: str) -> None:
        self._node, self._duty = node, duty
        self._resting: dict[bytes, tuple[float, float]] = {}

    async def serve(self, election: bytes, work: Callable[[], Awaitable[None]]) -> None:
        """Does the work, unless it failed a moment ago.

        Errors are logged and counted, and not raised. After each failure the next try comes later. Raises only what is
        in NOT_ABOUT_ONE.
        """
        until, _ = self._resting.get(election, (0.0, 0.0))
        if asyncio.get_running_loop().time() < until:
            return
        try:
            await work()
        except NOT_ABOUT_ONE:
            raise
        except Exception as error:
            if isinstance(error, CORRUPTION):
                self._node.notice_error(error)
            self._rest(election)
            self._node.metrics.duty_failures.labels(self._duty).inc()
            self._node.metrics.duty_failed_at.set_to_current_time()
            log.exception("a job failed for one election", extra={"duty": self._duty, "election": election.hex()})
        else:
            self._resting.pop(election, None)

    def _rest(self, election: bytes) -> None:
        _, before = self._resting.get(election, (0.0, 0.0))
        rest = min(LONGEST_REST_S, 2 * before) or FIRST_REST_S
        self._resting[election] = asyncio.get_running_loop().time() + rest, rest


POLL_S = 0.25
IDLE_S = 1.0
"""How long nobody looks again while the log gains nothing but votes, and no election was served. Votes come in
crowds, and bring no work that is urgent.
"""
KEEP_CONNECTION_S = 10.0
"""How long a duty keeps its own database connection after its last work."""
SUBMIT_TIMEOUT_S = 10.0


class DueWork(msgspec.Struct, frozen=True, kw_only=True):
    """What a duty reads of a row that its query found. A column that is null has its default."""

    election: bytes


class DueElection(DueWork, frozen=True, kw_only=True):
    """Columns of `elections`, as voting/tables.py explains them. `applied` is the newest entry that they include."""

    applied: int
    status: Status
    eid: bytes = b""
    definition: bytes = b""
    attested: bool = False
    published: int = 0
    opened_at: int = 0
    closed_at: int = 0
    published_at: int = 0
    annulled_at: int = 0


class Duty[R: DueWork](ABC):
    """One kind of work. It has its own loop and works on its own connection, so long work delays no other kind."""

    name = ""
    row: type[R]
    at_once = 8
    """How many elections are handled at the same time. The others wait."""
    after: tuple[str, ...] = ()
    """The kinds of entries that may bring work. They end the pause, because a hall waits for the steps of a count."""
    needs_checkpoint = False
    """Others act only on entries that a checkpoint covers. Unless one is asked for, it comes up to a second later."""

    def __init__(self, node: Node, dsn: str) -> None:
        self._node, self._dsn = node, dsn
        self._bulkhead = Bulkhead(node, self.name)
        self._served: set[bytes] = set()
        self._passed_over: set[bytes] = set()  # Found again while they were served.
        self._scrubbed_for: set[bytes] = set()
        self._looked_at, self._look_again = -1, 0.0
        self._votes, self._vote_kinds = 0, vote_kinds()
        self._turn = asyncio.Semaphore(self.at_once)
        self._news = asyncio.Event()

    def notice(self, entries: Sequence[Entry]) -> None:
        """Hears of entries that were applied."""
        self._votes += sum(entry.kind in self._vote_kinds for entry in entries)
        if any(entry.kind in self.after for entry in entries):
            self._news.set()

    async def _pause(self) -> None:
        """All duties pause until the same moment, so that an idle process wakes up once for all of them."""
        now = asyncio.get_running_loop().time()
        with suppress(TimeoutError):
            async with asyncio.timeout_at((round(now / POLL_S) + 1) * POLL_S):
                await self._news.wait()
        self._news.clear()

    async def run(self, shared_connection: Connection) -> None:
        """Polls on the shared connection until there is work, and returns to it afterwards."""
        try:
            while True:
                if elections := await self._poll(shared_connection):
                    async with _own_connection(self._dsn, fallback=shared_connection) as connection:
                        await self._serve_until_quiet(connection, elections)
        finally:
            self.close()

    async def _poll(self, connection: Connection) -> Sequence[R]:
        await self._pause()
        return () if self._is_idle() else await self.look(connection)

    async def _serve_until_quiet(self, connection: Connection, elections: Sequence[R]) -> None:
        deadline = time.monotonic() + KEEP_CONNECTION_S
        async with asyncio.TaskGroup() as serving:
            while self._served or time.monotonic() < deadline:
                for election in elections:
                    serving.create_task(self.serve(connection, election))
                if self._served:
                    deadline = time.monotonic() + KEEP_CONNECTION_S
                elections = await self._poll(connection)

    def _is_idle(self) -> bool:
        others, now = self._node.applier.applied - self._votes, time.monotonic()
        if others == self._looked_at and now < self._look_again:
            return True
        self._looked_at, self._look_again = others, now + IDLE_S
        return False

    def close(self) -> None:
        """Frees what the duty has besides its connection."""

    async def look(self, connection: Connection) -> Sequence[R]:
        """The elections that need this work and are not being handled yet."""
        being_served = set(self._served)  # Read before the query, because its answer may already be old for these.
        cursor = await connection.execute(*self.due())
        due = [row for row in map(self._read, await cursor.fetchall()) if self.is_due(row)]
        found = [row for row in due if row.election not in being_served]
        self._passed_over.update(self._served.intersection(row.election for row in due))
        self._served.update(row.election for row in found)
        return found

    def is_due(self, election: R) -> bool:
        """Decides what the query cannot see."""
        return True

    def _read(self, columns: dict[str, object]) -> R:
        return msgspec.convert({name: value for name, value in columns.items() if value is not None}, self.row)

    async def serve(self, connection: Connection, election: R) -> None:
        """Handles one election, unless it failed a moment ago. After an error it is tried again later."""
        try:
            async with self._turn:
                await self._bulkhead.serve(election.election, partial(self.work, connection, election))
        except Unavailable as error:
            log.warning("a job has to wait", extra={"error": str(error)})
        finally:
            self._served.discard(election.election)
            self._look_again = 0.0
            if election.election in self._passed_over:
                self._passed_over.discard(election.election)
                self._news.set()

    @abstractmethod
    def due(self) -> tuple[LiteralString, Sequence[Any]]:
        """Returns the query for elections that need this work. `applied` must be the index at that moment.

        It must be quick, because idle duties take turns on one connection.
        """

    @abstractmethod
    async def work(self, connection: Connection, election: R) -> None:
        """Does the next steps for one election. Raises Unavailable."""

    def leads(self, election: DueElection) -> bool:
        """Whether this node leads, and has applied everything that the row depends on."""
        return self._node.core.role == LEADER and self._node.applier.applied >= election.applied

    async def rule_out_damage(self, election: DueElection) -> None:
        """Scrubs, once for an election, before this node records something unexpected. Damage cancels all jobs."""
        if election.election not in self._scrubbed_for:
            self._scrubbed_for.add(election.election)
            await self._node.scrub()

    async def record(self, command: c.Command) -> None:
        """Records a command. Raises Unavailable, also if it is refused."""
        if refusal := await ask(self._node, command, checkpoint=self.needs_checkpoint):
            raise Unavailable(f"{type(command).__name__} was refused: {refusal}")


class DutyGroup:
    """Runs duties. Those without work share one connection, because each costs PostgreSQL 2 to 3 MB."""

    def __init__(self, dsn: str, duties: Sequence[Duty[Any]]) -> None:
        self._dsn = dsn
        self.duties = duties

    async def run(self) -> None:
        connection = await connect_patiently(self._dsn, row_factory=dict_row)
        async with connection, asyncio.TaskGroup() as group:
            for duty in self.duties:
                group.create_task(duty.run(connection))


@asynccontextmanager
async def _own_connection(dsn: str, fallback: Connection) -> AsyncIterator[Connection]:
    """Opens a connection for the block. If PostgreSQL has none left, the work goes on with `fallback`."""
    connection = fallback
    try:
        connection = await AsyncConnection.connect(dsn, autocommit=True, row_factory=dict_row)
    except OperationalError as error:
        log.warning("a job has to share a connection to PostgreSQL", extra={"error": str(error)})
    try:
        yield connection
    finally:
        if connection is not fallback:
            await connection.close()


async def ask(node: Node, command: c.Command, *, checkpoint: bool = False) -> str:
    """Records a command, or returns the name of the refusal. Raises Unavailable if the outcome is not known."""
    verdict = await node.forwarder.forward(c.encode_command(command), receipt=checkpoint, timeout_s=SUBMIT_TIMEOUT_S)
    name = type(command).__name__
    if verdict.refusal:
        log.warning("a job was refused", extra={"duty": name, "refusal": verdict.refusal, "detail": verdict.detail})
    else:
        # Each credential is followed by a mail, which would time it.
        level = logging.DEBUG if isinstance(command, c.ClaimMail | c.ReportMail) else logging.INFO
        log.log(level, "duty done", extra={"duty": name, "index": verdict.index})
    return verdict.refusal
