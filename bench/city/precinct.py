"""One process with a part of the city's voters, some of them at a time.

Each sends the requests to /api that the voting page sends, and knows nothing of what the others saw.
"""

from __future__ import annotations

import asyncio
import os
import time
from array import array
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from multiprocessing.connection import Connection
from typing import NamedTuple
from urllib.parse import urlencode

import uvloop
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey

from ballot.client.account import Account
from ballot.client.api import Api, Connections, NoAnswer, Public, Refused, Reply
from ballot.client.log import Log, first_entry
from ballot.client.trust import Trust
from ballot.client.vote import TrustedElection
from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.ledger.format.base64url import b64
from ballot.schemes.blind.voting.ballot import parse_ballot
from bench.primes import make_key

AT_ONCE = 32
MAIL_PATIENCE_S, MOST_MAILS = 60.0, 3
TELL_EVERY = 10
KEEPSAKE_BYTES = 3000
"""About what the page seals for another device."""
STEPS = (
    "a code by mail, and with it in",
    "a credential",
    "the ballot sealed",
    "cast, the receipt verified",
)


class Citizen(NamedTuple):
    """A voter's number and answer, and the primes of the ballot key."""

    number: int
    answer: list[int]
    primes: tuple[int, int]

    async def new_key(self) -> RSAPrivateKey:
        return make_key(*self.primes)


@dataclass(frozen=True)
class Orders:
    """`genesis`: header and public payload. `opened`: the entry that opened the election."""

    urls: Sequence[str]
    genesis: tuple[bytes, bytes]
    election: bytes
    opened: int
    voters: Sequence[Citizen]


@dataclass
class Polled:
    """What became of a precinct's voters. `names` are those of the ballots that a verified receipt says are recorded.

    `unanswered` ballots got no answer at the first node, of which `found` were recorded all the same. `answered` are
    the times of all answers to casts (monotonic clock), and `steps` the seconds that all voters together waited.
    """

    names: set[bytes] = field(default_factory=set)
    newest: int = 0
    unanswered: int = 0
    found: int = 0
    answered: array[float] = field(default_factory=lambda: array("d"))
    steps: dict[str, float] = field(default_factory=lambda: dict.fromkeys(STEPS, 0.0))


def address_of(number: int) -> str:
    return f"voter{number}@example.org"


def run_precinct(orders: Orders, line: Connection) -> None:
    """A process's life: takes (address, code) from the line, says there how many more have voted, and `Polled` last."""
    os.nice(10)  # Real voters have computers of their own.
    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
        polled = runner.run(_run(orders, line))
    # The loop left the line non-blocking, and this is more than fits into it at once.
    os.set_blocking(line.fileno(), True)
    line.send(polled)


async def _run(orders: Orders, told: Connection) -> Polled:
    codes = Codes(told)
    async with Connections(orders.urls) as line:
        precinct = Precinct(orders, line, codes, told)
        waiting = iter(orders.voters)

        async def serve() -> None:
            for citizen in waiting:
                await precinct.vote(citizen)

        async with asyncio.TaskGroup() as group:
            for _ in range(AT_ONCE):
                group.create_task(serve())
        precinct.close()
    return precinct.polled


class Codes:
    """The codes that were mailed to this precinct's voters."""

    def __init__(self, line: Connection) -> None:
        self._line = line
        self._codes: defaultdict[str, asyncio.Queue[str]] = defaultdict(asyncio.Queue)
        asyncio.get_running_loop().add_reader(line.fileno(), self._take)

    def _take(self) -> None:
        while self._line.poll():
            address, code = self._line.recv()
            self._codes[address].put_nowait(code)

    async def wait_for(self, address: str) -> str:
        async with asyncio.timeout(MAIL_PATIENCE_S):
            code = await self._codes[address].get()
        del self._codes[address]
        return code


class Browser(Public):
    """Reads the log over connections that stay open, as a browser does."""

    async def get_at(self, node: int, path: str, query: Mapping[str, int | str] | None = None) -> Reply:
        return await self._connections.send(node, "GET", f"{path}?{urlencode(query)}" if query else path)


class Precinct:
    def __init__(self, orders: Orders, line: Connections, codes: Codes, told: Connection) -> None:
        self._orders, self._line, self._codes, self._told = orders, line, codes, told
        self.polled = Polled()

    def close(self) -> None:
        self._told.send(len(self.polled.names) % TELL_EVERY)

    async def vote(self, citizen: Citizen) -> None:
        number, path = citizen.number, f"/api/elections/{b64(self._orders.election)}"
        first = number % len(self._orders.urls)
        api, browser, store = Api(self._line, first), Browser(self._line, first), MemoryStore()
        account = Account(api, address_of(number), "", self._codes.wait_for)
        voter = Voter(account, Log(browser, Trust.in_genesis(*self._orders.genesis), store), store, citizen.new_key)
        with self._step(0):
            with suppress(Refused):  # The page asks before it knows whether the election is shown to everybody.
                await api.ask("GET", path)
            await asyncio.gather(browser.get("/api/nodes"), first_entry(browser))
            await self._sign_in(account)
            api.index = max(api.index, self._orders.opened)
        with self._step(1):
            election = await voter.fetch_election(self._orders.election)
            await api.ask("PUT", f"{path}/keepsake", {"data": b64(os.urandom(KEEPSAKE_BYTES))})
            await voter.ask_credential(election)
        with self._step(2):
            body = voter.fill_in(election, [citizen.answer])
        with self._step(3):
            answered = (await self._cast(voter, election, number)).json()
            self.polled.answered.append(time.monotonic())
            index = await voter.accept(election, answered)
        self.polled.names.add(parse_ballot(body).name)
        self.polled.newest = max(self.polled.newest, index)
        if len(self.polled.names) % TELL_EVERY == 0:
            self._told.send(TELL_EVERY)

    async def _sign_in(self, account: Account) -> None:
        """Whoever gets no mail asks for it again."""
        for left in reversed(range(MOST_MAILS)):
            try:
                await account.sign_in(voting=True)
                break
            except TimeoutError:
                if not left:
                    raise

    async def _cast(self, voter: Voter, election: TrustedElection, number: int) -> Reply:
        """At one node, and at the others if that does not answer."""
        first = number % len(self._orders.urls)
        try:
            return await voter.cast(election, first)
        except NoAnswer:
            self.polled.unanswered += 1
        reply = await self._line.persist(lambda node: voter.cast(election, node), first + 1)
        self.polled.found += reply.status == 200
        return reply

    @contextmanager
    def _step(self, which: int) -> Iterator[None]:
        begun = time.monotonic()
        yield
        self.polled.steps[STEPS[which]] += time.monotonic() - begun
