"""A meeting fills a seat after a tied runoff, and after its lone candidate has declined."""

import pytest

from ballot.ledger.format.base64url import unb64
from tests.support.both_audits import both
from tests.support.drafting import contest, question, refused, winners
from tests.support.minutes import minutes_text

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]


async def test_a_ruling_settles_a_runoff_that_needs_no_majority(committee, tmp_path):
    chair = question("Chair", "Ada", "Bo", "Cy", needs=">1/2", of="roll", ties="open")
    first = await committee.add_vote(await committee.meeting(), questions=[chair])
    await first.open()
    await first.count({"Ada": 3, "Bo": 2, "Cy": 1})
    strict = await first.make("/second-round", decide_ties=False)
    assert (await strict.get())["questions"][0]["rules"]["ties"] == "open"
    await strict.post("/cancel")
    runoff = await first.make("/second-round")
    await runoff.open()
    await runoff.count({"Ada": 3, "Bo": 3})
    await runoff.post("/rulings", kind="tie", candidates=["Ada", "Bo"], chosen=["Bo"], reason="By lot.")
    results = await first.results()
    assert winners(results) == [["Bo"]]
    assert results["rounds"][0][1]["changes"] == []
    [report] = both({"meeting": await committee.town.export()}, tmp_path)
    assert report["findings"] == []


@pytest.mark.parametrize(
    ("rule", "is_declared", "names"),
    [({"if_unopposed": "elected"}, False, ["Di"]), ({"unopposed": True}, True, ["Di", "Ed"])],
)
async def test_an_item_takes_nominations_after_its_lone_candidate_declines(committee, rule, is_declared, names):
    meeting = await committee.plan_meeting(one_office=True)
    item = await committee.add_vote(meeting, contests=[contest("Treasurer", "Yan", **rule)])
    await committee.begin(meeting)
    nominated = [{"name": name} for name in names]
    if is_declared:
        await item.post("/declare")
        assert (await refused(item.post("/repeat", nominated=nominated))).cause == "result_declared"
    await item.post("/rulings", kind="declined", candidates=["Yan"], reason="He moves away.")
    assert (await refused(item.post("/repeat", nominated=[{"name": "Di", "question": 1}]))).refusal == "BadDefinition"
    repeat = await item.make("/repeat", nominated=nominated)
    assert await item.make("/repeat", nominated=nominated) == repeat
    assert (await refused(item.post("/repeat", nominated=[{"name": "Flo"}]))).cause == "repeated_already"
    items = (await committee.ask("GET", f"/meetings/{meeting}"))["agenda"]["items"]
    assert [(line["id"], line["number"]) for line in items] == [(repeat.id, 1)]
    if len(names) == 1:
        await repeat.post("/declare")
    else:
        assert (await repeat.open())["questions"][0]["options"] == names
        await repeat.count({"Di": 7})
    await committee.ask("POST", f"/meetings/{meeting}/end", {})
    minutes = await minutes_text(committee.town.organiser, unb64(meeting))
    assert ("without a vote: Di." if len(names) == 1 else "Di is elected") in minutes
    assert minutes.index("Yan stood unopposed.") < minutes.index("He moves away.")
    assert "stays open" not in minutes
    assert "taken off the agenda" not in minutes


async def test_a_nominee_of_the_call_who_declines_is_replaced_and_the_other_stays(committee):
    meeting = await committee.plan_meeting(["Yan", "Zoe"], one_office=True)
    item = await committee.add_vote(meeting, contests=[contest("Auditors", nominations={}, rules={"seats": 2})])
    await item.nominate([["Yan", "Zoe"]])
    await committee.begin(meeting)
    await item.post("/rulings", kind="declined", candidates=["Yan"], reason="He moves away.")
    repeat = await item.make("/repeat", nominated=[{"name": "Di"}])
    await committee.ask("POST", f"/meetings/{meeting}/end", {})
    assert (await repeat.get("/results"))["unopposed"][0]["names"] == ["Zoe", "Di"]
    assert "stays open" not in await minutes_text(committee.town.organiser, unb64(meeting))
