"""One node of three loses its disk, or gets an older one. No ballot is lost, and the node heals by itself."""

import asyncio

import msgspec
import pytest

from ballot.ledger.format.base64url import b64
from ballot.node.resync.emptying import empty_if_ordered, order_emptying
from tests.support.api.stored import private_parts, query
from tests.support.forks import leader_first, restore_snapshot, take_snapshot, with_volumes_offline
from tests.support.ledgers import answers, ballot_at, empty_volumes, logs_agree, refused, rejoins_when_emptied, scrub
from tests.support.tampering import tamper
from tests.support.town import FAILOVER, FRUIT, running_town
from tests.support.waiting import until

pytestmark = pytest.mark.cluster

DRAFT = {"title": "First version", "questions": [msgspec.to_builtins(FRUIT)]}


@pytest.fixture(scope="module")
def trio():
    yield from running_town(**FAILOVER)


async def until_it_says(town, node, route, words):
    async def says():
        return words.encode() in (await town.ask("GET", f"/api/_diag/{route}", node=node.number - 1)).body

    await until(says)


async def until_all_are_sound(town):
    for node in town.cluster.nodes:
        await until_it_says(town, node, "monitor", '"ready"')
    await logs_agree(town.cluster.nodes)
    assert await town.agrees()


@pytest.mark.extended
async def test_ballots_survive_when_one_of_their_two_copies_is_emptied_while_the_other_is_offline(trio):
    admin = await trio.admin()
    voters = [await trio.voter() for _ in range(3)]
    election = await trio.opened(voters)
    for voter in voters:
        await trio.ready_to_cast(voter, election, (1,))
    leader, emptied, lagging = await leader_first(trio)
    lagging.kill_ledger()
    for voter in voters:
        await voter.accept(election, (await trio.cast(voter, election)).json())
    leader.kill_ledger()
    await asyncio.to_thread(empty_volumes, emptied)
    for node in (lagging, emptied):
        node.start_ledger()

    await until_it_says(trio, emptied, "ready", f"waits for an answer from node {leader.number}")
    await until_it_says(trio, lagging, "health", "precandidate")
    assert (await trio.status(emptied.number)).term == 0
    answer = await trio.ask("GET", "/api/_diag/cluster", admin, node=emptied.number - 1)
    assert answer.status == 503, "its empty tables do not show that she is no admin"

    async def names_both():
        cluster = await trio.ask("GET", "/api/_diag/cluster", admin, node=lagging.number - 1)
        return cluster.json.get("faults") == {str(leader.number): "away", str(emptied.number): "rejoining"}

    await until(names_both)

    leader.start_ledger()
    await until_all_are_sound(trio)
    assert await trio.cast_count(election.id) == len(voters)
    leader.kill_ledger()  # Now the count needs the vote and the trustee key of the emptied node.
    await trio.counted(election.id)
    leader.start_ledger()
    await until_all_are_sound(trio)
    await trio.attested(election.id)
    assert (await trio.audit()).passed

    await rejoins_when_emptied(trio.cluster, lagging)  # By now, the ballots' private parts are erased.
    await until_all_are_sound(trio)


@pytest.mark.parametrize("scheme", ["blind", "open"])
async def test_the_count_finishes_although_ballots_are_damaged_on_the_leader(trio, scheme):
    voters = [await trio.voter() for _ in range(6)]
    election = await trio.open_for([voter.account.email for voter in voters], scheme=scheme)
    casts = [await trio.vote(voter, await voter.fetch_election(election)) for voter in voters]
    await trio.all_applied()
    leader, *_ = await leader_first(trio)
    # The node's own sample reads the first and the last two.
    damage = f"""
        alter table ledger_private disable trigger user;
        update ledger_private set sealed = 'rotten' where index = {casts[2]};
        delete from ledger_private where index = {casts[3]};
        alter table ledger_private enable trigger user"""
    query(leader, damage)
    await trio.counted(election)
    await trio.attested(election)
    assert await trio.cast_count(election) == len(voters)
    assert (await trio.audit()).passed


@pytest.mark.parametrize("damage", ["delete from ledger_private", "update ledger_private set sealed = 'rotten'"])
async def test_a_damaged_roll_is_repaired_when_a_page_reads_it(trio, damage):
    election = await trio.open_for(["ann@example.org", "bob@example.org"])
    node = trio.cluster.nodes[0]
    [(index,)] = query(node, "select max(index) from ledger_entry where kind = 'VotersAdded'")
    part = private_parts(node)[index]
    assert tamper(node, f"{damage} where index = {index}")
    roll = await trio.ask("GET", f"/api/elections/{b64(election)}/roll", trio.organiser_account)
    assert b"ann@example.org" in roll.body
    assert private_parts(node)[index] == part


