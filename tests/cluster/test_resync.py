"""A node with a damaged log names `ballot node resync`, which repairs it unless that would lose something."""

import asyncio
import itertools

import pytest

from ballot.node.resync.emptying import order_emptying, resync_lock
from tests.support.api.stored import private_parts, query
from tests.support.ledgers import (
    answers,
    ballot_at,
    checkpoint_covers,
    leader_of,
    logs_agree,
    refused,
    registration,
    running,
    status,
    submitted,
    wipe,
)
from tests.support.remedies import last_words
from tests.support.tampering import tamper
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.extended]

NUMBERS = itertools.count()


@pytest.fixture(scope="module")
def cluster():
    with running(3) as cluster:
        yield cluster


async def register(node, count=1):
    indexes = [(await submitted(node, registration(next(NUMBERS)))).index for _ in range(count)]
    await checkpoint_covers(node, indexes[-1])
    return indexes


async def resync(node, *options):
    exit_code, output = await ballot_at(node, "node", "resync", *options)
    assert exit_code == 0, output
    return output


async def check_rejoined(cluster, node):
    async def is_sound():
        return not (await status(node)).alerts

    await answers(node)
    await until(is_sound)
    [index] = await register(node)
    await logs_agree(cluster.nodes)
    parts = [{at: part for at, part in private_parts(member).items() if at <= index} for member in cluster.nodes]
    assert parts[0] == parts[1] == parts[2]


async def test_a_leader_with_a_gap_names_it_and_lets_another_node_serve_the_follower(cluster):
    damaged, sound, lagging = cluster.nodes
    await register(lagging)
    lagging.kill_ledger()
    gap = (await register(damaged, 7))[3]
    await register(damaged)
    for node in (damaged, sound):
        node.kill_ledger()  # Now they read old entries from their disks.
    damaged.start_ledger()
    await answers(damaged)
    tamper(damaged, f"delete from ledger_entry where index = {gap}")
    lagging.start_ledger()

    async def names_gap():
        return f"entry {gap} " in (await status(damaged)).damage

    await until(names_gap)
    assert "`ballot node resync`" in (await status(damaged)).damage
    assert f"node {sound.number} does not answer" in await refused(damaged, "resync")
    sound.start_ledger()
    await register(lagging)
    with resync_lock(sound.settings.state):
        assert "one node at a time" in await refused(damaged, "resync")
    assert "votes again" in await resync(damaged)
    await check_rejoined(cluster, damaged)


async def test_a_node_that_cannot_start_is_emptied_but_never_silently_as_a_witness(cluster, monkeypatch):
    node = cluster.nodes[1]
    monkeypatch.setitem(node.environment, "BALLOT_MIGRATE", "0")
    await register(node)
    await until(lambda: query(node, "select 1 from ledger_checkpoint"))
    node.kill_ledger()
    tamper(node, "update ledger_entry set public = 'rot' where index = (select max(index) from ledger_entry)")
    assert "`ballot node resync`" in await last_words(node)

    [(size, note)] = query(node, "select size, note from ledger_checkpoint order by size desc limit 1")
    other_branch = note.replace(note.split(b"\n")[2], b"A" * 43 + b"=")
    query(node, "update ledger_checkpoint set note = %s where size = %s", other_branch, size)
    assert "is not part of the log" in await refused(node, "resync")
    assert "Start it" in await resync(node, "--discard-evidence")
    node.start_ledger()
    await check_rejoined(cluster, node)


async def test_the_next_start_finishes_an_interrupted_resync(cluster):
    node = await leader_of(cluster)
    await register(node)
    node.kill_ledger()
    order_emptying(node.settings.state)
    await asyncio.to_thread(wipe, node)
    node.start_ledger()
    await check_rejoined(cluster, node)


async def test_a_changed_tile_names_the_rebuild(cluster):
    node = cluster.nodes[0]
    await register(node, 260)
    await until(lambda: query(node, "select 1 from ledger_checkpoint, ledger_applied where size between 257 and index"))
    node.kill_ledger()
    tamper(node, "update ledger_tile set hashes = set_byte(hashes, 0, get_byte(hashes, 0) # 1)")
    assert "`ballot node rebuild`" in await last_words(node)
    assert (await ballot_at(node, "node", "rebuild"))[0] == 0
    node.start_ledger()
    await check_rejoined(cluster, node)


async def test_no_node_is_emptied_while_another_has_damage_that_only_a_scrub_finds(cluster):
    node, peer, _ = cluster.nodes
    gap = (await register(peer, 7))[3]
    tamper(peer, f"delete from ledger_entry where index = {gap}")
    assert f"node {peer.number}, which says" in await refused(node, "resync")
    peer.kill_ledger()
    await resync(peer)
    peer.start_ledger()
    await check_rejoined(cluster, peer)
