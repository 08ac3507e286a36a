"""From what the operator typed to a folder that can be started. Nothing is remembered before the checks have passed."""

import shutil
import sys
from collections.abc import Callable
from email.utils import parseaddr
from ipaddress import ip_address
from pathlib import Path
from typing import Any

import click
import idna
import msgspec

from ..http.pages.recoveries import read_recoveries, write_recoveries
from ..http.plumbing.proxies import read_networks
from ..http.signin.provider import RETURN_PATH, read_domains, read_issuer
from ..keys.make import init_keys
from ..mail.address import BadAddress, normal_address
from ..mail.inbox import BadImapUrl, names_user, read_imap_url
from ..mail.limits import read_rate
from ..replay.terminal import say
from . import backup, checks, offsite
from .config import HostConfig, HostError, HostFolder, is_ip_address, replace_file
from .retention import records_in
from .servers import is_running

QUESTIONS = {
    "name": ("NAME", "The name under which voters reach this server, such as vote.example.org"),
    "smtp": ("--smtp", "Your mail account, such as smtp://user@mail.example.org"),
    "sender": ("--from", "The address that mails come from"),
    "admin": ("--admin", "Your own email address"),
}
INBOX_QUESTION = "To notice returned mail, the sender's inbox, such as imaps://mail.example.org (or leave it empty)"
PASSWORD_QUESTION = "The password of the mail account"  # noqa: S105
OAUTH_QUESTION = "The client secret of the mail account (for Google: then a space, and the refresh token)"
KEY_NOTICE = """
This is the only key to your backups from now on. It is not kept on this server, and not shown again.
Put it into a password manager, or print it:

    {key}
"""
OLD_KEY_NOTICE = "Keep the old backup key: the backups made so far open only with it. The server now makes a new one."


def host_name(text: str) -> str:
    """Also from an address that was copied out of a browser. Raises HostError."""
    name = text.strip().removeprefix("https://").rstrip("/.")
    try:
        return name if is_ip_address(name) else idna.encode(name, uts46=True).decode()
    except idna.IDNAError:
        raise HostError(f"{text!r} is not a name like vote.example.org") from None


def _smtp(text: str) -> str:
    # The user's name often is an address, so the last @ counts. Nothing is quoted: it may have a password.
    if ":" in text.partition("://")[2].rpartition("@")[0]:
        raise HostError("--smtp must have no password, which others on this machine could see: you are asked for it")
    return text.strip()


def _imap(text: str) -> str:
    if url := text.strip():
        try:
            read_imap_url(url)
        except BadImapUrl as error:
            raise HostError(f"--imap: {error}") from error
    return url


def _address(text: str) -> str:
    try:
        return normal_address(text)
    except BadAddress as error:
        raise HostError(f"{text!r} is not an e-mail address: {error}") from error


def _sender(text: str) -> str:
    """It may have a name: Rowing Club <vote@example.org>."""
    _address(parseaddr(text)[1] or text)
    return text.strip()


def _rate(text: str) -> str:
    try:
        read_rate(text)
    except ValueError as error:
        raise HostError(f"--mail-rate: {error}") from error
    return text


def _own_address(text: str) -> str:
    if text and not is_ip_address(text):
        raise HostError(f"--address takes an IP address of this machine, not {text!r}")
    return text


def _proxy_address(text: str) -> str:
    if text and not is_ip_address(text):
        raise HostError(f"--proxy-address takes an IP address of this machine, or 0.0.0.0 for all, not {text!r}")
    return text


def _trusted_proxy(text: str) -> str:
    try:
        return ",".join(map(str, read_networks(text)))
    except ValueError as error:
        raise HostError(f"--trusted-proxy {error}") from error


def _recoveries(text: str) -> str:
    try:
        return write_recoveries(read_recoveries(text))
    except ValueError as error:
        raise HostError(f"--accept-recovery {error}") from error


def _name_server(text: str) -> str:
    address, mark, port = text.partition("#")
    if text and not (is_ip_address(address) and (not mark or (port.isdecimal() and 0 < int(port) < 65536))):
        raise HostError(f"--name-server takes an IP address, or address#port, not {text!r}")
    return text


def _issuer(text: str) -> str:
    try:
        return text and read_issuer(text)
    except ValueError as error:
        raise HostError(f"--oidc-issuer {error}") from error


def _domains(text: str) -> str:
    try:
        return ",".join(sorted(read_domains(text)))
    except ValueError as error:
        raise HostError(f"--oidc-domains {error}") from error


