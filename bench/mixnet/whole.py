"""A whole mix-net count on three nodes, from the close to the verdict, and then its audit.

    python -m bench.mixnet.whole --ballots 100000

The ballots go straight to the ledger, because signing voters in is not what is measured. Two of the three trustees
count with `ballot.client`, both in this process.
"""

import asyncio
import os
import secrets
from functools import partial
from time import monotonic

import click

from ballot.demo.crowd import Crowd, each
from ballot.demo.trustees import NEEDED, appoint_trustees, take_part
from ballot.ledger.child import in_child
from ballot.ledger.format.base64url import b64, unb64
from ballot.local.cluster import Cluster
from ballot.replay.audit.run import audit
from ballot.replay.export.source import open_source
from ballot.schemes.mixnet.client.trustee import MixTrustee
from ballot.schemes.mixnet.voting.casting import CastMixBallot
from ballot.schemes.mixnet.voting.definition import MixnetElection
from ballot.voting import commands as c
from ballot.voting.definitions.question import Question
from bench.mixnet.ballots import quick_ballot
from bench.processes import memory_mib, with_children
from bench.report import Row, show
from tests.support.town import PUBLIC, Town

QUESTION = Question("Chair?", "plurality", ["Ada", "Bo", "Cy"], 1)
ROLL_BATCH, AT_ONCE = 2000, 100
PATIENCE_S = 4 * 3600.0


def measure_count(ballots: int, nodes: int) -> Row:
    town = Town(Cluster.temporary(nodes=nodes, settings=PUBLIC))
    try:
        town.start()
        row = town.run(_hold(town, ballots))
        return row | in_child(partial(_audit, town.cluster.nodes[0].url))
    finally:
        town.stop()


async def _hold(town: Town, ballots: int) -> Row:
    organiser, voters = town.organiser, [secrets.token_bytes(16) for _ in range(ballots)]
    election = await organiser.draft("A large election", [QUESTION], scheme="mixnet")
    trustees = await appoint_trustees(Crowd(town.line, town.cluster.genesis, town.postbox), organiser, election)
    accounts = [town.organiser_account, *(trustee.account for trustee in trustees)]
    staying = [asyncio.create_task(account.stay()) for account in accounts]
    try:
        for start in range(0, ballots, ROLL_BATCH):
            roll = {"voters": [{"id": b64(voter)} for voter in voters[start : start + ROLL_BATCH]]}
            await town.organiser_account.api.ask("POST", f"/api/elections/{b64(election)}/roll", roll)
        opened = MixnetElection(election, unb64((await organiser.open(election))["definition"]))
        await _cast(town, election, opened, voters)
        return {"ballots": ballots, **await _count(town, election, trustees[:NEEDED], ballots)}
    finally:
        for task in staying:
            task.cancel()


async def _cast(town: Town, election: bytes, opened: MixnetElection, voters: list[bytes]) -> None:
    """Every third voter chooses Bo, and the others Ada."""
    ledger = town.cluster.nodes[0].client()

    async def cast(number: int) -> None:
        ballot = quick_ballot(opened, voters[number], int(number % 3 == 0))
        command = CastMixBallot(election, opened.context.eid, voters[number], 0, ballot)
        if refusal := (await ledger.submit(c.encode_command(command), receipt=False, tables=True)).refusal:
            raise SystemExit(f"A ballot was refused: {refusal}")

    await each(range(len(voters)), cast, AT_ONCE)
    ledger.close()


async def _count(town: Town, election: bytes, trustees: list[MixTrustee], ballots: int) -> Row:
    began = monotonic()
    await town.organiser.close(election)
    await asyncio.gather(*map(take_part, trustees))
    await town.organiser.wait_for(election, ["tallied"], PATIENCE_S)
    seconds = monotonic() - began
    votes = (await town.organiser.results(election))["tally"]["questions"][0]["rounds"][0]["votes"]
    if (votes["0"] + votes["1"], votes["1"]) != (ballots, len(range(0, ballots, 3))):
        raise SystemExit("The count is not that of the ballots that were cast.")
    await town.log().checkpoint(town.organiser_account.api.index)  # The export ends at a checkpoint.
    ledgers = [node.ledger_pid for node in town.cluster.nodes if node.ledger_pid]
    return {
        "close to verdict, s": seconds,
        "a node with its counting processes, MiB": max(
            sum(memory_mib(pid)[1] for pid in with_children(ledger)) for ledger in ledgers
        ),
        "two trustees, MiB": memory_mib(os.getpid())[1],
    }


def _audit(url: str) -> Row:
    began = monotonic()
    report = audit(open_source(url), workers=1)
    if not report.passed or not report.elections[0].recounted:
        raise SystemExit(f"The audit does not confirm the count: {report.findings}")
    return {"audit, s": monotonic() - began, "audit, MiB": memory_mib(os.getpid())[1]}


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--ballots", default=1000, show_default=True, type=click.IntRange(2), help="Ballots, all in one class.")
@click.option("--nodes", default=3, show_default=True, type=click.IntRange(1), help="Each checks every proof.")
@click.option("--json", "as_json", is_flag=True, help="Print JSON instead of a table.")
def main(ballots: int, nodes: int, as_json: bool) -> None:
    """Time a whole count and its audit, and show the peak memory of each program."""
    show({"a whole count": [measure_count(ballots, nodes)]}, as_json)


if __name__ == "__main__":
    main()
