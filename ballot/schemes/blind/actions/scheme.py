"""The blind-signature scheme's part in common requests."""

from ....http.actions.scheme import AwaitedTrustees, SchemeActions
from ....http.plumbing.problems import Refused
from ....http.services import Services
from ....projections.elections.queries import ElectionRow
from ....projections.elections.trustees import TrusteeRow
from ....projections.elections.trustees import of as trustees_of
from ....voting.definitions.looks import check_looks
from ....voting.drafts.draft import ElectionDraft
from ....voting.life_cycle import PUBLISHED
from ..voting.lost_keys import LoseTrusteeKey
from .keepsakes import kept_under
from .opening import blind_trustees, prepare_blind_keys


class BlindActions(SchemeActions):
    names_missing_keys = True
    trust_messages = ("e.way.{way}",)
    prepare_keys = staticmethod(prepare_blind_keys)

    async def check_trustees(self, services: Services, election: bytes, draft: ElectionDraft) -> None:
        if invited := await blind_trustees(services, election):
            check_looks(draft.questions, [trustee.name for trustee in invited])
            if draft.k > len(invited):
                raise Refused("BadDefinition", f"{draft.k} trustees are needed, and {len(invited)} are invited")

    async def awaited_trustees(
        self, services: Services, row: ElectionRow, draft: ElectionDraft
    ) -> AwaitedTrustees | None:
        if row.status != PUBLISHED:
            return None
        trustees = (await services.ask(trustees_of, [row.election]))[row.election]
        return AwaitedTrustees({trustee.name for trustee in trustees if not trustee.released_at}, "release")

    async def report_lost_key(self, services: Services, command: bytes, user: bytes, trustee: TrusteeRow) -> bool:
        if not (trustee.user and trustee.n):
            return False
        lost = LoseTrusteeKey(command, trustee.election, trustee.user, trustee.n, trustee.number or 0)
        return (await services.record(lost)).new

    async def forget_user(self, services: Services, user: bytes) -> None:
        await services.deps.redis.delete(kept_under(user))


SCHEME = BlindActions()
