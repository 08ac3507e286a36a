"""The list of contests: statutes are set up in its words, and what it saves is what they ask."""

from decimal import Decimal

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.definitions.question import Question
from tests.stories.console import add_rule, adding, ask, changing, count_by, done, list_candidates, move, question
from tests.stories.effort import measure
from tests.stories.people import press
from tests.support.api.roll import enrolled
from tests.support.nominating import Society
from tests.support.pages.chair import look
from tests.support.pages.club import club as club
from tests.support.pages.editor import saved

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

ANOTHER_CONDITION = "Add a condition that must hold as well"


async def empty_draft(town, members):
    """`members` have a weight and a group each."""
    answer = await town.organiser_account.api.ask("POST", "/api/elections?unfinished=1", {"title": "Annual vote"})
    election = unb64(answer.json()["id"])
    _, roll = await enrolled(town, members)
    await town.organiser.upload_roll(election, roll)
    return election


async def test_several_majorities_are_read_back_with_the_rolls_numbers(club, console):
    members = [
        (400, "Clergy"),
        (250, "Clergy"),
        (150, "Laity"),
        (Decimal("100.3"), "Laity"),
        (Decimal("99.7"), "Laity"),
    ]
    election = await empty_draft(club.town, members)
    async with console.at(f"{b64(election)}/questions") as sue:
        page = sue.page
        await look(page, "editor-empty")
        works = await move(page, 0, "New roof?")
        async with changing(works, "Majority"):
            await page.get_by_label("Of whom?").select_option("roll")
            await page.get_by_label("What is counted?").select_option("heads")
            await press(page, ANOTHER_CONDITION)
            second = page.get_by_role("group", name="Condition 2")
            await second.get_by_label("How many must say yes?").select_option(">=2/3")
            await second.get_by_label("What is counted?").select_option("weight")
            await look(page, "editor-majority")
        await expect(works).to_contain_text("That is 3 of 5 members; 666.7 of 1,000 shares.")
        async with adding(works, "Further rounds"):
            await page.get_by_label("How many must say yes?").last.select_option(">1/2")
            await look(page, "editor-rounds")
        bishop = await ask(page, 1, "Bishop", ["Ada", "Bo", "Cy"])
        await count_by(bishop, "plurality")
        async with adding(bishop, "Majority"):
            await page.get_by_label("In which group?").select_option("Clergy")
            await press(page, ANOTHER_CONDITION)
            await page.get_by_label("In which group?").last.select_option("Laity")
        async with adding(bishop, "Further rounds"):
            await page.get_by_label("Who stands again?").select_option("all")
            await expect(page.get_by_label("Repeat the last round")).to_be_checked()
        await expect(bishop).to_contain_text("(Laity). This is repeated until it is decided.")
        referendum = await move(page, 2, "Raise the fee?")
        async with changing(referendum, "Majority"):
            await press(page, ANOTHER_CONDITION)
            await page.get_by_label("How many must say yes?").last.select_option("")
            await page.get_by_label("The share or number").fill("8 percent")
            await press(page, "Done")
            await expect(page.get_by_label("The share or number")).to_be_focused()
            await page.get_by_label("The share or number").fill("8 %")
            await page.get_by_label("Of whom?").last.select_option("roll")
        await look(page, "editor-list")
        roof, see, fee = (own["rules"] for own in (await saved(club.town, page, election))["questions"])
    owners = {"needs": ">1/2", "of": "roll", "by": "heads"}
    assert roof == {
        "conditions": [owners, {"needs": ">=2/3", "of": "roll"}],
        "further_rounds": [{"conditions": [owners, {"needs": ">1/2", "of": "roll"}]}],
    }
    assert [(own["needs"], own["group"]) for own in see["conditions"]] == [(">1/2", "Clergy"), (">1/2", "Laity")]
    assert see["further_rounds"] == 20 * [{"field": "all", "conditions": see["conditions"]}]
    assert fee == {"conditions": [{"needs": ">1/2"}, {"needs": ">=2/25", "of": "roll"}]}


async def test_limits_have_columns_and_follow_a_corrected_name(club, console):
    election = await empty_draft(club.town, [(1, "")] * 3)
    async with console.at(f"{b64(election)}/questions") as sue:
        page = sue.page
        await ask(page, 0, "Chair", ["Ada", "Muller"])
        council = await ask(page, 1, "Council", ["Muller", "Bo", "Cy", "Di"], seats=2)
        await expect(council).to_contain_text("They tick several")
        await expect(page.get_by_text("Standing for more than one office: Muller.")).to_be_visible()
        await page.get_by_role("checkbox", name="One office each").check()
        async with adding(council, "Limit"):
            await page.get_by_label("What does the limit go by?").fill("Employer")
            await page.get_by_label("Most seats").fill("1")
            for name, employer in (("Muller", "Acme"), ("Bo", "ACME "), ("Cy", "Zeta")):
                await page.get_by_label(f"Employer: {name}").fill(employer)
        async with adding(council, "Reserved seats"):
            await page.get_by_label("For whom?").fill("Student")
            await page.get_by_label("How many seats are reserved?").fill("1")
            await page.get_by_label("Student: Di").check()
            await look(page, "editor-limits")
        await council.get_by_role("button", name="Add a rule").click()
        await look(page, "editor-offers")
        await press(page, "Cancel")
        await saved(club.town, page, election)
        await sue.show(f"{b64(election)}/questions")
        async with changing(council, "Candidates"):
            await page.get_by_label("Option 1", exact=True).fill("Müller")
            await press(page, "The same person")
            await page.get_by_label("Option 4", exact=True).press("Enter")
            await page.keyboard.type("Ed")
        async with changing(council, "Method"):
            await page.get_by_label("They tick several").check()
            await page.get_by_label("How many may each voter tick?").select_option("3")
            await look(page, "editor-method")
        await add_rule(council, "Random order")
        draft = await saved(club.town, page, election)
    ballot = draft["questions"][1]
    assert (ballot["options"], ballot["max_choices"], ballot["shuffle"]) == (
        ["Müller", "Bo", "Cy", "Di", "Ed"],
        3,
        True,
    )
    assert ballot["rules"]["limits"] == [
        {"name": "Employer: ACME", "candidates": ["Bo", "Müller"], "at_most": 1},
        {"name": "Student", "candidates": ["Di"], "at_least": 1},
    ]
    assert (draft["one_office"], draft["questions"][0]["options"]) == (True, ["Ada", "Müller"])


