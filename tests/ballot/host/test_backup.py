"""When a backup is made and deleted, which files open, and which elections go on after a restore."""

import io
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace

import msgspec
import pyrage
import pytest

from ballot.host.backup import BackupHead, move_backups, new_key, recipient_of
from ballot.host.config import Belongings, HostConfig, HostError, HostFolder
from ballot.host.restore import restore
from ballot.host.retention import (
    DAYS_KEPT,
    NEWEST_KEPT,
    BackupRecord,
    ElectionSteps,
    is_due,
    newest_beside,
    outdated,
    records_in,
)
from ballot.projections.scheme import may_go_on
from ballot.voting.drafts.draft import ElectionDraft
from tests.support.hosting import store_backup

NOW = datetime(2027, 3, 1, tzinfo=UTC)
SECRET, PUBLIC = new_key()
CONFIG = HostConfig(name="vote.example.org", smtp="", sender="", admin="")


def made(hour: int, *linkable: str, **more: object) -> BackupRecord:
    record = BackupRecord(f"ballot-{hour}.age", NOW + timedelta(hours=hour), 1, 4, list(linkable), hour, hour + 1, "us")
    return msgspec.structs.replace(record, **more)


def test_one_is_due_every_day_and_after_each_step_of_an_election() -> None:
    assert is_due([], ElectionSteps(0, []), NOW)
    assert not is_due([made(0)], ElectionSteps(4, []), NOW + timedelta(hours=23))
    assert is_due([made(0)], ElectionSteps(4, []), NOW + timedelta(hours=24))
    assert is_due([made(0)], ElectionSteps(5, []), NOW)


def test_one_is_due_at_once_when_the_key_is_new() -> None:
    assert not is_due([made(0, key=PUBLIC)], ElectionSteps(4, []), NOW, PUBLIC)
    assert is_due([made(0, key=PUBLIC)], ElectionSteps(4, []), NOW, new_key()[1])


def test_one_from_the_voting_days_goes_as_soon_as_a_later_one_cannot_link_those_votes() -> None:
    before, during, both = made(0), made(1, "board"), made(2, "board", "statutes")
    assert outdated([before, during, both], both) == []
    assert outdated([before, during, both], made(3, "statutes")) == [during, both], "though another vote goes on"


def test_a_backup_of_a_damaged_log_replaces_none_and_is_not_recommended(tmp_path: Path) -> None:
    sound = made(0, "board")
    damaged = made(1, damage="entry 5 is changed")
    assert outdated([sound], damaged) == []
    store_backup(tmp_path, sound)
    assert newest_beside(store_backup(tmp_path, damaged)) == sound


def test_only_so_many_are_kept() -> None:
    records = [made(24 * day) for day in range(DAYS_KEPT + 2)]
    assert outdated(records, records[-1]) == records[:2]


def test_a_meeting_of_thirty_votes_displaces_no_daily_backup() -> None:
    daily = [made(24 * day) for day in range(DAYS_KEPT)]
    meeting = [made(1000 + step, at=daily[-1].at + timedelta(hours=18, minutes=step)) for step in range(90)]
    kept = list(daily)
    for newest in meeting:
        deleted = outdated(kept, newest)
        kept = [record for record in (*kept, newest) if record not in deleted]
    assert kept == daily + meeting[-NEWEST_KEPT:]


def test_a_clock_that_jumps_by_years_costs_one_daily_backup() -> None:
    daily = [made(24 * day) for day in range(DAYS_KEPT)]
    assert outdated(daily, made(24 * 5000)) == daily[:1]


def test_a_clock_that_was_ahead_neither_stops_backups_nor_has_new_ones_deleted(tmp_path: Path) -> None:
    wrong = made(1, at=NOW + timedelta(days=30))
    assert is_due([wrong], ElectionSteps(4, []), NOW)
    same_log, voting = made(2, index=1), made(3, "board")
    for record in (wrong, same_log, voting):
        store_backup(tmp_path, record)
    assert records_in(tmp_path) == [wrong, same_log, voting]
    assert outdated(records_in(tmp_path), voting) == []


