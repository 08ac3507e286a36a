"""The rules follow the right people when candidates leave, arrive or get another name."""

import pytest

from tests.support.drafting import contest, question, refused, winners

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


def offices(president, treasurer):
    return [question("President", president, "Ida"), question("Treasurer", treasurer, "Max")]


async def test_whoever_withdrew_stays_out_of_contests_that_still_list_her(committee):
    def chair(*candidates):
        return [contest("Chair", *candidates, id="")]

    async def standing(*candidates):
        return (await vote.post("/review", contests=chair(*candidates)))["questions"][0]["options"]

    vote = await committee.opened(contests=chair("Anna O'Neil", "Bo", "Cy"))
    await vote.post("/withdraw", question=0, name="anna o\N{RIGHT SINGLE QUOTATION MARK}neil")
    anna, *others = (await vote.contests())[0]["candidates"]
    assert await standing("Bo", "Anna ONeil", "Cy") == ["Bo", "Cy"]
    assert await standing("Jonas O'Neil", "Bo", "Cy") == ["Jonas O'Neil", "Bo", "Cy"]
    assert (await refused(standing("Ana O'Neil", "Bo", "Cy"))).cause == "unclear_person"
    assert await standing(anna | {"name": "Ana O'Neil"}, *others) == ["Bo", "Cy"]
    assert await standing("Ana O'Neil", *others) == ["Ana O'Neil", "Bo", "Cy"]
    corrected = await vote.post("/reissue", contests=chair("Anna O'Neil", "Bo", "Cy"), mail=False)
    assert corrected["questions"][0]["options"] == ["Bo", "Cy"]


@pytest.mark.parametrize(
    ("had_one_office", "names"), [(True, ("Lea", "Lea Schneider")), (True, ("Lena", "Leo")), (False, ("Lea", "Leo"))]
)
async def test_similar_names_are_neither_joined_nor_parted_by_a_guess(committee, had_one_office, names):
    vote = await committee.opened(questions=offices("Lea", "Lea"), one_office=had_one_office)
    refusal = await refused(vote.post("/reissue", questions=offices(*names), one_office=True))
    assert refusal.cause == "unclear_person"
    alike = await vote.post("/copy", questions=offices(names[1], names[1]), one_office=True)
    assert alike["one_office"] is True


async def test_a_name_that_is_replaced_in_the_saved_file_is_somebody_else(committee):
    saved = await (await committee.draft(questions=offices("Lea", "Lea"), one_office=True)).get("/file")
    saved["contests"][1]["candidates"][0]["name"] = "Noe"
    vote = await committee.opened(**saved)
    assert winners(await vote.count({"Lea": 7}, {"Noe": 6, "Max": 1})) == [["Lea"], ["Noe"]]


async def test_a_replacement_brings_back_the_points_of_the_last_rank(committee):
    settings = {"method": "borda", "max_choices": 3, "rules": {"points": [5, 3, 2]}, "if_unopposed": "yes_no"}
    vote = await committee.opened(contests=[contest("Chair", "Ada", "Bo", "Cy", **settings)])
    await vote.post("/withdraw", question=0, name="Cy")
    vote = await vote.make("/reissue", mail=False)
    [chair] = (await vote.get("/reissue"))["contests"]
    chair["candidates"].append({"name": "Di"})
    [asked] = (await vote.post("/reissue", contests=[chair], mail=False))["questions"]
    assert (asked["max_choices"], asked["rules"]) == (3, settings["rules"] | {"ties": "decide"})


async def test_a_forgotten_candidate_needs_the_same_majority_as_the_nominees(committee):
    terms = {"yes_no": {"rules": {"needs": ">=2/3"}}}
    vote = await committee.draft(["Di"], contests=[contest("Auditors", rules={"seats": 2}, nominations=terms)])
    await vote.nominate([["Di"]], "yes_no")
    await vote.open()
    [auditors] = (await vote.get("/reissue"))["contests"]
    auditors["candidates"].append({"name": "Ed"})
    auditors["rules"]["quorum"] = 2
    vote = await vote.make("/reissue", contests=[auditors], mail=False)
    assert [asked["rules"] for asked in (await vote.get())["questions"]] == [{"needs": ">=2/3", "quorum": 2}] * 2
    assert winners(await vote.count(5, 4)) == [["Di"], []]
    assert (await vote.get("/file"))["contests"][0] == {
        "id": "auditors",
        "text": "Auditors",
        "method": "approval",
        "rules": auditors["rules"],
        "nominations": terms,
        "default_ties": "decide",
    }


@pytest.mark.parametrize("remedy", ["correct", "decline"])
async def test_the_advice_for_a_yes_no_candidate_who_withdraws_comes_true(committee, remedy):
    vote = await committee.opened(contests=[contest("Board", "Ada", "Bo", rules={"seats": 2}, if_unopposed="yes_no")])
    assert "correct or repeat the vote" in str(await refused(vote.post("/withdraw", name="Bo")))
    if remedy == "correct":
        [board] = (await vote.get("/reissue"))["contests"]
        del board["candidates"][1]
        corrected = await vote.make("/reissue", contests=[board], mail=False)
        assert winners(await corrected.count(7)) == [["Ada"]]
    else:
        await vote.count(7, 7)
        results = await vote.post("/rulings", question=1, kind="declined", candidates=["Bo"], reason="By letter.")
        assert winners(results) == [["Ada"], []]
