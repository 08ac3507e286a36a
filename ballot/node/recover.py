"""One node goes on alone, because a majority of the cluster is lost for good, or its database comes from a backup.

`ballot node recover` and `ballot host restore` both call `recover`, and then `finish_recovery` in `settling.py`. The
node's ledger process must have ended, and the other nodes must never come back.
"""

import asyncio
from collections.abc import Awaitable, Callable, Collection
from typing import NamedTuple

from ..http.pages.recoveries import write_recoveries
from ..ledger.clock import system_time_us
from ..ledger.format.entry import Entry
from ..ledger.format.members import Membership
from ..ledger.format.recovery import Recovery, nodes_in_words
from ..ledger.members.orders import address_of
from ..ledger.members.survivor import RecoveryRefused, Survivor
from ..ledger.raft.quorum import has_majority
from ..ledger.store.damage import PartLost
from ..ledger.store.migrate import migrate
from ..projections.engine.rebuild import Rebuild
from .config import Settings
from .interrupted import foresee_elections
from .recovery_order import RecoveryOrder, write_order
from .settling import services_of, unfinished_recovery

CONNECT_TIMEOUT_S = 2.0


class Forecast(NamedTuple):
    """What a recovery will do to the log and to the elections, in sentences for the operator."""

    log: list[str]
    elections: list[str]
    loss: PartLost | None = None  # The backup has lost this private part.

    @property
    def warnings(self) -> list[str]:
        if not self.loss:
            return []
        return [f"WARNING: {describe_loss(self.loss)}. Without that part, the tables could not be checked."]


async def recover(
    settings: Settings, *, force: bool, confirm: Callable[[Forecast], bool], restored: bool = False, pause: bool = True
) -> Entry | None:
    """Records the recovery, and returns its entry. If `confirm` returns False, the log stays and the result is None.

    `force`: even if other nodes may be running. `restored`: the database comes from a copy. `pause`: elections that can
    go on safely are not cancelled. Raises RecoveryRefused, SchemaTooNew, and what `Survivor.examine` and
    `Survivor.go_on` raise.
    """
    if await _answers(asyncio.open_unix_connection(str(settings.socket))):
        raise RecoveryRefused(f"the ledger process of node {settings.node} is still running: stop it first")
    await asyncio.to_thread(migrate, settings.dsn)
    if entry := await unfinished_recovery(settings):
        notice = f"the recovery of entry {entry.index} was interrupted: it will be finished as it was confirmed then"
        return entry if confirm(Forecast([notice], [])) else None
    survivor = Survivor(settings.node_settings(), settings.genesis())
    try:
        recovery = await survivor.examine(restored=restored)
        running = await _maybe_running(settings, survivor.members)
        if running and not force and has_majority({settings.node, *running}, survivor.members.conf.voters):
            raise RecoveryRefused(
                f"{nodes_in_words(running)} may still be running (something listens at that address, or BALLOT_PEERS "
                "lacks it): with them this node is a majority and needs no recovery; --force goes on all the same"
            )
        loss = await _rebuild_restored(settings) if restored else None
        now_us = max(system_time_us() + settings.clock_offset_us, survivor.last.time_us)
        async with services_of(settings) as services:
            elections = await foresee_elections(services, now_us, pause=pause)
        if not confirm(Forecast(_plan(recovery, survivor.last, running), elections, loss)):
            return None
        write_order(settings.state, RecoveryOrder(recovery.last + 1, pause))
        return await survivor.go_on(recovery)
    finally:
        await survivor.close()


def recoveries_to_accept(settings: Settings, recovery: Entry) -> str:
    """Returns the new value of BALLOT_ACCEPT_RECOVERY, or "" if the recovery replaced nobody and so needs none."""
    return write_recoveries(settings.accepted_recoveries | {recovery.hash}) if recovery.fields.get("lost") else ""


async def _rebuild_restored(settings: Settings) -> PartLost | None:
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
