"""The leader erases whoever asked for it while an election kept its records."""

import secrets
from collections.abc import Sequence
from contextlib import suppress
from typing import Any, LiteralString

from ...ledger.node import Node
from ...ledger.raft.core import LEADER
from ...mail.outbox import Outbox
from ...voting import commands as c
from ...voting.leader.voters_erasure import DAY_US
from ..db.private import PrivateReader
from ..db.rows import Connection
from ..erasure.committee_mail import CommitteeMail
from ..erasure.erasing import needed_by
from ..erasure.erasure_plans import carry_out, person_with, plan_for_person
from ..erasure.personal import erasure_of, tags_to_erase
from ..erasure.retention import kept_until_us
from .duty import DueWork, Duty, ask
from .mail_writing import MailSender

# A duty knows each piece of its work by the column `election`. An id may have gone with its whole roll.
_DUE = """
select person as election from waiting_erasures where due_us <= %b and coalesce(
    (select true from accounts where user_id = person), (select true from roll_tags where voter = person limit 1),
    (select true from trustee_tags where user_id = person limit 1), false)"""


class _Postponed(Exception):
    """The leader refused a step."""


class WaitingErasures(Duty[DueWork]):
    name = "waiting erasures"
    row = DueWork
    at_once = 1

    def __init__(self, node: Node, dsn: str, post: MailSender) -> None:
        super().__init__(node, dsn)
        self._private = PrivateReader(node.settings.vault)
        self._mail = CommitteeMail(self._private, Outbox(post.provider, post.sender), post.site)

    def due(self) -> tuple[LiteralString, Sequence[Any]]:
        return _DUE, (self._node.clock.now_us() if self._node.core.role == LEADER else 0,)

    async def work(self, connection: Connection, due: DueWork) -> None:
        """Whoever is still needed waits on: until the later date, or another day."""
        person = due.election
        now_us = self._node.clock.now_us()
        tags = await tags_to_erase(connection, self._private, person)
        until_us = max([await kept_until_us(connection, tag) for tag in tags], default=0)
        if tags and until_us <= now_us and not await needed_by(connection, tags[0]):
            with suppress(_Postponed):
                await self._erase(connection, tags, now_us)
                return
        await self.record(c.AskErasure(secrets.token_bytes(16), person, max(until_us, now_us + DAY_US)))

    async def _erase(self, connection: Connection, tags: Sequence[bytes], now_us: int) -> None:
        """The tag of the id in the request comes last, and ends the waiting."""
        person = await person_with(connection, self._private, tags)
        plan = await carry_out(lambda: plan_for_person(connection, self._private, person, now_us), self._apply)
        for tag in tags:
            await self._apply(await erasure_of(connection, self._private, tag, secrets.token_bytes(16)))
        await self._mail.ask_about_mentions(connection, plan)

    async def _apply(self, command: c.Command) -> None:
        """Records a command, and waits for the tables: the next step must see what this one moved."""
        if refusal := await ask(self._node, command):
            raise _Postponed(refusal)
        await self._node.applier.reached(self._node.applier.grown.index)
