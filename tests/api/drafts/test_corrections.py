"""A correction, a repeat, a copy and a saved file never change who wins."""

import asyncio
from types import SimpleNamespace

import pytest

from ballot.http.actions import reissuing
from tests.support.api.stored import is_stored
from tests.support.drafting import EMPLOYER, STUDENT, contest, employee, names_in, question, refused, winners

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

MEMBERS = ("Ada", "Bo", "Cy", "Di")
STAFF = (employee("Ada", "Acme"), employee("Bo", "Birch"), employee("Cy", "Cedar"))
BOARD = contest("Board", *STAFF, rules={"seats": 2}, details=[EMPLOYER])
OFFICES = [question("President", "Lea Müller", "Ida"), question("Treasurer", "Lea Müller", "Max")]
MOTION = contest("Dues", "Yes", "No", method="motion")


async def corrected(vote, **changes):
    return await vote.make("/reissue", mail=False, **changes)


async def nominated(committee, **settings):
    """The chair has three nominees, the treasurer one, and the auditor none."""
    positions = [contest(title, nominations={}) for title in ("Chair", "Treasurer", "Auditor")]
    vote = await committee.draft(MEMBERS, contests=positions, **settings)
    await vote.nominate([MEMBERS[:3], [{"name": "Di", "statement": "I can add."}]], instructions="Please stand.")
    await vote.open()
    return vote


@pytest.mark.parametrize(("name", "elected"), [("Noe", "Noe"), ("Lea Muller", "Max"), ("LEA  MÜLLER", "Max")])
async def test_a_name_that_is_typed_over_keeps_the_other_office_only_if_it_is_hers(committee, name, elected):
    vote = await committee.opened(questions=OFFICES, one_office=True)
    vote = await corrected(vote, questions=[OFFICES[0], question("Treasurer", name, "Max")])
    assert winners(await vote.count({"Lea Müller": 7}, {name: 6, "Max": 1})) == [["Lea Müller"], [elected]]


async def test_a_doubtful_name_is_refused_where_a_rule_depends_on_it(committee):
    draft = await committee.draft(questions=OFFICES, one_office=True)
    one_changed = [OFFICES[0], question("Treasurer", "Lena Müller", "Max")]
    refusal = await refused(draft.patch(questions=one_changed))
    assert (refusal.cause, refusal.values) == ("unclear_person", {"name": "Lea Müller", "other": "Lena Müller"})
    assert (await draft.patch(questions=[question("President", "Lena Müller", "Ida"), one_changed[1]]))[
        "one_office"
    ] is True

    board = await committee.opened(contests=[BOARD, contest("Chair", "Anna Berg", "Cy")])
    await board.post("/withdraw", question=1, name="Anna Berg")
    for number, name in enumerate(["Adda", "Ana Berg"]):
        questions = (await board.get())["questions"]
        questions[number]["options"][0] = name
        assert (await refused(corrected(board, questions=questions))).values["other"] == name
    assert (await board.get())["status"] == "open"


@pytest.mark.parametrize("as_contests", [False, True])
async def test_a_reserved_seat_stays_open_after_its_only_candidate_has_withdrawn(committee, as_contests):
    student = {"name": "Cy", "details": {"Student": "yes"}}
    vote = await committee.draft(
        contests=[contest("Board", "Ada", "Bo", student, rules={"seats": 2}, details=[STUDENT])]
    )
    if not as_contests:
        vote = await committee.draft(questions=(await vote.get())["questions"])
    await vote.open()
    await vote.post("/withdraw", question=0, name="Cy")
    results = await (await corrected(vote, title="Another title")).count({"Ada": 5, "Bo": 3})
    assert (winners(results), results["decision"][0]["open_seats"]) == ([["Ada"]], 1)


async def test_three_seats_stay_three_when_two_candidates_are_left(committee):
    vote = await committee.opened(questions=[question("Board", "Ada", "Bo", "Cy", "Ed", seats=3)])
    for name in ("Cy", "Ed"):
        await vote.post("/withdraw", question=0, name=name)
    vote = await corrected(vote)
    assert (await vote.get())["vacancies"] == [{"position": "Board", "seats": 1}]
    [board] = (await vote.get("/reissue"))["contests"]
    board["candidates"].append({"name": "Di"})
    vote = await corrected(vote, contests=[board])
    assert winners(await vote.count(5, 6, 7)) == [["Ada"], ["Bo"], ["Di"]]


@pytest.mark.parametrize(
    "ballot",
    [{"questions": [question("Chair", "Jonas Berg", "Cy")]}, {"contests": [contest("Chair", "Jonas Berg", "Cy")]}],
)
async def test_the_replacement_for_somebody_who_withdrew_stands(committee, ballot):
    vote = await committee.opened(contests=[contest("Chair", "Anna Berg", "Cy")])
    await vote.post("/withdraw", question=0, name="Anna Berg")
    assert (await (await corrected(vote, **ballot)).get())["questions"][0]["options"] == ["Jonas Berg", "Cy"]


async def test_a_limit_that_restricted_nobody_holds_for_a_forgotten_candidate(committee):
    vote = await committee.opened(contests=[BOARD])
    [board] = (await vote.get("/reissue"))["contests"]
    board["candidates"].append(employee("Eve", "Acme"))
    vote = await corrected(vote, contests=[board])
    assert winners(await vote.count({"Ada": 5, "Eve": 3, "Bo": 2})) == [["Ada", "Bo"]]
    assert (await vote.get("/file"))["contests"][0]["details"] == board["details"]


async def test_a_program_can_still_take_a_limit_out_of_its_questions(committee):
    vote = await committee.opened(contests=[BOARD | {"candidates": [*STAFF, employee("Eve", "Acme")]}])
    vote = await corrected(vote, questions=[question("Board", "Ada", "Bo", "Cy", "Eve", seats=2)])
    assert (await vote.get())["questions"][0]["rules"] == {"seats": 2, "ties": "decide"}


