"""Where nobody is invited as a trustee the nodes are, each with a key of its own: two of three open the ballots."""

import psycopg
import pytest

from ballot.ledger.format.base64url import b64
from ballot.local.cluster import ClusterNode
from tests.support.ledgers import ballot_at
from tests.support.town import Town
from tests.support.waiting import until

pytestmark = pytest.mark.cluster


async def test_a_node_that_is_away_is_a_trustee_too_and_the_others_open_the_ballots(town: Town) -> None:
    voters = [await town.voter() for _ in range(2)]
    leader = await town.leader()
    # People here ask the first node.
    away = next(node for node in town.cluster.nodes[1:] if node.number != leader)
    draft = await town.draft(voters)
    await until(lambda: all_offer(town))
    away.kill_ledger()
    await town.organiser.open(draft)
    await town.caught_up()
    election = await voters[0].fetch_election(draft)
    assert [trustee.name for trustee in election.definition.trustees] == ["node 1", "node 2", "node 3"]
    assert election.definition.k == 2
    for voter in voters:
        await town.vote(voter, election)
    await town.counted(election.id)
    said = await release(town.cluster.nodes[leader - 1], election.id, away)
    assert said.startswith("released, entry"), said
    away.start_ledger()
    results = await town.attested(election.id)
    assert results["tally"]["ballots"]["valid"] == 2
    assert (await town.audit()).findings == []


def all_offer(town: Town) -> bool:
    """Whether every node has a key ready that the next election can take."""
    with psycopg.connect(town.cluster.nodes[0].settings.dsn) as connection:
        found = connection.execute("select count(distinct node) from offered_keys where election is null").fetchone()
    return found == (3,)


async def release(at: ClusterNode, election: bytes, lost: ClusterNode) -> str:
    """What the operator of one node does with the secret of another that is gone."""
    secret = lost.settings.secret_file("rsa_private")
    return (await ballot_at(at, "operator", "release", b64(election), str(secret)))[1]
