"""The log's events through the routes, the Python client, the commands and the example projection."""

import asyncio
import json
import os
import sqlite3
import sys
from contextlib import AsyncExitStack, asynccontextmanager, closing, suppress
from functools import partial
from pathlib import Path

import aiohttp
import psycopg
import pytest

from ballot.client.api import Api
from ballot.client.events import events
from ballot.http.views import ledger_stream
from ballot.ledger.format.base64url import b64, unb64
from ballot.ledger.store.lane import Lane, with_options
from ballot.projections import event_index
from tests.support.api.accounts import create
from tests.support.auditing import run
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

EVENTS = "/api/ledger/events"
STREAM = {"Accept": "text/event-stream"}


@pytest.fixture(scope="module")
def counted(town):
    async def hold():
        voters = [await town.voter() for _ in range(2)]
        election = await town.open_for([voter.account.email for voter in voters])
        for voter in voters:
            await town.vote(voter, await voter.fetch_election(election))
        await town.counted(election)
        await town.export()
        return b64(election)

    return town.run(hold())


async def listed(town, query="", position=1, direction="from"):
    """The events of all pages."""
    found = []
    while position:
        page = (await town.ask("GET", f"{EVENTS}?{direction}={position}&{query}", town.organiser_account)).json
        found += page["events"]
        position = page["next"] if page["next"] and page["next"] <= page["last"] else None
    return found


async def test_the_route_and_the_command_list_the_same_events(town, counted):
    printed = await asyncio.to_thread(run, "log", town.cluster.nodes[0].url, "--json")
    verified = [json.loads(line) for line in printed.stdout.splitlines()]
    assert printed.exit_code == 0 and verified[0]["hash"] == town.cluster.genesis.hash.hex()
    assert (await listed(town, "limit=7"))[: len(verified)] == verified
    registered = [event for event in verified if event["kind"] == "UserRegistered"]
    assert {name for event in registered for name in event["fields"]} - {"command"} == {"user"}  # No private part.


@pytest.mark.parametrize("kinds", [[], ["BallotCast"], ["UserRegistered", "ElectionClosed", "CredentialIssued"]])
@pytest.mark.parametrize("by_election", [False, True])
async def test_filters_find_the_same_in_both_directions(town, counted, kinds, by_election, monkeypatch):
    everything = await listed(town, "limit=1000")
    wanted = [event for event in everything if not kinds or event["kind"] in kinds]
    query = f"limit=3&kind={','.join(kinds)}" if kinds else "limit=50"
    if by_election:
        wanted = [event for event in wanted if event["fields"].get("election") == counted]
        query += f"&election={counted}"
        monkeypatch.setattr(event_index, "PAGE_BYTES", 900)
    assert len(wanted) >= 2
    assert (await listed(town, query))[: len(wanted)] == wanted
    assert await listed(town, query, len(everything) + 1, "before") == wanted[::-1]


async def test_one_event_is_whole_and_proven_and_its_fields_need_a_login(town, counted):
    query = f"kind=ElectionOpened&election={counted}"
    [short] = await listed(town, query)
    assert "definition" in short["omitted"] and "definition" not in short["fields"]
    path = f"{EVENTS}/{short['index']}"
    whole = (await town.ask("GET", path, town.organiser_account)).json
    entry = await town.log().proven(short["index"], whole | {"note": whole["checkpoint"]})
    assert unb64(whole["fields"]["definition"]) == entry.fields["definition"] and "omitted" not in whole
    for event in (await town.ask("GET", path)).json, *(await town.ask("GET", f"{EVENTS}?{query}")).json["events"]:
        assert event["hash"] == entry.hash.hex() and "fields" not in event


@pytest.mark.parametrize(
    ("request_", "headers", "refusal", "named"),
    [
        ("?kind=BallotCast,ElectionClose", {}, "BadParameter", "'ElectionClose' (did you mean ElectionClosed?)"),
        ("?kind=", {}, "BadParameter", "kind"),
        ("?kind=%00", STREAM, "BadParameter", "kind"),
        ("?election=7", {}, "BadParameter", "election"),
        (f"?election={'A' * 22}%0A", {}, "BadParameter", "election"),
        (f"?election={'A' * 22}", STREAM, "UnknownElection", "A" * 22),
        ("?from=0", {}, "BadParameter", "from"),
        ("?from=99999999", {}, "BadRange", "from"),
        ("?from=1&before=5", {}, "BadParameter", "before"),
        ("?before=5", STREAM, "BadParameter", "before"),
        ("?limit=1001", {}, "BadParameter", "limit"),
        ("", STREAM | {"Last-Event-ID": "-1"}, "BadParameter", "Last-Event-ID"),
        ("", STREAM | {"Last-Event-ID": "9" * 19}, "BadRange", "Last-Event-ID"),
        ("", {"Accept": "text/csv"}, "NotAcceptable", "text/event-stream"),
        ("/0", {}, "BadRange", "index"),
        ("/" + "9" * 30, {}, "BadRange", "index"),
    ],
)
async def test_a_wrong_filter_or_position_is_named(town, request_, headers, refusal, named):
    problem = (await town.ask("GET", EVENTS + request_, **headers)).json
    assert problem["refusal"] == refusal and named in problem["detail"]


