"""`ballot node recover`: one node goes on alone, because a majority of the cluster is lost for good.

Run it on that node. Its ledger process must have ended, and the other nodes must never come back.
"""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Collection, Sequence
from contextlib import asynccontextmanager
from dataclasses import replace

from psycopg import AsyncConnection

from ..http.pages.recoveries import write_recoveries
from ..ledger.client import LedgerClient
from ..ledger.format.entry import Entry
from ..ledger.format.members import Membership
from ..ledger.format.recovery import Recovery, nodes_in_words
from ..ledger.members.orders import address_of
from ..ledger.members.survivor import RecoveryRefused, Survivor
from ..ledger.node import Node
from ..ledger.raft.quorum import has_majority
from ..ledger.rpc import RpcServer
from ..ledger.store.damage import PartLost
from ..ledger.store.migrate import migrate
from ..projections.accounts.api_keys import revocations
from ..projections.accounts.people import addresses_of, with_second_step
from ..projections.db.private import PrivateReader
from ..projections.engine.machine import ElectionMachine
from ..projections.engine.rebuild import Rebuild
from .config import Settings
from .interrupted import settle_elections
from .operator import record

CONNECT_TIMEOUT_S = 2.0
APPLYING_S = 25.0


async def recover(
    settings: Settings, *, force: bool, confirm: Callable[[Sequence[str]], bool], restored: bool = False
) -> Entry | None:
    """Recovers, and returns the entry about it. `confirm` gets a description first; if it returns False, nothing
    happens and the result is None.

    `force`: even if other nodes may be running. `restored`: the database comes from a copy. Raises RecoveryRefused,
    SchemaTooNew, and what `Survivor.examine` and `Survivor.go_on` raise.
    """
    if await _answers(asyncio.open_unix_connection(str(settings.socket))):
        raise RecoveryRefused(f"the ledger process of node {settings.node} is still running: stop it first")
    await asyncio.to_thread(migrate, settings.dsn)
    survivor = Survivor(settings.node_settings(), settings.genesis())
    try:
        recovery = await survivor.examine(restored=restored)
        running = await _maybe_running(settings, survivor.members)
        if running and not force and has_majority({settings.node, *running}, survivor.members.conf.voters):
            raise RecoveryRefused(
                f"{nodes_in_words(running)} may still be running (something listens at that address, or BALLOT_PEERS "
                "lacks it): with them this node is a majority and needs no recovery; --force goes on all the same"
            )
        if not confirm(_plan(recovery, survivor.last, running)):
            return None
        return await survivor.go_on(recovery)
    finally:
        await survivor.close()


def recoveries_to_accept(settings: Settings, recovery: Entry) -> str:
    """Returns the new value of BALLOT_ACCEPT_RECOVERY, or "" if the recovery replaced nobody and so needs none."""
    return write_recoveries(settings.accepted_recoveries | {recovery.hash}) if recovery.fields.get("lost") else ""


async def rebuild_restored(settings: Settings) -> PartLost | None:
    """Recreates the tables from the log, because damage to them could let an election go on that has lost votes.

    If a private part is lost, it returns that loss, and the tables stay, since they still have what the part said.
    """
    try:
        async with Rebuild.begin(settings.dsn, settings.vault()) as rebuild:
            await rebuild.replay(lambda applied, target: None)
            if rebuild.loss:
                raise rebuild.loss
            await rebuild.finish(lambda applied, target: None)
    except PartLost as loss:
        return loss
    return None


def describe_loss(loss: PartLost) -> str:
    return f"this backup has lost the private part of entry {loss.first}, which an earlier backup may still have"


def warn_of_loss(loss: PartLost | None) -> list[str]:
    return [f"WARNING: {describe_loss(loss)}. Without that part, the tables could not be checked."] if loss else []


async def follow_up(settings: Settings, recovery: Entry, *, restored: bool, pause: bool) -> list[str]:
    """Does what must be done before the recovered node serves anybody. Returns what the operator is told."""
    if not (restored or pause):
        return []
    report = warn_of_loss(await rebuild_restored(settings)) if restored else []
    async with without_duties(settings, recovery.index):
        report += await settle_elections(settings, pause=True) if pause else []
        report += [await end_api_keys(settings)] if restored else []
    return [*report, *await describe_second_steps(settings)] if restored else report


@asynccontextmanager
async def without_duties(settings: Settings, last: int) -> AsyncIterator[None]:
    """Runs the ledger, with the tables at entry `last`. It would otherwise close and count a part of the votes."""
    settings = replace(settings, peers={}, listen=("127.0.0.1", 0))
    node = Node(settings.node_settings(), ElectionMachine(settings.dsn, settings.vault()))
    rpc, client = RpcServer(node), LedgerClient(settings.socket)
    await node.start()
    try:
        await rpc.start()
        await client.wait(last + 1, APPLYING_S)  # The entry after it says that this node leads.
        yield
    finally:
        client.close()
        await rpc.stop()
        await node.stop()


async def end_api_keys(settings: Settings) -> str:
    """After a restore, while the ledger runs `without_duties`. Returns what the operator is told."""
    async with await AsyncConnection.connect(settings.dsn, autocommit=True) as connection:
        commands = await revocations(connection)
    for command in commands:
        await record(settings, command)
    if not commands:
        return "The backup has no API keys. Any that were made since no longer work."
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


async def _maybe_running(settings: Settings, members: Membership) -> list[int]:
    """The other voters that may be running: their address is not known, or something answers there."""
    known = {node.id: address_of(node.address) for node in members.nodes if node.address} | dict(settings.peers)
    others = [voter for voter in members.conf.voters if voter != settings.node]

    async def maybe(voter: int) -> bool:
        return voter not in known or await _answers(asyncio.open_connection(*known[voter]))

    found = await asyncio.gather(*map(maybe, others))
    return [voter for voter, there in zip(others, found, strict=True) if there]


async def _answers(connecting: Awaitable[tuple[asyncio.StreamReader, asyncio.StreamWriter]]) -> bool:
    """Whether anything listens there. Even a process that hangs may wake up again."""
    try:
        async with asyncio.timeout(CONNECT_TIMEOUT_S):
            _, writer = await connecting
    except OSError, TimeoutError:
        return False
    writer.close()
    return True


def _plan(recovery: Recovery, last: Entry, running: Collection[int]) -> list[str]:
    lines = [
        f"node {recovery.survivor} goes on alone: {nodes_in_words(recovery.lost)} will be members no longer",
        f"its last entry is {last.index} of term {last.term}, its last checkpoint is of {recovery.checkpoint} entries",
        *recovery.in_words(),
    ]
    if running:
        lines.append(f"{nodes_in_words(running)} may still be running: stop them for good")
    return lines
