"""Publishes an election, or takes that back. Until then only its own people read it.

A meeting and its votes, or an election and its further rounds, are a family with one audience. It is recorded for the
family's root: the meeting, or the first round.
"""

from msgspec import UNSET, UnsetType

from ...ledger.decision import Known
from ...ledger.format.entry import Entry
from .. import tables as t
from ..drafts.draft import Audience
from ..life_cycle import ANY_STATE
from ..state import View, put
from .book import Changes, Decided, Denied, change, decision, election_of, happens
from .messages import Cause, Command, Id, SkippableEvent
from .topic import Topic

TOPIC = Topic(findings={}, refusals={})


class ChangeAudience(Command, frozen=True):
    """Any admin may send it in place of an `organiser`."""

    command: bytes
    election: bytes
    organiser: bytes
    audience: Audience

    since = 11


@TOPIC.event(Cause.ORGANISER, ANY_STATE, correction=None, since=11)
class AudienceChanged(SkippableEvent, frozen=True, kw_only=True):
    """`admin` is there if an admin did it who does not organise the election."""

    election: Id
    audience: Audience
    admin: Id | UnsetType = UNSET


@decision(
    lambda cmd: [t.Role.place(cmd.organiser, "admin")],
    lambda cmd: [t.FamilyAudience.place(cmd.election), t.Round.place(cmd.election)],
)
def change_audience(view: View, cmd: ChangeAudience, now_us: int) -> Decided:
    election, admin_role = election_of(view, cmd.election), view.get(t.Role, cmd.organiser, "admin")
    is_organiser = election.is_organised_by(cmd.organiser)
    if not is_organiser and (admin_role is None or admin_role.withdrawn_at):
        raise Denied("NotOrganiser", "only the election's organisers and admins may do this")
    link = view.get(t.Round, cmd.election)
    if election.meeting not in (b"", cmd.election) or (link and link.first_round):
        raise Denied("MalformedCommand", "the audience belongs to its meeting or its first round")
    current = view.get(t.FamilyAudience, cmd.election) or t.FamilyAudience(cmd.election)
    if cmd.audience == current.audience:
        return Known(max(election.at, current.at))
    admin = UNSET if is_organiser else cmd.organiser
    return happens(AudienceChanged(command=cmd.command, election=cmd.election, audience=cmd.audience, admin=admin))


@change
def audience_changed(event: AudienceChanged, entry: Entry) -> Changes:
    yield put(t.FamilyAudience, event.election, audience=event.audience)
