"""Voting after a resumption, when a ballot needs its voter's login.

Credentials that were issued after the backup are still valid, and the log does not know who has one. So a credential no
longer gives the right to cast: it only shows the ballot's class. One decision records three entries:

    CredentialIssued    uses up the voter's right
    CastAnnounced       says that the election's next cast is hers
    BallotCast          as always, so that receipts, the board and the erasure stay the same

A crash can lose the last of them, or the last two. Her retry then records the rest. The announcements show publicly
which credentials have had their cast, so that nobody gets a second one.
"""

from functools import cached_property
from hashlib import sha256

from msgspec import UNSET, UnsetType

from ....ledger.decision import Known
from ....ledger.format.entry import Entry
from ....voting import tables as t
from ....voting.election.book import (
    Changes,
    Decided,
    Denied,
    Violation,
    change,
    decision,
    election_of,
    happens,
    rule,
)
from ....voting.election.messages import Cause, Command, Count, Hash, Id
from ....voting.election.online_voting import admit_request, list_rows, request_rows, require_voting_time
from ....voting.election.pausing import ElectionResumed
from ....voting.election.roll import franchise_of, weight_of
from ....voting.life_cycle import CASTING
from ....voting.state import Place, View, put
from ..problems import TOPIC
from . import tables as own
from .ballot import Ballot
from .casting import (
    BallotCast,
    CastBallot,
    CredentialIssued,
    CredentialUnused,
    ballot_rows,
    is_signed_for_voter,
    signed_for,
)
from .messages import BlindEvent


class CastSignedIn(Command, frozen=True, dict=True):
    """Has the fields of `IssueCredential`, and the `body` of `CastBallot`."""

    election: bytes
    eid: bytes
    voter: bytes
    body: bytes
    blinded: bytes
    blind_sig: bytes
    signature: bytes | None = None
    holder: bytes | None = None
    meeting: bytes | None = None
    listed_as: bytes | None = None

    @cached_property
    def cast(self) -> CastBallot:
        return CastBallot(self.election, self.body)


@TOPIC.event(Cause.VOTER, CASTING, correction=None, since=10)
class CastAnnounced(BlindEvent, frozen=True, kw_only=True):
    """The cast with this `number`, counted from 1, is that of `voter`.

    If that number was announced before and no ballot followed, `displaced` is the voter for whom it was.
    """

    election: Id
    eid: Hash
    voter: Id
    number: Count
    displaced: Id | UnsetType = UNSET


@change
def login_required(event: ElectionResumed, entry: Entry) -> Changes:
    yield put(own.SignedInVoting, event.election, since_at=entry.index).only_if_new()


def _announcement_rows(message: CastSignedIn | CastAnnounced) -> list[Place]:
    return [
        own.SignedInVoting.place(message.election),
        own.Announcement.place(message.eid, message.voter),
        t.Participation.place(message.eid, message.voter),
    ]


def _awaited_voter(view: View, election: t.Election) -> bytes | UnsetType:
    """Returns the voter whose cast was announced and has not come."""
    voting = view.get(own.SignedInVoting, election.election)
    return voting.voter if voting and voting.number > election.cast_count else UNSET


