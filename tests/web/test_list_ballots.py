"""Lists and cumulative votes on a phone, on the printed paper, and as the committee enters them."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64, unb64
from ballot.voting.definitions.question import Question
from tests.stories.people import look, press, says
from tests.support.page_modules import run_in_page
from tests.support.party_lists import long_lists
from tests.support.waiting import PATIENCE_S
from tests.web.polls import cast
from tests.web.shots import SMALL

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

PEOPLE = ["Ines Albrecht", "Jan Okafor", "Kai Lindqvist", "Lea Moreau"]
LISTS = [{"name": "Harbour", "candidates": PEOPLE[1::-1]}, {"name": "Meadow", "candidates": PEOPLE[2:]}]
BY_LISTS = {"lists": LISTS, "formula": "sainte_lague", "exhausted": "vacant", "seats": 2}
QUESTIONS = [
    Question("Board", "cumulative", PEOPLE, 4, {"seats": 2, "per_candidate": 3}),
    Question("Council", "closed_list", PEOPLE, 1, BY_LISTS | {"threshold": ">=1/20"}),
    Question("Parliament", "open_list", PEOPLE, 3, BY_LISTS),
    Question("Senate", "open_list", PEOPLE, 1, BY_LISTS | {"list_votes": True}),
]


async def votes_of(town, election):
    await town.organiser.wait_for(election, ["tallied"], PATIENCE_S)
    counts = (await town.organiser.results(election))["tally"]["questions"]
    return [{int(mark): votes for mark, votes in count["rounds"][0]["votes"].items() if votes} for count in counts]


async def test_a_voter_steps_and_types_her_votes_and_picks_a_list(polls):
    town = polls.town
    email = next(polls.emails)
    election = await town.open_for([email], QUESTIONS, scheme="open")
    async with polls.phone(**SMALL) as context:
        page = await polls.enter(context, email, f"{polls.url}/vote/#{b64(election)}")
        board, council, parliament, senate = (page.locator(f"#question-{number}") for number in range(4))
        await board.get_by_role("spinbutton", name="Kai").fill("9")
        await expect(board.get_by_role("spinbutton", name="Kai")).to_have_value("3")
        await expect(board.get_by_role("status")).to_have_text("1 vote left")
        await page.keyboard.press("ArrowDown")
        await page.keyboard.press("Shift+Tab")
        for _ in range(3):
            await page.keyboard.press("ArrowUp")
        await expect(board.get_by_role("spinbutton", name="Jan")).to_have_value("2")
        await expect(board.get_by_role("button", name="One more vote for Ines")).to_be_disabled()
        await expect(council.locator("li")).to_have_text([*PEOPLE[1::-1], *PEOPLE[2:]])
        await council.get_by_role("radio", name="Meadow").check()
        for name in ("Lea", "Lea", "Ines"):
            await parliament.get_by_role("button", name=f"One more vote for {name}").tap()
        await parliament.get_by_role("button", name="One vote less for Ines").tap()
        await senate.get_by_role("radio", name="Only the list: Harbour").check()
        await page.reload()
        await expect(parliament.get_by_role("status")).to_have_text("1 vote left")
        await look(page, "list-ballot")
        await page.tap("button.main")
        await expect(page.locator(".answer").nth(2)).to_contain_text("1 of your votes stays unused.")
        await expect(page.locator(".chosen.votes li").first).to_have_text("Jan Okafor 2 votes")
        await look(page, "list-review")
        await cast(page)
        await town.organiser.close(election)
        assert await votes_of(town, election) == [{1: 2, 2: 2}, {5: 1}, {3: 2}, {4: 1}]
        await page.goto(f"{polls.url}/e/#{b64(election)}")
        await page.get_by_text("Who voted how", exact=True).click()
        times = "\N{MULTIPLICATION SIGN}"
        answers = [f"Jan Okafor {times}2, Kai Lindqvist {times}2", "Meadow", f"Lea Moreau {times}2", "Harbour"]
        await expect(page.locator(".named-votes dt")).to_contain_text(answers)


async def test_long_lists_are_folded_and_offer_nobody_who_has_withdrawn(polls):
    people = [f"Person {number}" for number in range(190)]
    lists = [{"name": f"List {number}", "candidates": people[number::10]} for number in range(10)]
    short_lists = [{"name": f"List {number}", "candidates": [people[number]]} for number in range(2)]
    rules = BY_LISTS | {"lists": lists, "seats": 15}
    questions = [
        Question("Parliament", "open_list", people, 100, rules),
        Question("Council", "closed_list", people, 1, rules),
        Question("Audit", "closed_list", people[:2], 1, BY_LISTS | {"lists": short_lists}),
    ]
    email = next(polls.emails)
    election = await polls.town.open_for([email], questions)
    await polls.town.organiser.withdraw_candidate(election, 0, "Person 10")
    await polls.town.organiser.withdraw_candidate(election, 2, "Person 1")
    async with polls.phone(locale="ar") as context:
        page = await polls.enter(context, email, f"{polls.url}/vote/#{b64(election)}")
        await expect(page.get_by_role("spinbutton")).to_have_count(0)
        await expect(page.locator("#question-2 .empty-list")).to_have_count(1)
        await page.locator("#question-0 .open-list summary").first.tap()
        await expect(page.get_by_role("spinbutton")).to_have_count(18)
        await page.get_by_role("spinbutton", name="Person 20").fill("\N{ARABIC-INDIC DIGIT FOUR}0")
        await expect(page.locator("#question-0 summary .tag")).to_contain_text("40")
        await expect(page.locator(".votes-left")).to_contain_text("60")
        await expect(page.locator(".votes-left")).to_be_in_viewport()
        await look(page, "long-lists")
    await polls.town.organiser.cancel(election)


async def test_a_voter_finds_the_last_of_a_thousand_candidates_and_keeps_her_other_marks(polls):
    town = polls.town
    email = next(polls.emails)
    election = await town.open_for(
        [email], [long_lists("open_list", 3, "Senate"), long_lists("closed_list", 1, "Council")]
    )
    async with polls.phone(**SMALL) as context:
        page = await polls.enter(context, email, f"{polls.url}/vote/#{b64(election)}")
        for words, name in (("person 998", "Person 998"), ("ostby, zoe", "Zoë Østby")):
            await page.fill("#search-0", words)
            await expect(page.get_by_role("spinbutton")).to_have_value("")
            await page.get_by_role("button", name=f"One more vote for {name}").tap()
        await page.fill("#search-1", "ZOE")
        await page.keyboard.press("Enter")
        await page.get_by_role("radio", name="List 19").check()
        await look(page, "list-search")
        await page.tap("button.main")
        await cast(page)
    await town.organiser.close(election)
    assert await votes_of(town, election) == [{998: 1, 999: 1}, {1019: 1}]


def test_a_search_needs_only_the_letters_of_a_plain_keyboard():
    script = """const { matchesOn } = await import("./web/vote/list-search.mjs");
        const question = { options: ["Jo Strauß", "Ece I\u015f\u0131k", "Łucja Wójcik", "Al Müller", "Bo Moeller"] };
        for (const word of ["STRAUSS", "ISIK", "LUCJA", "MUELLER", "MULLER", "MÖLLER"])
          answer(matchesOn({ question }, { name: "Red", people: [0, 1, 2, 3, 4] }, [word]));"""
    assert run_in_page(script, "vote") == [[0], [1], [2], [3], [3], [4]]


async def test_totals_on_paper_may_exceed_the_number_of_papers(town, console):
    weights = {"ann@lists.example": 2, "bo@lists.example": 2, "cy@lists.example": 2}
    election = await town.open_for(weights, QUESTIONS[:3], paper=True)
    voters = [unb64(voter["id"]) async for voter in town.organiser.voters(election)]
    async with console.at(f"{b64(election)}/paper") as sue:
        page = sue.page
        paper = page.locator(".ballot-paper section")
        await expect(paper.nth(0)).to_contain_text("at most 4 in all. Votes for the same person: at most 3.")
        await expect(paper.nth(1).locator("h3:has(.box)")).to_have_text(["Harbour", "Meadow"])
        await expect(paper.nth(1).locator("li .box")).to_have_count(0)
        await expect(paper.nth(2).locator("li .box")).to_have_count(4)

        await town.organiser.tick_paper_voters(election, voters)
        await town.organiser.close(election)
        await town.organiser.start_count(election)
        await page.reload()
        board, council, parliament = (page.get_by_role("group", name=question.text) for question in QUESTIONS[:3])
        await board.get_by_label("Ines").fill("10")
        await press(page, "Check the entries")
        await says(page, "This can be at most 9, because one paper can give a person no more than 3.")
        await board.get_by_label("Ines").fill("8")
        await board.get_by_label("Lea").fill("4")
        await press(page, "Check the entries")
        await says(page, "This makes 0 in all, but 3 are ticked off.")
        await council.get_by_label("Meadow").fill("3")
        for label, total in (("Jan", "4"), ("Ines", "2"), ("Spoilt", "1")):
            await parliament.get_by_label(label).fill(total)
        await look(page, "list-totals")
        await press(page, "Check the entries")
        await expect(page.locator("dialog[open] tbody td").first).to_have_text("8")
        await page.click("dialog[open] button.main")
        assert await votes_of(town, election) == [{0: 16, 3: 8}, {5: 6}, {0: 4, 1: 8}]
