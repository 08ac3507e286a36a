"""The whole day: a city is invited and votes, the leader is killed, ballots are published, counted and audited."""

import asyncio
import multiprocessing
import os
import time
from collections.abc import AsyncIterator, Awaitable, Callable, Iterator, Sequence
from contextlib import asynccontextmanager, contextmanager
from dataclasses import dataclass, field
from functools import partial
from itertools import pairwise
from multiprocessing.connection import Connection
from typing import Any

from ballot.client.account import Account
from ballot.client.api import Api, Connections, Public
from ballot.client.organiser import Organiser
from ballot.client.voter import BALLOT_KEY_BITS
from ballot.client.waiting import same_entry
from ballot.demo.casting import find_leader
from ballot.demo.checks import Show
from ballot.demo.sample import SampleBallots
from ballot.local.cluster import Cluster, ClusterNode
from ballot.local.ports import free_port
from ballot.replay.audit.report import Report
from ballot.replay.audit.run import audit
from ballot.replay.export.source import open_source
from ballot.schemes.blind.client import board
from ballot.voting.definitions.question import Question
from bench import smtp
from bench.primes import make_pairs
from bench.processes import memory_mib, with_children
from tests.support.held import leaders, logged
from tests.support.town import PUBLIC

from .precinct import Citizen, Orders, Polled, address_of, run_precinct

ORGANISER, PASSWORD = "organiser@example.org", "correct horse battery staple"
PATIENCE_S = 3600.0
POLL_S = 0.5
BATCH_MS = 100
"""Three nodes on a few cores: what they do once for many ballots leaves time for the voters."""
ELECTION_MS = 600
"""The voters compute on the same cores, and a virtual machine may stand still for a moment."""


@dataclass
class Day:
    """What the day brought. `parts` are (what, seconds), `polled` is what each precinct's voters saw, and `memory` the
    most that one process of a kind had, in MiB. `held` are the log lines about event loops.
    """

    question: Question
    answers: Sequence[list[int]]
    parts: list[tuple[str, float]] = field(default_factory=list)
    polled: list[Polled] = field(default_factory=list)
    killed_at: float = 0.0
    election_s: float = 0.0
    leaders: int = 0
    held: list[dict[str, Any]] = field(default_factory=list)
    mails: int = 0
    names: set[bytes] = field(default_factory=set)
    results: dict[str, Any] = field(default_factory=dict)
    digests: set[str] = field(default_factory=set)
    report: Report | None = None
    memory: dict[str, float] = field(default_factory=dict)

    @property
    def voters(self) -> int:
        return len(self.answers)

    @property
    def acknowledged(self) -> set[bytes]:
        return set[bytes]().union(*(one.names for one in self.polled))

    @property
    def gap_s(self) -> float:
        """The longest time between two answers to casts, of those that ended after the kill."""
        times = sorted(time for one in self.polled for time in one.answered)
        return max((later - earlier for earlier, later in pairwise(times) if later > self.killed_at), default=0.0)


