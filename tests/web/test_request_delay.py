"""The option `--request-delay` reaches the requests that a page's own code sends."""

import pytest

from tests.web import request_delay

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

SENT_AT_MS = """() =>
  performance.getEntriesByType("resource").find(({ name }) => name.endsWith("/api/auth/code"))?.startTime"""


async def test_a_request_is_sent_only_after_the_delay(pages, monkeypatch):
    monkeypatch.setattr(request_delay, "delay_ms", 500)
    async with pages.at("/manage/") as page:
        await page.fill("#email", "patient@example.org")
        pressed_at_ms = await page.evaluate("performance.now()")
        await page.keyboard.press("Enter")
        await page.wait_for_selector("#code")
        assert await page.evaluate(SENT_AT_MS) - pressed_at_ms >= 500
