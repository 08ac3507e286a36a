"""Several connections to the mail server at once. They stay open from one batch of messages to the next."""

import asyncio
import logging
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from typing import TypeVar

from .message import MailMessage
from .transport import Delivery, MailDown, Mailer, MailSession

log = logging.getLogger("ballot.mail")

MOST_CONNECTIONS = 10
"""Each message waits for the server three times, and servers accept some ten connections from one sender."""

T = TypeVar("T")


class MailConnections:
    def __init__(self, mailer: Mailer) -> None:
        self._mailer, self._threads = mailer, ThreadPoolExecutor(MOST_CONNECTIONS, "mail")
        self._open, self._sessions = ExitStack(), list[MailSession]()
        self.stopping = False

    async def open(self, messages: int) -> None:
        """Opens connections for so many messages, as far as the server accepts them. Raises MailDown."""
        await self._in_thread(self._open_some, min(MOST_CONNECTIONS, messages))

    def _open_some(self, wanted: int) -> None:
        while len(self._sessions) < wanted:
            try:
                self._sessions.append(self._open.enter_context(self._mailer.session()))
            except MailDown:
                if not self._sessions:
                    raise
                return

    async def send(self, messages: Sequence[MailMessage]) -> list[Delivery]:
        """Sends messages. Returns the outcome of each, in their order."""
        try:
            await self.open(len(messages))
        except MailDown as error:
            log.warning("mail has to wait", extra={"reason": str(error)})
            return [Delivery("deferred", "the mail server could not be reached")] * len(messages)
        count = len(self._sessions)
        shares = (
            self._in_thread(self._send_all, session, messages[at::count]) for at, session in enumerate(self._sessions)
        )
        outcomes = [Delivery("unknown")] * len(messages)
        for at, part in enumerate(await asyncio.gather(*shares)):
            outcomes[at::count] = part
        if any(outcome.state == "deferred" for outcome in outcomes):
            # Perhaps nothing can be sent any more. Find that out before the next message.
            await self.close()
        return outcomes

    def _send_all(self, session: MailSession, messages: Sequence[MailMessage]) -> list[Delivery]:
        return [self._send(session, message) for message in messages]

    def _send(self, session: MailSession, message: MailMessage) -> Delivery:
        if self.stopping:
            return Delivery("deferred", "the node was stopped before")
        try:
            return session.send(message)
        except Exception:
            # Nobody knows how far it came. The other mails must go on.
            log.exception("a mail failed")
            return Delivery("unknown", "an error in the sending node")

    async def close(self) -> None:
        if self._sessions:
            self._sessions = []
            await self._in_thread(self._open.close)

    async def _in_thread(self, work: Callable[..., T], *arguments: object) -> T:
        return await asyncio.get_running_loop().run_in_executor(self._threads, work, *arguments)
