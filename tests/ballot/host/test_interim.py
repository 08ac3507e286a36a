"""Interim backups neither displace, postpone nor hide the usual ones, and take only their share of the time."""

import shutil
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest
from msgspec.structs import replace

from ballot.host import checks, doctor, interim, service
from ballot.host.config import HostConfig, HostError, HostFolder
from ballot.host.retention import DAYS_KEPT, BackupRecord, ElectionSteps, is_due, newest_beside, outdated
from tests.support.hosting import NAME, store_backup

START = datetime(2027, 3, 1, tzinfo=UTC)
HOUR, DAY = 60, 24 * 60
CONFIG = HostConfig(name=NAME, smtp="", sender="", admin="")
STEPS = ElectionSteps(4, [])


def at(minute: int) -> datetime:
    return START + timedelta(minutes=minute)


def usual(minute: int, **more: object) -> BackupRecord:
    return replace(BackupRecord(f"ballot-{minute}.age", at(minute), 1, 4, [], minute, minute + 1, "us"), **more)


def frequent(minute: int, **more: object) -> BackupRecord:
    return usual(minute, interim=True, linkable=["board"], **more)


def kept_of(records: list[BackupRecord]) -> list[BackupRecord]:
    """Makes these backups in turn, and returns those that are left."""
    kept: list[BackupRecord] = []
    for newest in records:
        deleted = outdated(kept, newest)
        kept = [record for record in (*kept, newest) if record not in deleted]
    return kept


def test_the_newest_two_are_kept_until_a_usual_backup_follows() -> None:
    records = [usual(0), frequent(10), frequent(20), frequent(30)]
    assert kept_of(records) == [usual(0), frequent(20), frequent(30)]
    daily = usual(40, index=30, linkable=["board"])
    assert kept_of([*records, daily]) == [usual(0), daily]


def test_the_same_usual_backups_are_kept_with_and_without_interim_ones() -> None:
    minutes = range(0, (DAYS_KEPT + 3) * DAY, 2 * HOUR)
    records = [frequent(minute) if minute % (10 * HOUR) else usual(minute) for minute in minutes]
    kept = [record for record in kept_of(records) if not record.interim]
    assert kept == kept_of([record for record in records if not record.interim])


def test_an_interim_backup_postpones_no_usual_one() -> None:
    records = [usual(0, key="old"), frequent(DAY - 10, steps=5, key="new")]
    assert not is_due(records, STEPS, at(DAY - 1))
    assert is_due(records, STEPS, at(DAY))
    assert is_due(records, ElectionSteps(5, []), at(DAY - 1))
    assert is_due(records, STEPS, at(DAY - 1), "new")
    assert is_due(records[1:], ElectionSteps(5, []), at(DAY - 1))


def test_a_clock_that_is_set_back_brings_a_usual_backup_which_deletes_the_misdated_one() -> None:
    records = [usual(0), frequent(10, at=at(5 * HOUR))]
    assert is_due(records, STEPS, at(20))
    assert outdated(records, usual(20)) == records[1:]


def test_a_record_that_a_crash_left_without_its_file_is_not_one_of_the_two() -> None:
    records = [frequent(10), frequent(20), frequent(30)]
    assert outdated(records, frequent(40), {frequent(30).name}) == [frequent(10), frequent(30)]


def test_a_usual_backup_deletes_neither_later_ones_nor_any_while_its_log_is_damaged() -> None:
    assert outdated([frequent(10), frequent(30)], usual(20)) == [frequent(10)]
    assert outdated([frequent(10)], usual(20, damage="entry 5 is changed")) == []
    assert outdated([frequent(10, server="them")], usual(20)) == []


def test_those_of_a_lost_server_are_spared_for_a_week_of_usual_backups_and_no_longer() -> None:
    lost = [frequent(10, index=10**6), frequent(20, index=10**6 + 1)]
    week = [usual(day * DAY, history="restored") for day in range(1, 9)]
    voting = [frequent(DAY + minute, history="restored") for minute in range(10, 100, 10)]
    assert kept_of([*lost, week[0], *voting]) == [*lost, week[0], *voting[-2:]]
    assert outdated([*lost, week[0], *voting], week[-1]) == voting
    assert kept_of([*lost, *week]) == week


def test_a_restore_is_pointed_to_the_interim_backup(tmp_path) -> None:
    store_backup(tmp_path, frequent(10))
    assert newest_beside(store_backup(tmp_path, usual(0))) == frequent(10)


def test_a_fresh_interim_backup_does_not_hide_that_the_daily_one_is_overdue() -> None:
    assert "of 2027-03-01 00:10" in checks.backup([usual(0), frequent(10)], at(20))
    with pytest.raises(HostError, match="the daily one is overdue"):
        checks.backup([usual(0), frequent(2 * DAY)], at(2 * DAY))


def test_an_installation_waits_for_the_copy_of_the_usual_backup_only() -> None:
    def awaits(copy_at: datetime | None) -> bool:
        status = SimpleNamespace(copy_to="away:", backup_at=at(20), usual_backup_at=at(10), copy_at=copy_at)
        return service._awaits_copy(status)

    assert [awaits(copy_at) for copy_at in (None, at(0), at(10), at(20))] == [True, True, False, False]


@pytest.mark.parametrize("seconds", [3, 45, 700])
def test_making_and_copying_take_at_most_a_twentieth_of_the_time_even_if_they_fail(seconds: int) -> None:
    now_s = 0
    budget = interim.TimeBudget(lambda: now_s)
    with pytest.raises(HostError), budget.working():
        now_s += seconds
        raise HostError("the remote is full")
    while not budget.is_ready():
        now_s += 1
    assert 2 * seconds / now_s == pytest.approx(1 / 20, rel=0.01)


def test_the_doctor_says_when_a_low_disk_stops_them(tmp_path, monkeypatch) -> None:
    folder = HostFolder(tmp_path)
    (disk := tmp_path / "disk").mkdir()
    monkeypatch.setattr(doctor, "own_records", lambda *_: [usual(0)])
    monkeypatch.setattr(shutil, "disk_usage", lambda path: (100, 0, 14 if path == disk else 16))
    folder.own_backups.mkdir()
    assert "every 10 min" in doctor._interim(folder, CONFIG)
    with pytest.raises(checks.Advice, match=f"less than 15% of the disk is free at {disk}"):
        doctor._interim(folder, replace(CONFIG, backups=str(disk)))
