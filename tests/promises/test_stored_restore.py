"""The elections that `stored_restore.py` took through a restore go on after an upgrade, and lose no ballot."""

import pytest
from click.testing import CliRunner

from ballot.cli import main
from ballot.ledger.format.base64url import unb64
from tests.promises.archives import FORMATS_WITH_CASES, archive_name
from tests.promises.cases import VOTERS, stored_cases
from tests.promises.stored_restore import accept_recoveries, device_of
from tests.support.drafting import winners
from tests.support.pausing import first_round
from tests.support.town import refusal

pytestmark = [pytest.mark.cluster, pytest.mark.extended]


@pytest.fixture(scope="module", params=FORMATS_WITH_CASES, ids=archive_name)
def cases(request):
    with stored_cases(request.param, "restore") as cases:
        accept_recoveries(cases)
        yield cases


@pytest.mark.parametrize("title", ["resumed", "paused"])
async def test_the_lost_ballot_is_sent_again_and_every_voter_counts_once(cases, title):
    election = unb64(cases[title].id)
    early, holder, late = [await device_of(cases, name) for name in VOTERS]
    if title == "paused":
        await cases.town.organiser.resume(election)
        await late.vote(election, 2)
    assert [await device.is_recorded(election) for device in (early, holder, late)] == [True, False, True]
    assert await refusal(early.another().vote(election, 0))
    await holder.vote(election, 2)
    await cases.town.counted(election)
    results = await cases[title].results()
    assert (first_round(results), winners(results)) == ([0, 1, 2], [["Cherry"]])


def test_the_export_with_a_recovery_passes(cases):
    audit = CliRunner().invoke(main, ["replay", "audit", str(cases.folder / "export"), "--workers", "1"])
    assert audit.exit_code == 0, audit.output
