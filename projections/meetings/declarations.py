"""Without its binding quorum, a meeting elects nobody unopposed: neither by a declaration, nor by its end."""

from ...voting.candidacies.sources import BallotSources
from ...voting.life_cycle import DRAFT
from ...voting.meetings.presence import presence
from ..db.rows import Connection
from ..elections import queries
from . import meetings


async def inquorate_items(connection: Connection, sources: BallotSources) -> list[bytes]:
    """Lists the undeclared items with unopposed candidates for which too few are present now, counted as for a vote."""
    meeting = await meetings.meeting(connection, sources.host)
    if not (meeting and meeting.quorum_in_force and sources.drafts[sources.host].draft.needs_quorum):
        return []
    declared_items = {vote.election for vote in await queries.votes_of(connection, sources.host) if vote.declared_us}
    items = []
    for item in sources.drafts.keys() - declared_items - {sources.host}:
        if _elects_without_vote(sources, item):
            entitled, members = await meetings.headcount_for(connection, sources.host, item)
            if not presence(entitled, members, meeting.quorum_in_force, meeting.quorum_by).has_quorum:
                items.append(item)
    return items


def _elects_without_vote(sources: BallotSources, item: bytes) -> bool:
    if sources.drafts[item].status is not DRAFT or not sources.current(item).needs_no_vote:
        return False
    return any(position.names for position in sources.unopposed(item))
