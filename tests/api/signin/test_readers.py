"""Who reads an election, and how it is published, on a server with default settings."""

import asyncio

import pytest

from ballot.ledger.format.base64url import b64, unb64
from tests.support.api.accounts import create, organiser, script
from tests.support.api.code_commands import Club
from tests.support.api.streams import stream
from tests.support.coded import Coded, in_days, signed_in
from tests.support.drafting import Committee, contest
from tests.support.in_process import InProcessCluster
from tests.support.ledgers import scrubbed_town
from tests.support.links import link_login, mailed_link
from tests.support.town import refusal
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.cluster

CHAIR = contest("Chair", "Ada", "Bo")
TIED_CHAIR = contest("Chair", "Ada", "Bo", rules={"ties": "open"})


@pytest.fixture(scope="module")
def server():
    yield from scrubbed_town(InProcessCluster, nodes=1, BALLOT_MEMBERS_ONLY="1")


@pytest.fixture
def committee(server):
    return server.run(Committee.of(server))


async def answer(town, account, election, part="/status"):
    """Returns the refusal's name, or an empty text."""
    await town.caught_up()
    told = await town.ask("GET", f"/api/elections/{election}{part}", account)
    return "" if told.status == 200 else told.json["refusal"]


async def publish(town, election, audience="everyone"):
    await town.organiser.change_audience(unb64(election), audience)


async def test_its_people_read_an_election_with_any_login_and_nobody_else_does(server, committee):
    observer, trustee, stranger = [await server.account() for _ in range(3)]
    other_organiser, _ = await organiser(server)
    vote = await committee.opened(contests=[CHAIR])
    await server.organiser.committee(unb64(vote.id)).appoint(observer.email, "observer")
    await observer.sign_in(voting=True)
    for reader in (committee.voters[0], observer, await server.admin(), server.organiser_account):
        assert await answer(server, reader, vote.id) == ""
    for outsider in (stranger, other_organiser):
        assert await answer(server, outsider, vote.id) == "NotAReader"
    assert await answer(server, None, vote.id) == "NotAuthenticated"

    draft = await server.draft([])
    await server.organiser.invite_trustee(draft, trustee.email, "Tess")
    assert await answer(server, trustee, b64(draft)) == ""
    assert await answer(server, stranger, b64(draft)) == await answer(server, stranger, b64(bytes(16)))


async def test_an_organiser_whose_role_has_ended_reads_her_election_no_more(server):
    former, draft = await organiser(server)
    await former.api.ask("POST", f"/api/elections/{b64(draft)}/roll", {"voters": [{"email": "ada@example.org"}]})
    await former.api.ask("POST", f"/api/elections/{b64(draft)}/open", {})
    await (await server.admin()).api.ask("DELETE", f"/api/users/{(await former.me())['id']}/roles/organiser")
    await former.sign_in()
    assert await answer(server, former, b64(draft)) == "NotAReader"
    assert (await server.ask("GET", "/api/elections", former)).json["elections"] == []


async def test_a_draft_request_does_not_publish_and_says_how_to(server, committee):
    fields = {"title": "Vote", "contests": [CHAIR], "audience": "everyone"}
    draft = await committee.ask("POST", "/elections", fields)
    meeting = await committee.ask("POST", "/meetings", {"title": "Meeting", "audience": "listed"})
    changed = await committee.ask("PATCH", f"/elections/{draft['id']}", {"audience": "listed"})
    for view in (draft, meeting["list"], changed):
        assert view["audience"] == "signed-in" and "ballot organiser publish" in view["warnings"][-1]


async def test_publishing_after_the_count_shows_the_result_but_not_the_log_or_a_copy(server, committee):
    vote = await committee.opened(contests=[CHAIR])
    await vote.count({"Ada": 5, "Bo": 2})
    await publish(server, vote.id)
    for part in ("", "/results", "/minutes", "/ballot-file", "/turnout"):
        assert await answer(server, None, vote.id, part) == ""
    assert (await server.ask("GET", "/api/ledger/export")).status == 401
    assert (await server.ask("GET", "/api/elections")).json["elections"] == []
    assert (await (await vote.make("/copy")).get())["audience"] == (await vote.get("/file"))["audience"] == "signed-in"

    await publish(server, vote.id, "listed")
    assert [listed["id"] for listed in (await server.ask("GET", "/api/elections")).json["elections"]] == [vote.id]
    await publish(server, vote.id, "signed-in")
    assert await answer(server, None, vote.id, "/results") == "NotAuthenticated"
    assert [act["count"] for act in (await vote.get("/acts"))["acts"] if act["kind"] == "AudienceChanged"] == [3]


async def test_a_published_draft_stays_hidden_until_it_opens(server, committee):
    draft = await committee.draft(contests=[CHAIR])
    await publish(server, draft.id)
    for part in ("", "/status", "/results", "/minutes"):
        assert await answer(server, committee.voters[0], draft.id, part) == "UnknownElection"
        assert await answer(server, None, draft.id, part) != ""
    await draft.open()
    assert await answer(server, None, draft.id) == ""


