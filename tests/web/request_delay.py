"""`pytest --request-delay=MS` delays the pages' API requests, to expose tests that do not wait for an action's effect.

A script in the page does this, because Playwright's routes turn off the cache, and give way to a test's own routes.
"""

from playwright.async_api import BrowserContext

DELAY_FETCH = """(delayMs) => {
  const { fetch, setTimeout } = globalThis; // A test may replace the page's clock later.
  globalThis.fetch = async (url, options) => {
    if (String(url).includes("/api/")) await new Promise((resolve) => setTimeout(resolve, delayMs));
    return fetch(url, options);
  };
}"""

delay_ms = 0
"""The value of the option, which `conftest.py` sets."""


async def delay_requests(context: BrowserContext) -> None:
    """Makes the context's pages wait before they send each request to the API, if the option was given."""
    if delay_ms:
        await context.add_init_script(f"({DELAY_FETCH})({delay_ms})")
