"""Reads a node's settings from the environment and its secrets from files. No other module does that."""

import logging
import os
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Any
from urllib.parse import quote, urlsplit, urlunsplit

import click
import psycopg
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import load_pem_private_key
from psycopg.conninfo import conninfo_to_dict, make_conninfo

from ..http.pages.recoveries import read_recoveries
from ..http.plumbing.proxies import Network, read_networks
from ..http.signin.provider import OpenIdProvider, read_domains, read_issuer
from ..keepalives import POSTGRES_OPTIONS
from ..keys.make import load_genesis
from ..keys.pem import private_pems
from ..ledger.format import rsa
from ..ledger.format.entry import Entry
from ..ledger.format.members import membership_of
from ..ledger.format.witness import Witness, WitnessError, read_vkeys
from ..ledger.settings import Address, NodeKeys, NodeSettings, PeerTls
from ..ledger.store.lane import with_options
from ..ledger.store.vault import Vault, VaultError
from ..mail.address import BadAddress
from ..mail.limits import MailLimits, read_rate
from ..mail.message import read_sender

DEFAULT_SECRETS = "/run/secrets"


class ConfigError(Exception):
    """A setting is missing or wrong. The message names it."""


@dataclass(frozen=True)
class Settings:
    """One node's settings. Each is an environment variable `BALLOT_<NAME>`, described in docs/reference/settings.md."""

    node: int
    dsn: str = field(repr=False)
    redis_url: str = field(repr=False)
    peers: Mapping[int, Address]
    listen: Address
    http: Address
    secrets: tuple[Path, ...]
    state: Path
    workers: int
    mailbox: Path | None
    smtp_url: str = field(repr=False)
    smtp_password: str = field(repr=False)
    mail_limits: MailLimits
    mail_from: str
    site: str
    log_level: str
    clock_offset_us: int
    mutex: bool
    votes_per_second: int
    at_once: int
    auth_per_client: int
    trust_forwarded: bool
    members_only: bool
    drills: bool
    api: Mapping[int, str]
    public_urls: Mapping[int, str]
    casts_url: str
    local: Path | None
    status_file: Path | None
    turnout_s: int
    migrate: bool
    held_ms: int
    spare_keys: int
    batch_ms: int
    election_ms: int
    witnesses: tuple[Witness, ...] = ()
    provider: OpenIdProvider | None = None
    logins_redis_url: str = field(default="", repr=False)
    trusted_proxies: tuple[Network, ...] = ()
    purge_s: int = 300
    imap_url: str = field(default="", repr=False)
    imap_password: str = field(default="", repr=False)
    accepted_recoveries: frozenset[bytes] = frozenset()

    @property
    def socket(self) -> Path:
        return self.state / "node.sock"

    @property
    def site_url(self) -> str:
        """The address in mails: BALLOT_SITE, or the log's name. Raises ConfigError, KeysError."""
        return self.site or f"https://{membership_of(self.genesis().fields).origin}"

    def secret(self, name: str) -> bytes:
        """The content of a secret. Raises ConfigError."""
        try:
            return self.secret_file(name).read_bytes()
        except OSError as error:
            raise ConfigError(f"the secret {name} cannot be read: {error}") from error

    def secret_file(self, name: str) -> Path:
        """The file of a secret, from the first of the secret folders that has it. Raises ConfigError."""
        for folder in self.secrets:
            if (folder / name).exists():
                return folder / name
        raise ConfigError(f"the secret {name} is missing: there is no such file in {', '.join(map(str, self.secrets))}")

    def genesis(self) -> Entry:
        return load_genesis(self.secret_file("genesis"))

    def vault(self) -> Vault:
        try:
            return Vault(self.secret("data_key"))
        except VaultError as error:
            raise ConfigError(f"the secret data_key cannot be used: {error}") from error

    @property
    def state_file(self) -> Path:
        return self.state / "state"

    def node_settings(self) -> NodeSettings:
        """The settings of the ledger process."""
        return NodeSettings(
            node=self.node,
            dsn=self.dsn,
            state_file=self.state_file,
            socket=self.socket,
            listen=self.listen,
            peers=self.peers,
            keys=self._keys(),
            tls=PeerTls(*map(self.secret_file, ("tls_certificate", "tls_key", "ca_certificate"))),
            vault=self.vault(),
            clock_offset_us=self.clock_offset_us,
            drills=self.drills,
            batch_ms=self.batch_ms,
            election_ticks=self.election_ms // NodeSettings.tick_ms,
        )

    def _keys(self) -> NodeKeys:
        """The keys in use and, during a rotation, the new ones: they come second in both files."""
        try:
            moduli = [rsa.load_private(one, checked=True) for one in private_pems(self.secret("rsa_private"))]
        except ValueError:
            raise ConfigError("the secret rsa_private is not an RSA private key") from None
        try:
            loaded = [load_pem_private_key(one, None) for one in private_pems(self.secret("ed25519_private"))]
        except ValueError:
            loaded = []
        ed25519 = [one for one in loaded if isinstance(one, Ed25519PrivateKey)]
        if not loaded or len(ed25519) != len(loaded):
            raise ConfigError("the secret ed25519_private is not an Ed25519 private key")
        if len(moduli) != len(ed25519) or len(moduli) > 2:
            raise ConfigError("the secret files rsa_private and ed25519_private must have one key each, or two")
        following = NodeKeys(ed25519[1], moduli[1]) if len(moduli) == 2 else None
        return NodeKeys(ed25519[0], moduli[0], following)


