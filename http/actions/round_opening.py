"""Makes the leader's checks of a further round beforehand, for a draft that is not being opened yet."""

import dataclasses

from msgspec import json
from msgspec.structs import replace

from ...projections.db.rows import Connection
from ...projections.results.decisions import rehearsed
from ...voting.drafts.draft import ElectionDraft
from ...voting.election.book import definition_of
from ...voting.leader.leading_rounds import DraftLinks, Family, PlannedRound, require_round_can_open
from ..signin.permissions import known_election
from .amending import as_the_leader_would

_FROM_DRAFT = ("questions", "one_office", "unopposed", "way", "organiser_key", "first_round", "needs_quorum")


async def require_round_could_open(connection: Connection, family: Family, draft: ElectionDraft) -> None:
    """Raises Refused unless this draft could open as the next round of the `family`."""
    follows = bytes.fromhex(draft.first_round or "")
    earlier = definition_of((await known_election(connection, follows)).definition or b"")
    first = definition_of((await known_election(connection, family.first_round(follows))).definition or b"")
    definition = replace(earlier, **{name: getattr(draft, name) for name in _FROM_DRAFT})
    fixed = DraftLinks.of(json.encode(draft)).rules() if draft.continues else None
    planned = PlannedRound(definition, fixed, has_vacancies=bool(draft.vacancies))
    family = dataclasses.replace(family, would_change=await rehearsed(connection, family.rounds, planned))
    with as_the_leader_would():
        require_round_can_open(family, planned, earlier, first)
