"""What a running host does every few seconds: it checks itself, tells the admins, and makes and copies its backups."""

import asyncio
import math
import os
import shutil
import signal
import sys
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from hashlib import sha256
from pathlib import Path

import msgspec
import psycopg

from .. import __version__
from ..http.pages.static import own_manifest
from ..http.views.host import HostProblem, HostView
from ..ledger.errors import Unavailable
from ..local.programs import EmbeddedError
from ..mail.letter import Letter
from ..mail.transport import MailDown
from ..node.operator import OperatorError, change_role, make_account, publish_pages
from . import backup, caddy, checks, health, mail_account, offsite, public_site
from .admins import holders_of
from .alarms import Alarms, send
from .config import HostConfig, HostError, HostFolder, replace_file
from .interim import InterimBackups, TimeBudget
from .peers import check_hosts
from .retention import BackupRecord, is_due, newest_usual, records_in
from .servers import HostServers
from .upgrade import is_upgrading

BACKUP_AGAIN_S, COPY_AGAIN_S, WELCOME_AGAIN_S = 120.0, 600.0, 3600.0
"""How long after a failure it is tried again: backups cost work, and providers block who fails to log in."""
STALLED_S = 7200.0
"""No backup takes this long. One that waits for a disk or for the database reports no failure."""
BACKUP_REMEDY = "run `ballot host backup` to try again"
SETTLING_S = 120.0
"""After this long it is a problem that the site or its certificate has not come, even if nothing complains."""
TIME_SERVER_S = 1800.0
"""A time server may take this long to set the clock."""
ROOMY = checks.LEAST_FREE + 0.02
"""A disk that was too full must have this much free, or every backup would raise the alarm again."""
PROXY_CHECK_S, CLOSED_PROXY_CHECK_S = 300.0, 10.0
MOST_LOG_BYTES = 20_000_000
FAILURES = (HostError, EmbeddedError, OperatorError, Unavailable, MailDown, OSError, psycopg.Error)

WELCOME = """Hello,

your voting server is ready, and you are its admin.

Make an election: {site}/manage/
See how the server is, and let others organise: {site}/ops/

Sign in with this address. You get a code by mail.
"""

Say = Callable[[str], None]


def _text_of(error: Exception) -> str:
    """Never empty, which would mean that all is well."""
    return str(error) or type(error).__name__


class CheckResults:
    """What each check found last: a problem with its remedy, or an empty text. Several threads report here."""

    def __init__(self, say: Say) -> None:
        self._say = say
        self._found: dict[str, str] = {}
        self._again_at: dict[str, float] = {}

    def all(self) -> dict[str, str]:
        return dict(self._found)

    def note(self, what: str, detail: str) -> None:
        if detail and self._found.get(what, "").partition("\n")[0] != detail.partition("\n")[0]:
            self._say(f"{what}: {detail}")
        self._found[what] = detail

    @contextmanager
    def minding(self, what: str, rest_s: float = 0.0, remedy: str = "") -> Iterator[None]:
        """A failure stops nothing else. It is said once, and stays until it works. `remedy`: if the error has none."""
        try:
            yield
        except Exception as error:  # Even one that nobody foresaw is no reason to stop the voting.
            self.note(what, f"{error}: {remedy}" if remedy and not isinstance(error, HostError) else _text_of(error))
            self._again_at[what] = time.monotonic() + rest_s
        else:
            self.note(what, "")

    def is_time_for(self, what: str) -> bool:
        return time.monotonic() >= self._again_at.get(what, 0.0)


