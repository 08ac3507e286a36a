"""Calls a later sitting of a meeting."""

import secrets
from datetime import datetime

from ...ledger.format.base64url import unb64
from ...projections.meetings.meetings import MeetingRow
from ...projections.results.open_business import open_business_of
from ...voting import commands as c
from ...voting.election.sittings import MOST_SITTINGS, SECOND_SITTING
from ...voting.meetings.presence import written_quorum
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import meeting_row, own_meeting
from .agenda import change_agenda
from .texts import tidy_line
from .times import given_time


async def call_sitting(
    services: Services,
    user: bytes,
    election: bytes,
    number: int,
    quorum: int | str | None,
    opens_at: datetime | None,
    place: str,
) -> None:
    """Records the sitting, and then its place. If that breaks off, the same request finishes it.

    Raises Refused, DefinitionError.
    """
    await services.ask(own_meeting, election, user)
    if not SECOND_SITTING <= number <= MOST_SITTINGS:
        raise Refused("UnknownSitting", f"later sittings have the numbers {SECOND_SITTING} to {MOST_SITTINGS}")
    place = tidy_line(place, "the place")
    opens_us = given_time(opens_at, "opens_at")
    command = c.CallSitting(secrets.token_bytes(16), election, user, number, written_quorum(quorum), opens_us)
    recorded = await services.record(command)
    await change_agenda(services, user, election, lambda agenda, _: agenda.with_place(number, place))
    if recorded.new:
        await note_finished_items(services, user, await services.ask(meeting_row, election))


async def note_finished_items(services: Services, user: bytes, meeting: MeetingRow) -> None:
    """Notes for the minutes which items were dealt with before the newest sitting."""
    previous = meeting.sittings[-1].number - 1
    business = await services.ask(open_business_of, services.private, meeting)
    open_items = {unb64(entry.item) for entry in business.entries}
    await change_agenda(services, user, meeting.election, lambda agenda, _: agenda.with_items_of(previous, open_items))
