"""Tellers, proxies and a show of hands in the room, and the minute-taker's typing while others act."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64
from ballot.lists.members import RollMember
from tests.stories.console import printed
from tests.stories.effort import measure
from tests.stories.people import confirm, press, says
from tests.support.pages.chair import LAPTOP, fits_the_laptop, ids_of
from tests.support.pages.club import club as club
from tests.support.pages.phones import arrive, called, look, motion, sign_in
from tests.support.pages.record import in_order
from tests.web.console import signed_in
from tests.web.result import open_remarks

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

HOLDER = "ann@room.example"


async def send_count(teller, **totals):
    for answer, total in totals.items():
        await teller.get_by_role("textbox", name=answer, exact=True).fill(str(total))
    await press(teller, "Send to the chair")
    await says(teller, "The chair has your count.")


async def excluding_a_holder_names_the_giver_until_she_comes(chair, ids, desk, phone):
    await desk.get_by_text("Exclude a member from this vote").click()
    await desk.get_by_label("Who may not vote?").fill("ann")
    await desk.get_by_role("checkbox", name="Ann").check()
    await desk.get_by_label("Why not?").fill("She is on the board.")
    await desk.reload()
    await press(desk, "Exclude a member from this vote")
    await expect(desk.get_by_role("checkbox", name="Ann")).to_be_checked()
    await press(desk, "Exclude from this vote")
    await expect(desk.locator(".now-warnings")).to_contain_text("Gus gave Ann a proxy, and so has no vote on this")
    await fits_the_laptop(desk, "Open the vote", "excluded")
    await says(phone, "You vote as proxy for: Gus")
    await chair.mark(ids["Gus"], present=True)
    await expect(phone.locator(".proxy-held")).to_contain_text("Gus is here and votes in person.")
    await expect(desk.locator(".now-warnings .notice.warn")).to_have_count(0)
    await press(desk, "Let them vote after all")
    await expect(desk.locator(".now-warnings")).to_contain_text("Fewer than five can vote on a phone")


async def the_chair_sees_both_counts_and_adds_the_halves(desk, tilda, theo):
    await tilda.get_by_role("textbox", name="Yes", exact=True).fill("3O")
    await press(tilda, "Send to the chair")
    await expect(tilda.get_by_role("textbox", name="Yes", exact=True)).to_have_attribute("aria-invalid", "true")
    await send_count(tilda, Yes=30, No=2)
    await send_count(theo, Yes=29, No=3)
    counts = desk.locator("#teller-counts")
    await expect(counts.locator("td")).to_have_text(["29", "30", "59", "3", "2", "5"])
    await expect(counts).to_contain_text("The counts differ.")
    await press(desk, "Use the sum")
    await press(desk, "Record the hands")
    await says(desk, "This makes 64 in all, but 32 are entitled to raise a hand.")
    await send_count(tilda, Yes=16, No=0)
    await send_count(theo, Yes=14, No=2)
    await expect(counts.locator("td")).to_have_text(["14", "16", "30", "2", "0", "2"])
    await look(theo, "teller-sent")
    await press(desk, "Use the sum")
    await expect(desk.locator("#hands .error")).to_have_count(0)
    await fits_the_laptop(desk, "Record the hands", "teller-counts")
    await press(desk, "Record the hands")


async def test_a_show_of_hands_is_counted_by_two_tellers_and_recorded_by_the_chair(club):
    town = club.town
    chair, meeting = await called(town, f"{HOLDER},Ann", proxies=1, audience="everyone")
    names = ["Gus", *(f"Member {number}" for number in range(78))]
    await town.organiser.upload_roll(chair.meeting, [RollMember(name=name) for name in names])
    await chair.add_vote(motion("Is the board discharged?"))
    ids, tellers = await ids_of(town, chair), {name: await town.account() for name in ("Tilda", "Theo")}
    await town.organiser.proxies(chair.meeting).record(b64(ids["Gus"]), HOLDER)
    for name, teller in tellers.items():
        fields = {"email": teller.email, "name": name}
        await town.organiser_account.api.ask("POST", f"/api/meetings/{meeting}/tellers", fields)
    await chair.begin()
    for name in names[1:31]:
        await chair.mark(ids[name], present=True)
    async with (
        club.hands(f"/manage/#{meeting}", **LAPTOP) as sue,
        club.at(f"/meeting/#{meeting}", "phone") as phone,
        club.at(f"/meeting/screen/#{meeting}", **LAPTOP) as wall,
        club.at(f"/teller/#{meeting}", "phone", script=signed_in(tellers["Tilda"], "none")) as tilda,
        club.at(f"/teller/#{meeting}", "phone", script=signed_in(tellers["Theo"], "none")) as theo,
    ):
        desk = sue.page
        await sign_in(town, phone, HOLDER)
        await arrive(phone)
        await excluding_a_holder_names_the_giver_until_she_comes(chair, ids, desk, phone)
        await says(desk, "Open the vote for 32 members")
        assert (size := await measure(desk)).controls <= 55, str(size)
        await press(desk, "Open the vote for 32 members")
        await press(desk, "Take this vote by show of hands")
        await confirm(desk, "Count hands")
        for page, name in ((phone, "phone"), (wall, "wall")):
            await says(page, "Raise your hand")
            await look(page, f"{name}-hands")
        await expect(phone.locator("main")).not_to_contain_text("You have already voted")
        await the_chair_sees_both_counts_and_adds_the_halves(desk, tilda, theo)
        await expect(wall.locator(".bar-figure").first).to_contain_text("93.8%")
        await look(wall, "wall-30-2")
        yes, share, no = [
            await part.bounding_box()
            for part in (
                wall.locator(".bars li").first,
                wall.get_by_text("93.8%", exact=True),
                wall.locator(".bars li").last,
            )
        ]
        assert share["x"] - yes["x"] < no["x"] - (share["x"] + share["width"]), "it is nearer to Yes than to No"
    await chair.end()


async def notes_stay_with_their_item(chair, page, fees):
    await page.click("#open-notes")
    await page.get_by_label("Item", exact=True).select_option(label="Raise the fee?")
    await page.get_by_label("Notes: Raise the fee?").click()
    await page.keyboard.type("Ben asks ")
    await chair.put_first([await chair.add_vote(motion("By half as much?") | {"amends": b64(fees)})])
    await says(page, "Amendment to: Raise the fee?")
    await expect(page.locator("#notes .hint")).to_have_text("Saved.")
    await chair.end()
    await says(page, "The meeting has ended.")
    await page.keyboard.type("why.")
    await page.reload()
    await says(page, "Print the minutes")
    await expect(page.get_by_label("Notes: Raise the fee?")).to_have_value("Ben asks why.")


async def test_typing_for_the_minutes_survives_other_peoples_changes_a_reload_and_printing(club, tmp_path):
    chair, meeting = await called(club.town, "ann@notes.example,Ann")
    await chair.add_item("Welcome")
    fees = await chair.add_vote(motion("Raise the fee?"))
    await chair.begin()
    await club.town.caught_up()
    office, path = club.town.organiser_account.api, f"/api/elections/{meeting}/remarks"
    async with club.hands(f"/manage/#{meeting}", **LAPTOP) as taker:
        page = taker.page
        await notes_stay_with_their_item(chair, page, fees)
        theirs = {"text": "Ute was here.", "signatories": [{"name": "Ute Kern", "role": "Chair"}]}
        await office.ask("PUT", path, {"remarks": theirs, "version": 0})
        await open_remarks(page)
        await page.get_by_label("Remarks", exact=True).fill("Cy objected.")
        await expect(page.locator(".minutes")).to_contain_text("not saved yet: Cy objected.")
        await says(page, "Somebody else has meanwhile saved this: “Ute was here.”")
        await look(page, "remarks-conflict")
        await press(page, "Save mine")
        await page.get_by_label("Remarks", exact=True).fill("Cy objected. Ute was here.")
        await press(page, "Done")
        minutes = " ".join(await printed(page, "Print the minutes", tmp_path / "minutes.pdf"))
    in_order(minutes, "Raise the fee? | Ben asks why. | Cy objected. Ute was here. | Ute Kern")
    assert "not saved yet" not in minutes
