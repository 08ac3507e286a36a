"""The ballot with which a draft opens."""

import asyncio
import secrets

from ...ledger.format.entry import SALT_BYTES
from ...projections.db.rows import Connection
from ...projections.elections import queries
from ...projections.results.ballot_sources import read_sources
from ...projections.results.decisions import decided
from ...voting.contests.ballot import check_people_at_opening
from ...voting.contests.checks import require_confirmed
from ...voting.contests.offices import require_no_office_holder, require_sole_offices
from ...voting.contests.sources import BallotSources, on_ballot
from ...voting.counting.seat_rules import is_about_things
from ...voting.definitions.draft import ElectionDraft, decode_draft, encode_ballot, encode_draft, without_half_rule
from ...voting.definitions.exact_half import HALF_SUFFICES_SINCE
from ...voting.leading_rounds import Family
from ...voting.life_cycle import DRAFT, TALLIED
from ...voting.seating.decision import Decision
from ..services import Services
from .amending import as_the_leader_would


async def opening_document(services: Services, row: queries.ElectionRow, draft: ElectionDraft) -> tuple[bytes, bytes]:
    """The document and the salt with which this election opens, if that is its `draft`. Raises Refused."""
    has_offices = bool(draft.one_office and draft.contests and draft.questions)
    if row.status is DRAFT and (draft.takes_nominations or draft.across_meeting or has_offices):
        sources = await services.ask(read_sources, services.private, row)
        with as_the_leader_would():
            require_confirmed(sources, row.election)
            if draft.across_meeting and not draft.first_round:  # The leader checks who may stand in a further round.
                require_no_office_holder(sources, draft, await services.ask(_counted_offices, sources))
                require_sole_offices(sources, row.election)
        if has_offices:
            check_people_at_opening(sources.ballot(row.election).candidacies)
    draft = await _as_all_nodes_can_count(services, draft)
    document, salt = (await services.ask(services.documents, [row]))[row.election]
    written = decode_draft(document)
    if row.status is not DRAFT or not (draft.contests or draft != written):
        return document, salt
    if draft.contests or written.derived_from or draft.questions != written.questions:
        document = await asyncio.to_thread(encode_ballot, draft, written.derived_from or row.draft_at or 0)
    else:
        document = await asyncio.to_thread(encode_draft, draft)
    return document, secrets.token_bytes(SALT_BYTES)


async def _as_all_nodes_can_count(services: Services, draft: ElectionDraft) -> ElectionDraft:
    """While some node runs version 0.5, a motion opens under its rules. A code file signs only what was shown."""
    earlier = without_half_rule(draft)
    if earlier == draft or draft.way:
        return draft
    status = await services.deps.ledger.status()
    return earlier if status["cluster_version"] < HALF_SUFFICES_SINCE else draft


async def _counted_offices(connection: Connection, sources: BallotSources) -> list[tuple[str, Decision]]:
    """What a meeting's votes have decided, even before it had "one office each", with the text of each question."""
    family = Family()
    offices = []
    for vote, stored in sources.drafts.items():
        if stored.status is TALLIED and stored.can_elect and stored.fixed and on_ballot(stored.fixed):
            family = family if family.questions(vote) else await decided(connection, vote)
            standings = zip(stored.fixed.questions, family.questions(vote), strict=False)
            offices += [(question.text, own.decision) for question, own in standings if not is_about_things(question)]
    return offices
