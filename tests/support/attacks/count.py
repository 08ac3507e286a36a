"""Attacks by insiders and trustees on released keys, seeds, count and attestations."""

import hashlib
from collections.abc import Callable
from typing import Any

from ballot.ledger.format import rsa
from ballot.ledger.format.frame import frame, u32, u64
from ballot.replay.export.records import Record
from ballot.schemes.blind.voting.ballot import parse_ballot
from ballot.voting.definitions import document
from tests.support.attacks.base import (
    Attack,
    Drafts,
    Sealed,
    again,
    amended,
    attested_by,
    boarded,
    by_name,
    edit,
    find,
    flipped,
    forge,
    insert,
    recast,
    recounted,
    said,
    without,
)
from tests.world.election import ElectionLog
from tests.world.keys import factors_of, key
from tests.world.log import Draft, seal_drafts

RELEASED, SEEDS, TALLY, ATTESTED = "TrusteeKeyReleased", "TallySeeds", "TallyPublished", "TallyAttested"


def envelope_copied(log: ElectionLog) -> list[Record]:
    """The first voter's ballot is a copy of the second's, under the first's own key, and comes with the second's seed:
    it does not open.
    """
    copy = recast(log, envelope=parse_ballot(log.bodies[1]).envelope)
    bodies = [copy, *log.bodies[1:]]
    drafts = recounted(log, boarded(log, bodies), bodies)
    seeds = list(drafts[find(drafts, SEEDS)].public["seeds"])
    seeds[by_name(bodies).index(copy)] = hashlib.sha256(b"seed 1").digest()
    return seal_drafts(amended(drafts, SEEDS, seeds=seeds))


# -- keys


def released(number: int, *, in_order: bool = True) -> Sealed:
    """The prime factors of this trustee's key are released."""
    p, q = factors_of(number)
    return edit(RELEASED, p=p, q=q) if in_order else edit(RELEASED, p=q, q=p)


def released_for(size: int | None, true_root: bool) -> Sealed:
    """The trustee signs for the tree of so many entries (None: all before), or for a root that is not its root."""

    def make(log: ElectionLog) -> list[Record]:
        count = size or log.find(RELEASED)
        root = log.tree.root(count) if true_root else bytes(32)
        signature = rsa.sign(key("trustee"), frame("release", log.eid, u64(count), root))
        return edit(RELEASED, size=count, root=root, signature=signature)(log)

    return make


def release_replayed(log: ElectionLog) -> bytes:
    """The trustee released its key in another election."""
    release = said(log, RELEASED)
    return rsa.sign(key("trustee"), frame("release", bytes(32), u64(release["size"]), release["root"]))


# -- seeds


def seeds_of(log: ElectionLog) -> list[bytes]:
    return list(said(log, SEEDS)["seeds"])


def seeds(change: Callable[[bytes], bytes]) -> Sealed:
    """Each seed is changed like this; that of an invalid ballot is empty."""
    return edit(SEEDS, seeds=lambda log: list(map(change, seeds_of(log))))


def one_seed(log: ElectionLog, seed: bytes) -> list[Record]:
    """The first valid ballot has this seed."""
    return edit(SEEDS, seeds=with_seed(seeds_of(log), seed))(log)


def with_seed(seeds: list[bytes], seed: bytes) -> list[bytes]:
    valid = [*map(bool, seeds)].index(True)
    return [*seeds[:valid], seed, *seeds[valid + 1 :]]


# -- the count


def tally_of(log: ElectionLog) -> dict[str, Any]:
    value: dict[str, Any] = document.decode(said(log, TALLY)["document"])
    return value


def told(log: ElectionLog, value: dict[str, Any]) -> Drafts:
    """The count says something else, and every node attests it."""
    made = document.encode(value)
    drafts = amended(log.drafts, TALLY, document=made)
    for number in range(3):
        drafts = amended(drafts, ATTESTED, number, **attested_by(log, number + 1, made))
    return drafts


def counted(change: Callable[[dict[str, Any]], object]) -> Attack:
    """The count document is changed in place."""

    def make(log: ElectionLog) -> list[Record]:
        value = tally_of(log)
        change(value)
        return seal_drafts(told(log, value))

    return Attack("TallyDiffers", make)


def one_vote_moves(value: dict[str, Any]) -> None:
    votes = value["questions"][0]["rounds"][0]["votes"]
    votes["0"], votes["1"] = votes["1"], votes["0"]


def seed_kept_back(log: ElectionLog) -> list[Record]:
    """A valid ballot is called invalid, its seed left empty, and it is not counted."""
    value = tally_of(log)
    value["ballots"] |= {"valid": 1, "invalid": 2}
    drafts = amended(log.drafts, SEEDS, seeds=with_seed(seeds_of(log), b""))
    return seal_drafts(amended(drafts, TALLY, document=document.encode(value)))


