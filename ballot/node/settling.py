"""Finishes a recovery: settles the elections, and after a restore ends the API keys.

`ballot node recover` and `ballot host restore` do this once the recovery is in the log. If the first is interrupted,
the node does it at its start, before it serves anybody. So every step here can be repeated.
"""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, closing
from dataclasses import replace
from pathlib import Path

from psycopg import AsyncConnection

from ..http.services import Services
from ..ledger.client import LedgerClient
from ..ledger.format.entry import Entry, parse
from ..ledger.format.recovery import KIND, recovery_of
from ..ledger.node import Node
from ..ledger.rpc import RpcServer
from ..projections.accounts.api_keys import revocations
from ..projections.accounts.people import addresses_of, with_second_step
from ..projections.db.private import PrivateReader
from ..projections.db.rows import column, select
from ..projections.engine.machine import ElectionMachine
from .compose import make_deps
from .config import Settings
from .interrupted import settle_elections
from .recovery_order import read_order, remove_order

APPLYING_S = 25.0


class _SecludedSettings(Settings):
    """The settings of a ledger that the node's HTTP workers cannot reach. They may be running, and bring votes."""

    @property
    def socket(self) -> Path:
        return self.state / "solo.sock"


async def unfinished_recovery(settings: Settings) -> Entry | None:
    """Returns the entry of a recovery that is in the log, and whose order has not been carried out."""
    order = read_order(settings.state)
    if order is None:
        return None
    query = "select header, public from ledger_entry where index = %s and kind = %s"
    async with await AsyncConnection.connect(settings.dsn, autocommit=True) as connection:
        rows = await select(connection, query, (order.index, KIND))
    return parse(*rows[0]) if rows else None


async def finish_recovery(settings: Settings) -> list[str]:
    """Carries out the order of a recovery, and returns what the operator is told.

    Raises Refused or Unavailable if an election cannot be stopped. The order then stays.
    """
    order, recovery = read_order(settings.state), await unfinished_recovery(settings)
    report = []
    if order and recovery:
        async with _without_duties(settings) as secluded, services_of(secluded) as services:
            report = await settle_elections(services, recovery, pause=order.pause)
            if recovery_of(recovery.fields).restored:
                report += [await _end_api_keys(services), *await describe_second_steps(settings)]
    remove_order(settings.state)
    return report


@asynccontextmanager
async def services_of(settings: Settings) -> AsyncIterator[Services]:
    """Provides what an organiser's request runs on. Reading needs no ledger."""
    deps = make_deps(settings)
    with closing(deps.ledger):
        async with deps.db:
            yield Services(deps)


@asynccontextmanager
async def _without_duties(settings: Settings) -> AsyncIterator[Settings]:
    """Runs the ledger with its whole log applied, and yields the settings that reach it.

    With its duties, it would close and count a part of the votes.
    """
    async with await AsyncConnection.connect(settings.dsn, autocommit=True) as connection:
        [last] = await column(connection, "select max(index) from ledger_entry")
    secluded = replace(_SecludedSettings(**vars(settings)), peers={}, listen=("127.0.0.1", 0))
    node = Node(secluded.node_settings(), ElectionMachine(settings.dsn, settings.vault()))
    rpc, client = RpcServer(node), LedgerClient(secluded.socket)
    await node.start()
    try:
        await rpc.start()
        await client.wait(last + 1, APPLYING_S)  # The entry after the last says that this node leads.
        yield secluded
    finally:
        client.close()
        await rpc.stop()
        await node.stop()
        secluded.socket.unlink(missing_ok=True)


async def _end_api_keys(services: Services) -> str:
    commands = await services.ask(revocations)
    for command in commands:
        await services.record(command)
    if not commands:
        return "No API keys are left. Any that were made since the backup no longer work."
    return f"All API keys have ended ({len(commands)}), as any may have been revoked since. Make new ones."


async def describe_second_steps(settings: Settings) -> list[str]:
    """Tells the operator, after a restore, whose second step may be out of date."""
    async with await AsyncConnection.connect(settings.dsn, autocommit=True) as connection:
        addresses = await addresses_of(connection, PrivateReader(settings.vault()), await with_second_step(connection))
    if not addresses:
        return ["Nobody had a second step in the backup. Whoever turned one on since must do that again."]
    return [
        f"These have the second step that they had in the backup: {', '.join(addresses)}",
        "An app that was replaced since, and recovery codes that were used or replaced, work again, and newer ones do "
        "not. Ask each to set the app up anew. If one cannot sign in, use `ballot operator disable-second-step`.",
        "Whoever else turned a second step on since the backup must do that again.",
    ]
