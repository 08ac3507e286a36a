"""A meeting's stream, reduced to what the projector shows.

Whoever has the projector's link reads it. So it has no entry of the log, no address, and no id of a member or account.
"""

from collections.abc import AsyncIterator, Iterable, Mapping
from datetime import datetime
from functools import lru_cache
from typing import Annotated, Any

import msgspec
from falcon.asgi import SSEvent
from msgspec.structs import replace

from ...projections.meetings.meetings import State
from ...reports.record import RulingView
from ...voting.definitions import document
from ...voting.drafts.settings import MailLanguage, SignInWay
from ...voting.election.book import definition_of
from ..plumbing.parse import B64, doc
from ..views.agenda import DebateEvent
from ..views.meetings import MeetingStatus
from .meeting_stream import CastEvent, OpeningEvent, PresenceEvent, TimeEvent, VoteEvent, Watch


class ScreenMeeting(msgspec.Struct, frozen=True):
    """What the projector shows of a meeting's status."""

    title: str
    state: State
    language: MailLanguage
    way: SignInWay
    opens_at: datetime | None
    adjourned_at: datetime | None
    resumes_at: datetime | None
    place: Annotated[str, doc("Where it resumes. Only for the link, and for its members, trustees and committee.")]


class ScreenOpening(msgspec.Struct, frozen=True):
    """What the projector shows of the newest vote's definition."""

    id: B64
    title: str
    description: str
    scheme: Annotated[str, doc("The name of its ballot scheme.")]
    questions: Annotated[list[dict[str, Any]], doc("As in the definition, without `about`.")]
    one_office: Annotated[bool, doc("Nobody can win two of its offices.")]
    excluded: Annotated[int, doc("How many members may not take part in it.")]


SCREEN_EVENTS: Mapping[str, type[msgspec.Struct]] = {
    "time": TimeEvent,
    "opening": ScreenOpening,
    "vote": VoteEvent,
    "turnout": CastEvent,
    "presence": PresenceEvent,
    "debate": DebateEvent,
    "meeting": ScreenMeeting,
}
"""In the order in which they are sent."""


async def screen_events(watch: Watch, *, shows_place: bool) -> AsyncIterator[SSEvent | None]:
    """Yields each event at the beginning and when it changes, and None while nothing does."""
    sent: dict[str, msgspec.Struct] = {}
    async for states in watch.snapshots():
        place = watch.next_place if shows_place else ""
        for name in SCREEN_EVENTS:
            if name in states and (state := _reduce(states[name], place)) != sent.get(name):
                sent[name] = state
                yield watch.event_of(name, state)
        yield None


def _reduce(state: msgspec.Struct, place: str) -> msgspec.Struct:
    match state:
        case MeetingStatus():
            times = state.opens_at, state.adjourned_at, state.resumes_at
            return ScreenMeeting(
                state.title, state.state, state.language, state.way, *times, place if state.resumes_at else ""
            )
        case OpeningEvent():
            return _reduce_opening(bytes(state.id), bytes(state.definition))
        case VoteEvent():
            return replace(state, rulings=_reduce_rulings(state.rulings))
        case DebateEvent():
            return replace(state, questions=[replace(question, about=[]) for question in state.questions])
        case _:
            return state


@lru_cache(maxsize=16)
def _reduce_opening(vote: bytes, data: bytes) -> ScreenOpening:
    definition = definition_of(data)
    questions = document.decode(data)["questions"]
    return ScreenOpening(
        id=B64(vote),
        title=definition.title,
        description=definition.description or "",
        scheme=definition.scheme,
        questions=[{name: value for name, value in question.items() if name != "about"} for question in questions],
        one_office=definition.one_office is not msgspec.UNSET,
        excluded=len(definition.meeting.excluded or ()) if definition.meeting else 0,
    )


def _reduce_rulings(rulings: Iterable[RulingView]) -> list[RulingView]:
    """Leaves out who recorded each ruling, and why somebody accepted a seat."""
    return [
        replace(
            ruling,
            by="",
            reason="" if ruling.kind == "accepted" and not ruling.taken_back else ruling.reason,
            taken_back=replace(ruling.taken_back, by="") if ruling.taken_back else None,
        )
        for ruling in rulings
    ]
