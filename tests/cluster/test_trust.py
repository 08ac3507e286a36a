"""A voter who knows nothing but the genesis, while the nodes that it names are replaced."""

import asyncio
import io
import json
from collections.abc import Iterator

import pytest

from ballot.client.trust import note_of
from ballot.client.vote import TrustedElection
from ballot.client.voter import Voter
from ballot.ledger.format.checkpoint import read_note
from ballot.ledger.format.receipt import ReceiptError
from ballot.local.cluster import Cluster, ClusterNode
from ballot.replay.audit.run import audit
from ballot.replay.export.records import Record, read_export
from ballot.replay.receipt import check_in_export, check_receipt
from tests.support.ledgers import add, remove, status
from tests.support.resending import final_answer
from tests.support.town import Town, running_town
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.long]


@pytest.fixture
def town() -> Iterator[Town]:
    yield from running_town()


async def test_receipts_verify_while_all_founding_nodes_are_replaced_one_after_another(town: Town) -> None:
    voter = await town.voter()
    election = await town.opened([voter])
    body = await town.ready_to_cast(voter, election)
    first = await fresh_receipt(voter, election, 0, 0)
    for old in list(town.cluster.nodes):
        newcomer = await replace_node(town, old)
        applied = (await status(newcomer)).applied
        last = await fresh_receipt(voter, election, len(town.line.urls) - 1, applied)
    members = voter.log.trust.succession.members
    assert [node.id for node in members.nodes] == [node.number for node in town.cluster.nodes] == [4, 5, 6]
    index, late = voter.recheck(election), town.log()
    assert await late.receipt(last, body) == await late.receipt(first, body) == index
    assert late.trust.succession == voter.log.trust.succession
    export = await town.export(late.trust.newest.size)
    check_export(list(read_export(io.BytesIO(export))), town.cluster, first, last, body)


async def replace_node(town: Town, old: ClusterNode) -> ClusterNode:
    """A new node for an old one, whose processes then end."""
    cluster = town.cluster
    newcomer = await asyncio.to_thread(cluster.join)
    await add(cluster, cluster.nodes[0], newcomer)
    await remove(cluster, newcomer, old)
    await asyncio.to_thread(old.stop)
    await asyncio.to_thread(old.postgres.stop)
    cluster.nodes.remove(old)
    await asyncio.to_thread(cluster.wait_ready)
    town.line.urls[:] = [node.url for node in cluster.nodes]
    return newcomer


async def fresh_receipt(voter: Voter, election: TrustedElection, node: int, least: int) -> bytes:
    """The receipt of the ballot, cast once more, under a checkpoint of at least so many entries."""
    receipts: list[bytes] = []

    async def is_fresh() -> bool:
        answer = (await final_answer(voter.cast, election, node)).json()
        await voter.accept(election, answer)
        receipts.append(str(answer["receipt"]).encode())
        return read_note(note_of(receipts[-1])).size >= least

    await until(is_fresh)
    return receipts[-1]


def check_export(records: list[Record], cluster: Cluster, first: bytes, last: bytes, body: bytes) -> None:
    """What anyone can check offline: the record as a whole, and each receipt in it."""
    report = audit(records, genesis_hash=cluster.genesis.hash, workers=1)
    assert report.passed, json.dumps(report.to_json())
    for receipt in (first, last):
        assert check_in_export(receipt, records, body, cluster.genesis.hash).committed
    assert check_receipt(first, cluster.genesis, body).committed
    with pytest.raises(ReceiptError, match="no majority"):
        check_receipt(last, cluster.genesis, body)
