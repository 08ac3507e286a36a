"""A cap that restricts nobody is on no ballot, but binds whoever joins a correction or a further round."""

import pytest

from tests.support.drafting import EMPLOYER, contest, employee, question, refused, winners
from tests.support.drafts.offices import EMPLOYERS, TIE, tied_board

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def type_in(vote, *candidates):
    [board] = await vote.contests()
    board["candidates"] += candidates
    return await vote.patch(contests=[board])


@pytest.mark.parametrize("candidates", ["typed", "nominated", "nominated and erased"])
async def test_a_winners_colleague_cannot_join_the_runoff(committee, candidates):
    first = await tied_board(committee, is_nominated=candidates != "typed")
    if "erased" in candidates:
        await first.nominations("DELETE")
    eve = employee("Eve", "ACME")
    assert (await refused(first.post("/second-round", nominated=[eve]))).cause == "candidate_barred"
    second = await first.make("/second-round")
    before = await second.get()
    after = await second.patch(questions=before["questions"])
    assert (after["round_changes"], after["contests"]) == ([[]], before["contests"])
    await type_in(second, eve)
    assert (await refused(second.open())).cause == "candidate_barred"


async def test_a_sitting_members_colleague_cannot_join_the_runoff(committee):
    staff = [employee(name, employer) for name, employer in EMPLOYERS.items()]
    board = contest("Board", *staff, rules={"seats": 3, "ties": "open"}, details=[EMPLOYER | {"sitting": ["Elm"]}])
    first = await committee.opened(contests=[board])
    await first.count({"Ada": 7} | TIE)
    assert (await refused(first.post("/second-round", nominated=[employee("Eve", "Elm")]))).cause == "candidate_barred"


async def test_two_newcomers_share_a_new_answer_also_after_a_correction(committee):
    second = await (await tied_board(committee)).make(
        "/second-round", nominated=[employee("Eve", "Elm"), employee("Gus", "Gum")]
    )
    await second.open()
    await second.post("/withdraw", name="Gus")
    second = await second.make("/reissue", send=False, mail=False)
    await type_in(second, employee("Flo", "elm"))
    await second.open()
    assert winners(await second.count({"Eve": 7, "Flo": 6, "Cy": 2})) == [["Ada", "Eve", "Cy"]]


async def test_a_newcomers_answer_lasts_into_the_third_round(committee):
    first = await tied_board(committee)
    second = await first.make("/second-round", nominated=[employee("Eve", "Elm")])
    await second.open()
    await second.count({"Eve": 7} | TIE)
    assert (await refused(first.post("/second-round", nominated=[employee("Flo", "Elm")]))).cause == "candidate_barred"
    assert (await first.post("/second-round"))["round_changes"] == [[]]


async def test_joining_or_rewording_changes_no_cap_that_was_announced(committee):
    first = await tied_board(committee, employee("Al", "Acme"), employee("Bea", "Birch"), employee("Cat", "Cedar"))
    second = await first.make("/second-round")
    [asked] = (await type_in(second, employee("Eve", "birch")))["questions"]
    [changes] = (await second.patch(questions=[asked | {"text": "Runoff"}]))["round_changes"]
    assert [change["kind"] for change in changes] == ["text", "added"]
    await second.open()
    assert winners(await second.count({"Eve": 7, "Bo": 6, "Cy": 2})) == [["Ada", "Eve", "Cy"]]


async def test_a_cap_on_a_list_binds_newcomers(committee):
    first = await tied_board(committee, limits=[{"name": "Staff", "candidates": ["k2"], "at_most": 1}])
    assert (await first.get("/results"))["unstated_limits"] == [[{"name": "Staff", "candidates": ["Bo"], "at_most": 1}]]
    second = await first.make("/second-round", nominated=[{"name": "Eve", "limits": ["Staff"]}])
    await second.open()
    assert winners(await second.count({"Eve": 7, "Bo": 6, "Cy": 2})) == [["Ada", "Eve", "Cy"]]


async def test_a_cap_outlasts_its_last_member(committee):
    cap = {"name": "Staff", "candidates": ["Di"], "at_most": 1}
    vote = await committee.opened(questions=[question("Board", *EMPLOYERS, seats=2, limits=[cap])])
    await vote.post("/withdraw", name="Di")
    vote = await vote.make("/reissue", mail=False)
    assert (await vote.get())["questions"][0]["rules"] == {"seats": 2, "ties": "decide"}
    vote = await committee.draft(**await vote.get("/file"))
    assert [(limit["name"], limit["restricts"]) for limit in (await vote.post("/review"))["limits"]] == [
        ("Staff", False)
    ]
    [board] = await vote.contests()
    board["rules"]["limits"][0]["candidates"] = [candidate["id"] for candidate in board["candidates"][:2]]
    await vote.patch(contests=[board])
    await vote.open()
    assert winners(await vote.count({"Ada": 7, "Bo": 6, "Cy": 2})) == [["Ada", "Cy"]]
