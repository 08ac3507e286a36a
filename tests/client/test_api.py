"""The HTTP client against a small real server: what is sent, what comes back as which exception."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import AsyncExitStack, asynccontextmanager
from typing import Any

import pytest
from aiohttp import web

from ballot.client.api import TIMEOUT_S, Api, Connections, NoAnswer, Public, Refused
from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import unb64

Handler = Callable[[web.Request], Awaitable[web.StreamResponse]]


@asynccontextmanager
async def to(*handlers: Handler, patience_s: float = 2.0, timeout_s: float = TIMEOUT_S) -> AsyncIterator[Connections]:
    """A line to one server a handler."""
    async with AsyncExitStack() as stack:
        urls = []
        for handler in handlers:
            server = web.Application()
            server.router.add_route("*", "/{path:.*}", handler)
            runner = web.AppRunner(server)
            await runner.setup()
            stack.push_async_callback(runner.cleanup)
            await web.TCPSite(runner, "127.0.0.1", 0).start()
            urls.append(f"http://127.0.0.1:{runner.addresses[0][1]}/")
        yield await stack.enter_async_context(Connections(urls, timeout_s=timeout_s, patience_s=patience_s))


async def fine(request: web.Request) -> web.Response:
    answer = {"method": request.method, "path": request.path_qs}
    return web.json_response(answer, headers={"Ledger-Index": "7", "Set-Cookie": "a=b"})


async def unavailable(request: web.Request) -> web.Response:
    problem = {"refusal": "Unavailable", "detail": "no majority"}
    return web.json_response(problem, status=503, headers={"Retry-After": "0"})


async def refusing(request: web.Request) -> web.Response:
    problem = {"status": 409, "refusal": "AlreadyCast", "detail": "spent"}
    return web.json_response(problem, status=409, content_type="application/problem+json")


async def test_an_answer_carries_status_ledger_index_and_json() -> None:
    async with to(fine) as line:
        reply = await Public(line).get("/api/ledger/entries", {"from": 1, "to": 2})
    assert (reply.status, reply.index) == (200, 7)
    assert reply.json() == {"method": "GET", "path": "/api/ledger/entries?from=1&to=2"}


async def test_a_problem_document_becomes_a_refusal_and_no_other_node_is_asked() -> None:
    async with to(refusing, fine) as line:
        with pytest.raises(Refused) as caught:
            await Api(line).ask("GET", "/api/auth/me")
    assert (caught.value.status, caught.value.refusal, caught.value.detail) == (409, "AlreadyCast", "spent")


@pytest.mark.parametrize("status", [408, 429, 500, 502, 503])
async def test_an_answer_that_settles_nothing_is_no_answer(status: int) -> None:
    async def busy(request: web.Request) -> web.Response:
        return web.Response(status=status, text="<html>", headers={"Retry-After": "3"})

    async with to(busy) as line:
        with pytest.raises(NoAnswer) as caught:
            await Public(line).cast(b"body", 0)
    assert caught.value.retry_after_s == 3


async def test_a_refused_connection_is_no_answer() -> None:
    async with Connections(["http://127.0.0.1:1"]) as line:
        with pytest.raises(NoAnswer, match=r"^GET /: Cannot connect to host 127\.0\.0\.1:1 "):
            await line.send(0, "GET", "/")


async def test_a_node_that_is_behind_is_passed_over() -> None:
    async def behind(request: web.Request) -> web.Response:
        return web.json_response({"refusal": "BadRange", "detail": "applied 3 entries"}, status=422)

    async with to(behind, fine) as line:
        assert (await Public(line).get("/")).status == 200
    async with to(behind, behind, patience_s=0.2) as line:
        with pytest.raises(NoAnswer, match="applied 3"):
            await Public(line).get("/")


async def test_a_retry_waits_as_long_as_the_most_hopeful_node_asks() -> None:
    async def later(request: web.Request) -> web.Response:
        return web.Response(status=503, headers={"Retry-After": "60"})

    async with to(later, later, patience_s=30) as line:
        with pytest.raises(NoAnswer):
            await Api(line).ask("GET", "/")


async def test_a_node_comes_back() -> None:
    seen: list[str] = []

    async def third_time(request: web.Request) -> web.StreamResponse:
        seen.append(request.headers["Idempotency-Key"])
        return await (fine(request) if len(seen) == 3 else unavailable(request))

    async with to(third_time) as line:
        reply = await Api(line).ask("POST", "/api/elections", {"title": "t"})
    assert reply.json()["method"] == "POST"
    assert len(seen) == 3
    assert len(set(seen)) == 1


async def test_a_user_sends_the_token_and_the_newest_index_seen() -> None:
    headers: list[dict[str, str]] = []

    async def note(request: web.Request) -> web.StreamResponse:
        headers.append(dict(request.headers))
        return await fine(request)

    async with to(note) as line:
        api = Api(line)
        await api.ask("GET", "/1")
        api.bearer = "abc"
        await api.ask("GET", "/2")
    assert not {"Authorization", "Ledger-Index"} & headers[0].keys()
    assert headers[1]["Authorization"] == "Bearer abc"
    assert headers[1]["Ledger-Index"] == "7"


async def test_a_cast_goes_over_a_fresh_connection_and_says_nothing_of_its_sender() -> None:
    seen: list[tuple[Any, dict[str, str], bytes]] = []

    async def note(request: web.Request) -> web.StreamResponse:
        peer = request.transport.get_extra_info("peername") if request.transport else None
        seen.append((peer, dict(request.headers), await request.read()))
        return await fine(request)

    async with to(note) as line:
        api = Api(line)
        api.bearer, api.index = "abc", 5
        await api.ask("GET", "/api/auth/me")
        for _ in range(2):
            await Public(line).cast(b"body", 0)
    assert len({peer for peer, _, _ in seen}) == 3
    for _, headers, body in seen[1:]:
        assert not {"Authorization", "Cookie", "Ledger-Index", "Idempotency-Key"} & headers.keys()
        assert headers["Content-Type"] == "application/octet-stream"
        assert headers["Connection"].lower() == "close"
        assert body == b"body"


@pytest.mark.parametrize("text", ["YQ==", "YR", "Y", "a+b/", "a b", "ä"])
def test_other_spellings_of_binary_values_are_refused(text: str) -> None:
    with pytest.raises(ValueError, match="base64url"):
        unb64(text)


async def test_only_the_opening_of_an_election_may_take_longer_than_the_time_limit() -> None:
    async def slow(request: web.Request) -> web.Response:
        await asyncio.sleep(0.5)
        return await fine(request)

    async with to(slow, patience_s=0, timeout_s=0.2) as line:
        organiser = Organiser(Api(line))
        assert (await organiser.open(bytes(16)))["path"].partition("?")[0].endswith("/open")
        with pytest.raises(NoAnswer, match="Timeout"):
            await organiser.close(bytes(16))