@pytest.mark.parametrize("is_while_copying", [False, True])
@pytest.mark.parametrize(
    ("path", "body", "refusal"),
    [
        ("/withdraw", {"question": 0, "name": "Bo"}, "OriginalChanged"),
        ("/roll", {"voters": [{"email": "late@example.org"}]}, "OriginalChanged"),
        ("/close", {}, "TooLate"),
    ],
)
async def test_a_correction_is_refused_if_its_original_has_changed(
    committee, monkeypatch, path, body, refusal, is_while_copying
):
    vote = await committee.opened(contests=[BOARD], late_voters=True)
    start = await vote.get("/reissue")
    loop = asyncio.get_running_loop()
    copy = reissuing.draft_copy

    async def overtaken(*arguments, **options):
        await copy(*arguments, **options)
        await asyncio.wrap_future(asyncio.run_coroutine_threadsafe(vote.post(path, **body), loop))

    if is_while_copying:
        monkeypatch.setattr(reissuing, "draft_copy", overtaken)
    else:
        await vote.post(path, **body)
    assert (await refused(corrected(vote, contests=start["contests"], basis=start["basis"]))).refusal == refusal
    assert (await vote.get())["status"] != "cancelled"


async def test_a_correction_cannot_drop_a_statement_that_was_added_after_its_review(committee):
    vote = await committee.opened(contests=[BOARD])
    start = await vote.get("/reissue")
    await vote.post("/statement", name="Bo", text="I can add.")
    refusal = await refused(corrected(vote, contests=start["contests"], basis=start["basis"]))
    assert refusal.refusal == "OriginalChanged"


async def test_the_saved_file_and_the_copy_of_a_correction_keep_positions_and_nominations(committee):
    vote = await nominated(committee, proxies=2)
    await vote.post("/withdraw", question=0, name="Cy")
    expected = await (await vote.make("/copy")).get()
    assert [(position["text"], names_in(position)) for position in expected["contests"]] == [
        ("Chair", []),
        ("Treasurer", []),
        ("Auditor", []),
    ]
    twice_corrected = await corrected(await corrected(vote))
    for copy in (await committee.draft(**await vote.get("/file")), await twice_corrected.make("/copy")):
        shown = await copy.get()
        assert (shown["contests"], shown["proxies"], shown["nominations"]) == (expected["contests"], 2, "pending")
        assert (await copy.nominations("GET"))["call"]["instructions"] == "Please stand."


@pytest.mark.parametrize("rule", [{"unopposed": True}, {"if_unopposed": "elected"}])
async def test_a_copy_keeps_an_unopposed_office_without_its_holder(committee, rule):
    vote = await committee.opened(contests=[BOARD, contest("Treasurer", "Di", **rule)])
    board, treasurer = await (await vote.make("/copy")).contests()
    assert (names_in(board), treasurer["text"], names_in(treasurer)) == (["Ada", "Bo", "Cy"], "Treasurer", [])


async def test_an_unpublished_statement_is_not_copied_and_is_erased_with_the_nominations(committee):
    original = await nominated(committee)
    vote = await corrected(original)
    assert not is_stored(SimpleNamespace(town=committee.town, id=vote.id), "I can add.")
    assert "I can add." in str(await vote.get("/reissue"))
    await original.nominations("DELETE")
    assert "I can add." not in str(await vote.get("/reissue"))


async def test_after_the_nominations_are_erased_the_ballot_is_converted(committee):
    vote = await nominated(committee)
    assert not (await vote.get("/reissue"))["converted"]
    await vote.nominations("DELETE")
    start = await vote.get("/reissue")
    assert start["converted"]
    before = await vote.get()
    after = await (await corrected(vote, contests=start["contests"])).get()
    assert all(after[name] == before[name] for name in ("questions", "unopposed", "vacancies"))


async def test_a_correction_that_leaves_nothing_to_vote_on_elects_the_unopposed(committee):
    vote = await nominated(committee)
    for name in ("Bo", "Cy"):
        await vote.post("/withdraw", question=0, name=name)
    results = await (await corrected(vote)).get("/results")
    assert [position["names"] for position in results["unopposed"]] == [["Ada"], ["Di"], []]


async def test_a_repeat_keeps_its_amendments(committee):
    meeting = await committee.meeting()
    motion = await committee.add_vote(meeting, contests=[MOTION])
    amendment = await committee.add_vote(meeting, contests=[MOTION], amends=motion.id)
    await amendment.open()
    amendment = await amendment.make("/annul", reason="Too early.")
    await amendment.open()
    await amendment.count(7)
    await motion.open()
    await motion.post("/cancel")
    motion = await motion.make("/repeat")
    await motion.open()
    motion = await motion.make("/annul", reason="The old text.")
    items = (await committee.ask("GET", f"/meetings/{meeting}"))["agenda"]["items"]
    assert {item["id"]: item["amends"] for item in items}[amendment.id] == motion.id


async def test_a_program_corrects_positions_that_had_no_question(committee):
    vote = await nominated(committee)
    questions = [*(await vote.get())["questions"], question("Auditor", "Eve", "Flo")]
    unopposed = [{"position": "Treasurer", "names": ["Dee"]}]
    vote = await corrected(vote, questions=questions, unopposed=unopposed)
    shown = await vote.get()
    assert ([asked["text"] for asked in shown["questions"]], shown["vacancies"]) == (["Chair", "Auditor"], [])
    assert shown["unopposed"] == unopposed
    assert ["nominations" in position for position in (await vote.get("/file"))["contests"]] == [True] * 3
