"""How the API shows the motions that a member can answer for the holder of her proxy."""

from typing import Annotated, Literal

import msgspec

from ...projections.db.rows import Connection
from ...projections.elections import corrections, queries
from ...projections.meetings import meetings
from ...projections.meetings.directions import AgendaMotion, motions_in
from ...projections.meetings.named_holder import current_naming
from ...projections.roll import proxies
from ...projections.roll.electors import own_electors
from ...voting.definitions.attachment import Attachment
from ...voting.life_cycle import CANCELLED, OPEN
from ..plumbing.fields import QuestionNumber
from ..plumbing.parse import B64, doc
from ..services import Services
from ..signin.permissions import meeting_row, seen_election

MotionState = Literal["waiting", "open", "held"]


class MotionView(msgspec.Struct, frozen=True):
    """A motion, with the `title`, `description` and `attachments` of its vote."""

    id: Annotated[B64, doc("It stays the same through rewording, repeats and further rounds.")]
    vote: Annotated[B64, doc("The vote's id.")]
    question: QuestionNumber
    state: MotionState
    title: str
    description: str
    text: str
    full_text: Annotated[str, doc("The wording that is voted on, a paragraph a line.")]
    options: Annotated[list[str], doc("The words for the answers, beginning with yes and no.")]
    groups: Annotated[list[str], doc("Only voters of these groups may answer. None means all.")]
    attachments: list[Attachment]
    wording: Annotated[B64, doc("The hash of its words, which an answer names.")]
    excluded: Annotated[list[B64], doc("Who may not take part. A member sees only herself and her possible holders.")]


class MotionList(msgspec.Struct, frozen=True):
    """First those that were opened, in that order; then the agenda. Cancelled and annulled votes are left out."""

    motions: list[MotionView]


async def standing_motions(connection: Connection, services: Services, meeting: bytes) -> list[AgendaMotion]:
    """Lists the motions of the votes that are neither cancelled nor annulled."""
    votes = await queries.votes_of(connection, meeting)
    annulled = await corrections.annulled(connection, [vote.election for vote in votes])
    standing = [vote for vote in votes if vote.status is not CANCELLED and vote.election not in annulled]
    return list(motions_in(standing, await services.drafts(connection, votes)))


async def motion_list(services: Services, user: bytes, meeting: bytes) -> MotionList:
    """Raises Refused(UnknownMeeting, UnknownElection)."""
    async with services.reading() as connection:
        await meeting_row(connection, meeting)
        is_committee = (await seen_election(connection, meeting, user)).seat is not None
        motions = await standing_motions(connection, services, meeting)
        excluded = await meetings.excluded_by_vote(connection, meeting)
        if excluded and not is_committee:
            visible_ids = await _known_members(connection, services, meeting, user)
            excluded = {vote: members & visible_ids for vote, members in excluded.items()}
    return MotionList([_view(motion, excluded.get(motion.vote.election, set())) for motion in motions])


async def _known_members(connection: Connection, services: Services, meeting: bytes, user: bytes) -> set[bytes]:
    """Returns the login's own members, and the holders who have agreed to be known to them."""
    members = [elector.voter for elector in await own_electors(connection, meeting, user)]
    holders = {proxy.holder for proxy in await proxies.in_force(connection, meeting, members) if proxy.holder_agreed}
    naming = await current_naming(connection, services.private, meeting)
    return {*members, *holders, *([naming.holder] if naming and naming.is_agreed else [])}


def _view(motion: AgendaMotion, excluded: set[bytes]) -> MotionView:
    vote = motion.vote
    state: MotionState = "open" if vote.status is OPEN else "held" if vote.eid else "waiting"
    return MotionView(
        id=B64(motion.id),
        vote=B64(vote.election),
        question=motion.number,
        state=state,
        title=motion.draft.title,
        description=motion.draft.description,
        text=motion.question.text,
        full_text=motion.question.full_text,
        options=motion.question.options,
        groups=motion.question.groups,
        attachments=motion.draft.attachments or [],
        wording=B64(motion.wording),
        excluded=[B64(member) for member in sorted(excluded)],
    )
