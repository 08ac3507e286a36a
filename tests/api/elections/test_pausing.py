"""A restore pauses an election, which keeps the ballots in the backup and can go on."""

import asyncio
from contextlib import suppress
from datetime import datetime

import pytest
from msgspec.structs import replace

from ballot import Ballot
from ballot.client.api import Refused
from ballot.client.trust import UnconfirmedRecovery, Untrusted
from ballot.ledger.format.base64url import b64, unb64
from ballot.voting import orders
from tests.support.api.keyed_script import AFTER_A_RESTORE, Script
from tests.support.coded import BLINDED, Coded, in_days
from tests.support.in_process import InProcessCluster
from tests.support.meetings import MOTION
from tests.support.minutes import minutes_text
from tests.support.mix_town import count_mixnet, open_mixnet
from tests.support.pausing import device, first_round, losing_entries, mail_to, open_with, post, wait_a_day
from tests.support.restoring import back_up_town, restart_town, restore_town
from tests.support.town import refusal, running_town

pytestmark = pytest.mark.cluster


@pytest.fixture
def town():
    """A restore affects every open election, so each test has a node of its own."""
    yield from running_town(InProcessCluster, nodes=1, BALLOT_DRILLS="1")


async def test_only_those_who_voted_after_the_backup_return(town):
    election, (kept, lost, late, _) = await open_with(town, 4)
    kept_at = await kept.vote(election, 0)
    backup = await back_up_town(town)
    await lost.vote(election, 1)
    assert "is paused, and keeps the ballots in the backup (1)" in await restore_town(town, backup)

    shown = await town.organiser.election(election)
    assert (shown["status"], shown["after_restore"], shown["cast"]) == ("open", "paused", 1)
    assert (shown["pause"]["return_until"], shown["pause"]["needs_lost_key"]) == (None, False)
    assert await refusal(late.another().vote(election, 1)) == "ElectionPaused"
    assert await refusal(lost.vote(election, 1)) == "BallotLost"
    assert await refusal(town.organiser.close(election)) == "ElectionPaused"
    assert await refusal(town.organiser.mail(election, "reminder")) == "ElectionPaused"
    assert await refusal(post(town, election, "/resume", never_ended=False)) == "MalformedBody"
    text = await mail_to(town, town.organiser_account.email, "restored")
    assert "This vote is paused" in text and "voted on paper" in text and "cancelled" not in text

    shown = await town.organiser.resume(election)
    assert (shown["after_restore"], [made["kind"] for made in shown["corrections"]]) == ("resumed", ["resumed"])
    assert await refusal(town.organiser.resume(election)) == "NotPaused"
    assert await refusal(town.organiser.vote_again(election)) == "NotPaused"
    assert "Your vote was kept" in await mail_to(town, kept.account.email, "resumption")
    assert "Vote here" not in await mail_to(town, kept.account.email, "resumption")
    assert "please vote again" in await mail_to(town, lost.account.email, "resumption")
    # She believes that she has voted, so only the subject can make her read on.
    assert "vote again" in town.letters(to=lost.account.email, kind="resumption")[-1]["Subject"]
    assert await kept.vote(election, 2) == kept_at
    assert await refusal(kept.another().vote(election, 2)) == "AlreadyIssued"
    assert not await lost.is_recorded(election)
    await lost.vote(election, 2)
    await late.vote(election, 1)
    assert await lost.is_recorded(election)
    assert await refusal(town.organiser.close(election)) == "TooLittleTime"

    await wait_a_day(town)
    await town.counted(election)
    results = await town.organiser.results(election)
    assert first_round(results) == [1, 2, 0]
    [period] = results["poll"]["lost_periods"]
    assert (period["since"][:19], results["poll"]["allowed_double_votes"]) == (shown["backup_until"][:19], False)
    minutes = " ".join((await minutes_text(town.organiser, election)).split())
    assert f"{datetime.fromisoformat(period['since']):%H:%M}" in minutes
    assert "lost any votes cast between" in minutes and "The organiser stated" in minutes
    assert "each further ballot together with" in minutes
    # The log does not say who was told. With voting codes, the server may have no address at all.
    assert "count only if they were cast again" in minutes and "were asked" not in minutes
    report = await town.audit()
    assert report.passed
    assert len(report.elections[0].result.poll.lost_periods) == 1


