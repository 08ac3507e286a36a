"""Pauses together with further rounds, second restores, committees, paper and the last release."""

from datetime import UTC, datetime
from unittest.mock import patch

import pytest

from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import unb64
from ballot.mail.notices import moment
from ballot.projections.jobs.mailing import Mailing
from ballot.replay.audit.show import election_lines
from ballot.voting.definitions.moment import from_time
from tests.support.drafting import Vote, contest, winners
from tests.support.in_process import InProcessCluster
from tests.support.minutes import minutes_text
from tests.support.pausing import first_round, mail_to, open_with, post, wait_a_day
from tests.support.restoring import back_up_town, restore_town
from tests.support.town import refusal, running_town

pytestmark = [pytest.mark.cluster, pytest.mark.extended]


@pytest.fixture
def town():
    """It keeps its log for members, as a host does by default."""
    yield from running_town(InProcessCluster, nodes=1, BALLOT_MEMBERS_ONLY="1", BALLOT_DRILLS="1")


def no_mail_quota():
    return patch.object(Mailing, "_room", return_value=0)


async def tie_and_runoff(committee):
    first = await committee.opened(contests=[contest("Chair", "Ada", "Bo", rules={"ties": "open"})])
    await first.count({"Ada": 3, "Bo": 3})
    runoff = await first.make("/second-round")
    await runoff.open()
    return first, runoff


async def test_a_further_round_is_resumed_or_repeated(town, committee):
    (first, resumed), (other_first, repeated), (settled_first, settled) = [
        await tie_and_runoff(committee) for _ in range(3)
    ]
    await settled.post("/withdraw", question=0, name="Bo")
    await restore_town(town)

    await resumed.post("/resume", never_ended=True)
    await resumed.count({"Ada": 4, "Bo": 3})
    results = await first.get("/results")
    assert (winners(results), len(results["poll"]["lost_periods"])) == ([["Ada"]], 1)
    assert "lost any votes" in " ".join((await minutes_text(town.organiser, unb64(first.id))).split())

    repeat = Vote(committee, (await repeated.post("/vote-again"))["replaced_by"])
    await repeat.open()
    await repeat.count({"Ada": 3, "Bo": 4})
    results = await other_first.get("/results")
    assert (winners(results), results["poll"]["lost_periods"]) == ([["Bo"]], [])

    assert (await settled.post("/vote-again"))["replaced_by"] is None
    assert winners(await settled_first.get("/results")) == [["Ada"]]
    report = await town.audit()
    assert report.passed
    assert sum(bool(own.result and own.result.poll.lost_periods) for own in report.elections) == 2


@pytest.mark.parametrize("pause", [False, True])
async def test_paused_and_resumed_elections_are_restored_again(town, pause):
    paused, _ = await open_with(town, 2)
    resumed, (kept, lost) = await open_with(town, 2)
    await restore_town(town)
    await town.organiser.resume(resumed)
    kept_at = await kept.vote(resumed, 0)
    backup = await back_up_town(town)
    await lost.vote(resumed, 1)
    report = await restore_town(town, backup, pause=pause)
    assert "COULD NOT" not in report
    for election in (paused, resumed):
        shown = await town.organiser.election(election)
        assert (shown["after_restore"], bool(shown["replaced_by"])) == ("paused" if pause else "cancelled", not pause)
    if pause:
        assert await refusal(lost.vote(resumed, 1)) == "ElectionPaused"
        await town.organiser.resume(resumed)
        assert await kept.vote(resumed, 2) == kept_at
        await lost.vote(resumed, 2)
        await town.counted(resumed)
        results = await town.organiser.results(resumed)
        assert (first_round(results), len(results["poll"]["lost_periods"])) == ([1, 1, 0], 2)
    assert (await town.audit()).passed


async def test_a_second_restore_does_not_hide_what_the_first_one_lost(town):
    (undecided, _), (repeated, _), (resumed, (lost, _)) = [await open_with(town, 2) for _ in range(3)]
    backup = await back_up_town(town)
    await lost.vote(resumed, 0)
    await restore_town(town, backup)
    first = (await town.organiser.election(undecided))["backup_until"]
    await wait_a_day(town)
    with no_mail_quota():
        await town.organiser.resume(resumed)
        await restore_town(town)
        await town.organiser.resume(resumed)
    repeat = unb64((await town.organiser.vote_again(repeated))["replaced_by"])

    # A committee has redone the first loss only if it went on after that. A voter may never have returned.
    shown = [(await town.organiser.election(election))["backup_until"] for election in (undecided, repeat, resumed)]
    assert shown[0] == shown[1] == first != shown[2]
    text = await mail_to(town, lost.account.email, "resumption")
    assert moment(from_time(datetime.fromisoformat(first)), UTC, "en") in text


async def test_a_second_restore_tells_of_an_ended_proxy_again_unless_it_was_given_anew(town):
    election, members = await open_with(town, 4, proxies=1)
    first_pair = {"member": members[0].account.email, "holder": members[1].account.email}
    second_pair = {"member": members[2].account.email, "holder": members[3].account.email}
    for pair in (first_pair, second_pair):
        await post(town, election, "/proxies", **pair)
    await restore_town(town)
    with no_mail_quota():
        await town.organiser.resume(election)
        given = await post(town, election, "/proxies", **second_pair)
        as_proxy = members[3].another()
        as_proxy.member = given["voter"]
        await as_proxy.vote(election, 0)
        await restore_town(town)
        await town.organiser.resume(election)
    texts = [await mail_to(town, member.account.email, "resumption") for member in members]
    assert ["has ended" in text for text in texts] == [True, True, False, False]


