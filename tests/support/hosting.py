"""What a rented server has around it, on loopback: a mail account, a name server and a certificate authority.

And `ballot host`, as an operator types it.
"""

import json
import os
import re
import shutil
import signal
import socket
import ssl
import subprocess
import sys
import tempfile
import time
import urllib.request
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from email import message_from_bytes, policy
from email.message import EmailMessage
from mailbox import Maildir
from pathlib import Path
from typing import Any
from urllib.error import HTTPError
from urllib.request import ProxyHandler, Request, build_opener

import msgspec
import pytest
from aiosmtpd.controller import Controller
from aiosmtpd.smtp import AuthResult

from ballot.host.config import HostFolder
from ballot.host.retention import BackupRecord
from ballot.http.views.host import read_status
from ballot.local.ports import HOST, hold_port
from tests.chaos.machines import send, with_descendants
from tests.support.certificate import self_signed
from tests.support.shortcuts import FOLDER as SHORTCUTS
from tests.support.shortcuts import shortcuts
from tests.support.waiting import PATIENCE_S

NAME, ADMIN, SENDER = "vote.example.org", "you@example.org", "vote@example.org"
PASSWORD = "pä/ss wo:rd@1"  # noqa: S105
BALLOT = (sys.executable, "-m", "ballot")

needs_partners = pytest.mark.skipif(
    not all(map(shutil.which, ("caddy", "pebble", "pebble-challtestsrv", "rclone", "redis-server"))),
    reason="on Debian: apt-get install caddy pebble rclone redis-server",
)


def wait_until(holds: Callable[[], object]) -> None:
    """An OSError means: not yet."""
    deadline = time.monotonic() + PATIENCE_S
    while True:
        with suppress(OSError):
            if holds():
                return
        assert time.monotonic() < deadline, "it did not happen"
        time.sleep(0.05)


class Outside:
    """`folder` is open to PostgreSQL's user. `mailbox` is the Maildir with everybody's mail."""

    def __init__(self, ending: ExitStack) -> None:
        self._ending = ending
        self._shortcuts: dict[str, str] = {}
        self.refusal = ""  # What the mail server answers to every message, if it takes none.
        self.folder = Path(ending.enter_context(tempfile.TemporaryDirectory(prefix="ballot-")))
        self.folder.chmod(0o711)
        self.mailbox, self.trusted = self.folder / "mailbox", self.folder / "trusted.pem"
        self._certificate = self_signed(self.folder)
        shutil.copyfile(self._certificate, self.trusted)
        self.smtp, self.name_server = self._start_mail(), self._start_names()

    def take_shortcuts(self) -> None:
        """For its machines, as in a town. They do not see the checkout, because a test may install another version."""
        self._shortcuts = shortcuts() | {"PYTHONPATH": str(SHORTCUTS)}

    def port(self, number: int = 0) -> int:
        return int(self._ending.enter_context(hold_port(number)).getsockname()[1])

    def _start(self, *command: str, **environment: str) -> None:
        process = subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self._ending.callback(process.wait)
        self._ending.callback(process.kill)

    def _start_mail(self) -> str:
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(self._certificate)
        self._maildir = Maildir(self.mailbox)

        def log_in(*given: Any) -> AuthResult:
            return AuthResult(success=tuple(given[-1]) == (SENDER.encode(), PASSWORD.encode()), handled=False)

        options: dict[str, Any] = {"ssl_context": tls, "authenticator": log_in, "auth_require_tls": False}
        server = Controller(
            self, HOST, port := self.port(), ready_timeout=PATIENCE_S, server_hostname="mail", **options
        )
        server.start()
        self._ending.callback(server.stop)
        return f"smtps://{SENDER}@{HOST}:{port}"

    async def handle_DATA(self, server: Any, session: Any, envelope: Any) -> str:  # noqa: N802
        if not session.authenticated:
            return "530 5.7.0 Authentication required"
        if self.refusal:
            return self.refusal
        self._maildir.add(envelope.content.replace(b"\r\n", b"\n"))
        return "250 OK"

    def mails(self, to: str) -> list[EmailMessage]:
        files = sorted((self.mailbox / "new").iterdir(), key=lambda file: file.stat().st_mtime_ns)
        return [
            one for file in files if (one := message_from_bytes(file.read_bytes(), policy=policy.default))["To"] == to
        ]

    def _start_names(self) -> str:
        self._dns, self._names = f"{HOST}:{self.port()}", f"{HOST}:{self.port()}"
        unused = [f"-{name}=" for name in ("http01", "https01", "tlsalpn01", "defaultIPv4", "defaultIPv6")]
        self._start(
            shutil.which("pebble-challtestsrv") or "", f"-dns01={self._dns}", f"-management={self._names}", *unused
        )
        wait_until(lambda: self.publish("add-a", host=NAME, addresses=[HOST]))
        return self._dns.replace(":", "#")

    def publish(self, what: str, **record: Any) -> bool:
        """Tells the name server: add-a, set-txt, clear-txt."""
        with urllib.request.urlopen(f"http://{self._names}/{what}", json.dumps(record).encode(), PATIENCE_S) as answer:
            return bool(answer.status == 200)

    def authority(self, http: int = 0, https: int = 0) -> list[str]:
        """Starts Pebble, which checks the name as Let's Encrypt does. Returns the options that lead a host to it."""
        acme, managing, http, https = self.port(), self.port(), http or self.port(), https or self.port()
        settings = {
            "listenAddress": f"{HOST}:{acme}",
            "managementListenAddress": f"{HOST}:{managing}",
            "certificate": str(self._certificate),
            "privateKey": str(self._certificate),
            "httpPort": http,
            "tlsPort": https,
        }
        (file := self.folder / "pebble.json").write_text(json.dumps({"pebble": settings}))
        steady = {"PEBBLE_VA_NOSLEEP": "1", "PEBBLE_WFE_NONCEREJECT": "0"}
        self._start(shutil.which("pebble") or "", "-config", str(file), "-dnsserver", self._dns, **steady)

        def trust_its_root() -> int:
            with urllib.request.urlopen(f"https://{HOST}:{managing}/roots/0", context=self.tls()) as answer:
                return self.trusted.write_bytes(self.trusted.read_bytes() + answer.read())

        wait_until(trust_its_root)
        ports = ["--http-port", str(http), "--https-port", str(https)]
        return ["--acme", f"https://{HOST}:{acme}/dir", "--address", HOST, *ports]

    def tls(self) -> ssl.SSLContext:
        return ssl.create_default_context(cafile=self.trusted)

    @property
    def required_options(self) -> list[str]:
        return ["--smtp", self.smtp, "--from", SENDER, "--admin", ADMIN, "--name-server", self.name_server]

    @property
    def options(self) -> list[str]:
        """Returns the options of a public host, whose log a test can read without a login."""
        return [*self.required_options, "--public"]

    @property
    def environment(self) -> dict[str, str]:
        """The folders of sockets that a killed host leaves go with ours."""
        ours = {"SSL_CERT_FILE": self.trusted, "TMPDIR": self.folder, "RCLONE_CONFIG": self.folder / "rclone.conf"}
        return {"PATH": os.environ["PATH"]} | {name: str(path) for name, path in ours.items()} | self._shortcuts

    def machine(self, name: str) -> Machine:
        machine = Machine(self, self.folder / name)
        self._ending.callback(machine.stop)
        return machine


