"""A cluster with an earlier release's own code is upgraded node by node while people vote and organise."""

import asyncio
import json
import os
import subprocess
import sys
from contextlib import closing
from pathlib import Path

import msgspec
import psycopg
import pytest

from ballot.ledger.format.newer import VERSION
from ballot.voting import commands as c
from ballot.voting.versions import Since
from tests.promises.archives import mark_older
from tests.support.ledgers import ballot_at, check_scrubs_clean, leader_of, rejoins_when_emptied, status, submitted
from tests.support.releases import RELEASE, RELEASE_0_5, RELEASE_0_6, RELEASE_0_7, EarlierCluster, unpack
from tests.support.shortcuts import shortcuts
from tests.support.town import CROWDED
from tests.support.waiting import until

pytestmark = pytest.mark.cluster

VERSION_OF_0_5 = 6
USERS = Path(__file__).with_name("earlier_users.py")


@pytest.fixture(
    scope="module", params=mark_older([RELEASE_0_5, RELEASE_0_6, RELEASE_0_7, RELEASE], pytest.mark.extended)
)
def release(request, tmp_path_factory):
    return shortcuts() | unpack(request.param, tmp_path_factory.mktemp("release"))


@pytest.fixture
def cluster(release):
    made = EarlierCluster.temporary(settings=CROWDED | release | {"BALLOT_DRILLS": "1"})
    try:
        made.start()
        yield made
    finally:
        made.remove()


