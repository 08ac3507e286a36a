"""Attacks by insiders on who may vote and on what: the roll, definitions, credentials."""

from collections.abc import Callable
from functools import cache
from typing import Any

import gmpy2

from ballot.ledger.format import rsa
from ballot.ledger.format.frame import frame
from ballot.ledger.format.proof import root_of
from ballot.replay.export.records import Record
from ballot.voting.definitions import document
from ballot.voting.definitions.definition import election_id
from ballot.voting.roll_leaf import roll_leaf
from tests.support.attacks.base import (
    Attack,
    Drafts,
    Sealed,
    again,
    amended,
    as_defined,
    defined,
    edit,
    forge,
    insert,
    inserted,
    one_less,
    redefined,
    redrafted,
    said,
    swap,
    values,
    without,
)
from tests.world.election import ELECTION, VOTERS, ElectionLog, make_credential, trustee_election_log
from tests.world.keys import key, modulus
from tests.world.log import START_US, Draft, seal_drafts

OPENED, ISSUED = "ElectionOpened", "CredentialIssued"
OTHER_ELECTION = b"f" * 16
TESS = b"t" * 16


# -- rolls and definitions


def leaves_of(log: ElectionLog) -> list[bytes]:
    return list(said(log, "RollFrozen")["leaves"])


def frozen(change: Callable[[list[bytes]], list[bytes]]) -> Sealed:
    """Another roll is frozen, and the definition names it: all is in order but for what it is made of."""
    return lambda log: seal_drafts(redefined(log, roll_of(change(leaves_of(log)))))


def roll_of(leaves: list[bytes]) -> dict[str, Any]:
    return {"leaves": leaves, "root": root_of(leaves), "size": len(leaves)}


def with_leaf(user: bytes, weight: int = 1, instead: bytes = b"") -> Callable[[list[bytes]], list[bytes]]:
    """The roll has this leaf, in the place of another one or besides."""
    leaf = roll_leaf(user, weight, bytes(32))
    return lambda leaves: sorted([leaf, *(one for one in leaves if one != instead)])


def in_parts(log: ElectionLog) -> Drafts:
    """The same roll, its first two leaves listed in an entry of their own before it is frozen."""
    leaves = leaves_of(log)
    first = Draft("RollListed", {"election": ELECTION, "first": 0, "leaves": leaves[:2]})
    return inserted(amended(log.drafts, "RollFrozen", leaves=leaves[2:]), log.find("RollFrozen"), [first])


def spelt_otherwise(log: ElectionLog) -> list[Record]:
    """The definition has a space too many: the same values, other bytes."""
    made = log.document.replace(b":", b": ", 1)
    return seal_drafts(amended(redefined(log), OPENED, definition=made, eid=election_id(made)))


def nested(depth: int) -> list[Any]:
    """So many lists within one another."""
    return [nested(depth - 1)] if depth > 1 else []


def trustee_of(n: bytes) -> list[dict[str, str]]:
    return [{"name": "Cluster", "n": n.hex()}]


@cache
def close_primes() -> bytes:
    """A modulus whose primes are neighbours: whoever tries finds them."""
    p = gmpy2.next_prime((gmpy2.mpz(3) << 1534) + 12345)
    return int(p * gmpy2.next_prime(p)).to_bytes(384, "big")


@cache
def roca_modulus() -> bytes:
    """What the faulty chips made: a power of 65537 modulo the product of the first primes."""
    product = int(gmpy2.primorial(701))
    steps = ((3 << 3070) - 1) // product
    return (steps * product + pow(65537, 1234567, product)).to_bytes(384, "big")


def drafted(**changes: Any) -> Sealed:
    """The draft says something else than the definition."""
    return lambda log: seal_drafts(redrafted(log, **values(log, changes)))


def another_start(log: ElectionLog) -> list[Record]:
    """An election that is to open in a year is started at once."""
    drafts = redefined(log, opens_us=START_US + 365 * 86_400_000_000)
    return seal_drafts([*drafts, Draft("ElectionStarted", {"election": ELECTION, "eid": drafts[-1].public["eid"]})])