def _password(folders: tuple[Path, ...], name: str) -> str:
    """The secret `name` without its last newline, or empty: on one machine no passwords are needed."""
    found = next((folder / name for folder in folders if (folder / name).exists()), None)
    try:
        return found.read_text("utf-8").rstrip("\n") if found else ""
    except (OSError, UnicodeDecodeError) as error:
        raise ConfigError(f"the secret {name} cannot be read: {error}") from error


def _dsn(text: str, password: str) -> str:
    """The connection string with the password, and over TCP with keepalives, unless it has its own.

    PostgreSQL must not end the node's sessions for being idle.
    """
    try:
        given = conninfo_to_dict(text)
    except psycopg.ProgrammingError:
        # Do not quote the string: it may contain a password.
        raise ConfigError("BALLOT_DSN is not a PostgreSQL connection string") from None
    defaults: dict[str, Any] = {"password": password} if password else {}
    if not str(given.get("host")).startswith("/"):
        defaults |= POSTGRES_OPTIONS
    dsn = make_conninfo(text, **{name: value for name, value in defaults.items() if name not in given})
    return with_options(dsn, "-c idle_session_timeout=0")


def _url(text: str, password: str) -> str:
    """The URL with the password, if it does not have one already."""
    parts = urlsplit(text)
    if not password or not parts.hostname or parts.password:
        return text
    place = parts.netloc.rpartition("@")[2]
    return urlunsplit(parts._replace(netloc=f"{parts.username or ''}:{quote(password, safe='')}@{place}"))


def _address(name: str, text: str) -> Address:
    host, _, port = text.rpartition(":")
    if not host or not _is_number(port) or int(port) > 65535:
        raise ConfigError(f"{name} must be host:port, not {text!r}")
    return host, int(port)


def _trusted_proxies(text: str) -> tuple[Network, ...]:
    try:
        return read_networks(text)
    except ValueError as error:
        raise ConfigError(f"BALLOT_TRUSTED_PROXIES {error}") from None


def _accepted_recoveries(text: str) -> frozenset[bytes]:
    try:
        return read_recoveries(text)
    except ValueError as error:
        raise ConfigError(f"BALLOT_ACCEPT_RECOVERY {error}") from None


def _is_number(text: str) -> bool:
    """Whether these are ASCII digits. `isdigit` also accepts superscripts, which `int` refuses."""
    return text.isascii() and text.isdigit()


