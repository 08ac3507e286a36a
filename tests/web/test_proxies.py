"""Proxies in browsers: the console, the voting page and a meeting."""

import pytest
from playwright.async_api import Page, expect

from ballot.ledger.format.base64url import unb64
from tests.support.pages.booth import give, vote
from tests.support.pages.club import Club
from tests.support.pages.club import club as club
from tests.support.pages.phones import arrive, called, look, motion, sign_in

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

ANN, BOB, CY = (f"{name}@proxy.example" for name in ("ann", "bob", "cy"))


async def cy_takes_the_proxy_back_and_asks_bob(phone: Page) -> None:
    await phone.wait_for_selector(f"text=You have given your proxy to {ANN}")
    await look(phone, "given")
    await phone.tap("text=Take the proxy back")
    await phone.wait_for_selector("#question-0")
    await give(phone, "nobody@proxy.example")
    await phone.wait_for_selector("text=No member has this number")
    await look(phone, "giving")
    await give(phone, BOB)
    await phone.wait_for_selector(f"text=You have asked {BOB} to vote for you")
    await look(phone, "offered")


async def bob_accepts_one_proxy_declines_another_and_votes_twice(phone: Page, cys_phone: Page) -> None:
    await phone.wait_for_selector(f"text={CY} asks you to vote for them")
    await look(phone, "asked")
    await phone.tap("text=Decline this proxy")
    await phone.wait_for_selector("text=Let another member vote for you")
    await phone.tap("text=Accept the proxy")
    await cys_phone.wait_for_selector(f"text=You have given your proxy to {BOB}")
    await cys_phone.close()
    await phone.tap("text=Your own vote")
    await vote(phone, "Ada")
    await phone.tap("text=Go to your other ballots")
    await phone.wait_for_selector("text=You hold proxies")
    await look(phone, "whose")
    await phone.tap(f"text=As proxy for {CY}")
    await vote(phone, "Grace")
    await phone.wait_for_selector(".recorded")


async def test_proxies_are_recorded_given_taken_back_used_and_in_the_minutes(club: Club) -> None:
    town, name = club.town, await club.draft(ANN, BOB, CY)
    async with club.hands(f"/manage/#{name}/proxies") as sue:
        desk = sue.page
        await desk.fill("#cap", "2")
        await desk.click("button:text-is('Save')")
        await desk.fill("#member", CY)
        await desk.fill("#holder", ANN)
        await desk.click("button:text-is('Record')")
        await expect(desk.locator(".people li")).to_contain_text(f"Holder: {ANN}")
        await town.organiser.open(unb64(name))
        await town.caught_up()

        async with club.at(f"/vote/#{name}", "phone") as cy, club.at(f"/vote/#{name}", "phone") as bob:
            await sign_in(town, cy, CY)
            await cy_takes_the_proxy_back_and_asks_bob(cy)
            await town.organiser.proxies(unb64(name)).record(ANN, BOB)
            await expect(desk.locator("main")).to_contain_text("Not accepted yet")
            await look(desk, "console")
            await sign_in(town, bob, BOB)
            await bob_accepts_one_proxy_declines_another_and_votes_twice(bob, cy)

        await town.counted(unb64(name))
        await desk.goto(f"{club.url}/manage/#{name}/results")
        await expect(desk.locator(".minutes tr", has_text=CY)).to_contain_text(f"{CY}{BOB}Used")


async def test_in_a_meeting_a_proxy_is_offered_and_accepted_on_phones(club: Club) -> None:
    town, di, ed = club.town, "di@proxy.example", "ed@proxy.example"
    chair, meeting = await called(town, f"{di},Di;{ed},Ed", proxies=1)
    first = await chair.add_vote(motion("Are the accounts approved?"))
    async with club.at(f"/meeting/#{meeting}", "phone") as away, club.at("/meeting/", "phone") as phone:
        await sign_in(town, away, ed)
        await give(away, di)
        await away.wait_for_selector("text=You have asked Di")
        await chair.begin()
        await sign_in(town, phone, di)
        await phone.wait_for_selector("text=Ed asks you to vote for them")
        await look(phone, "meeting-asked")
        await phone.tap("text=Accept the proxy")
        await away.wait_for_selector("text=If you come in person")
        await arrive(phone)
        await look(away, "meeting-away")
        await town.organiser.open(first)
        await phone.wait_for_selector(".whose:has-text('Your own vote')")
        await expect(away.locator(".attendance .tag.warn")).to_be_visible()
