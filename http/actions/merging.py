"""Merges the weight classes that no question tells apart, as the first step of an opening."""

from ...projections import franchises, queries
from ...voting import commands as c
from ...voting.definitions.draft import ElectionDraft
from ...voting.election.merging import MAX_MERGED
from ...voting.merging import merges
from ..plumbing.problems import Refused
from ..services import Services


async def merge_classes(services: Services, row: queries.ElectionRow, user: bytes, draft: ElectionDraft) -> None:
    """It also undoes an earlier opening's merges that no longer hold. Raises Refused(DraftChanged), Unavailable."""
    async with services.reading() as connection:
        moves = merges(draft, await franchises.listed(connection, row.election))
        voters = await franchises.misplaced(connection, row.election, moves)
    for start in range(0, len(voters), MAX_MERGED):
        part = voters[start : start + MAX_MERGED]
        try:
            await services.record(c.MergeClasses(row.election, user, row.draft_changes, list(moves.items()), part))
        except Refused as refused:
            if refused.refusal != "UpgradeNeeded":
                raise
            return  # During an upgrade, it opens as it did before.
