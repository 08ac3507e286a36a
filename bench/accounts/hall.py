"""A hall: everybody on a roll signs in from one address, first all at once, then as many others one after another.

    python -m bench.accounts.hall

One node with the limits of a real installation, mail by SMTP, and clients that wait and ask again as the pages do.
"""

import asyncio
import logging
import time
from collections import defaultdict

import click

from ballot.client.account import Account
from ballot.client.api import Api, Connections
from ballot.client.organiser import Organiser
from ballot.demo.crowd import each
from ballot.local.cluster import Cluster
from ballot.local.ports import free_port
from ballot.voting.definitions.question import Question
from bench import smtp
from bench.report import Row, show
from tests.support.town import PUBLIC

ORGANISER = "chair@example.org"
PATIENCE_S = 120.0


class Hall:
    def __init__(self) -> None:
        self._codes: defaultdict[str, asyncio.Queue[str]] = defaultdict(asyncio.Queue)
        self._mails = 0

    def post(self, address: str, octets: bytes) -> None:
        if code := smtp.code_in(octets):
            self._mails += 1
            self._codes[address].put_nowait(code)

    async def sign_in(self, line: Connections, address: str) -> Account:
        account = Account(Api(line), address, "", lambda _: asyncio.wait_for(self._codes[address].get(), PATIENCE_S))
        await account.sign_in(voting=True)
        return account

    async def fill(self, line: Connections, how: str, people: list[str], at_once: int) -> Row:
        """Raises if anybody does not get in."""

        async def come(number: int) -> None:
            await self.sign_in(line, people[number])

        began, mails = time.monotonic(), self._mails
        await each(range(len(people)), come, at_once)
        return {"": how, "signed in": len(people), "mails": self._mails - mails, "seconds": time.monotonic() - began}


async def run(cluster: Cluster, port: int, count: int) -> list[Row]:
    hall, people = Hall(), [f"member{number}@example.org" for number in range(2 * count)]
    async with smtp.serve(hall.post, port), Connections([cluster.nodes[0].url], patience_s=PATIENCE_S) as line:
        organiser = Organiser((await hall.sign_in(line, ORGANISER)).api)
        await cluster.grant(ORGANISER, "organiser")
        election = await organiser.draft("The meeting", [Question("Shall we?", "plurality", ["Yes", "No"], 1)])
        await organiser.upload_roll(election, people)
        await organiser.open(election)
        return [
            await hall.fill(line, "all at once", people[:count], count),
            await hall.fill(line, "one after another", people[count:], 1),
        ]


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--people", default=1000, show_default=True, type=click.IntRange(1), help="How many are in the hall.")
def main(people: int) -> None:
    """Time how long a hall on one network needs to sign in."""
    logging.getLogger("ballot.client").setLevel(logging.ERROR)  # Or each is told that the network is crowded.
    port = free_port()
    mail = {"BALLOT_MAILBOX": "", "BALLOT_SMTP_URL": f"smtp+plain://127.0.0.1:{port}"}
    cluster = Cluster.temporary(nodes=1, settings=PUBLIC | mail)
    try:
        cluster.start()
        rows = asyncio.run(run(cluster, port, people))
    finally:
        cluster.remove()
    show({"signing in from one address": rows})


if __name__ == "__main__":
    main()
