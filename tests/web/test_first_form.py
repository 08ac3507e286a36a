"""The first form asks what is decided, and leads to each kind of vote."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import unb64
from tests.stories.console import add_rule, changing, election_on, move, question, save
from tests.stories.people import confirm, look, press, says
from tests.support.drafting import Committee, contest
from tests.support.page_modules import run_in_page
from tests.support.pages.editor import PASTE
from tests.web.console import signed_in
from tests.web.controls import choose_from_menu
from tests.web.list_table import leave_table

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

FORM = """
    const { hasUnsortedNames, newMotion, withNominations } = await import("./web/manage/contests/contest.mjs");
    const { tidyContest } = await import("./web/manage/contests/tidy.mjs");
    const { withSubject } = await import("./web/manage/contests/starting-points.mjs");
    let question = newMotion("Which?");
    const choose = (...subjects) => (question = subjects.reduce(withSubject, question));
"""
HIDE_AND_SEND = """() => {
  Object.defineProperty(document, "hidden", { value: true, configurable: true });
  document.dispatchEvent(new Event("visibilitychange"));
  delete document.hidden;
  setTimeout(() => document.querySelector(".review [type=submit]")?.click(), 500);
}"""


async def questions_on(page, town):
    return (await town.organiser_account.api.ask("GET", f"/api/elections/{election_on(page)}")).json()["questions"]


def test_a_name_survives_every_other_kind_and_joins_no_list_unasked():
    script = """choose("lists", "people").candidates[0].name = "Ada";
        answer(hasUnsortedNames(choose("lists")));
        const { text, method, rules, candidates } = tidyContest(choose("things", "motion", "people"));
        answer([text, method, rules, candidates.map(({ name }) => name)]);"""
    assert run_in_page(FORM + script, "contests") == [True, ["Which?", "plurality", {}, ["Ada"]]]


def test_a_look_at_party_lists_keeps_the_method():
    script = 'choose("people").method = "irv"; answer(choose("lists", "people").method);'
    assert run_in_page(FORM + script, "contests") == ["irv"]


def test_lists_end_the_nominations_and_have_a_line_each():
    script = """question = withNominations(choose("people"), true);
        const { nominations, candidates, rules } = choose("motion", "lists");
        answer([nominations, candidates.length, rules.lists.flatMap((list) => list.candidates).length]);"""
    assert run_in_page(FORM + script, "contests") == [[None, 2, 2]]


def test_a_candidates_field_offers_each_person_of_the_other_questions_once():
    script = """const { suggestedNames } = await import("./web/manage/contests/people.mjs");
        const listing = (subject, ...names) =>
          ({ ...withSubject(newMotion(), subject), candidates: names.map((name) => ({ id: name, name })) });
        const contests = [
          listing("people", "Prof. Ada ", "Bo", ""), listing("things", "Rome"), newMotion(), listing("people", "bo"),
          listing("people", "Cy", "Prof. Ada"),
        ];
        answer([1, 3].map((number) => suggestedNames(contests, contests[number], ["Di", "Cy"])));"""
    assert run_in_page(FORM + script, "contests") == [[[], ["Prof. Ada", "Cy", "Di"]]]


@pytest.mark.extended
async def test_the_offer_comes_in_the_form_and_from_a_meetings_other_votes(console):
    offered = "(field) => [...field.list.options].map(({ value }) => value)"
    committee = await Committee.of(console.town)
    meeting = await committee.plan_meeting()
    contests = [contest("Chair", "Cy", "Di"), contest("Boat", "Yes", "No", method="motion")]
    await committee.ask("POST", f"/meetings/{meeting}/votes", {"title": "Chair", "contests": contests})
    async with console.at("new/start") as sue:
        page = sue.page
        await page.check("[value=people]")
        await page.fill("#option-0-0", "Prof. Ada")
        await choose_from_menu(page, "add-question-1", "Election")
        assert await page.locator("#option-1-0").evaluate(offered) == ["Prof. Ada"]
        await look(page, "offered")
        await sue.show(f"{meeting}/agenda")
        await press(page, "Add a vote")
        await page.get_by_label("Elect people").check()
        assert await page.locator("#option-0-0").evaluate(offered) == ["Cy", "Di"]


async def test_a_second_question_has_its_own_kind_and_brings_nothing_else_along(pages):
    kit, day = "Shall we buy a new kit?", "On which day shall we train?"
    town = pages.town
    voter = await town.voter()
    async with pages.at("/manage/#new/start", "phone", script=signed_in(town.organiser_account)) as page:
        await expect(page.get_by_role("button", name="Annual vote")).to_be_visible()
        await look(page, "empty")
        await page.fill("#text-0", kit)
        await expect(page.get_by_role("button", name="Annual vote")).to_have_count(0)
        await page.click("#add-question-1")
        await page.get_by_role("button", name="Choice").click()
        await expect(page.locator("#text-1")).to_be_focused()
        await page.keyboard.insert_text(day)
        await page.fill("#option-1-0", "Tuesday")
        await page.fill("#option-1-1", "Thursday")
        await choose_from_menu(page, "add-question-1", "Party lists")
        await expect(page.locator("#list0-1")).to_be_visible()
        await page.select_option("#kind-1", "people")
        await expect(page.locator("#option-2-1")).to_have_value("Thursday")
        await press(page, "Remove question 2")
        await page.fill("#roll", voter.account.email)
        await expect(page.locator("#title")).to_have_value(f"{kit} · {day}")
        await look(page, "two-questions")
        await press(page, "Review")
        await expect(page.locator(".reviewed-question h3")).to_have_text([kit, day])
        await press(page, "Send 1 invitation")
        await page.wait_for_url("**/sent")
        election = election_on(page)
        ballot = await voter.fetch_election(unb64(election))
        await voter.ask_credential(ballot)
        voter.fill_in(ballot, [[0], [1]])
        await town.cast(voter, ballot)
        await town.counted(unb64(election))
        await page.goto(f"{pages.url}/manage/#{election}/results")
        await says(page, "Carried", "Chosen: Thursday.")
        assert "elected" not in (await page.locator("main").text_content()).lower()


async def test_the_review_asks_for_a_missing_organisation_and_saves_it_with_the_draft(console):
    vote = await (await Committee.of(console.town)).draft(contests=[contest("Chair", "Ada", "Bo")], organised_by="")
    async with console.at(f"{vote.id}/review") as sue:
        page = sue.page
        await expect(page.get_by_label("What is your organisation called?")).to_be_focused()
        await says(page, "Voters will not see which organisation is asking.")
        await look(page, "nameless")
        await page.keyboard.type("Owls\n")
        await page.locator(".reviewed-question .change").click()
        await page.wait_for_selector(".contest")
        assert [(await vote.get())[name] for name in ("organised_by", "status")] == ["Owls", "draft"]
        await sue.show(f"{vote.id}/review")
        await page.get_by_label("From your organisation").fill("Owls FC")
        await press(page, "Send 3 invitations")
        await page.wait_for_url("**/sent")
        assert await page.evaluate("Object.keys(localStorage)") == []
    assert (await vote.get())["organised_by"] == "Owls FC"


@pytest.mark.extended
async def test_typing_the_organisation_takes_over_no_change_that_was_not_read(console):
    vote = await (await Committee.of(console.town)).draft(contests=[contest("Chair", "Ada", "Bo")], organised_by="")
    async with console.at(f"{vote.id}/review") as sue:
        page = sue.page
        await page.fill("#organised_by", "Owls")
        await console.town.organiser.amend(unb64(vote.id), {"title": "Changed by a colleague"})
        await page.evaluate(HIDE_AND_SEND)
        await expect(page.locator(".review [type=submit]")).to_have_count(0)
    assert (await vote.get())["status"] == "draft"


@pytest.mark.parametrize(
    ("button", "control"), [("Choose trustees", "#email"), ("Use voting codes", "[name=sign-in][value=code]:enabled")]
)
async def test_the_review_leads_straight_to_trustees_and_to_codes_and_sends_no_address(console, button, control):
    async with console.at("new/start") as sue:
        page = sue.page
        await page.fill("#text-0", "Shall we sell the boat?")
        await page.fill("#roll", "ann@secrecy.example")
        await page.click("#list-link")
        await leave_table(page)
        await press(page, "Review")
        await page.click("#change-secrecy")
        await look(page, "secrecy")
        await press(page, button)
        await expect(page.locator(control)).to_be_visible()
        await look(page, button)
        assert (await console.town.organiser.election(unb64(election_on(page))))["roll_size"] == 0


async def test_places_are_pasted_over_a_name_and_ranked_but_never_elected(console):
    places = ["Snowdonia", "Dartmoor", "Skye", "The Lakes"]
    town = console.town
    voter = await town.voter()
    async with console.at("new/start") as sue:
        page = sue.page
        await page.get_by_role("radio", name="Places").check()
        await page.fill("#text-0", "Where shall we walk?")
        await page.fill("#option-0-0", "Wales")
        await page.locator("#option-0-0").select_text()
        await page.locator("#option-0-0").evaluate(PASTE, "\n".join(places))
        await page.select_option("#way-0", label="They put them in order")
        await page.fill("#roll", voter.account.email)
        await look(page, "things")
        await press(page, "Review")
        await press(page, "Send 1 invitation")
        await page.wait_for_url("**/sent")
        [ranking] = await questions_on(page, town)
        election = election_on(page)
        await town.vote(voter, await voter.fetch_election(unb64(election)), [2, 1])
        await town.caught_up()
        await page.get_by_role("link", name="Correct and send again").click()
        await page.get_by_role("link", name="Show a notice on the ballot").click()
        await expect(page.get_by_role("dialog").get_by_label("Notice", exact=True)).to_be_visible()
        await look(page, "notice-instead")
        await town.counted(unb64(election))
        await sue.show(f"{election}/results")
        await says(page, "Chosen: Skye.")
        assert "elected" not in (await page.locator("main").text_content()).lower()
    assert (ranking["method"], ranking["options"], ranking["rules"]) == ("irv", places, {"things": True})


@pytest.mark.extended
async def test_names_typed_as_candidates_become_closed_lists_in_french(pages):
    lists = {"Avenir": ["Inès", "Jean"], "Ensemble": ["Léa", "Marc"], "Union": ["Noé", "Zoé"]}
    async with pages.at("/manage/#new/start", script=signed_in(pages.town.organiser_account), locale="fr") as page:
        await page.check("[value=people]")
        await page.fill("#text-0", "Conseil du personnel")
        await page.locator("#option-0-0").evaluate(PASTE, "\n".join(lists))
        await page.get_by_role("radio", name="Scrutin de liste").check()
        await says(page, "Avenir, Ensemble, Union")
        await look(page, "names")
        await press(page, "Des listes")
        await page.reload()
        for place, names in enumerate(lists.values()):
            await page.locator(".list-card").nth(place).locator("td input").evaluate(PASTE, "\n".join(names))
        await page.check("[value=dhondt]")
        await page.check("[value=vacant]")
        await page.fill("#roll", "anne@conseil.example")
        await page.click(".simple button.main[type=submit]")
        await expect(page.locator("#seats-0")).to_be_focused()
        await page.select_option("#seats-0", "5")
        await look(page, "lists")
        await page.click(".simple button.main[type=submit]")
        await page.click(".review [type=submit]")
        await page.wait_for_url("**/sent")
        [council] = await questions_on(page, pages.town)
    rules = council["rules"]
    assert (council["method"], rules["seats"], rules["formula"]) == ("closed_list", 5, "dhondt")
    assert {party["name"]: party["candidates"] for party in rules["lists"]} == lists


@pytest.mark.extended
async def test_a_motion_keeps_its_majority_and_voters_when_it_is_published(console):
    async with console.at("new/start") as sue:
        page = sue.page
        await page.fill("#text-0", "Shall we change the statutes?")
        await page.get_by_label("Majority").select_option(label="Two thirds")
        await page.fill("#roll", "ann@statutes.example")
        await look(page, "motion")
        await press(page, "Review")
        await press(page, "Change: Readers")
        await confirm(page, "Publish")
        await says(page, "Once it opens, anybody can read it.")
        await page.click(".headline a")
        await page.wait_for_selector(".summary")
        await says(page, "1 voter", "Once it opens, anybody can read it.")
        [motion] = await questions_on(page, console.town)
    assert motion["rules"] == {"needs": ">=2/3"}


@pytest.mark.extended
async def test_nominations_lead_to_the_call(console):
    async with console.at("new/start") as sue:
        page = sue.page
        await page.check("[value=people]")
        await page.fill("#text-0", "Chair")
        await page.get_by_label("Members nominate the candidates").check()
        await page.fill("#roll", "ann@call.example")
        await look(page, "nominating")
        await press(page, "Go on")
        await expect(page.locator(".summary > div:has(.tag) dt")).to_have_text(["Nominations"])
        await look(page, "nominating-summary")
        await press(page, "Prepare the nominations")
        await expect(page.get_by_role("button", name="Call for nominations")).to_be_visible()


@pytest.mark.extended
async def test_a_quorum_is_typed_once_and_rare_methods_are_folded(console):
    committee = await Committee.of(console.town)
    vote = await committee.draft(contests=[contest("Chair", "Ada", "Bo"), contest("Clerk", "Cy", "Di")])
    async with console.at(f"{vote.id}/questions") as sue:
        page = sue.page
        async with changing(question(page, 0), "Method"):
            await expect(page.locator("[name=way-0]:visible")).to_have_count(3)
            await look(page, "methods")
            await page.get_by_text("Other methods").click()
            await page.check("[value=schulze]")
        async with changing(question(page, 0), "Candidates"):
            await look(page, "candidates")
        await add_rule(question(page, 0), "Quorum")
        await page.fill("#quorum-0", "50%")
        await look(page, "quorum")
        await press(page, "Use it for all questions")
        await move(page, 2, "Buy a boat?")
        await save(page)
    questions = (await vote.get())["questions"]
    assert questions[0]["method"] == "schulze"
    assert [office["rules"]["quorum"] for office in questions] == 3 * ["1/2"]
