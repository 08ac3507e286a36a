"""/api/_diag: how this node is, and what it knows. Health and readiness are for everybody, the rest is for admins.

Drills break things on purpose in the running cluster, if the operator allows it.
"""

import asyncio
from collections.abc import AsyncIterator, Sequence
from typing import Annotated, Any

import msgspec
from falcon.asgi import Request, Response, SSEvent
from redis.exceptions import RedisError

from ...drills.report import DrillResult
from ...ledger.errors import Unavailable
from ...ledger.members.overview import STATUS_TIMEOUT_S, member_summaries
from ...ledger.members.summary import FAULT_WORDS, Fault, MemberSummary
from ...ledger.status import NodeStatus, RaftRole
from ...projections.elections import queries
from ..plumbing.describe import Media, Operation, Who, route
from ..plumbing.fields import NodeNumber, RaftTerm
from ..plumbing.limits import hold
from ..plumbing.parse import Input, doc
from ..plumbing.problems import Refused
from ..plumbing.room import room_of
from ..plumbing.sse import EVENT_STREAM, Changes, moments, send_events
from ..services import Routes, Services
from ..views.host import host_trouble
from ..views.mailbox import Mailbox, mail_in

MOST_LOCKS = 1000


class Health(msgspec.Struct, frozen=True):
    status: Annotated[str, doc("Always `ok`.")]
    node: NodeNumber
    role: RaftRole
    leader: Annotated[int, doc("Its number, or 0 if none is known.")]
    term: RaftTerm
    commit: Annotated[int, doc("The newest entry that this node knows to be committed.")]
    applied: Annotated[int, doc("The newest entry that its tables reflect.")]
    member: Annotated[bool, doc("False on a node that was removed or is not added yet.")]


class NodeView(msgspec.Struct, frozen=True):
    node: NodeNumber
    issuer: Annotated[str, doc("The issuer that access tokens name.")]
    mutex: Annotated[dict[str, Any], doc("Whether this worker's locks in Redis are `enabled`, and `failing`.")]
    position: Annotated[int, doc("The newest entry that this worker knows the tables to reflect.")]
    ledger: Annotated[dict[str, Any], doc("What the ledger process says of itself.")]


class ClusterView(msgspec.Struct, frozen=True):
    """What this node knows of the others."""

    node: NodeNumber
    leader: Annotated[int, doc("Its number, or 0 if none is known.")]
    term: RaftTerm
    voters: Annotated[list[int], doc("The nodes that count towards a majority.")]
    learners: Annotated[list[int], doc("The nodes that only copy the log.")]
    connected: Annotated[list[int], doc("The nodes to which this one has a connection.")]
    match: Annotated[dict[str, int], doc("How far each node has the log. Filled only on the leader.")]
    cluster_version: Annotated[int, doc("The lowest of the members' `versions`. Newer features are refused.")]
    versions: Annotated[dict[str, int], doc("The cluster version that each node supports, by its number.")]
    faults: Annotated[dict[str, Fault], doc("The voters on which the cluster cannot rely now.")]
    members: list[MemberSummary]


class ClusterEvent(msgspec.Struct, frozen=True):
    node: NodeNumber
    role: RaftRole
    leader: Annotated[int, doc("Its number, or 0 if none is known.")]
    term: RaftTerm
    voters: Annotated[list[int], doc("The nodes that count towards a majority.")]
    learners: Annotated[list[int], doc("The nodes that only copy the log.")]
    connected: Annotated[list[int], doc("The nodes to which this one has a connection.")]


class LockView(msgspec.Struct, frozen=True):
    """A lock in Redis. It never says whose it is, or for which ballot."""

    kind: Annotated[str, doc("Its purpose.")]
    node: Annotated[int, doc("The number of the node that holds it.")]
    left_ms: Annotated[int, doc("Milliseconds until it ends at the latest.")]


class Locks(msgspec.Struct, frozen=True):
    enabled: bool
    failing: Annotated[
        bool, doc("Redis does not answer this worker, or did not a moment ago, so it works without locks.")
    ]
    held: list[LockView]
    filled: Annotated[float, doc("How much of its memory Redis uses, from 0 to 1.")]


