"""A cluster with the last release's own code is upgraded node by node while people vote and organise."""

import asyncio
import json
import os
import subprocess
import sys
from contextlib import closing

import msgspec
import psycopg
import pytest

from ballot.ledger.cluster_version import OLDEST
from ballot.ledger.format.entry import parse_header
from ballot.ledger.format.newer import VERSION
from ballot.projections.jobs.duty import IDLE_S
from ballot.voting import commands as c
from ballot.voting.versions import Since
from tests.promises.upgrading import (
    earlier_cluster,
    earlier_users,
    finish_open_election,
    open_election,
    record_something,
    town_at,
)
from tests.support.auditing import audited
from tests.support.ledgers import ballot_at, check_scrubs_clean, leader_of, rejoins_when_emptied, status
from tests.support.releases import RELEASE, unpack
from tests.support.shortcuts import shortcuts
from tests.support.waiting import until

pytestmark = pytest.mark.cluster


@pytest.fixture(scope="module")
def release(tmp_path_factory):
    return shortcuts() | unpack(RELEASE, tmp_path_factory.mktemp("release"))


@pytest.fixture
def cluster(release):
    with earlier_cluster(release) as cluster:
        yield cluster


@pytest.fixture
def users(cluster, release):
    with earlier_users(cluster, release) as users:
        yield users


async def upgrade(cluster, node, users):
    """Meanwhile a whole election is held, by people who try that node first."""
    others = [other for other in cluster.nodes if other is not node]
    await asyncio.gather(asyncio.to_thread(node.upgrade), users("elect", node, *others))
    await asyncio.to_thread(cluster.wait_ready)
    assert (await status(node)).version == VERSION


def labelled_kinds(node):
    """Returns the kinds of the node's entries that have labels, or begin them."""
    with psycopg.connect(node.settings.dsn) as connection:
        headers = [parse_header(header) for [header] in connection.execute("select header from ledger_entry")]
    return {header.kind for header in headers if header.labels or header.kind == "LabelsBegan"}


async def lead_with(cluster, wanted):
    """Leaders hand over to the node that is furthest, so the others take turns in being away."""
    while (leader := await leader_of(cluster)) is not wanted:
        [third] = [node for node in cluster.nodes if node not in (leader, wanted)]
        third.kill_ledger()
        await record_something(wanted)
        with closing(leader.client()) as client:
            await client.drill(leader.number, "hand-over")

        async def has_changed(leader=leader):
            return await leader_of(cluster) is not leader

        await until(has_changed)
        third.start_ledger()
    await asyncio.to_thread(cluster.wait_ready)


def test_nodes_of_the_last_release_and_of_today_work_together(cluster, users):
    async def scene():
        first = await leader_of(cluster)
        second, third = (node for node in cluster.nodes if node is not first)
        await users("begin", *cluster.nodes)

        await upgrade(cluster, second, users)
        await lead_with(cluster, first)
        await users("meet", second)
        await users("decide", second)

        await upgrade(cluster, first, users)
        await lead_with(cluster, first)
        await asyncio.gather(users("elect", third), check_scrubs_clean([first, second]))
        await users("decide", third)
        await users("nominate", third)

        await upgrade(cluster, third, users)
        await asyncio.sleep(2 * IDLE_S)
        assert labelled_kinds(third) == set(), "a page of the last release may still be open"
        await finish_open_election(cluster, cluster.nodes)
        await until(lambda: "LabelsBegan" in labelled_kinds(third))
        await users("agree", *cluster.nodes)
        await check_scrubs_clean(cluster.nodes)

    asyncio.run(scene())


async def extract_report(cluster, node, address):
    """Audits the extract that this person gets from the node."""
    async with town_at(cluster, [node]) as town:
        account = await town.account(address)
        extract = (await account.api.ask("GET", "/api/ledger/export")).body
    return await asyncio.to_thread(audited, extract)


