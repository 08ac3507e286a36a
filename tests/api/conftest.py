import pytest

from tests.support.drafting import Committee


@pytest.fixture
def committee(town):
    return town.run(Committee.of(town))
