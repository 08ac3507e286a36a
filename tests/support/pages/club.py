"""An organiser at the console, and her trustees."""

import itertools
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Any

import pytest

from ballot.ledger.format.base64url import b64
from ballot.voting.definitions.question import Question
from tests.web.console import LOADED, Hands, signed_in
from tests.web.shots import Pages, flaws

CHAIR = Question("Who shall chair?", "irv", ["=Ada", "Grace", "Katherine"], 3)
PASSPHRASE = "four words nobody guesses"  # noqa: S105
numbers = itertools.count(1)
FORM = "new/start"


class Club(Pages):
    """An organiser who is signed in, and drafts to work on."""

    async def draft(self, *voters: str) -> str:
        """The id of a draft that could be opened, once there are voters."""
        about = {"audience": "everyone", "organised_by": "Rowing club", "contact": "sue@example.org"}
        election = await self.town.organiser.draft(f"Board {next(numbers)}", [CHAIR], **about, late_voters=True)
        if voters:
            await self.town.organiser.upload_roll(election, voters)
        await self.town.caught_up()
        return b64(election)

    @asynccontextmanager
    async def hands(self, path: str, account: Any = None, **more: Any) -> AsyncIterator[Hands]:
        """The organiser, or somebody else, in a browser of their own. The `console` fixture is much quicker."""
        async with self.at(path, script=signed_in(account or self.town.organiser_account), **more) as page:
            await page.wait_for_selector(LOADED)
            yield Hands(page)


@pytest.fixture(scope="module")
def club(pages: Pages) -> Club:
    return Club(pages.town, pages.chromium)


async def hold_a_key(tess: Hands, folder: Path) -> None:
    """A trustee makes a key on the page, and tests the file."""
    await tess.write("#passphrase", PASSPHRASE)
    await tess.write("#again", PASSPHRASE)
    async with tess.page.expect_download() as download:
        await tess.press("main .actions button.main")
    await (await download.value).save_as(folder / "key.pem")
    await tess.page.wait_for_selector("#file")
    assert await flaws(tess.page) == []
    await open_key(tess, folder)
    await tess.page.wait_for_selector("text=Your key works.")


async def open_key(tess: Hands, folder: Path) -> None:
    await tess.page.set_input_files("#file", folder / "key.pem")
    await tess.write("#passphrase", PASSPHRASE)
    await tess.press("main .actions button.main")
