"""The scrub of a real server repairs a damaged index by itself, and raises the alarm for a missing file."""

import asyncio

import pytest

from tests.support.drafting import Committee, question, winners
from tests.support.ledgers import ballot_at, scrub, status
from tests.support.tampering import file_of
from tests.support.town import running_town
from tests.support.waiting import until

pytestmark = pytest.mark.cluster


@pytest.fixture(scope="module")
def server():
    yield from running_town(nodes=1)


async def count_a_vote(server):
    vote = await (await Committee.of(server)).opened(questions=[question("Fruit", "Apple", "Pear")])
    await vote.count({"Apple": 1, "Pear": 2})
    await server.settled()
    assert winners(await vote.results()) == [["Pear"]]


def overwrite(server, file, content):
    [node] = server.cluster.nodes
    node.kill_ledger()
    node.postgres.stop()
    file.write_bytes(content)
    node.postgres.start()
    node.start_ledger()
    server.cluster.wait_ready()


@pytest.mark.parametrize("index", ["ledger_entry_people", "credentials_pkey"], ids=["in a pass", "at the start"])
async def test_an_index_that_lost_writes_is_recreated_and_voting_goes_on(server, index):
    [node] = server.cluster.nodes
    file = file_of(node.settings.dsn, index)
    earlier = file.read_bytes()
    await server.account(password=True)
    await count_a_vote(server)
    await asyncio.to_thread(overwrite, server, file, earlier)
    assert (await scrub(node))["findings"] == []
    assert "the node has recreated it" in (await status(node)).alerts["index"]
    assert file_of(node.settings.dsn, index) != file
    await count_a_vote(server)


async def test_a_missing_file_raises_the_alarm_at_once_and_its_remedy_works(server):
    [node] = server.cluster.nodes
    file_of(node.settings.dsn, "history").unlink()
    [finding] = (await scrub(node))["findings"]
    assert "the table history" in finding
    assert "`ballot node rebuild`" in finding

    async def monitor_fails():
        answers = [await server.ask("GET", f"/api/_diag/{route}") for route in ("monitor", "ready")]
        return all(answer.status == 503 for answer in answers)

    await until(monitor_fails)
    exit_status, output = await ballot_at(node, "node", "rebuild")
    assert exit_status == 0, output
    await asyncio.to_thread(server.cluster.wait_ready)
    assert (await scrub(node))["findings"] == []
