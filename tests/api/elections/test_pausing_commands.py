"""The operator's, the organiser's and a voter's commands around a recovery."""

import psycopg
import pytest

from ballot.ledger.format.base64url import b64
from tests.support.coded import in_days
from tests.support.in_process import InProcessCluster
from tests.support.ledgers import operate
from tests.support.minutes import minutes_text
from tests.support.pausing import device
from tests.support.restoring import accept_recovery, back_up_town, restore_town, restore_without_settling, restored
from tests.support.shell import QuickShell
from tests.support.town import refusal, running_town

pytestmark = [pytest.mark.cluster, pytest.mark.extended]


@pytest.fixture
def town():
    yield from running_town(InProcessCluster, nodes=1)


async def recover_by_command(town, backup, *, damage):
    async with restored(town, backup) as node:
        with psycopg.connect(node.settings.dsn) as connection:
            connection.execute(damage)
        output = await operate(node, "recover", "--restored", "--yes")
    await accept_recovery(town)
    return output


async def test_a_recovery_from_a_dump_rebuilds_the_tables_and_pauses(town):
    kept, lost = await device(town), await device(town)
    election = await town.open_for([kept.account.email, lost.account.email], title="Board")
    await kept.vote(election, 0)
    backup = await back_up_town(town)
    await lost.vote(election, 1)
    output = await recover_by_command(town, backup, damage="delete from credentials")
    assert '"Board" is paused' in output and "WARNING" not in output
    await town.organiser.resume(election)
    assert await refusal(kept.another().vote(election, 1)) == "AlreadyIssued"
    await lost.vote(election, 1)
    await town.counted(election)
    assert not (await town.organiser.results(election))["poll"]["allowed_double_votes"]
    assert (await town.audit()).passed


async def test_a_result_warns_of_double_votes_after_an_earlier_releases_recovery(town):
    cheat, abandoning = await device(town), await device(town)
    election = await town.open_for([cheat.account.email, abandoning.account.email])
    backup = await back_up_town(town)
    await cheat.vote(election, 0)
    await restore_without_settling(town, backup)
    assert await refusal(cheat.vote(election, 0)) == "BallotLost"

    await abandoning.seal(election, 1)
    second_wallet = cheat.another()
    await second_wallet.seal(election, 0)
    voter = cheat.voter()
    await voter.cast(await voter.fetch_election(election), 0)
    await second_wallet.vote(election, 0)
    await town.counted(election)
    assert (await town.organiser.results(election))["poll"]["allowed_double_votes"]
    assert "could have voted twice" in " ".join((await minutes_text(town.organiser, election)).split())
    report = await town.audit()
    assert report.passed and report.elections[0].result.poll.allowed_double_votes


async def test_the_commands_call_a_lost_ballot_lost_and_cast_it_again_after_the_resumption(town, tmp_path):
    account = await town.account(password=True)
    await town.cluster.grant(account.email, "organiser")
    olga = QuickShell(town, tmp_path, account.email, "organiser", "--login", str(tmp_path / "login"))
    vera = QuickShell(town, tmp_path, "vera@example.org", "voter", "--wallet", str(tmp_path / "wallet"))
    await vera.json("register", *vera.introduction, "--genesis", town.cluster.genesis.hash.hex(), code=True)
    elections = [await town.open_for([vera.email], closes_at=in_days(9).isoformat()) for _ in range(2)]
    resumed, repeated = map(b64, elections)
    for name in (resumed, repeated):
        await town.organiser_account.api.ask(
            "POST", f"/api/elections/{name}/committee", {"email": olga.email, "seat": "organiser"}
        )
    await olga.json("corrections", resumed, *olga.introduction, code=True)
    backup = await back_up_town(town)
    await vera.json("cast", resumed, "--vote", "Banana", "--yes")
    await restore_town(town, backup)

    assert town.recoveries[0].hex() in (await vera.run("status", status=1))[1]
    output, _ = await vera.run("status", "--accept-recovery", town.recoveries[0].hex(), status=1)
    assert "lost in a restore" in output and "recorded" not in output
    assert "lost in a restore" in (await vera.run("elections"))[0]
    assert "tell the organiser" in (await vera.run("cast", resumed, "--yes", status=1))[1]
    assert "paused" in (await vera.run("cast", repeated, "--vote", "Apple", "--yes", status=1))[1]

    assert "together with its voter's login" in (await olga.run("resume", resumed, "--yes"))[1]
    assert (await olga.json("vote-again", repeated, "--yes"))["repeat"]
    _, notes = await vera.run("cast", resumed, "--yes")
    assert "your ballot was LOST" in notes and "together with your login" in notes
    assert "recorded already" in (await vera.run("cast", resumed, "--yes", status=1))[1]
    assert await town.cast_count(elections[0]) == 1
