"""Shows what the rules of a draft or of a correction will do. Nothing is recorded."""

import asyncio
from typing import Annotated

from falcon.asgi import Request
from msgspec import UNSET, UnsetType

from ...ledger.format.base64url import b64
from ...projections.db.private import PrivateReader
from ...projections.db.rows import Connection
from ...projections.elections import queries
from ...projections.results.ballot_sources import read_sources
from ...projections.results.nominee_lines import with_nominees_shown
from ...voting.contests.ballot import DraftCandidacy
from ...voting.contests.model import NO_NOMINATIONS, Contests
from ...voting.definitions.language import Language
from ...voting.drafts.draft import ElectionDraft
from ...voting.drafts.editing import amended, draft_of
from ...voting.drafts.nominee_lines import unnamed_nominees, with_nominee_lines
from ...voting.drafts.requests import DraftBody, DraftChange
from ...voting.drafts.review import Review, Votes, review_of
from ...voting.redrafting.copies import new_draft
from ..plumbing.parse import Input, doc
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import own_election
from .amending import encoded
from .originals import read_for_repeat


class ReviewBody(Input, frozen=True):
    """Changes that are not saved yet."""

    contests: Contests | UnsetType = UNSET
    one_office: Annotated[bool | UnsetType, doc("Nobody wins two of its questions.")] = UNSET


class UnsavedBallot(Input, frozen=True):
    """The contests of an election that is not drafted yet."""

    contests: Contests
    one_office: Annotated[bool, doc("Nobody wins two of its questions.")] = False
    language: Language = "en"


async def review_unsaved(req: Request, body: UnsavedBallot) -> Review:
    """Raises Refused, DefinitionError."""
    if not req.context.roles:
        raise Refused("RoleMissing", "this needs the role organiser, or a seat on a committee")
    fields = DraftBody("Review", contests=body.contests, one_office=body.one_office, language=body.language)
    draft = await asyncio.to_thread(draft_of, fields)
    await encoded(draft, unfinished=True)
    draft = with_nominee_lines(draft, unnamed_nominees(draft))
    return await asyncio.to_thread(review_of, "", draft, NO_NOMINATIONS, {}, {})


async def review_draft(services: Services, user: bytes, election: bytes, body: ReviewBody) -> Review:
    """Raises Refused, DefinitionError."""
    row = await services.ask(own_election, election, user)
    sources = await services.ask(read_sources, services.private, row)
    change = DraftChange(contests=body.contests, one_office=body.one_office)
    if row.eid:
        nominations = NO_NOMINATIONS
        draft = await asyncio.to_thread(new_draft, await read_for_repeat(services, row), "correction", change)
    else:
        nominations = sources.nominations(election)
        draft = await asyncio.to_thread(amended, sources.derived(election), change, nominations)
    await encoded(draft, unfinished=True)
    draft = await services.ask(with_nominees_shown, draft)
    other_votes = {b64(vote): sources.ballot(vote).candidacies for vote in sources.other_offices(election)}
    earlier_votes = await services.ask(_earlier_votes, services.private, draft) if draft.one_office else {}
    return await asyncio.to_thread(review_of, b64(election), draft, nominations, other_votes, earlier_votes)


async def _earlier_votes(connection: Connection, private: PrivateReader, draft: ElectionDraft) -> Votes:
    """Reads the rounds that this draft continues, and the votes of a meeting with which they share one office each."""
    votes: dict[str, list[DraftCandidacy]] = {}
    while draft.first_round and (row := await queries.election(connection, bytes.fromhex(draft.first_round))):
        sources = await read_sources(connection, private, row)
        for vote in (row.election, *sources.other_offices(row.election)):
            votes[b64(vote)] = list(sources.ballot(vote).candidacies)
        draft = sources.drafts[row.election].draft
    return votes
