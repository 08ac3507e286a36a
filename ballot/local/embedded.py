"""Starts real PostgreSQL and Redis servers: the system's, or those that come as Python wheels.

Both listen only on a Unix socket in a private folder: whoever can open it is trusted, and that is only the server's
user and root. So there are no ports and no passwords. Only for Linux: it finds servers of an earlier run through /proc.
"""

import contextlib
import os
import secrets
import shutil
import signal
import socket
import subprocess
import tempfile
import time
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from urllib.parse import quote

import psycopg
from psycopg.conninfo import make_conninfo

from ..client.files import sync_folder
from ..ledger.store.maintenance import GRANTS
from .guard import CHILDREN
from .programs import (
    WHEEL_POSTGRES,
    EmbeddedError,
    SystemUser,
    claim,
    own_account,
    postgres_account,
    programs_of,
    redis_program,
)

START_SECONDS = 180.0
POLL_SECONDS = 0.05

# On the command line, so that neither postgresql.conf nor ALTER SYSTEM can change them.
SETTINGS: Mapping[str, str] = {
    "listen_addresses": "",
    "port": "5432",
    "unix_socket_permissions": "0700",
    "fsync": "on",
    "synchronous_commit": "on",
    "full_page_writes": "on",
    "autovacuum": "on",
    "max_connections": "60",
    "shared_buffers": "64MB",
    "max_wal_size": "512MB",
    "min_wal_size": "80MB",
    "wal_recycle": "off",  # A recycled segment keeps its old content, which a purge would have to overwrite.
    "timezone": "UTC",
    "log_timezone": "UTC",
    "log_line_prefix": "%m [%p] ",
}

Signals = Sequence[tuple[signal.Signals, float]]
"""Signals that end a server, and how many seconds it has after each."""


def tail(log: Path) -> str:
    """The last lines of a log."""
    return "\n".join(log.read_text(errors="replace")[-4000:].splitlines()[-20:]) if log.exists() else ""


def _end(signals: Signals, send: Callable[[signal.Signals], None], has_ended: Callable[[], bool]) -> None:
    for number, patience in signals:
        if has_ended():
            return
        send(number)
        deadline = time.monotonic() + patience
        while not has_ended() and time.monotonic() < deadline:
            time.sleep(POLL_SECONDS)
    if not has_ended():
        raise EmbeddedError("a server survived SIGKILL")


def end_earlier(program: str, folder: Path, ending: signal.Signals) -> None:
    """Ends what an earlier run left in `folder`, also the children of a killed server: PostgreSQL would not start."""

    def at_work() -> set[int]:
        found = set()
        for entry in Path("/proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if (entry / "comm").read_text().strip() == program and (entry / "cwd").readlink() == folder:
                    found.add(int(entry.name))
        return found

    def send(number: signal.Signals) -> None:
        for pid in at_work():
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, number)

    _end(((ending, 10.0), (signal.SIGKILL, 5.0)), send, lambda: not at_work())


class ChildServer:
    """A server that this process has started, or will. It keeps its private folder `home` and its socket's address.

    `_signals` end it in order. If this process is killed, it gets `_ending`.
    """

    _name: str
    _signals: Signals
    _ending: signal.Signals
    _environment: Mapping[str, str] = {}

    def __init__(self, home: Path) -> None:
        self._home = home.resolve()
        self._log = self._home / f"{self._name.lower()}.log"
        # The path of a socket must be short.
        self._sockets = Path(tempfile.gettempdir(), f"ballot-{secrets.token_hex(4)}")
        self._process: subprocess.Popen[bytes] | None = None

    @property
    def pid(self) -> int:
        """The server's process id. Raises EmbeddedError before `start`."""
        if self._process is None:
            raise EmbeddedError(f"{self._name} is not started")
        return self._process.pid

    @property
    def is_running(self) -> bool:
        return self._process is not None and self._process.poll() is None

    def stop(self) -> None:
        """Stops the server, in the end by force. Raises EmbeddedError if it will not end."""
        if (process := self._process) is not None:
            _end(self._signals, process.send_signal, lambda: process.poll() is not None)
            self._process = None
        shutil.rmtree(self._sockets, ignore_errors=True)

    def _run(self, argv: Sequence[str], account: SystemUser) -> subprocess.Popen[bytes]:
        """Starts a program as `account`, in the folder `home`."""
        # The folder may belong to another user, so do not follow links in it.
        output = os.open(self._log, os.O_WRONLY | os.O_CREAT | os.O_APPEND | os.O_NOFOLLOW, 0o600)
        with open(output, "wb") as log:
            process = subprocess.Popen(
                argv,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                cwd=self._home,
                env={"PATH": "/usr/local/bin:/usr/bin:/bin", "LC_ALL": "C", "TZ": "UTC", **self._environment},
                start_new_session=True,  # Ctrl-C reaches only the parent, which stops its servers in order.
                umask=0o077,
                user=None if account.is_us else account.uid,
                group=None if account.is_us else account.gid,
                extra_groups=None if account.is_us else [],
            )
        CHILDREN.watch(process.pid, self._ending)
        return process

    def _serve(self, argv: Sequence[str], account: SystemUser, connect: Callable[[], object]) -> None:
        """Starts the server and waits until `connect` raises no error any more. Raises EmbeddedError."""
        claim(self._sockets, account)
        self._process = self._run(argv, account)
        deadline = time.monotonic() + START_SECONDS
        while self._process.poll() is None and time.monotonic() < deadline:
            with contextlib.suppress(psycopg.OperationalError, OSError):
                connect()
                return
            time.sleep(POLL_SECONDS)
        self.stop()
        raise EmbeddedError(f"{self._name} in {self._home} did not start:\n{tail(self._log)}")


