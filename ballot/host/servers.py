"""The processes of one host: PostgreSQL, Redis, the node's two, and Caddy."""

import shutil
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from urllib.parse import urlencode

from ..local.cluster import ClusterNode, read_environment
from ..local.embedded import EmbeddedPostgres, EmbeddedRedis
from ..local.logins import LOGIN_REDIS, LoginRedis
from ..local.machine import FolderInUse, take_folder
from ..local.ports import HOST, Ports
from ..local.programs import OLDEST_POSTGRES, EmbeddedError, postgres_version
from ..node.config import Settings, read_settings
from .caddy import Caddy
from .config import HostConfig, HostError, HostFolder, with_port
from .moving import unpack_database


class HostServers:
    """Nothing runs before it is started."""

    def __init__(self, folder: HostFolder, config: HostConfig, ports: Ports, least_postgres: int) -> None:
        self._folder, self._config, self._ports = folder, config, ports
        home = folder.node(config)
        home.mkdir(exist_ok=True)
        home.chmod(0o711)
        self._own_keys, self._shared_keys = folder.keys / f"node{config.node}", folder.keys / "shared"
        self.postgres = EmbeddedPostgres(home / "postgres", lambda: postgres_version(least_postgres))
        self.redis = EmbeddedRedis(folder.path / "redis", self._redis_for_others())
        # The other hosts of a cluster can reach only the first Redis, so there the logins stay in that one.
        self.logins = None if config.hosts else LoginRedis(folder.path / "logins")
        address = config.address_for_proxy if config.behind_proxy else HOST
        http = with_port(address, config.behind_proxy or ports.take("API"))
        self.node = ClusterNode(config.node, home, self._environment(http), self.postgres)
        self.caddy = None if config.behind_proxy else Caddy(folder.caddy, config, http)

    def _environment(self, http: str) -> dict[str, str]:
        config, keys = self._config, self._folder.keys
        everywhere = config.address or "0.0.0.0"
        return {
            "BALLOT_NODE": str(config.node),
            "BALLOT_DSN": self.postgres.dsn,
            "BALLOT_REDIS_URL": self._redis_url(),
            "BALLOT_LOGINS_REDIS_URL": self.logins.url if self.logins else "",
            "BALLOT_PEERS": ",".join(f"{host.node}={host.name}:{config.peer_port}" for host in config.known_hosts),
            "BALLOT_LISTEN": f"{everywhere}:{config.peer_port}"
            if config.hosts
            else f"{HOST}:{self._ports.take('peers')}",
            "BALLOT_HTTP": http,
            "BALLOT_SECRETS": f"{self._own_keys}:{self._shared_keys}:{keys}",
            "BALLOT_STATE": str(self._folder.node(config) / "state"),
            "BALLOT_STATUS_FILE": str(self._folder.status),
            "BALLOT_SITE": config.cluster[0].site,
            "BALLOT_PUBLIC_URLS": ",".join(f"{host.node}={host.site}" for host in config.cluster),
            "BALLOT_SMTP_URL": config.smtp,
            "BALLOT_IMAP_URL": config.imap,
            "BALLOT_MAIL_FROM": config.sender,
            "BALLOT_MAIL_RATE": config.mail_rate,
            "BALLOT_MAIL_PER_DAY": str(config.mail_per_day),
            "BALLOT_MAIL_CONNECTIONS": str(config.mail_connections),
            "BALLOT_MEMBERS_ONLY": str(int(not config.public)),
            "BALLOT_ACCEPT_RECOVERY": config.accept_recovery,
            "BALLOT_OIDC_ISSUER": config.oidc_issuer,
            "BALLOT_OIDC_CLIENT": config.oidc_client,
            "BALLOT_OIDC_NAME": config.oidc_name,
            "BALLOT_OIDC_DOMAINS": config.oidc_domains,
            "BALLOT_OIDC_ONLY": str(int(config.oidc_only)),
            "BALLOT_OIDC_MAX_AGE": str(config.oidc_max_age),
            "BALLOT_TRUST_FORWARDED": "1",
            # The host's own checks may come from the address at which it listens.
            "BALLOT_TRUSTED_PROXIES": f"{config.address_for_proxy},{config.trusted_proxy}",
            "BALLOT_WORKERS": "1",
            # The one worker takes a whole hall's votes. It passes them on one by one, so the leader collects them.
            "BALLOT_BATCH_MS": "25",
            "BALLOT_AT_ONCE": "1000",
            "BALLOT_SPARE_KEYS": "2",
            # Rented machines stand still now and then, and the way between them is long.
            "BALLOT_ELECTION_MS": "1000" if config.hosts else "180",
            # Whatever the operator's shell has set.
            "BALLOT_DRILLS": "0",
            "BALLOT_MAILBOX": "",
            "BALLOT_LOCAL": "",
            "BALLOT_MIGRATE": "1",
        }

    def _redis_url(self) -> str:
        """A cluster has one Redis. Other hosts reach it with the certificates by which their nodes know each other."""
        config = self._config
        owner = next((host for host in config.hosts if host.node == config.redis_of), None)
        if owner is None or owner.node == config.node:
            return self.redis.url
        tls = {
            "ssl_certfile": self._own_keys / "tls_certificate",
            "ssl_keyfile": self._own_keys / "tls_key",
            "ssl_ca_certs": self._folder.authorities,
            "ssl_check_hostname": "false",  # A node's certificate names its number, not its host.
        }
        return f"rediss://default@{owner.name}:{config.redis_port}?{urlencode(tls)}"

    def _redis_for_others(self) -> list[str]:
        config = self._config
        if not config.hosts or config.redis_of != config.node:
            return []
        options = {
            "bind": config.address or "*",
            "protected-mode": "no",
            "tls-port": config.redis_port,
            "tls-auth-clients": "yes",
            "tls-cert-file": self._own_keys / "tls_certificate",
            "tls-key-file": self._own_keys / "tls_key",
            "tls-ca-cert-file": self._folder.authorities,
        }
        return [word for name, value in options.items() for word in (f"--{name}", str(value))]

    @property
    def _servers(self) -> dict[str, EmbeddedPostgres | EmbeddedRedis | Caddy | None]:
        return {"PostgreSQL": self.postgres, "Redis": self.redis, "Caddy": self.caddy, LOGIN_REDIS: self.logins}

    def start(self) -> list[str]:
        """Starts whatever does not run, and returns the names. Raises EmbeddedError."""
        started = []
        if self.logins is None:  # Logins from before the cluster would not hear of being ended.
            shutil.rmtree(self._folder.path / "logins", ignore_errors=True)
        for name, server in self._servers.items():
            if server is not None and not server.is_running:
                server.start()
                started.append(name)
        if not self.node_runs:
            self.node.start()
            started.append("the node")
        return started

    def pids(self) -> dict[str, int]:
        """The processes that run, by the names that `health` has for them."""
        found = {"the ledger": self.node.ledger_pid, "the web server": self.node.http_pid}
        for name, server in self._servers.items():
            with suppress(EmbeddedError):  # It is being started again.
                found[name] = server.pid if server is not None and server.is_running else 0
        if self._redis_url() != self.redis.url:
            found["Redis"] = 0  # The one that is asked is another host's.
        return {name: pid for name, pid in found.items() if pid}

    @property
    def node_runs(self) -> bool:
        return bool(self.node.ledger_pid and self.node.http_pid)