class ClockView(msgspec.Struct, frozen=True):
    now_us: Annotated[int, doc("The node's time, in microseconds since 1970.")]
    correction_us: Annotated[int, doc("What the node adds to its own clock, in microseconds.")]
    synchronised: Annotated[bool, doc("The node's time is known to be close to the cluster's.")]
    offsets: Annotated[
        dict[str, list[int]], doc("At the leader, for each other node: [offset, round trip] in microseconds.")
    ]
    jump_us: Annotated[int, doc("A jump of the machine's clock that a lone node does not follow. It should be 0.")] = 0
    ahead_us: Annotated[int, doc("How far the log is dated ahead of the clock. It should be 0.")] = 0


def _faults(members: Sequence[MemberSummary]) -> dict[str, Fault]:
    return {str(member.node): member.fault for member in members if member.voter and member.fault}


def _health(word: str, status: NodeStatus) -> Health:
    return Health(
        word, status.node, status.role, status.leader, status.term, status.commit, status.applied, status.member
    )


class Diagnosis(Routes):
    async def _status(self) -> NodeStatus:
        """Raises Unavailable."""
        try:
            async with asyncio.timeout(STATUS_TIMEOUT_S):
                return await self._services.deps.ledger.status()
        except TimeoutError as error:
            raise Unavailable("this node's ledger process does not answer") from error

    async def _members(self, status: NodeStatus) -> list[MemberSummary]:
        return await member_summaries(self._services.deps.ledger, status)

    async def _readiness(self, status: NodeStatus) -> Health:
        if not status.leader:
            raise Refused("Unavailable", "no leader is known")
        if not self._services.database.is_busy:  # A gateway would drop a node whose answer waits behind the voters.
            await self._ask(queries.applied)
        return _health("ready", status)

    @route("GET /api/_diag/health", "anyone", current=False)
    async def health(self) -> Health:
        """Whether this node lives."""
        return _health("ok", await self._status())

    @route("GET /api/_diag/ready", "anyone")
    async def ready(self) -> Health:
        """Whether this node can serve."""
        return await self._readiness(await self._status())

    @route("GET /api/_diag/monitor", "anyone")
    async def monitor(self) -> Health:
        """For an uptime monitor: whether people can sign in and vote, and mail leaves.

        It also fails if any voting node is missing, damaged, rejoining or stalled, a fork is not acknowledged, or a
        host could not mail an alarm to its admins. A gateway must ask for readiness instead, because ballots can still
        be cast in all these cases.
        """
        deps = self._services.deps
        status = await self._status()
        health = await self._readiness(status)
        if faults := _faults(await self._members(status)):
            reasons = (f"node {voter} {FAULT_WORDS[fault]}" for voter, fault in faults.items())
            raise Refused("Unavailable", "; ".join(reasons))
        if (file := self._settings.status_file) and (trouble := await asyncio.to_thread(host_trouble, file)):
            raise Refused("Unavailable", trouble)
        try:
            for redis in filter(None, (deps.redis, deps.logins)):
                await redis.set("monitor", 1, ex=1)  # One that is full or read-only would still answer a ping.
        except RedisError as error:
            raise Refused("Unavailable", "Redis is down or full, so nobody can sign in") from error
        if await self._services.provider.block():
            raise Refused("Unavailable", "mail comes back, so the mail account seems to be blocked")
        if await self._services.provider.grave_trouble():
            raise Refused("Unavailable", "the mail provider takes no mail")
        return health

    @route("GET /api/_diag/node", "admin", current=False)
    async def node(self) -> NodeView:
        """This node in detail."""
        mutex, position = self._services.mutex.state(), self._services.position.index
        return NodeView(
            self._settings.node, self._settings.issuer, mutex, position, msgspec.to_builtins(await self._status())
        )

    @route("GET /api/_diag/cluster", "admin", current=False)
    async def cluster(self) -> ClusterView:
        """What this node knows of the others."""
        status = await self._status()
        members = await self._members(status)
        return ClusterView(
            node=status.node,
            leader=status.leader,
            term=status.term,
            voters=status.voters,
            learners=status.learners,
            connected=status.connected,
            match={str(peer): index for peer, index in status.match.items()},
            cluster_version=status.cluster_version,
            versions=status.versions,
            faults=_faults(members),
            members=members,
        )

    @route(
        "GET /api/_diag/events",
        "admin",
        answer=Media(EVENT_STREAM, "events named as in x-events", {"cluster": ClusterEvent}),
        current=False,
        limited=True,
    )
    async def cluster_events(self, req: Request, resp: Response, user: bytes) -> None:
        """Who leads and who is connected, as it changes.

        The stream ends after ten minutes: connect again with a fresh token.
        """
        hold(req, self._services.listeners.place(user))
        await self._status()
        send_events(resp, self._services.streams.while_admitted(req, self._events(req)))

    async def _events(self, req: Request) -> AsyncIterator[SSEvent | None]:
        changes = Changes()
        async for _ in moments(req):
            yield None
            status = await self._status()
            cluster = msgspec.convert(status, ClusterEvent, from_attributes=True)
            for event in changes.told(status.applied, cluster=cluster):
                yield event

    @route("GET /api/_diag/locks", "admin", current=False)
    async def locks(self) -> Locks:
        """Who holds which lock in Redis, and how much of its memory is `filled`, from 0 to 1."""
        mutex = self._services.mutex
        try:
            held = [LockView(*lock) for lock in await mutex.held(MOST_LOCKS)]
            room = await room_of(self._services.deps.redis)
        except RedisError:
            return Locks(enabled=mutex.state()["enabled"], failing=True, held=[], filled=0.0)
        return Locks(**mutex.state(), held=held, filled=room.filled)

    @route("GET /api/_diag/clock", "admin", current=False)
    async def clock(self) -> ClockView:
        """This node's clock beside the others'."""
        clock = (await self._status()).clock
        offsets = {str(peer): list(sample) for peer, sample in clock.offsets.items()}
        return ClockView(clock.now_us, clock.correction_us, clock.synchronised, offsets, clock.jump_us, clock.ahead_us)

    @route("GET /api/_diag/mailbox", "admin", "NoMailbox", current=False)
    async def mailbox(self) -> Mailbox:
        """Mail that was written to a folder."""
        return await mail_in(self._settings.mailbox)