def _by_node[T](name: str, text: str, read: Callable[[str, str], T]) -> dict[int, T]:
    """Reads `1=address,2=address`."""
    found: dict[int, T] = {}
    for item in filter(None, text.split(",")):
        number, _, address = item.partition("=")
        if not _is_number(number) or int(number) in found:
            raise ConfigError(f"{name} must be node=address,..., each node once, not {item!r}")
        found[int(number)] = read(name, address)
    return found


def _web_address(name: str, text: str) -> str:
    if not text.startswith(("http://", "https://")):
        raise ConfigError(f"{name} needs addresses like http://host:port, not {text!r}")
    return text.rstrip("/")


def _witnesses(text: str) -> tuple[Witness, ...]:
    try:
        return read_vkeys(text)
    except WitnessError as error:
        raise ConfigError(f"BALLOT_WITNESSES must be verifier keys, separated by spaces: {error}") from error


def _mail_limits(env: Mapping[str, str]) -> MailLimits:
    """An empty setting counts as none, because a stack file passes all of them on."""

    def number(name: str) -> int | None:
        if (text := env.get(name, "")) and not _is_number(text):
            raise ConfigError(f"{name} must be a whole number without separators, not {text!r}")
        return int(text) if text else None

    try:
        rate = read_rate(env.get("BALLOT_MAIL_RATE") or "0")
    except ValueError as error:
        raise ConfigError(f"BALLOT_MAIL_RATE: {error}") from None
    per_day, reserve = number("BALLOT_MAIL_PER_DAY") or 0, number("BALLOT_MAIL_RESERVE")
    if reserve and reserve >= per_day:
        raise ConfigError("BALLOT_MAIL_RESERVE is a part of BALLOT_MAIL_PER_DAY, and must be less than that")
    return MailLimits(rate, number("BALLOT_MAIL_CONNECTIONS") or 0, per_day, reserve)


def _sender(text: str) -> str:
    try:
        read_sender(text)
    except BadAddress as error:
        raise ConfigError(f"BALLOT_MAIL_FROM is {text!r}: {error}") from None
    return text


def _provider(
    env: Mapping[str, str], secrets: tuple[Path, ...], *, only: bool, max_age_s: int
) -> OpenIdProvider | None:
    def read[T](name: str, reader: Callable[[str], T]) -> T:
        try:
            return reader(env.get(name, ""))
        except ValueError as error:
            raise ConfigError(f"{name} {error}") from None

    client, name = read("BALLOT_OIDC_CLIENT", str.strip), read("BALLOT_OIDC_NAME", str.strip)
    if not (env.get("BALLOT_OIDC_ISSUER") or client or only):
        return None
    issuer, domains = read("BALLOT_OIDC_ISSUER", read_issuer), read("BALLOT_OIDC_DOMAINS", read_domains)
    if not client:
        raise ConfigError("BALLOT_OIDC_CLIENT is not set, and BALLOT_OIDC_ISSUER needs it")
    return OpenIdProvider(issuer, client, _password(secrets, "oidc_secret").strip(), name, domains, only, max_age_s)


def _log_level(text: str) -> str:
    if text.upper() not in logging.getLevelNamesMapping():
        raise ConfigError(f"BALLOT_LOG_LEVEL is not a level: {text!r}")
    return text


def _required(env: Mapping[str, str], name: str) -> str:
    if not (value := env.get(f"BALLOT_{name}", "")):
        raise ConfigError(f"BALLOT_{name} is not set")
    return value


def _number(env: Mapping[str, str], name: str, default: int, least: int | None = None) -> int:
    text = env.get(f"BALLOT_{name}", str(default))
    try:
        value = int(text)
    except ValueError:
        raise ConfigError(f"BALLOT_{name} must be a number, not {text!r}") from None
    if least is not None and value < least:
        raise ConfigError(f"BALLOT_{name} must be at least {least}, not {value}")
    return value


