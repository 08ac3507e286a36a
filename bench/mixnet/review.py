"""How soon the review is ready to cast on a slow phone: python -m bench.mixnet.review.

It starts a server of its own. Each round is a first visit, and takes four times the processor time of the page's
thread, which other work on the machine hardly changes. The goal for one choice is half a second.
"""

import statistics
from contextlib import contextmanager

from playwright.async_api import Browser, CDPSession

from ballot.voting.definitions.question import Question
from tests.support.mix_town import open_mixnet
from tests.support.town import Town, running_town
from tests.web.polls import Polls
from tests.web.shots import browser
from tests.web.speed import ROUNDS, SLOWER

CANDIDATES = ["Ada", *(f"Candidate {number}" for number in range(7))]
BALLOTS = {
    "one choice": [Question("Who?", "plurality", ["Ada", "Bo"], 1)],
    "31 pieces": [Question(office, "approval", CANDIDATES, 7, write_ins=7) for office in ("Board", "Council")],
}
REVIEW = """() => new Promise((resolve) => {
  const watch = new MutationObserver(() => document.querySelector(".fingerprint") && resolve());
  watch.observe(document, { childList: true, subtree: true });
  document.querySelector("button.main").click();
})"""


async def processor_seconds(session: CDPSession) -> float:
    metrics = (await session.send("Performance.getMetrics"))["metrics"]
    return float(next(metric["value"] for metric in metrics if metric["name"] == "ThreadTime"))


async def visit(polls: Polls, email: str) -> float:
    """Returns a slow phone's seconds from the tap on "Review" to the fingerprint."""
    async with polls.phone() as phone:
        page = await polls.enter(phone, email)
        for option in await page.locator("label:has-text('Ada')").all():
            await option.tap()
        session = await phone.new_cdp_session(page)
        await session.send("Performance.enable", {"timeDomain": "threadTicks"})
        before = await processor_seconds(session)
        await page.evaluate(REVIEW)
        return SLOWER * (await processor_seconds(session) - before)


async def measure(town: Town, chromium: Browser, questions: list[Question]) -> list[float]:
    emails = [f"voter{next(town.numbers)}@example.org" for _ in range(ROUNDS)]
    polls = Polls(town, chromium)
    polls.id, _ = await open_mixnet(town, emails, questions)
    return [await visit(polls, email) for email in emails]


async def main(town: Town) -> None:
    async with browser() as chromium:
        for name, questions in BALLOTS.items():
            times = await measure(town, chromium, questions)
            spread = f"median of {ROUNDS}; {min(times):.2f} to {max(times):.2f}"
            print(f"{name}: {statistics.median(times):.2f} s ({spread})")


if __name__ == "__main__":
    with contextmanager(running_town)(nodes=1) as running:
        running.run(main(running))
