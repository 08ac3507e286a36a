"""What would keep a meeting's votes from being opened, so that the chair can mend it before the room waits."""

from typing import Annotated

import msgspec

from ...ledger.causes import CauseValues
from ...projections.elections import corrections, queries
from ...projections.meetings import meetings
from ...projections.roll import franchises
from ...voting.definitions.draft import ElectionDraft
from ...voting.definitions.question import DefinitionError
from ...voting.election.roll_call import drops_weights
from ...voting.franchise import unweighted
from ...voting.life_cycle import DRAFT
from ..plumbing.parse import B64, doc
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import own_meeting
from .amending import encoded
from .ballots import opening_document
from .meeting_sync import in_meeting
from .opening import check_opening
from .roll_call import require_callable
from .scheme import actions_of


class Obstacle(msgspec.Struct, frozen=True, omit_defaults=True):
    """`detail`, `cause`, `values` and `field` are as in a problem document."""

    vote: B64
    refusal: Annotated[str, doc("The name under which the opening would be refused.")]
    detail: str
    cause: str = ""
    values: CauseValues = {}
    field: str = ""


class ObstacleList(msgspec.Struct, frozen=True):
    obstacles: list[Obstacle]


async def list_obstacles(services: Services, user: bytes, meeting: bytes) -> ObstacleList:
    listed = await services.ask(own_meeting, meeting, user)
    settings, found = await services.ask(services.draft, listed), []
    for vote in await services.ask(queries.votes_of, meeting):
        if vote.status is not DRAFT:
            continue
        try:
            await _rehearse(services, listed, vote, in_meeting(settings, await services.ask(services.draft, vote)))
        except Refused as refused:
            found.append(Obstacle(B64(vote.election), refused.refusal, refused.detail, **refused.grounds))
        except DefinitionError as error:
            found.append(Obstacle(B64(vote.election), "BadDefinition", str(error), **error.grounds))
    return ObstacleList(found)


async def _rehearse(
    services: Services, listed: queries.ElectionRow, vote: queries.ElectionRow, draft: ElectionDraft
) -> None:
    """Makes the opening's checks as if all members were present. It records nothing."""
    await opening_document(services, vote, draft)
    if draft.needs_no_vote:
        return  # No vote is needed.
    async with services.reading() as connection:
        members = await franchises.on_roll(connection, listed.election)
        keyed = await meetings.members_with_code(connection, listed.election)
        await require_callable(connection, listed, await meetings.excluded(connection, vote.election))
    if not members:
        raise Refused("RollEmpty", "the meeting has no members")
    annulment = await services.ask(corrections.annulment, bytes.fromhex(draft.first_round or ""))
    if annulment is not None:
        raise Refused("BadDefinition", "the first round was annulled")
    await encoded(draft)
    await check_opening(services, vote, draft, unweighted(members) if drops_weights(draft) else members, keyed)
    await actions_of(draft.scheme).check_trustees(services, vote.election, draft)
