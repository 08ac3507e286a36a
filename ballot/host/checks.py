"""What must be right for real voters. A check returns what it found, or raises HostError with the remedy."""

import ctypes
import errno
import os
import shutil
import socket
import ssl
import subprocess
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from email.utils import parseaddr
from pathlib import Path
from typing import NamedTuple

import dns.exception
import dns.resolver

from ..ledger.status import ClockStatus
from ..ledger.store.damage import RESYNC
from ..local.programs import EmbeddedError, postgres_version, redis_program
from ..mail.inbox import BadImapUrl, imap_inbox
from ..mail.smtp import BadSmtpUrl, SmtpMailer, own_name, smtp_mailer
from ..mail.transport import MailDown
from ..node.clock import trouble
from .config import HostConfig, HostError, HostFolder, is_container
from .retention import EVERY, BackupRecord, is_from_the_future, newest_usual

PATIENCE_S = 10.0
DNS_PORT = 53
BREVO = ("brevo.com", "sendinblue.com")
BREVO_WARNING = (
    "Brevo replaces links with its own to track clicks, so it holds every personal link: have it turn click tracking "
    "off, and check with `ballot host doctor --test-mail`. It also keeps the bounces, and sends no more codes to "
    "whoever unsubscribes: see its blocked contacts"
)
KEEP_SENT_MAIL = ("gmail.com", "googlemail.com", "office365.com", "outlook.com")
SENT_FOLDER_WARNING = (
    'this provider keeps a copy of each email in the "Sent" folder of {user}, with every personal link and sign-in '
    "code. Whoever can read that mailbox can vote for members and sign in as you: use one that no candidate or "
    "officer can read, or a relay that keeps nothing"
)
ONMICROSOFT = ".onmicrosoft.com"
ONMICROSOFT_WARNING = (
    "Microsoft lets onmicrosoft.com addresses write to only 100 outside recipients a day, and returns the rest: send "
    "from a domain of your own"
)
DOCKER_IPV6_WARNING = (
    "Docker passes all IPv6 clients on from one address, so they share one limit on sign-ins: remove the AAAA record, "
    "or use a proxy outside Docker"
)
DKIM_SELECTORS = {
    "gmail.com": ("google",),
    "office365.com": ("selector1", "selector2"),
    **dict.fromkeys(BREVO, ("brevo1", "brevo2", "mail")),
}
USUAL_DKIM_SELECTORS = ("default", "dkim", "mail", "s1", "k1")
SIGNED_BY_THEIR_PROVIDER = ("gmail.com", "googlemail.com")
LEAST_FREE = 0.15
"""As in deploy/prometheus/alerts.yml."""
LEAST_VALID = timedelta(days=7)
LAST_PART = 0.2
"""Caddy renews a certificate when a third of its life is left. Some authorities give only six days."""
BACKUP_LATE = EVERY + timedelta(hours=2)
DAMAGE_REMEDY = f"To repair that, {RESYNC}: choose one from before the damage. Afterwards, run `ballot host backup`"
TIME_ERROR, TIMEX_BYTES = 5, 256
"""What adjtimex(2) answers if nothing sets the clock, and more than its argument has."""


class Advice(HostError):
    """Nothing has failed, but the server cannot vouch for this, so the operator has to see to it."""


def programs(config: HostConfig) -> str:
    missing = []
    needed: dict[str, Callable[[], object]] = {"postgresql": postgres_version, "redis-server": redis_program}
    for package, find in needed.items():
        try:
            find()
        except EmbeddedError:
            missing.append(package)
    if not config.behind_proxy and not shutil.which("caddy"):
        missing.append("caddy")
    if missing:
        raise HostError(f"programs are missing: apt install {' '.join(missing)}")
    return "all are installed"