async def test_a_lost_ballot_is_noticed_without_reading_the_log(town):
    election, (kept, lost) = await open_with(town, 2)
    await kept.vote(election, 0)
    backup = await back_up_town(town)
    lost_at = await lost.vote(election, 1)
    await restore_town(town, backup)
    await town.organiser.resume(election)
    assert len(await town.entries()) > lost_at
    assert [await member.is_recorded(election) for member in (kept, lost)] == [True, False]
    await lost.vote(election, 1)
    assert await lost.is_recorded(election)


async def test_a_voter_who_returns_before_her_mail_leaves_is_not_told_to_doubt_her_vote(town):
    election, (stranded, quick) = await open_with(town, 2)
    await stranded.seal(election, 0)
    await restore_town(town)
    with no_mail_quota():
        await town.organiser.resume(election)
        await quick.vote(election, 0)
    assert "you began to vote" in await mail_to(town, stranded.account.email, "resumption")
    assert "You need not do anything" in await mail_to(town, quick.account.email, "resumption")


async def test_a_member_is_not_told_that_she_began_the_vote_that_her_proxy_began(town):
    election, (giver, holder) = await open_with(town, 2, proxies=1)
    proxy = await post(town, election, "/proxies", member=giver.account.email, holder=holder.account.email)
    as_proxy = holder.another()
    as_proxy.member = proxy["voter"]
    await as_proxy.seal(election, 0)
    await restore_town(town)
    await town.organiser.resume(election)
    text = await mail_to(town, giver.account.email, "resumption")
    assert "your proxy began to vote for you" in text
    assert "you began to vote" not in text


async def test_an_organiser_who_may_not_draft_the_repeat_cancels_nothing(town):
    election, _ = await open_with(town, 1)
    deputy = await town.account()
    await post(town, election, "/committee", email=deputy.email, seat="organiser")
    await restore_town(town)
    deputy.api.index = town.organiser_account.api.index
    assert await refusal(Organiser(deputy.api).vote_again(election)) == "RoleMissing"
    assert (await Organiser(deputy.api).resume(election))["after_restore"] == "resumed"


async def test_mail_that_asks_people_to_vote_does_not_leave_during_a_pause(town):
    election, [member] = await open_with(town, 1)
    await restore_town(town)
    with no_mail_quota():
        await town.organiser.resume(election)
        await town.organiser.mail(election, "reminder")
        await restore_town(town)
    await town.settled()
    assert not town.letters(to=member.account.email, kind="resumption")
    assert not town.letters(to=member.account.email, kind="reminder")
    await town.organiser.resume(election)
    await mail_to(town, member.account.email, "resumption")
    await town.settled()
    assert len(town.letters(to=member.account.email, kind="resumption")) == 1


@pytest.mark.parametrize("pause", [False, True])
async def test_the_operator_is_told_which_closed_elections_may_have_lost_paper_votes(town, pause):
    election, _ = await open_with(town, 2, paper=True, count_waits=True)
    without_paper, _ = await open_with(town, 2, count_waits=True)
    for closing in (election, without_paper):
        await town.organiser.close(closing)
    backup = await back_up_town(town)
    voter, _ = [unb64(line["id"]) async for line in town.organiser.voters(election)]
    await town.organiser.tick_paper_voters(election, [voter])
    report = await restore_town(town, backup, pause=pause)
    assert report.count("TELL ITS COMMITTEE to redo any later paper ticks and paper ballots") == 1
    await town.organiser.tick_paper_voters(election, [voter])


async def test_a_member_on_paper_loses_no_vote_with_her_proxy(town):
    election, (giver, holder) = await open_with(town, 2, proxies=2, paper=True)
    proxy = await post(town, election, "/proxies", member=giver.account.email, holder=holder.account.email)
    await town.organiser.tick_paper_voters(election, [unb64(proxy["voter"])])
    await restore_town(town)
    await town.organiser.resume(election)
    assert "Your vote was kept" in await mail_to(town, giver.account.email, "resumption")
    assert await refusal(giver.vote(election, 0)) == "AlreadyIssued"
    assert (await town.audit()).passed


async def test_the_audit_says_which_elections_were_running(town):
    earlier, [voter] = await open_with(town, 1, title="Earlier")
    await voter.vote(earlier, 0)
    await town.counted(earlier)
    resumed, (kept, stranded) = await open_with(town, 2, title="Resumed")
    await open_with(town, 1, title="Paused")
    await kept.vote(resumed, 0)
    await stranded.seal(resumed, 0)
    await restore_town(town)
    await town.organiser.resume(resumed)
    await town.counted(resumed)
    report = await town.audit()
    texts = {election.title: "\n".join(election_lines(election)) for election in report.elections}
    warning = f"it was running at the recovery at entry {report.recoveries[0].index}, so votes may be missing"
    assert [warning in texts[title] for title in ("Earlier", "Resumed", "Paused")] == [False, True, True]
    assert texts["Paused"].startswith("Paused (paused after a restore)")
    assert "nobody could claim" in texts["Resumed"] and "only claims expose" not in texts["Resumed"]
