"""What the API gives a frontend, over real HTTP: pages, filters, events, what need not be sent again."""

import asyncio
import gzip
import json

import pytest

from ballot.client.organiser import Organiser
from ballot.http.plumbing.limits import LISTENERS_A_USER
from ballot.ledger.format.base64url import b64, unb64
from ballot.schemes.blind.client import board
from ballot.schemes.blind.voting.ballot import parse_ballot
from tests.support.api.accounts import organiser as new_organiser
from tests.support.api.streams import stream
from tests.support.api.votes import QUESTION
from tests.support.town import FRUIT, Town
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.core]


async def test_an_election_for_everyone_is_shown_without_a_token_once_it_is_no_draft(town: Town) -> None:
    organiser, voter = town.organiser_account, await town.voter()
    words = {"description": "Who leads?\r\n\r\nThink.", "organised_by": "The club", "contact": "chair@club.example"}
    about = [{"text": "", "link": "https://ada.example/"}, {"text": "Old hand", "link": ""}]
    question = {**QUESTION, "about": about}
    places = []
    for audience in ("everyone", "signed-in"):
        body = {"title": audience, "questions": [question], "audience": audience, **words}
        drafted = await town.ask("POST", "/api/elections", organiser, body)
        assert drafted.status == 201, drafted.body
        places.append(f"/api/elections/{drafted.json['id']}")
        await town.ask("POST", f"{places[-1]}/roll", organiser, {"voters": [{"email": voter.account.email}]})
    assert (await town.ask("GET", places[0])).status == 401, "a draft is for its organiser"
    for place in places:
        await town.organiser.open(unb64(place.rpartition("/")[2]))
    shown = (await town.ask("GET", places[0])).json
    assert shown["description"] == "Who leads?\n\nThink." and shown["questions"][0]["about"] == about
    definition = json.loads(unb64(shown["definition"]))
    assert (definition["organised_by"], definition["contact"]) == ("The club", "chair@club.example")
    assert "late_voters" not in definition and "audience" not in definition
    for path in ("", "/results", "/ballots"):
        answers = [await town.ask("GET", place + path) for place in places]
        assert [answer.status for answer in answers] == [200, 401]


async def test_strangers_find_only_what_is_listed_and_not_cancelled(town: Town) -> None:
    voter, stranger = await town.voter(), await town.voter()
    by_link, listed, cancelled, _ = held = [
        await town.open_for([voter.account.email], audience=audience)
        for audience in ("everyone", "listed", "listed", "signed-in")
    ]
    await town.organiser.cancel(cancelled)
    await town.caught_up()

    async def found(account=None):
        return {unb64(one["id"]) for one in (await town.ask("GET", "/api/elections", account)).json["elections"]}

    assert await found() & set(held) == {listed}
    assert await found(stranger.account) & set(held) == {listed}
    assert await found(voter.account) >= set(held)
    for election in (by_link, listed):
        assert (await town.ask("GET", f"/api/elections/{b64(election)}/results")).status == 200


async def test_elections_come_in_pages_and_by_status_and_role(town: Town) -> None:
    voter, (organiser, first) = await town.voter(), await new_organiser(town)
    own = Organiser(organiser.api)
    made = [first, *[await own.draft(title, [FRUIT]) for title in "BCDE"]]
    for election in made:
        await own.upload_roll(election, [voter.account.email])
    await own.open(made[-1])
    *drafts, opened = map(b64, made)
    pages, path = [], "/api/elections?role=organiser&limit=2"
    cursor: str | None = ""
    while cursor is not None:
        page = (await town.ask("GET", path + (f"&cursor={cursor}" if cursor else ""), organiser)).json
        pages.append([one["id"] for one in page["elections"]])
        cursor = page["next"]
    listed = [one for page in pages for one in page]
    assert listed == [opened, *reversed(drafts)]
    assert all(len(page) == 2 for page in pages[:-1])
    mine = (await town.ask("GET", "/api/elections?role=voter", voter.account)).json["elections"]
    assert [one["id"] for one in mine] == [opened]
    closed = await town.ask("GET", "/api/elections?role=voter&status=closed", voter.account)
    assert closed.json == {"elections": [], "next": None}


async def test_entries_come_in_pages(town: Town) -> None:
    found, start = [], 1
    while start:
        page = (await town.ask("GET", f"/api/ledger/entries?from={start}&to=20")).json
        found += [entry["index"] for entry in page["entries"]]
        start = page["next"]
    last = page["last"]
    assert found == list(range(1, min(20, last) + 1))
    beyond = (await town.ask("GET", f"/api/ledger/entries?from={last + 1000}")).json
    assert (beyond["entries"], beyond["next"]) == ([], None)


