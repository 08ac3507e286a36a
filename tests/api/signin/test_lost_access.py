"""On a server for members, access that has ended stays ended, also for a page that is still open."""

import asyncio
from contextlib import asynccontextmanager

import pytest

from ballot.http.signin.access import Access
from ballot.ledger.format.base64url import b64
from ballot.voting import orders
from tests.support.coded import Coded
from tests.support.drafting import Committee, Vote, question
from tests.support.in_process import InProcessCluster
from tests.support.ledgers import scrubbed_town
from tests.support.links import link_login, mailed_link
from tests.support.town import refusal
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.cluster


@pytest.fixture(scope="module")
def server():
    yield from scrubbed_town(InProcessCluster, nodes=1, BALLOT_MEMBERS_ONLY="1", BALLOT_AUTH_PER_CLIENT="0")


async def test_a_corrected_address_stays_ended_when_the_copy_is_erased(server):
    stranger = await server.account()
    member = await server.account()
    first = await Coded.opened(server, "both", (stranger.email, member.email), scheme="open", personal_links=True)
    await first.ask("POST", "/mail", {"kind": "invitation"})
    link = await mailed_link(server, first.id, stranger.email)
    await first.act(orders.CANCELLING, "/cancel", {})
    copy = await Coded.drafted(server, "both", scheme="open")
    lines = [copy.line(voter) for voter in first.voters[:2]]
    lines[0]["email"] = stranger.email
    lines[1]["email"] = member.email
    await copy.ask("POST", "/roll", {"voters": lines})
    await copy.ask("PATCH", f"/roll/{b64(first.voters[0])}", {"email": "vera@club.example"})
    await copy.open()
    await copy.act(orders.CANCELLING, "/cancel", {})

    async def access():
        await server.all_applied()
        statuses = [(await server.ask("GET", "/api/ledger/entries", person)).status for person in (stranger, member)]
        return statuses, await refusal(link_login(server, link))

    assert await access() == ([403, 200], "LinkEnded")
    await copy.ask("POST", "/erasure", {})
    assert await access() == ([403, 200], "LinkEnded")


@asynccontextmanager
async def listening(account, path):
    """Opens a stream, and waits until it has begun."""
    async with account.api.stream(path, 0, PATIENCE_S) as chunks, asyncio.timeout(PATIENCE_S):
        await anext(chunks)
        yield chunks


async def read_until(chunks, text):
    """Returns whether the text comes before the stream ends."""
    async for chunk in chunks:
        if text in chunk:
            return True
    return False


@pytest.mark.parametrize("is_erased", [False, True])
async def test_a_meetings_stream_ends_with_its_readers_access(server, is_erased):
    committee = await Committee.of(server)
    meeting = await committee.meeting()
    rolf = await server.account()
    members = Vote(committee, meeting)
    if is_erased:  # A running meeting holds back the erasure of its members, so he reads it as an observer.
        await members.post("/committee", email=rolf.email, seat="observer")
    else:
        await members.post("/roll", voters=[{"email": rolf.email}])
    vote = await committee.add_vote(meeting, title="Strike", questions=[question("Leader", "Ada", "Bo")])
    await server.all_applied()
    path = f"/api/meetings/{meeting}/events"
    async with listening(rolf, path) as his_stream, listening(committee.voters[0], path) as members_stream:
        if is_erased:
            await rolf.api.ask("POST", "/api/auth/erase", {"refresh_token": rolf.refresh_token})
        else:
            [line] = [line for line in (await members.get("/roll"))["voters"] if line["email"] == rolf.email]
            await committee.ask("DELETE", f"/elections/{meeting}/roll/{line['id']}")
        await vote.open()
        assert await read_until(members_stream, b"Strike")
        assert not await read_until(his_stream, b"Strike")


async def test_a_vote_makes_no_stream_of_the_hall_ask_for_access_again(server, monkeypatch):
    committee = await Committee.of(server)
    meeting = await committee.meeting()
    vote = await committee.add_vote(meeting, questions=[question("Leader", "Ada", "Bo")])
    admitted = []
    admit = Access.admit

    async def note_and_admit(access, req, election=None):
        admitted.append(req.path)
        await admit(access, req, election)

    monkeypatch.setattr(Access, "admit", note_and_admit)
    path = f"/api/meetings/{meeting}/events"
    async with listening(committee.voters[0], path) as stream:
        await vote.open()
        await vote.count({"Ada": 7})
        assert await read_until(stream, b"tallied")
    assert admitted.count(path) == 1
