"""One process's connections to the mail server. They stay open for the next message, and tell the provider's other
users what went wrong.
"""

import asyncio
import logging
import secrets
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from typing import NamedTuple

from .message import MailMessage
from .provider import Provider
from .streak import RefusalStreak
from .transport import Delivery, MailDown, MailSession

log = logging.getLogger("ballot.mail")


KEPT_S = 60.0
"""How long a connection stays open for the next message. Providers block an account that logs in too often."""


class _Line(NamedTuple):
    lease: str
    session: MailSession
    ending: ExitStack


class MailConnections:
    """The caller sends at most `at_once` messages at a time."""

    def __init__(self, provider: Provider, at_once: int) -> None:
        # These threads are only for mail, so a mail server that does not answer blocks nothing else.
        self._provider, self._threads = provider, ThreadPoolExecutor(at_once, "mail")
        self._idle: list[_Line] = []
        self._open = 0
        self._opening = asyncio.Lock()
        self.streak = RefusalStreak()
        self._refused_at = 0.0

    async def open(self) -> None:
        """Makes sure that there is a connection. Raises MailDown."""
        self._idle.append(await self._line())

    async def send(self, message: MailMessage) -> Delivery:
        """Sends a message. If the account is to blame for a failure, it holds the message and begins a pause."""
        if self.streak.blames_account and await self._provider.took_single_after(self._refused_at):
            self.streak.accept(self.streak.tick())
        began = self._provider.clock.now()
        tick = self.streak.tick()
        try:
            line = await self._line()
        except MailDown as error:
            return Delivery("held", str(error), error.cause)
        try:
            outcome = await self._in_thread(line.session.send, message)
        except Exception:
            # Nobody knows how far it came. The other mails must go on.
            log.exception("a mail failed")
            outcome = Delivery("unknown", "an error in the sending node")
        if outcome.state in ("deferred", "unknown"):
            await self._end(line)
        else:
            self._idle.append(line)
        is_refused = outcome.is_refusal and await self._provider.is_refused()
        outcome = self.streak.judge(message.address, outcome, tick, is_refused=is_refused)
        if outcome.cause is not None:
            self._refused_at = self._provider.clock.now()
            await self._provider.note(outcome.cause, _without_address(outcome.reason, message))
        elif outcome.state == "sent":
            await self._provider.note_message(began)
        return outcome

    async def close(self) -> None:
        """Closes the connections that are not in use."""
        while self._idle:
            await self._end(self._idle.pop())

    async def keep(self, most: int) -> None:
        """Closes all but `most` of the connections that are not in use, and renews the leases of those."""
        lines = self._idle
        self._idle = []
        for line in reversed(lines):
            if len(self._idle) < most and await self._provider.lease(line.lease):
                self._idle.insert(0, line)
            else:
                await self._end(line)

    async def _line(self) -> _Line:
        """An open connection that nobody uses, or a new one. Raises MailDown."""
        while self._idle:
            if await self._provider.lease((line := self._idle.pop()).lease):
                return line
            await self._end(line)
        # One after another, so that a wrong password is said once.
        async with self._opening:
            try:
                return await self._connect()
            except MailDown as error:
                if error.cause == "unreachable" and self._open:
                    error.cause = "throttled"  # The server is there, and wants no more connections.
                await self._provider.note(error.cause, str(error))
                raise

    async def _connect(self) -> _Line:
        provider, lease, ending = self._provider, secrets.token_hex(8), ExitStack()
        if (trouble := await provider.trouble()) is not None and trouble.cause == "login":
            # Providers block whoever keeps failing. So there is one try after each pause, and the next pause begins.
            if provider.clock.now() < trouble.until:
                raise MailDown(trouble.words, "login")
            await provider.note("login", trouble.words)
        if not await provider.lease(lease):
            raise MailDown("all connections that the provider allows are in use", "throttled")
        try:
            session = await self._in_thread(ending.enter_context, provider.mailer.session())
        except MailDown:
            await provider.release(lease)
            raise
        self._open += 1
        await provider.note_login()
        return _Line(lease, session, ending)

    async def _end(self, line: _Line) -> None:
        self._open -= 1
        await self._in_thread(line.ending.close)
        await self._provider.release(line.lease)

    async def _in_thread[T](self, work: Callable[..., T], *arguments: object) -> T:
        return await asyncio.get_running_loop().run_in_executor(self._threads, work, *arguments)


def _without_address(words: str, message: MailMessage) -> str:
    """The server's words for the operator, who need not know whom the message was for."""
    return words.replace(message.address, "…")
