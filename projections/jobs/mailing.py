"""Mail to voters and trustees. The leader claims some people in the log, mails them, and reports the results in the
log.

Mails are sent only after their claim is committed, and only by the process that made the claim. So nobody gets a mail
twice, even if the leader changes. If that process ended, the result is shown as unknown, and the mails are not sent
again. The exception is news of a nomination, which is better sent twice than lost.
"""

import asyncio
import logging
import secrets
from collections import Counter
from collections.abc import Awaitable, Callable
from functools import partial

from ...ledger.errors import Unavailable
from ...ledger.node import Node
from ...ledger.raft.core import LEADER
from ...ledger.store.connections import connect_patiently
from ...ledger.store.lane import with_options
from ...ledger.store.outages import is_connection_lost
from ...mail.bulk import BulkSender
from ...mail.limits import COUNTED_S, DAY_S
from ...mail.message import MailMessage
from ...mail.transport import Delivery, MailDown
from ...voting import commands as c
from ...voting.election.mail import ISSUED, NOMINATION_NEWS, ORDERED
from ..db.rows import Connection
from ..mail.mail_budget import expected_invitations
from ..mail.mail_views import RESULTS
from ..scheme import node_schemes
from . import mail_due
from .duty import Bulkhead, ask
from .mail_block import review_block
from .mail_due import Lost, MailRound, Place
from .mail_writing import MailSender, Messages, Writer
from .nomination_mail import NominationWriter

log = logging.getLogger("ballot.mail")

POLL_S = 1.0
# Mails about issued credentials are collected. Otherwise each credential would cost two more entries.
NOTES_EVERY_S = 5.0
BATCH = 200
LOST_AFTER_US = 120_000_000
STOP_S = 5.0
NEWS_REPORTED_AFTER_US = 5_000_000
"""A report at once would show by its time whether a proposal led to a mail, and so whether it named a member."""

Sending = Callable[[], Awaitable[c.Command | None]]
"""Sends what a claim covers, and returns the report, if one is needed."""


