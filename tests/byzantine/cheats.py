"""What one dishonest node can try, and how each try ends: the table that tests of real and of simulated nodes share.

A cheat is made from the log as it is then. `COMMANDS` are forwarded to an honest leader, which refuses them. `ENTRIES`
are appended by the dishonest node while it leads: each changes nothing on any node, and an audit names it and the node.
`FRAMES` are said to peers under the node's own certificate. `ANSWERS` are given to a voter's program.
"""

import os
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

import msgspec
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey

from ballot.ledger.format.entry import Entry
from ballot.ledger.format.frame import frame
from ballot.ledger.raft.messages import Heartbeat, HeartbeatReply, Message, Vote
from ballot.schemes.blind.voting.ballot import parse_ballot
from ballot.schemes.blind.voting.trustee import PRIME_BYTES
from ballot.voting import commands as c
from ballot.voting import events as e
from tests.world.keys import long_key, offered

NEW = b"n" * 16
"""Names what the cheat itself brings in."""


@dataclass(frozen=True)
class Target:
    """An `open` election and a `counted` one, with the log so far; `cast` is a ballot recorded in the open one.

    `bad` is the dishonest node, `own` its RSA key; `foreign` is a key that no other node signs with.
    """

    entries: Sequence[Entry]
    open: bytes
    counted: bytes
    cast: bytes
    bad: int
    own: RSAPrivateKey
    foreign: RSAPrivateKey

    def last[E: e.Event](self, kind: type[E], election: bytes | None = None) -> E:
        """The newest event of this kind, or of this election."""
        said = (e.read_event(entry) for entry in reversed(self.entries) if entry.kind == kind.__name__)
        return next(one for one in said if isinstance(one, kind) and election in (None, getattr(one, "election", None)))

    @property
    def other(self) -> int:
        return self.bad % 3 + 1

    @property
    def eid(self) -> bytes:
        return self.last(e.ElectionOpened, self.open).eid

    def organiser(self, election: bytes) -> bytes:
        return self.last(e.ElectionDrafted, election).organiser

    @property
    def voter(self) -> bytes:
        return self.last(e.CredentialIssued, self.open).voter

    @property
    def published(self) -> bytes:
        return next(one for one in self.last(e.BallotsPublished, self.counted).ballots)


# -- forwarded to an honest leader


def issue(scene: Target, election: bytes, **changes: Any) -> c.IssueCredential:
    """The newest request for a credential, with changes."""
    said = scene.last(e.CredentialIssued, election)
    fields = {name: getattr(said, name, None) or None for name in c.IssueCredential.__struct_fields__}
    return c.IssueCredential(**(fields | changes))


def unsigned(body: bytes) -> bytes:
    """A ballot of the same election under a key that has not voted; nobody signed it."""
    like = parse_ballot(body)
    cast = frame("cast", like.eid, os.urandom(256), like.prefix, like.credential, like.envelope)
    return frame("ballot", cast, bytes(256))


def claim(scene: Target) -> c.ClaimUnused:
    spent = parse_ballot(scene.published)
    return c.ClaimUnused(scene.counted, spent.eid, spent.bpk, spent.prefix, spent.credential, bytes(256))


def reopened(scene: Target) -> c.OpenElection:
    said = scene.last(e.ElectionOpened, scene.open)
    other = said.definition.replace(b'"version":1', b'"version":2')
    return c.OpenElection(scene.open, scene.organiser(scene.open), b"", other, [], bytes(32), [])


def release(scene: Target, election: bytes) -> c.ReleaseTrusteeKey:
    p, q = b"\xff" * PRIME_BYTES, b"\xfe" * PRIME_BYTES
    return c.ReleaseTrusteeKey(election, 1, p, q, 1 << 40, bytes(32), bytes(384))


def unproven(scene: Target) -> c.OfferTrusteeKey:
    return msgspec.structs.replace(offered(scene.bad, long_key(5), scene.own), proof=bytes(384))


def attest_early(scene: Target) -> c.AttestBoard:
    return c.AttestBoard(scene.open, 1, scene.bad, True, bytes(32), bytes(384))


