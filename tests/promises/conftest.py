"""Servers of this version that take over what earlier releases stored."""

import tarfile

import pytest

from ballot.client.account import Account
from ballot.client.api import Api
from ballot.local.cluster import Cluster
from ballot.local.embedded import EmbeddedPostgres
from tests.promises.archives import FORMATS, archive_name
from tests.support.hosting import outside_world
from tests.support.postgres import postgres_tool
from tests.support.shortcuts import shortcuts
from tests.support.town import PASSWORD, Town


@pytest.fixture(params=FORMATS, ids=archive_name)
def kept(request, tmp_path):
    with tarfile.open(request.param) as archive:
        archive.extractall(tmp_path)
    return tmp_path


class TakenOver(Town):
    """Its organiser has an account and the role already."""

    async def account(self, email):
        account = Account(Api(self.line), email, PASSWORD, self.postbox.code)
        await account.login()
        return account

    async def _organiser(self):
        return await self.account("organiser@example.org")


@pytest.fixture
def old_town(kept):
    town = TakenOver(Cluster.temporary(nodes=1, settings=shortcuts()))
    try:
        folder = town.cluster.folder
        for part in (kept / "cluster").iterdir():
            part.rename(folder / part.name)
        (folder / "node1").chmod(0o711)
        server = EmbeddedPostgres(folder / "node1" / "postgres")
        server.start()
        try:
            postgres_tool(
                "pg_restore", server.dsn, "--no-owner", "--exit-on-error", feed=(kept / "database").read_bytes()
            )
        finally:
            server.stop()
        town.start()
        yield town
    finally:
        town.stop()


@pytest.fixture
def outside():
    with outside_world() as world:
        world.take_shortcuts()
        yield world
