"""Finds the Yes/No questions of a draft that need their nominee's line. A further round depends on the earlier ones."""

from ...voting.contests.names import is_named_in
from ...voting.drafts.draft import ElectionDraft
from ...voting.drafts.nominee_lines import unnamed_nominees, with_nominee_lines
from ...voting.election.book import definition_of
from ...voting.leader.rounds import needs_nominee_line
from ..db.rows import Connection
from ..elections import queries
from .decisions import decided


async def with_nominees_shown(connection: Connection, draft: ElectionDraft) -> ElectionDraft:
    """Returns an unopened draft as it is shown and opened."""
    pairs = zip(draft.questions, draft.nominees or (), strict=False)
    if all(is_named_in(question.text, nominee) for question, nominee in pairs if nominee):
        return draft
    numbers = await _unnamed_in_round(connection, draft) if draft.first_round else unnamed_nominees(draft)
    return with_nominee_lines(draft, numbers)


async def _unnamed_in_round(connection: Connection, draft: ElectionDraft) -> list[int]:
    row = await queries.election(connection, bytes.fromhex(draft.first_round or ""))
    if not (row and row.definition):
        return []
    previous_round = definition_of(row.definition)
    standings = (await decided(connection, row.election)).questions(row.election)
    return [
        number
        for number, (question, continued) in enumerate(zip(draft.questions, draft.continues or (), strict=False))
        if continued is not None
        and continued < len(standings)
        and needs_nominee_line(question, standings[continued], previous_round)
    ]
