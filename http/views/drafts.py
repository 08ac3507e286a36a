"""The answer to a request that creates or changes a draft."""

from collections.abc import Collection

from msgspec import UNSET, UnsetType
from msgspec.structs import replace

from ...voting.contests.candidate_ids import places_in_rules
from ...voting.contests.id_warnings import id_warnings
from ...voting.drafts.calling import VoteBody
from ...voting.drafts.draft import Audience
from ...voting.drafts.nominee_lines import nominee_warnings
from ...voting.drafts.questions.as_contests import contests_of
from ...voting.drafts.requests import DraftBody, DraftChange
from ..services import Services
from ..signin.permissions import own_election
from .contests import contest_list
from .elections import ElectionView, election_view

DraftRequest = DraftBody | DraftChange | VoteBody


def _has_places(body: DraftRequest) -> bool:
    return any(map(places_in_rules, body.contests or ()))


async def known_contests(services: Services, election: bytes, user: bytes, body: DraftChange) -> set[str]:
    """Reads the ids of the contests to which the `body` will be applied, if its warnings depend on them."""
    if not _has_places(body):
        return set()
    draft = await services.ask(services.draft, await services.ask(own_election, election, user))
    return {ids.contest for ids in draft.question_ids or ()} | {contest.id for contest in contests_of(draft)}


async def draft_view(
    services: Services, election: bytes, user: bytes, body: DraftRequest, known_ids: Collection[str] = ()
) -> ElectionView:
    """Returns the election, with warnings about how the `body` was read."""
    return await with_warnings(services, await election_view(services, election, user), user, body, known_ids)


async def with_warnings(
    services: Services, view: ElectionView, user: bytes, body: DraftRequest, known_ids: Collection[str] = ()
) -> ElectionView:
    """Adds the warnings. A contest of the `body` is new unless it has one of the `known_ids`."""
    warnings = list(nominee_warnings(view.questions, view.nominees))
    if _has_places(body):
        contests = view.contests or (await contest_list(services, user, bytes(view.id))).contests
        warnings += id_warnings(body.contests or (), contests, known_ids)
    if not isinstance(body, VoteBody):
        warnings += audience_warnings(view, body.audience)
    return replace(view, warnings=warnings)


def audience_warnings(view: ElectionView, requested: Audience | UnsetType) -> list[str]:
    """Says how to get the audience that a draft's request named in vain."""
    if requested in (UNSET, view.audience):
        return []
    return [
        f"its audience is `{view.audience}`, not `{requested}`: change that in the console, with "
        "`ballot organiser publish`, or with `PUT /api/elections/{id}/audience`"
    ]
