"""A cluster from before the last release is upgraded during an election, by stopping all its nodes."""

import asyncio

import pytest

from tests.promises.upgrading import earlier_cluster, earlier_users, finish_open_election, record_something
from tests.support.ledgers import check_scrubs_clean
from tests.support.releases import RELEASE_0_5, RELEASE_0_7, RELEASE_0_8, unpack
from tests.support.shortcuts import shortcuts
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.extended]


@pytest.fixture
def cluster(request, tmp_path):
    """One of its elections is counted, and another is open and has a ballot."""
    release = shortcuts() | unpack(request.param, tmp_path)
    with earlier_cluster(release) as cluster:
        with earlier_users(cluster, release) as users:
            for task in ("begin", "elect"):
                asyncio.run(users(task, *cluster.nodes))
        yield cluster


def upgrade_stopped(cluster, nodes):
    """Stops all nodes of the cluster, and starts these with today's code."""
    for node in cluster.nodes:
        node.stop()
    for node in nodes:
        node.upgrade()


async def until_ready(nodes):
    await until(lambda: all(node.is_ready() for node in nodes))


async def until_recording(node):
    async def is_recorded():
        return not (await record_something(node)).refusal

    await until(is_recorded)


async def until_refusing(node, outdated):
    async def is_refused():
        answer = await record_something(node)
        return answer.refusal == "UpgradeNeeded" and answer.detail.endswith(f"upgraded or stopped {outdated}")

    await until(is_refused)


@pytest.mark.parametrize("cluster", [RELEASE_0_5, RELEASE_0_8], indirect=True)
def test_the_election_goes_on(cluster):
    async def scene():
        await until_ready(cluster.nodes)
        await finish_open_election(cluster, cluster.nodes)
        await check_scrubs_clean(cluster.nodes)

    upgrade_stopped(cluster, cluster.nodes)
    asyncio.run(scene())


@pytest.mark.parametrize("cluster", [RELEASE_0_7], indirect=True)
def test_a_node_that_stays_dead_blocks_nothing_and_is_named_if_it_returns_outdated(cluster):
    *upgraded, dead = cluster.nodes

    async def scene():
        await until_ready(upgraded)
        await finish_open_election(cluster, upgraded)

        dead.start()
        await until_refusing(upgraded[0], "node 3")
        await asyncio.to_thread(dead.stop)
        await until_recording(upgraded[0])

        await asyncio.to_thread(dead.upgrade)
        await until_ready(cluster.nodes)
        await until_recording(dead)
        await check_scrubs_clean(cluster.nodes)

    upgrade_stopped(cluster, upgraded)
    asyncio.run(scene())


@pytest.mark.parametrize("cluster", [RELEASE_0_8], indirect=True)
def test_an_upgrade_node_by_node_pauses_the_election_and_loses_nothing(cluster):
    """Three hosts go this way, because `ballot host upgrade` waits until its node is ready."""
    first, second, third = cluster.nodes

    async def scene():
        for node, outdated in ((third, "nodes 1, 2"), (second, "node 1")):
            await asyncio.to_thread(node.upgrade)
            await until_ready([node])
            await until_refusing(node, outdated)
        await asyncio.to_thread(first.upgrade)
        await until_ready(cluster.nodes)
        await until_recording(first)
        await finish_open_election(cluster, cluster.nodes)
        await check_scrubs_clean(cluster.nodes)

    asyncio.run(scene())
