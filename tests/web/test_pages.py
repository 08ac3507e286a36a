"""What every page stands on: the library that was copied in, the components, and results of every counting method."""

import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

import msgspec
import pytest
from playwright.async_api import Page

from ballot.voting.counting.outcome import outcome_of
from ballot.voting.definitions.question import Question
from tests.support import node
from tests.support.counts import count
from tests.support.pages.console_modules import run
from tests.web.serve import serving
from tests.web.shots import MODULES, SIZES, Pages, flaws

pytestmark = pytest.mark.in_process


def test_the_libraries_that_were_copied_in_are_the_published_ones() -> None:
    """npm compared the packages with the hashes in package-lock.json when it installed them."""
    if not MODULES.is_dir():
        pytest.skip("make lint installs the packages that pages are checked with")
    found = node.run("tests/web/vendor.mjs")
    assert found and [one["file"] for one in found if not one["isSame"]] == []


@asynccontextmanager
async def gallery(pages: Pages, place: str) -> AsyncIterator[Page]:
    async with serving() as url, pages.at(f"{url}/gallery/{place}") as page:
        await page.wait_for_selector("h1")
        yield page


@pytest.mark.cluster
@pytest.mark.parametrize("place", ["", "console.html", "results/"], ids=["components", "controls", "results"])
async def test_everything_fits_every_screen_and_axe_finds_nothing(pages: Pages, place: str) -> None:
    async with gallery(pages, place) as page:
        for size in SIZES.values():
            await page.set_viewport_size(size["viewport"])
            assert await flaws(page) == []


@pytest.mark.cluster
async def test_a_result_says_who_won_by_every_method_and_how_and_is_saved_as_a_picture(pages: Pages) -> None:
    async with gallery(pages, "results/") as page:
        assert await page.locator(".winner").all_inner_texts() == [
            *["Grace Hopper wins by lot: Ada Lovelace also has 31 votes."] * 2,
            "Katherine Johnson and Grace Hopper are elected.",
            "Katherine Johnson wins in round 4 with 62 votes, 31 more than Ada Lovelace.",
            "Ada Lovelace, Grace Hopper and Katherine Johnson are elected.",
            "Grace Hopper wins, preferred to each of the others.",
            "Grace Hopper wins with the grade “Good”: more than half of the voters gave this grade or a better one.",
            "Annie Easley wins with 308 points, 1 more than Dorothy Vaughan.",
            "Ada Lovelace is elected.",
            "Ada Lovelace wins with 1 vote, 1 more than Grace Hopper. "
            "“olu? ade” has the most votes (3), but was only written in and cannot be elected.",
            "Ada Lovelace, Grace Hopper and Katherine Johnson are elected.",
            "Annie Easley wins the final against Dorothy Vaughan, 64 to 29.",
            "Carried.",
            "Seats by list: Harbour (5), Meadow (4) and Old Town Students (2). Vacant among these seats: 2.",
            "Seats by list: Harbour (3), Meadow (2) and Old Town Students (2).",
            "Seats by list: Harbour (2) and Old Town Students (1). 1 seat stays open.",
            "Grace Hopper, Katherine Johnson and Ada Lovelace are elected.",
        ]
        tied, written = (page.locator(".result", has_text=text) for text in ("A tie, and no lot", "A written name"))
        assert "Grace Hopper had fewer votes in an earlier round" in await tied.locator(".remark").inner_text()
        assert "12 votes were blank." in await written.inner_text() and "\u202e" not in await written.text_content()
        assert await written.locator(".elected .had").get_attribute("width") == "25%"
        assert await written.locator(".elected .per-cent").inner_text() == "25%"
        first = await page.locator(".rounds").first.locator("li p").first.inner_text()
        assert "By lot Annie Easley leaves" in first
        assert first.endswith("next choice: Dorothy Vaughan +9, no next choice +3.")


SHOW_BALLOT = """async ([id, options]) => {
  const { render } = await import("/ui/vendor/lit-html.js");
  const { BALLOT_SCREENS } = await import("/vote/marking.mjs");
  const { emptyMarks } = await import("/vote/answers.mjs");
  await (await import("/ui/i18n.mjs")).speak("en", ["vote"]);
  const definition = { title: "Roof", questions: [{ text: "Mend it?", method: "motion", options, rules: {} }] };
  const paper = { id, definition, asked: [0], marks: [emptyMarks()], errors: {}, shown: { voters: [{ alike: 1 }] } };
  paper.shown.voters[0].exposure = "class";
  paper.withdrawnFrom = () => [];
  const ballot = document.createElement("div");
  render(BALLOT_SCREENS.choose(paper, {}), ballot);
  return ballot.textContent;
}"""


@pytest.mark.cluster
async def test_a_ballot_explains_the_secrecy_warning_once_and_offers_one_way_to_abstain(pages: Pages) -> None:
    async with gallery(pages, "") as page:
        first = await page.evaluate(SHOW_BALLOT, ["first", ["Yes", "No"]])
        second = await page.evaluate(SHOW_BALLOT, ["second", ["Yes", "No", "Abstain"]])
    for text in ("Your vote is not secret", "Passes with more Yes than No."):
        assert text in first and text in second
    assert "others can tell how you voted" in first and "others can tell how you voted" not in second
    assert first.count("Abstain") == second.count("Abstain") == 1


def test_names_that_stand_for_many_are_not_told_as_somebody_with_few_votes() -> None:
    question = {"method": "irv", "options": ["Ada", "Grace", "Others"], "rules": {"drop_in_round_1": 2}}
    asked = Question("?", max_choices=3, **question)
    result = count(asked, [((0,), 5), ((1,), 2), ((2,), 3)])
    told = f"it.storyOf(...{json.dumps([question, result, msgspec.to_builtins(outcome_of(asked, result))])})"
    assert run("../ui/charts/story.mjs", f"{told}.rounds.map(({{ collected }}) => collected)") == [True, False]


@pytest.mark.parametrize(("rules", "shares"), [({}, [52, 48]), ({"needs": ">=2/5"}, [48.1, 44.4])])
def test_the_percentages_of_a_runoff_are_of_the_votes_that_its_majority_is_of(rules, shares) -> None:
    question = {"method": "irv", "options": ["Ada", "Grace", "Kim"], "rules": rules}
    asked = Question("?", max_choices=3, **question)
    result = count(asked, [((0,), 10), ((1,), 10), ((2, 0), 3), ((2, 1), 2), ((2,), 2)])
    story = f"it.storyOf(...{json.dumps([question, result, msgspec.to_builtins(outcome_of(asked, result))])})"
    assert run("../ui/charts/story.mjs", f"{story}.deciding.bars.map(({{ percent }}) => percent)")[:2] == shares
