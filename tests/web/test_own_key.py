"""An organiser who holds the only key: she meets no trustees, and is never told to destroy a key too early."""

import asyncio
from pathlib import Path

import pytest
from playwright.async_api import Page, Route, expect

from ballot.ledger.format.base64url import unb64
from tests.stories.console import download, election_on
from tests.stories.people import confirm, look, press, says
from tests.support.mail import text_of
from tests.support.pages.club import Club
from tests.support.pages.club import club as club
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process, pytest.mark.extended]

PASSPHRASE = "four words of my own"  # noqa: S105
KEEP = ("Keep your key file", "The corrected vote is not counted yet")


async def shows(page: Page, name: str, *sentences: str) -> None:
    await says(page, *sentences)
    text = (await page.inner_text("main")).lower()
    assert [word for word in ("trustee", "fingerprint") if word in text] == [], text
    await look(page, f"own-key-{name}")


async def choose_passphrase(page: Page) -> None:
    await page.get_by_label("Passphrase", exact=True).fill(PASSPHRASE)
    await page.get_by_label("The passphrase again").fill(PASSPHRASE)


async def make_key(page: Page, button: str, file: Path) -> None:
    await choose_passphrase(page)
    await download(page, button, file)


async def give_key(page: Page, file: Path) -> None:
    await page.get_by_label("Your key file").set_input_files(file)
    await page.get_by_label("Passphrase", exact=True).fill(PASSPHRASE)


async def test_she_opens_corrects_and_counts_on_two_devices(club: Club, tmp_path: Path) -> None:
    town, voter = club.town, await club.town.voter()
    first, old_key, new_key = await club.draft(voter.account.email), tmp_path / "old.json", tmp_path / "new.json"
    title = (await town.organiser.election(unb64(first)))["title"]
    async with club.hands(f"/manage/#{first}/trustees") as at_home, club.hands("/manage/#", size="phone") as away:
        laptop, phone = at_home.page, away.page
        await look(laptop, "own-key-choice")
        await press(laptop, "Hold the only key myself")
        await make_key(laptop, "Make my key", old_key)
        await shows(laptop, "made", "You hold the only key")

        await phone.goto(f"{club.url}/manage/#{first}/review")
        await shows(phone, "open", "You hold the only key")
        await press(phone, "Send 1 invitation")
        await give_key(phone, old_key)
        await confirm(phone, "Test my key")
        await phone.wait_for_url("**/sent")

        await phone.goto(f"{club.url}/manage/#{first}/reissue")
        await press(phone, "Review")
        await choose_passphrase(phone)
        async with phone.expect_download() as saved:
            await press(phone, "Send the corrected vote")
        await (await saved.value).save_as(new_key)
        await phone.wait_for_url("**/sent")
        second = election_on(phone)
        for page in (f"trustee/#{first}", f"manage/#{first}/results"):
            await laptop.goto(f"{club.url}/{page}")
            await says(laptop, *KEEP)
            await expect(laptop.locator("main")).not_to_contain_text("Delete")
        await shows(laptop, "keep")

        await town.caught_up()
        await town.vote(voter, await voter.fetch_election(unb64(second)))
        await town.organiser.close(unb64(second))
        await until(lambda: bool(town.letters(f"You are needed for the count: {title}")))
        assert f"/manage/#{second}" in text_of(town.letters(f"You are needed for the count: {title}")[0])
        assert not town.letters("Please destroy your key") and not town.letters("The trustees are ready")

        await laptop.goto(f"{club.url}/manage/#{second}")
        await give_key(laptop, old_key)
        await shows(laptop, "count", "1 ballot is ready to be counted")
        await press(laptop, "Count")
        await says(laptop, "This is the key of another vote.")
        await give_key(laptop, new_key)
        await press(laptop, "Count")
        await shows(laptop, "doubt", "There are so few ballots")
        await confirm(laptop, "Count anyway")
        await says(laptop, "This key is no longer needed")
        await look(laptop, "own-key-destroy")
        await laptop.goto(f"{club.url}/manage/#{first}/results")
        await says(laptop, "This key is no longer needed")
    await until(lambda: len(town.letters(f"Please destroy your key: {title}")) == 2)


async def test_a_key_is_made_again_and_its_loss_lets_her_give_up(club: Club, tmp_path: Path) -> None:
    voter = await club.town.voter()
    name = await club.draft(voter.account.email)
    async with club.hands(f"/manage/#{name}/trustees") as sue:
        page = sue.page
        await press(page, "Hold the only key myself")
        await make_key(page, "Make my key", tmp_path / "forgotten.json")
        await press(page, "Remove my key")
        await confirm(page, "Remove")
        await press(page, "Hold the only key myself")
        await make_key(page, "Make my key", tmp_path / "key.json")
        await says(page, "You hold the only key")
        assert (tmp_path / "key.json").read_text() != (tmp_path / "forgotten.json").read_text()
        await club.town.organiser.open(unb64(name))
        await club.town.caught_up()
        await club.town.vote(voter, await voter.fetch_election(unb64(name)))
        await club.town.organiser.close(unb64(name))
        readings: asyncio.Queue[Route] = asyncio.Queue()
        await page.route("**/api/**/results*", lambda route: readings.put(route), times=2)
        await page.goto(f"{club.url}/manage/#{name}/results")
        await (await asyncio.wait_for(readings.get(), PATIENCE_S)).continue_()
        # The screen reads again at its stream's first event. What she does meanwhile must not be lost.
        slow_reading = await asyncio.wait_for(readings.get(), PATIENCE_S)
        await press(page, "I have lost my key")
        await confirm(page, "Yes, it is lost")
        await says(page, "you can only give the election up")
        await slow_reading.continue_()
        await look(page, "own-key-lost")
        await press(page, "Give the election up")
        await page.get_by_label("Why can it not be counted?").fill("The key is lost.")
        await confirm(page, "Give the election up")
        await says(page, "Nothing is counted.", "This key is no longer needed")
