"""Attacks on logs of earlier versions, where voters enrolled identity keys and signed their requests with them."""

from collections.abc import Callable
from functools import cache

from ballot.ledger.format import rsa
from ballot.ledger.format.entry import Entry
from ballot.ledger.format.frame import frame
from ballot.replay.export.records import Record
from ballot.schemes.blind.voting.envelope import ballot_id
from ballot.schemes.blind.voting.signatures import BlindSigner
from tests.support.attacks.base import Attack, Sealed, again, forge, insert, said, swap
from tests.support.attacks.voters import OTHER_ELECTION, beside, second_definition
from tests.support.attacks.weak import small_factor
from tests.world.election import VOTERS, ElectionLog, Voter
from tests.world.keys import key, modulus
from tests.world.log import Draft

ENROLLED, ISSUED = "IdentityKeyEnrolled", "CredentialIssued"


class SignedLog(ElectionLog):
    def add(self, draft: Draft) -> Entry:
        """Whoever registers enrols a key, and every request is signed."""
        if draft.kind == ISSUED:
            draft = draft.but(**self._signed(draft.public["voter"], draft.public["blinded"]))
        entry = super().add(draft)
        for voter in self.voters if draft.kind == "UserRegistered" else ():
            if voter.tag == entry.private_fields["tag"]:
                self.add(enrolment(voter, f"identity{voter.number}"))
        return entry

    def _signed(self, voter: bytes, blinded: bytes) -> dict[str, bytes]:
        identity = key(next(f"identity{one.number}" for one in self.voters if one.id == voter))
        name = ballot_id(rsa.modulus(identity))
        return {"identity": name, "identity_sig": rsa.sign(identity, frame("issue", self.eid, voter, name, blinded))}


@cache
def signed_log() -> SignedLog:
    return SignedLog()


def signed(name: str, make: Sealed, at: str = "") -> Attack:
    """The attack is made on such a log."""
    return Attack(name, lambda log: make(signed_log()), at)


def enrolment(voter: Voter, name: str) -> Draft:
    """A key is enrolled for a voter, with its own good signature."""
    n = modulus(name)
    signature = rsa.sign(key(name), frame("identity-key", voter.id, n))
    return Draft(ENROLLED, {"user": voter.id, "n": n, "signature": signature})


def weak_identity(log: ElectionLog) -> Draft:
    """A voter enrols a key with a small factor."""
    voter, weak = VOTERS[4].id, small_factor()
    signature = weak.sign(frame("identity-key", voter, weak.modulus))
    return Draft(ENROLLED, {"user": voter, "n": weak.modulus, "signature": signature})


def request_replayed(log: ElectionLog) -> list[Record]:
    """A voter asked for a credential in one election; the request is used in another, under its registrar's key."""
    blinded = bytes(1) + said(log, ISSUED)["blinded"][1:]  # Below any modulus of its length.
    signature = BlindSigner(key("registrar9")).sign(blinded)
    fields = {"election": OTHER_ELECTION, "eid": second_definition(log)["eid"]}
    return beside(log, again(ISSUED, 0, **fields, blinded=blinded, blind_sig=signature)(log))


def enrols(number: int, name: str) -> Callable[[ElectionLog], Draft]:
    return lambda log: enrolment(VOTERS[number], name)


SIGNED_ATTACKS: dict[str, Attack] = {
    "a voter's identity key has a small factor": signed("WeakKey", insert(ENROLLED, weak_identity), ENROLLED),
    "an identity key is enrolled without its holder": signed("IdentityKeySignature", forge(ENROLLED, "signature")),
    "two identity keys are exchanged": signed("IdentityKeySignature", swap(ENROLLED, "n")),
    "an identity key that was replaced comes back": signed(
        "KeySuperseded", insert(ENROLLED, enrols(3, "identity4"), enrols(3, "identity3"))
    ),
    "an identity key serves two voters": signed("KeyReused", insert(ENROLLED, enrols(4, "identity3")), ENROLLED),
    "the registrar's key is enrolled as a voter's": signed(
        "KeyReused", insert("RollFrozen", enrols(4, "registrar")), "ElectionOpened"
    ),
    "a trustee's key is enrolled as a voter's": signed(
        "KeyReused", insert("ElectionClosed", enrols(4, "trustee")), ENROLLED
    ),
    "a request is forged": signed("IssueSignature", forge(ISSUED, "identity_sig")),
    "a request is another voter's": signed("IssueSignature", swap(ISSUED, "identity_sig")),
    "a request is replayed in another election": signed("IssueSignature", request_replayed),
    "the identity key in force is another": signed("WrongIdentityKey", insert("RollFrozen", enrols(3, "identity4"))),
}
