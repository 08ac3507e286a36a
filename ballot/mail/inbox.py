"""Reads returned mail from the sender's mailbox by IMAP.

It opens only the inbox and the junk folder, read-only, and keeps only bounces.
"""

import logging
import ssl
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from typing import NamedTuple
from urllib.parse import unquote

from imapclient import IMAPClient
from imapclient.exceptions import IMAPClientError, LoginError
from imapclient.imapclient import JUNK

from .bounce import MOST_BYTES, Bounce, NoBounce, read_bounce
from .oauth import MailTokens
from .smtp import PLACE, TIMEOUT_S, SmtpMailer
from .transport import MailDown, printable

log = logging.getLogger("ballot.mail")

INBOX = "INBOX"
PORTS = {"imaps": 993, "imap": 143}
BATCH = 25
"""The number of messages fetched at once."""
BATCHES = 8
"""The number of batches read from a folder with one login."""
OLDEST = timedelta(days=30)
"""Older mail is not read, so that a full inbox does not delay the first bounce."""

logging.getLogger("imapclient").setLevel(logging.WARNING)  # Below that, it logs tokens and whole messages.


class BadImapUrl(ValueError):
    """The message says what is wrong, and quotes nothing: there may be a password in it."""


class Bookmark(NamedTuple):
    """The last message that was read. Its `uid` counts only while the folder keeps its `validity` (RFC 9051).

    The messages up to `singly_until` are fetched one by one, because their batch failed.
    """

    validity: int = 0
    uid: int = 0
    singly_until: int = 0


@dataclass
class Reading:
    """`bookmarks` has one for each folder. `problem` says why the reading was broken off, if it was."""

    bookmarks: dict[str, Bookmark]
    bounces: list[Bounce] = field(default_factory=list)
    has_more: bool = False
    problem: str = ""


@dataclass(frozen=True)
class Inbox:
    """Always uses TLS with a verified certificate. With `tokens` it logs in by XOAUTH2. Its methods block."""

    host: str
    port: int
    starttls: bool
    user: str
    password: str = field(repr=False)
    tokens: MailTokens | None = None

    def check(self) -> None:
        """Logs in and opens the inbox. Raises MailDown."""
        with self._logged_in() as client:
            client.select_folder(INBOX, readonly=True)

    def read(self, bookmarks: Mapping[str, Bookmark]) -> Reading:
        """Reads the next messages after the bookmarks. What was read before a failure is kept. Raises MailDown."""
        reading = Reading(dict(bookmarks))
        with self._logged_in() as client:
            place = "the inbox"
            try:
                _read_folder(client, INBOX, reading)
                place = "the junk folder"
                if junk := client.find_special_folder(JUNK):
                    _read_folder(client, junk, reading)
            except (IMAPClientError, OSError) as error:  # Its words may quote a message.
                reading.problem = f"{self.host}:{self.port} does not hand out all of {place} ({type(error).__name__})"
        return reading

    @contextmanager
    def _logged_in(self) -> Iterator[IMAPClient]:
        """Yields the connection. Raises MailDown."""
        server = f"{self.host}:{self.port}"
        context = ssl.create_default_context()
        try:
            with IMAPClient(
                self.host, self.port, ssl=not self.starttls, ssl_context=context, timeout=TIMEOUT_S
            ) as client:
                if self.starttls:
                    client.starttls(context)
                self._log_in(client)
                yield client
        except ssl.SSLCertVerificationError as error:
            raise MailDown(f"the certificate of {server} is not valid: {error.verify_message}") from None
        except ssl.SSLError:
            raise MailDown(f"{server} offers no TLS in this way: port 993 needs imaps://, port 143 imap://") from None
        except OSError as error:
            raise MailDown(printable(f"{server} cannot be reached: {error.strerror or error}")) from None
        except IMAPClientError as error:  # Its words may quote a message.
            raise MailDown(f"{server} does not show the inbox ({type(error).__name__})") from None

    def _log_in(self, client: IMAPClient) -> None:
        secret = self.tokens.current() if self.tokens else self.password
        try:
            if self.tokens:
                client.oauth2_login(self.user, secret)
            elif client.has_capability("AUTH=PLAIN"):
                client.plain_login(self.user, secret)
            else:
                client.login(self.user, secret)
        except (LoginError, UnicodeEncodeError) as error:  # The command LOGIN knows only ASCII.
            remedy = "check user and password"
            if self.tokens:
                self.tokens.forget()
                remedy = "check that the OAuth client may use IMAP as this user"
            words = str(error).replace(secret, "***") if isinstance(error, LoginError) else "it takes only ASCII"
            raise MailDown(
                printable(f"{self.host}:{self.port} refused the login, so {remedy}: {words}"), "login"
            ) from None