async def test_a_lost_credential_gives_no_second_vote(town):
    election, (cheat, friend, stranded, other) = await open_with(town, 4)
    await stranded.seal(election, 0)
    backup = await back_up_town(town)
    await cheat.vote(election, 0)
    await restore_town(town, backup)
    await town.organiser.resume(election)
    voter = cheat.voter()
    trusted = await voter.fetch_election(election)
    secrets = voter.secrets(trusted)
    assert await refusal(voter.log.public.cast(secrets.body, 0)) == "SignInToCast"
    request = {"blinded": b64(secrets.blinded), "refresh_token": cheat.account.refresh_token}
    path = f"/api/elections/{b64(election)}"
    assert await refusal(cheat.account.api.ask("POST", f"{path}/credential", request)) == "SignInToCast"

    second_device = cheat.another()
    index = await second_device.vote(election, 1)
    assert await refusal(cheat.vote(election, 0)) == "AlreadyIssued"
    assert not await cheat.is_recorded(election)
    assert await refusal(stranded.vote(election, 0)) == "AlreadyIssued"
    assert "you began to vote" in await mail_to(town, stranded.account.email, "resumption")

    # The receipt of a signed-in ballot names its voter, so nobody else gets it.
    own = second_device.voter()
    assert (await own.cast(trusted, 0)).json()["index"] == index
    assert await refusal(own.log.public.cast(own.ballot(trusted), 0)) == "SignInToCast"
    borrower = friend.voter()
    borrower.keep(replace(own.secrets(trusted), receipt=b""))
    assert await refusal(borrower.cast(trusted, 0)) == "AlreadyCast"

    await friend.another().vote(election, 1)
    await other.vote(election, 2)
    await town.counted(election)  # Everybody has voted or begun to.
    assert await refusal(own.cast(trusted, 0)) == "AlreadyPublished"
    assert await refusal(stranded.voter().claim_unused(trusted)) == "SignInToCast"
    results = await town.organiser.results(election)
    assert (first_round(results), results["poll"]["unfinished"]) == ([0, 2, 1], 1)
    assert (await town.audit()).passed


@pytest.mark.parametrize("kept", [1, 2])
async def test_a_retry_records_the_ballot_that_a_crash_cut_off(town, kept):
    election, (first, second) = await open_with(town, 2)
    await restore_town(town)
    await town.organiser.resume(election)
    with losing_entries(kept), suppress(Untrusted):
        await first.vote(election, 0)
    await restart_town(town)
    shown = await town.organiser.election(election)
    assert (shown["issued"], shown["cast"]) == (1, 0)
    await second.vote(election, 1)
    other_ballot = first.copy()
    await first.vote(election, 0)
    voter = other_ballot.voter()
    trusted = await voter.fetch_election(election)
    voter.keep(replace(voter.secrets(trusted), body=b""))
    assert await refusal(other_ballot.vote(election, 2)) == "AlreadyCast"
    await town.counted(election)
    assert first_round(await town.organiser.results(election)) == [1, 1, 0]
    assert (await town.audit()).passed


@pytest.mark.small_classes
async def test_a_credential_of_another_weight_is_refused(town):
    light, heavy = await device(town), await device(town)
    election = await town.open_for({light.account.email: 1, heavy.account.email: 5})
    await restore_town(town)
    await town.organiser.resume(election)
    owner, trusted = await heavy.seal(election, 0)
    voter = light.voter()
    # His own blinded message may be larger than the modulus of her registrar, and would then be refused for that.
    voter.keep(replace(owner.secrets(trusted), blinded=BLINDED))
    assert await refusal(voter.cast(trusted, 0)) == "BadCredential"
    assert (await town.organiser.election(election))["issued"] == 0


async def test_the_signed_in_routes_work_only_after_a_resumption(town):
    election, [member] = await open_with(town, 1)
    voter, trusted = await member.seal(election, 0)
    secrets = voter.secrets(trusted)
    request = {"blinded": b64(secrets.blinded), "refresh_token": member.account.refresh_token}
    path = f"/api/elections/{b64(election)}"
    for route, body in (
        ("unrecorded-credential", request),
        ("signed-in-ballot", request | {"ballot": b64(secrets.body)}),
    ):
        assert await refusal(member.account.api.ask("POST", f"{path}/{route}", body)) == "NotResumed"
    assert await refusal(town.organiser.resume(election)) == "NotPaused"
    assert await refusal(town.organiser.vote_again(election)) == "NotPaused"


