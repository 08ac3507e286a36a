"""Replaces a member of a running meeting with a substitute."""

from falcon.asgi import Request
from msgspec.structs import replace

from ...lists.members import RollMember
from ...projections.meetings import meetings
from ...projections.roll import rolls
from ...voting.definitions.moment import from_time
from ...voting.meetings.agenda import Agenda, Substitution
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import meeting_row, own_meeting
from ..views.results import time_of_entry
from .agenda import change_agenda
from .attending import mark_member
from .roll_editing import RowChange, roll_editor


async def seat_substitute(
    services: Services, req: Request, user: bytes, election: bytes, member: bytes, substitute: RollMember
) -> bytes:
    """Returns the substitute's id. Sent again, it goes on where it stopped. Raises Refused."""
    await services.ask(own_meeting, election, user)
    meeting = await services.ask(meeting_row, election)
    if meeting.state == "planned":
        raise Refused("MeetingNotBegun", "until the meeting begins, change its list of members instead")
    has_names = bool(substitute.number or substitute.name or substitute.email)
    editor = await roll_editor(services, req, user, election, has_names=has_names)
    version = await services.ask(rolls.version, election)
    if member not in await services.ask(meetings.on_roll, election) and not await editor.was_applied():
        raise Refused("UnknownVoter", "there is no such member on the list")
    await editor.apply([RowChange(member, None)], [substitute], version)
    if not (added := await services.ask(meetings.added_in_place_of, election, member)):
        raise Refused("RollChanged", "the list was changed meanwhile: look at it again")
    voter, index = added
    recorded = Substitution(member, voter, from_time(await services.ask(time_of_entry, index)))

    def change(agenda: Agenda, meeting: meetings.MeetingRow) -> Agenda:
        return replace(agenda, substitutions=tuple(dict.fromkeys((*agenda.substitutions, recorded))))

    await change_agenda(services, user, election, change)
    if not meeting.adjourned_us:
        await mark_member(services, user, election, voter, present=True)
    return voter