class Backups:
    """`make` and `copy` each have a thread, because a disk or another machine may keep them waiting."""

    def __init__(self, folder: HostFolder, config: HostConfig, servers: HostServers, findings: CheckResults, say: Say):
        self._folder, self._config, self._servers, self._findings, self._say = folder, config, servers, findings, say
        self.records: list[BackupRecord] = []
        self.copied: BackupRecord | None = None
        self._usual_copied: BackupRecord | None = None
        self._last_tried: BackupRecord | None = None
        self._interim = InterimBackups(folder, config)
        self._copying_budget = TimeBudget()
        self._checked_at = math.inf  # A host that waits to be added to a cluster makes none yet.

    def make(self) -> None:
        folder, config, postgres = self._folder, self._config, self._servers.postgres
        self._checked_at = min(self._checked_at, time.monotonic())
        try:
            self.records = backup.own_records(folder, config)
            with psycopg.connect(postgres.dsn, connect_timeout=health.TIMEOUT_S) as connection:
                progress = backup.progress_of(connection)
            now = backup.server_time(folder, config)
            is_needed = is_due(self.records, progress, now, config.backup_key)
        except psycopg.OperationalError:
            return  # PostgreSQL is being started again.
        except Exception as error:
            self._findings.note("backup", f"{error}: {BACKUP_REMEDY}")
            return
        self._checked_at = time.monotonic()
        # A backup that the operator has made ends the wait after a failure.
        if is_needed and not self._findings.is_time_for("backup"):
            return
        with self._findings.minding("backup", BACKUP_AGAIN_S if is_needed else 0.0, BACKUP_REMEDY):
            is_elsewhere = backup.usable_folder(folder, config) != folder.own_backups
            if is_needed or (is_elsewhere and records_in(folder.own_backups, backup.server_id(folder, config))):
                self._say(f"backup: {backup.make_backup(folder, config, postgres.dsn, postgres.programs)}")
                self.records = backup.own_records(folder, config)
            else:
                self._make_interim(now)
            checks.backup_log(self.records)
            checks.backup_folder(folder, config)

    def _make_interim(self, now: datetime) -> None:
        """Makes an interim backup if one is due. Raises the error of the last attempt, so that its alarm lasts."""
        if file := self._interim.make_if_due(self._servers.postgres, self.records[-1], now):
            self._say(f"interim backup: {file}")
            self.records = backup.own_records(self._folder, self._config)
        if self._interim.failure:
            raise self._interim.failure.with_traceback(None)

    def check_for_stall(self) -> None:
        """For another thread than that of `make`."""
        if time.monotonic() > self._checked_at + STALLED_S and not self._findings.all().get("backup"):
            self._findings.note(
                "backup",
                f"it has been waiting for hours, for the database or for {self._folder.backups(self._config)}: "
                "see that this folder can be listed, and run `systemctl restart ballot`",
            )

    def copy(self) -> None:
        """Copies the newest usual backup, and only once that has arrived, the interim backups that follow it."""
        records = self.records
        usual = newest_usual(records)
        if not self._config.copy_to:
            self._findings.note("copy", "")
        elif usual is None:
            return
        elif usual != self._usual_copied:
            self._copy_usual(usual)
        elif records[-1] != self.copied and self._may_try(records[-1]) and self._copying_budget.is_ready():
            self._last_tried = records[-1]
            with self._findings.minding("copy", COPY_AGAIN_S, BACKUP_REMEDY), self._copying_budget.working():
                if offsite.takes_interim(self._folder, self._config):
                    self.copied = offsite.copy_newest(self._folder, self._config, interim=True)

    def _copy_usual(self, usual: BackupRecord) -> None:
        if self._may_try(usual):
            self._last_tried = usual
            with self._findings.minding("copy", COPY_AGAIN_S, BACKUP_REMEDY):
                self.copied = self._usual_copied = offsite.copy_newest(self._folder, self._config)
                self._copying_budget = TimeBudget()

    def _may_try(self, record: BackupRecord) -> bool:
        """After a failure it waits, but not with a new backup, which the operator may have made to try again."""
        return record != self._last_tried or self._findings.is_time_for("copy")


