"""Two people take turns at one browser, and leave tabs open."""

import pytest
from playwright.async_api import expect

from tests.stories.people import confirm, look, press, says
from tests.support.api.accounts import organiser
from tests.support.pages.booth import sign_in
from tests.web import controls

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

ACCOUNT = "/manage/#account"


async def open_account(page, town, person, stays=False):
    await page.get_by_label("This is my own device").set_checked(stays)
    await sign_in(page, town, person.email)
    await expect(page.locator("#code")).to_have_count(0)
    await shows_login(page, person)


async def shows_login(page, person):
    await expect(page.locator("header")).to_contain_text(person.email)


async def sign_out(page):
    await page.bring_to_front()
    async with page.expect_event("load"):
        await controls.sign_out(page)
    await expect(page.locator("#email")).to_be_visible()


async def new_tab(page, url):
    tab = await page.context.new_page()
    await tab.goto(url)
    return tab


async def continue_in_second_tab(first, pages, person):
    """Signs in, and returns a second tab with that login. The first leaves for the manual, where it hears nothing."""
    await open_account(first, pages.town, person)
    second = await new_tab(first, pages.url + ACCOUNT)
    await shows_login(second, person)
    await first.goto(f"{pages.url}/help/")
    return second


async def test_a_stale_page_for_erasure_does_not_erase_the_next_person(pages):
    town = pages.town
    mia = await town.account()
    cy = await town.account()
    async with pages.at(ACCOUNT) as console:
        await open_account(console, town, mia, stays=True)
        erasure = await new_tab(console, f"{pages.url}/erase/")
        await says(erasure, mia.email)
        await sign_out(console)
        await open_account(console, town, cy, stays=True)
        await erasure.bring_to_front()
        await press(erasure, "Erase for good")
        await confirm(erasure, "Erase for good")
        await expect(erasure.locator("#email")).to_be_visible()
        await look(erasure, "erasure-signed-out")
    assert [(await person.me())["email"] for person in (mia, cy)] == [mia.email, cy.email]


async def test_a_tab_that_missed_a_sign_out_joins_the_next_login_and_ends_it(pages):
    town = pages.town
    ann, _ = await organiser(town)
    bob, _ = await organiser(town)
    async with pages.at(ACCOUNT) as first:
        second = await continue_in_second_tab(first, pages, ann)
        await sign_out(second)
        await open_account(second, town, bob)
        await first.goto(pages.url + ACCOUNT)
        await shows_login(first, bob)
        await sign_out(first)
        await expect(second.locator("#email")).to_be_visible()


async def test_a_refused_login_is_not_kept_or_passed_on(pages):
    town = pages.town
    ann, _ = await organiser(town)
    async with pages.at(ACCOUNT) as first:
        second = await continue_in_second_tab(first, pages, ann)
        await sign_out(second)
        await first.goto(pages.url + ACCOUNT)
        await says(first, "Your login has ended")
        await expect(first.locator("header")).not_to_contain_text(ann.email)
        await look(first, "login-ended")
        await open_account(second, town, ann)
        await shows_login(first, ann)


async def test_a_sign_out_that_reached_no_server_holds_for_a_tab_that_was_away(pages):
    town = pages.town
    bob, _ = await organiser(town)
    async with pages.at(ACCOUNT) as first:
        second = await continue_in_second_tab(first, pages, bob)
        await second.route("**/api/auth/logout", lambda route: route.abort())
        await sign_out(second)
        await first.goto(pages.url + ACCOUNT)
        await expect(first.locator("#email")).to_be_visible()
