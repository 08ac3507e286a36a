"""Tells a committee what was erased from its records."""

from ...ledger.format.base64url import b64
from ...mail.letter import Kind
from ...mail.notices import letterhead
from ...mail.outbox import Outbox
from ...voting.tables import ids_in
from ..accounts.branding import current_branding
from ..db.private import PrivateReader
from ..db.rows import Connection
from ..elections import queries
from ..elections.contacts import address_of
from .erasure_plans import Plan
from .redacting import stored_draft


class CommitteeMail:
    def __init__(self, private: PrivateReader, outbox: Outbox, site: str) -> None:
        self._private = private
        self._outbox = outbox
        self._site = site

    async def ask_about_mentions(self, connection: Connection, plan: Plan) -> None:
        for election, effect in plan.effects.items():
            if effect.doubts and (row := await queries.election(connection, election)):
                await self._post(connection, row, [], "mentions", words=", ".join(sorted(effect.doubts)))

    async def tell_of_erased_voters(self, connection: Connection, row: queries.ElectionRow) -> None:
        await self._post(connection, row, ids_in(row.observers or b""), "voters_erased")

    async def _post(
        self, connection: Connection, row: queries.ElectionRow, observers: list[bytes], kind: Kind, **values: str
    ) -> None:
        draft = await stored_draft(connection, self._private, row)
        head = letterhead(draft, await current_branding(connection))
        values["link"] = f"{self._site}/manage/#{b64(row.election)}"
        for user in dict.fromkeys([row.organiser, *ids_in(row.organisers or b""), *observers]):
            if address := await address_of(connection, self._private, user):
                self._outbox.post(address, kind, draft.language, head=head, unsent=None, **values)