async def test_voting_again_needs_no_order_and_drafts_the_usual_repeat(town):
    coded = await Coded.opened(
        town, way="both", emails=("a@example.org", "b@example.org", "c@example.org"), scheme="open"
    )
    election, [member] = await open_with(town, 1)
    await town.organiser.mail(election, "invitation")
    await restore_town(town)
    for paused in (election, coded.id):
        cancelled = await town.organiser.vote_again(paused)
        assert (cancelled["status"], cancelled["after_restore"]) == ("cancelled", "cancelled")
        assert (await town.organiser.vote_again(paused))["replaced_by"] == cancelled["replaced_by"]
        repeat = await town.organiser.election(unb64(cancelled["replaced_by"]))
        assert (repeat["status"], repeat["after_restore"]) == ("draft", "repeat")
        assert [made["after_restore"] for made in repeat["corrections"]] == [True]
        assert await refusal(town.organiser.resume(paused)) == "NotPaused"
    assert "restored from a backup" in await mail_to(town, member.account.email, "cancellation")
    assert len(town.letters(to=member.account.email, kind="cancellation")) == 1
    acts = (await town.organiser_account.api.ask("GET", f"/api/elections/{b64(election)}/acts")).json()["acts"]
    assert "ElectionCancelled" in [act["kind"] for act in acts]
    assert (await town.audit()).passed


async def test_voters_get_a_day_and_a_passed_deadline_leaves_one_choice(town):
    soon, _ = await open_with(town, 1, closes_at=town.deadline().isoformat())
    overdue, _ = await open_with(town, 1, closes_at=town.deadline().isoformat(), scheme="open")
    await restore_town(town)
    assert await refusal(town.organiser.resume(soon)) == "TooLittleTime"
    await town.organiser.move_deadline(soon, in_days(3))
    await town.organiser.resume(soon)
    await wait_a_day(town)
    await town.settled()
    assert (await town.organiser.election(overdue))["status"] == "open"
    assert await refusal(town.organiser.resume(overdue)) == "TooLate"
    assert (await town.organiser.vote_again(overdue))["replaced_by"]


async def test_what_cannot_go_on_safely_is_cancelled(town, committee):
    coded = await Coded.opened(town)
    in_epochs, _ = await open_with(town, 1, epochs={"minutes": 10, "ballots": 20})
    vote = await committee.add_vote(await committee.meeting(), questions=[MOTION])
    await vote.open()
    deadline = town.deadline()
    overdue, _ = await open_with(town, 1, closes_at=deadline.isoformat())
    backup = await back_up_town(town)
    await town.advance_clock(deadline)
    report = await restore_town(town, backup)
    elections = (coded.id, in_epochs, unb64(vote.id), overdue)
    assert [(await town.organiser.election(one))["after_restore"] for one in elections] == ["cancelled"] * 4, report
    assert all(cause in report for cause in ("voting codes", "published", "meeting", "deadline has passed"))


async def test_a_pause_ends_unused_proxies_and_both_sides_are_told(town):
    election, (giver, represented, holder, other) = await open_with(town, 4, proxies=2)
    proxies = town.organiser_account.api
    path = f"/api/elections/{b64(election)}/proxies"
    voters = []
    for member in (giver, represented):
        given = await proxies.ask("POST", path, {"member": member.account.email, "holder": holder.account.email})
        voters.append(given.json()["voter"])
    as_proxy = holder.another()
    as_proxy.member = voters[1]
    await as_proxy.vote(election, 0)
    backup = await back_up_town(town)
    lost = holder.another()
    lost.member = voters[0]
    await lost.vote(election, 0)
    await restore_town(town, backup)
    shown = await town.organiser.resume(election)
    assert (shown["proxies_given"], shown["proxies_used"]) == (1, 1)
    told = [
        "has ended, and any vote cast with it is lost" in await mail_to(town, member.account.email, "resumption")
        for member in (giver, represented, holder, other)
    ]
    assert told == [True, False, True, False]
    await giver.vote(election, 1)
    assert (await town.audit()).passed


