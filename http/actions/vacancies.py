"""Keeps a chair from filling a seat in a second way once it has a by-election."""

from collections.abc import Collection

from ...projections.elections import corrections, queries
from ...projections.meetings.agenda import cancelled_before_end
from ...projections.meetings.lineage import read_lineage
from ..plumbing.problems import Refused
from ..services import Services


async def require_no_by_election(
    services: Services, vote: queries.ElectionRow, questions: Collection[int] | None = None
) -> None:
    """Raises Refused if one stands for any of these `questions`, or by default for any seat of the vote."""
    if not vote.meeting:
        return
    async with services.reading() as connection:
        if questions is None:
            draft = await services.draft(connection, vote)
            questions = range(len(draft.questions) + len(draft.unopposed or ()) + len(draft.vacancies or ()))
        lineage = await read_lineage(connection, vote.meeting)
        rounds = lineage.descendants(vote.election)
        ids = {later for earlier in rounds for number in questions for later in lineage.by_elections(earlier, number)}
        if ids:
            ids -= {
                *await corrections.annulled(connection, list(ids)),
                *await cancelled_before_end(connection, vote.meeting),
            }
    if ids:
        raise Refused(
            "BadAgenda", "its open seats have a by-election: drop or annul that first", cause="has_by_election"
        )
