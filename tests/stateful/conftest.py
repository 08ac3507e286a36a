from contextlib import closing

import pytest

from tests.stateful.pages import Browser


@pytest.fixture
def browser():
    """Runs the pages in Node.js."""
    with closing(Browser()) as running:
        yield running
