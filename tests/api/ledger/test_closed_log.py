"""A monitor needs no login at a server that keeps its log for members."""

import json
from collections.abc import Iterator
from pathlib import Path
from unittest.mock import AsyncMock

import pytest
from click.testing import CliRunner, Result

from ballot.ledger.format.witness import write_signer
from ballot.node.operator import publish_pages
from ballot.replay.cli import replay
from ballot.replay.monitor.follow import PageWatch
from tests.support.in_process import InProcessCluster
from tests.support.town import Town, running_town
from tests.support.witnesses import WITNESS, WITNESS_KEY

pytestmark = pytest.mark.cluster


@pytest.fixture(scope="module")
def club() -> Iterator[Town]:
    yield from running_town(InProcessCluster, nodes=1, BALLOT_MEMBERS_ONLY="1", BALLOT_WITNESSES=WITNESS.vkey)


def follow(club: Town, state: Path, *options: str) -> Result:
    club.run(club.export())  # Waits for a checkpoint.
    url = club.cluster.nodes[0].url
    return CliRunner().invoke(replay, ["follow", url, "--once", "--json", "--state", str(state), *options])


def test_a_monitor_signs_as_a_witness(club: Town, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(PageWatch, "look", AsyncMock())
    (key := tmp_path / "key").write_text(write_signer(WITNESS.name, WITNESS_KEY))
    result = follow(club, tmp_path / "state", "--witness-key", str(key))
    assert result.exit_code == 0, result.output
    look, signing = map(json.loads, result.output.splitlines())
    assert (look["verdict"], list(signing["nodes"].values())) == ("ok", ["taken"])


def test_a_monitor_notices_other_pages_than_the_published_ones(club: Town, tmp_path: Path) -> None:
    club.run(publish_pages(club.cluster.nodes[0].settings, bytes(32)))
    club.run(club.all_applied())
    result = follow(club, tmp_path / "state", "--patience", "0")
    assert (result.exit_code, json.loads(result.output)["verdict"]) == (1, "pages")
