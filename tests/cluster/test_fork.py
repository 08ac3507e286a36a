"""A node is rolled back while the only other copy is offline. Nothing can prevent that loss, but it is detected."""

import asyncio

import pytest

from tests.support.api.stored import query
from tests.support.forks import lost_branch
from tests.support.ledgers import answers, empty_volumes, logs_agree, refused, rows, status
from tests.support.town import FAILOVER, running_town
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.extended]


@pytest.fixture(scope="module")
def trio():
    yield from running_town(**FAILOVER)


async def until_stranded(node):
    async def is_stranded():
        return "stranded" in (await status(node)).alerts

    await answers(node)
    await until(is_stranded)


@pytest.mark.parametrize(
    ("lost", "later"), [(5, 0), pytest.param(1, 5, marks=pytest.mark.long)], ids=["longer", "shorter"]
)
async def test_the_survivors_go_on_with_evidence_and_the_witness_keeps_the_lost_branch(trio, lost, later):
    async with lost_branch(trio) as witness:
        for _ in range(lost):
            await trio.account(password=True)
    survivors = [node for node in trio.cluster.nodes if node is not witness]
    branch = rows(witness, 1 << 30)
    for _ in range(later):
        await trio.account(password=True)
    first_lost = min(set(branch) - set(await logs_agree(survivors)))[0]
    [header] = query(witness, f"select header from ledger_entry where index = {first_lost}")

    witness.start_ledger()
    await until_stranded(witness)
    await until(lambda: all(header in query(node, "select header from ledger_fork") for node in survivors))
    answer = await trio.ask("GET", "/api/_diag/ready", node=witness.number - 1)
    assert answer.status == 503
    assert f"has from {first_lost} on".encode() in answer.body

    witness.kill_ledger()
    for _ in range(lost + 1):
        await trio.account(password=True)
    assert len(await logs_agree(survivors)) > len(branch)
    witness.start_ledger()
    await until_stranded(witness)
    assert rows(witness, len(branch)) == branch

    for node in (witness, survivors[0]):
        node.kill_ledger()
    witness.start_ledger()
    await answers(witness)
    assert "stranded" in (await status(witness)).alerts, "it must remember, because it cannot ask a majority"
    survivors[0].start_ledger()
    assert "--discard-evidence" in await refused(witness, "rebuild")

    await asyncio.to_thread(empty_volumes, witness)
    witness.start_ledger()
    await answers(witness)
    await logs_agree(trio.cluster.nodes)
