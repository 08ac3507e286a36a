"""What members do on their phones in a meeting."""

import os

from playwright.async_api import Page

from ballot.client.chair import Chair
from ballot.ledger.format.base64url import b64
from tests.support.town import Town
from tests.web.shots import flaws

RECORDED = ".notice.good:has-text('Your vote is recorded')"
WALL = {"viewport": {"width": 1920, "height": 1080}}


def motion(text: str, **more) -> dict:
    return {"questions": [{"text": text, "method": "motion", "options": ["Yes", "No"], "max_choices": 1, **more}]}


async def called(town: Town, roll: str, **more) -> tuple[Chair, str]:
    chair = await town.organiser.call_meeting("General meeting of the co-operative", **more)
    path = f"/api/elections/{b64(chair.meeting)}/roll"
    voters = [dict(zip(("email", "name"), line.split(","), strict=False)) for line in roll.split(";")]
    await town.organiser_account.api.ask("POST", path, {"voters": voters})
    await town.caught_up()
    return chair, b64(chair.meeting)


async def sign_in(town: Town, page: Page, email: str) -> None:
    await page.fill("#email", email)
    await page.click("button.main")
    await page.fill("#code", await town.postbox.code(email))
    await page.click("button.main")


async def arrive(page: Page) -> None:
    await page.click("button:has-text('I am here')")
    await page.wait_for_selector(".tag.good")


async def vote(page: Page, answer: str) -> None:
    await page.tap(f"#question-0 label:has-text('{answer}')")
    await page.tap("text=Review")
    await page.tap("text=Cast my vote")


async def watch_for_the_ballot(page: Page) -> None:
    """`firstBallot` gets the page's text at the moment when a ballot appears. Later additions move its choices."""
    await page.evaluate("""() => new MutationObserver(() => {
        if (document.querySelector("#question-0")) globalThis.firstBallot ??= document.querySelector("main").innerText;
    }).observe(document.body, { childList: true, subtree: true })""")


async def look(page: Page, name: str) -> None:
    if folder := os.environ.get("SHOTS"):
        await page.screenshot(path=f"{folder}/{name}.png", full_page=True)
    assert await flaws(page) == []
