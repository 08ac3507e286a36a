"""One browser for all tests of the pages."""

from collections.abc import Iterator

import pytest
from playwright.async_api import Browser

from tests.support.town import Town
from tests.web import request_delay
from tests.web.console import Console
from tests.web.polls import Polls
from tests.web.shots import MISSING, PROGRAM, Pages, browser


def pytest_configure(config: pytest.Config) -> None:
    request_delay.delay_ms = config.getoption("request_delay")


@pytest.fixture(scope="session")
def shared_browser(shared_town: Town) -> Iterator[Browser]:
    if PROGRAM is None:
        pytest.skip(MISSING)
    opened = browser()
    yield shared_town.run(opened.__aenter__())
    shared_town.run(opened.__aexit__(None, None, None))


@pytest.fixture(scope="module")
def pages(town: Town, shared_browser: Browser) -> Pages:
    return Pages(town, shared_browser)


@pytest.fixture(scope="module")
def console(pages: Pages) -> Iterator[Console]:
    console = Console(pages)
    yield console
    pages.town.run(console.close())


@pytest.fixture(scope="module")
def polls(pages: Pages) -> Polls:
    polls = Polls(pages.town, pages.chromium)
    pages.town.run(polls.open())
    return polls
