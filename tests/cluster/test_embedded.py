"""Real servers from the wheels: they start, survive kill -9, and leave nothing behind."""

import contextlib
import os
import signal
import stat
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

import psycopg
import pytest
import redis
from psycopg.conninfo import conninfo_to_dict

from ballot.local import programs
from ballot.local.embedded import EmbeddedPostgres, EmbeddedRedis
from ballot.local.programs import EmbeddedError, SystemUser, claim, closed_step, own_account, postgres_account

pytestmark = pytest.mark.cluster


@pytest.fixture(scope="module")
def place() -> Iterator[Path]:
    """Pytest's own temporary folders are closed to the user PostgreSQL runs as when we are root."""
    with tempfile.TemporaryDirectory() as folder:
        Path(folder).chmod(0o711)
        yield Path(folder)


@pytest.fixture(scope="module")
def server(place: Path) -> Iterator[EmbeddedPostgres]:
    server = EmbeddedPostgres(place / "data")
    server.start()
    yield server
    server.stop()


@pytest.fixture(scope="module")
def cache() -> Iterator[EmbeddedRedis]:
    with tempfile.TemporaryDirectory() as folder:
        cache = EmbeddedRedis(Path(folder, 'with "quote" and space'))
        cache.start()
        yield cache
        cache.stop()


def working_in(folder: Path) -> list[int]:
    """Processes whose working folder is `folder`; PostgreSQL's and Redis's is their data folder."""
    found = []
    for link in Path("/proc").glob("[0-9]*/cwd"):
        with contextlib.suppress(OSError):
            if link.readlink() == folder:
                found.append(int(link.parent.name))
    return found


def setting(dsn: str, name: str) -> str:
    with psycopg.connect(dsn) as connection:
        row = connection.execute("SELECT current_setting(%s)", [name]).fetchone()
    assert row is not None
    return str(row[0])


def test_postgres_is_durable_and_private_and_we_are_an_ordinary_role(server: EmbeddedPostgres, place: Path) -> None:
    durable = ("fsync", "synchronous_commit", "full_page_writes", "data_checksums", "autovacuum")
    others = {"is_superuser": "off", "server_encoding": "UTF8", "listen_addresses": ""}
    expected = dict.fromkeys(durable, "on") | others
    assert {name: setting(server.dsn, name) for name in expected} == expected
    with psycopg.connect(server.dsn) as connection:
        row = connection.execute("SELECT current_user, current_database(), 'Z' < 'a'").fetchone()
    assert row == ("ballot", "ballot", True)
    folders = Path(str(conninfo_to_dict(server.dsn)["host"])), place / "data"
    assert [stat.S_IMODE(folder.stat().st_mode) for folder in folders] == [0o700] * 2


def test_a_committed_row_survives_kill_9_also_while_a_query_runs(server: EmbeddedPostgres) -> None:
    with psycopg.connect(server.dsn) as connection:
        connection.execute("CREATE TABLE kept (name text)")
        connection.execute("INSERT INTO kept VALUES ('committed')")
    killed = server.pid
    with contextlib.closing(psycopg.connect(server.dsn, autocommit=True)) as connection:
        connection.pgconn.send_query(b"SELECT count(*) FROM generate_series(1, 1000000000) WHERE md5('x') = ''")
        time.sleep(0.1)
        os.kill(killed, signal.SIGKILL)
        server.start()
    assert server.pid != killed
    with psycopg.connect(server.dsn) as connection:
        assert connection.execute("SELECT name FROM kept").fetchall() == [("committed",)]


def test_a_pid_file_whose_number_is_now_another_process_does_not_prevent_a_start(
    server: EmbeddedPostgres, place: Path
) -> None:
    pid_file = place / "data" / "pg18" / "postmaster.pid"
    left_behind = pid_file.read_text().replace(str(server.pid), str(os.getpid()), 1)
    server.stop()
    pid_file.write_text(left_behind)
    server.start()
    assert setting(server.dsn, "fsync") == "on"


def test_a_server_left_by_an_earlier_run_is_stopped_first(server: EmbeddedPostgres, place: Path) -> None:
    earlier = server.pid
    successor = EmbeddedPostgres(place / "data")
    successor.start()
    try:
        assert earlier not in working_in(place / "data" / "pg18")
        assert setting(successor.dsn, "fsync") == "on"
    finally:
        successor.stop()
    server.start()


