"""Decisions on trustees: who is invited, which key is whose, which was released."""

from msgspec.structs import asdict

from ...ledger.decision import Decision, Known, Refusal
from .. import commands as c
from .. import events as e
from ..attestation import board_stands
from ..known_keys import key_hash
from ..tables import IN_FORCE, Key
from ..trustee import offer_problem, product
from .base import View, decides, happens, refuse_known_key, verdict_reads
from .elections import refuse_draft_change

MOST_TRUSTEES = 9
"""Every ballot has a part for each trustee. With nine it has some four kilobytes."""


@decides(lambda cmd: [("invited_trustees", (cmd.election, cmd.user)), ("trustee_tags", (cmd.election, cmd.tag))])
def invite(view: View, cmd: c.InviteTrustee, now_us: int) -> Decision:
    election = view.get("elections", cmd.election) or {}
    if refusal := refuse_draft_change(election, cmd.organiser):
        return refusal
    before = view.get("trustee_tags", cmd.election, cmd.tag)
    if before is not None and before["user_id"] != cmd.user:
        return Refusal("TrusteesChanged", "the address was invited meanwhile: ask again")
    known = view.get("invited_trustees", cmd.election, cmd.user)
    if known is not None and known.get("invited_at"):
        if known["name"] != cmd.name:
            return Refusal("AlreadyInvited", f"this address is invited as {known['name']}: withdraw that first")
        return Known(known["invited_at"])
    if (election.get("invited_count") or 0) >= MOST_TRUSTEES:
        return Refusal("TooManyTrustees", f"an election has at most {MOST_TRUSTEES} trustees")
    return happens(
        e.TrusteeInvited(command=cmd.command, election=cmd.election, user=cmd.user, name=cmd.name),
        e.PrivateAddress(cmd.tag, cmd.address),
    )


@decides(lambda cmd: [("invited_trustees", (cmd.election, cmd.user))])
def withdraw(view: View, cmd: c.WithdrawTrustee, now_us: int) -> Decision:
    if refusal := refuse_draft_change(view.get("elections", cmd.election) or {}, cmd.organiser):
        return refusal
    invited = view.get("invited_trustees", cmd.election, cmd.user)
    if invited is None or not invited.get("invited_at"):
        return Refusal("UnknownTrustee", "nobody with this id is invited")
    enrolled = bool(invited.get("enrolled_at"))
    return happens(e.TrusteeWithdrawn(command=cmd.command, election=cmd.election, user=cmd.user, enrolled=enrolled))


def _enrolment_reads(cmd: c.EnrolTrustee) -> list[tuple[str, Key]]:
    key = (key_hash(cmd.n),)
    return [("invited_trustees", (cmd.election, cmd.user)), ("known_keys", key), ("trustee_keys", key)]


@decides(_enrolment_reads)
def enrol(view: View, cmd: c.EnrolTrustee, now_us: int) -> Decision:
    election = view.get("elections", cmd.election)
    if election is None:
        return Refusal("UnknownElection", "there is no such election")
    invited = view.get("invited_trustees", cmd.election, cmd.user)
    if invited is None or not invited.get("invited_at"):
        return Refusal("NotInvited", "this account is not invited as a trustee of this election")
    if invited.get("n") == cmd.n:
        return Known(invited["enrolled_at"])
    if election["status"] != "draft":
        return Refusal("NotADraft", f"the election is {election['status']}")
    if invited.get("n"):
        return Refusal("AlreadyEnrolled", "another key is already enrolled: the organiser must withdraw it first")
    if invited["name"] != cmd.name:
        return Refusal("TrusteesChanged", "the invitation has another name")
    if refusal := refuse_known_key(view, cmd.n, "trustee", cmd.election + cmd.user):
        return refusal
    return happens(e.TrusteeEnrolled(**asdict(cmd), number=(election.get("enrolments") or 0) + 1))


@decides(
    lambda cmd: [
        ("known_keys", (key_hash(cmd.n),)),
        ("offered_keys", (key_hash(cmd.n),)),
        ("cluster_members", (IN_FORCE,)),
    ]
)
def offer(view: View, cmd: c.OfferTrusteeKey, now_us: int) -> Decision:
    """A node's key for a later election."""
    offered = view.get("offered_keys", key_hash(cmd.n))
    if offered is not None:
        return Known(offered["offered_at"])
    event = e.TrusteeKeyOffered(node=cmd.node, n=cmd.n, signer=cmd.signer, proof=cmd.proof, signature=cmd.signature)
    if refusal := refuse_known_key(view, cmd.n, ""):
        return refusal
    if problem := offer_problem(view, event):
        return Refusal(problem, "a node offers keys in its own name, and signs for them")
    return happens(event, e.TrusteeKeyOffered.Private(cmd.sealed))


def _release_reads(cmd: c.ReleaseTrusteeKey) -> list[tuple[str, Key]]:
    key = ("released_keys", (cmd.election, cmd.number, product(cmd.p, cmd.q)))
    return [*verdict_reads(cmd), ("trustees", (cmd.election, cmd.number)), key]


@decides(_release_reads)
def release(view: View, cmd: c.ReleaseTrusteeKey, now_us: int) -> Decision:
    election = view.get("elections", cmd.election)
    if election is None or not election.get("published_at"):
        return Refusal("NotPublished", "keys can be released only after the ballots are published")
    if cmd.size < election["published_at"]:
        return Refusal("CheckpointTooEarly", "the checkpoint is older than the published ballots")
    if not board_stands(view, election):
        return Refusal("BoardNotAttested", "a majority of the nodes must check the published ballots first")
    trustee = view.get("trustees", cmd.election, cmd.number)
    if trustee is None:
        return Refusal("UnknownTrustee", f"the election has no trustee {cmd.number}")
    n = product(cmd.p, cmd.q)
    # The product decides: other factors of this number would not be better.
    if n != trustee["n"]:
        return Refusal("BadTrusteeKey", "p and q are not the factors of the modulus")
    released = view.get("released_keys", cmd.election, cmd.number, n)
    if released is not None:
        return Known(released["released_at"])
    return happens(e.TrusteeKeyReleased(**asdict(cmd), eid=election["eid"]))