COMMANDS: Mapping[str, tuple[str, Callable[[Target], c.Command | bytes]]] = {
    "publishes a count of its own": ("LeadersDuty", lambda s: c.PublishTally(s.open, b"{}")),
    "publishes a board of its own": ("LeadersDuty", lambda s: c.PublishBallots(s.open, 0, True, [])),
    "publishes seeds of its own": ("LeadersDuty", lambda s: c.PublishSeeds(s.open, 0, True, [])),
    "erases the casts of an open election": ("LeadersDuty", lambda s: c.EraseCasts(s.open, 1, 1 << 20, True)),
    "throws away a board that was counted": ("LeadersDuty", lambda s: c.RejectBoard(s.counted, 1)),
    "closes an election as if its time had come": ("LeadersDuty", lambda s: c.CloseElection(s.open, b"")),
    "ends an epoch that nobody asked for": ("LeadersDuty", lambda s: c.EndEpoch(s.open, 0)),
    "puts another ballot in the place of a recorded one": (
        "AlreadyCast",
        lambda s: c.CastBallot(s.open, s.cast[:-1] + bytes([s.cast[-1] ^ 1])),
    ),
    "sends a published ballot again to learn its place": (
        "AlreadyPublished",
        lambda s: c.CastBallot(s.counted, s.published),
    ),
    "has a ballot recorded that nobody signed": ("BadSignature", lambda s: c.CastBallot(s.open, unsigned(s.cast))),
    "casts after the close": ("ElectionClosed", lambda s: c.CastBallot(s.counted, unsigned(s.published))),
    "moves a ballot into another election": ("WrongElection", lambda s: c.CastBallot(s.open, s.published)),
    "takes a second credential for a voter": ("AlreadyIssued", lambda s: issue(s, s.open, blinded=bytes(384))),
    "takes a credential for somebody on no roll": (
        "NotOnRoll",
        lambda s: issue(s, s.open, voter=NEW, blinded=bytes(384)),
    ),
    "takes a credential after the close": ("ElectionClosed", lambda s: issue(s, s.counted, blinded=bytes(384))),
    "closes an election for somebody who does not organise it": (
        "NotOrganiser",
        lambda s: c.CloseElection(s.open, s.voter),
    ),
    "cancels an election that was counted": ("TooLate", lambda s: c.CancelElection(s.counted, s.organiser(s.counted))),
    "opens an election again under other rules": ("AlreadyOpened", reopened),
    "raises a voter's weight while voting goes on": (
        "NotADraft",
        lambda s: c.ChangeVoter(NEW, s.open, s.organiser(s.open), s.voter, 9, s.eid),
    ),
    "releases a key before the board is whole": ("NotPublished", lambda s: release(s, s.open)),
    "releases numbers that are no trustee's key": ("BadTrusteeKey", lambda s: release(s, s.counted)),
    "offers a trustee's key in another node's name": (
        "AttestationSignature",
        lambda s: offered(s.other, long_key(5), s.foreign),
    ),
    "offers a trustee's key that it does not hold": ("OfferSignature", unproven),
    "attests a board that is not there": ("AttestedTooEarly", attest_early),
    "claims that a cast credential was never used": ("AlreadyCast", claim),
    "claims a credential that no registrar signed": (
        "MalformedCommand",
        lambda s: msgspec.structs.replace(claim(s), bpk=NEW * 16),
    ),
    "takes over mail that nobody ordered": (
        "UnknownMail",
        lambda s: c.ClaimMail(NEW, s.open, "invitation", 7, [s.voter], True),
    ),
    "reports mail that it never had to send": (
        "UnknownMail",
        lambda s: c.ReportMail(NEW, s.open, "invitation", True, []),
    ),
    "says that mail came back which nobody sent": (
        "UnknownMail",
        lambda s: c.RecordBounce(NEW, s.open, "invitation", s.voter, "550"),
    ),
    "has the leader append a void entry in its own name": (
        "MalformedCommand",
        lambda s: c.PublishPages(os.urandom(4000), NEW * 2),
    ),
    "forwards what is no command": ("MalformedCommand", lambda s: b"\xc1"),
}
"""What it does, under which name it is refused, and the command."""


# -- appended while it leads