@decision(request_rows, list_rows, _announcement_rows, lambda cmd: ballot_rows(cmd.cast))
def cast_signed_in(view: View, cmd: CastSignedIn, now_us: int) -> Decided:
    """Records a voter's credential and her ballot, or whatever an earlier try has left out."""
    election = election_of(view, cmd.election)
    ballot = cmd.cast.ballot_for(election)
    if view.get(own.SignedInVoting, cmd.election) is None:
        raise Denied("NotResumed", "ballots are cast without a login, unless the election went on after a restore")
    if view.get(own.SpentKey, ballot.eid, ballot.bid):
        raise Denied("AlreadyPublished", "the ballot of this credential is already published")
    if earlier_cast := view.get(own.Cast, ballot.eid, ballot.bid):
        own_cast = view.get(own.Announcement, cmd.eid, cmd.voter)
        # Only she may have the receipt, because its position in the log names her.
        if own_cast and own_cast.number and (own_cast.at + 1, ballot.name) == (earlier_cast.cast_at, earlier_cast.name):
            return Known(earlier_cast.cast_at)
        raise Denied("AlreadyCast", "this credential was used for another ballot")
    if weight_of(view, cmd.election, cmd.voter):  # Otherwise a rule refuses her.
        _require_own_class(view, election, cmd, ballot)
    participation = view.get(t.Participation, cmd.eid, cmd.voter)
    is_retry = participation is not None and participation.blinded == sha256(cmd.blinded).digest()
    credential = CredentialIssued(**admit_request(view, cmd), blinded=cmd.blinded, blind_sig=cmd.blind_sig)
    announcement = CastAnnounced(
        election=cmd.election,
        eid=cmd.eid,
        voter=cmd.voter,
        number=election.cast_count + 1,
        displaced=_awaited_voter(view, election),
    )
    cast = [*happens(announcement), *happens(BallotCast(election=cmd.election, eid=cmd.eid), cmd.body)]
    return cast if is_retry else [*happens(credential), *cast]


def _require_own_class(view: View, election: t.Election, cmd: CastSignedIn, ballot: Ballot) -> None:
    """Checks this on the leader, because the voter's weight may have changed since the worker read it."""
    if signed_for(election, ballot) != franchise_of(view.get(t.Voter, cmd.election, cmd.voter)):
        raise Denied("BadCredential", "the credential is for another weight or group than the voter has now")
    if not is_signed_for_voter(view, election, cmd.voter, cmd.blinded, cmd.blind_sig):
        raise Denied("BadCredential", "the registrar for the voter's weight did not sign the blinded message")


@rule(_announcement_rows)
def each_credential_since_the_resumption_has_one_cast(view: View, event: CastAnnounced, now_us: int) -> None:
    election = election_of(view, event.election)
    require_voting_time(election, event, now_us)
    voting = view.get(own.SignedInVoting, event.election)
    participation = view.get(t.Participation, event.eid, event.voter)
    if not (voting and participation and participation.issued_at > voting.since_at and not participation.offline):
        detail = "the voter began to vote before the backup, or got no credential since the resumption"
        raise Violation("CastWithoutCredential", detail, refusal="AlreadyIssued")
    awaited_voter = _awaited_voter(view, election)
    announcement = view.get(own.Announcement, event.eid, event.voter)
    if announcement and announcement.number and awaited_voter != event.voter:
        raise Violation("CastTwice", "the voter has cast a ballot already", refusal="AlreadyIssued")
    if (event.number, event.displaced) != (election.cast_count + 1, awaited_voter):
        raise Violation("CastMisannounced", "it misstates the next cast, or for whom that was announced before")


@change
def cast_announced(event: CastAnnounced, entry: Entry) -> Changes:
    yield put(own.SignedInVoting, event.election, voter=event.voter, number=event.number)
    yield put(own.Announcement, event.eid, event.voter, number=event.number)
    if event.displaced is not UNSET and event.displaced != event.voter:
        yield put(own.Announcement, event.eid, event.displaced, number=0)


@rule(lambda event: [own.SignedInVoting.place(event.election)])
def a_cast_after_a_resumption_was_announced(view: View, event: BallotCast, now_us: int) -> None:
    election = election_of(view, event.election)
    if election.resumed_at and _awaited_voter(view, election) is UNSET:
        raise Violation("CastWithoutCredential", "after a resumption, each cast belongs to a voter's credential")


@rule()
def no_credential_is_claimed_after_a_resumption(view: View, event: CredentialUnused, now_us: int) -> None:
    """Lost and unrecorded credentials are valid too, so a claim would prove nothing."""
    if election_of(view, event.election).resumed_at:
        detail = "the election went on after a restore, so unused credentials cannot be claimed"
        raise Violation("ClaimedAfterResumption", detail, refusal="SignInToCast")
