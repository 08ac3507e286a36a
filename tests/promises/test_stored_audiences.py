"""An upgrade closes the elections of `stored_audiences.py` to all but their own people, who can finish them."""

import json

import pytest

from ballot.ledger.format.base64url import unb64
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
async def test_each_audience_is_closed_until_it_is_published_again_and_its_elections_can_end(cases):
    before, after = json.loads((cases.folder / "readers.json").read_text()), await answers_to_readers(cases)
    for reader in ("voter", "organiser"):
        assert after[reader] == before[reader]
    for outsider in ("visitor", "stranger"):
        answered = {name for name, status in after[outsider]["statuses"].items() if status == 200}
        assert answered <= {"export", "list"} and not after[outsider]["titles"]
    await cases.town.organiser.change_audience(unb64(cases["listed counted"].id), "listed")
    assert (await answers_to_readers(cases))["visitor"]["titles"] == ["listed counted"]

    for audience in AUDIENCES:
        await cases[f"{audience} draft"].open()
        for stage in ("open", "draft"):
            assert winners(await cases[f"{audience} {stage}"].count({"Ada": 5, "Bo": 2})) == [["Ada"]]
        vote = cases[f"{audience} meeting vote"]
        await cases.committee.ask("POST", f"/meetings/{vote.meeting}/end", {})
        assert winners(await vote.results()) == [["Bo"]]