# -- attestations


def dissent(log: ElectionLog, *, agrees: bool = False) -> list[Record]:
    """A node counts differently and says so, or does not."""
    return edit(ATTESTED, **attested_by(log, 1, b"another count"), agrees=agrees)(log)


def attestation(log: ElectionLog, eid: bytes, node: int) -> bytes:
    """Node 1 signs the count like this."""
    return rsa.sign(key("node1"), frame("attest", eid, u32(node), said(log, ATTESTED)["digest"]))


def attested_by_stranger(log: ElectionLog) -> Draft:
    return again(ATTESTED, 0, node=9, signature=attestation(log, log.eid, 9))(log)


COUNT_ATTACKS: dict[str, Attack] = {
    "an envelope is copied, and its seed": Attack("BadSeed", envelope_copied),
    "a release is forged": Attack("ReleaseSignature", forge(RELEASED, "signature")),
    "a release is replayed from another election": Attack(
        "ReleaseSignature", edit(RELEASED, signature=release_replayed)
    ),
    "another key is released": Attack("BadTrusteeKey", released(2)),
    "a key's factors are released in the other order": Attack("BadTrusteeKey", released(1, in_order=False)),
    "nobody's key is released": Attack("UnknownTrustee", edit(RELEASED, number=2)),
    "a key is released before the board": Attack("ReleasedTooEarly", released_for(4, true_root=True)),
    "a key is released for another log": Attack("ReleaseRootDiffers", released_for(None, true_root=False)),
    "the keys are kept back": Attack("KeysMissing", without(RELEASED)),
    "keys and seeds are kept back": Attack("CannotRecount", without(RELEASED, SEEDS)),
    "a seed is wrong": Attack("BadSeed", seeds(lambda seed: seed and flipped(seed))),
    "a seed is left out": Attack("SeedCountDiffers", edit(SEEDS, seeds=lambda log: seeds_of(log)[:2])),
    "seeds come before the board": Attack("SeedsOutOfOrder", insert("ElectionClosed", again(SEEDS)), SEEDS),
    "the count comes before the last seeds": Attack(
        "SeedsOutOfOrder", edit(SEEDS, seeds=lambda log: seeds_of(log)[:2], last=False), TALLY
    ),
    "a seed is kept back although its ballot counts": Attack("SeedKeptBack", lambda log: one_seed(log, b"")),
    "an invalid ballot gets a seed": Attack("BadSeed", seeds(lambda seed: seed or hashlib.sha256(b"seed 2").digest())),
    "a node attests another count": Attack("TallyDisputed", dissent, ATTESTED),
    "a valid ballot is called invalid": Attack("SeedKeptBack", seed_kept_back),
    "an invalid ballot is counted": counted(
        lambda value: value.update(ballots=value["ballots"] | {"valid": 3, "invalid": 0}, weights={"1": 3})
    ),
    "a vote moves": counted(one_vote_moves),
    "the winner is another": counted(lambda value: value["questions"][0].update(winners=[1])),
    "a round is left out": counted(lambda value: value["questions"][0].update(rounds=[])),
    "the lot is chosen": counted(lambda value: value.update(lot="00" * 32)),
    "the count is another election's": counted(lambda value: value.update(election="00" * 32)),
    "the count is garbage": Attack("TallyDiffers", edit(TALLY, document=b"garbage")),
    "a second count is published": Attack("TalliedTwice", insert(TALLY, again(TALLY, document=b"{}"))),
    "the count comes before the board": Attack("TalliedTooEarly", insert("ElectionClosed", again(TALLY))),
    "an attestation is forged": Attack("AttestationSignature", forge(ATTESTED, "signature", 1), ATTESTED),
    "an attestation is replayed from another election": Attack(
        "AttestationSignature", edit(ATTESTED, signature=lambda log: attestation(log, bytes(32), 1)), ATTESTED
    ),
    "an attestation is another node's": Attack(
        "AttestationSignature", edit(ATTESTED, 1, signature=lambda log: said(log, ATTESTED)["signature"]), ATTESTED
    ),
    "an attestation hides its dissent": Attack("AttestationMisstated", lambda log: dissent(log, agrees=True), ATTESTED),
    "a node attests twice": Attack("AttestedTwice", insert(ATTESTED, again(ATTESTED)), ATTESTED),
    "a node attests before the count": Attack("AttestedTooEarly", insert(SEEDS, again(ATTESTED)), ATTESTED),
    "a stranger attests": Attack("UnknownNode", insert(ATTESTED, attested_by_stranger), ATTESTED),
}