@contextmanager
def host_servers(
    folder: HostFolder, config: HostConfig, least_postgres: int = OLDEST_POSTGRES
) -> Iterator[HostServers]:
    """Takes the folder, and starts only PostgreSQL. Stops all at the end. Raises FolderInUse, EmbeddedError."""
    with ExitStack() as ending:
        ending.enter_context(take_folder(folder.path))
        ending.callback((ports := Ports(folder.path / "ports")).close)
        servers = HostServers(folder, config, ports, least_postgres)
        for file in (folder.status, servers.node.environment_file):
            ending.callback(file.unlink, missing_ok=True)
        if servers.logins is not None:
            ending.callback(servers.logins.stop)
        for stop in (servers.postgres.stop, servers.redis.stop, servers.node.stop):
            ending.callback(stop)
        if servers.caddy is not None:
            ending.callback(servers.caddy.stop)
        folder.status.unlink(missing_ok=True)
        unpack_database(folder.node(config), servers.postgres)
        servers.postgres.start()
        yield servers


def is_running(folder: HostFolder) -> bool:
    try:
        take_folder(folder.path).close()
    except FolderInUse:
        return True
    return False


def node_settings(folder: HostFolder, config: HostConfig) -> Settings:
    """Those of the running node. Raises HostError."""
    if not is_running(folder):
        raise HostError("the server does not run: start it with `systemctl start ballot`, or `ballot host run`")
    return read_settings(read_environment(folder.node(config) / "environment"))


@contextmanager
def database(folder: HostFolder, config: HostConfig) -> Iterator[tuple[str, Path]]:
    """The connection string, and PostgreSQL's programs. Where the host does not run, PostgreSQL does for so long."""
    if is_running(folder):
        yield node_settings(folder, config).dsn, EmbeddedPostgres(folder.node(config) / "postgres").programs
    else:
        with host_servers(folder, config) as servers:
            yield servers.postgres.dsn, servers.postgres.programs
