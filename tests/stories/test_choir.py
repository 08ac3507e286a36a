"""A choir of 25 singers decides one question by Friday. Its secretary has never seen the site before."""

import pytest

from tests.stories.stage import Stage
from tests.support.pages.choir import Choir

pytestmark = pytest.mark.cluster


async def test_one_question_by_friday(stage: Stage) -> None:
    effort = await Choir(stage).votes()
    assert effort.screens <= 4 and effort.taps <= 6 and effort.words <= 400, str(effort)
    await stage.audited()
