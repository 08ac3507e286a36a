"""One browser for all tests of the pages."""

from collections.abc import Iterator

import pytest

from tests.support.town import Town
from tests.web.console import Console
from tests.web.polls import Polls
from tests.web.shots import MISSING, PROGRAM, Pages, browser


@pytest.fixture(scope="session")
def pages(town: Town) -> Iterator[Pages]:
    if PROGRAM is None:
        pytest.skip(MISSING)
    opened = browser()
    yield Pages(town, town.run(opened.__aenter__()))
    town.run(opened.__aexit__(None, None, None))


@pytest.fixture(scope="session")
def console(pages: Pages) -> Iterator[Console]:
    console = Console(pages)
    yield console
    pages.town.run(console.close())


@pytest.fixture(scope="module")
def polls(pages: Pages) -> Polls:
    polls = Polls(pages.town, pages.chromium)
    pages.town.run(polls.open())
    return polls
