"""How the API shows a meeting's agenda, its notes, and who may not vote on a motion."""

from collections.abc import Sequence
from typing import Annotated

import msgspec

from ...ledger.format.base64url import b64
from ...projections.db.rows import Connection
from ...projections.elections import queries
from ...projections.meetings.agenda import agenda_at, exclusions
from ...projections.meetings.lineage import read_lineage
from ...projections.meetings.meetings import MeetingRow, headcount_for
from ...projections.results.ballot_sources import read_sources
from ...projections.roll.electors import own_electors
from ...voting.definitions.question import Question
from ...voting.life_cycle import DRAFT
from ...voting.meetings.agenda import Agenda
from ...voting.meetings.presence import Presence, presence
from ...voting.vote_links import Lineage
from ..plumbing.parse import B64, doc
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import meeting_row, own_election, own_meeting
from .elections import ElectionView
from .members import MemberView, member_views


class ItemView(msgspec.Struct, frozen=True):
    """An item of the agenda. A vote has the `id` that it has among the meeting's `votes`."""

    id: B64
    title: str
    text: str
    is_vote: bool
    repeats: Annotated[B64 | None, doc("The annulled or cancelled vote that this one repeats.")] = None
    amends: Annotated[B64 | None, doc("The motion to which this one is an amendment.")] = None
    number: Annotated[
        int | None, doc("As in the invitation, which a repeat takes over. Null if it was added in the meeting.")
    ] = None
    inherits: Annotated[bool, doc("Whether this amendment inherits its motion's exclusions.")] = False


class AgendaView(msgspec.Struct, frozen=True):
    place: str
    chair: str
    minute_taker: str
    items: Annotated[list[ItemView], doc("With the votes, except those that were dropped without notes.")]
    debated: Annotated[B64 | None, doc("The item that is shown to the room.")]
    letters_printed: Annotated[bool, doc("Whether most members' letters were printed before the meeting.")] = False


class ElectedOfficers(msgspec.Struct, frozen=True):
    position: Annotated[str, doc("The name of the office or body.")]
    names: list[str]


class DebateEvent(msgspec.Struct, frozen=True):
    """The item that the chair shows to the room. Without one, `id` is null. Only a vote has `questions`."""

    id: B64 | None = None
    title: str = ""
    text: str = ""
    questions: list[Question] = []
    elected: Annotated[list[ElectedOfficers], doc("Those whom the chair has declared elected unopposed.")] = []
    motion: Annotated[str, doc("For an amendment, the title of its motion.")] = ""


class NotesView(msgspec.Struct, frozen=True):
    notes: Annotated[dict[str, str], doc("The notes for the minutes, by the id of their item or vote.")]


class ExclusionView(msgspec.Struct, frozen=True):
    """A member who may not take part in one vote."""

    vote: Annotated[B64, doc("The vote's id.")]
    member: MemberView
    reason: Annotated[str, doc("Empty once it is erased.")]
    inherited: Annotated[bool, doc("The vote is an amendment, and has this exclusion from its motion.")] = False


class ExclusionList(msgspec.Struct, frozen=True):
    exclusions: list[ExclusionView]


def agenda_view(
    agenda: Agenda, meeting: MeetingRow, votes: Sequence[ElectionView], invited: Sequence[bytes], lineage: Lineage
) -> AgendaView:
    noted = {item.id for item in agenda.items if item.notes}
    noted |= {vote.id for vote in votes if vote.unopposed or vote.vacancies}  # These were settled without opening.
    shown = {bytes(vote.id): vote for vote in votes if vote.eid or vote.status != "cancelled" or vote.id in noted}
    repeats = {vote: B64(earlier) for vote, earlier in lineage.repeats.items()}
    amends = {vote: B64(motion) for vote, motion in lineage.motions().items()}
    numbers = {item: number for number, item in enumerate(invited, 1)}

    def number_of(item: bytes) -> int | None:
        attempts = [item, *lineage.earlier_attempts(item)]
        return next((numbers[attempt] for attempt in reversed(attempts) if attempt in numbers), None)

    items = [
        ItemView(
            vote.id,
            vote.title,
            vote.description,
            True,
            repeats.get(item.id),
            amends.get(item.id),
            number_of(item.id),
            lineage.inherits(item.id),
        )
        if (vote := shown.get(item.id))
        else ItemView(B64(item.id), item.title, item.text, False, number=number_of(item.id))
        for item in agenda.with_votes(shown).items
        if item.id in shown or not item.is_vote
    ]
    debated = agenda.debate_after(meeting.vote or b"")
    current = next((item.id for item in items if debated and item.id == debated.id), None)
    return AgendaView(agenda.place, agenda.chair, agenda.minute_taker, items, current, bool(agenda.printed_at))


