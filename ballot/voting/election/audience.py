"""Publishes an election, or takes that back. Until then only its own people read it.

A meeting and its votes, or an election and its further rounds, are a family with one audience. It is recorded for the
family's root: the meeting, or the first round.
"""

from ...ledger.decision import Known
from ...ledger.format.entry import Entry
from .. import tables as t
from ..drafts.draft import Audience
from ..life_cycle import ANY_STATE
from ..state import View, put
from .book import Changes, Decided, Denied, change, decision, election_of, happens, organised_by
from .messages import Cause, Command, Id, SkippableEvent
from .topic import Topic

TOPIC = Topic(findings={}, refusals={})


class ChangeAudience(Command, frozen=True):
    """`user` organises the election, or is an admin."""

    command: bytes
    election: bytes
    user: bytes
    audience: Audience

    since = 11


@TOPIC.event(Cause.ORGANISER, ANY_STATE, correction=None, since=11)
class AudienceChanged(SkippableEvent, frozen=True, kw_only=True):
    election: Id
    audience: Audience
    by: Id


@decision(
    lambda cmd: [t.Role.place(cmd.user, "admin"), t.FamilyAudience.place(cmd.election), t.Round.place(cmd.election)]
)
def change_audience(view: View, cmd: ChangeAudience, now_us: int) -> Decided:
    admin_role = view.get(t.Role, cmd.user, "admin")
    is_admin = admin_role is not None and not admin_role.withdrawn_at
    election = election_of(view, cmd.election) if is_admin else organised_by(view, cmd.election, cmd.user)
    link = view.get(t.Round, cmd.election)
    if election.meeting not in (b"", cmd.election) or (link and link.first_round):
        raise Denied("MalformedCommand", "the audience belongs to its meeting or its first round")
    current = view.get(t.FamilyAudience, cmd.election) or t.FamilyAudience(cmd.election)
    if cmd.audience == current.audience:
        return Known(max(election.at, current.at))
    return happens(AudienceChanged(command=cmd.command, election=cmd.election, audience=cmd.audience, by=cmd.user))


@change
def audience_changed(event: AudienceChanged, entry: Entry) -> Changes:
    yield put(t.FamilyAudience, event.election, audience=event.audience)
