"""A node of a cluster goes on voting with a damaged file, and each printed remedy works."""

import asyncio
import itertools
from contextlib import suppress
from pathlib import Path

import pytest

from ballot.ledger.errors import Unavailable
from tests.support.api.stored import query
from tests.support.ledgers import (
    answers,
    check_scrubs_clean,
    checkpoint_covers,
    leader_of,
    logs_agree,
    refused,
    registration,
    running,
    status,
    submitted,
)
from tests.support.remedies import carry_out, last_words
from tests.support.tampering import damage_files, flip_bits, zero
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.extended]

NUMBERS = itertools.count()


@pytest.fixture(scope="module")
def cluster():
    with running(3) as cluster:
        yield cluster


async def register(node):
    """Returns once a majority has stored and signed a new entry."""
    await checkpoint_covers(node, (await submitted(node, registration(next(NUMBERS)))).index)


async def leader_first(cluster):
    leader = await leader_of(cluster)
    await register(leader)
    await logs_agree(cluster.nodes)
    return leader, *(node for node in cluster.nodes if node is not leader)


async def check_sound(cluster):
    async def are_sound():
        with suppress(Unavailable):
            return all([(await status(node)).alerts.keys() <= {"index"} for node in cluster.nodes])

    for node in cluster.nodes:
        if not node.ledger_pid:
            node.start_ledger()
    await until(are_sound)
    await leader_first(cluster)
    await check_scrubs_clean(cluster.nodes)


@pytest.mark.parametrize(
    ("relation", "harm", "alert"),
    [
        ("users_pkey", flip_bits, "index"),
        ("ledger_entry_term", flip_bits, "index"),
        ("users", Path.unlink, "tables"),
        ("event_index", flip_bits, "tables"),
    ],
)
async def test_a_damaged_follower_still_makes_a_majority(cluster, relation, harm, alert):
    leader, damaged, absent = await leader_first(cluster)
    damaged.kill_ledger()
    await asyncio.to_thread(damage_files, damaged.postgres, harm, relation)
    absent.kill_ledger()
    damaged.start_ledger()
    for _ in range(3):
        await register(leader)

    async def names_it():
        with suppress(Unavailable):
            return f" {relation} " in (await status(damaged)).alerts.get(alert, "")

    await until(names_it)
    await register(leader)
    if alert == "tables":
        await carry_out(damaged, (await status(damaged)).damage)
    await check_sound(cluster)
    assert query(damaged, "select count(*) from users") == query(leader, "select count(*) from users")


async def test_a_damaged_file_of_the_log_names_the_resync(cluster):
    _, node, _ = await leader_first(cluster)
    node.kill_ledger()
    await asyncio.to_thread(damage_files, node.postgres, flip_bits, "ledger_entry")
    alarm = await last_words(node)
    assert alarm.startswith("Error: this node's log is damaged in the table ledger_entry")
    await carry_out(node, alarm)
    await check_sound(cluster)


async def test_a_member_with_a_damaged_state_file_must_resync(cluster):
    _, node, _ = await leader_first(cluster)
    node.kill_ledger()
    zero(node.settings.state_file)
    assert "In a cluster, run `ballot node resync`" in await last_words(node)
    await carry_out(node, await refused(node, "rebuild", "--state-file", typed="y\n"))
    await check_sound(cluster)


def swap(nodes, folders):
    for node in nodes:
        node.kill_ledger()
        node.postgres.stop()
    for folder in folders:
        first, second = (node.settings.state.with_name(folder) for node in nodes)
        spare = first.rename(first.with_name("spare"))
        second.rename(first)
        spare.rename(second)
    for node in nodes:
        node.postgres.start()


@pytest.mark.parametrize("folders", [["postgres", "state"], ["postgres"]], ids=["volumes", "databases"])
async def test_swapped_data_names_its_owner_and_is_not_emptied(cluster, folders):
    _, *nodes = await leader_first(cluster)
    await asyncio.to_thread(swap, nodes, folders)
    for node, owner in zip(nodes, reversed(nodes), strict=True):
        alarm = await last_words(node)
        assert alarm.startswith(f"Error: this is the data of node {owner.number}")
        assert alarm.endswith("Check which volumes are mounted, and empty nothing")
    assert alarm.removeprefix("Error: ") in await refused(node, "resync")
    await asyncio.to_thread(swap, nodes, folders)
    for node in nodes:
        node.start_ledger()
        await answers(node)
    await check_sound(cluster)
