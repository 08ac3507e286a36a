"""A script registers, lists elections and follows the ledger, also when its server lies."""

import json
from dataclasses import replace

import pytest

from ballot import Refused, Untrusted
from ballot.client.api import Connections
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.labels import ACCOUNT_KINDS
from tests.support.drafting import contest
from tests.support.in_process import InProcessCluster
from tests.support.scripting import FRUIT, client, mailbox, member, new_address, open_lunch, organiser
from tests.support.town import PASSWORD, running_town

pytestmark = pytest.mark.cluster


@pytest.fixture(scope="module")
def town():
    yield from running_town(InProcessCluster, nodes=1, BALLOT_MEMBERS_ONLY="1", BALLOT_AUTH_PER_CLIENT="0")


@pytest.fixture(scope="module")
def club(town):
    return organiser(town)


def test_a_new_member_registers_and_votes_in_a_listed_election(town, club, tmp_path):
    address = new_address(town)
    lunch = open_lunch(club, [address])
    ada = client(town, wallet=tmp_path, api_key=None)
    ada.register(address, PASSWORD, mailbox(town, address))
    [election] = ada.elections(status="open", role="voter")
    assert (election.id, election.status, election.title) == (lunch, "open", "Lunch")
    assert ada.vote(ada.election(election), ["Pear"]).index
    ada.login(address, PASSWORD, mailbox(town, address))
    assert ada.elections(role="organiser") == ada.elections(archived=True) == []


def test_a_list_has_every_page_and_a_dictionary_is_the_query_of_a_get(club, monkeypatch):
    drafts = [club.create_election("Later", questions=[FRUIT]) for _ in range(3)]
    monkeypatch.setattr("ballot.scripting.elections.PAGE_SIZE", 2)
    assert [election.id for election in club.elections(status="draft")][:3] == drafts[::-1]
    page = club.request("GET", "/api/elections?limit=1", {"status": "draft", "cursor": None})
    assert [election["id"] for election in page["elections"]] == drafts[-1:]


def test_a_get_takes_text_bytes_and_booleans(club):
    draft = club.create_election("Later", questions=[FRUIT])
    for body in ("{}", b"{}", {"brief": True}, {"brief": False}):
        assert club.request("GET", "/api/elections", body)["elections"][0]["id"] == draft
    drafts = club.request("GET", "/api/elections?status=draft", {"status": "draft"})
    assert drafts["elections"][0]["id"] == draft


@pytest.mark.parametrize("body", [{"limit": 0}, {"archived": "false"}, {"status": "opne"}, {"colour": "red"}])
def test_a_get_with_a_dictionary_that_its_route_refuses_is_refused(club, body):
    with pytest.raises(Refused, match=f"BadParameter.*{next(iter(body))}"):
        club.request("GET", "/api/elections", body)


def test_the_warnings_of_a_draft_reach_the_program(club):
    chair = contest("Do you confirm our chair?", "Yes", "No", method="motion", nominee="Mei Wu")
    with pytest.warns(UserWarning, match="Mei Wu") as warnings:
        club.create_election("Chair", contests=[chair])
    assert warnings[0].filename == __file__


def test_a_login_for_voting_is_told_which_call_gives_the_roles(town, tmp_path):
    with pytest.raises(Refused, match="use `login`"):
        member(town, town.organiser_account.email, tmp_path).create_election("Lunch", questions=[FRUIT])


@pytest.mark.parametrize(
    "short_pages", ["ballot.scripting.following.PAGE_SIZE", "ballot.http.views.ledger.MOST_ENTRIES"]
)
def test_every_event_comes_once_and_in_order(town, club, monkeypatch, short_pages):
    lunch = open_lunch(club, [new_address(town)])
    club.election(lunch)
    monkeypatch.setattr(short_pages, 5)
    events = list(club.events(follow=False))
    entries = town.run(town.entries(events[-1].index))[: events[-1].index]
    assert [event.index for event in events] == [entry.index for entry in entries if entry.kind not in ACCOUNT_KINDS]
    assert events[0].hash == town.cluster.genesis.hash.hex()
    [opening] = club.events(kinds=["ElectionOpened"], election=lunch, follow=False)
    assert opening in events and opening.fields["election"] == lunch and not opening.void
    assert opening.time.tzinfo and next(club.events(start=opening.index)) == opening


def test_a_follower_waits_for_new_events_and_may_use_its_wallet_between_them(town, club, tmp_path):
    address = new_address(town)
    lunch = open_lunch(club, [address])
    ada = member(town, address, tmp_path)
    events = ada.events(election=lunch, kinds=["ElectionOpened", "ElectionClosed"])
    assert next(events).kind == "ElectionOpened"
    ada.vote(lunch, ["Pear"])
    club.close_election(lunch)
    ada._session.api.bearer += "x"  # A server refuses this exactly as an expired token.
    assert next(events).kind == "ElectionClosed"


def hide_event(page):
    page["events"] = page["events"][1:]


def stall(page):
    page["next"] = 1


def drop_entry(page):
    del page["entries"][2:3]


def change_entries(page):
    for entry in page["entries"]:
        if "public" in entry:
            entry["public"] = b64(unb64(entry["public"]).replace(b"Pear", b"Plum"))


@pytest.mark.parametrize(
    ("route", "lie"),
    [("events", hide_event), ("events", stall), ("entries", drop_entry), ("entries", change_entries)],
)
def test_a_lie_of_the_server_is_noticed(town, club, monkeypatch, route, lie):
    club.election(open_lunch(club, [new_address(town)]))
    send = Connections.send

    async def send_to_liar(connections, node, method, path, **options):
        reply = await send(connections, node, method, path, **options)
        if not path.startswith(f"/api/ledger/{route}?"):
            return reply
        page = reply.json()
        lie(page)
        return replace(reply, body=json.dumps(page).encode())

    monkeypatch.setattr(Connections, "send", send_to_liar)
    with pytest.raises(Untrusted):
        list(club.events(follow=False))