async def test_an_erasure_takes_a_part_that_only_the_other_nodes_still_have(trio):
    admin = await trio.admin()
    account = await trio.account(password=True)
    await trio.all_applied()
    [person] = (await trio.ask("POST", "/api/users/search", admin, {"email": account.email})).json["people"]
    node, *peers = trio.cluster.nodes
    await trio.cluster.grant(account.email, "organiser")
    await trio.caught_up()
    assert (await trio.ask("POST", "/api/elections", account, DRAFT)).status == 201
    await trio.all_applied()
    [(index,)] = query(node, "select max(index) from ledger_entry where kind = 'ElectionDrafted'")
    [(election,)] = query(node, "select election from elections where drafted_at = %s", index)
    path = f"/api/elections/{b64(election)}"
    assert (await trio.ask("PATCH", path, account, {"title": "Second version"})).status == 200
    assert (await trio.ask("POST", f"{path}/cancel", account, {})).status == 200
    assert tamper(node, f"delete from ledger_private where index = {index}")
    assert (await trio.ask("POST", f"/api/users/{person['id']}/erase", admin, {})).status == 204
    await trio.all_applied()
    assert not any(index in private_parts(peer) for peer in peers)


async def test_tables_that_are_being_emptied_do_not_deny_an_election(trio):
    election = await trio.open_for(["ann@example.org", "bob@example.org"])
    node = trio.cluster.nodes[0]
    path = f"/api/elections/{b64(election)}"
    node.kill_ledger()

    async def status():
        return (await trio.ask("GET", path, trio.organiser_account)).status

    assert await status() == 200
    order_emptying(node.settings.state)
    await asyncio.to_thread(empty_if_ordered, node.settings)
    try:
        assert await status() == 503
    finally:
        node.start_ledger()
    await until_all_are_sound(trio)
    assert await status() == 200


async def test_a_follower_that_is_rolled_back_under_a_running_leader_catches_up(trio):
    _, follower, _ = await leader_first(trio)
    await asyncio.to_thread(with_volumes_offline, follower, take_snapshot)
    await until_all_are_sound(trio)
    await trio.account(password=True)
    log = await logs_agree(trio.cluster.nodes)
    await asyncio.to_thread(with_volumes_offline, follower, restore_snapshot)
    await answers(follower)
    assert (await logs_agree(trio.cluster.nodes))[: len(log)] == log
    await until_all_are_sound(trio)


async def test_every_monitor_fails_while_one_node_has_damaged_tables(trio):
    leader, follower, _ = await leader_first(trio)
    follower.kill_ledger()
    query(follower, "delete from roles")
    follower.start_ledger()
    await until_it_says(trio, leader, "monitor", f"node {follower.number} reports damaged data")
    await rejoins_when_emptied(trio.cluster, follower)
    await until_all_are_sound(trio)


@pytest.mark.extended
async def test_a_leader_that_has_lost_the_row_of_a_ballot_publishes_no_board(trio):
    voters = [await trio.voter() for _ in range(5)]
    election = await trio.opened(voters)
    casts = [await trio.vote(voter, election) for voter in voters]
    await trio.all_applied()
    leader, *_ = await leader_first(trio)
    assert tamper(leader, f"delete from casts where cast_at = {casts[2]}")
    await trio.counted(election.id)
    assert "casts" in (await trio.status(leader.number)).damage
    assert (await ballot_at(leader, "node", "rebuild"))[0] == 0
    assert (await trio.status(leader.number)).leader
    await until_all_are_sound(trio)
    assert (await trio.audit()).passed


@pytest.mark.extended
async def test_the_wrong_remedy_hides_no_damage(trio):
    await trio.open_for(["ann@example.org", "bob@example.org"])
    await trio.all_applied()
    _, node, _ = await leader_first(trio)
    node.kill_ledger()
    assert tamper(node, "delete from ledger_private where index = (select max(address_at) from roll_tags)")
    assert "so that it fetches" in await refused(node, "rebuild")
    node.start_ledger()
    await answers(node)
    assert tamper(
        node, "update ledger_checkpoint set note = 'rot' where size = (select min(size) from ledger_checkpoint)"
    )
    assert (await scrub(node))["findings"]
    assert "ballot node resync" in await refused(node, "rebuild")
    await rejoins_when_emptied(trio.cluster, node)
    await until_all_are_sound(trio)


@pytest.mark.extended
async def test_a_part_that_a_damaged_leader_could_not_send_does_not_pass_for_erased(trio):
    leader, absent, lagging = await leader_first(trio)
    lagging.kill_ledger()
    await trio.open_for(["ann@example.org", "bob@example.org"])
    size = len(await logs_agree([leader, absent]))
    await until(lambda: query(leader, "select max(size) from ledger_checkpoint")[0][0] >= size)
    for node in (leader, absent):
        node.kill_ledger()
    [(index,)] = query(leader, "select max(address_at) from roll_tags")
    assert tamper(leader, f"delete from ledger_private where index = {index}")
    for node in (leader, lagging):
        node.start_ledger()
    await until(lambda: query(lagging, "select index from ledger_applied")[0][0] > index)
    absent.start_ledger()
    await until(lambda: index in private_parts(leader))
    await until_all_are_sound(trio)
    [finding] = (await scrub(lagging))["findings"]
    assert f"entry {index}." in finding and "ballot node resync" in finding
    await rejoins_when_emptied(trio.cluster, lagging)
    assert (await scrub(lagging))["findings"] == []
