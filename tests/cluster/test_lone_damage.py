"""A single server has no peer to repair its log from. It raises the alarm, and blocks only what needs the damage."""

import pytest

from ballot.ledger.format.base64url import b64
from tests.support.api.stored import query
from tests.support.ledgers import refused
from tests.support.tampering import tamper
from tests.support.town import running_town
from tests.support.waiting import until

pytestmark = pytest.mark.cluster


@pytest.fixture(scope="module")
def server():
    yield from running_town(nodes=1)


async def counted_election(server):
    voter = await server.voter()
    election = await server.open_for([voter.account.email], scheme="open")
    await server.vote(voter, await voter.fetch_election(election))
    await server.counted(election)
    await server.settled()
    return f"/api/elections/{b64(election)}"


async def test_an_election_goes_on_although_an_earlier_one_is_damaged(server):
    [node] = server.cluster.nodes
    path = await counted_election(server)
    entries = dict(query(node, "select kind, max(index) from ledger_entry group by kind"))
    flip = "update {0} set {1} = set_byte({1}, 0, get_byte({1}, 0) # 1) where index = {2}".format
    damages = {
        "results": flip("ledger_entry", "public", entries["TallyPublished"]),
        "roll": flip("ledger_private", "sealed", entries["VotersAdded"]),
    }
    for page, damage in damages.items():
        tamper(node, damage)
        assert (await server.ask("GET", f"{path}/{page}", server.organiser_account)).status == 503
    alerts = (await server.status(1)).alerts
    assert f"entry {entries['TallyPublished']} " in alerts["log"]
    assert f"entry {entries['VotersAdded']} " in alerts["private"]
    assert "restore a backup" in await refused(node, "resync")
    await counted_election(server)

    async def is_part_back():
        return "private" not in (await server.status(1)).alerts

    for damage in damages.values():
        tamper(node, damage)
    await until(is_part_back)