class EmbeddedPostgres(ChildServer):
    """One PostgreSQL server, with a database `ballot` that belongs to the role `ballot`. Its data stay in `home`."""

    # The fast shutdown, then the immediate one. It can start again after both.
    _name, _ending = "PostgreSQL", signal.SIGQUIT
    _signals = ((signal.SIGINT, 20.0), (signal.SIGQUIT, 10.0), (signal.SIGKILL, 5.0))

    def __init__(self, home: Path, choose: Callable[[], int] = lambda: WHEEL_POSTGRES) -> None:
        """`choose` names the version for a new database. One that exists keeps its version."""
        super().__init__(home)
        self._choose = choose

    @property
    def version(self) -> int:
        return max((int(data.name[2:]) for data in self._home.glob("pg[0-9][0-9]")), default=0) or self._choose()

    @property
    def programs(self) -> Path:
        """The folder with this version's programs. Raises EmbeddedError."""
        return programs_of(self.version, postgres_account(), self._home)

    @property
    def dsn(self) -> str:
        """The connection string for the database `ballot`."""
        return make_conninfo(host=str(self._sockets), port=5432, user="ballot", dbname="ballot")

    def start(self) -> None:
        """Starts the server, also after it was killed. Ends one that an earlier run left. Raises EmbeddedError."""
        self.stop()
        claim(self._home, account := postgres_account())
        programs, data = self.programs, self._home / f"pg{self.version}"
        if not data.exists():
            self._initialise(programs, account, data)
        end_earlier("postgres", data, self._ending)
        # Another process may have its number now, and PostgreSQL would take that for a running server.
        (data / "postmaster.pid").unlink(missing_ok=True)
        settings = {**SETTINGS, "unix_socket_directories": '"{}"'.format(str(self._sockets).replace('"', '""'))}
        argv = [str(programs / "postgres"), "-D", str(data)]
        argv += [part for name, value in settings.items() for part in ("-c", f"{name}={value}")]
        self._serve(argv, account, self._make_database)

    def _initialise(self, programs: Path, account: SystemUser, data: Path) -> None:
        """Makes the data folder under another name first, so that an interrupted start leaves no half folder."""
        draft = data.with_suffix(".draft")
        shutil.rmtree(draft, ignore_errors=True)
        argv = [str(programs / "initdb"), "-D", str(draft), "-U", "postgres", "--encoding=UTF8", "--locale=C"]
        argv += ["--auth-local=trust", "--auth-host=reject", "--data-checksums", "--no-instructions"]
        self._process = initdb = self._run(argv, account)
        with contextlib.suppress(subprocess.TimeoutExpired):
            initdb.wait(START_SECONDS)
        self.stop()
        if initdb.returncode != 0:
            raise EmbeddedError(f"PostgreSQL could not be set up in {self._home}:\n{tail(self._log)}")
        draft.rename(data)
        # If a power cut lost the new name, the next start would delete the data as a half folder.
        sync_folder(self._home)
        sync_folder(self._home.parent)

    def _make_database(self) -> None:
        superuser = make_conninfo(self.dsn, user="postgres", dbname="postgres", connect_timeout=5)
        with psycopg.connect(superuser, autocommit=True) as connection:
            if not connection.execute("SELECT 1 FROM pg_roles WHERE rolname = 'ballot'").fetchone():
                connection.execute("CREATE ROLE ballot LOGIN")
            if not connection.execute("SELECT 1 FROM pg_database WHERE datname = 'ballot'").fetchone():
                connection.execute("CREATE DATABASE ballot OWNER ballot")
            connection.execute(GRANTS)


class EmbeddedRedis(ChildServer):
    """One Redis server. It writes no data to the disk; only its log is in `home`."""

    _name, _ending = "Redis", signal.SIGTERM
    _signals = ((signal.SIGTERM, 5.0), (signal.SIGKILL, 5.0))

    def __init__(self, home: Path, options: Sequence[str] = ()) -> None:
        super().__init__(home)
        self._options = options

    @property
    def url(self) -> str:
        return f"unix://{quote(str(self._sockets / 'redis'))}"

    def start(self) -> None:
        """Starts the server, also after it was killed. Ends one that an earlier run left. Raises EmbeddedError."""
        self.stop()
        claim(self._home, own_account())
        program = redis_program()
        end_earlier(program.name, self._home, self._ending)
        argv = [str(program), "--port", "0", "--unixsocket", str(self._sockets / "redis"), "--save", ""]
        argv += ["--maxmemory", "256mb", "--maxmemory-policy", "allkeys-lru"]  # As deploy/redis.sh.
        self._serve([*argv, *self._options], own_account(), self._connect)

    def _connect(self) -> None:
        with socket.socket(socket.AF_UNIX) as probe:
            probe.connect(str(self._sockets / "redis"))
