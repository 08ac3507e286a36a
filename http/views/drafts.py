"""The answer to a request that creates or changes a draft."""

from msgspec import UNSET, UnsetType
from msgspec.structs import replace

from ...voting.drafts.calling import VoteBody
from ...voting.drafts.draft import Audience
from ...voting.drafts.nominee_lines import nominee_warnings
from ...voting.drafts.requests import DraftBody, DraftChange
from ..services import Services
from .elections import ElectionView, election_view

DraftRequest = DraftBody | DraftChange | VoteBody


async def draft_view(services: Services, election: bytes, user: bytes, body: DraftRequest) -> ElectionView:
    """Returns the election, with warnings about how the `body` was read."""
    return with_warnings(await election_view(services, election, user), body)


def with_warnings(view: ElectionView, body: DraftRequest) -> ElectionView:
    warnings = list(nominee_warnings(view.questions, view.nominees))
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
