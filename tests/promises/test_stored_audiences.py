"""An upgrade closes the elections of `stored_audiences.py` to all but their own people, who can finish them."""

import json
from functools import partial

import pytest

from ballot.ledger.format.base64url import unb64
from tests.promises.archives import FORMATS_WITH_CASES, archive_name
from tests.promises.cases import stored_cases
from tests.promises.stored_audiences import AUDIENCES, CHAIR, SERVERS, answers_to_readers
from tests.support.auditing import audited
from tests.support.drafting import winners
from tests.support.extracts import download_extract
from tests.support.waiting import until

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
    await cases.town.settled()
    for audience in AUDIENCES:
        assert not await have_labels_begun(cases.town), "a member's page may be older than the upgrade"
        vote = cases[f"{audience} meeting vote"]
        await cases.committee.ask("POST", f"/meetings/{vote.meeting}/end", {})
        assert winners(await vote.results()) == [["Bo"]]
    await until(partial(have_labels_begun, cases.town))


async def have_labels_begun(town):
    answer = await town.ask("GET", "/api/ledger/events?kind=LabelsBegan", town.organiser_account)
    return bool(answer.json["events"])


@pytest.mark.parametrize("server", ["members"])
async def test_earlier_elections_are_withheld_too_and_later_ones_are_proven_complete(cases):
    town, admin = cases.town, await cases.account("admin")
    await town.cluster.grant(admin.email, "admin")
    await admin.sign_in()
    reader, earlier = await cases.account("holder"), cases["default open"]
    foreign = unb64(cases["default counted"].id)
    await earlier.count({"Ada": 5, "Bo": 2})
    await admin.api.ask("POST", "/api/ledger/labels")
    later = await cases.committee.opened(contests=[CHAIR])
    await later.count({"Ada": 5, "Bo": 2})

    verdicts = []
    for account, vote in ((reader, earlier), (admin, earlier), (reader, later)):
        export = await download_extract(town, account, vote.id)
        report = audited(export, election=unb64(vote.id))
        verdicts.append((report.findings, report.passed, foreign in export))
    assert verdicts == [([], False, False), ([], True, True), ([], True, False)]
