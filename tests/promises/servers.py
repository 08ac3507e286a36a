"""Keeps what a server of one node has stored in a folder, and starts another server from such a folder."""

import shutil
from contextlib import contextmanager

from ballot.client.account import Account
from ballot.client.api import Api
from ballot.local.cluster import Cluster
from ballot.local.embedded import EmbeddedPostgres
from tests.support.postgres import postgres_tool
from tests.support.shortcuts import shortcuts
from tests.support.town import PASSWORD, PUBLIC, Town


def keep_server(folder, hold, kind=Cluster, **settings):
    """Runs `hold(town, folder)` on a new server, and then adds its database, keys and state to the folder."""
    folder.mkdir(exist_ok=True)
    town = Town(kind.temporary(nodes=1, settings=PUBLIC | settings))
    try:
        town.start()
        town.run(hold(town, folder))
        [node] = town.cluster.nodes
        node.stop()
        (folder / "database").write_bytes(postgres_tool("pg_dump", node.postgres.dsn, "--format=custom", "-Z0"))
        shutil.copytree(town.cluster.folder / "keys", folder / "cluster/keys")
        left_out = shutil.ignore_patterns("*.sock", "metrics-*")
        shutil.copytree(node.settings.state, folder / "cluster/node1/state", ignore=left_out)
    finally:
        town.stop()


class TakenOver(Town):
    """Its organiser has an account and the role already."""

    async def account(self, email):
        account = Account(Api(self.line), email, PASSWORD, self.postbox.code)
        await account.login()
        return account

    async def _organiser(self):
        return await self.account("organiser@example.org")


@contextmanager
def taken_over(folder, kind=Cluster, **settings):
    """Starts a server of this version with what `keep_server` kept, and yields its town."""
    town = TakenOver(kind.temporary(nodes=1, settings=PUBLIC | shortcuts() | settings))
    try:
        shutil.copytree(folder / "cluster", town.cluster.folder, dirs_exist_ok=True)
        for path in (town.cluster.folder, town.cluster.folder / "node1"):
            path.chmod(0o711)
        _load_database(town.cluster.folder / "node1" / "postgres", folder / "database")
        town.start()
        yield town
    finally:
        town.stop()


def _load_database(home, dump):
    server = EmbeddedPostgres(home)
    server.start()
    try:
        postgres_tool("pg_restore", server.dsn, "--no-owner", "--exit-on-error", feed=dump.read_bytes())
    finally:
        server.stop()
