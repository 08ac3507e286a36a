"""How soon a phone can use the booth: `python -m tests.web.speed`, which starts a cluster of its own.

A processor four times as slow, and a slow 4G line: 150 ms there and back, 1.6 Mbit/s.
"""

import asyncio
import statistics
from contextlib import contextmanager

from playwright.async_api import Browser

from ballot.ledger.format.base64url import b64
from tests.support.town import Town, running_town
from tests.support.waiting import PATIENCE_S
from tests.web.shots import SIZES, browser

SLOWER = 4
LINE = {"offline": False, "latency": 150, "downloadThroughput": 200_000, "uploadThroughput": 94_000}
ROUNDS = 5
WATCH = """
new MutationObserver((_, watch) => {
  if (!document.getElementById("email")) return;
  watch.disconnect();
  requestAnimationFrame(() => setTimeout(() => usableAfter(performance.now())));
}).observe(document, { childList: true, subtree: true });
"""
"""Says when the field was shown and the page listened again."""


async def visit(chromium: Browser, url: str) -> float:
    """Seconds until somebody new can type an address."""
    context = await chromium.new_context(**SIZES["phone"])
    page = await context.new_page()
    session = await context.new_cdp_session(page)
    await session.send("Network.enable")
    await session.send("Network.emulateNetworkConditions", LINE)
    await session.send("Emulation.setCPUThrottlingRate", {"rate": SLOWER})
    passed: asyncio.Future[float] = asyncio.get_running_loop().create_future()
    await page.expose_function("usableAfter", passed.set_result)
    await page.add_init_script(WATCH)
    await page.goto(url, wait_until="commit")
    try:
        return await asyncio.wait_for(passed, PATIENCE_S) / 1000
    finally:
        await context.close()


async def main(town: Town) -> None:
    election = await town.open_for(["voter@example.org"], audience="everyone")
    url = f"{town.cluster.nodes[0].url}/vote/#{b64(election)}"
    async with browser() as chromium:
        times = [await visit(chromium, url) for _ in range(ROUNDS)]
    print(f"usable after {statistics.median(times):.2f} s (median of {ROUNDS}; {min(times):.2f} to {max(times):.2f})")


if __name__ == "__main__":
    with contextmanager(running_town)() as running:
        running.run(main(running))