class Town:
    """The cluster, its mail, and the one who organises the election."""

    def __init__(self, sample: SampleBallots, answers: Sequence[list[int]], precincts: int, show: Show) -> None:
        self._sample, self._answers, self._show = sample, answers, show
        self._precincts = precincts
        self._mail_port = free_port()
        mail = {"BALLOT_MAILBOX": "", "BALLOT_SMTP_URL": f"smtp+plain://127.0.0.1:{self._mail_port}"}
        sparing = {"BALLOT_BATCH_MS": str(BATCH_MS), "BALLOT_ELECTION_MS": str(ELECTION_MS)}
        self.cluster = Cluster.temporary(
            settings={
                "BALLOT_HELD_MS": os.environ.get("BALLOT_HELD_MS", "0"),
                **PUBLIC,
                **sparing,
                **mail,
            }
        )
        self._codes: asyncio.Queue[str] = asyncio.Queue()
        self._lines: list[Connection] = []
        self.day = Day(sample.question, answers)

    async def run(self) -> Day:
        """The whole day."""
        return await self._measure(self._hold)

    async def open(self) -> Day:
        """Only its beginning: everybody is on the roll, and the election is open."""
        return await self._measure(self._begin)

    async def _measure(self, work: Callable[[], Awaitable[None]]) -> Day:
        begun = time.monotonic()
        await work()
        self.day.parts.append(("all of it", time.monotonic() - begun))
        nodes = self.cluster.nodes
        kinds = {"a ledger process": [node.ledger_pid for node in nodes], "an HTTP worker": _workers(nodes)}
        self.day.memory = {kind: max(memory_mib(pid)[1] for pid in pids) for kind, pids in kinds.items()}
        self.day.leaders = leaders(self.cluster)
        self.day.held = list(logged((node.log for node in nodes), log="ballot.loop"))
        return self.day

    async def _hold(self) -> None:
        with self._part("keys made, three nodes started"):
            citizens = await asyncio.to_thread(self._citizens)
            await asyncio.to_thread(self.cluster.start)
        async with self._organising() as (line, api):
            organiser = Organiser(api)
            election = await self._open(organiser)
            await self._invite(organiser, election)
            await self._vote(line, citizens, election, api.index)
            await self._count(organiser, election)
            await self._check(line, api, election)

    async def _begin(self) -> None:
        with self._part("three nodes started"):
            await asyncio.to_thread(self.cluster.start)
        async with self._organising() as (_, api):
            await self._open(Organiser(api))

    @asynccontextmanager
    async def _organising(self) -> AsyncIterator[tuple[Connections, Api]]:
        """The mail server runs, and the organiser is signed in."""
        urls = [node.url for node in self.cluster.nodes]
        async with (
            smtp.serve(self._post, self._mail_port),
            Connections(urls) as line,  # With the time limits that people's own programs have.
        ):
            account = Account(Api(line), ORGANISER, PASSWORD, lambda _: self._codes.get())
            await account.register()
            await self.cluster.grant(ORGANISER, "organiser")
            staying = asyncio.create_task(account.stay())
            yield line, account.api
            staying.cancel()

    def _citizens(self) -> list[Citizen]:
        """Every voter with a key of the own; see `bench.primes`."""
        pairs = make_pairs(len(self._answers), BALLOT_KEY_BITS)
        return [Citizen(number, *one) for number, one in enumerate(zip(self._answers, pairs, strict=True))]

    def _post(self, address: str, octets: bytes) -> None:
        """A code goes to the precinct of its voter."""
        self.day.mails += 1
        if not (code := smtp.code_in(octets)):
            return
        if address == ORGANISER:
            self._codes.put_nowait(code)
        else:
            number = int(address.removeprefix("voter").partition("@")[0])
            self._lines[number % self._precincts].send((address, code))

    async def _open(self, organiser: Organiser) -> bytes:
        with self._part("the roll uploaded"):
            election = await organiser.draft(self._sample.title, [self._sample.question])
            await organiser.upload_roll(election, map(address_of, range(len(self._answers))))
        with self._part("opened: the roll frozen, keys made"):
            await organiser.open(election)
        return election

    async def _invite(self, organiser: Organiser, election: bytes) -> None:
        with self._part("everybody invited by mail"):
            await organiser.mail(election, "invitation")
            await self._follow("mailed", partial(_mailed, organiser, election))

    async def _vote(self, line: Connections, citizens: Sequence[Citizen], election: bytes, opened: int) -> None:
        genesis, count = self.cluster.genesis, len(citizens)
        step, half = self._show.bar("voting", count), count // 2
        voted = 0
        killing: asyncio.Task[None] | None = None

        def count_voters(more: int) -> None:
            nonlocal voted, killing
            voted += more
            for _ in range(more):
                step()
            if voted >= half and killing is None:
                killing = asyncio.create_task(self._kill(line))

        with self._part("voted: everybody, the leader killed half way"):
            orders = [
                Orders(line.urls, (genesis.header, genesis.public), election, opened, citizens[at :: self._precincts])
                for at in range(self._precincts)
            ]
            self.day.polled = await asyncio.gather(*(self._poll(one, count_voters) for one in orders))
            assert killing is not None
            await killing

    async def _poll(self, orders: Orders, count: Callable[[int], None]) -> Polled:
        context = multiprocessing.get_context("spawn")
        ours, theirs = context.Pipe()
        self._lines.append(ours)
        process = context.Process(target=run_precinct, args=(orders, theirs), daemon=True)
        process.start()
        theirs.close()
        ended = asyncio.get_running_loop().create_future()
        asyncio.get_running_loop().add_reader(ours.fileno(), partial(_listen, ours, count, ended))
        polled: Polled = await ended
        await asyncio.to_thread(process.join)
        return polled

    async def _kill(self, line: Connections) -> None:
        """kill -9 for the leader; it is started again once another one leads."""
        public, nodes = Public(line), self.cluster.nodes
        victim = await find_leader(public, range(len(nodes)))
        nodes[victim].kill_ledger()
        self.day.killed_at = time.monotonic()
        await find_leader(public, [place for place in range(len(nodes)) if place != victim])
        self.day.election_s = time.monotonic() - self.day.killed_at
        nodes[victim].start_ledger()

    async def _count(self, organiser: Organiser, election: bytes) -> None:
        with self._part("closed, the ballots published"):
            await organiser.close(election)
            await self._follow("published", partial(_number, organiser, election, "published"))
            await organiser.wait_for(election, ("published", "tallied"), PATIENCE_S)
        with self._part("counted by every node, the count attested"):
            await self._follow("opened", partial(_number, organiser, election, "opened"))
            await _until(lambda: _is_attested(organiser, election, len(self.cluster.nodes)))
            self.day.results = await organiser.results(election)

    async def _check(self, line: Connections, api: Api, election: bytes) -> None:
        with self._part("every voter looked for the ballot on the board"):
            self.day.names = await board.names(api, election)
        _, digests = await same_entry(line, api.index, PATIENCE_S)
        self.day.digests = set(digests)
        with self._part("audited, from the genesis on"):
            self.day.report = await asyncio.to_thread(self._audit, line.urls[0])

    def _audit(self, url: str) -> Report:
        return audit(open_source(url), genesis_hash=self.cluster.genesis.hash)

    async def _follow(self, what: str, ask: Callable[[], Awaitable[int]]) -> None:
        """Shows how many are done, until everybody is. Raises TimeoutError after an hour."""
        step, done, deadline = self._show.bar(what, self.day.voters), 0, time.monotonic() + PATIENCE_S
        while done < self.day.voters:
            began = time.monotonic()
            done, before = await ask(), done
            for _ in range(done - before):
                step()
            if began > deadline:
                raise TimeoutError("an hour was not enough")
            # The more there is, the longer counting takes: it must not become the work itself.
            await asyncio.sleep(max(POLL_S, 9 * (time.monotonic() - began)))

    @contextmanager
    def _part(self, what: str) -> Iterator[None]:
        begun = time.monotonic()
        with self._show.stage(what):
            yield
        self.day.parts.append((what, time.monotonic() - begun))


