"""How long a mix-net's count takes with two of three trustees' pages open: python -m bench.trustee_pages --help.

One server and both browsers share this machine. The time runs from the close to the verdict, and each trustee agrees as
soon as their page asks. With --apart, a trustee opens the page only after the close and works alone: that visit runs
from the passphrase to the accepted shuffle.
"""

import asyncio
import os
from contextlib import AsyncExitStack, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from time import monotonic

import click
from playwright.async_api import Page

from ballot.demo.crowd import each
from ballot.ledger.format.base64url import b64, unb64
from ballot.schemes.mixnet.voting.definition import MixnetElection
from bench.mixnet.ballots import quick_ballot
from bench.processes import cpu_s
from tests.stories.stage import Stage
from tests.stories.trustees import Trustee, fingerprint_on
from tests.support.town import FRUIT, Town, running_town
from tests.web.shots import browser

AT_ONCE = 50
PATIENCE_S = 900
LOOK_S = 0.15
"""Asking for the verdict more often would take the count's processor time."""
WATCH_PAUSES = """
globalThis.longest = 0;
new PerformanceObserver((list) => {
  for (const { duration } of list.getEntries()) globalThis.longest = Math.max(globalThis.longest, duration);
}).observe({ type: "longtask" });
null
"""


async def cast_ballots(town: Town, election: bytes, ballots: int) -> None:
    """The log gets all that real voters leave in it. Only the checks on their own devices are left out."""
    accounts = []

    async def sign_in(_: int) -> None:
        accounts.append(await town.account())

    await each(range(ballots), sign_in, AT_ONCE)
    await town.organiser_account.login()
    await town.organiser.upload_roll(election, [account.email for account in accounts])
    opened = MixnetElection(election, unb64((await town.organiser.open(election))["definition"]))

    async def vote(number: int) -> None:
        account = accounts[number]
        await account.refresh()
        path = f"/api/elections/{b64(election)}"
        [voter] = (await account.api.ask("GET", path)).json()["voters"]
        ballot = quick_ballot(opened, unb64(voter["id"]), number % 2)
        fields = {"weight_class": 0, "ballot": b64(ballot), "refresh_token": account.refresh_token}
        await account.api.ask("POST", f"{path}/mixnet/ballot", fields)

    await each(range(ballots), vote, AT_ONCE)
    await town.organiser_account.login()


async def agree(page: Page) -> None:
    await page.get_by_role("button", name="Count the votes", exact=True).click(timeout=1000 * PATIENCE_S)


async def show_timeline(town: Town) -> None:
    entries = await town.entries()
    closed = next(entry for entry in entries if entry.kind == "ElectionClosed")
    for entry in entries[closed.index - 1 :]:
        step = f": {entry.fields['kind']} of key holder {entry.fields['author']}" if "author" in entry.fields else ""
        click.echo(f"{(entry.time_us - closed.time_us) / 1e6:7.2f} s  {entry.kind}{step}")


async def measure(stage: Stage, ballots: int, *, apart: bool, timeline: bool) -> str:
    town = stage.town
    election = await town.organiser.draft("Benchmark", [FRUIT], scheme="mixnet")
    trustees = [Trustee(stage, f"{name}-{b64(election)[:6]}@bench.example".lower(), name) for name in ("A", "B", "C")]
    async with AsyncExitStack() as stack:
        for trustee in trustees:
            await town.organiser.invite_trustee(election, trustee.email, trustee.name)
        pages = [await stack.enter_async_context(trustee.at_their_page()) for trustee in trustees]
        for trustee, page in zip(trustees, pages, strict=True):
            await trustee.makes_a_key(page)
        for page in pages:
            await fingerprint_on(page)
        for page in pages[0 if apart else 2 :]:
            await page.reload()  # It forgets the passphrase, and does nothing more.
        await cast_ballots(town, election, ballots)
        await pages[0].evaluate(WATCH_PAUSES)
        began, used = monotonic(), cpu_s([os.getpid()])
        await town.organiser.close(election)
        if apart:
            await pages[0].get_by_text("You are needed for the count").wait_for(timeout=1000 * PATIENCE_S)
            began, used = monotonic(), cpu_s([os.getpid()])
            await trustees[0].opens_the_key(pages[0])
            await agree(pages[0])
            await pages[0].get_by_text("Waiting for any 1 of").wait_for(timeout=1000 * PATIENCE_S)
        else:
            await asyncio.gather(*map(agree, pages[:2]))
            async with asyncio.timeout(PATIENCE_S):
                while (await town.organiser.election(election))["status"] != "tallied":  # noqa: ASYNC110
                    await asyncio.sleep(LOOK_S)
        seconds, used = monotonic() - began, cpu_s([os.getpid()]) - used
        pause = await pages[0].evaluate("globalThis.longest")
    if timeline:
        await show_timeline(town)
    what = "a trustee's visit" if apart else "from the close to the verdict"
    times = f"{seconds:.1f} s, with {used:.1f} s of processor time"
    return f"{ballots:,} ballots, {what}: {times}; the page's longest pause: {pause:.0f} ms"


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--ballots", multiple=True, default=[100, 1000], show_default=True, type=click.IntRange(1))
@click.option("--apart", is_flag=True, help="Measure one trustee's visit instead.")
@click.option("--timeline", is_flag=True, help="Also list the entries of the log from the close on.")
def main(ballots: tuple[int, ...], apart: bool, timeline: bool) -> None:
    """Count an election of each size. The goals: 5 s for 100, 30 s for 1,000, and a visit of 60 s for 5,000."""

    async def run(town: Town, folder: Path, size: int) -> None:
        async with browser() as chromium:
            click.echo(await measure(Stage(town, chromium, folder), size, apart=apart, timeline=timeline))

    for size in ballots:
        # The voters sign in before they are on the roll, all from one address.
        server = contextmanager(running_town)(nodes=1, BALLOT_AUTH_PER_CLIENT="0")
        with TemporaryDirectory(prefix="ballot-bench-") as folder, server as town:
            town.run(run(town, Path(folder), size))


if __name__ == "__main__":
    main()
