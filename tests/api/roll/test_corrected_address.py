"""An address that was corrected stands for its member on no roll that the corrected list governs."""

import secrets

import pytest

from ballot.ledger.format.base64url import b64, unb64
from ballot.schemes.open.voting.ballot import SALT_BYTES, make_ballot
from tests.support.api.erasure import ask, stored
from tests.support.drafting import Committee, question
from tests.support.in_process import InProcessCluster
from tests.support.ledgers import scrubbed_town
from tests.support.links import link_login, mailed_link
from tests.support.links import vote as vote_secretly
from tests.support.town import refusal

pytestmark = pytest.mark.cluster

BALLOT = {"questions": [question("Chair", "Ada", "Bo", ties="open")]}
TIE = {"Ada": 7, "Bo": 7}


@pytest.fixture(scope="module")
def server():
    yield from scrubbed_town(InProcessCluster, nodes=1, BALLOT_MEMBERS_ONLY="1", BALLOT_AUTH_PER_CLIENT="0")


class Club(Committee):
    """Beside its three voters, it lists Uma under the address of a `stranger`."""

    @classmethod
    async def of(cls, town):
        club = await super().of(town)
        club.uma = await town.account()
        club.stranger = await town.account()
        club.name = f"Uma {secrets.token_hex(6)}"
        club.lines = [{"name": club.name, "email": club.stranger.email}]
        return club

    async def _enrol(self, election, members):
        await super()._enrol(election, members)
        await self.ask("POST", f"/elections/{election}/roll", {"voters": self.lines})

    async def roll(self, election):
        return (await self.ask("GET", f"/elections/{election}/roll"))["voters"]

    async def id_of(self, election, name):
        return next(line["id"] for line in await self.roll(election) if line["name"] == name)

    async def correct(self, election, **details):
        await self.ask("PATCH", f"/elections/{election}/roll/{await self.id_of(election, self.name)}", details)
        self.name = details.get("name", self.name)

    async def link(self, election, account):
        return await mailed_link(self.town, unb64(election), account.email)

    async def open_in_meeting(self, **fields):
        meeting = await self.meeting(personal_links=True, **fields)
        await self.ask("POST", f"/elections/{meeting}/mail", {"kind": "invitation"})
        for line in await self.roll(meeting):
            await self.ask("PUT", f"/meetings/{meeting}/attendance/{line['id']}", {"present": True})
        vote = await self.add_vote(meeting, **BALLOT)
        await vote.open()
        return vote

    async def names_for(self, account, vote):
        return [voter["name"] for voter in (await ask(account, "GET", f"/api/elections/{vote.id}"))["voters"]]

    async def check_stranger(self, *elections):
        """He reads nothing and erases nothing of Uma, and she erases it all."""
        await self.town.all_applied()
        assert (await self.town.ask("GET", "/api/ledger/entries", self.stranger)).status == 403
        for election in elections:
            assert await refusal(ask(self.stranger, "GET", f"/api/elections/{election}/named-votes")) == "NotAReader"
        assert (await ask(self.stranger, "GET", "/api/auth/erase"))["person"]["names"] == []
        await erase(self.stranger)
        await self.town.all_applied()
        for election in elections:
            assert await self.id_of(election, self.name)
        await erase(self.uma)
        await self.town.all_applied()
        assert self.name not in stored(self.town)
        assert self.stranger.email not in stored(self.town)


async def erase(account):
    await ask(account, "POST", "/api/auth/erase", {"refresh_token": account.refresh_token})


async def cast(account, vote):
    """Returns the refusal, if there is one."""
    ballot = b64(make_ballot(secrets.token_bytes(SALT_BYTES), [[0]]))
    body = {"ballot": ballot, "refresh_token": account.refresh_token}
    return await refusal(ask(account, "POST", f"/api/elections/{vote.id}/named-votes", body))


async def test_the_ballot_of_an_open_vote_moves_to_the_right_address_and_is_cast_once(server):
    club = await Club.of(server)
    vote = await club.open_in_meeting()
    second_typo = await club.town.account()
    await club.correct(vote.meeting, email=second_typo.email)
    await club.correct(vote.meeting, email=club.uma.email)
    by_link = await link_login(club.town, await club.link(vote.meeting, club.uma))

    assert [await cast(account, vote) for account in (club.stranger, second_typo)] == ["NotOnRoll"] * 2
    assert await club.names_for(club.uma, vote) == [club.name]
    assert [await cast(account, vote) for account in (by_link, club.uma)] == ["", "AlreadyIssued"]
    await vote.count(TIE)
    await club.ask("POST", f"/meetings/{vote.meeting}/end", {})
    await club.check_stranger(vote.id)


