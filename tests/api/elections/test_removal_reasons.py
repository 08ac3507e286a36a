"""Before a voter is taken off the roll the committee sees the new quorum, and afterwards it may say why."""

import pytest

from ballot.ledger.format.base64url import unb64
from tests.support.drafting import refused
from tests.support.meetings import motion
from tests.support.minutes import minutes_text

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

MEMBERS = ["Ilka Moor", "Otto Reed"]
REASON = "Has moved to Otto Reed's farm"


async def vote_with_members(committee, **rules):
    vote = await committee.opened(members=MEMBERS, questions=[motion("New by-laws?", **rules)], late_voters=True)
    return vote, {voter["name"]: voter["id"] for voter in (await vote.get("/roll"))["voters"]}


async def remove(vote, voter):
    await vote.committee.ask("DELETE", f"/elections/{vote.id}/roll/{voter}")


async def explain(vote, voter, reason=REASON):
    await vote.committee.ask("PUT", f"/elections/{vote.id}/roll/{voter}/reason", {"reason": reason})


async def reasons(vote):
    return {one["member"]["name"]: one["reason"] for one in (await vote.get("/roll/reasons"))["reasons"]}


@pytest.mark.parametrize("by", ["heads", "weight"])
async def test_the_quorum_without_a_voter_is_the_one_after_her_removal(committee, by):
    vote, ids = await vote_with_members(committee, quorum="1/2", quorum_by=by)
    before, preview = await vote.get("/quorum"), await vote.get(f"/quorum?without={ids['Ilka Moor']}")
    await remove(vote, ids["Ilka Moor"])
    assert before != preview == await vote.get("/quorum") == await vote.get(f"/quorum?without={ids['Ilka Moor']}")


async def test_the_quorum_without_several_voters_is_the_one_after_their_removal(committee):
    vote, ids = await vote_with_members(committee, quorum="1/1")
    leavers = [ids[name] for name in MEMBERS]
    preview = await vote.get(f"/quorum?without={','.join(leavers * 2)}")
    await vote.post("/roll/changes", remove=sorted(leavers))
    assert preview == await vote.get("/quorum")
    for wrong in ("", f"{leavers[0]},", f"{leavers[0]},Otto", ",".join(leavers * 51)):
        assert (await refused(vote.get(f"/quorum?without={wrong}"))).refusal == "BadParameter"


async def test_a_reason_is_private_and_in_the_minutes_of_the_committee(town, committee):
    vote, ids = await vote_with_members(committee)
    assert (await refused(explain(vote, ids["Ilka Moor"]))).refusal == "StillOnRoll"
    await remove(vote, ids["Ilka Moor"])
    await explain(vote, ids["Ilka Moor"], "A slip of the pen")
    await explain(vote, ids["Ilka Moor"])
    assert await reasons(vote) == {"Ilka Moor": REASON}
    await vote.count(7)
    assert (await refused(explain(vote, ids["Ilka Moor"]))).refusal == "TooLate"
    minutes = await minutes_text(town.organiser, unb64(vote.id))
    assert "Ilka Moor" in minutes and "Has moved" in minutes
    assert b"Has moved" not in await town.export()


async def test_a_reason_lapses_when_the_voter_returns(committee):
    vote, ids = await vote_with_members(committee)
    await remove(vote, ids["Ilka Moor"])
    await explain(vote, ids["Ilka Moor"])
    await vote.post("/roll/changes", add=[{"name": "Ilka Moor", "email": "member0@example.org"}])
    assert await reasons(vote) == {}
    await remove(vote, ids["Ilka Moor"])
    assert await reasons(vote) == {}