def again(scene: Target, kind: type[e.Event], election: bytes, **changes: Any) -> e.Event:
    """What an event of this kind said, once more."""
    return msgspec.structs.replace(scene.last(kind, election), **changes)


def in_counted(scene: Target) -> dict[str, Any]:
    return {"election": scene.counted, "eid": scene.last(e.ElectionOpened, scene.counted).eid}


def in_open(scene: Target) -> dict[str, Any]:
    return {"election": scene.open, "eid": scene.eid}


def claimed(scene: Target, **changes: Any) -> e.Event:
    return e.CredentialUnused(**msgspec.structs.asdict(claim(scene)) | changes)


def closed(scene: Target, by: bytes) -> e.Event:
    casts = [entry.said(e.BallotCast).election for entry in scene.entries if entry.kind == "BallotCast"]
    return e.ElectionClosed(**in_open(scene), by=by, casts=casts.count(scene.open))


def swapped(scene: Target) -> e.Event:
    said = scene.last(e.TrusteeKeyReleased, scene.counted)
    return msgspec.structs.replace(said, p=said.q, q=said.p)


def offer_event(offer: c.OfferTrusteeKey) -> e.Event:
    names = ("node", "n", "signer", "proof", "signature")
    return e.TrusteeKeyOffered(**{name: getattr(offer, name) for name in names})


ENTRIES: Mapping[str, tuple[str, Callable[[Target], e.Event]]] = {
    "drafts an election that is there": (
        "DraftedTwice",
        lambda s: e.ElectionDrafted(election=s.open, organiser=s.voter),
    ),
    "changes the questions of an open election": ("ChangedAfterFreeze", lambda s: e.ElectionAmended(election=s.open)),
    "lists another roll for an open election": (
        "ChangedAfterFreeze",
        lambda s: e.RollListed(election=s.open, first=0, leaves=[]),
    ),
    "opens an election again": ("OpenedWrongly", lambda s: again(s, e.ElectionOpened, s.open)),
    "starts an election that was counted": ("StartedWrongly", lambda s: e.ElectionStarted(**in_counted(s))),
    "cancels an election after its count": (
        "CancelledAfterClose",
        lambda s: e.ElectionCancelled(election=s.counted, by=b""),
    ),
    "issues a second credential to a voter": (
        "IssuedTwice",
        lambda s: again(s, e.CredentialIssued, s.open, blinded=bytes(384)),
    ),
    "issues a credential after the close": (
        "IssuedOutsideElection",
        lambda s: again(s, e.CredentialIssued, s.counted, voter=NEW),
    ),
    "records a ballot after the close": ("CastOutsideElection", lambda s: e.BallotCast(**in_counted(s))),
    "closes a closed election again": ("ClosedWrongly", lambda s: again(s, e.ElectionClosed, s.counted)),
    "closes an election before its time": ("ClosedTooEarly", lambda s: closed(s, b"")),
    "closes an election in a voter's name": ("ClosedTooEarly", lambda s: closed(s, s.voter)),
    "records a claim for a published ballot": ("ClaimedButCast", claimed),
    "records a claim that no registrar signed": ("BadCredential", lambda s: claimed(s, bpk=NEW * 16)),
    "publishes the board of an open election": (
        "PublishedWrongly",
        lambda s: e.BallotsPublished(**in_open(s), chunk=0, last=True, ballots=[]),
    ),
    "publishes more ballots after the count": (
        "PublishedWrongly",
        lambda s: again(s, e.BallotsPublished, s.counted, ballots=[s.cast]),
    ),
    "ends an epoch of a closed election": ("EpochWrongly", lambda s: e.EpochEnded(**in_counted(s), epoch=0, casts=0)),
    "erases casts before they are on the board": (
        "ErasedTooEarly",
        lambda s: e.PrivateErased(**in_open(s), kind="BallotCast", reason="", first=1, last=1 << 20, final=True),
    ),
    "publishes a count before the close": ("TalliedTooEarly", lambda s: e.TallyPublished(**in_open(s), document=b"{}")),
    "publishes other seeds after the count": (
        "SeedsOutOfOrder",
        lambda s: e.TallySeeds(**in_counted(s), chunk=0, last=True, seeds=[]),
    ),
    "throws away a board that the nodes recorded": (
        "RejectedWrongly",
        lambda s: e.BoardRejected(**in_counted(s), board=s.last(e.BoardAttested, s.counted).board),
    ),
    "attests a count a second time": (
        "AttestedTwice",
        lambda s: again(s, e.CountAttested, s.counted, digest=bytes(32)),
    ),
    "offers a key for another node": (
        "AttestationSignature",
        lambda s: offer_event(offered(s.other, long_key(5), s.foreign)),
    ),
    "offers a key that is somebody else's": ("OfferSignature", lambda s: offer_event(unproven(s))),
    "records a ballot for an election that never was": (
        "UnknownElection",
        lambda s: e.BallotCast(election=NEW, eid=bytes(32)),
    ),
    "puts somebody on the roll of an open election": (
        "ChangedAfterFreeze",
        lambda s: e.VotersAdded(election=s.open, voters=[(NEW, 1)]),
    ),
    "raises a voter's weight": (
        "ChangedAfterFreeze",
        lambda s: e.VoterChanged(election=s.open, voter=s.voter, weight=9, step=0),
    ),
    "issues a credential to somebody on no roll": (
        "NotOnRoll",
        lambda s: again(s, e.CredentialIssued, s.open, voter=NEW),
    ),
    "closes an election with another number of ballots, so that no board fits": (
        "CloseCountDiffers",
        lambda s: e.ElectionClosed(**in_open(s), by=s.organiser(s.open), casts=1 << 20),
    ),
    "takes the word from a node before it has counted": (
        "AttestedTooEarly",
        lambda s: e.TallyAttested(**in_open(s), node=s.other, agrees=False, digest=bytes(32), signature=bytes(384)),
    ),
    "takes it after the count": (
        "AttestedTooEarly",
        lambda s: e.TallyAttested(**in_counted(s), node=s.other, agrees=False, digest=bytes(32), signature=bytes(384)),
    ),
    "throws away the board of another election": (
        "WrongElection",
        lambda s: e.BoardRejected(election=s.counted, eid=s.eid, board=1),
    ),
    "releases a key of a trustee who is none": (
        "UnknownTrustee",
        lambda s: again(s, e.TrusteeKeyReleased, s.counted, number=9),
    ),
    "erases casts under another election's id": (
        "WrongElection",
        lambda s: again(s, e.PrivateErased, s.counted, eid=s.eid),
    ),
    "replaces a released key by its factors in the other order": ("BadTrusteeKey", swapped),
    "records a ballot under another election's id": (
        "WrongElection",
        lambda s: e.BallotCast(election=s.open, eid=in_counted(s)["eid"]),
    ),
}
"""What it does, the rule that makes it void, and the event."""