def _look_up(config: HostConfig, name: str, kind: str) -> list[str]:
    """The records of one kind, as the world sees them: /etc/hosts does not count. Raises HostError."""
    try:
        resolver = dns.resolver.Resolver(configure=not config.name_server)
        if config.name_server:
            address, _, port = config.name_server.partition("#")
            resolver.nameservers, resolver.port = [address], int(port or DNS_PORT)
        answer = resolver.resolve(name, kind, lifetime=PATIENCE_S, search=False)
    except dns.resolver.NXDOMAIN, dns.resolver.NoAnswer:
        return []
    except dns.exception.DNSException as error:
        raise HostError(f"no name server answers about {name}: check /etc/resolv.conf and the network") from error
    return [b"".join(one.strings).decode(errors="replace") if kind == "TXT" else str(one) for one in answer]


def name(config: HostConfig) -> str:
    if not config.has_public_name:
        if not config.behind_proxy:
            raise HostError(f"{config.name} cannot get a certificate: give a public name, or use --behind-proxy")
        return f"{config.name} needs no name server"
    if addresses := addresses_of(config):
        return f"{config.name} leads to {', '.join(addresses)}"
    raise HostError(f"{config.name} has no address: add an A record with this machine's where you rent the domain")


def addresses_of(config: HostConfig) -> list[str]:
    return _look_up(config, config.name, "A") + _look_up(config, config.name, "AAAA")


def name_leads_here(config: HostConfig) -> str:
    """Only while the host runs. Behind a router the address is not the machine's, but the certificate there is."""
    found = name(config)
    if config.has_public_name and not config.behind_proxy:
        for address in addresses_of(config):
            if ":" in address and is_container():
                raise Advice(f"{found}. {DOCKER_IPV6_WARNING}")
            if not _is_own(config, address) and not _has_our_certificate(config, address):
                raise HostError(
                    f"{config.name} leads to {address}, which is not this machine's address, and this server does not "
                    "answer there: correct the record where you rent the domain, or the router's port forwarding"
                )
    return found


def _is_own(config: HostConfig, address: str) -> bool:
    try:
        socket.create_server((address, 0), family=socket.AF_INET6 if ":" in address else socket.AF_INET).close()
    except OSError:
        return False
    return config.address in ("", "0.0.0.0", "::", address)


def _has_our_certificate(config: HostConfig, address: str) -> bool:
    try:
        return _served_certificate(config, address) == _served_certificate(config, config.own_address)
    except OSError:
        return False


def ports(config: HostConfig) -> str:
    """Only before the host starts."""
    for address, port in _listening(config):
        try:
            socket.create_server((address, port), family=socket.AF_INET6 if ":" in address else socket.AF_INET).close()
        except OSError as error:
            raise HostError(_port_problem(address, port, error)) from error
    return "they are free"


def _listening(config: HostConfig) -> Iterator[tuple[str, int]]:
    if config.behind_proxy:
        yield config.address_for_proxy, config.behind_proxy
    else:
        yield from ((config.address, port) for port in (config.http_port, config.https_port))
    if config.hosts:
        yield from ((config.address, port) for port in (config.peer_port, config.redis_port))


def _port_problem(address: str, port: int, error: OSError) -> str:
    if error.errno == errno.EACCES:
        return f"this user may not listen at port {port}: use `ballot host install` as root, or --behind-proxy"
    if error.errno == errno.EADDRINUSE:
        return f"another program listens at port {port}: stop it (`ss -ltnp` names it), or use --behind-proxy PORT"
    return f"this machine cannot listen at {address} ({error.strerror}): correct --address or --proxy-address"


def mailer_of(config: HostConfig, password: str) -> SmtpMailer:
    """Raises HostError."""
    try:
        return smtp_mailer(config.smtp, password, own_name(config.sender, config.site))
    except BadSmtpUrl as error:
        raise HostError(f"--smtp: {error}") from error


def mail_login(config: HostConfig, password: str) -> None:
    try:
        mailer_of(config, password).check()
    except MailDown as error:
        raise HostError(f"{error} (--smtp and --new-password change the account)") from error


def inbox_login(config: HostConfig, smtp_password: str, imap_password: str) -> None:
    """Logs in and opens the inbox with the returned mail. Raises HostError."""
    try:
        imap_inbox(config.imap, imap_password, mailer_of(config, smtp_password)).check()
    except BadImapUrl as error:
        raise HostError(f"--imap: {error}") from error
    except MailDown as error:
        raise HostError(f"{error} (--imap and --new-password change the inbox)") from error


