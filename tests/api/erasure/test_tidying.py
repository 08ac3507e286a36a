"""The archive, and the rules for erasing an election's voters, on a server for members."""

import secrets
from datetime import UTC, datetime, timedelta

import pytest

from ballot.ledger.format.base64url import b64, unb64
from ballot.node.operator import OperatorError, record
from ballot.voting.election.erasing_voters import EraseVoters
from ballot.voting.leader import voters_erasure
from tests.support.api.accounts import create, script
from tests.support.api.erasure import ask, stored
from tests.support.api.erasure import server as server
from tests.support.resending import final_answer
from tests.support.town import refusal
from tests.support.waiting import until

pytestmark = pytest.mark.cluster

CHAIR = {"text": "Who chairs?", "method": "plurality", "options": ["Ada", "Bo"], "max_choices": 1}


class Vote:
    async def open(self, server, **rules):
        self.server = server
        self.title = f"Vote {next(server.numbers)}"
        self.voters = [await server.voter() for _ in range(2)]
        self.addresses = sorted(voter.account.email for voter in self.voters)
        self.id = await server.organiser.draft(self.title, [CHAIR | {"rules": rules}], scheme="open")
        roll = [{"name": f"Member {address[::-1]}", "email": address} for address in self.addresses]
        await self.ask("POST", "/roll", {"voters": roll})
        await server.organiser.open(self.id)
        return self

    async def count(self, election, *options):
        for voter, option in zip(self.voters, options, strict=True):
            await self.server.vote(voter, await voter.fetch_election(election), [option])
        await self.server.counted(election)

    async def ask(self, method, path, body=None, account=None):
        return await ask(account or self.server.organiser_account, method, f"/api/elections/{b64(self.id)}{path}", body)

    async def assert_refused(self, name, account=None):
        """By the preview, by the route, and by the leader itself."""
        account = account or self.server.organiser_account
        assert (await self.ask("GET", "/erasure", account=account))["refusal"] == name
        assert await refusal(self.ask("POST", "/erasure", {}, account)) == name
        command = EraseVoters(secrets.token_bytes(16), self.id, account.id)
        with pytest.raises(OperatorError, match=name):
            await final_answer(record, self.server.cluster.nodes[0].settings, command)

    async def is_listed(self, query="", account=None):
        listed = await ask(account or self.server.organiser_account, "GET", f"/api/elections{query}")
        return self.title in [election["title"] for election in listed["elections"]]


async def test_a_test_vote_goes_into_the_archive_and_comes_back(server):
    vote = await Vote().open(server)
    voter = vote.voters[0].account
    assert await refusal(vote.ask("PUT", "/archive", {})) == "NotOver"
    await server.organiser.cancel(vote.id)
    assert await refusal(vote.ask("PUT", "/archive", {}, voter)) == "NotOrganiser"
    for _ in range(2):
        await vote.ask("PUT", "/archive", {})
    assert not await vote.is_listed() and not await vote.is_listed(account=voter)
    assert await vote.is_listed("?archived=1") and (await vote.ask("GET", "", account=voter))["archived"]
    await vote.ask("DELETE", "/archive")
    assert await vote.is_listed() and not await vote.is_listed("?archived=1")
    acts = (await vote.ask("GET", "/acts"))["acts"]
    assert [(act["kind"], act["count"]) for act in acts[-2:]] == [("Archived", 1), ("Unarchived", 1)]


async def test_a_meeting_is_archived_and_erased_as_a_whole(server):
    chair = await server.organiser.call_meeting("Rehearsal")
    vote = b64(await chair.add_vote({"questions": [CHAIR]}))
    await server.organiser.upload_roll(chair.meeting, ["rehearsal@example.org"])
    await chair.begin()
    await chair.end()
    office = server.organiser_account
    for method, step in (("PUT", "archive"), ("POST", "erasure")):
        assert await refusal(ask(office, method, f"/api/elections/{vote}/{step}", {})) == "InAMeeting"
        await ask(office, method, f"/api/elections/{b64(chair.meeting)}/{step}", {})
    assert (await ask(office, "GET", "/api/meetings"))["meetings"] == []
    assert len((await ask(office, "GET", "/api/meetings?archived=1"))["meetings"]) == 1
    assert (await ask(office, "GET", f"/api/elections/{vote}"))["archived"]
    assert "rehearsal@example.org" not in stored(server)


