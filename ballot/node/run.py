"""`ballot node`: runs the ledger process of one node."""

import asyncio
import logging
import signal
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from functools import partial
from typing import Any, Protocol

import uvloop

from ..ledger.node import Node
from ..ledger.raft.core import LEADER
from ..ledger.raft.messages import ConfRefused, NotLeader
from ..ledger.rpc import RpcServer
from ..ledger.store.migrate import migrate, require_migrated
from ..ledger.store.outages import is_connection_lost
from ..ledger.store.purge import Purger
from ..ledger.store.table import install_genesis
from ..loop_watch import LoopWatch
from ..mail.saved_usage import SavedUsage
from ..projections.engine.frozen import machine_for
from ..projections.engine.scrub.inherited import adopt_inherited_tables
from ..projections.engine.scrub.process import ScrubTarget
from ..projections.engine.scrub.record import load_record
from ..projections.engine.scrub.scrubber import Scrubber
from ..projections.engine.upkeep import CHECK_TABLES, TableWatch, prepare_tables
from ..projections.jobs.abandoning import Abandoning
from ..projections.jobs.confirming import Confirming
from ..projections.jobs.duties import Schedule
from ..projections.jobs.duty import Duty, DutyGroup
from ..projections.jobs.fork_reporting import ForkReporting
from ..projections.jobs.held_withdrawals import HeldWithdrawals
from ..projections.jobs.labelling import Labelling
from ..projections.jobs.mail_writing import MailSender
from ..projections.jobs.mailing import Mailing
from ..projections.jobs.notifying import Notifying
from ..projections.jobs.reminding import Reminding
from ..projections.jobs.waiting_erasures import WaitingErasures
from ..projections.scheme import node_schemes
from ..voting.state import Scope
from ..voting.tables import TABLES
from .collector import collect_often, relax_collector
from .config import Settings
from .last_fault import note_fault
from .mail_sender import make_inbox, make_post
from .recovery_order import read_order
from .restart import DatabaseLost, reconnect, reconnecting, start_again
from .resync.checks import TOPIC as RESYNC
from .resync.checks import answer_peer
from .returned_mail import ReturnedMail
lazy from .settling import finish_recovery

log = logging.getLogger("ballot.node.run")

HANDOVER_S = 1.0


class _Job(Protocol):
    async def run(self) -> None: ...


def prepare_database(settings: Settings) -> None:
    """Updates or checks the database's schema, and writes the genesis."""
    (migrate if settings.migrate else require_migrated)(settings.dsn)
    install_genesis(settings.dsn, settings.genesis())


def run_node(settings: Settings, last_epoch: int) -> None:
    """Runs until SIGTERM or SIGINT. `last_epoch` comes from `await_database`. Raises the error if the node fails."""
    _warn_of_lost_state_file(settings, last_epoch)
    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
        with reconnecting(last_epoch):
            runner.run(prepare_tables(settings.dsn, settings.vault()))
            runner.run(adopt_inherited_tables(_scrub_target(settings)))
        try:
            starts_again = runner.run(_run(settings))
        except DatabaseLost as lost:
            # At once, because an orderly end might wait for the database. The answer with the new epoch may be lost.
            reconnect(lost, lost.epoch or last_epoch + 1)
    if starts_again:
        start_again()


def _warn_of_lost_state_file(settings: Settings, last_epoch: int) -> None:
    path = settings.state_file
    if last_epoch and not (path.exists() and path.stat().st_size):
        warning = "the state file is missing or empty, so nothing shows whether the database is a snapshot or a copy"
        log.warning(warning, extra={"path": str(path)})


def _scrub_target(settings: Settings) -> ScrubTarget:
    return ScrubTarget(settings.dsn, settings.secret("data_key"), str(settings.state))


async def _finish_interrupted_recovery(settings: Settings) -> None:
    if read_order(settings.state):
        for line in await finish_recovery(settings):
            log.warning("finished an interrupted recovery", extra={"report": line})


def _duties(node: Node, settings: Settings, post: MailSender) -> list[Duty[Any]]:
    common = [kind(node, settings.dsn) for kind in (Schedule, Abandoning, Reminding, Labelling, HeldWithdrawals)]
    of_schemes = [duty for scheme in node_schemes() for duty in scheme.jobs(node, settings.dsn, settings.spare_keys)]
    return [*common, WaitingErasures(node, settings.dsn, post), *of_schemes]


