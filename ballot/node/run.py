"""`ballot node`: runs the ledger process of one node."""

import asyncio
import logging
import signal
from contextlib import suppress
from typing import Any

import uvloop

from ..ledger.node import Node
from ..ledger.raft.core import LEADER
from ..ledger.raft.messages import ConfRefused, NotLeader
from ..ledger.rpc import RpcServer
from ..ledger.store.migrate import migrate, require_migrated
from ..ledger.store.table import install_genesis
from ..loop_watch import LoopWatch
from ..mail.saved_usage import SavedUsage
from ..projections.jobs.abandoning import Abandoning
from ..projections.jobs.confirming import Confirming
from ..projections.jobs.duties import Schedule
from ..projections.jobs.mailing import Mailing
from ..projections.jobs.notifying import Notifying
from ..projections.jobs.reminding import Reminding
from ..projections.jobs.waiting_erasures import WaitingErasures
from ..projections.machine import ElectionMachine
from ..projections.scheme import node_schemes
from .collector import collect_often, relax_collector
from .config import Settings
from .mail_sender import make_post

log = logging.getLogger("ballot.node.run")

HANDOVER_S = 1.0


def prepare_database(settings: Settings) -> None:
    """Updates or checks the database's schema, and writes the genesis."""
    (migrate if settings.migrate else require_migrated)(settings.dsn)
    install_genesis(settings.dsn, settings.genesis())


def run_node(settings: Settings) -> None:
    """Runs until SIGTERM or SIGINT. Raises the error if the node fails."""
    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
        runner.run(_run(settings))


async def _run(settings: Settings) -> None:
    loop = asyncio.get_running_loop()
    asked_to_end = asyncio.Event()
    for number in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(number, asked_to_end.set)
    node_settings = settings.node_settings()
    node = Node(node_settings, ElectionMachine(settings.dsn, node_settings.vault))
    rpc = RpcServer(node)
    await Confirming.start(node, settings.dsn)
    await node.start()
    post = make_post(settings)
    mailing, notifying = Mailing(node, settings.dsn, post), Notifying(node, settings.dsn, post)
    common = [kind(node, settings.dsn) for kind in (Schedule, Abandoning, Reminding, WaitingErasures)]
    of_schemes = [duty for scheme in node_schemes() for duty in scheme.jobs(node, settings.dsn, settings.spare_keys)]
    for duty in (*common, *of_schemes):
        node.watchers.append(duty.notice)
        node.spawn(duty.run())
    node.spawn(mailing.run())
    saved_usage = SavedUsage(post.provider, settings.state / "mail-usage.json")
    node.spawn(saved_usage.run())
    node.watchers.append(notifying.notice)
    node.spawn(notifying.run())
    await rpc.start()
    relax_collector()
    node.spawn(collect_often())
    if settings.held_ms:
        LoopWatch(settings.held_ms / 1000, threads=True).start()
    log.info("node is up", extra={"socket": str(settings.socket)})
    ending = asyncio.ensure_future(asked_to_end.wait())
    waited: set[asyncio.Future[Any]] = {ending, node.failed}
    await asyncio.wait(waited, return_when=asyncio.FIRST_COMPLETED)
    if node.failed.done():
        node.failed.result()
    await asyncio.gather(mailing.stop(), notifying.stop())
    await _hand_over(node)
    await saved_usage.synchronise()
    await rpc.stop()
    await node.stop()
    log.info("node has ended")


async def _hand_over(node: Node) -> None:
    """A leader that ends on purpose hands over to another node first."""
    if node.core.role != LEADER:
        return
    try:
        best = node.office.hand_over()
    except (NotLeader, ConfRefused) as error:
        log.warning("no other node took over as leader", extra={"error": str(error)})
        return
    with suppress(TimeoutError):
        await asyncio.wait_for(node.no_longer_leader(), HANDOVER_S)
    log.info("leadership handed over", extra={"to": best, "still_leader": node.core.role == LEADER})
