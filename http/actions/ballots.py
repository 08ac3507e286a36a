"""The ballot with which a draft opens."""

import asyncio
import secrets

from ...ledger.format.entry import SALT_BYTES
from ...projections import queries
from ...projections.ballot_sources import read_sources
from ...projections.decisions import decided
from ...projections.rows import Connection
from ...voting.contests.checks import require_confirmed, require_no_office_holder
from ...voting.contests.sources import BallotSources
from ...voting.definitions.draft import ElectionDraft, decode_draft, encode_ballot, encode_draft
from ...voting.life_cycle import DRAFT, TALLIED
from ...voting.seating.decision import Decision
from ..services import Services
from .amending import as_the_leader_would


async def opening_document(services: Services, row: queries.ElectionRow, draft: ElectionDraft) -> tuple[bytes, bytes]:
    """The document and the salt with which this election opens, if that is its `draft`. Raises Refused."""
    if row.status is DRAFT and (draft.takes_nominations or draft.across_meeting):
        sources = await services.ask(read_sources, services.private, row)
        with as_the_leader_would():
            require_confirmed(sources, row.election)
            if draft.across_meeting and not draft.first_round:  # The leader checks who may stand in a further round.
                require_no_office_holder(sources, draft, await services.ask(_counted_offices, sources))
    document, salt = (await services.ask(services.documents, [row]))[row.election]
    written = decode_draft(document)
    if row.status is not DRAFT or not (draft.contests or draft != written):
        return document, salt
    if draft.contests or written.derived_from:
        document = await asyncio.to_thread(encode_ballot, draft, written.derived_from or row.draft_at or 0)
    else:
        document = await asyncio.to_thread(encode_draft, draft)
    return document, secrets.token_bytes(SALT_BYTES)


async def _counted_offices(connection: Connection, sources: BallotSources) -> list[tuple[str, Decision]]:
    """What a meeting's votes have decided under "one office each", with the text of each question."""
    ballots = {vote: own.fixed for vote, own in sources.drafts.items() if own.fixed and own.status is TALLIED}
    votes = [vote for vote, ballot in ballots.items() if ballot.across_meeting]
    if not votes:
        return []
    family = await decided(connection, votes[-1])
    return [
        (question.text, standing.decision)
        for own in family.rounds
        if (vote := own.row.election) in votes and not own.row.annulled_at
        for question, standing in zip(ballots[vote].questions, family.questions(vote), strict=False)
    ]