@pytest.mark.extended
async def test_both_sides_are_warned_of_a_proxy_that_came_after_the_backup(town):
    election, (giver, holder) = await open_with(town, 2, proxies=1)
    without_proxies, (other, _) = await open_with(town, 2)
    await holder.vote(election, 0)
    backup = await back_up_town(town)
    await post(town, election, "/proxies", member=giver.account.email, holder=holder.account.email)
    await restore_town(town, backup)
    for paused in (election, without_proxies):
        await town.organiser.resume(paused)
    texts = [await mail_to(town, member.account.email, "resumption") for member in (giver, holder, other)]
    assert ["proxy after that time" in text for text in texts] == [True, True, False]


async def test_an_order_is_useless_after_the_same_backup_is_restored_again(town):
    coded = await Coded.opened(town, scheme="open")
    backup = await back_up_town(town)
    await restore_town(town, backup)
    assert await refusal(post(town, coded.id, "/resume", never_ended=True)) == "OrderMissing"
    order = await coded.order(orders.resuming(unb64((await coded.ask("GET"))["pause"]["hash"])))
    await post(town, coded.id, f"/resume?order={b64(order)}", never_ended=True)
    await restore_town(town, backup)
    assert await refusal(post(town, coded.id, f"/resume?order={b64(order)}", never_ended=True)) == "BadOrder"
    town.organiser.key = coded.key
    assert (await town.organiser.resume(coded.id))["after_restore"] == "resumed"
    assert (await town.audit()).passed


@pytest.mark.extended
async def test_the_mix_net_waits_for_the_organiser_and_its_trustees_see_the_resumption(town):
    kept, lost = await device(town), await device(town)
    election, [trustee] = await open_mixnet(town, [kept.account.email, lost.account.email], n=1)
    await kept.vote(election, 0)
    backup = await back_up_town(town)
    await lost.vote(election, 1)
    await restore_town(town, backup)
    await town.settled()
    assert await refusal(lost.vote(election, 1)) == "ElectionPaused"
    await town.organiser.resume(election)
    await lost.vote(election, 1)
    trustee.log = town.log()
    assert first_round(await count_mixnet(town, election, [trustee])) == [1, 1, 0]
    assert (await trustee.in_election(election).inspect()).is_resumed
    assert (await town.audit()).passed


async def test_a_script_sends_a_lost_ballot_again_once_it_accepts_the_recovery(town, tmp_path):
    election, (member, _) = await open_with(town, 2)

    def vote(answer):
        hashes = [recovery.hex() for recovery in accepted]
        client = Ballot(town.cluster.nodes[0].url, wallet=tmp_path, accepted_recoveries=hashes)
        client.sign_in(member.account.email, lambda refused: asyncio.run(town.postbox.code(member.account.email)))
        return client.vote(b64(election), [answer])

    accepted = []
    backup = await back_up_town(town)
    await asyncio.to_thread(vote, ["Banana"])
    for _ in range(2):
        await restore_town(town, backup)
        with pytest.raises(UnconfirmedRecovery):
            await asyncio.to_thread(vote, ["Apple"])
        accepted = town.recoveries[-1:]
        with pytest.raises(Refused, match="lost"):
            await asyncio.to_thread(vote, ["Apple"])
        await town.organiser.resume(election)
        recorded = await asyncio.to_thread(vote, ["Apple"])
        assert await asyncio.to_thread(vote, ["Apple"]) == recorded
    assert len(list(tmp_path.rglob("lost-*.json"))) == 2
    await wait_a_day(town)
    await town.counted(election)
    assert first_round(await town.organiser.results(election)) == [0, 1, 0]


async def test_an_idempotency_key_repeats_a_request_and_drops_no_other(town):
    election, (voter, _) = await open_with(town, 2)
    repeated, _ = await open_with(town, 1)
    await restore_town(town)
    script = Script(town)
    script.ids["election"] = b64(repeated)
    assert (await script.repeats("voteAgain"))["replaced_by"]
    script.ids["election"] = b64(election)
    statements = {"never_ended": True}, {"never_ended": False}
    await script.refuses("resumeElection", *statements, refusal=(400, "MalformedBody"))
    with script.altering(voter.account, "castSignedIn", "ballot"):
        await voter.vote(election, 0)
    assert script.tried == AFTER_A_RESTORE