def _read_folder(client: IMAPClient, folder: str, reading: Reading) -> None:
    """Adds the folder's next messages to the reading. Raises IMAPClientError, OSError.

    Some servers hang up on a message that they cannot hand out. So a failure ends the reading, and the next one fetches
    that batch singly. A message that fails then too is skipped.
    """
    validity = client.select_folder(folder, readonly=True)[b"UIDVALIDITY"]
    bookmark = reading.bookmarks.get(folder)
    if bookmark is None or bookmark.validity != validity:
        bookmark = Bookmark(validity)
    since = (datetime.now(UTC) - OLDEST).date()
    # A range that ends with * always includes the newest message.
    unread = sorted(
        uid for uid in client.search(["UID", f"{bookmark.uid + 1}:*", "SINCE", since]) if uid > bookmark.uid
    )
    uids = unread[: BATCH * BATCHES]
    reading.has_more |= len(unread) > len(uids)
    reading.bookmarks[folder] = bookmark
    while uids:
        is_retry = uids[0] <= bookmark.singly_until
        batch = uids[: 1 if is_retry else BATCH]
        try:
            reading.bounces += _fetch_bounces(client, batch)
        except IMAPClientError, OSError:
            if is_retry:
                log.warning("a message that cannot be fetched was skipped", extra={"folder": folder, "uid": batch[0]})
                reading.bookmarks[folder] = Bookmark(validity, batch[0])
            else:
                reading.bookmarks[folder] = bookmark._replace(singly_until=batch[-1])
            raise
        bookmark = bookmark._replace(uid=batch[-1])
        reading.bookmarks[folder] = bookmark
        del uids[: len(batch)]


def _fetch_bounces(client: IMAPClient, uids: list[int]) -> list[Bounce]:
    bounces = []
    for parts in client.fetch(uids, [f"BODY.PEEK[]<0.{MOST_BYTES}>"]).values():
        with suppress(NoBounce):
            bounces.append(read_bounce(parts.get(b"BODY[]<0>") or parts.get(b"BODY[]") or b""))
    return bounces


def names_user(url: str) -> bool:
    """Whether the inbox at this address has a login of its own."""
    return "@" in url


def read_imap_url(url: str) -> tuple[str, int, bool, str]:
    """Returns the host, the port, whether it takes STARTTLS, and the user. Raises BadImapUrl."""
    scheme, _, rest = url.strip().partition("://")
    scheme = scheme.lower()
    if scheme not in PORTS:
        raise BadImapUrl("the inbox's address must begin with imaps:// (port 993) or imap:// (port 143)")
    user, _, place = rest.rpartition("@")
    if ":" in user:
        raise BadImapUrl("the inbox's address must have no password: that is given separately")
    parts = PLACE.fullmatch(place)
    if parts is None or not 0 < (port := int(parts[3] or PORTS[scheme])) < 65536:
        raise BadImapUrl("the inbox's address must be like imaps://mail.example.org or imaps://user@mail.example.org")
    return parts[1] or parts[2], port, scheme == "imap", unquote(user)


def imap_inbox(url: str, password: str, sender: SmtpMailer | None) -> Inbox:
    """Returns the inbox at imaps://user@host:port, which has this `password`. Raises BadImapUrl.

    If the address names no user, it logs in as the `sender` does, with that password or OAuth.
    """
    host, port, starttls, user = read_imap_url(url)
    if names_user(url):
        if not password:
            raise BadImapUrl("the inbox's address names a user, so it needs the secret imap_password")
        return Inbox(host, port, starttls, user, password)
    if sender is None or not sender.user or not sender.password:
        raise BadImapUrl("the sending account has no login to share, so name a user: imaps://user@mail.example.org")
    return Inbox(host, port, starttls, sender.user, sender.password, sender.tokens)