# -- said to peers


FRAMES: Mapping[str, tuple[str, Callable[[int, int, int], Message | list[Any]]]] = {
    "uses up all terms with one message": ("far beyond", lambda bad, to, term: HeartbeatReply(bad, to, 2**63 - 1, 0)),
    "asks for votes in the last term there is": (
        "far beyond",
        lambda bad, to, term: Vote(bad, to, 2**63 - 1, 2**40, 2**40),
    ),
    "claims to lead beside the leader": ("two leaders in term", lambda bad, to, term: Heartbeat(bad, to, term, 0, 0)),
    "says a number that no table holds": ("Expected `int`", lambda bad, to, term: [7, 2**64 - 1, 0]),
    "says something that no message is": ("no Raft message", lambda bad, to, term: [99, 1]),
}
"""What it does, what the log of node `to`, which leads in `term`, then says, and the message of node `bad`."""


# -- answered to a voter's program

ANSWERS: Mapping[str, tuple[str, str, dict[str, Any]]] = {
    "shows an election under an id that is not its own": ("election", "hash of the definition", {"eid": "A" * 43}),
    "shows a definition that does not parse": ("election", "does not parse", {"definition": "=="}),
    "signs a credential with a key of its own": ("credential", ".", {"blind_sig": "A" * 512}),
    "says that a ballot is recorded, and keeps it": ("cast", "a receipt is a proof", {"receipt": ""}),
    "names another place for a ballot than it has": ("cast", "another place", {"index": 1}),
}
"""What it does, at which step, what the voter's program says, and the fields of the answer that are not true."""
