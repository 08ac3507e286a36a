"""Elections of people, from the console over the ballot to the second round."""

import re

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64, unb64
from ballot.lists.photo import small_photo
from ballot.voting.definitions.question import About, Question
from tests.stories.console import add_rule, adding, changing, done, question
from tests.support.pages.club import club as club
from tests.support.pages.editor import picture
from tests.web.controls import choose_from_menu
from tests.web.polls import Polls
from tests.web.shots import flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

NAMES = ["Ada", "Bo", "Cy", "Di", "Ed", "Flo", "Gus", "Hal", "Ivy", "Jo", "Kim", "Lu"]


async def test_the_console_asks_what_statutes_ask_and_copies_the_election(club, console):
    name = await club.draft("ada@example.org", "bo@example.org")
    async with console.at(f"{name}/questions") as sue:
        page = sue.page
        chair = question(page, 0)
        async with adding(chair, "Majority"):
            await expect(page.get_by_text("of 33 such votes, 17 are needed.")).to_be_visible()
        async with changing(chair, "Ties"):
            await page.get_by_label("What happens in a tie?").select_option("open")
        async with adding(chair, "None of these"):
            await expect(page.locator(".example")).to_contain_text("None of these")
        await add_rule(chair, "Random order")
        async with changing(chair, "Candidates"):
            await page.get_by_role("button", name="Statement, link and photo").first.click()
            await page.set_input_files("#photo-0", {"name": "a.png", "mimeType": "image/png", "buffer": b"<svg/>"})
            await expect(page.locator("#photo-0-error")).to_contain_text("cannot read this picture")
            await page.set_input_files("#photo-0", {"name": "b.png", "mimeType": "image/png", "buffer": picture()})
            await expect(page.locator(".example .photo")).to_have_count(1)
        async with adding(chair, "Quorum"):
            await page.fill("#quorum-0", "3")
        await page.click("form .button.main")
        await expect(page.locator("#quorum-0-error")).to_contain_text("more than the 2 voters")
        assert await flaws(page) == []
        await page.fill("#quorum-0", "2")
        await done(page)
        await page.click("form .button.main")
        await page.wait_for_url("**/summary")

        await choose_from_menu(page, "more", "Copy this election")
        await page.get_by_label("The name of the copy").fill("Next year")
        assert await flaws(page) == []
        await page.get_by_role("button", name="Make the copy").click()
        await page.wait_for_url("**/summary")
        copy = await club.town.organiser.election(unb64(page.url.partition("#")[2].partition("/")[0]))
    [saved] = copy["questions"]
    assert (copy["title"], copy["roll_size"], saved["shuffle"]) == ("Next year", 2, True)
    none = saved["options"].index("None of these")
    assert saved["rules"] == {
        "needs": ">1/2",
        "ties": "open",
        "quorum": 2,
        "none_of_these": none,
        "none_of_these_eliminated": True,
    }
    assert saved["about"][0]["photo"].startswith("data:image/jpeg") and len(saved["about"][0]["photo"]) < 10_000


async def test_a_shuffled_ballot_with_meek_and_star_is_cast_and_leads_to_a_second_round(club, console):
    town, polls = club.town, Polls(club.town, club.chromium)
    about = [About(), About(photo=small_photo(picture())), *[About()] * (len(NAMES) - 1)]
    rules = {"needs": ">1/2", "quorum": 2, "none_of_these": 0}
    questions = [
        Question("Chair?", "plurality", ["None of these", *NAMES], 1, rules, about=about, shuffle=True),
        Question("Board?", "meek", NAMES[:3], 3, {"seats": 2}),
        Question("Treasurer?", "star", NAMES[:2], 2, shuffle=True),
    ]
    emails = ["one@electing.example", "two@electing.example"]
    polls.id = await town.open_for(emails, questions, audience="everyone")
    orders = []
    async with console.at(f"{b64(polls.id)}/live") as sue:
        await expect(sue.page.locator(".quorums")).to_contain_text("still needed for the quorum: 2 (0 of 2 so far)")

    for email, chair, locale, none in zip(
        emails, ("Ada", "Bo"), ("en", "de"), ("None of these", "Niemand von diesen"), strict=True
    ):
        async with polls.phone(f"localStorage.language = '{locale}'") as context:
            page = await polls.enter(context, email)
            names = page.locator("#question-0 .choice:not(:has([value=nobody]))")
            orders.append(await names.all_inner_texts())
            if is_first := len(orders) == 1:
                await page.reload()
                await expect(names).to_have_text(orders[-1], use_inner_text=True)
            assert orders[-1].pop().splitlines()[0] == none and sorted(orders[-1]) == NAMES
            await expect(page.locator(".notice.warn")).not_to_contain_text(re.compile("weight|Gewicht"))
            await expect(page.locator(".photo")).to_have_js_property("naturalWidth", 192)
            await page.locator("#question-0").get_by_text(chair, exact=True).tap()
            for name in ("Cy", "Ada"):
                await page.locator("#question-1 .rank", has_text=name).tap()
            await page.locator("#question-2 .graded", has_text="Bo").get_by_role("radio", name="5").tap()
            await expect(page.locator("#question-1-rule")).to_contain_text(": 2. ")  # The seats.
            if is_first:
                assert await flaws(page) == []
            await page.tap("button.main")
            await expect(page.locator(".answer").first).to_contain_text(chair)
            await page.tap("button.main")
            await page.wait_for_selector(".recorded")
    assert orders[0] != orders[1]

    await town.organiser.close(polls.id)
    await town.attested(polls.id)
    async with console.at(f"{b64(polls.id)}/results") as sue:
        page = sue.page
        await expect(page.locator(".winner")).to_have_text(
            [
                "Nobody is elected. The majority needed was not reached.",
                "Cy and Ada are elected.",
                "Bo is elected.",
            ]
        )
        await expect(page.locator(".verdict-row").first).to_contain_text("Needed to be elected")
        await page.click("#figures summary")
        await expect(page.locator("#figures")).to_contain_text("Bo wins the final against Ada, 2 to 0.")
        await expect(page.locator(".minutes")).to_contain_text("Votes needed to be elected:")
        await expect(page.locator(".minutes")).to_contain_text("One seat, by majority vote.")
        assert await flaws(page) == []
        await page.get_by_role("button", name="Prepare a second round").click()
        await expect(page.locator(".summary")).to_contain_text("In this round: Ada, Bo, None of these")
        second = await town.organiser.election(unb64(page.url.partition("#")[2].partition("/")[0]))
    assert [question["options"] for question in second["questions"]] == [["Ada", "Bo", "None of these"]]
    assert (second["first_round"], second["roll_size"]) == (b64(polls.id), 2)


async def test_the_order_of_a_shuffled_ballot_does_not_follow_from_who_votes(club):
    """Marks often follow the order on the screen. Whoever could work that out would find the voter's ballot."""
    polls = Polls(club.town, club.chromium)
    email = "shuffled@electing.example"
    question = Question("Board?", "approval", list("ABCDEFGHIJKLMNOP"), 8, shuffle=True)
    polls.id = await club.town.open_for([email], [question])
    orders = []
    for _ in range(2):
        async with polls.phone() as context:
            page = await polls.enter(context, email)
            orders.append(await page.locator("#question-0 .choice").all_inner_texts())
    assert orders[0] != orders[1] and sorted(orders[0]) == sorted(orders[1])