def read_settings(environment: Mapping[str, str] | None = None) -> Settings:
    """Reads all settings. Raises ConfigError with the name of the wrong variable."""
    env = os.environ if environment is None else environment
    number = partial(_number, env)
    _required(env, "NODE")
    node = number("NODE", 0, least=1)
    peers = _by_node("BALLOT_PEERS", env.get("BALLOT_PEERS", ""), _address)
    peers.pop(node, None)
    secrets = tuple(map(Path, env.get("BALLOT_SECRETS", DEFAULT_SECRETS).split(os.pathsep)))
    return Settings(
        node=node,
        dsn=_dsn(_required(env, "DSN"), _password(secrets, "postgres_password")),
        redis_url=_url(_required(env, "REDIS_URL"), _password(secrets, "redis_password")),
        logins_redis_url=env.get("BALLOT_LOGINS_REDIS_URL", ""),
        peers=peers,
        listen=_address("BALLOT_LISTEN", env.get("BALLOT_LISTEN", "127.0.0.1:7100")),
        http=_address("BALLOT_HTTP", env.get("BALLOT_HTTP", "127.0.0.1:8000")),
        secrets=secrets,
        state=Path(_required(env, "STATE")),
        workers=number("WORKERS", 2, least=1),
        mailbox=Path(env["BALLOT_MAILBOX"]) if env.get("BALLOT_MAILBOX") else None,
        smtp_url=env.get("BALLOT_SMTP_URL", ""),
        smtp_password=_password(secrets, "smtp_password"),
        imap_url=env.get("BALLOT_IMAP_URL", ""),
        imap_password=_password(secrets, "imap_password"),
        mail_limits=_mail_limits(env),
        mail_from=_sender(env.get("BALLOT_MAIL_FROM", "ballot@localhost")),
        site=env.get("BALLOT_SITE", ""),
        log_level=_log_level(env.get("BALLOT_LOG_LEVEL", "info")),
        clock_offset_us=number("CLOCK_OFFSET_US", 0),
        mutex=number("MUTEX", 1) == 1,
        votes_per_second=number("VOTES_PER_SECOND", 0, least=0),
        at_once=number("AT_ONCE", 200, least=1),
        auth_per_client=number("AUTH_PER_CLIENT", 100),
        trust_forwarded=number("TRUST_FORWARDED", 0) == 1,
        trusted_proxies=_trusted_proxies(env.get("BALLOT_TRUSTED_PROXIES", "")),
        members_only=number("MEMBERS_ONLY", 0, least=0) > 0,
        drills=number("DRILLS", 0) == 1,
        api=_by_node("BALLOT_API", env.get("BALLOT_API", ""), _web_address),
        public_urls=_by_node("BALLOT_PUBLIC_URLS", env.get("BALLOT_PUBLIC_URLS", ""), _web_address),
        local=Path(env["BALLOT_LOCAL"]) if env.get("BALLOT_LOCAL") else None,
        status_file=Path(env["BALLOT_STATUS_FILE"]) if env.get("BALLOT_STATUS_FILE") else None,
        casts_url=env.get("BALLOT_CASTS_URL", "").rstrip("/"),
        accepted_recoveries=_accepted_recoveries(env.get("BALLOT_ACCEPT_RECOVERY", "")),
        turnout_s=number("TURNOUT_S", 20, least=2),
        migrate=number("MIGRATE", 1) == 1,
        held_ms=number("HELD_MS", 0, least=0),
        spare_keys=number("SPARE_KEYS", 8, least=1),
        batch_ms=number("BATCH_MS", 0, least=0),
        election_ms=number("ELECTION_MS", 180, least=100),
        purge_s=number("PURGE_S", Settings.purge_s, least=1),
        witnesses=_witnesses(env.get("BALLOT_WITNESSES", "")),
        provider=_provider(
            env, secrets, only=number("OIDC_ONLY", 0, least=0) > 0, max_age_s=number("OIDC_MAX_AGE", 0, least=0)
        ),
    )


HINT = "See `ballot node --help`; in a cluster of `ballot up` a shell gets it with: . FOLDER/node1/environment"


def settings_or_exit() -> Settings:
    """The settings. Raises click.ClickException, which names the missing or wrong one."""
    try:
        return read_settings()
    except ConfigError as error:
        raise click.ClickException(f"{error}. {HINT}") from error