async def test_a_board_is_packed_and_goes_on_where_a_reader_stopped(town: Town) -> None:
    voters = [await town.voter() for _ in range(3)]
    election = await town.opened(voters)
    for voter in voters:
        await town.vote(voter, election)
    await town.organiser.close(election.id)
    await town.organiser.wait_for(election.id, {"published", "tallied"}, PATIENCE_S)
    path, organiser = f"/api/elections/{b64(election.id)}/ballots", town.organiser_account
    whole = await town.ask("GET", path, organiser)
    names = [json.loads(line)["name"] for line in whole.body.splitlines()]
    assert len(names) == 3
    packed = await town.ask("GET", path, organiser, Accept_Encoding="gzip")
    assert packed.headers["Content-Encoding"] == "gzip" and gzip.decompress(packed.body) == whole.body
    rest = await town.ask("GET", f"{path}?after={names[0]}", organiser)
    assert rest.body == b"".join(whole.body.splitlines(keepends=True)[1:])
    bucket = await town.ask("GET", f"{path}?prefix=", organiser)
    assert (bucket.body, bucket.headers["Ballot-Bucket"]) == (whole.body, "0")
    assert (await town.ask("GET", f"{path}?prefix=1", organiser)).json["refusal"] == "BadParameter"
    same = await town.ask("GET", path, organiser, If_None_Match=whole.headers["ETag"])
    assert (same.status, same.body) == (304, b"")
    listed = await town.ask("GET", f"/api/elections/{b64(election.id)}/board/names", organiser)
    assert b64(listed.body[:32]) == names[0] and len(listed.body) == 3 * 32
    ballots = await board.download(organiser.api, election.id)
    assert [b64(parse_ballot(body).name) for body in ballots] == names


async def test_an_entry_may_be_kept_by_any_cache_for_ever(town: Town) -> None:
    path, organiser = "/api/ledger/entry?index=1", town.organiser_account
    entry = await town.ask("GET", path, organiser)
    assert entry.body == town.cluster.genesis.public
    assert entry.headers["Cache-Control"] == "public, max-age=31536000, immutable"
    same = await town.ask("GET", path, organiser, If_None_Match=entry.headers["ETag"])
    assert (same.status, same.body) == (304, b"")
    beyond = await town.ask("GET", "/api/ledger/entry?index=99999999", organiser)
    assert json.loads(beyond.body)["refusal"] == "BadRange"


async def test_turnout_and_status_are_told_as_they_change(town: Town) -> None:
    voter = await town.voter()
    election = await town.opened([voter])
    path = f"/api/elections/{b64(election.id)}/events"
    events = stream(town, path, voter.account)
    assert await anext(events) == ("status", {"status": "open"})
    assert (await town.ask("HEAD", path)).status == 401
    forged = await town.ask("GET", path, Authorization="Bearer x")
    assert (forged.status, forged.json["refusal"]) == (401, "InvalidToken")
    await town.vote(voter, election)
    async with asyncio.timeout(PATIENCE_S):
        # A step may have ended before the cast.
        turnout = [await anext(events)]
        while turnout[-1] != ("turnout", {"roll": 1, "issued": 1, "cast": 1, "on_paper": 0}):
            turnout.append(await anext(events))
        assert {name for name, _ in turnout} == {"turnout"}
        await town.organiser.close(election.id)
        told = [await anext(events)]
        while told[-1] != ("status", {"status": "tallied"}):
            told.append(await anext(events))
    # Of keys and progress only whoever looks between publication and count is told.
    assert {name for name, _ in told} <= {"status", "keys", "counting"}


async def test_a_user_has_few_streams_and_a_worker_that_is_told_to_end_lets_them_go_at_once(town: Town) -> None:
    node, (organiser, draft) = town.cluster.nodes[0], await new_organiser(town)
    path = f"/api/elections/{b64(draft)}/events"
    hidden = await town.ask("GET", path, await town.account())
    assert (hidden.status, hidden.json["refusal"]) == (404, "UnknownElection"), "a draft is for its organiser"
    streams = [stream(town, path, organiser) for _ in range(LISTENERS_A_USER)]
    for one in streams:
        assert await anext(one) == ("status", {"status": "draft"})
    refused = await town.ask("GET", path, organiser)
    assert (refused.status, refused.json["refusal"]) == (429, "TooManyRequests")
    # A stream that gunicorn cuts off after its grace period lacks its last chunk, and reading it raises.
    stopping = asyncio.create_task(asyncio.to_thread(node.stop_http))
    rest = [event for one in streams async for event in one]
    await stopping
    node.start_http()
    await asyncio.to_thread(town.cluster.wait_ready)
    assert [name for name, _ in rest if name != "turnout"] == [], "only the turnout is sent by the clock"