def _listen(line: Connection, count: Callable[[int], None], ended: asyncio.Future[Polled]) -> None:
    """What a precinct says: how many more have voted, and in the end all that it saw."""
    try:
        said = line.recv()
    except EOFError:
        asyncio.get_running_loop().remove_reader(line.fileno())
        if not ended.done():
            ended.set_exception(ChildProcessError("a precinct ended too soon"))
        return
    if isinstance(said, Polled):
        ended.set_result(said)
    else:
        count(said)


def _workers(nodes: Sequence[ClusterNode]) -> list[int]:
    return [pid for node in nodes for pid in with_children(node.http_pid) - {node.http_pid}]


async def _until(come: Callable[[], Awaitable[bool]]) -> None:
    """Raises TimeoutError after an hour."""
    deadline = time.monotonic() + PATIENCE_S
    while not await come():
        if time.monotonic() > deadline:
            raise TimeoutError("an hour was not enough")
        await asyncio.sleep(POLL_S)


async def _mailed(organiser: Organiser, election: bytes) -> int:
    counts = (await organiser.mailed(election))["counts"]
    return sum(one["count"] for one in counts if (one["kind"], one["state"]) == ("invitation", "sent"))


async def _number(organiser: Organiser, election: bytes, what: str) -> int:
    return int((await organiser.election(election))[what])


async def _is_attested(organiser: Organiser, election: bytes, nodes: int) -> bool:
    return len((await organiser.results(election))["attestations"]) == nodes
