"""Times the console's pages for a large roll, while its invitations go out.

    python -m bench.console

One node with two workers, and real SMTP. A page is the requests that the console makes for it, one after the other.
"""

import asyncio
import statistics
import time
from collections.abc import Callable

import click

from ballot.client.account import Account
from ballot.client.api import Api, Connections
from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import b64
from ballot.lists.members import RollMember
from ballot.local.cluster import Cluster
from ballot.local.ports import free_port
from bench import goals, smtp
from bench.mail.__main__ import ORGANISER, QUESTION, Mailboxes
from bench.report import Row, show
from tests.support.town import PUBLIC

ROUNDS = 5
FIGURES: dict[str, Callable[[list[float]], float]] = {"p50, s": statistics.median, "slowest, s": max}
LOST = [f"/mail?state={state}&limit=50" for state in ("bounced", "unknown")]
PAGES = {
    "the roll": ["", "/roll"],
    "a search for the last member": ["/roll?find=last+muller"],
    "a search that finds all": ["/roll?find=muller"],
    "a group": ["/roll?group=Few"],
    "without an address": ["/roll?has_email=no"],
    "mail came back": ["/roll?status=unreachable"],
    "who took part": ["", "/roll?took_part=yes&limit=1000"],
    "turnout and mail": ["", "/turnout", *LOST, "/mail/forecast", "/roll?took_part=no"],
    "every mail": ["/mail"],
}
"""The filters let few pass or none, so that each has to look at the whole roll."""


def members(count: int) -> list[RollMember]:
    usual = [
        RollMember(number=str(one), name="Ada Müller", email=f"member{one}@example.org") for one in range(1, count)
    ]
    return [*usual, RollMember(number=str(count), name="Last Müller", group="Few")]


async def run(cluster: Cluster, port: int, voters: int) -> list[Row]:
    boxes = Mailboxes()
    async with smtp.serve(boxes.take, port), Connections([cluster.nodes[0].url]) as line:
        account = Account(Api(line), ORGANISER, "", boxes.code)
        await account.sign_in()
        await cluster.grant(ORGANISER, "organiser")
        organiser = Organiser(account.api)
        election = await organiser.draft("Board", [QUESTION])
        await organiser.upload_roll(election, members(voters))
        await organiser.open(election)
        await organiser.mail(election, "invitation")

        async def load(paths: list[str]) -> float:
            began = time.perf_counter()
            for path in paths:
                await account.api.ask("GET", f"/api/elections/{b64(election)}{path}")
            return time.perf_counter() - began

        rounds = [{name: await load(paths) for name, paths in PAGES.items()} for _ in range(ROUNDS)]
    click.echo(f"invitations that went out meanwhile: {boxes.invited.total()}", err=True)
    return [
        {"": said, **{name: pick([one[name] for one in rounds]) for name in PAGES}} for said, pick in FIGURES.items()
    ]


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--voters", default=100_000, show_default=True, type=click.IntRange(2), help="Members on the roll.")
@click.option("--rate", default=100, show_default=True, type=click.IntRange(1), help="Mails a second.")
@goals.option
def main(voters: int, rate: int, check: bool) -> None:
    """Time the console's pages during a mailing."""
    port = free_port()
    mail = {"BALLOT_MAILBOX": "", "BALLOT_SMTP_URL": f"smtp+plain://127.0.0.1:{port}", "BALLOT_MAIL_RATE": f"{rate}/s"}
    cluster = Cluster.temporary(nodes=1, workers=2, settings=PUBLIC | mail)
    try:
        cluster.start()
        rows = asyncio.run(run(cluster, port, voters))
    finally:
        cluster.remove()
    show({f"the console, with {voters} members": rows})
    if check:
        goals.compare({f"the console's slowest page, s, members: {voters}": max(rows[0][name] for name in PAGES)})


if __name__ == "__main__":
    main()
