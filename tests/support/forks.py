"""Rolls a real node back to a snapshot, and so forks the log of a real cluster."""

import asyncio
import shutil
import subprocess
from contextlib import asynccontextmanager

from tests.support.api.stored import query
from tests.support.ledgers import answers, logs_agree, status
from tests.support.waiting import until


async def leader_first(town):
    leader = await town.leader()
    return sorted(town.cluster.nodes, key=lambda node: node.number != leader)


def with_volumes_offline(node, action):
    node.kill_ledger()
    node.postgres.stop()
    for name in ("postgres", "state"):
        action(node.folder / name, node.folder / f"{name}.snapshot")
    node.postgres.start()
    node.start_ledger()


def take_snapshot(volume, snapshot):
    subprocess.run(["cp", "--archive", volume, snapshot], check=True)


def restore_snapshot(volume, snapshot):
    shutil.rmtree(volume)
    snapshot.rename(volume)


@asynccontextmanager
async def lost_branch(town):
    """Makes a town of three lose whatever the block records. Gives the witness, which is the only node to keep it.

    Afterwards the other two have a leader, and the witness is stopped. Start it to have the fork detected.
    """
    nodes = town.cluster.nodes
    await logs_agree(nodes)
    witness, rolled_back, lagging = await leader_first(town)
    await asyncio.to_thread(with_volumes_offline, rolled_back, take_snapshot)
    await answers(rolled_back)
    await logs_agree(nodes)
    lagging.kill_ledger()
    await town.leader()
    yield witness
    commit = (await status(witness)).commit
    stored = "select least(max(size), (select commit from ledger_state)) from ledger_checkpoint"
    await until(lambda: query(witness, stored)[0][0] >= commit)
    witness.kill_ledger()
    await asyncio.to_thread(with_volumes_offline, rolled_back, restore_snapshot)
    lagging.start_ledger()
    for node in (rolled_back, lagging):
        await answers(node)
    await town.leader()
    await logs_agree([rolled_back, lagging])
