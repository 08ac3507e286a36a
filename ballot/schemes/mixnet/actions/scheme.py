"""The mix-net's part in common requests."""

from ....http.actions.scheme import AwaitedTrustees, SchemeActions
from ....http.services import Services
from ....projections.db.rows import Connection
from ....projections.elections import queries
from ....projections.elections.queries import ElectionRow
from ....projections.elections.trustees import TrusteeRow
from ....voting.drafts.draft import ElectionDraft
from ..projections.calls import LETTERS
from ..projections.progress import progress_of, scope_for
from .opening import prepare_mixnet_keys, usable_key
from .trustees import report_lost_mix_key


class MixnetActions(SchemeActions):
    trust_messages = ("e.mixnet", "e.mixnet.{way}")
    prepare_keys = staticmethod(prepare_mixnet_keys)

    async def check_trustees(self, services: Services, election: bytes, draft: ElectionDraft) -> None:
        await usable_key(services, election, draft)

    async def uses_earlier_key(self, services: Services, copy: bytes, draft: ElectionDraft) -> bool:
        return await services.ask(_uses_earlier_key, copy, draft)

    async def awaited_trustees(
        self, services: Services, row: ElectionRow, draft: ElectionDraft
    ) -> AwaitedTrustees | None:
        progress = await services.ask(progress_of, row, draft)
        if not progress.waiting_for:
            return None
        return AwaitedTrustees(progress.waiting_for, LETTERS[progress.stage], progress.stage)

    async def report_lost_key(self, services: Services, command: bytes, user: bytes, trustee: TrusteeRow) -> bool:
        return await report_lost_mix_key(services, command, user, trustee.election)


SCHEME = MixnetActions()


async def _uses_earlier_key(connection: Connection, election: bytes, draft: ElectionDraft) -> bool:
    """The trustees of a second round have made their key already."""
    row = await queries.election(connection, election)
    return row is not None and await scope_for(connection, row, draft) != election
