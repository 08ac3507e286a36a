"""The ballot with which a draft opens."""

import asyncio
import secrets
from collections.abc import Mapping, Sequence

from msgspec.structs import replace

from ...ledger.format.entry import SALT_BYTES
from ...projections.db.rows import Connection
from ...projections.elections import queries
from ...projections.results.ballot_sources import read_sources, with_ballot_as_worded
from ...projections.results.decisions import decided
from ...voting.candidacies.offices import counted_offices, counted_votes, require_no_office_holder, require_sole_offices
from ...voting.candidacies.sources import BallotSources
from ...voting.contests.ballot import check_people_at_opening
from ...voting.definitions.exact_half import HALF_SUFFICES_SINCE
from ...voting.drafts.documents import decode_draft, encode_ballot, encode_draft
from ...voting.drafts.draft import ElectionDraft, without_half_rule
from ...voting.drafts.nominee_lines import NOMINEE_LINES_SINCE, has_nominee_line
from ...voting.further_rounds.standing import ContestStanding
from ...voting.leader.checks import require_confirmed
from ...voting.leader.leading_rounds import Family
from ...voting.life_cycle import DRAFT
from ..services import Services
from .amending import as_the_leader_would

VoteStandings = Mapping[bytes, Sequence[ContestStanding]]


async def opening_document(services: Services, row: queries.ElectionRow, draft: ElectionDraft) -> tuple[bytes, bytes]:
    """The document and the salt with which this election opens, if that is its `draft`. Raises Refused."""
    if row.status is DRAFT and depends_on_sources(draft):
        sources = await services.ask(read_sources, services.private, row)
        standings = await services.ask(read_standings, sources) if draft.across_meeting else {}
        require_ballot_ready(sources, standings, row.election, draft)
    document, salt = (await services.ask(services.documents, [row]))[row.election]
    written = decode_draft(document)
    if await lines_await_upgrade(services, draft):
        wording = await services.ask(with_ballot_as_worded, services.private, row, written)
        draft = replace(draft, questions=wording.questions)
    draft = await _as_all_nodes_can_count(services, draft)
    if row.status is not DRAFT or not (draft.contests or draft != written):
        return document, salt
    if draft.contests or written.derived_from or draft.questions != written.questions:
        document = await asyncio.to_thread(encode_ballot, draft, written.derived_from or row.draft_at or 0)
    else:
        document = await asyncio.to_thread(encode_draft, draft)
    return document, secrets.token_bytes(SALT_BYTES)


def depends_on_sources(draft: ElectionDraft) -> bool:
    """Tells whether nominations or "one office each" can keep this draft from opening."""
    return bool(draft.takes_nominations or draft.across_meeting or _has_offices(draft))


def _has_offices(draft: ElectionDraft) -> bool:
    return bool(draft.one_office and draft.contests and draft.questions)


async def read_standings(connection: Connection, sources: BallotSources) -> VoteStandings:
    """Reads what the counted elections of a meeting have decided."""
    family = Family()
    standings = {}
    for vote in counted_votes(sources):
        family = family if family.questions(vote) else await decided(connection, vote)
        standings[vote] = family.questions(vote)
    return standings


def require_ballot_ready(
    sources: BallotSources, standings: VoteStandings, election: bytes, draft: ElectionDraft
) -> None:
    """Raises Refused or DefinitionError if its nominations are unfinished, or somebody could get a second office."""
    with as_the_leader_would():
        require_confirmed(sources, election)
        if draft.across_meeting:
            # A further round's own decision bars the officers whom it knows.
            unknown = {
                vote: standings[vote]
                for vote, ballot in counted_votes(sources).items()
                if not (draft.first_round and ballot.across_meeting)
            }
            require_no_office_holder(sources, draft, counted_offices(sources, unknown))
        if draft.across_meeting and not draft.first_round:
            require_sole_offices(sources, election)
    if _has_offices(draft):
        check_people_at_opening(sources.ballot(election).candidacies)


async def lines_await_upgrade(services: Services, draft: ElectionDraft) -> bool:
    """Tells whether the draft has a nominee's line, while some node as leader would take that for a change."""
    if not any(map(has_nominee_line, draft.questions, draft.nominees or ())):
        return False
    status = await services.deps.ledger.status()
    return status.cluster_version < NOMINEE_LINES_SINCE


async def _as_all_nodes_can_count(services: Services, draft: ElectionDraft) -> ElectionDraft:
    """While some node runs version 0.5, a motion opens under its rules. A code file signs only what was shown."""
    earlier = without_half_rule(draft)
    if earlier == draft or draft.way:
        return draft
    status = await services.deps.ledger.status()
    return earlier if status.cluster_version < HALF_SUFFICES_SINCE else draft