class DrillBody(Input, frozen=True):
    force: Annotated[bool, doc("Runs it although an election is open.")] = False
    gently: Annotated[bool, doc("Makes the leader hand over instead of killing it.")] = False


class DrillList(msgspec.Struct, frozen=True):
    enabled: bool
    drills: Annotated[list[str], doc("Their names.")]


class Drills(Routes):
    @route("GET /api/_diag/drills", "admin", current=False)
    async def drills(self) -> DrillList:
        """Which drills there are."""
        runner = self._services.deps.drills
        return DrillList(runner is not None, list(runner.names) if runner is not None else [])

    @route("POST /api/_diag/drills/{name}", "admin", "DrillsDisabled UnknownDrill DrillRunning ElectionRunning")
    async def run_drill(self, name: str, body: DrillBody) -> DrillResult:
        """Run one drill against the live cluster."""
        runner = self._services.deps.drills
        if runner is None:
            raise Refused("DrillsDisabled", "the operator of this node has not enabled drills")
        if name not in runner.names:
            raise Refused("UnknownDrill", f"the drills are {', '.join(runner.names)}")
        return await runner.run(name, force=body.force, gently=body.gently)


class DiagnosticRoute(msgspec.Struct, frozen=True):
    method: Annotated[str, doc("The HTTP method.")]
    path: str
    who: Annotated[Who, doc("Who may call it.")]
    summary: str


class DiagnosticRoutes(msgspec.Struct, frozen=True):
    checks: list[DiagnosticRoute]
    drills: Annotated[list[DiagnosticRoute], doc("Empty unless the operator has enabled them.")]


class DiagnosisIndex(Routes):
    def __init__(self, services: Services, operations: Sequence[Operation]) -> None:
        super().__init__(services)
        self._checks = [
            DiagnosticRoute("GET", operation.path, operation.who, operation.summary)
            for operation in operations
            if operation.method == "get" and operation.path.startswith("/api/_diag/")
        ]

    @route("GET /api/_diag", "anyone", current=False)
    async def diagnostic_routes(self) -> DiagnosticRoutes:
        """Which checks and drills there are, and who may use them."""
        runner = self._services.deps.drills
        drills = [
            DiagnosticRoute("POST", f"/api/_diag/drills/{name}", "admin", f"Run the drill {name} on the live cluster")
            for name in (runner.names if runner else ())
        ]
        return DiagnosticRoutes(self._checks, drills)
