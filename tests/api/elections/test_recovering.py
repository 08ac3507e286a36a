"""`ballot node recover` settles every election before the node takes a vote, even if the command is interrupted."""

from contextlib import closing
from dataclasses import replace
from unittest.mock import patch

import pytest

from ballot.ledger.client import LedgerClient
from ballot.ledger.errors import Unavailable
from ballot.ledger.format.base64url import b64, unb64
from ballot.ledger.members.survivor import Survivor
from ballot.voting.election.ordering import AFTER_RECOVERY_US
from tests.support.coded import Coded, in_days
from tests.support.in_process import InProcessCluster
from tests.support.ledgers import ballot_at
from tests.support.meetings import MOTION
from tests.support.mix_town import open_mixnet
from tests.support.pausing import device, first_round, mail_to, open_with
from tests.support.restoring import accept_recovery, back_up_town, interruption_after, restored
from tests.support.town import refusal, running_town

pytestmark = pytest.mark.cluster

RECOVER = ("node", "recover", "--restored")


@pytest.fixture
def town():
    """A recovery affects every open election, so each test has a node of its own."""
    yield from running_town(InProcessCluster, nodes=1)


async def recover(town, backup=None, *options):
    async with restored(town, backup) as node:
        status, output = await ballot_at(node, *RECOVER, *options, typed="1\n")
    assert status == 0, output
    await accept_recovery(town)
    return output


async def open_in_meeting(committee):
    vote = await committee.add_vote(await committee.meeting(), questions=[MOTION], title="Roof")
    await vote.open()
    return unb64(vote.id)


async def fates_of(town, *elections):
    return [(await town.organiser.election(election))["after_restore"] for election in elections]


async def test_a_member_whose_credential_was_lost_is_counted_once(town):
    election, (cheat, abandoning) = await open_with(town, 2)
    backup = await back_up_town(town)
    await cheat.vote(election, 0)
    await recover(town, backup)
    assert await refusal(cheat.another().vote(election, 0)) == "ElectionPaused"

    await town.organiser.resume(election)
    await cheat.another().vote(election, 0)
    assert await refusal(cheat.vote(election, 0)) == "AlreadyIssued"
    await abandoning.vote(election, 1)
    await town.counted(election)
    results = await town.organiser.results(election)
    assert (first_round(results), results["poll"]["allowed_double_votes"]) == ([1, 1, 0], False)
    assert (await town.audit()).passed


@pytest.mark.extended
@pytest.mark.parametrize(("options", "fate"), [(["--pause"], "paused"), (["--cancel"], "cancelled")])
async def test_it_names_the_fate_of_each_election_before_it_asks(town, committee, options, fate):
    address = (await device(town)).account.email
    pausable = [
        await town.open_for([address]),
        await town.open_for([address], scheme="open"),
        (await open_mixnet(town, [address], n=1, title="Mixed"))[0],
    ]
    being_counted, _ = await open_mixnet(town, [address], n=1, title="Being counted")
    await town.organiser.close(being_counted)
    unpausable = [(await Coded.opened(town)).id, await open_in_meeting(committee), being_counted]
    await town.open_for([address], title="Later", opens_at=in_days(1).isoformat())
    forecast, _, report = (await recover(town, None, *options)).partition("Type 1 to recover")
    for election in (*pausable, *unpausable):
        view = await town.organiser.election(election)
        assert view["after_restore"] == (fate if election in pausable else "cancelled")
        assert f'"{view["title"]}" will be {view["after_restore"]}'.lower() in forecast.lower()
        assert f'"{view["title"]}" is {view["after_restore"]}' in report
    assert '"Later" will be a draft again' in forecast and "is a draft again" in report
    assert all(cause in forecast for cause in ("voting codes", "a meeting")) is (fate == "paused")
    assert (await town.audit()).passed


@pytest.mark.extended
async def test_the_operator_can_decline_and_then_choose_otherwise(town):
    election, _ = await open_with(town, 1, title="Board")
    async with restored(town) as node:
        status, output = await ballot_at(node, *RECOVER, "--cancel", typed="no\n")
        assert status == 1 and '"Board" will be CANCELLED' in output and "nothing was changed" in output
        status, output = await ballot_at(node, *RECOVER, "--yes")
        assert status == 0, output
    await accept_recovery(town)
    assert await fates_of(town, election) == ["paused"]


