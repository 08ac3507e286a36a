"""In the console a list replaces the roll, and one person is added in a form."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import unb64
from ballot.lists.members import RollMember
from tests.stories.people import look, press
from tests.support.pages.club import Club
from tests.support.pages.codes import choose_way, drafted, make_file
from tests.web.list_table import leave_table
from tests.web.shots import flaws

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

LAST_YEAR = ["Ada Berg", "Bo Lind", "Cy Roth", "Di Falk", "Eva Holm", "Finn Ek", "Gus Alm", "Hal Ny"]


@pytest.fixture(scope="module")
def club(pages):
    return Club(pages.town, pages.chromium)


def address(name):
    return f"{name.split()[0].lower()}@club.example"


async def test_this_years_list_replaces_last_years_and_a_spouse_is_added(club, console):
    name, organiser = await club.draft(), club.town.organiser
    await organiser.upload_roll(unb64(name), [RollMember(name=one, email=address(one)) for one in LAST_YEAR])
    await club.town.caught_up()
    lines = [f"{who};{address(who)}" for who in (*LAST_YEAR[1:4], "Ida Berg", "Jo Sand")] + ["Eva Holm;eva@club"]
    async with console.at(f"{name}/voters") as sue:
        page = sue.page
        await press(page, "Add a list, or replace the roll")
        await sue.write("#roll", "\n".join(["Name;E-mail", "Ada Berg;ada@new.example", *lines]))
        await leave_table(page)
        await expect(page.locator(".comparison h3")).to_have_text(["New: 2", "Changed: 1", "Not in your list: 3"])
        await expect(page.locator(".comparison .notice", has_text="could not be read")).to_contain_text("Eva Holm")
        await page.get_by_label("Hal Ny").first.uncheck()
        await look(page, "roll-comparison")
        await organiser.upload_roll(unb64(name), ["meanwhile@club.example"])
        for outcome in ("Somebody changed the roll meanwhile", "Added: 2. Corrected: 1. Taken off: 3."):
            await page.click(".card > .actions button.main")
            await page.click("dialog[open] button.main")
            await page.wait_for_selector(f"text={outcome}")
            await expect(page.locator("[data-busy], .busy")).to_have_count(0)
        await press(page, "Add one person")
        await page.fill("#person-name", "Ada Berg")
        await page.fill("#person-email", "ada@club.example")
        await page.click("#person button")
        await expect(page.locator("#person")).to_contain_text("had these details before a correction")
        assert await flaws(page) == []
        await page.fill("#person-name", "Joon Berg")
        await page.fill("#person-email", "ada@new.example")
        await page.click("#person button")
        await page.wait_for_selector("text=Joon Berg ada@new.example is on the roll")
    roll = {one["name"]: one["email"] async for one in organiser.voters(unb64(name))}
    kept = (*LAST_YEAR[1:5], "Hal Ny", "Ida Berg", "Jo Sand")
    assert roll == {one: address(one) for one in kept} | dict.fromkeys(("Ada Berg", "Joon Berg"), "ada@new.example")


async def test_a_stale_tab_does_not_put_back_whom_another_organiser_has_taken_off(club, console):
    listed = [address(who) for who in LAST_YEAR[:3]]
    name, organiser = await club.draft(*listed), club.town.organiser
    ids = {voter["email"]: unb64(voter["id"]) async for voter in organiser.voters(unb64(name))}
    async with console.at(f"{name}/voters") as sue:
        page = sue.page
        await press(page, "Add a list, or replace the roll")
        await page.fill("#roll", "\n".join([*listed, address("Jo Sand")]))
        add_one = page.get_by_role("button", name="Put 1 voter on the roll")
        await expect(add_one).to_be_visible()
        await page.route("**/api/**", lambda route: route.abort())
        await add_one.click()
        await expect(page.get_by_text("No connection")).to_be_visible()
        await expect(page.locator("[data-busy], .busy")).to_have_count(0)
        await page.unroute_all()
        await organiser.remove_voter(unb64(name), ids[listed[0]])
        await club.town.caught_up()
        await add_one.click()
        await expect(page.get_by_text("Somebody changed the roll meanwhile")).to_be_visible()
        await expect(page.locator(".comparison h3")).to_have_text(["New: 2"])
    assert (await organiser.election(unb64(name)))["roll_size"] == 2


async def test_a_new_line_at_the_address_of_somebody_who_leaves_needs_an_answer(club, console):
    name, organiser = await club.draft(), club.town.organiser
    before = {"Lund, Eva": "lund", "Roth, Max": "roth", "Ines Diaz": "diaz"}
    await organiser.upload_roll(unb64(name), [RollMember(name=who, email=address(at)) for who, at in before.items()])
    await club.town.caught_up()
    after = {"Lund, Per": "lund", "Mäxchen Roth": "roth", "Diaz, Dr. Inés": "diaz"}
    async with console.at(f"{name}/voters") as sue:
        page = sue.page
        await press(page, "Add a list, or replace the roll")
        await page.fill("#roll", "\n".join(["Name;E-mail", *(f"{who};{address(at)}" for who, at in after.items())]))
        await expect(page.locator(".doubt .hint")).to_contain_text(["Lund, Eva", "Roth, Max"])
        assert not await page.locator(".card > .actions button").count()
        assert await flaws(page) == []
        await page.locator(".doubt", has_text="Lund").get_by_label("another person").check()
        await page.locator(".doubt", has_text="Mäxchen").get_by_label("the same person").check()
        await page.click(".card > .actions button.main")
        await page.click("dialog[open] button.main")
        await page.wait_for_selector("text=Added: 1. Corrected: 2. Taken off: 1.")
    assert {voter["name"] async for voter in organiser.voters(unb64(name))} == set(after)


async def test_a_member_with_a_proxy_is_named_and_does_not_stop_the_rest_of_the_list(club, console):
    name, organiser = await club.draft(), club.town.organiser
    await organiser.amend(unb64(name), {"proxies": 1})
    await organiser.upload_roll(unb64(name), [RollMember(name=one, email=address(one)) for one in LAST_YEAR])
    await club.town.caught_up()
    await organiser.proxies(unb64(name)).record("Ada Berg", "Bo Lind")
    await club.town.caught_up()
    async with console.at(f"{name}/voters") as sue:
        lines = [f"{one};{address(one)}" for one in LAST_YEAR[3:]]
        await press(sue.page, "Add a list, or replace the roll")
        await sue.page.fill("#roll", "\n".join(["Name;E-mail", "Bo Lind;bo@new.example", *lines]))
        for member in LAST_YEAR[:2]:
            await expect(sue.page.locator(".comparison label", has_text=member)).to_contain_text("Stays as it is")
        await sue.page.click(".card > .actions button.main")
        await sue.page.click("dialog[open] button.main")
        await sue.page.wait_for_selector("text=Taken off: 1.")


async def test_with_codes_alone_the_code_file_is_compared_and_corrected(club, console):
    name = await drafted(club)
    async with console.at(f"{name}/voters") as sue:
        page = sue.page
        await choose_way(page, "code")
        await expect(page.locator("#way strong")).not_to_contain_text("By email")
        await expect(page.locator("[data-busy], .busy")).to_have_count(0)
        await page.fill("#roll", "Member no.;Name\n17;Ada Berg\n25;Bo Lind\n31;Cy Roth")
        await leave_table(page)
        await make_file(page)
        await page.wait_for_selector("text=The roll: 3 voters")
        await press(page, "Add a list, or replace the roll")
        await page.fill("#roll", "Member no.;Name\n17;Ada Berg\n25;Bo Holm\n44;Di Falk")
        await leave_table(page)
        await page.click("button.main:has-text('Replace the roll') >> visible=true")
        await page.click("dialog[open] button.main")
        await page.wait_for_selector("text=Added: 1. Corrected: 1. Taken off: 1.")
        await expect(page.locator("[data-busy], .busy")).to_have_count(0)
        await press(page, "Add one person")
        await page.fill("#person-name", "Eva Ny")
        await page.click("#person button")
        await expect(page.locator(".people li bdi")).to_have_text(["Eva Ny", "17 Ada Berg", "25 Bo Holm", "44 Di Falk"])


async def test_a_newcomer_with_a_free_number_gets_nothing_of_the_member_who_had_it(club, console):
    name, organiser = await drafted(club), club.town.organiser

    async def keys():
        await club.town.caught_up()
        return {voter["key"] async for voter in organiser.voters(unb64(name))}

    async with console.at(f"{name}/voters") as sue:
        page = sue.page
        await choose_way(page, "code")
        await expect(page.locator("#way strong")).not_to_contain_text("By email")
        await expect(page.locator("[data-busy], .busy")).to_have_count(0)
        await page.fill("#roll", "Member no.;Name\n1;Paul Pine\n2;Cora Cedar")
        await leave_table(page)
        await make_file(page)
        await page.wait_for_selector("text=The roll: 2 voters")
        before = await keys()
        await press(page, "Add a list, or replace the roll")
        await page.fill("#roll", "Member no.;Name\n1;Rita Rowan\n2;Ben Birch\n3;Cora Cedar")
        await leave_table(page)
        await page.locator(".doubt", has_text="Paul Pine").get_by_label("another person").check()
        paul = page.locator("#compare-gone").get_by_label("Paul Pine")
        await paul.uncheck()
        await expect(page.locator(".comparison .notice", has_text="free number")).to_contain_text("1 Rita Rowan")
        await look(page, "number-stays")
        await paul.check()
        await page.click("button.main:has-text('Replace the roll') >> visible=true")
        await page.click("dialog[open] button.main")
        await page.wait_for_selector("text=Added: 2. Corrected: 1. Taken off: 1.")
        await expect(page.locator("[data-busy], .busy")).to_have_count(0)
        await expect(page.locator(".people li bdi")).to_have_text(["1 Rita Rowan", "2 Ben Birch", "3 Cora Cedar"])
        assert len(before & await keys()) == 1
        await sue.press("[aria-label^='Change: 2']")
        await page.fill("#person-name", "Benno Ash")
        await page.keyboard.press("Enter")
        await expect(page.locator("dialog[open]")).to_contain_text("Is Benno Ash the same person as Ben Birch?")
        await look(page, "same-person")
        await page.click("dialog[open] button.main")
        await page.wait_for_selector("text=Corrected: 2 Benno Ash")
