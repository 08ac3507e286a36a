"""The minutes state the quorum at each declaration, as it was at that moment."""

import pytest

from ballot.ledger.format.base64url import unb64
from tests.support.drafting import Vote, contest
from tests.support.meetings import MOTION
from tests.support.minutes import minutes_text

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

QUORATE = "The meeting had its quorum."
INQUORATE = "The meeting had no quorum at the declaration."


async def declare(committee, meeting, office, *excluded):
    vote = await committee.add_vote(meeting, contests=[contest(office, f"Ms {office[::-1]}", unopposed=True)])
    for voter in excluded:
        await committee.ask("PUT", f"/elections/{vote.id}/exclusions/{voter}", {"reason": "She stands."})
    await vote.post("/declare")


async def minutes(committee, meeting):
    return " ".join((await minutes_text(committee.town.organiser, unb64(meeting))).split())


async def test_a_quorum_that_is_lost_after_a_vote_is_stated_and_later_changes_do_not_hide_it(committee):
    meeting = await committee.meeting(quorum=">1/2", quorum_by="weight", needs_quorum=True)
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
    meeting = await committee.meeting(quorum=2, proxies=1)
    member, holder, _ = await Vote(committee, meeting).voter_ids()
    await committee.ask("PUT", f"/meetings/{meeting}/attendance/{member}", {"present": False})
    await Vote(committee, meeting).post("/proxies", member=member, holder=holder)
    await declare(committee, meeting, "Chair")
    await declare(committee, meeting, "Clerk", holder)
    rest, _, clerk = (await minutes(committee, meeting)).rpartition("Clerk")
    assert "3. Present: 3." in rest.rpartition("Chair")[2]
    assert INQUORATE in clerk and "2. Present: 1." in clerk


async def test_a_meeting_without_a_quorum_says_nothing_of_one(committee):
    meeting = await committee.meeting()
    await declare(committee, meeting, "Chair")
    assert "quorum" not in await minutes(committee, meeting)