def sender_warning(config: HostConfig) -> str:
    return ONMICROSOFT_WARNING if _sending_domain(config).lower().endswith(ONMICROSOFT) else ""


def provider_warning(config: HostConfig) -> str:
    """What this mail provider is known to do with the personal links. Empty if nothing is known."""
    try:
        mailer = mailer_of(config, "")
    except HostError:
        return ""  # The check of the login says what is wrong.
    if _provider(mailer) in KEEP_SENT_MAIL:
        return SENT_FOLDER_WARNING.format(user=mailer.user or parseaddr(config.sender)[1])
    return BREVO_WARNING if _provider(mailer) in BREVO else ""


def _provider(mailer: SmtpMailer) -> str:
    return ".".join(mailer.host.lower().rstrip(".").split(".")[-2:])


def _sending_domain(config: HostConfig) -> str:
    return parseaddr(config.sender)[1].rpartition("@")[2]


def spf(config: HostConfig) -> str:
    """RFC 7208, section 4.5: exactly one record. Whether it covers the provider shows only in a received mail."""
    domain = _sending_domain(config)
    found = [one for one in _look_up(config, domain, "TXT") if one.lower().split()[:1] == ["v=spf1"]]
    if not found:
        raise HostError(f"{domain} has no SPF record, so mail looks like spam: add the one that your provider names")
    if len(found) > 1:
        raise HostError(f"{domain} has {len(found)} SPF records, so none counts: join them into one")
    return f"{domain} has {found[0]}"


def dkim(config: HostConfig) -> str:
    """A key is found only by its selector, so one is missed for certain only if the provider is known."""
    domain, known = _sending_domain(config), DKIM_SELECTORS.get(_provider(mailer_of(config, "")))
    if domain.lower() in SIGNED_BY_THEIR_PROVIDER or domain.lower().endswith(ONMICROSOFT):
        return f"the provider signs the mail of {domain}"
    for selector in known or USUAL_DKIM_SELECTORS:
        if any("p=" in record for record in _look_up(config, f"{selector}._domainkey.{domain}", "TXT")):
            return f"{domain} has a key with the selector {selector}"
    if known:
        raise HostError(
            f"there is no key at {known[0]}._domainkey.{domain}, so Gmail may refuse the mail: turn DKIM on at your "
            "provider, and add the records that it names"
        )
    raise Advice("it cannot be seen from here, and Gmail wants it: look for dkim=pass in a received mail's headers")


def dmarc(config: HostConfig) -> str:
    """RFC 7489, section 6.6.3: the record of a domain above counts too."""
    labels = _sending_domain(config).split(".")
    for domain in (".".join(labels[first:]) for first in range(len(labels) - 1)):
        if found := [one for one in _look_up(config, f"_dmarc.{domain}", "TXT") if one.startswith("v=DMARC1")]:
            return f"{domain} has {found[0]}"
    place = f"_dmarc.{'.'.join(labels)}"
    raise HostError(
        f'there is no DMARC record, so mail looks like spam: add a TXT record "v=DMARC1; p=none" at {place}'
    )


class Validity(NamedTuple):
    since: datetime
    until: datetime


def _served_certificate(config: HostConfig, address: str) -> dict[str, object]:
    """Raises OSError, also if this machine does not trust it."""
    with (
        socket.create_connection((address, config.https_port), PATIENCE_S) as plain,
        ssl.create_default_context().wrap_socket(plain, server_hostname=config.name) as secure,
    ):
        return dict(secure.getpeercert() or {})


