"""A cluster that runs an earlier release's own code, and the people who use it before and after its upgrade."""

import asyncio
import os
import subprocess
import sys
from contextlib import asynccontextmanager, contextmanager
from pathlib import Path

from ballot.client.account import Account
from ballot.client.api import Api, Connections
from ballot.client.organiser import Organiser
from ballot.client.voter import Voter
from ballot.client.wallet import MemoryStore
from ballot.demo.crowd import Postbox
from ballot.ledger.format.base64url import unb64
from ballot.voting import commands as c
from tests.support.ledgers import submitted
from tests.support.releases import EarlierCluster
from tests.support.town import CROWDED, PASSWORD, PUBLIC, Town
from tests.support.waiting import PATIENCE_S
from tests.world.keys import GENERATE

USERS = Path(__file__).with_name("earlier_users.py")


@contextmanager
def earlier_cluster(release):
    """Starts three nodes. `release` is the environment in which Python imports that release."""
    cluster = EarlierCluster.temporary(settings=PUBLIC | CROWDED | release | {"BALLOT_DRILLS": "1"})
    try:
        cluster.start()
        yield cluster
    finally:
        cluster.remove()


@contextmanager
def earlier_users(cluster, release):
    """Yields a function that has them do a task of `earlier_users.py` at some nodes, and waits for it."""
    command, pipes = [sys.executable, USERS, cluster.folder], {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE}
    with subprocess.Popen(command, env=os.environ | release, text=True, **pipes) as process:

        def do(task, *nodes):
            print(task, *(node.number for node in nodes), file=process.stdin, flush=True)
            assert process.stdout.readline() == "done\n", f"{task} failed: see the captured stderr"

        yield lambda *task: asyncio.to_thread(do, *task)
        process.kill()


async def record_something(node):
    """Sends a command that every release knows, and returns the answer."""
    return await submitted(node, c.encode_command(c.PublishPages(os.urandom(16), os.urandom(32))))


async def unshared_ballot_key():
    """Generates a real key. The earlier release's process draws from the same prepared primes as this one."""
    return await asyncio.to_thread(GENERATE, 2048)


@asynccontextmanager
async def town_at(cluster, nodes):
    """Yields a town with today's programs, which asks these nodes and has the earlier users' organiser."""
    town = Town(cluster)
    town.postbox = Postbox(cluster.mailbox)
    async with Connections([node.url for node in nodes], timeout_s=PATIENCE_S, patience_s=PATIENCE_S) as town.line:
        town.organiser_account = Account(Api(town.line), "organiser@example.org", PASSWORD, town.postbox.code)
        await town.organiser_account.login()
        town.organiser = Organiser(town.organiser_account.api)
        yield town


async def open_election(town):
    """Returns the only open election, and its roll."""
    answer = await town.organiser_account.api.ask("GET", "/api/elections?status=open&role=organiser")
    [election] = [unb64(summary["id"]) for summary in answer.json()["elections"]]
    return election, [member async for member in town.organiser.voters(election)]


async def finish_open_election(cluster, nodes):
    """With today's programs, has the remaining voters vote at these nodes, counts the election and audits the log."""
    async with town_at(cluster, nodes) as town:
        election, roll = await open_election(town)
        waiting = [member["email"] for member in roll if member["status"] != "began"]
        assert 0 < len(waiting) < len(roll)
        for address in waiting:
            store = MemoryStore()
            voter = Voter(await town.account(address), town.log(store=store), store, unshared_ballot_key)
            await town.vote(voter, await voter.fetch_election(election))
        await town.counted(election)
        assert await town.cast_count(election) == len(roll)
        assert (await town.organiser.results(election))["tally"]["questions"][0]["winners"] == [0]
        report = await town.audit()
        assert (report.passed, report.findings) == (True, [])