async def test_voters_are_erased_with_all_rounds_once_nothing_needs_them(server, monkeypatch):
    vote = await Vote().open(server, ties="decide")
    await vote.assert_refused("NotOver")
    await vote.count(vote.id, 0, 1)
    await vote.assert_refused("RoundDue")
    runoff = unb64((await server.organiser.second_round(vote.id))["id"])
    await vote.assert_refused("RoundRunning")
    await server.organiser.open(runoff)
    await vote.count(runoff, 1, 1)
    await vote.assert_refused("CountTooRecent")
    possible_from = datetime.fromisoformat((await vote.ask("GET", "/erasure"))["possible_from"])
    assert (possible_from - datetime.now(UTC)).days == 13
    monkeypatch.setattr(voters_erasure, "WAIT_DAYS", 0)
    deputy = await server.account()
    await vote.ask("POST", "/committee", {"email": deputy.email, "seat": "organiser"})
    await vote.assert_refused("NotOwner", deputy)
    other = await server.draft(vote.voters[:1])
    stays, leaves = (voter.account for voter in vote.voters)
    results = await server.organiser.results(vote.id)

    for _ in range(2):
        assert (await vote.ask("POST", "/erasure", {}))["erased_at"]

    assert all([voter["erased"] async for voter in server.organiser.voters(runoff)])
    assert leaves.email[::-1] not in stored(server)
    assert [voter["email"] async for voter in server.organiser.voters(other)] == [stays.email]
    assert (await leaves.me())["email"] == leaves.email
    assert await refusal(vote.ask("GET", "", account=leaves)) == "NotAReader"
    assert await server.organiser.results(vote.id) == results
    await until(lambda: [mail for mail in server.letters(to=deputy.email) if "were erased" in mail["Subject"]])


async def test_a_correction_takes_the_replaced_vote_along_unless_that_keeps_its_records(server):
    for is_kept in (False, True):
        vote = await Vote().open(server)
        original = vote.id
        vote.id = unb64((await vote.ask("POST", "/reissue", {"send": False, "mail": False}))["id"])
        await server.organiser.cancel(vote.id)
        if is_kept:
            date = {"until": (datetime.now(UTC) + timedelta(days=9)).isoformat()}
            await ask(server.organiser_account, "PUT", f"/api/elections/{b64(original)}/retention", date)
            await vote.assert_refused("RecordsKept")
        else:
            await vote.ask("POST", "/erasure", {})
        assert (vote.addresses[0][::-1] in stored(server)) == is_kept


async def test_a_deleted_draft_is_listed_until_its_list_is_erased(server):
    office = server.organiser_account
    empty = await server.draft([])
    emptied = await server.draft([])
    await server.organiser.upload_roll(emptied, ["left@deleted.example"])
    [voter] = [unb64(voter["id"]) async for voter in server.organiser.voters(emptied)]
    await server.organiser.remove_voter(emptied, voter)
    chair = await server.organiser.call_meeting("Called off")
    await chair.add_vote({"questions": [CHAIR]})
    await server.organiser.upload_roll(chair.meeting, ["invited@deleted.example"])
    original = await Vote().open(server)
    correction = unb64((await original.ask("POST", "/reissue", {"send": False, "mail": False}))["id"])
    drafts = [b64(draft) for draft in (empty, emptied, chair.meeting, correction)]

    async def listed():
        ids = {draft["id"] for draft in (await ask(office, "GET", "/api/deleted-drafts"))["drafts"]}
        return [draft in ids for draft in drafts]

    previews = [await ask(office, "GET", f"/api/elections/{draft}/erasure") for draft in drafts]
    assert [preview["offered_with_deletion"] for preview in previews] == [False, True, True, False]
    assert await listed() == [False] * 4
    for draft in drafts:
        await ask(office, "DELETE", f"/api/elections/{draft}")
    assert await listed() == [False, True, True, True]
    for draft in drafts[1:3]:
        await ask(office, "POST", f"/api/elections/{draft}/erasure", {})
    assert await listed() == [False, False, False, True]
    assert "@deleted.example" not in stored(server)


async def test_a_limited_key_erases_nobody(server):
    vote = await Vote().open(server)
    await server.organiser.cancel(vote.id)
    limited = script(server, await create(server.organiser_account, "limited"))
    voter = b64(vote.voters[0].account.id)
    for path in (f"/api/elections/{b64(vote.id)}/erasure", f"/api/users/{voter}/erase", "/api/auth/erase"):
        assert await refusal(limited.ask("POST", path, {})) == "OutOfScope"
