"""A backup that has the servers' key of a mix-net is deleted once the election is over."""

import psycopg
import pytest

from ballot.host.backup import make_backup, new_key, own_records, progress_of
from ballot.host.config import HostConfig, HostFolder
from ballot.host.retention import is_due
from ballot.keys.make import init_keys
from ballot.voting import commands as c
from tests.projections.jobs.leader import Leader
from tests.support.hosting import NAME
from tests.world.mixnet import MixVote

pytestmark = pytest.mark.cluster


async def test_the_backups_between_the_opening_and_the_erasure_are_deleted_even_without_a_ballot(
    dsn, postgres, tmp_path, monkeypatch
):
    monkeypatch.setattr("ballot.host.backup.find_damage", lambda *_: "")  # This leader keeps its log in memory.
    folder, leader = HostFolder(tmp_path / "data"), Leader(dsn)
    config = HostConfig(name=NAME, smtp="", sender="", admin="", backup_key=new_key()[1])
    folder.make()
    init_keys(folder.keys, 1, NAME)
    vote = MixVote(leader.ledger, k=1, n=1).draft().enrol()

    async def backup_after(*commands):
        """The server makes it unasked."""
        await leader.record(*commands)
        records = own_records(folder, config)
        with psycopg.connect(dsn) as connection:
            assert not records or is_due(records, progress_of(connection), records[-1].at)
        return make_backup(folder, config, dsn, postgres.programs)

    before, opened = await backup_after(), await backup_after(vote.opening())
    await leader.record(c.CancelElection(vote.election, vote.organiser))
    cancelled = make_backup(folder, config, dsn, postgres.programs)
    assert set(folder.own_backups.glob("*.age")) == {before, opened, cancelled}
    erased = await backup_after(c.EraseServersKey(vote.election))
    assert {file.stem for file in folder.own_backups.iterdir()} == {before.stem, erased.stem}