async def test_only_its_organisers_and_admins_publish(server, committee):
    vote = await committee.opened(contests=[CHAIR])
    observer, admin = await server.account(), await server.admin()
    await server.organiser.committee(unb64(vote.id)).appoint(observer.email, "observer")
    await server.cluster.grant(admin.email, "organiser")
    other_organiser, _ = await organiser(server)
    admins_key, limited_key = await create(admin), await create(server.organiser_account, "limited")

    def put(api):
        return refusal(api.ask("PUT", f"/api/elections/{vote.id}/audience", {"audience": "everyone"}))

    for api in (committee.voters[0].api, observer.api, other_organiser.api, script(server, admins_key)):
        assert await put(api) == "NotOrganiser"
    assert await put(script(server, limited_key)) == "OutOfScope"
    assert await answer(server, None, vote.id) == "NotAuthenticated"
    assert await put((other_admin := await server.admin()).api) == ""
    assert await answer(server, None, vote.id) == ""
    assert (await vote.get("/acts"))["acts"][-1]["by"]["email"] == other_admin.email


async def test_all_rounds_have_the_same_readers_and_the_same_audience(server, committee):
    first = await committee.opened(contests=[TIED_CHAIR], personal_links=True)
    await server.organiser.mail(unb64(first.id), "invitation")
    linked = await link_login(server, await mailed_link(server, unb64(first.id), committee.voters[0].email))
    await first.count({"Ada": 3, "Bo": 3})
    second, newcomer = await first.make("/second-round", closes_at=in_days(3).isoformat()), await server.account()
    await server.organiser.upload_roll(unb64(second.id), [newcomer.email])
    assert await answer(server, newcomer, first.id) == "NotAReader"
    await publish(server, second.id)
    assert (await first.get())["audience"] == (await second.get())["audience"] == "everyone"

    await second.open()
    assert await answer(server, None, second.id) == ""
    await publish(server, first.id, "signed-in")
    assert await answer(server, None, second.id) == "NotAuthenticated"
    assert await answer(server, newcomer, first.id) == await answer(server, linked, second.id) == ""


async def test_whoever_reads_a_corrected_vote_reads_its_original_but_not_the_reverse(server, committee):
    original = await committee.opened(contests=[CHAIR], late_voters=True)
    await publish(server, original.id)
    corrected = await original.make("/reissue", title="Corrected vote")
    assert [await answer(server, None, vote.id) for vote in (original, corrected)] == ["", "NotAuthenticated"]

    await publish(server, original.id, "signed-in")
    newcomer, leaver = await server.account(), committee.voters[0]
    await server.organiser.upload_roll(unb64(corrected.id), [newcomer.email])
    await server.organiser.remove_voter(unb64(corrected.id), unb64((await corrected.voter_ids())[0]))
    assert [await answer(server, newcomer, vote.id) for vote in (original, corrected)] == ["", ""]
    assert [await answer(server, leaver, vote.id) for vote in (original, corrected)] == ["", "NotAReader"]


async def test_a_meetings_list_decides_who_reads_its_votes(server, committee):
    meeting = await committee.meeting()
    vote = await committee.add_vote(meeting, contests=[CHAIR])
    await vote.open()
    await vote.count({"Ada": 5, "Bo": 2})
    teller, latecomer, leaver = await server.account(), await server.account(), committee.voters[0]
    await committee.ask("POST", f"/meetings/{meeting}/tellers", {"email": teller.email})
    await server.organiser.upload_roll(unb64(meeting), [latecomer.email])
    await server.organiser.remove_voter(unb64(meeting), unb64((await vote.voter_ids())[0]))
    answers = [await answer(server, account, vote.id, "/results") for account in (teller, latecomer, leaver)]
    assert answers == ["", "", "NotAReader"]
    assert vote.id not in str((await server.ask("GET", "/api/elections", leaver)).json)

    await publish(server, vote.id)
    assert (await server.ask("GET", f"/api/meetings/{meeting}/minutes")).status == 200


async def test_a_voting_code_reads_only_its_own_election(server, committee):
    coded, other = await Coded.opened(server), await committee.opened(contests=[CHAIR])
    api = await signed_in(server, coded.voter_key(coded.voters[0]))
    assert await refusal(api.ask("GET", f"/api/elections/{b64(coded.id)}/status")) == ""
    assert await refusal(api.ask("GET", f"/api/elections/{other.id}/status")) == "NotAuthenticated"


async def test_a_strangers_stream_ends_when_publishing_is_taken_back(server, committee):
    meeting = await committee.meeting()
    await publish(server, meeting)
    events = stream(server, f"/api/meetings/{meeting}/events", await server.account())
    await anext(events)
    await publish(server, meeting, "signed-in")
    vote = await committee.add_vote(meeting, title="Dismiss the director", contests=[CHAIR])
    await vote.open()
    async with asyncio.timeout(PATIENCE_S):
        rest = [event async for event in events]
    assert "Dismiss" not in str(rest) and vote.id not in str(rest)


async def test_the_command_asks_before_it_publishes_and_a_changed_file_leaves_that_alone(server, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    club = Club(server, tmp_path)
    await club.drafts("mail")

    async def audience():
        return (await server.ask("GET", f"/api/elections/{club.id}", club.account)).json["audience"]

    assert "nobody can recall" in await club.refused("organiser", "publish", club.id, typed="n\n")
    assert await audience() == "signed-in"
    await club.run("organiser", "publish", club.id, "--listed", "--yes")
    await club.run("organiser", "draft", "election.json", "--change", club.id)
    assert await audience() == "listed"
    await club.run("organiser", "publish", club.id, "--undo")
    assert await audience() == "signed-in"