@pytest.mark.small_classes
async def test_she_casts_a_secret_ballot_too(server):
    club = await Club.of(server)
    vote = await club.open_in_meeting(scheme="blind")
    await club.correct(vote.meeting, email=club.uma.email)
    await club.town.all_applied()
    await vote_secretly(club.town, club.uma, unb64(vote.id))
    assert await club.town.cast_count(unb64(vote.id)) == 1


async def test_a_ballot_that_was_cast_before_the_correction_is_not_given_again(server):
    club = await Club.of(server)
    vote = await club.open_in_meeting()
    assert await cast(club.stranger, vote) == ""
    await club.correct(vote.meeting, email=club.uma.email)
    assert await cast(club.uma, vote) == "AlreadyIssued"


async def test_she_is_removed_and_added_again_with_her_number_and_name(server):
    club = await Club.of(server)
    club.lines[0]["number"] = "7"
    vote = await club.open_in_meeting()
    await vote.count(TIE)
    await club.ask("DELETE", f"/elections/{vote.meeting}/roll/{await club.id_of(vote.meeting, club.name)}")
    again = club.lines[0] | {"email": club.uma.email, "distinct": True}
    await club.ask("POST", f"/elections/{vote.meeting}/roll/changes", {"add": [again]})
    await club.ask("POST", f"/meetings/{vote.meeting}/end", {})
    await club.check_stranger(vote.id)


async def test_a_shared_mailbox_loses_and_gains_only_her_ballot(server):
    club = await Club.of(server)
    club.lines += [{"name": "Bob Dorn", "email": club.stranger.email}, {"name": "Udo Ulm", "email": club.uma.email}]
    vote = await club.open_in_meeting()
    await club.correct(vote.meeting, email=club.uma.email)
    await club.town.all_applied()
    assert await club.names_for(club.stranger, vote) == ["Bob Dorn"]
    assert await club.names_for(club.uma, vote) == ["Udo Ulm", club.name]


async def test_other_corrections_and_a_substitute_leave_the_ballot_where_it_is(server):
    club = await Club.of(server)
    club.lines = [{"name": club.name, "email": club.uma.email}, {"name": "Bob Dorn", "email": club.stranger.email}]
    vote = await club.open_in_meeting()
    for name in ("Uma Ulme", "Uma Ulm"):
        await club.correct(vote.meeting, name=name)
    delegate = await club.id_of(vote.meeting, "Bob Dorn")
    await club.ask("POST", f"/meetings/{vote.meeting}/members/{delegate}/substitute", {"name": "Sam Sub"})
    assert [await cast(account, vote) for account in (club.uma, club.stranger)] == ["", ""]


@pytest.mark.parametrize("names", [("Paul Berg", "Rita Lund"), ("Jan Novak", "Jan Novak"), ("", "")])
async def test_a_list_that_is_renumbered_gives_nobody_a_second_ballot(server, names):
    club = await Club.of(server)
    moves_up = club.uma
    left = {"number": "1", "name": names[0], "email": club.stranger.email}
    stays = {"number": "2", "name": names[1], "email": moves_up.email}
    club.lines = [left, stays]
    vote = await club.open_in_meeting()
    ids = {line["number"]: line["id"] for line in await club.roll(vote.meeting)}
    changes = {"change": [stays | {"id": ids["1"], "number": "1"}], "remove": [ids["2"]]}
    await club.ask("POST", f"/elections/{vote.meeting}/roll/changes", changes)
    await club.town.all_applied()
    shown = await ask(moves_up, "GET", f"/api/elections/{vote.id}")
    assert [voter["id"] for voter in shown["voters"]] == [ids["2"]]


async def test_a_line_that_is_changed_into_another_person_does_not_vote_in_the_first_ones_name(server):
    club = await Club.of(server)
    vote = await club.open_in_meeting()
    await club.correct(vote.meeting, name="Rita Recent", email=club.uma.email)
    assert [await cast(account, vote) for account in (club.uma, club.stranger)] == ["NotOnRoll"] * 2


@pytest.mark.parametrize("way", ["reissue", "second-round"])
async def test_a_correction_reaches_back_to_replaced_votes_and_earlier_rounds(server, way):
    club = await Club.of(server)
    first = await club.opened(late_voters=True, personal_links=True, **BALLOT)
    await first.post("/mail", kind="invitation")
    link = await club.link(first.id, club.stranger)
    by_link = await link_login(club.town, link)
    if way == "reissue":
        second = await first.make("/reissue", title="Second")
        last = await second.make("/reissue", title="Third")
        earlier = [first.id, second.id]
    else:
        await first.count(TIE)
        last = await first.make("/second-round")
        earlier = [first.id]
    await club.correct(last.id, email=club.uma.email)

    await club.town.all_applied()
    assert await refusal(link_login(club.town, link)) == "LinkEnded"
    assert (await club.town.ask("GET", "/api/ledger/entries", by_link)).status == 401
    if way == "second-round":
        await last.open()
    await last.count({"Ada": 7})
    await club.check_stranger(*earlier)
