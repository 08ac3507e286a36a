"""A real server with one changed row stays up, fails its monitor, and says what to do."""

import asyncio

import pytest

from ballot.ledger.format.base64url import unb64
from tests.support.api.stored import query
from tests.support.drafting import Committee, question, winners
from tests.support.ledgers import ballot_at
from tests.support.town import running_town
from tests.support.waiting import until

pytestmark = pytest.mark.cluster


@pytest.fixture(scope="module")
def server():
    yield from running_town(nodes=1)


async def counted_vote(server):
    vote = await (await Committee.of(server)).opened(questions=[question("Fruit", "Apple", "Pear")])
    await vote.count({"Apple": 1, "Pear": 6})
    await server.settled()
    return vote


async def check_alarm(server, text):
    """Restarts the ledger, which saves waiting for its next check."""
    [node] = server.cluster.nodes
    node.kill_ledger()
    node.start_ledger()

    async def is_raised():
        return text.encode() in (await server.ask("GET", "/api/_diag/ready")).body

    await until(is_raised)
    assert (await server.ask("GET", "/api/_diag/monitor")).status == 503


async def check_repair(server, vote):
    status, output = await ballot_at(server.cluster.nodes[0], "node", "rebuild")
    assert status == 0, output
    await asyncio.to_thread(server.cluster.wait_ready)
    assert winners(await vote.results()) == [["Pear"]]


async def test_an_edited_count_raises_the_alarm_once_it_is_asked_for(server):
    vote = await counted_vote(server)
    query(server.cluster.nodes[0], "update elections set tally = tally || ' ' where election = %s", unb64(vote.id))
    assert (await server.ask("GET", f"/api/elections/{vote.id}/results", server.organiser_account)).status == 503
    await check_alarm(server, "ballot node rebuild")
    await check_repair(server, vote)


async def test_a_changed_entry_is_named(server):
    [node] = server.cluster.nodes
    vote = await counted_vote(server)
    [(index,)] = query(node, "select closed_at from elections where election = %s", unb64(vote.id))
    flip = f"""alter table ledger_entry disable trigger ledger_entry_no_update;
        update ledger_entry set public = set_byte(public, 0, get_byte(public, 0) # 1) where index = {index};
        alter table ledger_entry enable trigger ledger_entry_no_update"""
    query(node, flip)
    await check_alarm(server, f"log is damaged at entry {index}")
    query(node, flip)
    await check_repair(server, vote)
