"""A mix-net election on three real nodes, through the routes and `ballot.client`."""

import psycopg
import pytest

from ballot.schemes.mixnet.client.reader import input_names
from ballot.schemes.mixnet.client.trustee import SecondInput
from ballot.voting.definitions.question import Question
from ballot.voting.franchise import Franchise
from tests.support.mix_town import open_mixnet
from tests.support.resending import final_answer
from tests.support.town import refusal
from tests.support.waiting import PATIENCE_S, until

pytestmark = pytest.mark.cluster

CHAIR = Question("Chair?", "plurality", ["Ada", "Bo"], 1, write_ins=1)


async def reaches(trustee, stage):
    async def is_there():
        return (await trustee.status())["stage"] == stage

    await until(is_there)


def openings_with_a_key(town, opened_at):
    query = "select count(*) from ledger_private where index = %s"
    found = 0
    for node in town.cluster.nodes:
        with psycopg.connect(node.settings.dsn) as connection:
            found += connection.execute(query, (opened_at,)).fetchone()[0]
    return found


def test_two_of_three_trustees_count_while_the_leader_is_killed(town):
    async def scene():
        voters = [await town.voter(number % 3) for number in range(4)]
        weights = dict(zip((voter.account.email for voter in voters), (1, 1, 1, 5), strict=True))
        weights |= {"silent1@example.org": 1, "silent2@example.org": 1}
        election, (ada, zoe, chidi) = await open_mixnet(town, weights, [CHAIR], exposed_voters=1)
        assert await ada.fingerprint() == await zoe.fingerprint()
        views = [await voter.fetch_election(election) for voter in voters]
        for voter, view, answer in zip(voters, views, ([0], ["Dee"], [1], [1]), strict=True):
            index = await town.vote(voter, view, answer)
        opened_at = (await town.organiser.close(election))["opened_at"]
        assert openings_with_a_key(town, opened_at) == 3
        again = await final_answer(voters[3].cast, views[3], 0)
        assert (again.status, again.json()["index"]) == (200, index)

        await reaches(ada, "shuffle")
        victim = town.cluster.nodes[await town.leader() - 1]
        victim.kill_ledger()
        try:
            approval = await ada.inspect()
            assert approval.ballots == {Franchise(1): 3, Franchise(5): 1}
            with pytest.raises(SecondInput):
                await ada.count(bytes(32))
            assert not await ada.count(approval.input, wait=False)
            assert (await ada.status())["waiting_for"] == ["Zoë", "Chidi"]
            assert await chidi.count(approval.input, wait=False)
            assert await refusal(town.organiser.give_up(election, "Bored.")) == "Countable"
            assert await zoe.count(approval.input, wait=False)
        finally:
            victim.start_ledger()
        await town.organiser.wait_for(election, ["tallied"], PATIENCE_S)

        results = await town.attested(election)
        assert (results["tally"]["weights"], results["tally"]["questions"][0]["winners"]) == ({"1": 3, "5": 1}, [1])
        shown = await town.organiser.election(election)
        assert [trustee["status"] for trustee in shown["trustees"]] == ["enrolled", "released", "released"]
        names = await input_names(voters[0].account.api, voters[0].log, election)
        assert all(voter.is_published(view, names) for voter, view in zip(voters, views, strict=True))

        async def is_erased():
            return not openings_with_a_key(town, opened_at)

        await until(is_erased)
        assert (await voters[0].fetch_election(election)).eid == views[0].eid
        assert await town.agrees()
        report = await town.audit()
        [audited] = [one for one in report.elections if one.election == election.hex()]
        assert (audited.recounted, audited.verified_steps, audited.dissenting) == (True, 6, [])

    town.run(scene())