@pytest.fixture
def users(cluster, release):
    """Returns a function that has them do a task at some nodes, and waits for it."""
    command, pipes = [sys.executable, USERS, cluster.folder], {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    with subprocess.Popen(command, env=os.environ | release, text=True, **pipes) as process:

        def do(task, *nodes):
            print(task, *(node.number for node in nodes), file=process.stdin, flush=True)
            assert process.stdout.readline() == "done\n", f"{task} failed: see the captured stderr"

        yield lambda *task: asyncio.to_thread(do, *task)
        process.kill()


async def upgrade(cluster, node, users):
    """Meanwhile a whole election is held, by people who try that node first."""
    others = [other for other in cluster.nodes if other is not node]
    await asyncio.gather(asyncio.to_thread(node.upgrade), users("elect", node, *others))
    await asyncio.to_thread(cluster.wait_ready)
    assert (await status(node)).version == VERSION


async def lead_with(cluster, wanted):
    """Leaders hand over to the node that is furthest, so the others take turns in being away."""
    while (leader := await leader_of(cluster)) is not wanted:
        [third] = [node for node in cluster.nodes if node not in (leader, wanted)]
        third.kill_ledger()
        await submitted(wanted, c.encode_command(c.PublishPages(os.urandom(16), os.urandom(32))))
        with closing(leader.client()) as client:
            await client.drill(leader.number, "hand-over")

        async def has_changed(leader=leader):
            return await leader_of(cluster) is not leader

        await until(has_changed)
        third.start_ledger()
    await asyncio.to_thread(cluster.wait_ready)


async def erase_voters(node):
    """A feature of version 7, for the election that was cancelled first. Returns the refusal and its reason, if any."""
    query = "select election, organiser from elections where status = 'cancelled' and opened_at > 0 order by opened_at"
    with psycopg.connect(node.settings.dsn) as connection:
        election, organiser = connection.execute(query).fetchone()
    command = c.EraseVoters(os.urandom(16), election, organiser)
    answer = await submitted(node, c.encode_command(command))
    return answer.refusal and f"{answer.refusal}: {answer.detail}"


async def declare_nothing(node):
    """Sends a command of version 8, and returns its refusal."""
    return (await submitted(node, c.encode_command(c.DeclareUnopposed(bytes(16), bytes(16), bytes(16))))).refusal


async def acknowledge_fork(node):
    """Sends a command of version 9, and returns its refusal, if any."""
    return (await submitted(node, c.encode_command(c.AcknowledgeFork(bytes(32))))).refusal


@pytest.mark.parametrize(
    ("release", "refusals"),
    [
        pytest.param(RELEASE_0_6, ["UpgradeNeeded", "UpgradeNeeded"], marks=pytest.mark.extended),
        pytest.param(RELEASE_0_7, ["UnknownElection", "UpgradeNeeded"], marks=pytest.mark.extended),
        (RELEASE, ["UnknownElection", ""]),
    ],
    indirect=["release"],
)
def test_nodes_of_an_earlier_release_and_of_today_work_together(cluster, users, refusals):
    async def scene():
        first = await leader_of(cluster)
        second, third = (node for node in cluster.nodes if node is not first)
        await users("begin", *cluster.nodes)

        await upgrade(cluster, second, users)
        await lead_with(cluster, first)
        await users("meet", second)
        await users("decide", second)
        assert [await declare_nothing(second), await acknowledge_fork(second)] == refusals

        await upgrade(cluster, first, users)
        await lead_with(cluster, first)
        await asyncio.gather(users("elect", third), check_scrubs_clean([first, second]))
        await users("decide", third)
        await users("nominate", third)

        await upgrade(cluster, third, users)
        await users("elect", *cluster.nodes)
        await users("tidy", *cluster.nodes)
        await users("end", *cluster.nodes)  # With the audit of that release.
        await users("agree", *cluster.nodes)
        await check_scrubs_clean(cluster.nodes)

    asyncio.run(scene())


@pytest.mark.extended
@pytest.mark.parametrize("release", [RELEASE_0_7, RELEASE], indirect=True)
def test_an_emptied_node_rejoins_peers_of_an_earlier_release(cluster, users):
    async def scene():
        node = cluster.nodes[1]
        await users("begin", *cluster.nodes)
        await upgrade(cluster, node, users)
        await rejoins_when_emptied(cluster, node)
        await users("elect", node)
        await check_scrubs_clean([node])

    asyncio.run(scene())


@pytest.mark.extended
@pytest.mark.parametrize("release", [RELEASE_0_5], indirect=True)
def test_a_new_format_waits_for_the_last_node_while_people_keep_working(cluster, users):
    async def scene():
        first = await leader_of(cluster)
        second, third = (node for node in cluster.nodes if node is not first)
        await users("begin", *cluster.nodes)

        await upgrade(cluster, second, users)
        await lead_with(cluster, first)
        assert (await status(first)).version == VERSION_OF_0_5
        await users("elect", second)
        await users("meet", second)
        await users("decide", second)
        await users("nominate", second)
        await users("erase_unmentioned", second)
        await users("wait_for_erasure", second)
        assert (await erase_voters(second)).startswith("UpgradeNeeded: this feature needs cluster version 7")

        await upgrade(cluster, first, users)
        await lead_with(cluster, first)
        assert (await status(first)).cluster_version == VERSION_OF_0_5
        await users("elect", third)
        await users("mix", third, first)
        await users("decide", third)
        await users("nominate", third)
        await users("erase_mentioned", third)
        await users("erase_unmentioned", second)
        await users("wait_for_erasure", second)
        for node in (first, second):
            assert (await erase_voters(node)).endswith(f"upgraded and started node {third.number}")

        await upgrade(cluster, third, users)

        async def all_know():
            return [(await status(node)).cluster_version for node in cluster.nodes] == [VERSION] * 3

        await until(all_know)
        await users("nominate", *cluster.nodes)
        await users("merge", *cluster.nodes)
        await users("decide", *cluster.nodes)
        await users("erase_mentioned", *cluster.nodes)
        await users("tidy", *cluster.nodes)
        await users("end", *cluster.nodes)  # With the audit of 0.5.0.
        for node in cluster.nodes:
            assert "skipped entries" not in node.log.read_text()
        await check_scrubs_clean(cluster.nodes)
        third.kill_ledger()
        assert await erase_voters(second) == ""
        third.start_ledger()
        await asyncio.to_thread(cluster.wait_ready)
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
    assert [name for name in current.keys() - commands.keys() if getattr(c, name).since <= version] == []
    for name, earlier in commands.items():
        fields = msgspec.structs.fields(getattr(c, name))
        later = [field.name for field in fields if since(field) > version]
        kept = [(field, shape) for field, shape in current[name].items() if field not in later]
        assert kept == list(earlier.items()), f"{name}: add only fields that are marked with Since, and none inside"


def since(field):
    """Returns the version that added this field of a command."""
    return next((mark.version for mark in getattr(field.type, "__metadata__", ()) if isinstance(mark, Since)), 1)
