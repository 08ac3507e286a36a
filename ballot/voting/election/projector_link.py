"""Revokes the link that shows a meeting's screen without a login. The next link follows from the entry's index."""

from ...ledger.format.entry import Entry
from .. import tables as t
from ..life_cycle import ANY_STATE
from ..state import View, put
from .book import Changes, Decided, Denied, change, decision, happens, organised_by
from .messages import Cause, Command, Id, SkippableEvent
from .topic import Topic

TOPIC = Topic(findings={}, refusals={})


class RevokeProjectorLink(Command, frozen=True):
    command: bytes
    election: bytes
    organiser: bytes

    since = 11


@TOPIC.event(Cause.ORGANISER, ANY_STATE, correction=None, since=11)
class ProjectorLinkRevoked(SkippableEvent, frozen=True, kw_only=True):
    election: Id


@decision()
def revoke_projector_link(view: View, cmd: RevokeProjectorLink, now_us: int) -> Decided:
    if organised_by(view, cmd.election, cmd.organiser).meeting != cmd.election:
        raise Denied("UnknownMeeting", "there is no such meeting")
    return happens(ProjectorLinkRevoked(command=cmd.command, election=cmd.election))


@change
def projector_link_revoked(event: ProjectorLinkRevoked, entry: Entry) -> Changes:
    yield put(t.ProjectorLink, event.election, generation=entry.index)
