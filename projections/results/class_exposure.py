"""Reads who stands out by weight or group: in an election, or in any secret vote that a meeting has yet to finish."""

from ...voting.class_exposure import ClassExposure, class_exposure, combined, exposure_on_list
from ...voting.drafts.draft import ElectionDraft
from ...voting.franchise import exposed
from ...voting.life_cycle import DRAFT, OPEN
from ..db.private import PrivateReader
from ..db.rows import Connection
from ..elections import queries
from ..elections.queries import ElectionRow
from ..roll import franchises
from .drafts import read_drafts


async def read_exposure(
    connection: Connection, private: PrivateReader, row: ElectionRow, draft: ElectionDraft
) -> ClassExposure | None:
    """Reads that of an election, an opened vote or a meeting's list. Until an opening, classes are as listed."""
    if row.eid:
        return class_exposure(draft, await franchises.on_roll(connection, row.election))
    members = await franchises.listed(connection, row.election)
    if len(members) < 2 or not exposed(members):
        return None
    if not row.is_meeting:
        return exposure_on_list(draft, members)
    votes = [vote for vote in await queries.votes_of(connection, row.election) if vote.status in (DRAFT, OPEN)]
    agenda = (await read_drafts(connection, private, votes)).values()
    return combined([exposure for vote in agenda if (exposure := exposure_on_list(vote, members, draft))])


async def exposed_voters(
    connection: Connection, private: PrivateReader, row: ElectionRow, draft: ElectionDraft
) -> set[bytes]:
    """Reads the ids of those who stand out."""
    exposure = await read_exposure(connection, private, row, draft)
    if exposure is None:
        return set()
    return set(await franchises.in_classes(connection, row.election, exposure.classes, as_listed=row.eid is None))
