"""A stage on one rented server: `ballot host`, with Caddy and a certificate, under a public name."""

import shutil
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest

from ballot.client.api import Connections
from ballot.client.organiser import Organiser
from ballot.demo.crowd import Postbox
from ballot.keys.make import load_genesis
from tests.stories.stage import Stage
from tests.support.hosting import ADMIN, NAME, Outside, backup_key, outside_world, resolve_here
from tests.support.town import Town
from tests.support.waiting import PATIENCE_S
from tests.web.shots import browser


class RentedServer:
    """As much of a `Cluster` as a town needs. Its `machine` changes when it is restored."""

    def __init__(self, outside: Outside) -> None:
        self._outside, self.mailbox, self.machine = outside, outside.mailbox, outside.machine("first")
        self.nodes = [self]

    def start(self) -> None:
        """The one command."""
        self.machine.run(NAME, *self._outside.options, *self._outside.authority())
        self.url, self.key = self.machine.folder.config().site, backup_key(self.machine.output.read_text())
        self.genesis = load_genesis(self.machine.folder.keys / "genesis")

    def copy_a_backup(self) -> str:
        return str(shutil.copy(self.machine.ballot_host("backup").strip(), self._outside.folder))

    def is_lost_and_restored(self, backup: str) -> None:
        self.machine.kill()
        self.machine = self._outside.machine("second")
        self.machine.ballot_host("restore", "--cancel", backup, "--yes", typed=f"{self.key}\n")
        self.machine.run("--address", "127.0.0.1")

    def remove(self) -> None:
        self.machine.stop()


class RentedTown(Town):
    """Its organiser is the admin."""

    async def _start(self) -> None:
        line = Connections([self.cluster.url], timeout_s=PATIENCE_S, patience_s=PATIENCE_S, tls=self.tls)
        self.line, self.postbox = await self._opened.enter_async_context(line), Postbox(self.cluster.mailbox)
        await self.sign_in()

    async def sign_in(self) -> None:
        self.organiser_account = await self.account(ADMIN)
        self.organiser = Organiser(self.organiser_account.api)

    async def caught_up(self) -> None:
        """A lone node is never behind."""


def rented(folder: Path) -> Iterator[Stage]:
    """To be made a fixture."""
    with outside_world() as outside, pytest.MonkeyPatch.context() as patch, ExitStack() as stack:
        resolve_here(patch)
        outside.take_shortcuts()
        town = RentedTown(RentedServer(outside))
        stack.callback(town.stop)
        town.cluster.start()
        town.tls = outside.tls()
        town.run(town._start())
        # The town's own requests check the certificate. Chromium has no option to trust one more authority.
        opened = browser(
            f"--host-resolver-rules=MAP {NAME} 127.0.0.1", "--ignore-certificate-errors", "--no-proxy-server"
        )
        chromium = town.run(opened.__aenter__())
        stack.callback(lambda: town.run(opened.__aexit__(None, None, None)))
        yield Stage(town, chromium, folder)
