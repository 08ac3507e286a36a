"""All checks of a host that is set up."""

import asyncio
import shutil
import sys
from collections.abc import Callable, Iterator
from contextlib import suppress
from datetime import datetime
from pathlib import Path
from typing import Literal

import psycopg

from ..http.views.host import read_status
from ..local.embedded import EmbeddedPostgres
from ..local.programs import EmbeddedError, redis_program
from . import caddy, checks, health, interim, mail_account, offsite, public_site, single_sign_on
from .admins import holders_of
from .backup import checked_hash, own_records, server_time
from .config import HostConfig, HostError, HostFolder
from .peers import check_hosts
from .retention import BackupRecord, newest_usual
from .servers import is_running, node_settings
from .upgrade import is_upgrading

Verdict = Literal["ok", "WARN", "WRONG"]
SITE_REMEDY = (
    "see that the proxy, if you have one, runs and passes requests on. If the site works from outside, but a router "
    "keeps this machine from reaching it, add the name to /etc/hosts"
)


def _repeat_problems(folder: HostFolder, *topics: str) -> None:
    """Raises HostError with what only the running server knows."""
    status = read_status(folder.status) if is_running(folder) else None
    for problem in status.problems if status else ():
        if problem.what in topics:
            raise HostError(problem.detail)


def _server(folder: HostFolder, config: HostConfig) -> str:
    if is_upgrading(folder.path):
        raise HostError("`ballot host upgrade` is running, and starts the server by itself: wait for it")
    if not is_running(folder):
        raise HostError("it does not run: `systemctl start ballot` starts it, and `journalctl -u ballot` says why")
    status = read_status(folder.status)
    if status is None or not status.ready:
        raise HostError("it is not ready yet: `journalctl -u ballot` says why")
    settings = node_settings(folder, config)
    health.site(folder, settings, dict(health.answers(settings, config)))
    _repeat_problems(folder, "servers", "node", "fork", "database", "mail", "alarm", "upgrade")
    if not asyncio.run(holders_of(settings, "admin")):
        raise HostError(
            f"it has no admin: run `. {folder.node(config)}/environment`, and `ballot operator grant ADDRESS admin`"
        )
    return "it runs, and answers"


def _hosts(folder: HostFolder, config: HostConfig) -> str:
    if is_running(folder):
        with suppress(*health.NO_ANSWER):
            return check_hosts(config, *health.cluster_status(node_settings(folder, config)))
    raise checks.Advice("they can be checked only while the server runs")


def _site(config: HostConfig) -> str:
    try:
        are_hidden = public_site.hides_metrics(config)
    except HostError as error:
        raise HostError(f"{error}: {SITE_REMEDY}") from error
    if not are_hidden and not config.is_local:
        raise HostError("your proxy does not set the header Via, so the server keeps its metrics closed: add it")
    return f"{config.site} answers"


def _readers(config: HostConfig) -> str:
    if config.public:
        return "anybody can read the log, with every result: `ballot host install --members-only` closes it"
    return "only admins can read the log, and members their elections: `ballot host install --public` opens it to all"


def _programs(folder: HostFolder, config: HostConfig) -> str:
    if not (is_running(folder) and folder.version.exists()):
        raise checks.Advice("they can be checked only while the server runs")
    programs = {
        "Python": Path(sys.executable),
        "PostgreSQL": EmbeddedPostgres(folder.node(config) / "postgres").programs / "postgres",
        "Redis": redis_program(),
    }
    if not config.behind_proxy:
        programs["Caddy"] = Path(shutil.which("caddy") or "caddy")
    return checks.replaced_programs(programs, folder.version.stat().st_mtime)  # Each start writes this file.


def _certificate(folder: HostFolder, config: HostConfig, now: datetime) -> str:
    if config.behind_proxy:
        raise checks.Advice("your own proxy has it, so the server neither checks nor renews it")
    complaint = caddy.complaint(folder.caddy)
    return checks.certificate(checks.validity(config, complaint), now, complaint)


def _clock(folder: HostFolder, config: HostConfig) -> str:
    if is_running(folder):
        with suppress(*health.NO_ANSWER):  # The line about the server says so.
            checks.kept_time(health.ledger_status(node_settings(folder, config)).clock)
    return checks.time_server()