def _backups(text: str) -> str:
    if not text.strip():
        raise HostError("--backups is empty: name a folder, such as /mnt/backup/ballot")
    return str(Path(text).resolve())


READERS: dict[str, Callable[[str], str]] = {
    "name": host_name,
    "smtp": _smtp,
    "imap": _imap,
    "sender": _sender,
    "admin": _address,
    "backups": _backups,
    "copy_to": offsite.read_place,
    "mail_rate": _rate,
    "address": _own_address,
    "proxy_address": _proxy_address,
    "trusted_proxy": _trusted_proxy,
    "accept_recovery": _recoveries,
    "name_server": _name_server,
    "oidc_issuer": _issuer,
    "oidc_client": str.strip,
    "oidc_domains": _domains,
}


def ask_secret(question: str) -> str:
    """From a terminal without showing it, else a line of standard input. Raises HostError."""
    if sys.stdin.isatty():
        return str(click.prompt(question, hide_input=True, err=True))
    if secret := sys.stdin.readline().rstrip("\r\n"):
        return secret
    raise HostError(f"{question}: run this in a terminal to be asked, or give it on standard input")


def _ask(field: str) -> str:
    """Asks until the answer can be read. Raises HostError, click.Abort."""
    option, question = QUESTIONS[field]
    while True:
        try:
            return READERS[field](click.prompt(question, err=True))
        except HostError as error:
            say(str(error), err=True)
        except click.Abort:
            if sys.stdin.isatty():
                raise
            raise HostError(f"{option} is missing: give it, or run this in a terminal to be asked") from None


def _ask_for_inbox() -> str:
    """Asks until the answer is empty or can be read. Raises click.Abort."""
    while True:
        try:
            return _imap(click.prompt(INBOX_QUESTION, default="", show_default=False, err=True))
        except HostError as error:
            say(str(error), err=True)


def _merged(before: HostConfig | None, options: dict[str, Any]) -> HostConfig:
    """What was given, else what is remembered, else what the operator answers."""
    fields = msgspec.structs.asdict(before) if before else {}
    if options.get("oidc_issuer") == "":
        fields = {field: value for field, value in fields.items() if not field.startswith("oidc_")}
    if options.get("behind_proxy") == 0:
        fields |= {"proxy_address": "", "trusted_proxy": ""}
    for field, value in options.items():
        if value is not None:
            fields[field] = READERS[field](value) if field in READERS else value
    fields |= {field: _ask(field) for field in QUESTIONS if field not in fields}
    if "imap" not in fields and sys.stdin.isatty():
        fields["imap"] = _ask_for_inbox()
    return HostConfig(**fields)


def _check_provider(config: HostConfig, before: HostConfig | None, *, names_client: bool) -> None:
    """Raises HostError. A secret goes only to the provider for which it was given."""
    if config.oidc_issuer:
        if not config.oidc_client or not (names_client or (before and before.oidc_issuer == config.oidc_issuer)):
            raise HostError("--oidc-issuer needs --oidc-client: the client ID that this provider gave you")
    elif config.oidc_client or config.oidc_name or config.oidc_domains or config.oidc_only:
        raise HostError("the other --oidc options need --oidc-issuer")


def _check_proxy(config: HostConfig) -> None:
    """Raises HostError. Whoever may forward a client's address can get around the limits on guessing."""
    if not config.behind_proxy and (config.proxy_address or config.trusted_proxy):
        raise HostError("--proxy-address and --trusted-proxy need --behind-proxy PORT")
    if not ip_address(config.address_for_proxy).is_loopback and not config.trusted_proxy:
        raise HostError("--proxy-address needs --trusted-proxy: the IP address or the network of your proxy")


def _inbox_password(folder: HostFolder, config: HostConfig, before: HostConfig | None, *, ask_again: bool) -> str:
    """Returns the inbox's own password, if it has one. A password goes only to the inbox for which it was given."""
    if not names_user(config.imap):
        return ""
    if before is not None and before.imap == config.imap and folder.imap_password.exists() and not ask_again:
        return folder.imap_password.read_text()
    return ask_secret("The password of the inbox")


