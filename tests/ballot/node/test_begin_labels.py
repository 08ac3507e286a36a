"""`ballot operator begin-labels`, in a log that began without labels and whose leader still waits."""

from unittest.mock import AsyncMock, patch

import pytest

from ballot.keys import make
from ballot.ledger.format.entry import encode_map
from ballot.projections.jobs.labelling import Labelling
from tests.support.in_process import InProcessCluster
from tests.support.ledgers import ballot_at
from tests.support.town import running_town

pytestmark = pytest.mark.cluster


def without_labels(fields):
    return encode_map({name: value for name, value in fields.items() if name != "labels"})


@pytest.fixture(scope="module")
def town():
    with patch.object(make, "encode_map", without_labels), patch.object(Labelling, "look", AsyncMock(return_value=())):
        yield from running_town(InProcessCluster, nodes=1)


async def test_the_status_names_the_command_which_begins_the_labels_once(town):
    node = town.cluster.nodes[0]
    status, output = await ballot_at(node, "status")
    assert status == 0 and "ballot operator begin-labels" in output
    await town.draft([])

    first = await ballot_at(node, "operator", "begin-labels")
    assert await ballot_at(node, "operator", "begin-labels") == first
    await town.draft([])
    entries = await town.entries()
    [beginning] = [entry.index for entry in entries if entry.kind == "LabelsBegan"]
    assert first == (0, f"labels are in force since entry {beginning}\n")
    assert [bool(entry.labels) for entry in entries if entry.kind == "ElectionDrafted"] == [False, True]
    assert "Labels" not in (await ballot_at(node, "status"))[1]
