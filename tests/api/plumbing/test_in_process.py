"""The whole application runs inside the test's process, where a test can reach its code."""

import asyncio
from unittest.mock import patch

import pytest

from ballot.voting.tally import Count

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


async def test_an_election_survives_a_restart_and_is_counted_in_this_process(town):
    voter = await town.voter()
    election = await town.opened([voter])
    await town.vote(voter, election, [1])

    [node] = town.cluster.nodes
    await asyncio.to_thread(node.stop)
    assert not node.is_ready()
    node.start()
    await asyncio.to_thread(town.cluster.wait_ready)

    with patch.object(Count, "document", autospec=True, side_effect=Count.document) as document:
        await town.counted(election.id)
    assert document.called
    assert (await town.organiser.results(election.id))["tally"]["questions"][0]["winners"] == [1]
