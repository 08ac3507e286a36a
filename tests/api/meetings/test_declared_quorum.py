"""Nobody is elected unopposed without a binding quorum, and the minutes state the quorum at each declaration."""

import pytest

from ballot.ledger.format.base64url import unb64
from tests.support.drafting import Vote, contest, refused
from tests.support.meetings import MOTION
from tests.support.minutes import minutes_text

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

QUORATE = "The meeting had its quorum."
INQUORATE = "The meeting had no quorum at the declaration."


async def unopposed(committee, meeting, office):
    return await committee.add_vote(meeting, contests=[contest(office, f"Ms {office[::-1]}", unopposed=True)])


async def declare(committee, meeting, office, *excluded):
    vote = await unopposed(committee, meeting, office)
    for voter in excluded:
        await committee.ask("PUT", f"/elections/{vote.id}/exclusions/{voter}", {"reason": "She stands."})
    await vote.post("/declare")


async def minutes(committee, meeting):
    return " ".join((await minutes_text(committee.town.organiser, unb64(meeting))).split())


async def test_a_quorum_that_is_lost_after_a_vote_is_stated_and_later_changes_do_not_hide_it(committee):
    meeting = await committee.meeting(quorum=">1/2", quorum_by="weight", needs_quorum=False)
    _, _, heaviest = await Vote(committee, meeting).voter_ids()
    accounts = await committee.add_vote(meeting, questions=[MOTION])
    await accounts.open()
    await accounts.count(7)
    await declare(committee, meeting, "Chair")
    await committee.ask("PUT", f"/meetings/{meeting}/attendance/{heaviest}", {"present": False})
    await declare(committee, meeting, "Clerk")
    await committee.ask("DELETE", f"/elections/{meeting}/roll/{heaviest}")
    await declare(committee, meeting, "Auditor")
    await Vote(committee, meeting).post("/roll", voters=[{"email": "late@example.org", "weight": 50}])
    await committee.ask("POST", f"/meetings/{meeting}/end", {})
    text = await minutes(committee, meeting)
    rest, _, auditor = text.rpartition("Auditor")
    rest, _, clerk = rest.rpartition("Clerk")
    summary, _, chair = rest.rpartition("Chair")
    assert QUORATE in chair and "3. Present: 3." in chair
    assert INQUORATE in clerk and "3. Present: 2." in clerk and "Shares needed for a quorum: 4." in clerk
    assert QUORATE in auditor and "2. Present: 2." in auditor
    assert summary.count("no quorum") == 1


async def test_a_proxy_counts_unless_its_holder_is_excluded(committee):
    meeting = await committee.meeting(quorum=2, needs_quorum=False, proxies=1)
    member, holder, _ = await Vote(committee, meeting).voter_ids()
    await committee.ask("PUT", f"/meetings/{meeting}/attendance/{member}", {"present": False})
    await Vote(committee, meeting).post("/proxies", member=member, holder=holder)
    await declare(committee, meeting, "Chair")
    await declare(committee, meeting, "Clerk", holder)
    rest, _, clerk = (await minutes(committee, meeting)).rpartition("Clerk")
    assert "3. Present: 3." in rest.rpartition("Chair")[2]
    assert INQUORATE in clerk and "2. Present: 1." in clerk


async def test_a_stated_quorum_binds_votes_declarations_and_the_end(committee):
    meeting = await committee.meeting(quorum=3)
    member, *_ = await Vote(committee, meeting).voter_ids()
    await declare(committee, meeting, "Chair")
    clerk = await unopposed(committee, meeting, "Clerk")
    accounts = await committee.add_vote(meeting, questions=[MOTION])
    await committee.ask("PUT", f"/meetings/{meeting}/attendance/{member}", {"present": False})
    assert (await refused(clerk.post("/declare"))).refusal == "NoQuorum"

    await accounts.open()
    assert (await refused(committee.ask("POST", f"/meetings/{meeting}/end", {}))).refusal == "VoteRunning"
    assert (await clerk.get())["status"] == "draft"
    await accounts.post("/close")
    assert (await accounts.results())["decision"][0]["verdict"] == "no_quorum"

    await committee.ask("POST", f"/meetings/{meeting}/end", {})
    text = await minutes(committee, meeting)
    assert "Ms riahC" in text and "Ms krelC" not in text


async def test_an_excluded_member_does_not_count_for_a_declaration(committee):
    meeting = await committee.meeting(quorum=3)
    member, *_ = await Vote(committee, meeting).voter_ids()
    assert (await refused(declare(committee, meeting, "Clerk", member))).refusal == "NoQuorum"
    await unopposed(committee, meeting, "Chair")
    await committee.ask("POST", f"/meetings/{meeting}/end", {})
    text = await minutes(committee, meeting)
    assert "Ms riahC" in text and "Ms krelC" not in text


async def test_a_meeting_without_a_quorum_says_nothing_of_one(committee):
    meeting = await committee.meeting()
    await declare(committee, meeting, "Chair")
    assert "quorum" not in await minutes(committee, meeting)
