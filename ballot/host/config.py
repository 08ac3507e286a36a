"""What the operator chose, and the folder that keeps it with all of a host's data."""

import os
from dataclasses import dataclass
from ipaddress import ip_address
from pathlib import Path

import msgspec

from ..keys.make import GENESIS_FILE
from ..local.machine import HOST_FILE
from ..local.ports import HOST

LETS_ENCRYPT = "https://acme-v02.api.letsencrypt.org/directory"
HTTP_PORT, HTTPS_PORT, PEER_PORT = 80, 443, 7100
PID_FILE = "HOST_PID_FILE"
"""The image of compose.yaml sets this variable."""


def is_container() -> bool:
    return PID_FILE in os.environ


class HostError(Exception):
    """One sentence: what is wrong, and the remedy."""


class ClusterHost(msgspec.Struct, frozen=True):
    """One of the hosts of a cluster. Other nodes reach it by its `name`, browsers at `site`."""

    node: int
    name: str
    site: str


class HostConfig(msgspec.Struct, frozen=True, kw_only=True):
    """`ballot host run --help` describes most of these.

    `backup_key` is the public half. `hosts` are all hosts of the cluster, the first one first, and empty as long as
    this one is alone. Those that are `replaced` may come back until their nodes are removed.

    `public` opens the log. The field `members_only` of earlier releases is ignored, because they stored false also
    where nobody had chosen it.
    """

    name: str
    smtp: str
    sender: str
    admin: str
    backup_key: str = ""
    backups: str = ""
    backup_every: int = 10
    copy_to: str = ""
    behind_proxy: int = 0
    proxy_address: str = ""
    trusted_proxy: str = ""
    public: bool = False
    oidc_issuer: str = ""
    oidc_client: str = ""
    oidc_name: str = ""
    oidc_domains: str = ""
    oidc_only: bool = False
    oidc_max_age: int = 0
    imap: str = ""
    mail_rate: str = ""
    mail_connections: int = 0
    mail_per_day: int = 0
    address: str = ""
    http_port: int = HTTP_PORT
    https_port: int = HTTPS_PORT
    peer_port: int = PEER_PORT
    acme: str = LETS_ENCRYPT
    name_server: str = ""
    accept_recovery: str = ""
    redis_of: int = 1
    node: int = 1
    hosts: tuple[ClusterHost, ...] = ()
    replaced: tuple[ClusterHost, ...] = ()

    @property
    def site(self) -> str:
        """Where browsers reach this host."""
        if self.behind_proxy:
            return f"http://localhost:{self.behind_proxy}" if self.name == "localhost" else f"https://{self.name}"
        return f"https://{self.name}" + ("" if self.https_port == HTTPS_PORT else f":{self.https_port}")

    @property
    def cluster(self) -> tuple[ClusterHost, ...]:
        """All hosts, also if this is the only one."""
        own = ClusterHost(self.node, self.name, self.site)
        return tuple(own if host.node == self.node else host for host in self.hosts) or (own,)

    @property
    def known_hosts(self) -> tuple[ClusterHost, ...]:
        """Those that the node talks to, unless its log says that they were removed."""
        return (*self.replaced, *self.hosts) if self.hosts else ()

    @property
    def is_first(self) -> bool:
        """The first host speaks for the cluster: mails lead to it, and it names the admin."""
        return self.cluster[0].node == self.node

    @property
    def has_public_name(self) -> bool:
        """Whether a name server can know the name."""
        return self.name != "localhost" and not is_ip_address(self.name)

    @property
    def is_local(self) -> bool:
        """Whether the name leads only to this machine, so that nobody comes through a proxy."""
        return self.name == "localhost" or (is_ip_address(self.name) and ip_address(self.name).is_loopback)

    @property
    def own_address(self) -> str:
        """Where this machine reaches what it offers to the world."""
        return self.address or HOST

    @property
    def address_for_proxy(self) -> str:
        """Where the node listens for the operator's own proxy."""
        return self.proxy_address or HOST

    @property
    def backup_every_s(self) -> int:
        """The time between interim backups, or 0 if there are none."""
        return 60 * self.backup_every

    @property
    def redis_port(self) -> int:
        return self.peer_port + 1


def with_port(address: str, port: int) -> str:
    return f"[{address}]:{port}" if ":" in address else f"{address}:{port}"


def is_ip_address(text: str) -> bool:
    try:
        ip_address(text)
    except ValueError:
        return False
    return True