async def debate_event(services: Services, connection: Connection, meeting: MeetingRow) -> DebateEvent:
    item = (await agenda_at(connection, services.private, meeting.written_at)).debate_after(meeting.vote or b"")
    if item is None or meeting.is_over:
        return DebateEvent()
    if not item.is_vote:
        return DebateEvent(B64(item.id), item.title, item.text)
    vote = await queries.election(connection, item.id)
    if vote is None or vote.status is not DRAFT:
        return DebateEvent()
    draft = await services.draft(connection, vote)
    elected = await _declared_officers(services, connection, vote) if vote.declared_us else []
    if vote.declared_us and not elected:  # All of them have declined, which does not reopen the debate.
        return DebateEvent()
    motion = await motion_title(services, connection, await read_lineage(connection, meeting.election), item.id)
    return DebateEvent(B64(item.id), draft.title, draft.description, draft.questions, elected, motion)


async def motion_title(services: Services, connection: Connection, lineage: Lineage, vote: bytes) -> str:
    """Returns the title of the motion that this vote amends, or an empty text."""
    motion = lineage.motion_of(vote)
    row = await queries.election(connection, motion) if motion else None
    return (await services.draft(connection, row)).title if row else ""


async def _declared_officers(
    services: Services, connection: Connection, vote: queries.ElectionRow
) -> list[ElectedOfficers]:
    positions = (await read_sources(connection, services.private, vote)).unopposed(vote.election)
    return [ElectedOfficers(position.position, position.names) for position in positions if position.names]


async def notes_view(services: Services, user: bytes, election: bytes) -> NotesView:
    async with services.reading() as connection:
        await own_meeting(connection, election, user)
        agenda = await agenda_at(connection, services.private, (await meeting_row(connection, election)).written_at)
    return NotesView({b64(item.id): item.notes for item in agenda.items if item.notes})


async def exclusion_list(services: Services, user: bytes, election: bytes, *, only_own: bool) -> ExclusionList:
    """Ids are public, so only the committee learns whose they are."""
    async with services.reading() as connection:
        await (meeting_row(connection, election) if only_own else own_meeting(connection, election, user))
        found = await exclusions(connection, services.private, election)
        if only_own:
            own = {elector.voter for elector in await own_electors(connection, election, user)}
            found = [exclusion for exclusion in found if exclusion.voter in own]
        members = await member_views(services, connection, election, {exclusion.voter for exclusion in found})
    return ExclusionList(
        [ExclusionView(B64(vote), members[voter], reason, is_inherited) for vote, voter, reason, is_inherited in found]
    )


async def presence_for(connection: Connection, user: bytes, election: bytes) -> Presence:
    """Raises Refused."""
    vote = await own_election(connection, election, user)
    if vote.meeting is None or vote.is_meeting:
        raise Refused("UnknownMeeting", "this is no vote of a meeting")
    meeting = await meeting_row(connection, vote.meeting)
    entitled, members = await headcount_for(connection, vote.meeting, election)
    quorum = meeting.quorum_at(vote.opened_at) if vote.opened_at else meeting.quorum_in_force
    return presence(entitled, members, quorum, meeting.quorum_by)