class Mailing:
    def __init__(self, node: Node, dsn: str, post: MailSender) -> None:
        self._node, self._dsn = node, dsn
        self._writer, self._sender = Writer(post, node.parts, node.settings.vault), BulkSender(post.provider)
        self._provider, self._languages = post.provider, post.languages
        self._has_inbox = post.has_inbox
        self._nomination_writer = NominationWriter(post, node.parts, node.settings.vault)
        self._step: tuple[c.Command, Sending | None] | None = None
        self._news_reports: list[tuple[int, c.ReportMail]] = []
        self._idle = asyncio.Event()
        self._idle.set()
        self._noted_at = float("-inf")
        self._reached: dict[tuple[bytes, str, int], Place] = {}
        self._noted: dict[bytes, int] = {}
        self._more = False
        self._logged_in_at: float | None = None
        self._bulkhead = Bulkhead(node, "mail")
        self._calls = [calls for scheme in node_schemes() for calls in scheme.calls_to_trustees()]

    async def run(self) -> None:
        connection = await connect_patiently(with_options(self._dsn, mail_due.PLANS))
        await self._provider.try_afresh()
        try:
            while not self._sender.stopping:
                await asyncio.sleep(0 if self._more else POLL_S)
                self._idle.clear()
                await self._work(connection)
                self._idle.set()
        finally:
            await connection.close()
            await self._sender.close()

    async def stop(self) -> None:
        """Finishes the messages that are being sent, and reports them."""
        self._sender.stopping = True
        try:
            async with asyncio.timeout(STOP_S):
                await self._idle.wait()
                await self._report_news()
        except TimeoutError, Unavailable:
            log.warning("mails were interrupted: their results will be shown as unknown")

    async def _work(self, connection: Connection) -> None:
        self._more = False
        try:
            await self._finish()
            await self._report_news()
            if self._node.core.role == LEADER and not self._sender.stopping:
                await self._lead(connection)
            if not self._more:
                await self._sender.rest()
        except MailDown:
            self._logged_in_at = None  # The provider has logged why, and knows how long to wait.
        except Unavailable as error:
            log.warning("mail has to wait", extra={"reason": str(error)})
        except Exception as error:
            if is_connection_lost(error):
                raise  # Only a new start replaces the connection.
            # The leader must go on even if mail fails. The next leader would have the same problem.
            log.exception("mail failed")

    async def _lead(self, connection: Connection) -> None:
        """What comes first here gets the quota first: trustees, nominees, ordered mail, confirmations, results."""
        now_us, loop = self._node.clock.now_us(), asyncio.get_running_loop()
        await self._give_up(connection, now_us - LOST_AFTER_US)
        await self._try_login()
        is_time = loop.time() >= self._noted_at + NOTES_EVERY_S
        if is_time:
            self._noted_at = loop.time()
            await self._notice_failed_logins()
            await review_block(connection, self._provider, now_us / 1e6, has_inbox=self._has_inbox)
            for due in await mail_due.keys(connection, now_us):
                trustees = await mail_due.trustees(connection, due, now_us)
                await self._bulkhead.serve(due.election, partial(self._call, connection, due, trustees))
            for calls in self._calls:
                for due, trustees in await calls.due(connection, now_us):
                    await self._bulkhead.serve(due.election, partial(self._call, connection, due, trustees))
        for election in await mail_due.news(connection, now_us):
            await self._bulkhead.serve(election, partial(self._tell_news, connection, election, now_us))
        steps = [(due, self._go_on) for due in await mail_due.ordered(connection)]
        steps += [(due, self._retry) for due in await mail_due.deferred(connection, now_us)]
        steps += [(due, self._note) for due in (await mail_due.issued(connection) if is_time else ())]
        for due, step in sorted(steps, key=lambda pair: pair[0].kind in RESULTS):
            if due.kind not in RESULTS or not self._more:
                await self._bulkhead.serve(due.election, partial(step, connection, due))

    async def _try_login(self) -> None:
        """At the start, every day, and until it works: the alarm should come before the first voter, and end by itself.

        Passwords are changed and client secrets expire between elections, when no mail would show it.
        """
        now = self._provider.clock.now()
        if self._logged_in_at is not None and abs(now - self._logged_in_at) < DAY_S:
            return
        trouble = await self._provider.trouble()
        if trouble is None or trouble.until <= now:
            await self._sender.close()  # A connection that was kept says nothing about the login.
            await self._sender.open()
            self._logged_in_at = now

    async def _notice_failed_logins(self) -> None:
        """An HTTP worker may have raised the alarm. It would not end before the next mail, which can be days away."""
        trouble = await self._provider.trouble()
        if trouble is not None and trouble.cause in ("login", "unreachable"):
            self._logged_in_at = None

    async def _room(self, connection: Connection, kind: str = "") -> int:
        """How many voters the next batch may have."""
        now_us, kept = self._node.clock.now_us(), 0
        if kind in RESULTS and self._provider.limits.per_day:
            kept = await expected_invitations(connection, now_us)
        recall = partial(mail_due.sent_since, connection, now_us - COUNTED_S * 1_000_000)
        return await self._sender.room(BATCH, recall, kept)

    async def _retry(self, connection: Connection, due: MailRound) -> None:
        if room := await self._room(connection, due.kind):
            now_us = self._node.clock.now_us()
            await self._mail(connection, due, await mail_due.retries(connection, due, now_us, room), room)

    async def _go_on(self, connection: Connection, due: MailRound) -> None:
        """Mails the next voters of a round that an organiser ordered. Ends it if the election is over by then."""
        place = (due.election, due.kind, due.round)
        if due.status not in ORDERED[due.kind]:
            await self._mail(connection, due, [], BATCH, last=True)
        elif room := await self._room(connection, due.kind):
            after = self._reached.pop(place, mail_due.START)
            voters, reached = await mail_due.voters(connection, due, after, room)
            if len(voters) < room and after != mail_due.START:
                # Start again from the beginning, for voters who were left out.
                voters, reached = await mail_due.voters(connection, due, mail_due.START, room)
            await self._mail(connection, due, voters, room, last=len(voters) < room)
            if len(voters) == room:
                self._reached[place] = reached

    async def _call(self, connection: Connection, due: MailRound, trustees: list[bytes]) -> None:
        """The count waits for these few, so they do not wait for the quota."""
        if not await self._sender.is_paused():
            await self._mail(connection, due, trustees, BATCH)

    async def _note(self, connection: Connection, due: MailRound) -> None:
        """Tells voters that credentials were issued to them."""
        if room := await self._room(connection):
            issued = await mail_due.not_noted(connection, due, self._noted.get(due.election, 0), room)
            await self._mail(connection, due, list(issued), room)
            # Do not look at the earlier voters again: they were told, and it would take longer each time.
            self._noted[due.election] = max(issued.values(), default=0)
            if len(issued) == room:
                self._noted_at = float("-inf")

    async def _tell_news(self, connection: Connection, election: bytes, now_us: int) -> None:
        """Mails what became of nominations."""
        if room := await self._room(connection):
            await self._sender.open()
            claim, messages = await self._nomination_writer.next_batch(connection, election, now_us, room)
            self._step = claim, partial(self._send_news, connection, claim.as_claim(), messages)
            self._more |= max(len(claim.news), len(claim.mails)) >= room
            await self._finish()

    async def _send_news(self, connection: Connection, claim: c.ClaimMail, messages: Messages) -> None:
        due_us = self._node.clock.now_us() + NEWS_REPORTED_AFTER_US
        self._news_reports.append((due_us, await self._send(connection, claim, messages)))

    async def _report_news(self) -> None:
        """Reports what is due, and everything if the node is stopping."""
        reports = self._news_reports
        while reports and (self._sender.stopping or reports[0][0] <= self._node.clock.now_us()):
            self._step = reports.pop(0)[1], None
            await self._finish()

    async def _mail(
        self, connection: Connection, due: MailRound, voters: list[bytes], room: int, *, last: bool = False
    ) -> None:
        if not voters and not last:
            return
        # Do first what can fail before anything is sent. Then claim.
        messages: Messages = []
        claim = secrets.token_bytes(16)
        if voters:
            await self._sender.open()
            messages = await self._writer.write(connection, due, claim, voters)
        command = c.ClaimMail(claim, due.election, due.kind, due.round, voters, last)
        self._step = command, partial(self._send, connection, command, messages) if messages else None
        self._more |= len(voters) == room
        await self._finish()

    async def _finish(self) -> None:
        """Goes on with what was begun: claim, send, report. A step without an answer is done again."""
        while self._step is not None:
            (command, send), self._step = self._step, None
            try:
                refusal = await ask(self._node, command)
            except Unavailable:
                self._step = command, send
                raise
            if send and not refusal and (report := await send()):
                self._step = report, None

    async def _send(self, connection: Connection, command: c.ClaimMail, messages: Messages) -> c.ReportMail:
        written = [(voter, message) for voter, message in messages if isinstance(message, MailMessage)]
        find = mail_due.invitations if command.kind == mail_due.RELEASE else mail_due.places

        async def is_not_erased(place: int) -> bool:
            return bool(await find(connection, command.election, [written[place][0]]))

        is_wanted = None if command.round == NOMINATION_NEWS else is_not_erased
        sent = iter(await self._sender.send([message for _, message in written], is_wanted))
        outcomes = [message if isinstance(message, Delivery) else next(sent) for _, message in messages]
        told = [
            c.MailOutcome(voter, outcome.state, outcome.reason)
            for (voter, _), outcome in zip(messages, outcomes, strict=True)
        ]
        if command.kind == ISSUED:
            await self._languages.forget(command.election, [one.voter for one in told if one.state == "sent"])
        states = Counter(outcome.state for outcome in outcomes)
        level = logging.DEBUG if command.kind == ISSUED and states.keys() == {"sent"} else logging.INFO
        log.log(level, "mail to the roll", extra={"kind": command.kind, "outcomes": {**states}})
        return c.ReportMail(command.command, command.election, command.kind, True, told)

    async def _give_up(self, connection: Connection, before_us: int) -> None:
        """Reports old claims as unknown. Their sender has gone, or is very slow and can still report later."""
        for lost in await mail_due.lost(connection, before_us):
            await self._bulkhead.serve(lost.election, partial(self._give_one_up, connection, lost))

    async def _give_one_up(self, connection: Connection, lost: Lost) -> None:
        voters = await mail_due.claimed(connection, lost.claim)
        unknown = [c.MailOutcome(voter, "unknown", "whoever sent it went away") for voter in voters]
        await ask(self._node, c.ReportMail(lost.claim, lost.election, lost.kind, False, unknown))