def _newest_of_each_kind(records: list[BackupRecord]) -> list[BackupRecord]:
    """Selects the newest usual backup, and the newest interim one if that is later."""
    return [record for record in records if record in (newest_usual(records), records[-1])]


def _backup(folder: HostFolder, config: HostConfig, now: datetime) -> str:
    checks.backup_folder(folder, config)
    found = checks.backup(records := own_records(folder, config), now)
    for record in _newest_of_each_kind(records):
        checked_hash(folder, config, record)
    if records[-1].needs_another_key(config.backup_key):
        raise HostError("no backup opens with the new key yet: run `ballot host backup`")
    _repeat_problems(folder, "backup")
    return found


def _interim(folder: HostFolder, config: HostConfig) -> str:
    if config.backup_every <= 0:
        return "interim backups are turned off: `ballot host install --backup-every 10` turns them on"
    if (records := own_records(folder, config)) and (obstacle := interim.obstacle(folder, config, records[-1])):
        raise checks.Advice(f"no interim backups are made, because {obstacle}")
    schedule = f"an interim backup is due every {config.backup_every} min while people vote"
    if not offsite.takes_interim(folder, config):
        raise checks.Advice(f"{schedule}, but it is not copied, because {config.copy_to} may keep deleted files")
    return schedule


def _copy(folder: HostFolder, config: HostConfig, now: datetime) -> str:
    if not config.copy_to:
        raise checks.Advice("no backup leaves this machine: use `ballot host install --copy-to`")
    there = offsite.copies(folder, config)
    copied = [record for record in own_records(folder, config) if there.get(record.name) == record.size]
    if (usual := newest_usual(copied)) is None or now - usual.at > checks.BACKUP_LATE:
        lack = "lacks the daily backup" if copied and copied[-1].interim else "has no recent backup"
        raise HostError(f"{config.copy_to} {lack}: run `ballot host backup`, which says what hinders it")
    _repeat_problems(folder, "copy")
    if copied[-1].needs_another_key(config.backup_key):
        raise HostError(f"no backup in {config.copy_to} opens with the new key yet: run `ballot host backup`")
    for record in _newest_of_each_kind(copied):
        if not offsite.is_intact(folder, config, record):
            offsite.copy_newest(folder, config, interim=record.interim)
            raise checks.Advice(f"{record.name} was damaged in {config.copy_to}, which has a good copy now: check it")
    return f"{config.copy_to} has the backup of {copied[-1].at:%Y-%m-%d %H:%M} UTC, and its hash is right"


def examine(folder: HostFolder, *, test_mail: bool = False) -> Iterator[tuple[str, Verdict, str]]:
    """What was checked, the verdict, and what was found. Raises HostError if there is no host."""
    config = folder.config()
    now = server_time(folder, config)
    every: dict[str, Callable[[], str]] = {
        "server": lambda: _server(folder, config),
        "name": lambda: checks.name_leads_here(config),
        "site": lambda: _site(config),
        "readers": lambda: _readers(config),
        "certificate": lambda: _certificate(folder, config, now),
        "clock": lambda: _clock(folder, config),
        "disk": lambda: checks.disk(folder.path),
        "programs": lambda: _programs(folder, config),
        "mail": lambda: (mail_account.send_test if test_mail else mail_account.check)(folder, config),
        "inbox": lambda: mail_account.check_inbox(folder, config),
        "SPF": lambda: checks.spf(config),
        "DKIM": lambda: checks.dkim(config),
        "DMARC": lambda: checks.dmarc(config),
        "backup": lambda: _backup(folder, config, now),
        "interim": lambda: _interim(folder, config),
        "copy": lambda: _copy(folder, config, now),
    }
    if config.oidc_issuer:
        every["sign-in"] = lambda: single_sign_on.check(folder, config)
    if config.hosts:
        every["hosts"] = lambda: _hosts(folder, config)
    for what, check in every.items():
        try:
            yield what, "ok", check()
        except checks.Advice as advice:
            yield what, "WARN", str(advice)
        except (HostError, EmbeddedError, OSError, psycopg.Error) as error:
            yield what, "WRONG", str(error)
    if warning := checks.provider_warning(config):
        yield "provider", "WARN", warning
    if warning := checks.sender_warning(config):
        yield "sender", "WARN", warning
    if warning := offsite.trash_warning(folder, config):
        yield "trash", "WARN", warning
