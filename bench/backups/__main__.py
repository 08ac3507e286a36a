"""`python -m bench.backups`: how much longer ballots wait while `ballot host` makes and copies an interim backup."""

import asyncio
import itertools
import logging
import statistics
from collections.abc import Awaitable
from concurrent.futures import ProcessPoolExecutor
from contextlib import closing
from multiprocessing import get_context
from time import monotonic

import click

from ballot.client.api import Public
from ballot.host import backup, offsite
from ballot.host.config import HostFolder
from ballot.host.servers import database, node_settings
from ballot.ledger.client import LedgerClient
from ballot.ledger.format.base64url import unb64
from ballot.node.config import Settings
from ballot.schemes.blind.voting.casting import CastBallot, IssueCredential
from ballot.voting.commands import encode_command
from bench import goals
from bench.api.ours import booth_of
from bench.audit.voters import QUESTIONS, Booth, Made, make_ahead, make_voters
from bench.city.precinct import address_of
from bench.report import Row, medians, show
from bench.stalls.ballots import EVERY_S
from tests.support.club import Club, sitting
from tests.support.hosting import Machine, Outside, outside_world, wait_until
from tests.support.waiting import beside

SETTLE_S = 10.0


@click.command(context_settings={"help_option_names": ["-h", "--help"]})
@click.option("--voters", default=10_000, show_default=True, type=click.IntRange(1), help="How many have voted.")
@click.option("--rounds", default=5, show_default=True, type=click.IntRange(1), help="How many backups are made.")
@click.option("--json", "as_json", is_flag=True, help="Print one JSON document.")
@goals.option
def main(voters: int, rounds: int, as_json: bool, check: bool) -> None:
    """Cast ten ballots a second on one server, in turn during an interim backup and for as long without one."""
    logging.getLogger("mail.log").setLevel(logging.ERROR)  # The mail server's library warns at every login.
    with outside_world() as outside:
        (outside.folder / "rclone.conf").write_text(f"[away]\ntype = alias\nremote = {outside.folder / 'away'}\n")
        machine = outside.machine("host")
        options = ["--backup-every", "0", "--copy-to", "away:", "--mail-rate", "1/s", *outside.options]
        machine.run("localhost", "--behind-proxy", str(outside.port()), *options)
        row = asyncio.run(measure(outside, machine, voters, rounds))
    show({"ballots during an interim backup": [row]}, as_json)
    if check:
        goals.compare({f"a backup, the wait that it adds, s, voters: {voters}": row["added_wait_s"]})


async def measure(outside: Outside, machine: Machine, voters: int, rounds: int) -> Row:
    folder = machine.folder
    config = folder.config()
    backups: list[Row] = []
    waits_with: list[float] = []
    waits_without: list[float] = []
    # The host also makes its backups in another process than the node's.
    with ProcessPoolExecutor(1, mp_context=get_context("spawn")) as pool:
        async with sitting(outside, machine) as club:
            booth = await fill_election(club, node_settings(folder, config), voters)
            await asyncio.to_thread(wait_until, lambda: backup.own_records(folder, config)[-1].steps)
            await asyncio.wrap_future(pool.submit(back_up, folder))
            await waits_during(club, booth, asyncio.sleep(SETTLE_S))
            for _ in range(rounds):
                work = asyncio.wrap_future(pool.submit(back_up, folder))
                waits_with += await waits_during(club, booth, work)
                backups.append(times := work.result())
                waits_without += await waits_during(club, booth, asyncio.sleep(sum(times.values())))
    return {
        "voters": voters,
        "backup_mb": backup.own_records(folder, config)[-1].size / 1e6,
        **medians(backups),
        "ballots_during_backups": len(waits_with),
        "median_wait_without_s": statistics.median(waits_without),
        "median_wait_with_s": statistics.median(waits_with),
        "longest_wait_without_s": max(waits_without),
        "longest_wait_with_s": max(waits_with),
        "added_wait_s": max(waits_with) - max(waits_without),
    }


async def fill_election(club: Club, settings: Settings, voters: int) -> Booth:
    """Opens an election, and records a credential and a ballot for everybody on its roll, without HTTP."""
    election = await club.organiser.draft("A benchmark", QUESTIONS)
    await club.organiser.upload_roll(election, map(address_of, range(voters)))
    booth = await booth_of(settings, int((await club.organiser.open(election))["opened_at"]))
    voter_ids = iter([unb64(voter["id"]) async for voter in club.organiser.voters(election)])
    eid = booth.election.eid
    with ProcessPoolExecutor(mp_context=get_context("spawn")) as pool, closing(LedgerClient(settings.socket)) as ledger:

        async def vote(voter: Made) -> None:
            credential = IssueCredential(election, eid, next(voter_ids), voter.blinded, voter.blind_sig)
            for command in (credential, CastBallot(election, voter.body)):
                if refusal := (await ledger.submit(encode_command(command))).refusal:
                    raise click.ClickException(f"a vote was refused: {refusal}")

        for piece in make_ahead(pool, booth, 0, voters):
            await asyncio.gather(*map(vote, piece))
    return booth


def back_up(folder: HostFolder) -> Row:
    """Makes and copies an interim backup, and returns how long each took."""
    config = folder.config()
    began_at = monotonic()
    with database(folder, config) as (dsn, programs):
        backup.make_backup(folder, config, dsn, programs, interim=True)
    made_at = monotonic()
    offsite.copy_newest(folder, config, interim=True)
    return {"making_s": made_at - began_at, "copying_s": monotonic() - made_at}


async def waits_during(club: Club, booth: Booth, work: Awaitable[object]) -> list[float]:
    """Casts ballots until the work ends, and returns how long each waited. None waits for the one before it."""
    server = Public(club.line)
    casts: list[asyncio.Task[float]] = []

    async def cast(body: bytes) -> float:
        began_at = monotonic()
        await server.persist(lambda node: server.cast(body, node))
        return monotonic() - began_at

    async def cast_steadily() -> None:
        for number in itertools.count():
            [voter] = make_voters(booth, number, 1)
            casts.append(asyncio.create_task(cast(voter.body)))
            await asyncio.sleep(EVERY_S)

    async with beside(cast_steadily()):
        await work
    return await asyncio.gather(*casts)


if __name__ == "__main__":
    from bench.backups.__main__ import main as importable  # A new process cannot import from `__main__`.

    importable()
