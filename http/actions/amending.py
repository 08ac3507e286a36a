"""Changes a draft without undoing what somebody else saved meanwhile.

A draft is recorded whole, so every change is made from one version, and the leader takes it only for that version.
"""

import asyncio
import secrets
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from typing import Annotated

import msgspec

from ...ledger.client import Answer
from ...ledger.format.entry import parse, private_digest
from ...lists.photo import check_photos
from ...projections.elections import queries
from ...voting.candidacies.sources import BallotSources
from ...voting.drafts.documents import encode_draft
from ...voting.drafts.draft import ElectionDraft, without_half_rule
from ...voting.election.book import Denied
from ...voting.election.drafts import AmendElection, DraftElection
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import known_election

ATTEMPTS = 30
"""Of changes that are sent at the same moment, one gets through in each round."""


async def on_newest_draft[T](services: Services, attempt: Callable[[], Awaitable[T]]) -> T:
    """Repeats `attempt`, which reads a draft and records its change, until no other change comes in between."""
    for _ in range(ATTEMPTS - 1):
        try:
            return await attempt()
        except Refused as refused:
            if refused.refusal != "DraftChanged":
                raise
        await services.position.ask_majority()
    return await attempt()


async def under_current_draft[T](
    services: Services, row: queries.ElectionRow, attempt: Callable[[queries.ElectionRow], Awaitable[T]]
) -> T:
    """For a request that depends on a sealed draft. `attempt` holds it against the draft of the row that it gets, and
    names that version to the leader. It is repeated with the newest row if the draft has changed.
    """
    try:
        return await attempt(row)
    except Refused as refused:
        if refused.refusal != "DraftChanged":
            raise

    async def again() -> T:
        return await attempt(await services.ask(known_election, row.election))

    return await on_newest_draft(services, again)


async def at_least_version(services: Services, row: queries.ElectionRow, version: int) -> queries.ElectionRow:
    """The election once this node has that version of its draft. Raises Refused(DraftChanged) if there is none."""
    if row.draft_changes < version:
        await services.position.ask_majority()
        newest = await services.ask(queries.election, row.election)
        row = newest or row
    if row.draft_changes < version:
        raise Refused("DraftChanged", f"the draft has no version {version}: read it again")
    return row


Version = Annotated[int, msgspec.Meta(ge=0, lt=2**53)]


async def encoded(draft: ElectionDraft, *, unfinished: bool = False, is_entered: bool = True) -> bytes:
    """As `encode_draft`, if its photos can be shown. Raises DefinitionError."""
    document = await asyncio.to_thread(
        encode_draft, without_half_rule(draft), unfinished=unfinished, is_entered=is_entered
    )
    await asyncio.to_thread(check_photos, draft.questions)
    return document


async def amendment_of(sources: BallotSources, election: bytes, user: bytes, draft: ElectionDraft) -> AmendElection:
    """Replaces the version of this election's draft that the `sources` have."""
    return AmendElection(
        command=secrets.token_bytes(16),
        election=election,
        organiser=user,
        draft=await encoded(draft, unfinished=True, is_entered=False),
        version=sources.drafts[election].version,
    )


async def record_new_draft(services: Services, election: bytes, user: bytes, draft: bytes) -> None:
    """Records the draft, unless this request has done so before."""
    await refuse_other_draft(services, await services.record(DraftElection(election, user, draft)), draft)


async def refuse_other_draft(services: Services, recorded: Answer, draft: bytes) -> None:
    """Refuses an Idempotency-Key that came before with another draft: its sender would think that this one counts.

    The same request passes, although its draft may differ by now in what the server adds.
    """
    if recorded.new or await services.matches_key():
        return
    entry = parse(recorded.header, recorded.public)
    if entry.fields.get("draft") != draft and entry.private_digest != private_digest(draft, recorded.salt):
        raise Refused("IdempotencyKeyReused", "this Idempotency-Key was used for another draft")


@contextmanager
def as_the_leader_would() -> Iterator[None]:
    """Refuses the request if a check of the rule book fails."""
    try:
        yield
    except Denied as denied:
        raise Refused(denied.refusal.name, denied.refusal.detail, **denied.refusal.grounds) from denied