class Upkeep:
    def __init__(self, folder: HostFolder, config: HostConfig, servers: HostServers, say: Say) -> None:
        self._folder, self._config, self._servers, self._say = folder, config, servers, say
        self.findings = CheckResults(say)
        self.backups = Backups(folder, config, servers, self.findings, say)
        self._alarms, self._hangs = Alarms(folder, config), health.Hangs()
        self._certificate_until: datetime | None = None
        self._started_at = time.monotonic()
        # A restart does not end the alarm about a clock that nothing sets.
        self._clock_set_at = self._started_at - (TIME_SERVER_S if self._alarms.is_raised("clock") else 0.0)
        self._python = Path(sys.executable).resolve()
        self._is_proxied = self._are_metrics_closed = bool(config.behind_proxy) and not config.is_local
        self._next_proxy_check = 0.0
        self.has_served = self.is_ready = self._is_clock_ahead = False

    @property
    def _has_settled(self) -> bool:
        return time.monotonic() > self._started_at + SETTLING_S

    def look(self) -> None:
        """One round of checks."""
        if not self.has_served and self._servers.node.is_ready():
            with self.findings.minding("node"):
                self._begin()
        if self.has_served or (self._has_settled and self._folder.version.exists()):
            self._mind_processes()
            self._mind_hosts()
        self._mind_machine()
        self.backups.check_for_stall()
        if not (self._is_clock_ahead and self.is_ready):  # It would only seem to have ended.
            self._mind_certificate()
        is_reachable = self.has_served and bool(self._config.behind_proxy or self._certificate_until)
        if is_reachable and self._config.is_first and self.findings.is_time_for("mail"):
            with self.findings.minding("mail", WELCOME_AGAIN_S):
                self._welcome()
        is_ready = self.is_ready or (is_reachable and ("backup" in self.findings.all() or self._has_settled))
        if self._folder.version.exists():
            self._tell_admins()
        with suppress(OSError):  # On a full disk the page shows the last status, with its time.
            replace_file(self._folder.status, msgspec.json.encode(self._view(is_ready)))
            shorten(self._servers.node.log)
        if is_ready and not self.is_ready:
            self._say(f"ready: {self._config.site}")
        self.is_ready = is_ready

    def check_proxy(self) -> None:
        """Opens the metrics while the operator's proxy hides them. It has a thread, because the proxy may be slow."""
        if not (self._is_proxied and self.has_served) or time.monotonic() < self._next_proxy_check:
            return
        with suppress(HostError):  # The doctor and the uptime monitor report a site that cannot be reached.
            self._are_metrics_closed = not public_site.hides_metrics(self._config)
        pause_s = CLOSED_PROXY_CHECK_S if self._are_metrics_closed else PROXY_CHECK_S
        self._next_proxy_check = time.monotonic() + pause_s

    def _begin(self) -> None:
        """Publishes which pages are served, and notes that this version has the database now."""
        settings = self._servers.node.settings
        if self._config.is_first:
            manifest = own_manifest(settings.public_urls, settings.casts_url, settings.accepted_recoveries)
            asyncio.run(publish_pages(settings, sha256(manifest).digest()))
        replace_file(self._folder.version, __version__.encode())
        self.has_served = True

    def _mind_processes(self) -> None:
        """Ends a process that hangs. The supervisor then starts it again."""
        settings, pids = self._servers.node.settings, self._servers.pids()
        answered = dict(health.answers(settings, self._config))
        with self.findings.minding("site"):
            health.site(self._folder, settings, answered)
        hung = self._hangs.find(answered, pids, time.monotonic())
        if hung and self._servers.pids().get(hung) == pids[hung]:
            self._say(f"{hung} hangs, and is ended")
            with suppress(ProcessLookupError):
                os.killpg(pids[hung], signal.SIGKILL)
        if answered["PostgreSQL"] and self.has_served:
            with suppress(*FAILURES):
                self._alarms.remember(asyncio.run(asyncio.wait_for(holders_of(settings, "admin"), health.TIMEOUT_S)))

    def _mind_hosts(self) -> None:
        with suppress(*health.NO_ANSWER):
            status, members = health.cluster_status(self._servers.node.settings)
            with self.findings.minding("hosts"):
                check_hosts(self._config, status, members)

    def _mind_certificate(self) -> None:
        if self._config.behind_proxy:
            self.findings.note("certificate", "")
            return
        complaint = caddy.complaint(self._folder.caddy)
        try:
            valid = checks.validity(self._config, complaint)
        except HostError as error:
            # A Caddy that does not answer is the site's problem.
            if complaint or ((self.is_ready or self._has_settled) and not self.findings.all().get("site")):
                self.findings.note("certificate", str(error))
            return
        self._certificate_until = valid.until
        with self.findings.minding("certificate"):
            checks.certificate(valid, datetime.now(UTC), complaint)

    def _mind_machine(self) -> None:
        with self.findings.minding("disk"):
            checks.disk(self._folder.path, ROOMY if self._alarms.is_raised("disk") else checks.LEAST_FREE)
        with self.findings.minding("upgrade"):
            if Path(sys.executable).resolve() != self._python:
                raise HostError("Python has changed, and the next restart will fail: run `ballot host upgrade`")
        self._mind_clock()
        self._mind_database()
        if self.has_served and self._folder.upgrade.exists() and not is_upgrading(self._folder.path):
            # An interrupted upgrade left its copies of the database, which may link votes to voters.
            shutil.rmtree(self._folder.upgrade, ignore_errors=True)

    def _mind_clock(self) -> None:
        if time.monotonic() > self._clock_set_at + TIME_SERVER_S / 2 and not checks.is_clock_unset():
            self._clock_set_at = time.monotonic()
        try:
            clock = health.ledger_status(self._servers.node.settings).clock
        except health.NO_ANSWER:
            return
        was_ahead, self._is_clock_ahead = self._is_clock_ahead, clock.jump_us > 0
        if was_ahead and not self._is_clock_ahead and (redis := self._servers.pids().get("Redis")):
            os.kill(redis, signal.SIGTERM)  # The limits that it began to count meanwhile would last for weeks.
        with self.findings.minding("clock"):
            checks.kept_time(clock)
            if time.monotonic() > self._clock_set_at + TIME_SERVER_S:
                checks.time_server()

    def _mind_database(self) -> None:
        """Damaged tables are left out: they are reported as the reason why the site is down."""
        with suppress(*health.NO_ANSWER):
            alerts = dict(health.ledger_status(self._servers.node.settings).alerts)
            for topic in ("fork", "index"):  # An alarm that is raised hides later ones of its topic.
                self.findings.note(topic, alerts.pop(topic, ""))
            self.findings.note("database", "\n\n".join(found for name, found in alerts.items() if name != "tables"))

    def _tell_admins(self) -> None:
        found = self.findings.all()
        if found.get("site") and (cause := found.pop("servers", "")):
            found["site"] += f"\n\n{cause}"
        self._alarms.review(found)
        self.findings.note("alarm", self._alarms.failure)

    def _welcome(self) -> None:
        """Makes the admin and mails the link, once for each address: a role that was taken away stays away."""
        config, settings, noted = self._config, self._servers.node.settings, self._folder.welcomed
        if noted.exists() and noted.read_text() == config.admin:
            return
        asyncio.run(make_account(settings, config.admin))
        for role in ("admin", "organiser"):
            asyncio.run(change_role(settings, config.admin, role))
        letter = Letter(f"{config.name}: your voting server is ready", WELCOME.format(site=config.site))
        send(self._folder, config, [config.admin], letter)
        replace_file(noted, config.admin.encode())
        mail_account.note_sent(settings)
        self._say(f"{config.admin} is the admin, and was mailed a link")

    def _view(self, is_ready: bool) -> HostView:
        records, copied, usage = self.backups.records, self.backups.copied, shutil.disk_usage(self._folder.path)
        usual = newest_usual(records)
        return HostView(
            at=datetime.now(UTC),
            ready=is_ready,
            disk_free=usage.free,
            disk_size=usage.total,
            certificate_until=self._certificate_until,
            backup_at=records[-1].at if records else None,
            backups=len(records),
            backup_folder=str(self._folder.backups(self._config)),
            problems=[HostProblem(what, detail) for what, detail in sorted(self.findings.all().items()) if detail],
            copy_to=self._config.copy_to,
            copy_at=copied.at if copied else None,
            metrics_closed=self._are_metrics_closed,
            usual_backup_at=usual.at if usual else None,
        )


def shorten(log: Path) -> None:
    """Keeps a long log as the one before, and empties it. The processes go on writing at its end."""
    if log.stat().st_size > MOST_LOG_BYTES:
        shutil.copyfile(log, log.with_suffix(".old"))
        os.truncate(log, 0)