def validity(config: HostConfig, complaint: str = "") -> Validity:
    """That of the certificate that is served, if this machine trusts it. `complaint`: Caddy's. Raises HostError."""
    try:
        served = _served_certificate(config, config.own_address)
    except OSError as error:
        reason = complaint or getattr(error, "verify_message", "") or "none is served"
        raise HostError(
            f"{config.name} has no valid certificate ({reason}): see that the name leads to this machine, "
            "and that its firewall lets ports 80 and 443 through"
        ) from error
    seconds = (ssl.cert_time_to_seconds(str(served[end])) for end in ("notBefore", "notAfter"))
    return Validity(*(datetime.fromtimestamp(moment, UTC) for moment in seconds))


def certificate(valid: Validity, now: datetime, complaint: str = "") -> str:
    if valid.until - now < min(LEAST_VALID, (valid.until - valid.since) * LAST_PART):
        raise HostError(
            f"the certificate ends on {valid.until:%Y-%m-%d} and was not renewed "
            f"({complaint or 'caddy/caddy.log says why'}): see that the name leads to this machine, "
            "and that its firewall lets ports 80 and 443 through"
        )
    return f"valid until {valid.until:%Y-%m-%d}, and renewed by itself"


def is_clock_unset() -> bool:
    """Whether the kernel says that no time server sets the clock. The service may not ask it, but systemd may."""
    if (state := ctypes.CDLL(None).adjtimex(ctypes.create_string_buffer(TIMEX_BYTES))) != -1:
        return bool(state == TIME_ERROR)
    with suppress(OSError, subprocess.TimeoutExpired):
        ask = ["timedatectl", "show", "--property=NTPSynchronized", "--value"]
        return subprocess.run(ask, capture_output=True, text=True, timeout=PATIENCE_S).stdout.strip() == "no"
    return False


def time_server() -> str:
    if is_clock_unset():
        raise HostError("nothing sets the clock, by which votes open and close: apt install systemd-timesyncd")
    return "a time server sets it"


def kept_time(clock: ClockStatus) -> None:
    if found := trouble(clock):
        raise HostError(
            f"{found}: see that `date` shows the right time, and if this stays run `ballot host clock --accept`"
        )


def disk(folder: Path, least_free: float = LEAST_FREE) -> str:
    size, _, free = shutil.disk_usage(folder)
    said = f"{free / 1e9:.1f} of {size / 1e9:.1f} GB are free"
    if free < least_free * size:
        raise HostError(f"only {said}, and on a full disk nobody can vote: enlarge it, or delete other files")
    return said


def replaced_programs(programs: Mapping[str, Path], started_at: float) -> str:
    """A process goes on with the program that it was started from, and so without its security updates."""
    if replaced := [name for name, file in programs.items() if file.stat().st_ctime > started_at]:
        raise Advice(f"updated since the server started: {', '.join(replaced)}. Run `systemctl restart ballot`")
    return f"none of {', '.join(programs)} was updated since the server started"


def backup_folder(folder: HostFolder, config: HostConfig) -> None:
    if config.backups and not os.access(config.backups, os.W_OK):
        raise HostError(
            f"{config.backups} cannot be written, so backups go to {folder.own_backups}: mount its disk and run "
            "`ballot host install`, or choose another folder with --backups"
        )


def backup_log(records: list[BackupRecord]) -> None:
    """Raises HostError if the newest backup was made from a damaged log."""
    if records and records[-1].damage:
        raise HostError(
            f"the newest backup has a damaged log, because {records[-1].damage}. No backup is deleted while that "
            f"lasts. {DAMAGE_REMEDY}"
        )


def backup(records: list[BackupRecord], now: datetime) -> str:
    if not records:
        raise HostError("there is no backup: run `ballot host backup`, which says what hinders it")
    backup_log(records)
    said = f"the newest backup is of {records[-1].at:%Y-%m-%d %H:%M} UTC"
    if is_from_the_future(records[-1], now):
        raise HostError(f"{said}, which is still to come: see that the clock is right, and run `ballot host backup`")
    if now - records[-1].at > BACKUP_LATE:
        raise HostError(f"{said}: run `ballot host backup`, which says what hinders a newer one")
    if (usual := newest_usual(records)) is None or now - usual.at > BACKUP_LATE:
        raise HostError(f"{said}, but the daily one is overdue: run `ballot host backup`, which says what hinders it")
    return said
