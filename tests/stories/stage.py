"""Where stories play: a server with the limits of a real installation, a mail server, and a browser.

A story is one test that tells what an organisation does, step by step. It takes the fixture `stage`, has its people act
through pages (`people.py`, `console.py`) or, if they are many, through the client (`crowd.py`), and ends with
`await stage.audited()`.
"""

import asyncio
import re
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

from aiosmtpd.controller import Controller
from aiosmtpd.handlers import Mailbox
from playwright.async_api import Browser

from ballot.local.cluster import Cluster
from ballot.local.ports import free_port
from tests.support import node
from tests.support.auditing import audited
from tests.support.postgres import prepare_databases
from tests.support.town import PUBLIC, STEADY, Town
from tests.support.waiting import PATIENCE_S, until
from tests.web.shots import browser


class Stage:
    def __init__(self, town: Town, chromium: Browser, folder: Path) -> None:
        """`folder` is for what people download."""
        self.town, self.chromium, self.folder = town, chromium, folder
        self.url = town.cluster.nodes[0].url

    async def link(self, email: str, page: str) -> str:
        """The link to this page in a mail to this address, once one has come."""
        pattern = re.compile(rf"{re.escape(self.url)}/{page}/#[\w-]+")

        def found() -> list[str]:
            texts = [letter.get_body(("plain",)).get_content() for letter in self.town.letters(to=email)]
            return pattern.findall("\n".join(texts))

        await until(found)
        return found()[0]

    async def make_organiser(self, email: str) -> None:
        await self.town.account(email)
        await self.town.cluster.grant(email, "organiser")

    async def audited(self) -> None:
        """The audit in Python and the one in JavaScript find nothing in the whole log."""
        await self.town.all_applied()
        export, genesis = self.folder / "export", self.town.cluster.genesis.hash
        export.write_bytes(await self.town.export())
        report, [second] = await asyncio.gather(
            asyncio.to_thread(audited, export.read_bytes(), genesis_hash=genesis),
            asyncio.to_thread(node.audits, [export], genesis.hex()),
        )
        assert report.findings == [] and report.elections
        assert second["findings"] == [] and len(second["elections"]) == len(report.elections)


def staged(folder: Path, settings: dict[str, str], nodes: int) -> Iterator[Stage]:
    """Servers of its own, so that no other test has used up what the limits allow. To be made a fixture."""
    port = free_port()
    by_smtp = {"BALLOT_MAILBOX": "", "BALLOT_SMTP_URL": f"smtp+plain://127.0.0.1:{port}"}
    timeouts = STEADY if nodes > 1 else {}
    town = Town(Cluster.temporary(nodes=nodes, settings=PUBLIC | timeouts | by_smtp | settings))
    with ExitStack() as stack:
        stack.callback(town.stop)
        # It delivers to where a town looks for mail.
        mail = Controller(Mailbox(town.cluster.mailbox), hostname="127.0.0.1", port=port, ready_timeout=PATIENCE_S)
        mail.start()
        stack.callback(mail.stop)
        prepare_databases(town.cluster.folder, nodes)
        town.start()
        opened = browser()
        chromium = town.run(opened.__aenter__())
        stack.callback(lambda: town.run(opened.__aexit__(None, None, None)))
        yield Stage(town, chromium, folder)
