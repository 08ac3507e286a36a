"""The rarer buttons of admins, members and the sign-in: each has its effect, and the page says so."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64
from tests.stories.people import confirm, press, says
from tests.support.nominating import NAMES, Society
from tests.support.pages.booth import sign_in
from tests.web.console import signed_in

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.own_town, pytest.mark.extended]


async def test_an_admin_hands_an_election_over(pages):
    election = b64(await pages.town.draft([]))
    successor = await pages.town.account()
    async with pages.at("/ops/", script=signed_in(await pages.town.admin(), "admin")) as page:
        await press(page, "Hand an election over")
        await page.select_option("#election", election)
        await page.fill("#successor", successor.email)
        await press(page, "Hand it over")
        await page.click("#hand-over button.main")
        await says(page, f"{successor.email} is in charge now")
    committee = (await successor.api.ask("GET", f"/api/elections/{election}/committee")).json()
    assert committee["organiser"]["email"] == successor.email


async def test_an_admin_runs_a_drill_once_no_election_is_open(pages):
    election = await pages.town.open_for(["ada@example.org"])
    async with pages.at("/ops/", script=signed_in(await pages.town.admin(), "admin")) as page:
        row = page.get_by_role("row", name="Accounts, codes and tokens")
        await row.get_by_role("button", name="Run").click()
        await confirm(page, "Run")
        await says(page, "No drill runs while a real election is open.")
        await pages.town.organiser.cancel(election)
        await row.get_by_role("button", name="Run").click()
        await confirm(page, "Run")
        await expect(row).to_contain_text("passed")


async def test_a_used_up_code_for_a_new_password_is_replaced(pages):
    town = pages.town
    email = (await town.account(password=True)).email
    await town.cluster.grant(email, "organiser")
    async with pages.at("/manage/") as page:
        await page.clock.install()
        await sign_in(page, town, email)
        async with page.expect_response("**/password/forgot") as asking:
            await press(page, "I forgot my password")
        await says(page, "We sent another code")
        challenge = (await (await asking.value).json())["challenge"]
        reset = {"challenge": challenge, "code": await town.postbox.code(email), "password": "ten geese cross the road"}
        assert (await page.request.post(f"{pages.url}/api/auth/password/reset", data=reset)).ok
        await page.fill("#code", reset["code"])
        await page.clock.fast_forward(30_000)
        await press(page, "Send it again")
        await expect(page.locator("#code")).to_be_empty()
        await page.fill("#code", await town.postbox.code(email))
        await page.get_by_label("Your new password").fill("nine herons cross the pond")
        await press(page, "Continue")
        await expect(page.get_by_role("heading", name="Elections")).to_be_visible()


async def test_a_member_takes_her_support_back(pages):
    ada, bo, *_ = NAMES
    society = await Society().begin(pages.town, {"title": "Chair"}, supporters=2)
    await society.enter(ada)
    link = f"/nominate/#{society.id}/for={(await society.entry(ada))['id']}"
    async with pages.at(link, script=signed_in(await society.account(bo), "voter")) as page:
        await press(page, "Support this nomination")
        await press(page, "Take my support back")
        await says(page, "Support this nomination")
    assert not (await society.entry(ada))["supporters"]


async def test_a_member_instructs_her_proxy_holder_in_an_election(pages):
    holder = await pages.town.account()
    giver = "giver@instructions.example"
    election = await pages.town.open_for([giver, holder.email], proxies=1)
    await pages.town.organiser.proxies(election).record(giver, holder.email)
    async with pages.at(f"/vote/#{b64(election)}", "phone") as page:
        await sign_in(page, pages.town, giver)
        await page.click(".instructions summary")
        await page.get_by_label("Voting instructions").fill("Apple, please.")
        await press(page, "Save the instructions")
        await says(page, "Your proxy holder can see these instructions.")
    [proxy] = (await holder.api.ask("GET", f"/api/elections/{b64(election)}/proxy")).json()["proxies"]
    await pages.town.organiser.cancel(election)  # It would stop the drill.
    assert proxy["instructions"] == "Apple, please."
