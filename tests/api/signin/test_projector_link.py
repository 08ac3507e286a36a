"""The link that shows a meeting's screen without a login, on a server with default settings."""

import asyncio
import json
from contextlib import aclosing
from types import SimpleNamespace

import pytest

from ballot.ledger.format.base64url import b64, unb64
from tests.support.api.accounts import organiser
from tests.support.api.route_addresses import address_of
from tests.support.api.streams import stream
from tests.support.coded import in_days
from tests.support.in_process import InProcessCluster
from tests.support.ledgers import scrubbed_town
from tests.support.restoring import restart_town
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.cluster

CONTACT = "secretary@example.org"
ELECTION = {
    "text": "Chair",
    "method": "plurality",
    "options": ["Ada", "Bo"],
    "max_choices": 1,
    "about": [{"text": "I keep bees."}, {}],
    "rules": {"ties": "decide"},
}


@pytest.fixture(scope="module")
def town():
    yield from scrubbed_town(InProcessCluster, nodes=1, BALLOT_MEMBERS_ONLY="1")


def holder_of(secret):
    """Stands in for an account whose token is the link's secret."""
    return SimpleNamespace(api=SimpleNamespace(bearer=secret))


async def link_of(town, meeting):
    await town.caught_up()
    told = await town.ask("GET", f"/api/meetings/{b64(meeting)}/projector-link", town.organiser_account)
    return holder_of(told.json["secret"])


async def revoke(town, meeting):
    await town.organiser_account.api.ask("DELETE", f"/api/meetings/{b64(meeting)}/projector-link")


def screen(town, meeting, account):
    return aclosing(stream(town, f"/api/meetings/{b64(meeting)}/screen", account))


async def shown(town, meeting, account):
    """Returns the first event of each name, up to `meeting`, which comes last."""
    await town.caught_up()
    states = {}
    async with asyncio.timeout(PATIENCE_S), screen(town, meeting, account) as events:
        async for name, fields in events:
            states[name] = fields
            if name == "meeting":
                break
    return states


async def refusal_of(town, meeting, account):
    await town.caught_up()
    asking = town.ask("GET", f"/api/meetings/{b64(meeting)}/screen", account)
    return (await asyncio.wait_for(asking, PATIENCE_S)).json["refusal"]


async def meeting_with_tie(town):
    """Returns the chair, the counted vote and the members, of whom one was excluded."""
    chair = await town.organiser.call_meeting("General meeting", contact=CONTACT)
    voters = [await town.voter() for _ in range(3)]
    await town.organiser.upload_roll(chair.meeting, [voter.account.email for voter in voters])
    vote = await chair.add_vote({"title": "Chair", "questions": [ELECTION]})
    await chair.begin()
    members = [member async for member in town.organiser.voters(chair.meeting)]
    for member in members:
        await chair.mark(unb64(member["id"]), present=True)
    [excluded] = [member for member in members if member["email"] == voters[2].account.email]
    await chair.exclude(vote, unb64(excluded["id"]), "She is a candidate.")
    await town.organiser.open(vote)
    for option, voter in enumerate(voters[:2]):
        await town.vote(voter, await voter.fetch_election(vote), [option])
    await town.counted(vote)
    return chair, vote, members


async def test_the_screen_has_the_vote_and_nothing_personal_that_it_does_not_show(town):
    chair, vote, members = await meeting_with_tie(town)
    ruling = {"question": 0, "kind": "tie", "candidates": ["Ada", "Bo"], "chosen": ["Bo"], "reason": "By lot"}
    await town.organiser_account.api.ask("POST", f"/api/elections/{b64(vote)}/rulings", ruling)
    states = await shown(town, chair.meeting, await link_of(town, chair.meeting))
    assert states["meeting"]["title"] == "General meeting" and states["presence"]["present"] == 3
    assert states["opening"]["excluded"] == 1 and states["opening"]["questions"][0]["options"] == ["Ada", "Bo"]
    assert states["vote"]["status"] == "tallied" and states["vote"]["rulings"][0]["reason"] == "By lot"
    assert states["opening"].keys() == {"id", "title", "description", "scheme", "questions", "one_office", "excluded"}
    ids = [town.organiser_account.id, *(unb64(member["id"]) for member in members)]
    for hidden in ("@", "I keep bees", "She is a candidate", *map(b64, ids), *(own.hex() for own in ids)):
        assert hidden not in json.dumps(states)


