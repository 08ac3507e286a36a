"""A further round's only candidate faces Yes and No, unless the request says otherwise."""

import pytest

from tests.support import node
from tests.support.drafting import Committee, contest, winners

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town]

YES_NO = ["Cy", "None of these"]


async def vacancy(committee, method="approval", **fields):
    """Returns a counted election whose winner has declined, and whose other candidate is out too."""
    first = await committee.opened(contests=[contest("Chair", "Ada", "Bo", method=method, **fields)])
    await first.count([["Ada"], ["Ada"], ["Ada"]])
    for name in ("Bo", "Ada"):
        await first.post("/rulings", kind="declined", candidates=[name], reason="By letter.")
    return first


async def test_statutes_may_want_an_ordinary_ballot(committee):
    second = await (await vacancy(committee)).make("/second-round", nominated=[{"name": "Cy"}], yes_no_if_alone=False)
    assert (await second.get())["questions"][0]["options"] == ["Cy"]


async def test_no_defeats_her_and_neither_audit_reports_a_changed_rule(town):
    committee = await Committee.of(town)
    methods = {
        "approval": {"rules": {"needs": ">1/2"}},
        "irv": {},
        "borda": {"rules": {"points": [3, 1]}},
        "stv": {"rules": {"quota_required": True, "terms": ["2 years"]}},
    }
    for method, fields in methods.items():
        first = await vacancy(committee, method, **fields)
        second = await first.make("/second-round", nominated=[{"name": "Cy"}])
        [question] = (await second.open())["questions"]
        assert (question["method"], question["options"], question["rules"]["none_of_these"]) == ("plurality", YES_NO, 1)
        results = await second.count({"Cy": 1, "None of these": 6})
        assert winners(results) == [[]]
        assert [change["kind"] for change in results["rounds"][0][1]["changes"]] == ["added"]
    with node.running_verifier() as verify:
        for report in ((await town.audit()).to_json(), verify(await town.export(), None, ())):
            rounds = [rounds for election in report["elections"] for rounds in election.get("rounds") or ()]
            assert {change["kind"] for _, second in rounds for change in second["changes"]} == {"added"}


async def test_rivals_and_an_answer_of_the_organisers_own_are_left_alone(committee):
    second = await (await vacancy(committee)).make("/second-round", nominated=[{"name": "Cy"}, {"name": "Di"}])
    assert (await second.get())["questions"][0]["options"] == ["Cy", "Di"]
    reopen = {"name": "Reopen nominations", "id": "reopen"}
    first = await vacancy(
        committee, candidates=[{"name": "Ada"}, {"name": "Bo"}, reopen], rules={"none_of_these": "reopen"}
    )
    second = await first.make("/second-round", nominated=[{"name": "Cy"}])
    [question] = (await second.get())["questions"]
    assert (question["method"], question["options"]) == ("approval", ["Cy", "Reopen nominations"])


async def test_a_correction_asks_yes_or_no_when_her_rival_has_withdrawn(committee):
    second = await (await vacancy(committee)).make("/second-round", nominated=[{"name": "Cy"}, {"name": "Di"}])
    await second.open()
    await second.post("/withdraw", question=0, name="Di")
    corrected = await second.make("/reissue", mail=False)
    assert (await corrected.get())["questions"][0]["options"] == YES_NO
    assert winners(await corrected.count({"Cy": 6, "None of these": 1})) == [["Cy"]]