@dataclass(frozen=True)
class HostFolder:
    """It is laid out like that of a `Cluster` with one node."""

    path: Path

    @property
    def keys(self) -> Path:
        return self.path / "keys"

    @property
    def authorities(self) -> Path:
        """The certificates of those who may certify a node."""
        return self.keys / "shared" / "ca_certificate"

    @property
    def data_key(self) -> Path:
        return self.keys / "shared" / "data_key"

    @property
    def token_key(self) -> Path:
        return self.keys / "shared" / "jwt_private"

    @property
    def smtp_password(self) -> Path:
        return self.keys / "shared" / "smtp_password"

    @property
    def imap_password(self) -> Path:
        """It is there only if the inbox has a login of its own."""
        return self.keys / "shared" / "imap_password"

    @property
    def oidc_secret(self) -> Path:
        return self.keys / "shared" / "oidc_secret"

    @property
    def status(self) -> Path:
        """What the admin's page shows. It is there while the host runs."""
        return self.path / "status.json"

    @property
    def restoring(self) -> Path:
        """It is there from the beginning of a restore to its end."""
        return self.path / "restoring"

    @property
    def rclone_config(self) -> Path:
        """It is among the keys, so a restored server goes on copying its backups."""
        return self.keys / "rclone.conf"

    @property
    def caddy(self) -> Path:
        return self.path / "caddy"

    @property
    def upgrade(self) -> Path:
        """The copies of the database with which an upgrade works."""
        return self.path / "upgrade"

    @property
    def version(self) -> Path:
        """It names the version that last served from this folder, if one ever did."""
        return self.path / "version"

    @property
    def welcomed(self) -> Path:
        """It has the address that was last made an admin."""
        return self.path / "admin"

    @property
    def is_set_up(self) -> bool:
        return (self.path / HOST_FILE).exists()

    @property
    def has_keys(self) -> bool:
        return (self.keys / GENESIS_FILE).exists()

    def is_joining(self, config: HostConfig) -> bool:
        """Whether this host waits to be added to a cluster."""
        return bool(config.hosts) and not self.version.exists()

    def node(self, config: HostConfig) -> Path:
        return self.path / f"node{config.node}"

    @property
    def own_backups(self) -> Path:
        return self.path / "backups"

    def backups(self, config: HostConfig) -> Path:
        return Path(config.backups) if config.backups else self.own_backups

    def make(self) -> None:
        """PostgreSQL may run as another user, who must get through."""
        self.path.mkdir(parents=True, exist_ok=True)
        self.path.chmod(0o711)

    def require_empty(self) -> None:
        """Raises HostError."""
        if self.path.exists() and {one.name for one in self.path.iterdir()} - {"lock", "lost+found"}:
            raise HostError(f"{self.path} is not empty: choose a new folder with --data")

    def require_restored(self) -> None:
        """Raises HostError."""
        if self.restoring.exists():
            raise HostError(f"the restore into {self.path} was interrupted: run `ballot host restore` again")

    def config(self) -> HostConfig:
        """Raises HostError, OSError."""
        self.require_restored()
        file = self.path / HOST_FILE
        try:
            return msgspec.json.decode(file.read_bytes(), type=HostConfig)
        except FileNotFoundError:
            raise HostError(
                f"{self.path} has no server: name its folder with --data, or run `ballot host run`"
            ) from None
        except msgspec.MsgspecError as error:
            raise HostError(f"{file} cannot be read ({error}): correct it with an editor") from error

    def save(self, config: HostConfig) -> None:
        """A running host notices it, and starts again with these settings."""
        replace_file(self.path / HOST_FILE, msgspec.json.format(msgspec.json.encode(config)) + b"\n")

    def become_owner(self) -> None:
        """Lets root act as the user of the service, so that the service can read whatever is written."""
        if os.geteuid() == 0 and self.is_set_up and (facts := self.path.stat()).st_uid:
            os.setgroups([])
            os.setgid(facts.st_gid)
            os.setuid(facts.st_uid)


def replace_file(path: Path, data: bytes) -> None:
    """Writes a private file for the folder's owner. Even after a power cut it is the old one or the new one."""
    draft = path.with_name(f".{path.name}.new")
    with open(os.open(draft, os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_NOFOLLOW, 0o600), "wb") as file:
        if os.geteuid() == 0:
            os.fchown(file.fileno(), (folder := path.parent.stat()).st_uid, folder.st_gid)
        file.write(data)
        file.flush()
        os.fsync(file.fileno())
    draft.replace(path)


class Belongings(msgspec.Struct, frozen=True):
    """All that a host needs beside its database: settings, and the files of its keys by their paths."""

    config: HostConfig
    keys: dict[str, bytes]

    @classmethod
    def of(cls, config: HostConfig, keys: Path) -> Belongings:
        files = (file for file in keys.rglob("*") if file.is_file())
        return cls(config, {file.relative_to(keys).as_posix(): file.read_bytes() for file in files})

    def write_keys(self, folder: HostFolder) -> None:
        """Raises HostError, OSError."""
        if any(Path(name).is_absolute() or ".." in Path(name).parts for name in self.keys):
            raise HostError("this file names a place outside the folder: it was not made by `ballot host`")
        folder.keys.mkdir(mode=0o700)
        for name, data in self.keys.items():
            (folder.keys / name).parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            replace_file(folder.keys / name, data)