def test_a_damaged_backup_does_not_count_and_one_of_version_0_2_is_older_than_all(tmp_path: Path) -> None:
    store_backup(tmp_path, whole := made(1))
    store_backup(tmp_path, made(2)).write_bytes(b"")
    (tmp_path / "ballot-old.age").write_bytes(b"x")
    (tmp_path / "ballot-old.json").write_text(
        '{"name":"ballot-old.age","at":"2030-01-01T00:00:00Z","size":1,"steps":1,"linkable":["board"]}'
    )
    old, newest = records_in(tmp_path)
    assert newest == whole and outdated([old], whole) == [old]


def test_a_restored_server_spares_the_earlier_backups_for_a_week_and_another_servers_for_ever(tmp_path: Path) -> None:
    lost, foreign = made(0, "board", index=900), made(0, "board", name="ballot-x.age", server="them")
    own = [made(24 * day, history="restored") for day in range(1, 9)]
    for record in (lost, *own):
        store_backup(tmp_path, record)
    assert records_in(tmp_path) == [lost, *own]
    assert outdated([lost, foreign, *own[:6]], own[6]) == []
    assert outdated([lost, foreign, own[0]], own[7]) == [], "a jump of the clock is not a week"
    assert outdated([lost, foreign, *own[:7]], own[7]) == [lost]


def test_backups_move_to_a_new_folder_and_other_files_stay(tmp_path: Path) -> None:
    store_backup(old := tmp_path / "old", record := made(1, "board"))
    (old / "notes.txt").touch()
    (new := tmp_path / "new").mkdir()
    move_backups(old, old, "us")
    move_backups(old, new, "us")
    assert records_in(new) == [record] and [file.name for file in old.iterdir()] == ["notes.txt"]


@pytest.mark.parametrize(
    ("cast", "late_voters", "goes_on"),
    [
        (0, False, False),
        (2, False, False),
        (3, False, True),
        (3, True, False),
    ],
)
def test_an_election_goes_on_only_if_nobody_can_have_voted_after_the_backup(
    cast: int, late_voters: bool, goes_on: bool
) -> None:
    election = SimpleNamespace(roll_size=3, issued=3, cast_count=cast)
    assert may_go_on(election, ElectionDraft("", [], 0, 0, late_voters=late_voters)) is goes_on


def sealed(keys: dict[str, bytes]) -> bytes:
    head = msgspec.json.encode(BackupHead("0", NOW, 15, Belongings(CONFIG, keys)))
    return bytes(pyrage.encrypt(head + b"\n" + bytes(200_000), [recipient_of(PUBLIC)]))


@pytest.mark.parametrize(
    ("data", "key", "reason"),
    [
        (sealed({}), new_key()[0], "does not open"),
        (sealed({}), PUBLIC, "not a backup key"),
        (sealed({}), SECRET[:-1], "has 73 characters"),
        (sealed({}), SECRET[:-1] + "B", "is mistyped"),
        (sealed({})[:-1], SECRET, "does not open a whole backup"),
        (sealed({})[:70_000], SECRET, "does not open a whole backup"),
        (b"", SECRET, "does not open"),
        (pyrage.encrypt(b"a letter", [recipient_of(PUBLIC)]), SECRET, "does not open"),
    ],
    ids=[
        "another key",
        "the public half",
        "a short key",
        "a typo",
        "a byte short",
        "half of it",
        "empty",
        "something else",
    ],
)
def test_what_is_not_a_whole_backup_with_its_key_changes_nothing(
    tmp_path: Path, data: bytes, key: str, reason: str
) -> None:
    with pytest.raises(HostError, match=reason):
        restore(HostFolder(tmp_path), io.BytesIO(data), key, lambda head, forecast: True)
    assert not list(tmp_path.iterdir())


def test_a_restore_writes_nowhere_else_and_over_nothing(tmp_path: Path) -> None:
    with pytest.raises(HostError, match="outside the folder"):
        restore(
            HostFolder(tmp_path / "data"),
            io.BytesIO(sealed({"../../out": b""})),
            SECRET.lower(),
            lambda head, forecast: True,
        )
    with pytest.raises(HostError, match="is not empty"):
        restore(HostFolder(tmp_path), io.BytesIO(sealed({})), SECRET, lambda head, forecast: True)
    assert [file.name for file in tmp_path.iterdir()] == ["data"]
