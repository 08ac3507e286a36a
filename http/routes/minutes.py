"""/api/elections/{id}/minutes and /api/meetings/{id}/minutes: the minutes as a document, and their facts."""

import asyncio
from typing import Annotated, Literal

import msgspec
from falcon.asgi import Request
from msgspec import UNSET, UnsetType

from ...reports.document import MinutesDocument
from ...voting.remarks import Remarks
from ..actions.remarks import write_remarks
from ..minutes.record import read_record
from ..minutes.writing import write_minutes
from ..plumbing.describe import ELECTION, MEETING, route
from ..plumbing.parse import Input, doc
from ..services import Routes
from ..views.minutes import MinutesView, RemarksView, minutes_view, remarks_view


class RemarksBody(Input, frozen=True):
    remarks: Remarks
    version: Annotated[
        int, msgspec.Meta(ge=0, lt=2**53), doc("That of the remarks as read. Refused if they have changed.")
    ]


class Minutes(Routes):
    @route(f"GET {MEETING}/minutes", "guest", "NotOnRoll", etag=True)
    async def meeting_minutes(self, req: Request, user: bytes, election: bytes) -> MinutesView:
        """A meeting with the result of each vote, and who was entitled to it."""
        return await minutes_view(self._services, req, user, election)

    @route(f"GET {ELECTION}/minutes", "guest", "NotOnRoll NotOpen", etag=True)
    async def minutes_document(
        self,
        req: Request,
        user: bytes,
        election: bytes,
        language: Annotated[
            Literal["en", "de", "fr"], doc("That of the wording. The organiser's texts stay as written.")
        ] = "en",
        attendance: Annotated[
            bool | UnsetType, doc("Whether to list who was at a meeting. By default, if they are at most 100.")
        ] = UNSET,
    ) -> MinutesDocument:
        """The minutes of an election or a meeting, worded and ready to be laid out.

        Only the committee gets names, notes and remarks.
        """
        record = await read_record(self._services, req, user, election)
        return await asyncio.to_thread(write_minutes, record, language, None if attendance is UNSET else attendance)

    @route(f"GET {ELECTION}/remarks", "organiser", etag=True)
    async def remarks(self, user: bytes, election: bytes) -> RemarksView:
        """What the committee added to the minutes of an election or a meeting."""
        return await remarks_view(self._services, user, election)

    @route(
        f"PUT {ELECTION}/remarks",
        "organiser",
        "BadDefinition DraftChanged",
        long_body=True,
        example={"remarks": {"text": "Nobody objected to the result."}, "version": 0},
    )
    async def write_remarks(self, user: bytes, election: bytes, body: RemarksBody) -> RemarksView:
        """Replace the remarks and signatories of the minutes. They stay private, and change no result."""
        await write_remarks(self._services, user, election, body.remarks, body.version)
        return await remarks_view(self._services, user, election)
