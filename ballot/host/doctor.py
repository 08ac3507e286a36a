"""All checks of a host that is set up."""

from collections.abc import Callable, Iterator
from contextlib import suppress
from datetime import datetime
from typing import Literal

from ..http.views.host import read_status
from . import caddy, checks, health, offsite
from .backup import own_records, server_time
from .config import HostConfig, HostError, HostFolder
from .servers import is_running, node_settings
from .upgrade import is_upgrading

Verdict = Literal["ok", "WARN", "WRONG"]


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
    _repeat_problems(folder, "servers", "node", "mail", "alarm", "upgrade")
    return "it runs, and answers"


def _certificate(folder: HostFolder, config: HostConfig, now: datetime) -> str:
    if config.behind_proxy:
        raise checks.Advice("your own proxy has it, so the server neither checks nor renews it")
    complaint = caddy.complaint(folder.caddy)
    return checks.certificate(checks.validity(config, complaint), now, complaint)


def _clock(folder: HostFolder, config: HostConfig) -> str:
    if is_running(folder):
        with suppress(*health.NO_ANSWER):  # The line about the server says so.
            checks.kept_time(health.ledger_status(node_settings(folder, config))["clock"])
    return checks.time_server()


def _backup(folder: HostFolder, config: HostConfig, now: datetime) -> str:
    checks.backup_folder(folder, config)
    found = checks.backup(own_records(folder, config), now)
    _repeat_problems(folder, "backup")
    return found


def _copy(folder: HostFolder, config: HostConfig, now: datetime) -> str:
    if not config.copy_to:
        raise checks.Advice("no backup leaves this machine: use `ballot host install --copy-to`")
    there = offsite.copies(folder, config)
    copied = [record for record in own_records(folder, config) if there.get(record.name) == record.size]
    if not copied or now - copied[-1].at > checks.BACKUP_LATE:
        raise HostError(f"{config.copy_to} has no recent backup: run `ballot host backup`, which says what hinders it")
    _repeat_problems(folder, "copy")
    return f"{config.copy_to} has the backup of {copied[-1].at:%Y-%m-%d %H:%M} UTC"


def examine(folder: HostFolder) -> Iterator[tuple[str, Verdict, str]]:
    """What was checked, the verdict, and what was found. Raises HostError if there is no host."""
    config = folder.config()
    now = server_time(folder, config)
    every: dict[str, Callable[[], str]] = {
        "server": lambda: _server(folder, config),
        "name": lambda: checks.name_leads_here(config),
        "certificate": lambda: _certificate(folder, config, now),
        "clock": lambda: _clock(folder, config),
        "disk": lambda: checks.disk(folder.path),
        "mail": lambda: checks.mail_login(config, folder.smtp_password.read_text()),
        "SPF": lambda: checks.spf(config),
        "DKIM": lambda: checks.dkim(config),
        "DMARC": lambda: checks.dmarc(config),
        "backup": lambda: _backup(folder, config, now),
        "copy": lambda: _copy(folder, config, now),
    }
    for what, check in every.items():
        try:
            yield what, "ok", check()
        except checks.Advice as advice:
            yield what, "WARN", str(advice)
        except (HostError, OSError) as error:
            yield what, "WRONG", str(error)