def set_up(folder: HostFolder, options: dict[str, Any], *, new_password: bool = False) -> HostConfig:
    """Asks for what is missing, checks, and remembers. `options` are None where they were not given. Raises HostError.

    Name and mail are checked only if something changed: a server must come back while somebody else's is down.
    """
    folder.require_restored()
    before = folder.config() if folder.is_set_up else None
    if before is None and any(folder.path.glob("node[0-9]*")):
        raise HostError(f"{folder.path} has the data of `ballot up`: choose another folder with --data")
    config = _merged(before, options)
    names_client = bool(options.get("oidc_client"))
    _check_provider(config, before, names_client=names_client)
    _check_proxy(config)
    checks.programs(config)
    if before is None or not is_running(folder):
        checks.ports(config)
    rclone = offsite.settings_for(folder, config.copy_to) if options.get("copy_to") else None
    if config == before and config.backup_key and not (new_password or names_client or rclone):
        return config
    checks.name(config)
    mailer = checks.mailer_of(config, "")
    if config.backup_key not in ("", "new"):
        backup.recipient_of(config.backup_key)
    if before is not None and before.smtp == config.smtp and not new_password:
        password = folder.smtp_password.read_text()
    else:
        password = ask_secret(OAUTH_QUESTION if mailer.tokens else PASSWORD_QUESTION) if mailer.user else ""
    checks.mail_login(config, password)
    imap_password = _inbox_password(folder, config, before, ask_again=new_password)
    if config.imap:
        checks.inbox_login(config, password, imap_password)
    secret = ask_secret("The client secret of the organisation's sign-in") if names_client else None
    if secret is not None:
        say(f"The provider must know this redirect address: {config.site}{RETURN_PATH}")
    if before is None or before.backups != config.backups:
        _change_backup_folder(folder, config, before)
    if before is not None:
        _warn_of_changes(config, before)
    config = _remember(folder, config, password, imap_password, secret, rclone)
    for warning in (
        checks.provider_warning(config),
        checks.sender_warning(config),
        offsite.trash_warning(folder, config),
    ):
        if warning:
            say(f"Warning: {warning}.")
    if config.backup_every and not offsite.takes_interim(folder, config):
        say("So the backups that are made every few minutes while people vote stay on this machine.")
    return config


def _change_backup_folder(folder: HostFolder, config: HostConfig, before: HostConfig | None) -> None:
    """Backups come along, or those that can link votes would never be deleted. Raises OSError."""
    if config.backups or before is not None:
        folder.backups(config).mkdir(mode=0o700, parents=True, exist_ok=True)
    if before is None:
        return
    server = backup.server_id(folder, before)
    if before.backups and not records_in(Path(before.backups), server):
        say(f"{before.backups} shows no backups. If its disk has some, delete them: they may link votes to voters.")
    backup.move_backups(folder.backups(before), folder.backups(config), server)


def _warn_of_changes(config: HostConfig, before: HostConfig) -> None:
    if before.admin != config.admin:
        say(f"{before.admin} keeps all roles: take them away at {config.site}/ops/")
    if before.backup_key != config.backup_key:
        say(OLD_KEY_NOTICE)
    if before.name != config.name:
        say(
            f"Warning: links to {before.site} in mails and printed letters no longer work, and browsers keep voters' "
            f"receipts, unfinished votes and trustees' keys under that name. To go back, give {before.name} again."
        )
    if before.copy_to not in ("", config.copy_to):
        say(f"The copies in {before.copy_to} are no longer looked after. Delete them: they may link votes to voters.")


def _remember(
    folder: HostFolder,
    config: HostConfig,
    password: str,
    imap_password: str,
    oidc_secret: str | None,
    rclone: bytes | None,
) -> HostConfig:
    folder.make()
    if not folder.has_keys:
        # Under another name first, so that an interruption leaves no half set of keys.
        shutil.rmtree(draft := folder.path / "keys.draft", ignore_errors=True)
        genesis = init_keys(draft, 1, config.name)
        draft.rename(folder.keys)
        say(f"Publish the hash by which observers know this server's log: {genesis.hash.hex()}")
    replace_file(folder.smtp_password, password.encode())
    if imap_password:
        replace_file(folder.imap_password, imap_password.encode())
    else:
        folder.imap_password.unlink(missing_ok=True)
    if oidc_secret is not None:
        replace_file(folder.oidc_secret, oidc_secret.encode())
    if rclone is not None:
        replace_file(folder.rclone_config, rclone)
    if config.backup_key in ("", "new"):
        secret, public = backup.new_key()
        config = msgspec.structs.replace(config, backup_key=public)
        say(*KEY_NOTICE.format(key=secret).split("\n"))
    folder.save(config)
    return config