async def _run(settings: Settings) -> bool:
    """Returns whether the process is to start again. Raises DatabaseLost."""
    await _finish_interrupted_recovery(settings)
    loop = asyncio.get_running_loop()
    asked_to_end, asked_to_restart = asyncio.Event(), asyncio.Event()
    for number in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(number, asked_to_end.set)
    node_settings = settings.node_settings()
    node = Node(node_settings, await machine_for(settings.dsn, node_settings.vault))
    forks = ForkReporting(node, settings.dsn)
    rpc = RpcServer(node, asked_to_restart.set, forks.unacknowledged_ids)
    watch = TableWatch(settings.dsn, node_settings.vault, node.machine)
    with _noticing_loss(node, asked_to_end):
        node.damage = await watch.damage()
        last_scrub = await load_record(settings.dsn)
        await Confirming.start(node, settings.dsn)
        await node.repairs.refresh()
        await node.start()
        scrubber = Scrubber(node, _scrub_target(settings), last_scrub)
        scrubber.start()
    node_settings.vault.repair = node.parts.repair
    node.answers[CHECK_TABLES] = watch.hurry
    node.answers[RESYNC] = partial(answer_peer, node)
    post = make_post(settings)
    mailing, notifying = Mailing(node, settings.dsn, post), Notifying(node, settings.dsn, post)
    duty_group = DutyGroup(settings.dsn, _duties(node, settings, post))
    saved_usage = SavedUsage(post.provider, settings.state / "mail-usage.json")
    node.spawn(saved_usage.run())
    private_tables = [name for name, table in TABLES.items() if table.scope is Scope.NODES]
    purger = Purger(settings.dsn, private_tables, settings.state, settings.purge_s)
    node.watchers += [watch.notice, scrubber.notice, purger.notice, notifying.notice, forks.notice]
    node.watchers += [duty.notice for duty in duty_group.duties]
    node.alerts["index"] = node.repairs.alert
    node.alerts |= {"skipped": watch.skipped, "purge": lambda: purger.overdue, "fork": forks.alert}
    readers = [ReturnedMail(node, settings, inbox, post.provider)] if (inbox := make_inbox(settings)) else []
    node.spawn(_work_while_sound(node, watch, [duty_group, mailing, notifying, forks, *readers]))
    node.spawn(purger.run())
    await rpc.start()
    relax_collector()
    node.spawn(collect_often())
    if settings.held_ms:
        LoopWatch(settings.held_ms / 1000, threads=True).start()
    note_fault(settings.state, "")
    log.info("node is up", extra={"socket": str(settings.socket)})
    endings = [asyncio.ensure_future(asked.wait()) for asked in (asked_to_end, asked_to_restart)]
    waited: set[asyncio.Future[Any]] = {*endings, node.failed}
    await asyncio.wait(waited, return_when=asyncio.FIRST_COMPLETED)
    if node.failed.done():
        with _noticing_loss(node, asked_to_end):
            node.failed.result()
    await asyncio.gather(mailing.stop(), notifying.stop())
    await _hand_over(node)
    await saved_usage.synchronise()
    await rpc.stop()
    await node.stop()
    log.info("node has ended")
    return not asked_to_end.is_set()


@contextmanager
def _noticing_loss(node: Node, asked_to_end: asyncio.Event) -> Iterator[None]:
    """Raises DatabaseLost for a lost connection, unless the process is to end anyway."""
    try:
        yield
    except Exception as error:
        if is_connection_lost(error) and not asked_to_end.is_set():
            raise DatabaseLost(node.table.epoch) from error
        raise


async def _work_while_sound(node: Node, watch: TableWatch, jobs: Sequence[_Job]) -> None:
    """Jobs act on what the tables say. With wrong or outdated tables they would fill the log with nonsense."""
    await node.rejoin.done.wait()
    if not node.damage:
        async with asyncio.TaskGroup() as group:
            running = [group.create_task(job.run()) for job in jobs]
            running.append(group.create_task(watch.run(node)))
            await node.distrusted.wait()
            for task in running:
                task.cancel()
    log.critical("the node does not serve, and its jobs are stopped", extra={"reason": node.damage})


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
