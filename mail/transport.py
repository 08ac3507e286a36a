"""Sends mail, and says what is certain about each message afterwards.

*Not sent* and *unknown* are very different: the first may be tried again, the second may not. No voter must get a mail
twice because a connection broke at the wrong moment.
"""

import mailbox
import smtplib
import ssl
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from pathlib import Path
from typing import Literal, NamedTuple, Protocol

from .message import MailMessage

State = Literal["sent", "bounced", "deferred", "unknown"]

SMTP_TIMEOUT_S = 15.0
_SHOWN = 200


class MailDown(Exception):
    """Mail cannot be sent now. Nothing was sent."""


class Delivery(NamedTuple):
    """`bounced`: refused for good. `deferred`: certainly not sent, try again. `unknown`: perhaps sent."""

    state: State
    reason: str = ""


class MailSession(Protocol):
    def send(self, message: MailMessage) -> Delivery: ...


class Mailer(Protocol):
    def session(self) -> AbstractContextManager[MailSession]:
        """A connection for one or many messages. It blocks, so use it in a thread. Raises MailDown."""


class MailboxMailer:
    """Writes each message into a Maildir instead of sending it. For a cluster on one machine, and for tests."""

    def __init__(self, folder: Path) -> None:
        # Made here: Maildir makes its folders one after another, and fails if another node does the same at that
        # moment.
        for part in ("tmp", "new", "cur"):
            (folder / part).mkdir(mode=0o700, parents=True, exist_ok=True)
        self._folder = folder

    @contextmanager
    def session(self) -> Iterator[MailSession]:
        yield self

    def send(self, message: MailMessage) -> Delivery:
        try:
            mailbox.Maildir(self._folder, create=False).add(message.octets.replace(b"\r\n", b"\n"))
        except OSError as error:
            return Delivery("deferred", type(error).__name__)
        return Delivery("sent")


class SmtpMailer:
    """Sends over SMTP, one connection a session, with STARTTLS and a verified certificate by default."""

    def __init__(
        self,
        host: str,
        port: int = 587,
        *,
        user: str = "",
        password: str = "",
        starttls: bool = True,
        context: ssl.SSLContext | None = None,
    ) -> None:
        self._host, self._port, self._user, self._password = host, port, user, password
        self._tls = (context or ssl.create_default_context()) if starttls else None

    @contextmanager
    def session(self) -> Iterator[MailSession]:
        session = SmtpSession(self._connect)
        try:
            yield session
        finally:
            session.leave()

    def _connect(self) -> smtplib.SMTP:
        """Connects to the mail server. Raises MailDown."""
        try:
            smtp = smtplib.SMTP(self._host, self._port, timeout=SMTP_TIMEOUT_S)
        except (OSError, smtplib.SMTPException) as error:
            raise MailDown(f"the mail server cannot be reached: {type(error).__name__}") from error
        try:
            if self._tls is not None:
                smtp.starttls(context=self._tls)
            if self._user:
                smtp.login(self._user, self._password)
            smtp.ehlo_or_helo_if_needed()
        except (OSError, smtplib.SMTPException) as error:
            smtp.close()
            # The error's text may contain the password.
            raise MailDown(f"the mail server turned us away: {type(error).__name__}") from error
        return smtp


class SmtpSession:
    """Sends step by step, because `smtplib.send_message` does not say how far it came."""

    def __init__(self, connect: Callable[[], smtplib.SMTP]) -> None:
        """Raises MailDown, like `connect`."""
        self._connect, self._smtp = connect, connect()

    def leave(self) -> None:
        try:
            self._smtp.quit()
        except (OSError, smtplib.SMTPException):
            self._smtp.close()

    def send(self, message: MailMessage) -> Delivery:
        try:
            code, reply = self._begin(message.sender)
            if code != 250:
                # This refusal is about us, not about the voter's address.
                return self._not_sent("deferred", code, reply)
            code, reply = self._smtp.rcpt(message.address)
            if code not in (250, 251):
                return self._not_sent("bounced" if code >= 500 else "deferred", code, reply)
        except (OSError, smtplib.SMTPException, MailDown) as error:
            return Delivery("deferred", f"the line broke before the message: {type(error).__name__}")
        try:
            code, reply = self._smtp.data(message.octets)
        except smtplib.SMTPDataError as error:
            return self._not_sent(_refused(error.smtp_code), error.smtp_code, error.smtp_error)
        except (OSError, smtplib.SMTPException) as error:
            return Delivery("unknown", f"the line broke after the message: {type(error).__name__}")
        return Delivery("sent") if code == 250 else Delivery(_refused(code), _shown(code, reply))

    def _begin(self, sender: str) -> tuple[int, bytes]:
        """Servers close a connection after some time or some messages. The next message opens a new one."""
        try:
            code, reply = self._smtp.mail(sender)
            if code != 421:
                return code, reply
        except (OSError, smtplib.SMTPException):
            pass
        self._smtp.close()
        self._smtp = self._connect()
        return self._smtp.mail(sender)

    def _not_sent(self, state: State, code: int, reply: bytes | str) -> Delivery:
        try:
            self._smtp.rset()
        except (OSError, smtplib.SMTPException):
            self._smtp.close()
        return Delivery(state, _shown(code, reply))


def _refused(code: int) -> State:
    return "bounced" if 500 <= code < 600 else "deferred"


def _shown(code: int, reply: bytes | str) -> str:
    text = reply if isinstance(reply, str) else reply.decode(errors="replace")
    return printable(f"{code} {text}")


def printable(text: str) -> str:
    """The other server's words, short and on one line."""
    return "".join(char if char.isprintable() else " " for char in text)[:_SHOWN]
