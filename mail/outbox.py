"""Sends single messages that are useless an hour later, such as codes: at once, in the background, and only once."""

import asyncio
import logging
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

from .letter import Kind, Language, letter
from .message import MailMessage, compose
from .transport import Delivery, MailDown, Mailer, MailSession

log = logging.getLogger("ballot.mail")

AT_ONCE = 4
MOST_WAITING = 300
KEPT_S = 10.0
"""How long a connection to the mail server stays open for the next message."""


class Outbox:
    """Sends in the background, so that the time of an answer does not show whether a mail was sent."""

    def __init__(self, mailer: Mailer, sender: str) -> None:
        self._mailer, self._sender = mailer, sender
        # These threads are only for mail, so a mail server that does not answer blocks nothing else.
        self._threads = ThreadPoolExecutor(AT_ONCE, "mail")
        self._sending: set[asyncio.Task[None]] = set()
        self._connections: list[tuple[ExitStack, MailSession]] = []
        self._closing: asyncio.TimerHandle | None = None

    @property
    def full(self) -> bool:
        """Whether too many messages wait. Ask before you promise a mail: the next one would be dropped."""
        return len(self._sending) >= MOST_WAITING

    def post(self, address: str, kind: Kind, language: Language, pretend: bool = False, /, **values: str) -> None:
        """`pretend`: does the same work, but sends nothing, so that nobody can see a difference."""
        if self.full:
            log.error("a mail was dropped: too many are waiting", extra={"kind": kind})
            return
        task = asyncio.ensure_future(self._post(address, kind, language, values, pretend))
        self._sending.add(task)
        task.add_done_callback(self._ended)
        if self._closing is not None:
            self._closing.cancel()

    def _ended(self, task: asyncio.Task[None]) -> None:
        self._sending.discard(task)
        if not self._sending:
            self._closing = task.get_loop().call_later(KEPT_S, self._threads.submit, self._close_lines)

    async def _post(self, address: str, kind: Kind, language: Language, values: dict[str, str], pretend: bool) -> None:
        loop = asyncio.get_running_loop()
        try:
            message = compose(self._sender, address, letter(kind, language, **values))
            outcome = await loop.run_in_executor(self._threads, self._send, message, pretend)
        except (MailDown, ValueError) as error:
            outcome = Delivery("deferred", type(error).__name__)
        if pretend:
            return
        # Do not log the address, or the server's answer about it.
        level = logging.INFO if outcome.state == "sent" else logging.ERROR
        log.log(level, "mail", extra={"kind": kind, "outcome": outcome.state})

    def _send(self, message: MailMessage, pretend: bool) -> Delivery:
        if pretend:
            # Opening and closing a connection takes about as long as sending one message.
            with self._mailer.session():
                return Delivery("deferred")
        connection, session = self._connection()
        with connection:
            outcome = session.send(message)
            if outcome.state in ("sent", "bounced"):
                self._connections.append((connection.pop_all(), session))
        return outcome

    def _connection(self) -> tuple[ExitStack, MailSession]:
        """An open connection that nobody uses, or a new one. Raises MailDown."""
        try:
            return self._connections.pop()
        except IndexError:
            connection = ExitStack()
            return connection, connection.enter_context(self._mailer.session())

    def _close_lines(self) -> None:
        while self._connections:
            connection, _ = self._connections.pop()
            connection.close()

    async def drain(self, timeout_s: float) -> None:
        """Waits for the messages that are being sent, and closes the connections."""
        if self._sending:
            await asyncio.wait(self._sending, timeout=timeout_s)
        self._threads.submit(self._close_lines)
