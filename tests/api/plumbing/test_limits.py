"""What one process keeps count of: ballots a second, places that requests hold, listeners, and turns."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import ExitStack

import pytest
from falcon.asgi import Request, Response
from falcon.testing import ASGIConductor, create_asgi_req

from ballot.http.actions.accounts import Accounts, network_of
from ballot.http.app import Application
from ballot.http.plumbing import limits
from ballot.http.plumbing.describe import Media, route
from ballot.http.plumbing.limits import Bucket, Gate, Listeners, Turns, hold
from ballot.http.plumbing.problems import Refused
from ballot.http.plumbing.proxies import read_networks
from ballot.http.services import Routes, Services
from tests.support.services import StubLedger, make_deps, refuses

MOST = 3


def test_the_bucket_takes_a_second_s_worth_and_fills_again(monkeypatch: pytest.MonkeyPatch) -> None:
    now = [100.0]
    monkeypatch.setattr("ballot.http.plumbing.limits.monotonic", lambda: now[0])
    bucket, unlimited = Bucket(2), Bucket(0)
    for waited, taken in ((0.0, 2), (0.5, 1), (9.0, 2)):
        now[0] += waited
        for _ in range(taken):
            bucket.take()
        with refuses("TooManyRequests"):
            bucket.take()
    for _ in range(1000):
        unlimited.take()


@pytest.mark.parametrize(
    ("address", "network"),
    [
        ("192.0.2.7", "192.0.2.7"),
        ("2001:db8:1:2:3:4:5:6", "2001:db8:1:2::/64"),
        ("fe80::1%eth0", "fe80::/64"),
        ("::ffff:192.0.2.7", "192.0.2.7"),
        ("", ""),
        ("unix:", "unix:"),
    ],
)
def test_a_client_is_an_address_or_what_one_holder_of_ipv6_has(address: str, network: str) -> None:
    assert network_of(address) == network


# -- listeners


@pytest.mark.parametrize(
    ("others", "user"),
    [
        ([b"ada"] * limits.LISTENERS_A_USER, b"ada"),
        ([limits.STRANGER] * limits.STRANGERS, limits.STRANGER),
        ([str(number).encode() for number in range(limits.LISTENERS)], b"one more"),
    ],
    ids=["one user", "strangers", "all together"],
)
def test_a_worker_has_only_so_many_listeners_who_may_come_back(others: list[bytes], user: bytes) -> None:
    listeners = Listeners()
    with ExitStack() as stack:
        for other in others[1:]:
            stack.enter_context(listeners.place(other))
        for _ in range(2):
            with listeners.place(others[0]), refuses("TooManyRequests"), listeners.place(user):
                pass
        with listeners.place(b"somebody who has logged in"):
            pass


@pytest.mark.parametrize(
    ("others", "user", "detail"),
    [
        ([b"ada"] * 2, b"ada", "you have 2 streams open, which is the limit: close one first"),
        ([limits.STRANGER] * 3, limits.STRANGER, "3 streams are open without a login"),
        ([b"ada", b"bo", b"cy", b"di"], b"ed", "4 streams are open, which is this server's limit"),
    ],
)
def test_a_refused_listener_is_told_which_limit_is_reached(others: list[bytes], user: bytes, detail: str) -> None:
    listeners = Listeners(most=4, of_a_user=2, strangers=3)
    with ExitStack() as stack:
        for other in others:
            stack.enter_context(listeners.place(other))
        with pytest.raises(Refused) as refused, listeners.place(user):
            pass
    assert refused.value.detail.startswith(detail)
    assert refused.value.headers["Retry-After"] == "30"


# -- places that requests hold


class Slow(Routes):
    """Waits before it answers, as everything does that asks a database; then its answer takes a while."""

    gate = Gate(MOST)
    most = now = 0

    @route("GET /slow", "anyone", "Overloaded", answer=Media("text/plain", ""), current=False)
    async def slow(self, req: Request, resp: Response) -> None:
        hold(req, self.gate)
        await asyncio.sleep(0.001)
        if req.get_header("Fail"):
            raise RuntimeError("our bug")
        resp.stream = self._pieces()

    async def _pieces(self) -> AsyncIterator[bytes]:
        self.now += 1
        self.most = max(self.most, self.now)
        await asyncio.sleep(0.001)
        yield b"piece"
        self.now -= 1


@pytest.mark.parametrize(
    ("method", "headers", "status"), [("GET", {}, 200), ("HEAD", {}, 200), ("GET", {"Fail": "1"}, 500)]
)
async def test_who_asks_at_once_gets_no_more_places_than_there_are(
    method: str, headers: dict[str, str], status: int
) -> None:
    """Counted only when the answer begins, all who asked before that would be let in."""
    services, app = Services(make_deps(StubLedger())), Application()
    app.add(services, slow := Slow(services))
    async with ASGIConductor(app) as conductor:
        for _ in range(3):
            asked = (conductor.simulate_request(method, "/slow", headers=headers) for _ in range(5 * MOST))
            statuses = sorted([answer.status_code for answer in await asyncio.gather(*asked)])
            assert statuses == sorted([status] * MOST + [503] * 4 * MOST)
            assert slow.gate.free == MOST
    assert slow.most <= MOST


# -- turns


class Line:
    """Who asks, in order; `served` is who had a turn, `refused` who was turned away."""

    def __init__(self, turns: Turns) -> None:
        self.turns = turns
        self.served: list[str] = []
        self.refused: list[str] = []
        self.most = self._now = 0

    async def ask(self, client: str) -> None:
        try:
            async with self.turns.take(client):
                self.served.append(client)
                self._now += 1
                self.most = max(self.most, self._now)
                await asyncio.sleep(0.001)
                self._now -= 1
        except Refused as refused:
            assert refused.refusal == "Overloaded" and int(refused.headers["Retry-After"]) > 0
            self.refused.append(client)


async def all_at_once(turns: Turns, *clients: str) -> Line:
    line = Line(turns)
    await asyncio.gather(*map(line.ask, clients))
    return line


async def test_one_who_asks_a_hundred_times_keeps_others_waiting_for_one_turn_alone() -> None:
    line = await all_at_once(Turns(2, 200), *["stranger"] * 100, "voter")
    assert line.most == 2 and len(line.served) == 101
    assert line.served.index("voter") <= 4


async def test_a_full_queue_turns_away_whoever_has_the_most_in_it_or_came_last() -> None:
    line = await all_at_once(Turns(1, 10), *["stranger"] * 50, *["voter"] * 3, "other")
    assert set(line.refused) == {"stranger"}
    assert line.served.count("voter") == 3 and line.served.count("other") == 1
    line = await all_at_once(Turns(1, 3), *"abcdef")
    assert line.served == ["a", "b", "c", "d"] and line.refused == ["e", "f"]


@pytest.mark.parametrize("gone", range(4))
async def test_who_goes_away_leaves_its_place_to_the_next(gone: int) -> None:
    line = Line(Turns(1, 10))
    for _ in range(3):
        asked = [asyncio.create_task(line.ask(client)) for client in "aabc"]
        await asyncio.sleep(0)
        asked[gone].cancel()
        await asyncio.gather(*asked, return_exceptions=True)
    assert line.turns._free == 1 and not line.turns._queues


@pytest.mark.parametrize(("trusted", "client"), [(False, "192.0.2.7"), (True, "203.0.113.9")])
async def test_a_forwarded_address_counts_only_where_the_operator_trusts_a_proxy(trusted: bool, client: str) -> None:
    """Of several the last, which the proxy wrote: a client may have made up the others."""
    accounts = Accounts(Services(make_deps(StubLedger(), trust_forwarded=trusted)))
    request = create_asgi_req(headers={"X-Forwarded-For": "198.51.100.1, 203.0.113.9"})
    request.scope["client"] = ("192.0.2.7", 50_000)
    assert accounts.client(request) == client


@pytest.mark.parametrize(
    ("peer", "client"),
    [("10.1.2.3", "203.0.113.9"), ("::ffff:10.1.2.3", "203.0.113.9"), ("::1", "203.0.113.9"), ("10.2.0.1", "10.2.0.1")],
)
async def test_where_proxies_are_named_nobody_else_forwards_an_address(peer: str, client: str) -> None:
    deps = make_deps(StubLedger(), trust_forwarded=True, trusted_proxies=read_networks("192.0.2.7, 10.1.0.0/16"))
    request = create_asgi_req(headers={"X-Forwarded-For": "203.0.113.9"})
    request.scope["client"] = (peer, 50_000)
    assert Accounts(Services(deps)).client(request) == client
