"""A condominium of 38 owners takes four decisions by name, and its minutes need two pages before the annex."""

import pytest
from playwright.async_api import expect

from ballot.ledger.format.base64url import b64, unb64
from tests.stories.console import printed
from tests.support.api.hands import MOTION, hold, meeting_of, roll_by_name, vote_on
from tests.support.pages.club import club as club
from tests.support.pages.record import folder_for, in_order, shot

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

RESOLUTION = MOTION | {"options": ["Yes", "No", "Abstain"]}
ROOF = RESOLUTION | {
    "full_text": "The roof is renewed for at most 180,000 euros, which are taken from the reserve fund.",
    "rules": {"conditions": [{"needs": ">=2/3", "of": "members"}, {"needs": ">1/2", "of": "members", "by": "heads"}]},
}
MANAGER = {"method": "plurality", "options": ["Rose Baker", "Linden Ltd"], "max_choices": 1}


async def test_four_named_votes_take_two_pages_and_one_table(club, console, tmp_path):
    town = club.town
    details = {"place": "The Crown", "chair": "Helga Roth", "minute_taker": "Piet Claes", "audience": "everyone"}
    chair = await meeting_of(town, [40] + [35] * 18 + [17] * 18 + [24], quorum=501, quorum_by="weight", **details)
    await hold(town, await chair.add_vote(vote_on("Are the accounts approved?", RESOLUTION)), [0] * 30 + [1, 2] * 4)
    discharge = await chair.add_vote(vote_on("Is the board discharged?", RESOLUTION))
    for member in (await roll_by_name(town, chair.meeting))[:3]:
        await chair.exclude(discharge, unb64(member["id"]), "Member of the board")
    await hold(town, discharge, [0] * 30 + [1] * 5)
    await hold(town, await chair.add_vote(vote_on("Who shall manage the house?", MANAGER)), [0, 1] * 19)
    roof = await chair.add_vote(vote_on("Is the roof renewed?", ROOF))
    await hold(town, roof, [0] * 19 + [1] * 19)

    for path, device in ((f"/meeting/screen/#{b64(chair.meeting)}", "desktop"), (f"/e/#{b64(roof)}", "phone")):
        async with club.at(path, device) as page:
            await expect(page.locator(".remark").first).to_contain_text("Needed: 20 of 38. Not met.")
            await shot(page, f"roof-{device}")
    await chair.end()
    async with console.at(f"{b64(chair.meeting)}/minutes") as helga:
        pages = await printed(helga.page, "Print the minutes", folder_for(tmp_path) / "condominium.pdf")
    assert "Place and date" in pages[1] and "Annex" not in pages[1]
    in_order(pages[2], "Annex: who voted how | Owner 1 Yes* \N{EN DASH} Rose Baker* Yes* 40 | Owner 38")
