"""An upgrade closes the elections of `stored_audiences.py` to all but their own people, who can finish them."""

import asyncio
import json
from functools import partial
from unittest.mock import patch
from urllib.request import build_opener

import pytest

from ballot.ledger.format.base64url import unb64
from ballot.replay.audit.run import audit
from ballot.replay.export.download import download
from ballot.replay.export.source import open_source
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
    requests = [(reader, earlier, 1), (admin, earlier, 0), (admin, earlier, 1), (reader, later, 0), (admin, later, 1)]
    for account, vote, widen in requests:
        export = await download_extract(town, account, f"{vote.id}&widen={widen}")
        report = audited(export, election=unb64(vote.id))
        verdicts.append((report.findings, report.passed, foreign in export))
    assert verdicts == [([], False, False), ([], False, False), ([], True, True), ([], True, False), ([], True, False)]


@pytest.mark.parametrize("server", ["members"])
async def test_the_exported_file_of_an_earlier_election_has_no_other_and_its_audit_asks_for_more(cases, tmp_path):
    admin, file = await cases.account("admin"), tmp_path / "election.ballots"
    await cases.town.cluster.grant(admin.email, "admin")
    await admin.sign_in()
    url, election = cases.town.cluster.nodes[0].url, unb64(cases["default counted"].id)
    await download_extract(cases.town, admin)  # It waits for a checkpoint.
    opener = build_opener()
    opener.addheaders = [("Authorization", f"Bearer {admin.api.bearer}")]
    with patch("urllib.request._opener", opener):
        await asyncio.to_thread(download, url, file, election=election)
        report = await asyncio.to_thread(audit, open_source(url, election=election), election=election, workers=1)
    assert [vote.election for vote in audited(file.read_bytes()).elections] == [election.hex()]
    assert report.passed
