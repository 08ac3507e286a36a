"""Mails the organisers when the trustees are ready, when paper ballots are due, and when the result is final.

The leader that recorded the step sends the mail, so nobody gets it twice. If that leader ends within those seconds the
mail is lost, and the console still shows the same. The votes of a meeting bring no mail: their chair is watching.

The first leaders after a restore also mail the committee of every vote that the restore has interrupted.
"""

import asyncio
import logging
from collections.abc import Sequence

from ...ledger.format.base64url import b64
from ...ledger.format.entry import Entry
from ...ledger.node import Node
from ...ledger.raft.core import LEADER
from ...ledger.store.connections import connect_patiently
from ...mail.letter import Kind
from ...mail.notices import Occasion, letterhead
from ...mail.outbox import Outbox
from ...voting.drafts.documents import decode_draft
from ...voting.life_cycle import DRAFT, OPEN
from ...voting.tables import ids_in
from ..accounts.branding import current_branding
from ..db.private import PrivateReader, address_in, named_in
from ..db.rows import Connection, column
from ..elections import queries
from ..elections.interruptions import interrupted_before
from ..elections.trustees import sole_holder
from ..mail.restore_mail import with_next_steps
from ..results.results import with_result
from ..scheme import node_schemes
from .mail_writing import MailSender

log = logging.getLogger("ballot.mail")

STEPS = ("ElectionClosed", "CountAllowed", "PaperBallotsSealed", "TallyPublished")
STOP_S = 2.0
NEW_TERM = b""
"""Stands for the election in the step with which this node began to lead."""


class Notifying:
    def __init__(self, node: Node, dsn: str, post: MailSender) -> None:
        self._node, self._dsn, self._site = node, dsn, post.site
        self._outbox, self._private = Outbox(post.provider, post.sender), PrivateReader(node.settings.vault)
        self._steps: asyncio.Queue[tuple[bytes, int]] = asyncio.Queue()
        self._kinds = {*STEPS, *(kind for scheme in node_schemes() for kind in scheme.key_steps)}

    def notice(self, entries: Sequence[Entry]) -> None:
        """Hears of entries that were applied."""
        core = self._node.core
        for entry in entries:
            if core.role != LEADER or entry.term != core.term:
                continue
            if entry.kind == "TermOpened":
                self._steps.put_nowait((NEW_TERM, entry.index))
            elif entry.kind in self._kinds and (election := named_in(entry.public, "election")):
                self._steps.put_nowait((election, entry.index))

    async def run(self) -> None:
        while True:
            election, index = await self._steps.get()
            try:
                async with await connect_patiently(self._dsn) as connection:
                    await self._notify(connection, election, index)
            except Exception:
                log.exception("the organisers were not mailed")  # The leader must go on without.

    async def stop(self) -> None:
        await self._outbox.drain(STOP_S)

    async def _notify(self, connection: Connection, election: bytes, index: int) -> None:
        if election == NEW_TERM:
            for interrupted in await interrupted_before(connection, index):
                if row := await queries.election(connection, interrupted):
                    await self._mail(connection, row, "restored")
            return
        row = await queries.election(connection, election)
        if row and not row.meeting and (kind := await _news(connection, row, index)):
            await self._mail(connection, row, kind)

    async def _mail(self, connection: Connection, row: queries.ElectionRow, kind: Kind) -> None:
        document = row.draft
        if document is None:
            [entry] = await self._node.parts.read_some([row.draft_at or 0])
            document = entry.private or b""
        draft = row.with_dates(decode_draft(document))
        occasion = Occasion(self._site, b64(row.election), draft, is_open=row.status == OPEN)
        recipients = [row.organiser, *ids_in(row.organisers or b"")]
        if kind == "restored":
            occasion = await with_next_steps(connection, row, occasion)
            recipients += ids_in(row.observers or b"")
        else:
            occasion = await with_result(connection, self._private, row, occasion)
        values, head = occasion.values(kind, draft.language), letterhead(draft, await current_branding(connection))
        for user in dict.fromkeys(recipients):
            account = await queries.account_by_user(connection, user)
            if account is None:
                continue  # Erased.
            entries = await self._private.entries(connection, [account.address_at])
            if address := address_in(entries.get(account.address_at), account.tag):
                self._outbox.post(address, kind, draft.language, head=head, unsent=None, **values)


def _needs_paper(row: queries.ElectionRow, index: int) -> bool:
    """Tells whether entry `index` has made it the committee's turn to tick off, enter or confirm paper ballots."""
    if row.count_waits_for in ("time", "organiser"):
        return index == row.closed_at and bool(decode_draft(row.draft or b"").paper)
    return row.count_waits_for == "paper" and index in (row.closed_at, row.paper_changed_at)


async def _news(connection: Connection, row: queries.ElectionRow, index: int) -> Kind | None:
    """What entry `index` has completed, if anything."""
    if await column(connection, "select 1 from elections where election = %b and tally_at = %b", (row.election, index)):
        return "counted"
    if _needs_paper(row, index):
        return "paper"
    for scheme in node_schemes() if row.status is DRAFT else ():  # A draft is sealed, so its scheme is not known here.
        if await scheme.completes_keys(connection, row.election, index):
            return None if await sole_holder(connection, row) else "ready"  # She has just made the key herself.
    return None
