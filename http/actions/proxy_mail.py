"""Tells members of a proxy that was offered, recorded or declined, and asks the named holder to agree.

A mail names nobody whom its reader's page does not name. Like an offer, it is not in the log.
"""

from typing import Any

from ...ledger.format.base64url import b64
from ...mail.letter import Addressee, Kind
from ...mail.notices import letterhead
from ...projections.elections.contacts import current_contact
from ...projections.elections.queries import ElectionRow
from ...voting.drafts.draft import ElectionDraft
from ..services import Services
from ..views.members import member_views
from .personal_links import addressee_with_link

OFFER_PAUSE_S = 86_400
"""However often a member offers a proxy, the same holder gets one mail in this time."""


class ProxyMail:
    def __init__(self, services: Services, row: ElectionRow, draft: ElectionDraft) -> None:
        self._services = services
        self._row = row
        self._draft = draft

    async def offered(self, voter: bytes, holder: bytes) -> None:
        pair = (self._row.election + voter + holder).hex()
        if await self._services.limits.count(OFFER_PAUSE_S, "proxy-mail", pair) <= 1:
            await self._send("proxy_offered", holder, voter)

    async def named(self, holder: bytes) -> None:
        await self._send("holder_named", holder)

    async def instructed(self, voter: bytes) -> None:
        """Tells a member that the committee has replaced her instructions, which it cannot read."""
        await self._send("proxy_instructed", voter)

    async def accepted(self, voter: bytes, holder: bytes) -> None:
        await self._send("proxy_given", voter, holder)

    async def declined(self, voter: bytes) -> None:
        await self._send("proxy_declined", voter)

    async def recorded(self, voter: bytes, holder: bytes, *, names_holder: bool) -> None:
        """Anybody can give a proxy to an id from the log, and must not learn from the mail whose it is."""
        await self._send("proxy_given", voter, holder, names_other=names_holder)
        await self._send("proxy_held", holder, voter)

    async def _send(self, kind: Kind, to: bytes, about: bytes | None = None, *, names_other: bool = True) -> None:
        services = self._services
        row = self._row
        if not (row.is_meeting or row.eid):
            return  # Voters hear nothing of a draft.
        async with services.reading() as connection:
            members = await member_views(services, connection, row.election, {to, about or to})
            contact = await current_contact(connection, services.private, row, self._draft.contact)
        reader = members[to]
        other = members[about or to]
        if not reader.email:
            return
        name = other.name or other.number or other.email or ""
        values: dict[str, Any] = {"name": name if names_other else ""} if about else {}
        page = "meeting" if row.is_meeting else "vote"
        addressee = await addressee_with_link(services, row.election, to)
        services.outbox.post(
            reader.email,
            kind,
            self._draft.language,
            False,
            addressee or Addressee(reader.name or "", reader.number or ""),
            head=letterhead(self._draft)._replace(contact=contact),
            link=f"{services.settings.site}/{page}/#{b64(row.election)}",
            **values,
        )
