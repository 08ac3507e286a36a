"""A real server with one changed row stays up, fails its monitor, and says what to do."""

import asyncio
import re

import pytest

from ballot.ledger.format.base64url import unb64
from tests.support.api.stored import query
from tests.support.drafting import Committee, question, winners
from tests.support.ledgers import ballot_at, scrub, status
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


async def rebuild(server):
    exit_status, output = await ballot_at(server.cluster.nodes[0], "node", "rebuild")
    assert exit_status == 0, output
    await asyncio.to_thread(server.cluster.wait_ready)


async def check_repair(server, vote):
    await rebuild(server)
    assert winners(await vote.results()) == [["Pear"]]


async def test_an_edited_count_raises_the_alarm_once_it_is_asked_for(server):
    vote = await counted_vote(server)
    query(server.cluster.nodes[0], "update elections set tally = tally || ' ' where election = %s", unb64(vote.id))
    assert (await server.ask("GET", f"/api/elections/{vote.id}/results", server.organiser_account)).status == 503
    await check_alarm(server, "ballot node rebuild")
    await check_repair(server, vote)


async def test_the_scrub_stops_a_node_with_a_lost_ruling_and_a_rebuild_repairs_all_caches(server):
    [node] = server.cluster.nodes
    vote = await counted_vote(server)
    await vote.post("/rulings", question=0, kind="declined", candidates=["Pear"], reason="It is out of season.")
    truth = await vote.results()
    report = await scrub(node)
    query(node, "delete from rulings where election = %s", unb64(vote.id))
    query(node, "delete from derived")
    node.stop_http()
    node.start_http()
    await asyncio.to_thread(server.cluster.wait_ready)
    assert await vote.results() != truth
    [finding] = (await scrub(node))["findings"]
    assert "rulings" in finding
    # The node's periodic check may have found the loss first, and words it differently.
    damage = (await status(node)).damage
    assert damage == finding or re.search(r"the table rulings lacks what entry \d+ \(RulingMade\) recorded", damage)
    await check_alarm(server, "ballot node rebuild")
    assert (await status(node)).scrub.clean_at == report["clean_at"] > 0
    await rebuild(server)
    assert await vote.results() == truth
    assert (await status(node)).alerts == {}


@pytest.mark.extended
async def test_a_changed_entry_and_a_lost_part_are_named_and_stop_no_other_election(server):
    [node] = server.cluster.nodes
    vote = await counted_vote(server)
    [(index, draft)] = query(node, "select closed_at, draft_at from elections where election = %s", unb64(vote.id))
    flip(node, "ledger_entry", "public", index)
    [finding] = (await scrub(node))["findings"]
    assert f"log is damaged at entry {index}" in finding and "backup" in finding
    node.kill_ledger()
    node.start_ledger()
    await asyncio.to_thread(server.cluster.wait_ready)
    assert finding in (await status(node)).alerts.values()
    assert winners(await (await counted_vote(server)).results()) == [["Pear"]]
    flip(node, "ledger_entry", "public", index)

    flip(node, "ledger_private", "sealed", draft)
    [finding] = (await scrub(node))["findings"]
    assert f"entry {draft} " in finding and "backup" in finding
    exit_status, output = await ballot_at(node, "node", "rebuild")
    assert exit_status and "unchanged" in output
    assert winners(await (await counted_vote(server)).results()) == [["Pear"]]
    flip(node, "ledger_private", "sealed", draft)
    assert (await scrub(node))["findings"] == []


def flip(node, table, column, index):
    change = f"update {table} set {column} = set_byte({column}, 0, get_byte({column}, 0) # 1) where index = {index}"
    query(node, f"alter table {table} disable trigger user; {change}; alter table {table} enable trigger user")