def test_a_server_that_cannot_start_says_what_its_log_says(server: EmbeddedPostgres, place: Path) -> None:
    server.stop()
    control = place / "data" / "pg18" / "global" / "pg_control"
    control.rename(control.with_suffix(".away"))
    with pytest.raises(EmbeddedError, match="could not find the database system"):
        server.start()
    assert not working_in(place / "data" / "pg18")
    control.with_suffix(".away").rename(control)
    server.start()


def test_a_set_up_cut_short_is_begun_again(place: Path) -> None:
    home = place / "draft"
    claim(home, postgres_account())
    (home / "pg18.draft").mkdir()
    (home / "pg18.draft" / "PG_VERSION").write_text("18\n")
    server = EmbeddedPostgres(home)
    server.start()
    server.stop()
    assert not (home / "pg18.draft").exists()


def test_a_folder_closed_to_the_servers_user_is_named() -> None:
    stranger = SystemUser("stranger", 54321, 54321)
    with tempfile.TemporaryDirectory() as folder:
        closed, inner = Path(folder), Path(folder, "inner")
        inner.mkdir()
        inner.chmod(0o711)
        closed.chmod(0o711)
        assert closed_step(inner, stranger) is None
        closed.chmod(0o700)
        assert closed_step(inner, stranger) == closed
        with pytest.raises(EmbeddedError, match=f"{closed} is closed to user stranger"):
            claim(closed / "data", stranger)
        assert not (closed / "data").exists()


def test_an_existing_folder_is_never_changed(tmp_path: Path) -> None:
    folder = tmp_path / "shared"
    folder.mkdir()
    folder.chmod(0o755)
    with pytest.raises(EmbeddedError, match="mode 700"):
        claim(folder, own_account())
    assert stat.S_IMODE(folder.stat().st_mode) == 0o755


def test_a_copy_that_has_another_owner_is_refused_with_the_command_that_mends_it(place: Path) -> None:
    copy, owner = place / "a copy", SystemUser("stranger", 54321, 54322)
    copy.mkdir(mode=0o700)
    with pytest.raises(EmbeddedError) as refused:
        claim(copy, owner)
    assert str(refused.value).endswith(f"run `chown -R 54321:54322 '{copy}' && chmod 700 '{copy}'`")


def test_the_systems_redis_is_preferred_and_named_if_there_is_none(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    (tmp_path / "valkey-server").touch(0o755)
    assert programs.redis_program() == tmp_path / "valkey-server"
    (tmp_path / "valkey-server").unlink()
    monkeypatch.setattr(sys, "prefix", str(tmp_path))
    (unpacked := tmp_path / "debian" / "bin").mkdir(parents=True)
    (unpacked / "redis-server").touch(0o755)
    assert programs.redis_program() == unpacked / "redis-server"
    (unpacked / "redis-server").unlink()
    with pytest.raises(EmbeddedError, match="apt install redis-server"):
        programs.redis_program()


def test_programs_that_the_servers_user_cannot_read_are_copied_once(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(programs, "closed_step", lambda path, account: path)
    stranger = SystemUser("stranger", 54321, 54321)
    copied = programs.postgres_programs(stranger, tmp_path)
    assert subprocess.run([copied / "postgres", "--version"], check=True, capture_output=True).stdout
    assert {stat.S_IMODE(path.stat().st_mode) for path in tmp_path.rglob("*")} == {0o755}
    made = copied.stat().st_ino
    assert programs.postgres_programs(stranger, tmp_path).stat().st_ino == made


def test_redis_keeps_its_url_after_kill_9_and_forgets_its_data(cache: EmbeddedRedis) -> None:
    url = cache.url
    with redis.Redis.from_url(url) as client:
        client.set("code", "123456")
    os.kill(cache.pid, signal.SIGKILL)
    cache.start()
    assert cache.url == url
    with redis.Redis.from_url(url) as client:
        assert client.get("code") is None


def test_a_redis_left_by_an_earlier_run_is_stopped_first(tmp_path: Path) -> None:
    earlier, successor = EmbeddedRedis(tmp_path / "redis"), EmbeddedRedis(tmp_path / "redis")
    earlier.start()
    successor.start()
    assert working_in(tmp_path / "redis") == [successor.pid]
    earlier.stop()
    successor.stop()
    assert not working_in(tmp_path / "redis")
    assert sorted(path.name for path in (tmp_path / "redis").iterdir()) == ["redis.log"]
