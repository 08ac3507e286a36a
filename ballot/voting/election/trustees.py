"""Inviting trustees. Their keys belong to the election's ballot scheme."""

from ...ledger.decision import Known
from ...ledger.format.entry import Entry
from .. import tables as t
from ..life_cycle import IN_DRAFT, Status
from ..state import Place, Plus, View, put
from ..trustee import MOST_TRUSTEES
from .addresses import PrivateAddress
from .book import (
    Changes,
    Decided,
    Denied,
    Violation,
    change,
    decision,
    enforce,
    happens,
    organised_by,
    rule,
)
from .messages import Cause, Command, Event, Id, Name, Text, read_private
from .topic import Topic

TOPIC = Topic(
    findings={"ballots": "TrusteeWithdrawnWrongly InvitedTwice", "count": "UnknownTrustee"},
    refusals={
        "UnknownTrustee": (404, "There is no such trustee"),
        "AlreadyInvited": (409, "The address is invited under another name"),
        "TooManyTrustees": (409, "There are too many trustees"),
        "TrusteesChanged": (409, "The trustees changed"),
    },
)


def invitation_rows(said: InviteTrustee | TrusteeInvited) -> list[Place]:
    return [t.Invitation.place(said.election, said.user)]


def invitation_of(view: View, election: bytes, user: bytes) -> t.Invitation | None:
    """None also if it was withdrawn."""
    found = view.get(t.Invitation, election, user)
    return found if found and found.invited_at else None


# -- inviting


class InviteTrustee(Command, frozen=True):
    """`user`: the id that this address got when it was invited before, or a new one."""

    command: bytes
    election: bytes
    organiser: bytes
    user: bytes
    tag: bytes
    address: str
    name: Text


@TOPIC.event(Cause.ORGANISER, IN_DRAFT, correction=None, since=1)
class TrusteeInvited(Event, frozen=True, kw_only=True):
    """The private part is the `PrivateAddress`."""

    election: Id
    user: Id
    name: Name


@decision(invitation_rows, lambda cmd: [t.TrusteeTag.place(cmd.election, cmd.tag)])
def invite(view: View, cmd: InviteTrustee, now_us: int) -> Decided:
    election = organised_by(view, cmd.election, cmd.organiser)
    invited = invitation_of(view, cmd.election, cmd.user)
    if election.status is Status.DRAFT and invited and invited.invited_at and invited.name == cmd.name:
        return Known(invited.invited_at)
    event = TrusteeInvited(command=cmd.command, election=cmd.election, user=cmd.user, name=cmd.name)
    enforce(view, event, now_us)
    before = view.get(t.TrusteeTag, cmd.election, cmd.tag)
    if before and before.user_id != cmd.user:
        raise Denied("TrusteesChanged", "the address was invited meanwhile: ask again")
    if election.invited_count >= MOST_TRUSTEES:
        raise Denied("TooManyTrustees", f"an election has at most {MOST_TRUSTEES} trustees")
    return happens(event, PrivateAddress(cmd.tag, cmd.address))


@rule(invitation_rows)
def a_trustee_is_invited_once(view: View, event: TrusteeInvited, now_us: int) -> None:
    """Otherwise the election would wait for one more for ever."""
    if invited := invitation_of(view, event.election, event.user):
        detail = f"this address is invited as {invited.name}: withdraw that first"
        raise Violation("InvitedTwice", detail, refusal="AlreadyInvited")


@change
def invited(event: TrusteeInvited, entry: Entry) -> Changes:
    yield put(t.Invitation, event.election, event.user, name=event.name, invited_at=entry.index)
    yield put(t.Election, event.election, trustee_changes=Plus(1), invited_count=Plus(1))
    if hidden := read_private(entry, PrivateAddress):
        yield put(t.TrusteeTag, event.election, hidden.tag, user_id=event.user)


# -- withdrawing


class WithdrawTrustee(Command, frozen=True):
    """Takes an invitation back, and the enrolled key with it."""

    command: bytes
    election: bytes
    organiser: bytes
    user: bytes


@TOPIC.event(Cause.ORGANISER, IN_DRAFT, correction=None, since=1)
class TrusteeWithdrawn(Event, frozen=True, kw_only=True):
    election: Id
    user: Id
    enrolled: bool


@decision(invitation_rows)
def withdraw(view: View, cmd: WithdrawTrustee, now_us: int) -> Decided:
    organised_by(view, cmd.election, cmd.organiser)
    invited = invitation_of(view, cmd.election, cmd.user)
    enrolled = bool(invited and invited.n)
    return happens(TrusteeWithdrawn(command=cmd.command, election=cmd.election, user=cmd.user, enrolled=enrolled))


@rule(invitation_rows)
def only_an_invitation_is_withdrawn(view: View, event: TrusteeWithdrawn, now_us: int) -> None:
    invited = invitation_of(view, event.election, event.user)
    if invited is None:
        raise Violation("TrusteeWithdrawnWrongly", "nobody with this id is invited", refusal="UnknownTrustee")
    if event.enrolled != bool(invited.n):
        raise Violation("TrusteeWithdrawnWrongly", "it misstates whether the trustee had enrolled a key")


@change
def withdrawn(event: TrusteeWithdrawn, entry: Entry) -> Changes:
    election, user, keys = event.election, event.user, int(event.enrolled)
    yield put(t.Invitation, election, user, n=None, number=None, invited_at=None, enrolled_at=None)
    yield put(t.Election, election, trustee_changes=Plus(1), invited_count=Plus(-1), trustee_count=Plus(-keys))
