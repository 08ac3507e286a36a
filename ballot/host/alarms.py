"""Mail to the admins: one when something needs them, and one when it is over.

It must work when little else does. So it goes straight to the mail account, and what it has to remember is in a file
of a fixed size, which can be rewritten on a full disk.
"""

import os
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from pathlib import Path

import msgspec

from ..mail.letter import Letter
from ..mail.message import compose
from ..mail.transport import MailDown
from . import checks
from .config import HostConfig, HostError, HostFolder

STEADY_S = 20.0
"""A change is mailed when it has lasted so long."""
RETRY_S = 600.0
"""Providers block those who keep failing to log in."""
FILE_BYTES = 16_384

TITLES = {
    "site": "the site is down",
    "servers": "a part of the server keeps stopping",
    "hosts": "a host of the cluster is missing or faulty",
    "node": "the server did not start properly",
    "database": "the database needs attention",
    "index": "a damaged index was recreated",
    "fork": "a fork of the log must be acknowledged",
    "disk": "the disk is nearly full",
    "certificate": "something is wrong with the certificate",
    "clock": "the clock may be wrong",
    "backup": "the backup failed",
    "copy": "backups do not leave the machine",
    "settings": "the settings cannot be read",
    "upgrade": "the server must be upgraded",
}
RAISED = """{detail}

That is why your voting server {site} needs you: {title}.

On the machine, `ballot host doctor` checks everything. You get one more mail when this is over.
"""
CLEARED = """Hello,

your voting server {site} told you that {title}. That is over, and you need to do nothing more about it.
"""


class AlarmState(msgspec.Struct):
    """`raised`: what the admins were told of. `failed_at`: when a mail last failed, in seconds since 1970."""

    admins: list[str] = []
    raised: list[str] = []
    failed_at: float = 0.0


def send(folder: HostFolder, config: HostConfig, addresses: list[str], letter: Letter) -> None:
    """Raises HostError if it reached none of them, and MailDown."""
    with checks.mailer_of(config, folder.smtp_password.read_text()).session() as session:
        deliveries = [session.send(compose(config.sender, address, letter)) for address in addresses]
    if not any(delivery.state == "sent" for delivery in deliveries):
        raise HostError(f"the mail to {addresses[0]} was refused ({deliveries[0].reason}): check --from and --admin")


class Alarms:
    """`failure` says why the last mail did not go out, if it did not."""

    def __init__(self, folder: HostFolder, config: HostConfig, clock: Callable[[], float] = time.monotonic) -> None:
        self._folder, self._config, self._clock = folder, config, clock
        self._changed_at: dict[str, float] = {}
        self._state, self.failure = AlarmState(), ""
        with suppress(OSError, msgspec.MsgspecError):
            self._state = msgspec.json.decode(self._file.read_bytes(), type=AlarmState)

    @property
    def _file(self) -> Path:
        return self._folder.path / "alarms.json"

    def remember(self, admins: list[str]) -> None:
        """They must be known when the database is away."""
        if admins != self._state.admins:
            self._state.admins = admins
            self._save()

    @property
    def recipients(self) -> list[str]:
        return self._state.admins or [self._config.admin]

    def is_raised(self, what: str) -> bool:
        return what in self._state.raised

    def review(self, findings: Mapping[str, str], *, at_once: bool = False) -> None:
        """Mails what has changed. A finding is empty if all is well. What has not been checked yet stays as it was."""
        for what in TITLES:
            if what not in findings or bool(findings[what]) == self.is_raised(what):
                self._changed_at.pop(what, None)
            elif self._changed_at.setdefault(what, self._clock()) + STEADY_S <= self._clock() or at_once:
                self._tell(what, findings[what])
        if not self._changed_at:
            self.failure = ""

    def _tell(self, what: str, detail: str) -> None:
        config, state, title = self._config, self._state, TITLES[what]
        if abs(time.time() - state.failed_at) < RETRY_S:
            return
        if detail:
            text = RAISED.format(site=config.site, title=title, detail=f"The fault: {detail}")
            letter = Letter(f"{config.name} needs you: {title}", text)
        else:
            letter = Letter(f"{config.name} is well again: {what}", CLEARED.format(site=config.site, title=title))
        try:
            send(self._folder, config, self.recipients, letter)
        except (HostError, MailDown, OSError) as error:
            state.failed_at, self.failure = time.time(), f"the admins could not be told that {title}: {error}"
        else:
            state.raised = sorted(set(state.raised) ^ {what})
            del self._changed_at[what]
        self._save()

    def _save(self) -> None:
        with suppress(OSError), open(os.open(self._file, os.O_WRONLY | os.O_CREAT, 0o600), "wb") as file:
            file.write(msgspec.json.encode(self._state).ljust(FILE_BYTES))
            file.truncate()
