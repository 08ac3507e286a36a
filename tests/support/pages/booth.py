"""What a voter does in the booth, also while the network fails."""

from playwright.async_api import Page

from tests.support.town import Town

COUNT_TAPS = "globalThis.taps = 1; addEventListener('touchend', () => taps++)"
"""The first was on the link in the mail."""
END_LOGIN = """async (isTokenOld) => {
  const login = JSON.parse(sessionStorage.login);
  const body = JSON.stringify({ refresh_token: login.refresh });
  await fetch("/api/auth/logout", { method: "POST", headers: { "Content-Type": "application/json" }, body });
  if (isTokenOld) sessionStorage.login = JSON.stringify({ ...login, until: 0 });
}"""
ARABIC = str.maketrans("0123456789", "٠١٢٣٤٥٦٧٨٩")


async def tap_without(page: Page, lost: str, button: str = "button.main") -> None:
    """A tap while these addresses cannot be reached, until the page says so."""
    await page.route(lost, lambda route: route.abort())
    await page.tap(button)
    await page.wait_for_selector("text=No connection")
    await page.unroute(lost)


async def vote(page: Page, answer: str) -> None:
    await page.tap(f"#question-0 :is(label, button):has-text('{answer}')")
    await page.tap("button:text-is('Review')")
    await page.tap("text=Cast my vote")


async def give(page: Page, holder: str) -> None:
    if not await page.locator(".proxy input").is_visible():
        await page.tap("text=Let another member vote for you")
    await page.fill(".proxy input", holder)
    await page.tap("text=Give my proxy")


async def sign_in(page: Page, town: Town, email: str) -> None:
    await page.locator("#email").fill(email)
    await page.get_by_role("button", name="Send me a code").click()
    await page.locator("#code").fill((await town.postbox.code(email)).translate(ARABIC))
    await page.get_by_role("button", name="Continue").click()
