"""Tidying up after an election or a meeting: the archive, and erasing the voters' details."""

import secrets
from typing import Annotated

from ...projections.elections.related import related_to
from ...voting.election.archiving import Archive
from ...voting.life_cycle import FINISHED
from ..actions.amending import Version
from ..actions.erasing import erase_voters
from ..actions.unopposed import conclude
from ..plumbing.describe import ELECTION, route
from ..plumbing.parse import Input, doc
from ..services import Routes
from ..views.elections import ElectionView, election_view
from ..views.erasure import DeletedDrafts, VotersErasurePreview, deleted_drafts, voters_erasure_preview


class ConcludeBody(Input, frozen=True):
    version: Annotated[Version | None, doc("That of the draft whose result was read. Refused if it has changed.")] = (
        None
    )


class Tidying(Routes):
    @route(
        f"POST {ELECTION}/conclude",
        "organiser",
        "NotCounted NotADraft NominationsPending InAMeeting BadDefinition DraftChanged",
        example={},
    )
    async def conclude(self, user: bytes, election: bytes, body: ConcludeBody) -> ElectionView:
        """End an election in which every position is unopposed or vacant.

        Its result is final from then on, apart from rulings. It can be archived, and its members can be erased. Since
        no vote was held, its status becomes `cancelled`, and `concluded` is true.
        """
        await conclude(self._services, user, election, body.version)
        return await election_view(self._services, election, user)

    @route(f"PUT {ELECTION}/archive", "organiser", "NotOver InAMeeting")
    async def archive(self, user: bytes, election: bytes) -> None:
        """Take a finished or cancelled election, or a meeting, off the lists.

        Its finished rounds and a meeting's votes follow. Links still work, and the log keeps everything.
        """
        await self._set_archived(user, election, archived=True)

    @route(f"DELETE {ELECTION}/archive", "organiser", "InAMeeting")
    async def unarchive(self, user: bytes, election: bytes) -> None:
        """Put an archived election or meeting back on the lists."""
        await self._set_archived(user, election, archived=False)

    async def _set_archived(self, user: bytes, election: bytes, *, archived: bool) -> None:
        await self._record(Archive(secrets.token_bytes(16), election, user, archived))
        for row in (await self._ask(related_to, election)).elections:
            if row.election != election and not row.meeting and row.status in FINISHED and row.is_organised_by(user):
                await self._record(Archive(secrets.token_bytes(16), row.election, user, archived))

    @route("GET /api/deleted-drafts", "organiser")
    async def deleted_drafts(self, user: bytes) -> DeletedDrafts:
        """The user's own deleted drafts and meetings that still hold voters' details, newest first."""
        return await deleted_drafts(self._services, user)

    @route(f"GET {ELECTION}/erasure", "organiser")
    async def preview_voters_erasure(self, user: bytes, election: bytes) -> VotersErasurePreview:
        """What erasing the voters' details would do, and whether it is possible now."""
        return await voters_erasure_preview(self._services, user, election)

    @route(
        f"POST {ELECTION}/erasure",
        "organiser",
        "NotOwner NotOver InAMeeting RoundRunning RoundDue CountTooRecent RecordsKept",
    )
    async def erase_voters(self, user: bytes, election: bytes) -> VotersErasurePreview:
        """Erase the voters' details from a finished election and its rounds, or from a meeting.

        Only its own organiser can, 14 days after the last count at the earliest. The committee gets a mail. Accounts,
        other elections and the public log stay as they are.
        """
        await erase_voters(self._services, user, election)
        return await voters_erasure_preview(self._services, user, election)
