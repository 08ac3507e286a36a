"""Whether the processes of a host answer. One that runs may still hang."""

import asyncio
import http.client
import shutil
import socket
import ssl
from collections.abc import Callable, Iterator, Mapping
from contextlib import closing, suppress

import psycopg
from redis import RedisError

from ..http.views.host import FULL_BYTES
from ..ledger.client import LedgerClient
from ..ledger.errors import Unavailable
from ..ledger.members.overview import member_summaries
from ..ledger.members.summary import MemberSummary
from ..ledger.status import NodeStatus
from ..local.logins import LOGIN_REDIS
from ..node.config import Settings
from ..node.last_fault import last_fault
from ..redis_clients import make_blocking_redis
from .config import HostConfig, HostError, HostFolder

TIMEOUT_S = 5
HUNG_S = 45.0
STARTING_S = 900.0
"""A process that has never answered may be busy with the database, and gets this long."""
NO_ANSWER = (OSError, psycopg.Error, RedisError, Unavailable, http.client.HTTPException)


def ledger_status(settings: Settings) -> NodeStatus:
    """Asks this host's node for its status. Raises Unavailable."""

    async def ask() -> NodeStatus | None:
        with closing(LedgerClient(settings.socket)) as client:
            return await client.status_within(TIMEOUT_S)

    if status := asyncio.run(ask()):
        return status
    raise Unavailable("this node's ledger process does not answer")


def cluster_status(settings: Settings) -> tuple[NodeStatus, list[MemberSummary]]:
    """Returns whom this node knows, and how each of them is. Raises Unavailable."""
    status = ledger_status(settings)

    async def ask() -> list[MemberSummary]:
        with closing(LedgerClient(settings.socket)) as client:
            return await member_summaries(client, status)

    return status, asyncio.run(ask())


def _ask_postgres(settings: Settings) -> None:
    try:
        psycopg.connect(settings.dsn, connect_timeout=TIMEOUT_S).close()
    except psycopg.OperationalError as error:
        if "FATAL" not in str(error):  # It is recovering, or has too many clients: that is an answer.
            raise


def _ask_redis(url: str) -> None:
    with make_blocking_redis(url, TIMEOUT_S) as redis:
        redis.ping()


def _http_status(settings: Settings, path: str) -> int:
    address, port = settings.http
    with closing(http.client.HTTPConnection(address.strip("[]"), port, timeout=TIMEOUT_S)) as connection:
        connection.request("GET", path)
        return connection.getresponse().status


def _ask_caddy(config: HostConfig) -> None:
    """A refused handshake is an answer too. The certificate has a check of its own."""
    with socket.create_connection((config.own_address, config.https_port), TIMEOUT_S) as plain, suppress(ssl.SSLError):
        ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT).wrap_socket(plain, server_hostname=config.name).close()


def answers(settings: Settings, config: HostConfig) -> Iterator[tuple[str, bool]]:
    """Each process, and whether it answers. Those that others wait for come first."""
    probes: dict[str, Callable[[], object]] = {
        "PostgreSQL": lambda: _ask_postgres(settings),
        "the ledger": lambda: ledger_status(settings),
        "the web server": lambda: _http_status(settings, "/api/_diag/health"),
        "Redis": lambda: _ask_redis(settings.redis_url),
    }
    if settings.logins_redis_url:
        probes[LOGIN_REDIS] = lambda: _ask_redis(settings.logins_redis_url)
    if not config.behind_proxy:
        probes["Caddy"] = lambda: _ask_caddy(config)
    for name, probe in probes.items():
        try:
            probe()
        except NO_ANSWER:
            yield name, False
        else:
            yield name, True


def site(folder: HostFolder, settings: Settings, answered: Mapping[str, bool]) -> None:
    """Raises HostError unless people can sign in and vote."""
    if shutil.disk_usage(folder.path).free < FULL_BYTES:
        raise HostError("the disk is full, so no vote can be stored: make room, and the server goes on by itself")
    if not answered.get("the ledger", True) and (fault := last_fault(settings.state)):
        raise HostError(fault)
    if silent := [name for name, has_answered in answered.items() if not has_answered]:
        raise HostError(
            f"{silent[0]} does not answer: if it is not back in two minutes, run `systemctl restart ballot`, "
            "and read `journalctl -u ballot`"
        )
    with suppress(*NO_ANSWER):
        if _http_status(settings, "/api/_diag/ready") == http.HTTPStatus.OK:
            return
        if damage := ledger_status(settings).damage:
            raise HostError(damage)
    raise HostError(f"the node cannot serve: node{settings.node}/node.log in {folder.path} says why")


class Hangs:
    """Finds the process that has been silent for too long."""

    def __init__(self) -> None:
        self._has_answered: dict[str, int] = {}
        self._silent: tuple[int, float] | None = None

    def find(self, answered: Mapping[str, bool], pids: Mapping[str, int], now: float) -> str | None:
        """Only the first silent one is suspected, because the later ones may be waiting for it."""
        self._has_answered |= {name: pid for name, pid in pids.items() if answered.get(name)}
        name = next((name for name in answered if not answered[name] and name in pids), None)
        if name is None:
            self._silent = None
            return None
        if self._silent is None or self._silent[0] != pids[name]:
            self._silent = pids[name], now
        patience_s = HUNG_S if self._has_answered.get(name) == pids[name] else STARTING_S
        return name if now - self._silent[1] >= patience_s else None
