"""`ballot status`: how each node of a running cluster is."""

import asyncio
from collections.abc import Iterator, Sequence
from contextlib import closing, suppress

import click
import msgspec
lazy import psycopg

from ..ledger.client import LedgerClient
from ..ledger.members.overview import member_summaries
from ..ledger.members.summary import MemberSummary, summary_of
from ..replay.terminal import say
from .config import Settings, settings_or_exit

TIMEOUT_S = 5.0
FAULTY = 1
NO_ANSWER = 3
NO_LABELS = (
    "Labels have not begun, so a member's audit is incomplete. They begin once all nodes are upgraded and no election "
    "or meeting is under way, or with `ballot operator begin-labels`."
)


@click.command()
@click.option("--json", "as_json", is_flag=True, help="Print JSON, for scripts.")
def status(as_json: bool) -> None:
    """Show each node's role, position and last clean scrub, and any fault with its remedy.

    Run this on a node, with its environment. The exit status is 0 if a node leads and none has a fault, 3 if this node
    does not answer, and otherwise 1.
    """
    settings = settings_or_exit()
    members = asyncio.run(_ask(settings))
    problems = list(problems_of(members))
    if as_json:
        click.echo(msgspec.json.encode({"healthy": not problems, "problems": problems, "members": members}))
    else:
        say(*_table(members), "", *(problems or ["no node reports a fault"]))
        if not problems and asyncio.run(_awaits_labels(settings)):
            say(NO_LABELS)
    if problems:
        raise SystemExit(FAULTY if any(member.role for member in members) else NO_ANSWER)


async def _ask(settings: Settings) -> list[MemberSummary]:
    with closing(LedgerClient(settings.socket)) as client:
        if own_status := await client.status_within(TIMEOUT_S):
            return await member_summaries(client, own_status)
    return [summary_of(settings.node, None, voter=True)]


async def _awaits_labels(settings: Settings) -> bool:
    """Tells whether labels are known not to have begun. The status does not depend on an answer from the database."""
    with suppress(psycopg.Error, TimeoutError):
        async with asyncio.timeout(TIMEOUT_S), await psycopg.AsyncConnection.connect(settings.dsn) as connection:
            return await (await connection.execute("select from labelling")).fetchone() is None
    return False


def problems_of(members: Sequence[MemberSummary]) -> Iterator[str]:
    yield from (f"node {member.node}: {member.advice}" for member in members if member.fault)
    roles = {member.role for member in members if member.role}
    if roles and "leader" not in roles:
        yield "no node leads, so nothing can be recorded: a majority must be running, and able to reach each other"


def _table(members: Sequence[MemberSummary]) -> Iterator[str]:
    heading = ("node", "role", "applied", "committed", "last clean scrub", "fault")
    for cells in (heading, *map(_cells, members)):
        yield "{:<6}{:<14}{:>10}{:>11}  {:<25}{}".format(*cells)


def _cells(member: MemberSummary) -> tuple[object, ...]:
    if member.role is None:
        return member.node, "-", "-", "-", "-", member.fault
    scrub = f"{member.scrubbed_at:%Y-%m-%d %H:%M:%S} UTC" if member.scrubbed_at else "none yet"
    role = member.role if member.voter else "non-voter"
    return member.node, role, member.applied, member.commit, scrub, member.fault or "none"