@pytest.mark.extended
def test_an_extract_raises_no_false_alarm_while_the_nodes_are_upgraded_with_a_vote_open(cluster, users):
    async def scene():
        await users("begin", *cluster.nodes)
        await users("elect", *cluster.nodes)
        async with town_at(cluster, cluster.nodes) as town:
            election, [member, *_] = await open_election(town)

        async def check_extract(node):
            report = await extract_report(cluster, node, member["email"])
            assert (report.findings, [vote.election for vote in report.elections]) == ([], [election.hex()])
            assert report.unproven, "another election is older than labels too"

        for node in cluster.nodes:
            del node.environment["BALLOT_MEMBERS_ONLY"]
            await asyncio.to_thread(node.upgrade)
            await asyncio.to_thread(cluster.wait_ready)
            await check_extract(node)
        await finish_open_election(cluster, cluster.nodes)
        await until(lambda: "LabelsBegan" in labelled_kinds(cluster.nodes[0]))
        await check_extract(cluster.nodes[0])

        async with town_at(cluster, cluster.nodes) as town:
            later = await town.open_for(["newcomer@example.org"])
            await town.export()  # A majority has signed for it.
        for node in cluster.nodes:
            report = await extract_report(cluster, node, "newcomer@example.org")
            assert report.passed and [vote.election for vote in report.elections] == [later.hex()]

    asyncio.run(scene())


@pytest.mark.extended
def test_an_upgraded_node_rejoins_and_works_among_peers_of_the_last_release(cluster, users):
    async def scene():
        node = cluster.nodes[1]
        await users("begin", *cluster.nodes)
        await upgrade(cluster, node, users)
        await rejoins_when_emptied(cluster, node)
        for task in ("elect", "nominate", "erase"):
            await users(task, node)
        await check_scrubs_clean([node])
        await lead_with(cluster, node)
        await damaged_leader_hands_over_and_is_rebuilt(cluster, users)

    asyncio.run(scene())


async def damaged_leader_hands_over_and_is_rebuilt(cluster, users):
    """It shares this cluster, because another would cost as much again."""
    damaged = await leader_of(cluster)
    others = [node for node in cluster.nodes if node is not damaged]
    with psycopg.connect(damaged.settings.dsn) as connection:
        connection.execute("truncate elections, offered_keys")

    async def has_stepped_back():
        return "ballot node rebuild" in (await status(damaged)).damage and await leader_of(cluster) in others

    damaged.kill_ledger()
    damaged.start_ledger()
    await until(lambda: "jobs are stopped" in damaged.log.read_text())
    await users("elect", damaged, *others)
    await until(has_stepped_back)
    assert not await asyncio.to_thread(damaged.is_ready)
    await asyncio.to_thread(damaged.stop)
    code, output = await ballot_at(damaged, "node", "rebuild")
    assert (code, "Start the node" in output) == (0, True), output
    damaged.start()
    await asyncio.to_thread(cluster.wait_ready)
    await users("agree", *cluster.nodes)


_SHAPES = """
import json, msgspec
from ballot.ledger.format.newer import VERSION
from ballot.voting.commands import Command

def shape(kind):
    if isinstance(kind, msgspec.inspect.StructType):
        return {field.name: shape(field.type) for field in kind.fields}
    inner = [getattr(kind, "item_type", None), *getattr(kind, "item_types", ()), *getattr(kind, "types", ())]
    return next(filter(None, map(shape, filter(None, inner))), None)

commands = {kind.__name__: shape(msgspec.inspect.type_info(kind)) for kind in Command.__subclasses__()}
print(json.dumps([VERSION, commands]))
"""


def test_each_side_can_read_the_commands_of_the_other(release):
    """A command is an array of its fields. A leader refuses one that is longer or shorter than it knows."""

    def shapes(environment):
        command = [sys.executable, "-c", _SHAPES]
        return json.loads(subprocess.run(command, env=os.environ | environment, capture_output=True, check=True).stdout)

    _, current = shapes({})
    version, commands = shapes(release)
    assert version == OLDEST
    assert [name for name in current.keys() - commands.keys() if getattr(c, name).since <= version] == []
    for name, earlier in commands.items():
        fields = msgspec.structs.fields(getattr(c, name))
        later = [field.name for field in fields if since(field) > version]
        kept = [(field, shape) for field, shape in current[name].items() if field not in later]
        assert kept == list(earlier.items()), f"{name}: add only fields that are marked with Since, and none inside"


def since(field):
    """Returns the version that added this field of a command."""
    return next((mark.version for mark in getattr(field.type, "__metadata__", ()) if isinstance(mark, Since)), 1)
