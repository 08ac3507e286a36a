"""Caddy, which gets and renews the certificate, ends TLS, and passes requests on to the node.

It keeps the rules of deploy/haproxy.cfg: no request is logged, a client's address reaches the node only where limits
need it, and no ticket lets a server connect two TLS connections of one browser.
"""

import os
import shutil
import signal
import socket
from contextlib import suppress
from pathlib import Path
from typing import Any

import msgspec

from ..local.embedded import ChildServer, end_earlier, tail
from ..local.programs import claim, own_account
from .config import HostConfig, replace_file, with_port

LIMITED = "/api/auth/*"
# Their lines have the address of a client and what it asked for.
UNLOGGED = ("http.log.error", "http.log.access", "http.stdlib", "http.handlers.reverse_proxy")
# The time is less than gunicorn waits, so that no request meets a connection that is closing. A hall sends its requests
# all at once: with Caddy's 32 idle connections, most of them would need a new one.
KEEP_ALIVE = {"idle_timeout": "20s", "max_idle_conns_per_host": 1024}


def caddy_config(config: HostConfig, node: str, storage: Path) -> dict[str, Any]:
    """Caddy's JSON. `node` is the host:port of the node's HTTP server."""
    routes = [{"match": [{"path": [LIMITED]}], "handle": [_proxy(node)]}, {"handle": [_proxy(node, "X-Forwarded-For")]}]
    site = {
        "listen": [with_port(config.address, config.https_port)],
        "protocols": ["h1", "h2"],
        "read_header_timeout": "10s",
        "idle_timeout": "30s",
        "max_header_bytes": 81920,  # Other sites of the same domain may set large cookies.
        "routes": [{"match": [{"host": [config.name]}], "handle": [{"handler": "subroute", "routes": routes}]}],
    }
    challenges = {
        "bind_host": config.address,
        "http": {"alternate_port": config.http_port},
        "tls-alpn": {"alternate_port": config.https_port},
    }
    issuer = {"module": "acme", "ca": config.acme, "challenges": challenges}
    ports = {"http_port": config.http_port, "https_port": config.https_port}
    return {
        "admin": {"disabled": True, "config": {"persist": False}},
        "storage": {"module": "file_system", "root": str(storage)},
        "logging": {"logs": {"default": {"exclude": UNLOGGED}}},
        "apps": {
            "http": {**ports, "grace_period": "3s", "servers": {"site": site}},
            "tls": {
                "automation": {"policies": [{"subjects": [config.name], "issuers": [issuer]}]},
                "session_tickets": {"disabled": True},
            },
        },
    }


def _proxy(node: str, *hidden: str) -> dict[str, Any]:
    """By `Via` a node knows what comes from outside."""
    return {
        "handler": "reverse_proxy",
        "upstreams": [{"dial": node}],
        "transport": {"protocol": "http", "compression": False, "keep_alive": KEEP_ALIVE},
        "headers": {
            "request": {"set": {"Via": ["1.1 gateway"]}, "delete": ["Forwarded", "X-Real-Ip", *hidden]},
            "response": {"set": {"Strict-Transport-Security": ["max-age=31536000"]}},
        },
    }


class Caddy(ChildServer):
    """Its account and its certificates stay in `home`."""

    _name, _ending = "Caddy", signal.SIGKILL
    _signals = ((signal.SIGTERM, 5.0), (signal.SIGKILL, 5.0))

    def __init__(self, home: Path, config: HostConfig, node: str) -> None:
        super().__init__(home)
        self._config, self._node = config, node
        trusted = {name: os.environ[name] for name in ("SSL_CERT_FILE", "SSL_CERT_DIR") if name in os.environ}
        self._environment = {"HOME": str(self._home), **trusted}

    def start(self) -> None:
        """Starts it, also after it was killed. The certificate comes later. Raises EmbeddedError."""
        self.stop()
        claim(self._home, own_account())
        end_earlier("caddy", self._home, self._ending)
        # A killed Caddy leaves its locks, and the next one would wait for them.
        shutil.rmtree(self._home / "locks", ignore_errors=True)
        file = self._home / "caddy.json"
        replace_file(file, msgspec.json.encode(caddy_config(self._config, self._node, self._home)))
        self._serve([shutil.which("caddy") or "caddy", "run", "--config", str(file)], own_account(), self._connect)

    def _connect(self) -> None:
        socket.create_connection((self._config.own_address, self._config.https_port), timeout=1).close()


def complaint(home: Path) -> str:
    """Why Caddy got no certificate at its last attempt, in the authority's words. Empty if it has not failed."""
    failed = detail = ""
    for line in tail(home / "caddy.log").splitlines():
        with suppress(msgspec.MsgspecError, KeyError, TypeError):
            said = msgspec.json.decode(line)
            if "problem" in said:
                detail = said["problem"]["detail"]
            elif "problem_type" in said:  # As Debian's Caddy writes it.
                detail = said["error"]
            elif said["logger"] in ("tls.obtain", "tls.renew"):
                # What Caddy writes between two attempts, such as "obtaining certificate", changes nothing.
                failed = "" if said["msg"].endswith("successfully") else said.get("error", failed)
    return str(failed and (detail or failed))
