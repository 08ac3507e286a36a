"""A leader decides by its own tables. If a wrong row makes it break a rule, that does not stay unnoticed."""

import asyncio

import pytest

from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from tests.support.forks import leader_first
from tests.support.ledgers import answers, ballot_at
from tests.support.tampering import tamper
from tests.support.town import running_town
from tests.support.waiting import until
from tests.world.keys import quick_ballot_key

pytestmark = [pytest.mark.cluster, pytest.mark.extended]


@pytest.fixture(scope="module")
def trio():
    yield from running_town()


async def empty_the_caches(town):
    await town.all_applied()
    for node in reversed(await leader_first(town)):
        node.kill_ledger()
        node.start_ledger()
        await answers(node)
    await asyncio.to_thread(town.cluster.wait_ready)


async def check_alarm_and_rebuild(town, node, table):
    async def is_damaged():
        return table in (await town.status(node.number)).damage

    await until(is_damaged)
    assert (await ballot_at(node, "node", "rebuild"))[0] == 0
    await asyncio.to_thread(town.cluster.wait_ready)


async def test_a_leader_that_gives_a_second_credential_stops_serving_and_the_result_warns(trio):
    voters = [await trio.voter() for _ in range(5)]
    election = await trio.opened(voters)
    sound_election = await trio.opened(voters)
    for voter in voters:
        await voter.ask_credential(election)  # Unfinished votes hide a surplus ballot in the totals.
    wallet = MemoryStore()
    second_device = Voter(voters[2].account, trio.log(0, wallet), wallet, quick_ballot_key)
    await second_device.fetch_election(election.id)
    await empty_the_caches(trio)
    leader, *_ = await leader_first(trio)
    third_entry = "select at from credentials order by at offset 2 limit 1"  # The node's sample does not cover it.
    assert tamper(leader, f"delete from credentials where at = ({third_entry})")
    await second_device.ask_credential(election)
    await check_alarm_and_rebuild(trio, leader, "credentials")
    for vote in (election, sound_election):
        await trio.counted(vote.id)
        assert (await trio.attested(vote.id))["poll"]["broke_rule"] == (vote is election)
    assert not (await trio.audit()).passed


async def test_voting_goes_on_after_a_leader_has_closed_by_a_wrong_deadline(trio):
    voter = await trio.voter()
    election = await trio.opened([voter])
    await empty_the_caches(trio)
    leader, *_ = await leader_first(trio)
    assert tamper(leader, f"update elections set closes_us = opens_us + 1 where election = '\\x{election.id.hex()}'")
    await check_alarm_and_rebuild(trio, leader, "elections")
    await trio.vote(voter, election)
    await trio.counted(election.id)
    assert (await trio.attested(election.id))["tally"]["ballots"]["valid"] == 1