@pytest.mark.extended
@pytest.mark.parametrize("commands", [0, 2, 5, 8, 11])
async def test_the_node_finishes_an_interrupted_command_at_its_start(town, committee, commands):
    election, (voter, _) = await open_with(town, 2)
    in_epochs, (invited,) = await open_with(town, 1, epochs={"minutes": 10, "ballots": 20})
    await town.organiser_account.api.ask("POST", f"/api/elections/{b64(in_epochs)}/mail", {"kind": "invitation"})
    in_meeting = await open_in_meeting(committee)
    async with restored(town) as node:
        with interruption_after(commands):
            status, output = await ballot_at(node, *RECOVER, "--yes")
        assert status == 1 and "recovered, entry" in output, output
    await accept_recovery(town)
    assert await refusal(voter.vote(election, 0)) == "ElectionPaused"
    assert await fates_of(town, election, in_epochs, in_meeting) == ["paused", "cancelled", "cancelled"]
    drafts = [draft async for draft in town.organiser.elections("draft")]
    [repeat] = [draft for draft in drafts if draft["id"] != (await town.organiser.election(in_meeting))["meeting"]]
    assert (repeat["after_restore"], repeat["roll_size"]) == ("repeat", 1)
    await mail_to(town, invited.account.email, "cancellation")
    await town.settled()
    assert len(town.letters(kind="restored")) == 3
    assert len(town.letters(to=invited.account.email, kind="cancellation")) == 1
    assert (await town.audit()).passed


@pytest.mark.extended
async def test_the_command_finishes_what_was_confirmed_if_it_is_run_again(town):
    election, _ = await open_with(town, 1, title="Board")
    async with restored(town) as node:
        with interruption_after(0):
            await ballot_at(node, *RECOVER, "--yes", "--cancel")
        status, output = await ballot_at(node, *RECOVER, "--yes")
    assert status == 0 and "was interrupted" in output and '"Board" is cancelled' in output
    await accept_recovery(town)
    assert town.recoveries[0].hex() in output
    assert len((await town.audit()).recoveries) == 1
    assert await fates_of(town, election) == ["cancelled"]


@pytest.mark.extended
async def test_an_interruption_before_the_recovery_is_recorded_settles_nothing(town):
    election, (voter, _) = await open_with(town, 2)
    async with restored(town) as node:
        with patch.object(Survivor, "go_on", side_effect=KeyboardInterrupt):
            assert (await ballot_at(node, *RECOVER, "--yes", "--cancel"))[0] == 1
    await voter.vote(election, 0)
    assert await fates_of(town, election) == [None]


@pytest.mark.extended
async def test_an_election_with_codes_is_cancelled_even_if_the_node_starts_hours_later(town):
    coded = await Coded.opened(town)
    async with restored(town) as node:
        with interruption_after(0):
            await ballot_at(node, *RECOVER, "--yes")
        node.settings = replace(node.settings, clock_offset_us=2 * AFTER_RECOVERY_US)
    await accept_recovery(town)
    assert await fates_of(town, coded.id) == ["cancelled"]
    times = {entry.kind: entry.time_us for entry in await town.entries()}
    assert times["ElectionCancelled"] > times["ClusterRecovered"] + AFTER_RECOVERY_US
    assert (await town.audit()).passed


@pytest.mark.extended
async def test_no_http_worker_reaches_the_ledger_while_elections_are_settled(town):
    await open_with(town, 1)
    submit, attempts = LedgerClient.submit, []

    async def submit_beside_a_worker(*arguments, **options):
        with closing(LedgerClient(town.cluster.nodes[0].settings.socket)) as worker, pytest.raises(Unavailable):
            attempts.append(worker)
            await worker.status()
        return await submit(*arguments, **options)

    async with restored(town) as node:
        with patch.object(LedgerClient, "submit", submit_beside_a_worker):
            status, output = await ballot_at(node, *RECOVER, "--yes")
    assert status == 0 and attempts, output
