"""Invites a roll through a provider that takes 14 mails a second, while people ask for codes.

    python -m bench.mail

One node with two workers, real SMTP, the real clock. It runs twice: with the rate as a setting, and with a node that
has to find it out. The days of a quota are in tests/projections/jobs/test_mailing.py, by a clock that is turned.
"""

import asyncio
import time
from collections import Counter
from itertools import count

import click

from ballot.client.account import Account
from ballot.client.api import Api, Connections
from ballot.client.organiser import Organiser
from ballot.local.cluster import Cluster
from ballot.local.ports import free_port
from ballot.voting.definitions.question import Question
from bench import smtp
from bench.report import Row, show
from tests.support.town import PUBLIC

RATE, CODES_A_SECOND = 14, 1
ORGANISER = "organiser@example.org"
QUESTION = Question(text="Who?", method="plurality", options=["Ada", "Bo"], max_choices=1)


class Mailboxes:
    def __init__(self) -> None:
        self.invited = Counter[str]()
        self._codes: dict[str, asyncio.Future[str]] = {}

    def code(self, address: str) -> asyncio.Future[str]:
        return self._codes.setdefault(address, asyncio.get_running_loop().create_future())

    def take(self, address: str, octets: bytes) -> None:
        if code := smtp.code_in(octets):
            self.code(address).set_result(code)
        else:
            self.invited[address] += 1


async def run(cluster: Cluster, port: int, voters: int) -> Row:
    boxes, limit = Mailboxes(), smtp.RateLimit(RATE)
    async with smtp.serve(boxes.take, port, limit), Connections([cluster.nodes[0].url]) as line:
        account = Account(Api(line), ORGANISER, "", boxes.code)
        await account.sign_in()
        await cluster.grant(ORGANISER, "organiser")
        organiser = Organiser(account.api)
        election = await organiser.draft("Board", [QUESTION])
        await organiser.upload_roll(election, [f"voter{number}@example.org" for number in range(voters)])

        async def sign_in(address: str) -> float:
            asked = time.perf_counter()
            await Account(Api(line), address, "", boxes.code).sign_in()
            return time.perf_counter() - asked

        await organiser.mail(election, "invitation")
        began, codes = time.perf_counter(), []
        for number in count():
            states = {one["state"]: one["count"] for one in (await organiser.mailed(election))["counts"]}
            if not states.keys() & {"queued", "sending", "deferred"}:
                break
            codes.append(asyncio.create_task(sign_in(f"voter{number}@example.org")))
            await asyncio.sleep(1 / CODES_A_SECOND)
        took_s, waits = time.perf_counter() - began, sorted(await asyncio.gather(*codes))
    return {
        "arrived": len(boxes.invited),
        "twice": boxes.invited.total() - len(boxes.invited),
        "bounced": states.get("bounced", 0),
        "a second": voters / took_s,
        "throttled": limit.refused,
        "codes": len(waits),
        "p50, s": waits[len(waits) // 2],
        "slowest, s": waits[-1],
    }


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--voters", default=1500, show_default=True, type=click.IntRange(50), help="How many are invited.")
def main(voters: int) -> None:
    """Time invitations and sign-ins through a provider with a rate."""
    rows = []
    for name, rate in (("rate is set", f"{RATE}/s"), ("rate is found out", "")):
        port = free_port()
        mail = {"BALLOT_MAILBOX": "", "BALLOT_SMTP_URL": f"smtp+plain://127.0.0.1:{port}", "BALLOT_MAIL_RATE": rate}
        cluster = Cluster.temporary(nodes=1, workers=2, settings=PUBLIC | mail)
        try:
            cluster.start()
            rows.append({"": name, **asyncio.run(run(cluster, port, voters))})
        finally:
            cluster.remove()
    show({f"{voters} invitations; the times are from asking for a code to being signed in": rows})


if __name__ == "__main__":
    main()
