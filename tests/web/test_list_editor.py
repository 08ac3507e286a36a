"""An organiser sets up party lists and cumulative votes in the console."""

import pytest
from playwright.async_api import expect

from tests.stories.people import look
from tests.support.drafting import Committee, contest
from tests.support.page_modules import run_in_page
from tests.support.pages.editor import PASTE
from tests.web.shots import flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

EDITOR = """
    const { byMethod, typedContest, withSeats } = await import("./web/manage/contests/contest.mjs");
    const { faultsOf } = await import("./web/manage/contests/checks.mjs");
    const { questionOf, tidyContest } = await import("./web/manage/contests/tidy.mjs");
    const { mergeDrafts } = await import("./web/manage/draft/merge.mjs");
    const candidates = ["Ines", "Jan", "Kai"].map((name) => ({ id: name[0], name }));
    const lists = [{ name: "Harbour", candidates: ["J", "I"] }, { name: "Meadow", candidates: ["K"] }];
    const rules = { seats: 5, formula: "dhondt", exhausted: "vacant", lists };
    const council = typedContest({ text: "Council", method: "open_list", max_choices: 7, candidates, rules });
    const faults = (contest) => faultsOf(contest, 0).map(({ part }) => part);
"""


def test_another_method_and_back_loses_no_name_and_no_list():
    script = """const ordinary = byMethod(council, "approval");
        answer([questionOf(ordinary).options, tidyContest(ordinary).rules]);
        answer(tidyContest(byMethod(ordinary, "closed_list")).rules);
        answer(tidyContest(council).rules);
        answer([tidyContest(council).max_choices, withSeats(council, 1).method, faults(council)]);"""
    ordinary, again, original, kept = run_in_page(EDITOR + script, "contests")
    assert ordinary == [["Ines", "Jan", "Kai"], {"seats": 5}]
    assert (again, kept) == (original, [7, "open_list", []])


def test_typing_another_name_over_a_nominee_is_a_fault_but_other_wordings_are_not():
    script = """
        const edits = [["Elect Mei Wu?", "Elect Ida Lund?"], ["Elect Mei Wu?", "Dr Wu?"], ["Our chair?", "The chair?"]];
        for (const [text, typed] of edits) {
          const motion = typedContest({ text, method: "motion", candidates, nominee: "Mei Wu" });
          answer(faults({ ...motion, text: typed }));
        }"""
    assert run_in_page(EDITOR + script, "contests") == [["question"], [], []]


def test_rules_that_do_not_go_with_the_new_method_stay_until_they_are_removed():
    script = """const board = typedContest({
          text: "Board", method: "approval", candidates, shuffle: true,
          details: [{ label: "Firm", at_most: 1, at_least: 0, sitting: [] }],
          rules: { seats: 2, reserves: 1, none_of_these: "K", ties: "open" },
        });
        for (const method of ["cumulative", "closed_list"]) answer(faults(byMethod(board, method)).sort());"""
    cumulative, closed = run_in_page(EDITOR + script, "contests")
    assert cumulative == ["none"]
    assert closed == ["Firm", "candidates", "exhausted", "formula", "none", "reserves", "shuffle", "ties"]


def test_two_organisers_changes_to_lists_are_merged_or_shown():
    script = """const edited = (change) => {
          const copy = structuredClone(council);
          change(copy);
          return { contests: [copy] };
        };
        const adding = (name, list) => edited((copy) => {
          copy.candidates.push({ id: name[0], name });
          copy.rules.lists[list].candidates.push(name[0]);
        });
        for (const theirs of [edited((copy) => (copy.candidates[0].name = "Inez")), adding("Mo", 0), adding("Mo", 1)]) {
          const { draft, conflicts } = mergeDrafts({ contests: [council] }, adding("Lea", 1), theirs);
          const [merged] = draft.contests;
          answer([questionOf(merged).rules.lists.map((list) => list.candidates), conflicts.length, faults(merged)]);
        }"""
    renamed, both_added, same_place = run_in_page(EDITOR + script, "contests")
    assert renamed == [[["Jan", "Inez"], ["Kai", "Lea"]], 0, []]
    assert both_added == [[["Jan", "Ines", "Mo"], ["Kai", "Lea"]], 0, []]
    assert same_place == [[["Jan", "Ines"], ["Kai", "Lea"]], 1, ["candidates"]]


async def test_an_organiser_pastes_lists_and_has_to_choose_the_formula(console):
    committee = await Committee.of(console.town)
    office = contest("Council", "Ines", "Jan", rules={"seats": 5}, if_unopposed="yes_no")
    vote = await committee.draft(contests=[office])
    async with console.at(f"{vote.id}/questions") as hands:
        page = hands.page

        async def press(name):
            await page.get_by_role("button", name=name, exact=True).click()

        await press("Change: Question and seats")
        await page.get_by_label("Share seats among party lists").check()
        await press("Done")
        await press("Change: Method")
        await page.check("[value=open_list]")
        await page.select_option("#ticks-0", "3")
        await press("Done")
        await press("Change: Lists")
        await press("Candidates of one list")
        await expect(page.locator(".list-card .candidates input")).to_have_count(2)
        await press("Remove the list and its names: List 1")
        await expect(page.locator(".list-card .candidates input")).to_have_count(1)
        await page.locator("#option-0-0").evaluate(PASTE, "Ines\nJan")
        await page.fill("#list0-0", "Harbour")
        await press("Add a list")
        await page.locator("#list1-0").evaluate(PASTE, "> Meadow:\r\n> 1. Kai\r\n>\r\n> 2.  Lea \r\n> 3. Mo\r\n")
        await expect(page.locator("#option-0-4")).to_have_value("Mo")
        await look(page, "list-editor")
        await press("More: place, list and statement of Mo")
        await page.select_option("#on-list-0", "0")
        await page.select_option("#on-place-0", "1")
        await press("Move the list up: Meadow")
        assert await flaws(page) == []
        await press("Done")

        await press("Save")
        await expect(page.get_by_role("alert")).to_have_text("Please choose the formula.")
        await expect(page.locator("[name=formula-0]:checked")).to_have_count(0)
        await page.check("[value=sainte_lague]")
        await press("Done")
        await press("Change: Short lists")
        await page.check("[value=pass_on]")
        await press("Done")
        await page.click(f"#{office['id']}-add")
        await expect(page.locator(".offers button")).to_have_text(
            ["Threshold", "Larger list first", "Votes for one person", "Quorum"]
        )
        await press("Threshold")
        await page.fill("#threshold-0", "5 %")
        await press("Done")
        await press("Save")
        await expect(page.locator("dl.summary")).to_contain_text("Meadow · Harbour")
        await hands.show(f"{vote.id}/review")
        await expect(page.locator(".reviewed-question")).to_contain_text("Sainte-Laguë")
        await expect(page.locator(".reviewed-question")).to_contain_text("its order decides between equal votes")
        await look(page, "list-review")
        await expect(page.locator(".candidate-lists li")).to_have_text(["Kai", "Lea", "Mo", "Ines", "Jan"])
    [question] = (await vote.get())["questions"]
    assert (question["method"], question["max_choices"]) == ("open_list", 3)
    assert question["rules"] == {
        "ties": "decide",
        "seats": 5,
        "formula": "sainte_lague",
        "exhausted": "pass_on",
        "threshold": "1/20",
        "lists": [
            {"name": "Meadow", "candidates": ["Kai", "Lea"]},
            {"name": "Harbour", "candidates": ["Mo", "Ines", "Jan"]},
        ],
    }