async def test_no_other_route_tells_the_link_more_than_it_tells_anybody(town):
    chair, vote, _ = await meeting_with_tie(town)
    other = await town.organiser.call_meeting("Board meeting")
    elections = [await town.organiser.election(election) for election in (chair.meeting, vote, other.meeting)]
    link, own_screen = await link_of(town, chair.meeting), f"/api/meetings/{b64(chair.meeting)}/screen?"
    await town.caught_up()
    answered = set()
    for path, operations in (await town.ask("GET", "/api/openapi.json")).json["paths"].items():
        for method, operation in operations.items():
            if operation["x-who"] == "anyone":  # These read no token.
                continue
            content = operation.get("requestBody", {}).get("content", {})
            body = content["application/json"].get("example", {}) if "application/json" in content else None
            for address in {address_of(path, operation, election) for election in elections} - {own_screen}:
                told = await asyncio.wait_for(town.ask(method.upper(), address, link, body), PATIENCE_S)
                assert 400 <= told.status < 500, (method, address, told.body)
                answered.add(told.json["refusal"] if path.endswith("/screen") else "")
    assert answered == {"", "LinkEnded"}


async def test_revoking_ends_an_open_stream_and_the_link(town):
    meeting = (await town.organiser.call_meeting("General meeting")).meeting
    old = await link_of(town, meeting)
    assert old == await link_of(town, meeting)
    await town.caught_up()
    async with screen(town, meeting, old) as events:
        await anext(events)
        await revoke(town, meeting)
        async with asyncio.timeout(3):
            _ = [event async for event in events]
    new = await link_of(town, meeting)
    assert await refusal_of(town, meeting, old) == "LinkEnded"
    assert "meeting" in await shown(town, meeting, new)
    await revoke(town, meeting)
    for ended in (old, new, holder_of("projector_"), holder_of("projector_é")):
        assert await refusal_of(town, meeting, ended) == "LinkEnded"


async def test_the_link_and_its_revocation_survive_a_restart(town):
    meeting = (await town.organiser.call_meeting("General meeting")).meeting
    old = await link_of(town, meeting)
    await revoke(town, meeting)
    new = await link_of(town, meeting)
    await restart_town(town)
    assert await refusal_of(town, meeting, old) == "LinkEnded"
    assert "meeting" in await shown(town, meeting, new)


async def test_the_link_ends_with_a_deleted_meeting(town):
    chair = await town.organiser.call_meeting("General meeting")
    link = await link_of(town, chair.meeting)
    await chair.end()
    assert await refusal_of(town, chair.meeting, link) == "LinkEnded"


async def test_only_the_organisers_get_or_revoke_the_link(town):
    meeting = (await town.organiser.call_meeting("General meeting")).meeting
    member, observer, deputy = [await town.account() for _ in range(3)]
    await town.organiser.upload_roll(meeting, [member.email])
    for account, seat in ((observer, "observer"), (deputy, "organiser")):
        await town.organiser.committee(meeting).appoint(account.email, seat)
    other_organiser, draft = await organiser(town)
    await town.caught_up()

    async def statuses(account, election=meeting):
        path = f"/api/meetings/{b64(election)}/projector-link"
        answers = await town.ask("GET", path, account), await town.ask("DELETE", path, account)
        return [answer.status for answer in answers]

    for account in (member, observer, other_organiser, await town.admin()):
        assert await statuses(account) == [403, 403]
    assert await statuses(deputy) == [200, 204]
    assert await statuses(other_organiser, draft) == [404, 404]


async def test_the_place_of_the_next_sitting_is_not_shown_to_visitors_of_a_published_meeting(town):
    chair = await town.organiser.call_meeting("General meeting")
    member, stranger = await town.account(), await town.account()
    await town.organiser.upload_roll(chair.meeting, [member.email])
    await chair.begin()
    await chair.adjourn()
    await chair.call_sitting(2, None, opens_at=in_days(7), place="Town hall")
    assert await refusal_of(town, chair.meeting, None) == "NotAuthenticated"
    assert await refusal_of(town, chair.meeting, stranger) == "NotAReader"
    await town.organiser.change_audience(chair.meeting, "everyone")
    viewers = await link_of(town, chair.meeting), member, stranger
    places = [(await shown(town, chair.meeting, viewer))["meeting"]["place"] for viewer in viewers]
    assert places == ["Town hall", "Town hall", ""]