INVITED = Draft("TrusteeInvited", {"election": ELECTION, "user": TESS, "name": "Tess"})


def other_trustee(number: int = 1, **changes: bytes) -> Callable[[ElectionLog], Draft]:
    """A trustee enrols rightly, and the definition then names another one."""

    def make(log: ElectionLog) -> Draft:
        n = modulus("trustee9")
        proof = rsa.sign(key("trustee9"), frame("trustee-key", ELECTION, b"Tess", n))
        fields = {"election": ELECTION, "user": TESS, "number": number, "name": "Tess", "n": n, "proof": proof}
        return Draft("TrusteeEnrolled", fields | changes)

    return make


def among_trustees(name: str, make: Sealed, at: str = "") -> Attack:
    """The attack is made on an election with three trustees, two of whom open it."""
    return Attack(name, lambda log: make(trustee_election_log()), at)


def proof_of_the_first(log: ElectionLog) -> bytes:
    """The first trustee's key signs for the second one's name."""
    return rsa.sign(key("trustee"), frame("trustee-key", ELECTION, b"Trustee 2", modulus("trustee")))


def withdrawn(enrolled: bool) -> Sealed:
    """The first trustee's invitation is taken back."""
    fields = {"election": ELECTION, "enrolled": enrolled}
    return insert(
        "TrusteeEnrolled",
        lambda log: Draft("TrusteeWithdrawn", fields | {"user": said(log, "TrusteeInvited")["user"]}),
    )


# -- a second election


def second_definition(log: ElectionLog, registrar: str = "registrar9") -> dict[str, bytes]:
    """What the opening of another election of the same voters says."""
    trustees, registrars = trustee_of(modulus("trustee9")), [{"weight": 1, "n": modulus(registrar).hex()}]
    changes = {"trustees": trustees, "registrars": registrars}
    return as_defined(document.decode(log.document) | changes)


def second_election(log: ElectionLog, registrar: str = "registrar9") -> Drafts:
    """Another election of the same voters, open at the same time."""
    same = [again(kind, election=OTHER_ELECTION)(log) for kind in ("ElectionDrafted", "VotersAdded", "RollFrozen")]
    return [*same, again(OPENED, election=OTHER_ELECTION, **second_definition(log, registrar))(log)]


def beside(log: ElectionLog, *more: Draft, registrar: str = "registrar9") -> list[Record]:
    """The log with the second election behind the opening of the first, and more events behind that."""
    return insert(OPENED, *second_election(log, registrar), *more)(log)


# -- credentials


def issued_again(log: ElectionLog) -> Draft:
    """A second credential for a voter, rightly asked for."""
    blinded, blind_sig, _ = make_credential(log.eid, VOTERS[4])
    return again(ISSUED, 0, blinded=blinded, blind_sig=blind_sig)(log)


def unknown_weight(log: ElectionLog) -> list[Record]:
    """A voter of a weight for which there is no key gets a credential."""
    roll = roll_of(with_leaf(VOTERS[0].id, 2, instead=VOTERS[0].leaf)(leaves_of(log)))
    added = [[voter.id, 2 if voter == VOTERS[0] else 1] for voter in VOTERS]
    drafts = amended(redefined(log, roll), "VotersAdded", voters=added)
    eid = drafts[-1].public["eid"]
    blinded, blind_sig, _ = make_credential(eid, VOTERS[0])
    return seal_drafts([*drafts, again(ISSUED, 0, eid=eid, blinded=blinded, blind_sig=blind_sig)(log)])


def event(kind: str, /, **fields: Any) -> Callable[[ElectionLog], Draft]:
    private = b"a ballot" if kind == "BallotCast" else None
    return lambda log: Draft(kind, {"election": ELECTION, "eid": log.eid} | fields, private)


NEVER_THERE = Draft("VoterChanged", {"election": ELECTION, "voter": bytes(16), "weight": 0, "step": -1})


