"""An upgrade changes nobody's right to read the elections of `stored_audiences.py`, and they can be finished."""

import json

import pytest

from tests.promises.archives import FORMATS_WITH_CASES, archive_name
from tests.promises.cases import stored_cases
from tests.promises.stored_audiences import AUDIENCES, SERVERS, answers_to_readers
from tests.support.drafting import winners

pytestmark = [pytest.mark.cluster, pytest.mark.extended]


@pytest.fixture(params=FORMATS_WITH_CASES, ids=archive_name)
def cases(request, server):
    with stored_cases(request.param, server, **SERVERS[server]) as cases:
        yield cases


@pytest.mark.parametrize("server", SERVERS)
async def test_each_audience_keeps_its_readers_and_its_elections_can_end(cases):
    assert await answers_to_readers(cases) == json.loads((cases.folder / "readers.json").read_text())
    for audience in AUDIENCES:
        await cases[f"{audience} draft"].open()
        for stage in ("open", "draft"):
            assert winners(await cases[f"{audience} {stage}"].count({"Ada": 5, "Bo": 2})) == [["Ada"]]
        vote = cases[f"{audience} meeting vote"]
        await cases.committee.ask("POST", f"/meetings/{vote.meeting}/end", {})
        assert winners(await vote.results()) == [["Bo"]]
