"""Ends other than a result: lost keys, giving up, and an interruption. And the erasure of the servers' key."""

from msgspec import UNSET, UnsetType
from msgspec.structs import asdict

from ....ledger.decision import Known
from ....ledger.format.entry import Entry
from ....voting import tables as t
from ....voting.election.book import Changes, Decided, Denied, Violation, change, decision, election_of, happens, rule
from ....voting.election.corrections import KEY_LOST, OpeningTakenBack
from ....voting.election.erasing import PrivateErased
from ....voting.election.giving_up import require_trustees_overdue
from ....voting.election.interruptions import cancelled_by_restore
from ....voting.election.messages import Cause, Command, Hash, Id, Name
from ....voting.election.opening import ElectionOpened
from ....voting.election.trustees import invitation_of, invitation_rows
from ....voting.life_cycle import CANCELLED, RUNNING, UNCOUNTED, Status, When
from ....voting.scheme import GivingUp
from ....voting.state import Place, View, clear, put
from ..problems import TOPIC
from . import tables as own
from .messages import U32, MixnetEvent, as_violation
from .turns import MixTurns, count_rows, is_interrupted, opened_election, turn_rows

# -- a lost key


class LoseMixKey(Command, frozen=True):
    election: bytes
    user: bytes
    trustee: U32
    name: Name


@TOPIC.event(Cause.TRUSTEE, When(RUNNING | UNCOUNTED, "KeyLostWrongly", "TooLate"), correction=KEY_LOST, since=4)
class MixKeyLost(MixnetEvent, frozen=True, kw_only=True):
    """It changes no key: the trustee can still take part."""

    election: Id
    eid: Hash
    user: Id
    trustee: U32
    name: Name


@decision(invitation_rows, lambda cmd: [own.MixAuthor.place(cmd.election, cmd.trustee)])
def lose_key(view: View, cmd: LoseMixKey, now_us: int) -> Decided:
    known = view.get(own.MixAuthor, cmd.election, cmd.trustee)
    if known and known.decrypted_at:
        raise Denied("TooLate", "your shares are accepted, so your key is not needed any more")
    if known and known.lost_at:
        return Known(known.lost_at)
    return happens(MixKeyLost(**asdict(cmd), eid=election_of(view, cmd.election).eid))


@rule(invitation_rows)
def a_trustee_loses_their_own_key(view: View, event: MixKeyLost, now_us: int) -> None:
    ceremony = opened_election(election_of(view, event.election)).keys.ceremony
    with as_violation():
        ceremony.signing_key(event.trustee)
    invited = invitation_of(view, event.election, event.user)
    if invited is None or not invited.name == event.name == ceremony.names[event.trustee - 1]:
        raise Violation("KeyLostWrongly", "this is not the trustee who has the key", refusal="NotInvited")


@change
def key_lost(event: MixKeyLost, entry: Entry) -> Changes:
    yield put(own.MixAuthor, event.election, event.trustee, lost_at=entry.index)


@change
def losses_forgotten(event: OpeningTakenBack, entry: Entry) -> Changes:
    yield clear(own.MixAuthor, election=event.election)


# -- giving up


def giving_up_rows(election: bytes) -> list[Place]:
    return [*turn_rows(election), t.ClosingTime.place(election)]


def require_too_few_shares(view: View, event: GivingUp, now_us: int) -> None:
    turns = MixTurns.of(view, election_of(view, event.election))
    trustees, k = turns.authors[1:], turns.opened.definition.k
    delivered = [turns.has_delivered(row.author) for row in trustees]
    if sum(delivered) >= k:
        raise Violation("GivenUpWrongly", "enough trustees have sent their shares", refusal="Countable")
    if event.missing or not event.reason:
        raise Violation("GivenUpWrongly", "it names missing keys, or gives no reason")
    remaining = sum(done or not row.lost_at for row, done in zip(trustees, delivered, strict=True))
    closed = view.get(t.ClosingTime, event.election) or t.ClosingTime(event.election)
    if remaining >= k:
        require_trustees_overdue(election_of(view, event.election), turns.count.started_us or closed.time_us, now_us)


# -- an interruption


class CancelInterrupted(Command, frozen=True):
    election: bytes
    restored: bool = False

    leaders_duty = True


@TOPIC.event(
    Cause.NODE,
    When(RUNNING | UNCOUNTED, "CancelledAfterClose", "TooLate", leads_to={CANCELLED}),
    correction=None,
    since=4,
)
class MixCancelled(MixnetEvent, frozen=True, kw_only=True):
    """The cluster was recovered during the election. This needs no order."""

    election: Id
    eid: Hash
    restored: bool | UnsetType = UNSET  # See `election/interruptions.py`.


def _interruption_rows(cancellation: CancelInterrupted | MixCancelled) -> list[Place]:
    return count_rows(cancellation.election)


@decision(_interruption_rows)
def cancel_interrupted(view: View, cmd: CancelInterrupted, now_us: int) -> Decided:
    election = election_of(view, cmd.election)
    if election.status is Status.CANCELLED:
        return Known(election.at)
    return happens(MixCancelled(election=cmd.election, eid=election.eid, restored=cmd.restored or UNSET))


@rule(_interruption_rows)
def only_an_interrupted_election_is_cancelled_unasked(view: View, event: MixCancelled, now_us: int) -> None:
    if not is_interrupted(view, election_of(view, event.election)):
        raise Violation("CancelledAfterClose", "no recovery has interrupted the election", refusal="TooLate")


@change
def cancelled(event: MixCancelled, entry: Entry) -> Changes:
    yield put(t.Election, event.election, status=Status.CANCELLED)
    yield clear(t.OpenVote, vote=event.election)
    if event.restored:
        yield cancelled_by_restore(event.election, entry)


# -- the servers' key


class EraseServersKey(Command, frozen=True):
    """Erases the private part of the opening, once the election is tallied or cancelled."""

    election: bytes

    leaders_duty = True


@decision()
def erase_servers_key(view: View, cmd: EraseServersKey, now_us: int) -> Decided:
    election = election_of(view, cmd.election)
    if election.scheme != MixnetEvent.scheme:
        raise Denied("WrongElection", "the servers hold no key of the mix-net for this election")
    if election.erased_at:
        return Known(election.erased_at)
    return happens(
        PrivateErased(
            election=cmd.election,
            eid=election.eid,
            kind=ElectionOpened.__name__,
            first=election.opened_at,
            last=election.opened_at,
            final=True,
            reason=election.status.value,
        )
    )