@contextmanager
def outside_world() -> Iterator[Outside]:
    with ExitStack() as ending:
        yield Outside(ending)


class Machine:
    """One that `ballot host` keeps its `folder` on. All that the server prints is in `output`."""

    def __init__(self, outside: Outside, path: Path) -> None:
        self._outside, self.folder, self.output = outside, HostFolder(path), path.with_suffix(".out")
        self.process: subprocess.Popen[bytes] | None = None

    def command(self, *words: str) -> list[str]:
        return [*BALLOT, "host", *words, "--data", str(self.folder.path)]

    def ballot_host(self, *words: str, typed: str = "", status: int = 0) -> str:
        """What a command prints."""
        done = subprocess.run(
            self.command(*words),
            env=self._outside.environment,
            input=typed,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=3 * PATIENCE_S,
        )
        assert done.returncode == status, done.stdout
        return done.stdout

    def start(self, *options: str, command: Sequence[str] = ()) -> None:
        """`ballot host run`, or another command that runs the server."""
        self.folder.status.unlink(missing_ok=True)
        with self.output.open("ab") as out:
            self.process = subprocess.Popen(
                command or self.command("run", *options),
                env=self._outside.environment,
                stdin=subprocess.PIPE,
                stdout=out,
                stderr=out,
            )
        assert self.process.stdin is not None
        with self.process.stdin:
            self.process.stdin.write(f"{PASSWORD}\n".encode())

    def wait_ready(self) -> None:
        def is_ready() -> bool:
            assert self.process is not None and self.process.poll() is None, self.output.read_text()
            return (status := read_status(self.folder.status)) is not None and status.ready

        wait_until(is_ready)

    def run(self, *options: str) -> None:
        self.start(*options)
        self.wait_ready()

    def kill(self) -> None:
        """kill -9 of everything."""
        assert self.process is not None
        send(with_descendants(self.process.pid), signal.SIGKILL)
        self.process.wait()

    def stop(self) -> None:
        if self.process is not None:
            self.process.terminate()
            assert self.process.wait(PATIENCE_S) in (0, -signal.SIGKILL), self.output.read_text()


def backup_key(printed: str) -> str:
    [key] = re.findall(r"AGE-SECRET-KEY-1\w+", printed)
    return str(key)


def resolve_here(monkeypatch: pytest.MonkeyPatch) -> None:
    """For this process too, the name leads to this machine."""
    resolve = socket.getaddrinfo
    monkeypatch.setattr(
        socket, "getaddrinfo", lambda host, *rest, **more: resolve(HOST if host == NAME else host, *rest, **more)
    )


def store_backup(backups: Path, record: BackupRecord) -> Path:
    """A record, and a file of its size."""
    backups.mkdir(exist_ok=True)
    (backups / record.record_name).write_bytes(msgspec.json.encode(record))
    (backups / record.name).write_bytes(bytes(record.size))
    return backups / record.name


def ask(url, body=None):
    """The status and the answer."""
    request = Request(url, body and json.dumps(body).encode(), {"Content-Type": "application/json"})
    try:
        with build_opener(ProxyHandler({})).open(request) as answer:
            return answer.status, answer.read()
    except HTTPError as error:
        return error.code, error.read()