async def test_last_event_id_takes_the_place_of_from(town, counted):
    url = f"{town.cluster.nodes[0].url}{EVENTS}?from=1"
    async with aiohttp.ClientSession() as session, session.get(url, headers=STREAM | {"Last-Event-ID": "3"}) as stream:
        assert stream.content_type == "text/event-stream"
        await stream.content.readuntil(b"\n\n")
        message = await stream.content.readuntil(b"\n\n")
    assert message.startswith(b'id: 4\ndata: {"index":4,') and b"fields" not in message


async def test_subscribers_share_their_readings(town, monkeypatch):
    election = await town.draft([])
    readings = []
    page_from = ledger_stream.page_from

    async def noted(*arguments):
        readings.append(await page_from(*arguments))
        return readings[-1]

    streams = [events(town.organiser_account.api, election=election) for _ in range(20)]
    async with asyncio.timeout(PATIENCE_S):
        await asyncio.gather(*map(anext, streams))
        monkeypatch.setattr(ledger_stream, "page_from", noted)
        await town.organiser.upload_roll(election, ["reader@example.org"])
        assert {event["kind"] for event in await asyncio.gather(*map(anext, streams))} == {"VotersAdded"}
    await asyncio.gather(*(stream.aclose() for stream in streams))
    assert len([page for page in readings if page.events]) < 10


async def test_a_guest_gets_no_fields_from_the_reading_of_a_subscriber_with_a_login(town):
    election = await town.draft([])
    streams = [events(api, election=election) for api in [town.organiser_account.api, Api(town.line)] * 5]
    async with asyncio.timeout(PATIENCE_S):
        received = await asyncio.gather(*map(anext, streams))
        await town.organiser.upload_roll(election, ["reader@example.org"])
        received += await asyncio.gather(*map(anext, streams))
    await asyncio.gather(*(stream.aclose() for stream in streams))
    assert ["fields" in event for event in received] == [True, False] * 10


async def test_entries_of_an_earlier_version_are_indexed_and_only_broken_rules_make_void(town, counted, monkeypatch):
    monkeypatch.setattr(event_index, "FILL_ENTRIES", 7)
    dsn = with_options(town.cluster.nodes[0].settings.dsn, "-c search_path=upgraded,public")
    connect = partial(psycopg.AsyncConnection.connect, dsn, autocommit=True)
    async with await connect() as connection, AsyncExitStack() as stack:
        lane = Lane(await connect())
        stack.push_async_callback(lane.close)
        await connection.execute("create schema upgraded")
        stack.push_async_callback(connection.execute, "drop schema upgraded cascade")
        before = set(await (await connection.execute("table event_index")).fetchall())
        for table in ("event_index", "skipped_entries"):  # For these connections, they hide the real ones.
            await connection.execute(f"create table upgraded.{table} (like public.{table} including all)")
        await event_index.fill_event_index(connection, lane)
        assert before and before <= set(await (await connection.execute("table event_index")).fetchall())
        await connection.execute("insert into skipped_entries values (2, '', 'UnknownKind'), (3, '', 'DoubleVote')")
        assert [void for _, void in await event_index.read(connection, [1, 2, 3])] == [False, False, True]


@asynccontextmanager
async def running(*arguments, **options):
    process = await asyncio.create_subprocess_exec(sys.executable, *arguments, **options)
    try:
        yield process
    finally:
        process.kill()
        await process.wait()


async def test_the_example_projection_resumes_and_agrees_with_the_api(town, counted, tmp_path):
    example = Path(__file__).parents[3] / "examples/projection.py"
    key = (await create(town.organiser_account, "read"))["key"]
    settings = os.environ | {"SERVER_URL": town.cluster.nodes[0].url, "BALLOT_API_KEY": key}
    voters = [await town.voter() for _ in range(2)]
    election = await town.open_for([voter.account.email for voter in voters])

    async def agrees():
        paths = [f"/api/elections/{id_}" for id_ in (counted, b64(election))]
        views = [await town.ask("GET", path, town.organiser_account) for path in paths]
        wanted = {(view.json["id"], view.json["cast"], view.json["status"] == "tallied") for view in views}
        with closing(sqlite3.connect(tmp_path / "turnout.db")) as database, suppress(sqlite3.OperationalError):
            return wanted <= set(database.execute("select id, ballots, counted from elections"))

    for number, voter in enumerate(voters, 1):
        async with running(example, env=settings, cwd=tmp_path):
            await town.vote(voter, await voter.fetch_election(election))
            assert await town.cast_count(election) == number
            await until(agrees)


async def test_the_command_follows_a_server(town):
    election = await town.draft([])
    await town.export()
    words = ["replay", "log", town.cluster.nodes[0].url, "--follow", "--election", b64(election)]
    async with running("-m", "ballot", *words, stdout=asyncio.subprocess.PIPE) as process, asyncio.timeout(PATIENCE_S):
        assert b" ElectionDrafted " in await process.stdout.readline()
        await town.organiser.upload_roll(election, ["follower@example.org"])
        assert b" VotersAdded " in await process.stdout.readline()
