"""An election goes on after a cluster has really lost two of its three nodes."""

import pytest

from ballot.ledger.format.base64url import b64
from tests.support.ledgers import ballot_at, operate, take_away
from tests.support.pausing import device, first_round, open_with
from tests.support.restoring import accept_recovery, interruption_after
from tests.support.town import FAILOVER, PATIENCE_S, refusal, running_town
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.extended]


@pytest.fixture
def town():
    yield from running_town(**FAILOVER)


async def test_the_survivor_pauses_and_counts_with_the_key_of_a_lost_node(town):
    kept, lost = await device(town), await device(town)
    election = await town.open_for([kept.account.email, lost.account.email], title="Board")
    await kept.vote(election, 0)
    await town.all_applied()
    survivor, *others = town.cluster.nodes
    survivor.kill_ledger()
    await town.leader()
    await lost.vote(election, 1)
    for node in others:
        node.kill()
        take_away(town.cluster, node)
    output = await operate(survivor, "recover", "--yes")
    assert output.index('"Board" will be paused') < output.index("recovered, entry")
    assert '"Board" is paused' in output
    town.recoveries.append(bytes.fromhex(output.partition("by which voters accept it: ")[2].split()[0]))
    town.organiser_account.api.index = 0
    survivor.start_ledger()
    await until(survivor.is_ready)
    await until(lambda: town.letters(kind="restored"))

    assert (await town.organiser.resume(election))["pause"]["needs_lost_key"]
    assert not await lost.is_recorded(election)
    await lost.vote(election, 2)
    assert await refusal(kept.another().vote(election, 1)) == "AlreadyIssued"
    await town.organiser.close(election)
    await town.organiser.wait_for(election, ["published"], PATIENCE_S)
    await town.settled()
    key_file = others[0].settings.secret_file("rsa_private")
    status, output = await ballot_at(survivor, "operator", "release", b64(election), str(key_file))
    assert status == 0, output
    await town.organiser.wait_for(election, ["tallied"], PATIENCE_S)
    results = await town.organiser.results(election)
    assert first_round(results) == [1, 1, 0]
    assert (await town.audit()).passed


async def test_a_survivor_whose_command_was_interrupted_takes_no_vote_while_it_starts(town):
    election, (voter, _) = await open_with(town, 2)
    await town.all_applied()
    survivor, *others = town.cluster.nodes
    survivor.kill_ledger()
    for node in others:
        node.kill()
        take_away(town.cluster, node)
    with interruption_after(0):
        status, output = await ballot_at(survivor, "node", "recover", "--yes")
    assert status == 1 and "recovered, entry" in output, output
    await accept_recovery(town)
    survivor.start_ledger()
    assert await refusal(voter.vote(election, 0)) == "ElectionPaused"
    assert "finished an interrupted recovery" in survivor.log.read_text()
    assert (await town.audit()).passed
