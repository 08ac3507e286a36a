"""Keeps a host running: starts again what dies, and has the upkeep done beside that."""

import time
from collections import deque
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from threading import Event, Thread

import psycopg

from .. import __version__
from ..ledger.store.damage import CORRUPTION
from ..ledger.store.migrate import SchemaTooOld, require_migrated
from ..local.embedded import tail
from ..local.machine import FolderInUse
from ..node.last_fault import last_fault
from . import backup, checks
from .alarms import Alarms
from .config import HostConfig, HostError, HostFolder
from .servers import HostServers, host_servers
from .upgrade import is_upgrading
from .upkeep import Say, Upkeep
from .watchdog import Watchdog, watched

TURN_S, CHORES_S, START_AGAIN_S = 0.5, 10.0, 5.0
LOOP_RESTARTS, LOOP_S = 5, 600.0
"""So many restarts of one process in so long are a loop."""
CLOCK_SET_S = 90.0
"""Until so long after the machine has booted, the start waits for a time server to set the clock."""


def supervise(folder: HostFolder, say: Say) -> None:
    """Runs until it is interrupted. Raises HostError, FolderInUse, EmbeddedError if the host cannot start."""
    with watched() as watchdog:
        # systemd's own wait for the clock has no end, and would keep a server down whose time server is away.
        while time.clock_gettime(time.CLOCK_BOOTTIME) < CLOCK_SET_S and checks.is_clock_unset():
            time.sleep(1)
        while True:
            config = folder.config()
            with alarm_on_failure(folder), host_servers(folder, config) as servers:
                _prepare_start(folder, config, servers, say)
                Supervisor(folder, config, servers, say).watch(watchdog)
            say("the settings have changed: starting again")


@contextmanager
def alarm_on_failure(folder: HostFolder) -> Iterator[None]:
    """Tells the admins that a server which has served before cannot start: once, however often systemd tries."""
    try:
        yield
    except Exception as error:
        if folder.version.exists() and not isinstance(error, FolderInUse) and not is_upgrading(folder.path):
            detail = f"{error}\n\nThe server cannot start. `journalctl -u ballot` has more."
            Alarms(folder, folder.config()).review({"site": detail}, at_once=True)
        raise


def _prepare_start(folder: HostFolder, config: HostConfig, servers: HostServers, say: Say) -> None:
    """Raises HostError if a single server has lost its log. A host of a cluster copies it from the others."""
    if not folder.version.exists() or is_upgrading(folder.path):
        return  # It has never served from this folder, or the upgrade has just made a backup.
    if _has_log(servers.postgres.dsn):
        _back_up_before_update(folder, config, servers, say)
    elif not config.hosts:
        raise HostError(
            "the database is empty, although this server has run before. If its disk is only not mounted, mount it. "
            "Otherwise bring the newest backup into an empty folder with `ballot host restore`"
        )


def _has_log(dsn: str) -> bool:
    with psycopg.connect(dsn, autocommit=True) as connection:
        try:
            return connection.execute("select from ledger_entry limit 1").fetchone() is not None
        except psycopg.errors.UndefinedTable:
            return False
        except CORRUPTION:
            return True  # The node finds out what is damaged.


def _back_up_before_update(folder: HostFolder, config: HostConfig, servers: HostServers, say: Say) -> None:
    """Makes a backup if this version is new, because it may change the database for good."""
    dsn = servers.postgres.dsn
    is_update = folder.version.read_text() != __version__
    try:
        require_migrated(dsn)
    except SchemaTooOld:
        is_update = True
    except CORRUPTION:
        pass  # The node finds out what is damaged.
    if is_update:
        say(f"a backup before the update: {backup.make_backup(folder, config, dsn, servers.postgres.programs)}")


class Supervisor:
    def __init__(self, folder: HostFolder, config: HostConfig, servers: HostServers, say: Say) -> None:
        self._folder, self._config, self._servers, self._say = folder, config, servers, say
        self._upkeep = Upkeep(folder, config, servers, say)
        self._restarts: dict[str, deque[float]] = {}
        self._ended = Event()
        self._crash: Exception | None = None

    def watch(self, watchdog: Watchdog) -> None:
        """Returns when the settings have changed. Chores run beside it, so that none delays a restart or another."""
        self._servers.start()
        if self._folder.is_joining(self._config):
            self._say("this host serves as soon as `ballot host grow` has added it")
        upkeep = self._upkeep

        def look() -> None:
            watchdog.beat("upkeep")
            upkeep.look()

        def back_up() -> None:
            if upkeep.has_served:
                upkeep.backups.make()

        looking, *_ = [self._repeat(chore) for chore in (look, back_up, upkeep.backups.copy, upkeep.check_proxy)]
        try:
            while not self._have_settings_changed():
                watchdog.beat("supervisor")
                time.sleep(TURN_S)
                if self._crash is not None:
                    raise self._crash
                self._revive()
        finally:
            self._ended.set()
            looking.join(2 * CHORES_S)  # Or it might write a status after the servers have gone.
            watchdog.rest()

    def _have_settings_changed(self) -> bool:
        """A file that cannot be read stops nothing: somebody may be editing it, and no start could succeed."""
        config = self._config
        with self._upkeep.findings.minding("settings"):
            config = self._folder.config()
        return config != self._config

    def _repeat(self, chore: Callable[[], None]) -> Thread:
        def loop() -> None:
            try:
                while not self._ended.wait(CHORES_S if self._upkeep.is_ready else TURN_S):
                    chore()
            except Exception as error:
                self._crash = error

        (thread := Thread(target=loop, daemon=True)).start()
        return thread

    def _revive(self) -> None:
        """Raises HostError if the node ends before it has ever served: it would only do so again."""
        log, findings = self._servers.node.log, self._upkeep.findings
        if not self._upkeep.has_served and not self._servers.node_runs:
            fault = last_fault(self._servers.node.settings.state)
            raise HostError(fault or f"the node did not start; its log is {log}:\n{tail(log)}")
        if not findings.is_time_for("servers"):
            return
        with findings.minding("servers", START_AGAIN_S):
            for name in self._servers.start():
                self._say(f"{name} had ended and was started again")
                self._restarts.setdefault(name, deque(maxlen=LOOP_RESTARTS)).append(time.monotonic())
            for name, times in self._restarts.items():
                if len(times) == LOOP_RESTARTS and times[0] > time.monotonic() - LOOP_S:
                    raise HostError(
                        f"{name} keeps ending: check disk and memory, and read its log in {self._folder.path}"
                    )