async def test_a_contest_is_repeated_for_each_group_and_one_without_candidates_stays_vacant(club, console):
    election = await empty_draft(club.town, [(1, "5a"), (1, "5b"), (1, "10a")])
    async with console.at(f"{b64(election)}/questions") as sue:
        page = sue.page
        first = await ask(page, 0, "Parents", ["Ada", "Bo", "Cy"], seats=2)
        async with adding(first, "Named seats"):
            await page.get_by_label("Name of seat 1").fill("Representative")
            await page.get_by_label("Name of seat 2").fill("Deputy")
        await first.get_by_role("button", name="Change: Who votes").click()
        await press(page, "Repeat it for each of 3 groups")
        await press(page, "Save")
        await expect(page.get_by_text("Please name a candidate.")).to_be_visible()
        await page.get_by_label("Hold no vote on this").check()
        await list_candidates(page, ["Di", "Ed"])
        await expect(page.get_by_label("Hold no vote on this")).to_be_hidden()  # Only a vote says who is the deputy.
        await page.set_viewport_size({"width": 320, "height": 640})
        assert await page.locator(".candidates").evaluate("(box) => box.scrollWidth <= box.clientWidth")
        await page.set_viewport_size({"width": 1280, "height": 720})
        await done(page)
        async with changing(question(page, 2), "Candidates"):
            await page.get_by_label("Hold no vote on this").check()
        await expect(question(page, 2)).to_contain_text("2 seats stay vacant.")
        draft = await saved(club.town, page, election)
    assert [(own["text"], own["groups"], own["rules"]["seat_names"]) for own in draft["questions"]] == [
        (f"Parents ({group})", [group], ["Representative", "Deputy"]) for group in ("5a", "5b")
    ]
    assert [(own["position"], own["seats"]) for own in draft["vacancies"]] == [("Parents (10a)", 2)]


async def test_things_are_chosen_and_a_rule_from_a_file_is_shown_and_kept(club, console):
    trip = Question("Where to?", "irv", ["Lisbon", "Prague", "Oslo"], 3, {"drop_in_round_1": 2}, write_ins=1)
    election = await club.town.organiser.draft("Trip", [trip])
    async with console.at(f"{b64(election)}/questions") as sue:
        page = sue.page
        await expect(question(page, 0)).to_contain_text("drop_in_round_1: Oslo")
        async with changing(question(page, 0), "Question and seats"):
            await page.get_by_label("Choose among things").check()
        async with changing(question(page, 0), "Options"):
            await page.get_by_label("Remove option 1").click()
        [kept] = (await saved(club.town, page, election))["questions"]
    assert (kept["options"], kept["rules"], kept["write_ins"]) == (
        ["Prague", "Oslo"],
        {"drop_in_round_1": 1, "things": True},
        1,
    )


async def test_a_societys_three_questions_make_a_calm_page(club, console):
    names = [f"Member {letter}" for letter in "ABCDEFGHIJK"]
    details = [{"label": "Institution", "at_most": 2}, {"label": "Early career", "at_least": 1}]
    bylaw = {"text": "Change the bylaws?", "method": "motion", "rules": {"needs": ">=2/3", "quorum": "1/5"}}
    contests = [
        {"text": "President-elect", "nominations": {}},
        {"text": "Council", "rules": {"seats": 4}, "nominations": {"details": details}},
        bylaw | {"candidates": [{"name": "Yes"}, {"name": "No"}]},
    ]
    society = await Society().begin(club.town, names=names, fields={"contests": contests})
    for at, name in enumerate(names):
        answers = {"Institution": f"University {at % 3}", "Early career": "yes" * (at > 8)}
        await society.nominate(name, int(at > 1), **({"details": answers} if at > 1 else {}))
    await society.confirm()
    async with console.at(f"{society.id}/questions") as sue:
        page, council = sue.page, question(sue.page, 1)
        await expect(council).to_contain_text("9 accepted; nominations closed")
        await look(page, "editor-society")
        assert (on_arrival := await measure(page)).controls <= 35, on_arrival
        async with changing(council, "Candidates"):
            await expect(page.get_by_role("row", name="Member K")).to_contain_text("University 1")
            await look(page, "editor-council")
            assert (editing := await measure(page)).controls <= 60, editing
