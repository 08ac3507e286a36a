"""Records the ballot scheme that follows from a draft's trustees. `voting/drafts/trustee_scheme.py` has the rules."""

import secrets
from collections.abc import Callable
from functools import partial

from msgspec import UNSET
from msgspec.structs import replace

from ...projections.elections import trustees
from ...projections.elections.queries import ElectionRow
from ...voting import commands as c
from ...voting.definitions.question import DefinitionError
from ...voting.drafts.draft import ElectionDraft
from ...voting.drafts.requests import DraftChange
from ...voting.drafts.trustee_scheme import with_first_trustee, without_trustees
from ...voting.life_cycle import DRAFT
from ...voting.scheme import TRUSTEE_SCHEME, is_named_vote
from ..plumbing.idempotency import without_key
from ..services import Services
from ..signin.permissions import own_election
from .amending import encoded, on_newest_draft
from .earlier_versions import erase_earlier_drafts


async def prepare_for_trustee(services: Services, user: bytes, row: ElectionRow) -> None:
    """Switches a draft without trustees to the mix-net. Raises DefinitionError if that cannot serve its ballot."""
    try:
        await _change_if_no_trustees(services, user, row, partial(with_first_trustee, is_meeting=row.is_meeting))
    except DefinitionError as error:
        detail = (
            f"{error}. Change that, so that trustees can shuffle the ballots. Or choose the scheme blind, under which "
            "they only lock the ballots until the close"
        )
        raise DefinitionError(detail, **error.grounds | {"field": "/scheme"}) from error


async def follow_withdrawal(services: Services, user: bytes, row: ElectionRow) -> None:
    """Takes the mix-net away with the last trustee."""
    await _change_if_no_trustees(services, user, row, without_trustees)


async def _change_if_no_trustees(
    services: Services, user: bytes, row: ElectionRow, change: Callable[[ElectionDraft], ElectionDraft]
) -> None:
    async def attempt() -> None:
        newest = await services.ask(own_election, row.election, user)
        if newest.status is not DRAFT or await _has_trustees(services, row):
            return
        before = await services.ask(services.draft, newest)
        if (after := change(before)) != before:
            document = await encoded(after, unfinished=True)
            command = secrets.token_bytes(16)
            await services.record(c.AmendElection(command, row.election, user, document, newest.draft_changes))
            await erase_earlier_drafts(services, row.election)

    if not _is_meeting_vote(row):
        with without_key():
            await on_newest_draft(services, attempt)


async def with_scheme_for_trustees[Change: DraftChange](
    services: Services, row: ElectionRow, draft: ElectionDraft, change: Change
) -> Change:
    """Completes a change that leaves the scheme to the server. A secret vote that has trustees keeps its scheme."""
    ends_naming = is_named_vote(draft.scheme) and not row.is_meeting
    is_left_to_server = change.scheme is None or (ends_naming and change.scheme is UNSET and change.named is False)
    if not is_left_to_server or _is_meeting_vote(row) or not await _has_trustees(services, row):
        return change
    return replace(change, scheme=TRUSTEE_SCHEME if ends_naming else UNSET)


def _is_meeting_vote(row: ElectionRow) -> bool:
    return row.meeting is not None and not row.is_meeting


async def _has_trustees(services: Services, row: ElectionRow) -> bool:
    return any(trustee.node is None for trustee in (await services.ask(trustees.of, [row.election]))[row.election])