def registered(**more: Any) -> Sealed:
    """Somebody registers, and the entry says more than anybody reads."""
    return insert("TermOpened", Draft("UserRegistered", {"user": bytes(16)} | more))


VOTER_ATTACKS: dict[str, Attack] = {
    "a registrar's key serves a second election": Attack(
        "KeyReused", lambda log: beside(log, registrar="registrar"), OPENED
    ),
    "a registrar's key has the ROCA fingerprint": Attack(
        "WeakKey", defined(registrars=lambda _: [{"weight": 1, "n": roca_modulus().hex()}]), OPENED
    ),
    "a trustee's primes are neighbours": Attack(
        "WeakKey", defined(trustees=lambda _: trustee_of(close_primes())), OPENED
    ),
    "a definition uses one key for two purposes": Attack(
        "MalformedDefinition", defined(trustees=lambda _: trustee_of(modulus("registrar")))
    ),
    "a definition is spelt otherwise": Attack("MalformedDefinition", spelt_otherwise),
    "a definition is for another ledger": Attack("WrongLedger", defined(genesis="00" * 32)),
    "a definition names pages that were never published": Attack("PagesUnknown", defined(pages="00" * 32)),
    "a definition is exchanged": Attack(
        "WrongElection", edit(OPENED, definition=lambda log: log.document.replace(b"City", b"Town")), OPENED
    ),
    "a definition has another roll": Attack("RollRootDiffers", edit("RollFrozen", root=bytes(32)), "RollFrozen"),
    "a part of a large roll is left out": Attack(
        "RollRootDiffers", edit("RollFrozen", leaves=lambda log: leaves_of(log)[2:]), "RollFrozen"
    ),
    "a part of a large roll comes out of turn": Attack(
        "RollUnsorted", lambda log: seal_drafts(amended(in_parts(log), "RollListed", first=1)), "RollListed"
    ),
    "the roll is exchanged": Attack(
        "RollRootDiffers", edit("RollFrozen", leaves=lambda log: with_leaf(bytes(16))(leaves_of(log)[1:])), "RollFrozen"
    ),
    "a voter is left off the frozen roll": Attack("RollDiffers", frozen(lambda leaves: leaves[1:])),
    "a stranger is put on the frozen roll": Attack("RollDiffers", frozen(with_leaf(bytes(16)))),
    "a voter's weight is raised": Attack("RollDiffers", frozen(with_leaf(VOTERS[0].id, 9, instead=VOTERS[0].leaf))),
    "a voter is on the roll twice": Attack("VoterTwiceOnRoll", frozen(with_leaf(VOTERS[0].id)), "RollFrozen"),
    "the roll is out of order": Attack("RollUnsorted", frozen(lambda leaves: leaves[::-1]), "RollFrozen"),
    "a leaf of the roll is malformed": Attack(
        "MalformedEvent", frozen(lambda leaves: sorted([*leaves, b"leaf"])), "RollFrozen"
    ),
    "the roll grows after it was frozen": Attack(
        "ChangedAfterFreeze", insert("RollFrozen", again("VotersAdded")), "VotersAdded"
    ),
    "somebody is taken off the roll who never was on it": Attack(
        "VoterChangedWrongly", insert("VotersAdded", NEVER_THERE)
    ),
    "the trustees are exchanged": Attack("TrusteesDiffer", insert("VotersAdded", INVITED, other_trustee())),
    "a trustee is invited twice": Attack("InvitedTwice", insert("VotersAdded", INVITED, INVITED)),
    "voters are added twice": Attack("VoterTwiceOnRoll", insert("VotersAdded", again("VotersAdded")), "VotersAdded"),
    "a trustee is skipped": Attack("TrusteeMisnumbered", insert("VotersAdded", INVITED, other_trustee(2))),
    "a trustee's key is enrolled without its holder": Attack(
        "TrusteeKeyProof", insert("VotersAdded", INVITED, other_trustee(proof=bytes(384)))
    ),
    "a trustee is not invited": among_trustees("TrusteeNotInvited", one_less("TrusteeInvited")),
    "a trustee enrols in another's place": among_trustees("TrusteeNotInvited", edit("TrusteeInvited", name="Another")),
    "a trustee is left out": among_trustees("TrusteeMissing", one_less("TrusteeEnrolled", 2)),
    "a trustee who withdrew is in the definition": among_trustees("TrusteesDiffer", withdrawn(True)),
    "a trustee is withdrawn wrongly": among_trustees("TrusteeWithdrawnWrongly", withdrawn(False)),
    "fewer trustees are needed than more than half": among_trustees("ThresholdDiffers", defined(k=1)),
    "fewer trustees are needed than the draft says": among_trustees(
        "ThresholdDiffers", edit("ElectionDrafted", draft=document.encode({"k": 3}))
    ),
    "a definition asks other questions than its draft": Attack(
        "DraftDiffers", drafted(questions=lambda log: document.decode(log.draft)["questions"][:1])
    ),
    "a definition leaves out the epochs of its draft": Attack(
        "DraftDiffers", drafted(epochs={"interval_us": 600_000_000, "ballots": 20})
    ),
    "a definition has another title than its public draft": Attack(
        "DraftDiffers", edit("ElectionDrafted", draft=document.encode({"title": "Another"}))
    ),
    "another draft is shown than was sealed": Attack("DraftDiffers", edit(OPENED, draft=b"{}")),
    "a sealed draft is never shown": Attack("DraftDiffers", edit(OPENED, draft_salt=bytes(32))),
    "one key is enrolled for two trustees": among_trustees(
        "KeyReused", edit("TrusteeEnrolled", 1, n=modulus("trustee"), proof=proof_of_the_first), "TrusteeEnrolled"
    ),
    "an election is drafted twice": Attack("DraftedTwice", insert("ElectionDrafted", again("ElectionDrafted"))),
    "an election is opened twice": Attack("OpenedWrongly", insert(OPENED, again(OPENED))),
    "an open election is started": Attack("StartedWrongly", insert(OPENED, event("ElectionStarted"))),
    "an election is started before its time": Attack("StartedTooEarly", another_start),
    "an election comes from nowhere": Attack("UnknownElection", without("ElectionDrafted"), "VotersAdded"),
    "a request is for another election's id": Attack("WrongElection", edit(ISSUED, eid=bytes(32)), ISSUED),
    "a blind signature is forged": Attack("BlindSignature", forge(ISSUED, "blind_sig")),
    "a blind signature is another's": Attack("BlindSignature", swap(ISSUED, "blind_sig")),
    "a voter is not on the roll": Attack("NotOnRoll", edit(ISSUED, voter=bytes(16))),
    "a voter has a weight without a key": Attack("NoRegistrar", unknown_weight),
    "a voter gets two credentials": Attack("IssuedTwice", insert(ISSUED, issued_again)),
    "a credential is issued after the close": Attack("IssuedOutsideElection", insert("ElectionClosed", issued_again)),
    "a kind is made up": Attack("UnknownKind", insert("TermOpened", Draft("VotesMoved", {})), "VotesMoved"),
    "the close claims that no count depends on it": Attack(
        "NotSkippable", edit("ElectionClosed", skippable=True), "ElectionClosed"
    ),
    "a payload lacks a field": Attack(
        "MalformedEvent", insert("TermOpened", Draft("RoleGranted", {"user": bytes(16)})), "RoleGranted"
    ),
    "a field that nobody reads is nested too deeply": Attack(
        "MalformedEvent", registered(more=nested(32)), "UserRegistered"
    ),
    "a field that nobody reads has a million items": Attack(
        "MalformedEvent", registered(more=[0] * (1 << 20)), "UserRegistered"
    ),
    "a field has the wrong length": Attack("MalformedEvent", edit(ISSUED, blinded=bytes(383)), ISSUED),
}
