"""Which backups there are, when another is due, and which are deleted. None is deleted for its age: clocks go wrong."""

from collections.abc import Container, Iterable
from contextlib import suppress
from datetime import datetime, timedelta
from itertools import groupby
from pathlib import Path
from typing import NamedTuple

import msgspec

EVERY = timedelta(days=1)
DAYS_KEPT = 30
"""The first backup of a day is kept until so many later days have one."""
NEWEST_KEPT = 5
"""The others, which follow the steps of elections, are kept while they are among so many newest."""
INTERIM_KEPT = 2
"""So many interim backups are kept besides all those, until a usual backup follows them."""
CLOCK_TOLERANCE = timedelta(minutes=5)
DAYS_TO_RECONSIDER = 7
"""A restore may have begun from the wrong backup. For so long, and so many backups, it deletes none from before."""


class ElectionSteps(NamedTuple):
    """`steps`: how many openings, closes, erasures and counts there were. `linkable`: the elections whose ballots are
    still stored in the order of their casting, which can tell whose they are, and those whose servers' key
    for the mix-net is still stored.
    """

    steps: int
    linkable: list[str]


class BackupRecord(msgspec.Struct, frozen=True):
    """What the server remembers of the backup with this file `name`. `steps` and `linkable` are its `ElectionSteps`.

    `index` is the last entry of its log, and `serial` counts the backups of a folder. `server` tells apart those who
    share a folder, and `history` changes with each restore. Records of version 0.2.0 have none of these four.
    `sha256` is the file's hash, and `key` the public key that it is encrypted to. Records of 0.3.0 lack both.
    `damage` says what was wrong with the server's log, and so is wrong with the backup's.
    An `interim` backup is one of the frequent ones during an election.
    """

    name: str
    at: datetime
    size: int
    steps: int
    linkable: list[str]
    index: int = 0
    serial: int = 0
    server: str = ""
    history: str = ""
    sha256: str = ""
    key: str = ""
    damage: str = ""
    interim: bool = False

    @property
    def record_name(self) -> str:
        return self.name.removesuffix(".age") + ".json"

    def is_of(self, server: str) -> bool:
        return self.server in ("", server)

    def needs_another_key(self, key: str) -> bool:
        return self.key not in ("", key)

    def is_continued_by(self, newest: BackupRecord) -> bool:
        return not self.server or (self.server, self.history) == (newest.server, newest.history)


def read_records(backups: Path) -> list[BackupRecord]:
    """All records in a folder, also those whose backup is missing or damaged."""
    found = []
    for file in backups.glob("ballot-*.json"):
        with suppress(OSError, msgspec.MsgspecError):
            record = msgspec.json.decode(file.read_bytes(), type=BackupRecord)
            found.append(msgspec.structs.replace(record, name=file.with_suffix(".age").name))
    return found


def records_in(backups: Path, server: str | None = None) -> list[BackupRecord]:
    """Those of the backups that are there and have their full size, the oldest first. Of one `server`, or of all."""
    found = []
    for record in read_records(backups):
        with suppress(OSError):
            if (backups / record.name).stat().st_size == record.size and (server is None or record.is_of(server)):
                found.append(record)
    return _in_order(found, max(found, key=lambda record: record.serial)) if found else []


def newest_usual(records: list[BackupRecord]) -> BackupRecord | None:
    """Returns the last of these that is not an interim backup."""
    return next((record for record in reversed(records) if not record.interim), None)


def newest_beside(file: Path) -> BackupRecord | None:
    """The backup to restore, among those that the same server left in the folder of `file`.

    A restored server counts its backups anew, and its log may be shorter. So only the date tells its history from the
    one before. That is good enough for advice, which deletes nothing.
    """
    server = next((record.server for record in read_records(file.parent) if record.name == file.name), "")
    sound = [record for record in records_in(file.parent, server or None) if not record.damage]
    records = sorted(sound, key=lambda record: (record.index, record.at))
    last_of_history = {(record.server, record.history): record for record in records}
    return max(last_of_history.values(), key=lambda record: record.at, default=None)


def _in_order(records: Iterable[BackupRecord], newest: BackupRecord) -> list[BackupRecord]:
    """By the index of the log. What a restore has left behind comes first, though its log may be longer."""
    return sorted(records, key=lambda record: (record.is_continued_by(newest), record.index, record.serial, record.at))


def is_from_the_future(record: BackupRecord, now: datetime) -> bool:
    return record.at > now + CLOCK_TOLERANCE


def is_due(records: list[BackupRecord], progress: ElectionSteps, now: datetime, key: str = "") -> bool:
    """Says whether a usual backup is due: daily, after a step of an election, a new `key`, or a clock set back."""
    usual = newest_usual(records)
    if usual is None or (key and usual.key != key):
        return True
    is_clock_set_back = is_from_the_future(usual, now) or is_from_the_future(records[-1], now)
    return now - usual.at >= EVERY or usual.steps != progress.steps or is_clock_set_back


def outdated(records: Iterable[BackupRecord], newest: BackupRecord, broken: Container[str] = ()) -> list[BackupRecord]:
    """Backups that could link votes to voters where `newest` cannot, and those that are too many.

    The file of `newest` is known to be whole, and it is never among them. Nor are those of another server. If its log
    is damaged, it replaces none. An interim backup replaces only interim ones, and first those whose names are in
    `broken`, because their files are missing or cut short.
    """
    if newest.damage:
        return []
    others = (record for record in records if record.name != newest.name and record.is_of(newest.server))
    ours = _in_order(others, newest)
    since_restore = [record for record in ours if record.is_continued_by(newest)]
    if newest.interim:
        interim = _interim_before(since_restore, newest)
        kept = [*(record for record in interim if record.name not in broken), newest][-INTERIM_KEPT:]
        return [record for record in interim if record not in kept]
    if _may_reconsider(since_restore, newest):
        ours = since_restore
    usual = [record for record in ours if not record.interim]
    linking = [record for record in usual if set(record.linkable) - set(newest.linkable)]
    surplus = _surplus([record for record in (*usual, newest) if record not in linking])
    return linking + surplus + _interim_before(ours, newest)


def _may_reconsider(since_restore: list[BackupRecord], newest: BackupRecord) -> bool:
    usual = [record for record in since_restore if not record.interim]
    return len(usual) < DAYS_TO_RECONSIDER or newest.at - usual[0].at < DAYS_TO_RECONSIDER * EVERY


def _interim_before(records: list[BackupRecord], newest: BackupRecord) -> list[BackupRecord]:
    """Selects the interim backups that precede `newest`. A remote may have later ones, when a copy is repeated."""
    interim = (record for record in records if record.interim)
    return [record for record in interim if record.index <= newest.index or not record.is_continued_by(newest)]


def _surplus(records: list[BackupRecord]) -> list[BackupRecord]:
    """`records` has the oldest first. Days without a backup do not count, so a jump of the clock costs only one."""
    daily = [next(of_day) for _, of_day in groupby(records, lambda record: record.at.date())]
    return [record for record in records[:-NEWEST_KEPT] if record not in daily[-DAYS_KEPT:]]
