"""Makes interim backups: every few minutes while an open election gains entries."""

import math
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import datetime
from pathlib import Path

import psycopg

from ..local.embedded import EmbeddedPostgres
from ..voting.life_cycle import OPEN
from . import backup, checks
from .config import HostConfig, HostError, HostFolder
from .health import TIMEOUT_S
from .retention import BackupRecord

SHARE_OF_TIME = 1 / 40
"""Making and copying each get this much, so that a slow remote does not hold up the backups on this machine."""
SHORTEST_PAUSE_S = 50.0
"""An attempt that fails at once is not repeated at once."""

# Every event of an election has the election's id in its public part.
_HAS_NEW_ENTRIES = """
select exists (
    select from elections join ledger_entry on position(election in public) > 0 where status = %s and index > %s)"""


class TimeBudget:
    """Spaces out a repeated piece of work, so that it takes no more than its share of the time."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._next_at = -math.inf

    def is_ready(self) -> bool:
        return self._clock() >= self._next_at

    @contextmanager
    def working(self) -> Iterator[None]:
        """Times one attempt, whether it succeeds or fails."""
        began_at = self._clock()
        try:
            yield
        finally:
            self._next_at = began_at + max(SHORTEST_PAUSE_S, (self._clock() - began_at) / SHARE_OF_TIME)


def obstacle(folder: HostFolder, config: HostConfig, newest: BackupRecord) -> str:
    """Returns why no interim backup may follow `newest`, or "". Raises OSError."""
    if newest.damage:
        return "the log is damaged"
    for path in (folder.path, backup.usable_folder(folder, config)):
        try:
            checks.disk(path)
        except HostError:
            return f"less than {checks.LEAST_FREE:.0%} of the disk is free at {path}"
    return ""


class InterimBackups:
    """`failure` is why the last attempt failed. It stays until there is a newer backup of either kind."""

    def __init__(self, folder: HostFolder, config: HostConfig) -> None:
        self._folder = folder
        self._config = config
        self._budget = TimeBudget()
        self._usual: BackupRecord | None = None
        self._history: str | None = None
        self.failure: Exception | None = None

    def make_if_due(self, postgres: EmbeddedPostgres, newest: BackupRecord, now: datetime) -> Path | None:
        """Returns the file, if it has made one. Raises OSError, psycopg.Error."""
        if not newest.interim and newest != self._usual:
            # One attempt that waited for hours must not stop the others for days.
            self._budget = TimeBudget()
            self._usual = newest
            self.failure = None
        is_time = 0 < self._config.backup_every_s <= (now - newest.at).total_seconds() and self._budget.is_ready()
        if not is_time or obstacle(self._folder, self._config, newest) or not self._has_new_entries(postgres, newest):
            return None
        try:
            with self._budget.working():
                file = backup.make_backup(self._folder, self._config, postgres.dsn, postgres.programs, interim=True)
        except (HostError, OSError, psycopg.Error) as error:
            self.failure = error
            return None
        self.failure = None
        return file

    def _has_new_entries(self, postgres: EmbeddedPostgres, newest: BackupRecord) -> bool:
        """Says whether an open election has entries that `newest` lacks. A backup from before a restore lacks some."""
        with psycopg.connect(postgres.dsn, connect_timeout=TIMEOUT_S) as connection:
            if self._history is None:  # Finding it reads the whole log, and it cannot change while the host runs.
                self._history = backup.history_of(connection)
            last_index = newest.index if newest.history == self._history else 0
            return connection.execute(_HAS_NEW_ENTRIES, (OPEN.value, last_index)).fetchone() == (True,)
