"""Attacks that one export cannot show: on voters' programs, receipts and tokens. Another check stops each."""

import hashlib
import json
from collections.abc import Callable
from dataclasses import dataclass, replace

import gmpy2
import jwt
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import padding

from ballot.client.trust import Trust, Untrusted
from ballot.http.plumbing.problems import Refused
from ballot.http.signin.tokens import AccessTokens, TokenKey
from ballot.ledger.format import receipt as receipts
from ballot.ledger.format.base64url import b64
from ballot.ledger.format.checkpoint import Checkpoint
from ballot.ledger.format.entry import parse
from ballot.ledger.format.receipt import ReceiptError
from ballot.replay.export.records import EntryRecord, Record
from ballot.replay.receipt import check_in_export, check_receipt
from ballot.schemes.blind.voting.signatures import BlindSigner
from tests.support.attacks.base import amended, one_less
from tests.support.attacks.members import changed, recovered, with_node
from tests.world.election import ElectionLog
from tests.world.keys import key, modulus
from tests.world.log import ORIGIN, Log

Run = Callable[[ElectionLog], object]


EXPORTED, ALONE, PROGRAM, API = "receipt against the export", "receipt by itself", "voter's program", "API"
STOPPED_WITH: dict[str, type[Exception]] = {
    EXPORTED: ReceiptError,
    ALONE: ReceiptError,
    PROGRAM: Untrusted,
    API: Refused,
}


@dataclass(frozen=True)
class Outside:
    """`run(log)` raises the error of the check that stops it, with `says` as its name or in its text."""

    where: str
    says: str
    run: Run


# -- two logs


def other_log(log: ElectionLog) -> Log:
    """The same up to the first cast; then a majority went another way, and signed it."""
    other = Log(log.drafts[: log.find("BallotCast") + 1])
    for number in range(12):
        other.append("UserRegistered", {"user": bytes([number]) * 16})
    return other


def forked_receipt(log: ElectionLog) -> object:
    """A good receipt of an entry that both logs have, under a checkpoint of the other."""
    cast = log.find("BallotCast") + 1
    return check_in_export(other_log(log).receipt(cast, cast + 2), log.records())


def clashing_receipts(log: ElectionLog) -> object:
    """Two receipts of one index, both good by themselves, for two entries."""
    index = log.find("BallotCast") + 2
    mine, yours = log.receipt(index, index + 1), other_log(log).receipt(index, index + 1)
    assert check_receipt(mine, log.entries[0]).index == check_receipt(yours, log.entries[0]).index
    assert check_in_export(mine, log.records()).published
    return check_in_export(yours, log.records())


def rolled_back(log: ElectionLog) -> object:
    """The log that is published ends before the receipt's checkpoint."""
    place = log.find("BallotCast", 2)
    return check_in_export(log.receipt(place + 1), log.records(place - 1))


def lost_entry(log: ElectionLog) -> object:
    """The cast is gone from the log that is published; everything else is in order."""
    cast = log.find("BallotCast") + 1
    return check_in_export(log.receipt(cast, cast), one_less("BallotCast")(log))


def trusting(log: ElectionLog, size: int) -> Trust:
    """A voter's program that has seen the first `size` entries."""
    trust = Trust.in_genesis(log.entries[0].header, log.entries[0].public)
    trust.follow(trust.verify(log.note(size)), log.tree.consistency_proof(1, size))
    return trust


def fork_shown(seen: int, size: int) -> Run:
    """A voter's program saw `seen` entries of one log, and is shown `size` entries of another."""

    def run(log: ElectionLog) -> None:
        trust, other = trusting(log, seen), other_log(log)
        checkpoint = trust.verify(other.note(size))
        older, newer = trust.span(checkpoint)
        trust.follow(checkpoint, other.tree.consistency_proof(older, newer) if newer <= other.tree.size else [])

    return run


def proof_forged(log: ElectionLog) -> None:
    trust = trusting(log, 8)
    trust.follow(trust.verify(log.note(20)), [bytes(32)] * len(log.tree.consistency_proof(8, 20)))


def private_definition(log: ElectionLog) -> object:
    """A voter is shown a definition with a registrar key of their own, to be known again by it."""
    place, size = log.find("ElectionOpened"), len(log.entries)
    checkpoint = Checkpoint(ORIGIN, size, log.tree.root(size))
    drafts = amended(log.drafts, "ElectionOpened", definition=log.document.replace(b"City", b"Town"))
    other, proof = Log(drafts).entries[place], log.tree.inclusion_proof(place, size)
    return trusting(log, 8).entry(other.header, other.public, place + 1, checkpoint, proof)


# -- receipts by themselves


def receipt_with(body: int = 0, signers: tuple[int, ...] = (1, 2), **changes: object) -> Run:
    """A voter's receipt, changed, and checked for a ballot against the genesis."""

    def run(log: ElectionLog) -> object:
        cast = log.find("BallotCast") + 1
        receipt = replace(receipts.parse(log.receipt(cast, cast, signers)), **changes)  # type: ignore[arg-type]
        return check_receipt(receipts.encode(receipt), log.entries[0], log.bodies[body])

    return run


def by_nobodys_members(log: ElectionLog) -> object:
    """Members that the old ones never signed for give a receipt."""
    made = changed(log, with_node(4), signers=(1,))
    cast = made.find("BallotCast") + 1
    return check_in_export(made.receipt(cast, cast + 1), made.records())


def by_one_survivor(log: ElectionLog) -> object:
    """One node calls itself the survivor, goes on alone, and gives receipts."""
    records: list[Record] = recovered(log)
    alone = Log()
    for record in records:
        if isinstance(record, EntryRecord):
            alone.take(parse(record.header, record.public))
    return check_in_export(alone.receipt(21, 24), records)


# -- tokens


def tokens() -> AccessTokens:
    return AccessTokens([TokenKey(key("token"))], issuer="ballot", audience="ballot", lifetime_s=60)


def claims() -> dict[str, object]:
    value: dict[str, object] = jwt.decode(tokens().issue(bytes(16)), options={"verify_signature": False})
    return value


def signed_blindly(log: ElectionLog) -> object:
    """The registrar signs whatever it is handed blindly: here what makes a token of it (RSASSA-PKCS1-v1_5)."""
    header = {"alg": "RS256", "typ": "JWT", "kid": tokens().jwks[0]["kid"]}
    message = ".".join(b64(json.dumps(part).encode()) for part in (header, claims()))
    info = bytes.fromhex("3031300d060960864801650304020105000420") + hashlib.sha256(message.encode()).digest()
    encoded = b"\0\1" + b"\xff" * (384 - len(info) - 3) + b"\0" + info
    n = int.from_bytes(modulus("registrar"), "big")
    blinded = int.from_bytes(encoded, "big") * pow(7, 65537, n) % n
    answer = int.from_bytes(BlindSigner(key("registrar")).sign(blinded.to_bytes(384, "big")), "big")
    signature = (answer * int(gmpy2.invert(7, n)) % n).to_bytes(384, "big")
    key("registrar").public_key().verify(signature, message.encode(), padding.PKCS1v15(), hashes.SHA256())
    return tokens().read(f"{message}.{b64(signature)}").user


def signed_with(name: str) -> Run:
    """A token under another key of the cluster, in the name of the token key."""

    def run(log: ElectionLog) -> object:
        headers = {"kid": tokens().jwks[0]["kid"]}
        return tokens().read(jwt.encode(claims(), key(name), algorithm="RS256", headers=headers)).user

    return run


OUTSIDE: dict[str, Outside] = {
    "a receipt is of a fork": Outside(EXPORTED, "TwoLogs", forked_receipt),
    "two receipts clash": Outside(EXPORTED, "EntryDiffers", clashing_receipts),
    "the log is rolled back behind a receipt": Outside(EXPORTED, "ExportTooShort", rolled_back),
    "a recorded cast is left out of the log": Outside(EXPORTED, "EntryDiffers", lost_entry),
    "members whom nobody put in force give a receipt": Outside(EXPORTED, "NotHandedOver", by_nobodys_members),
    "a lone node calls itself recovered": Outside(EXPORTED, "RecoveryNotAccepted", by_one_survivor),
    "a receipt is for another ballot": Outside(ALONE, "OtherBallot", receipt_with(body=1)),
    "a receipt's salt is another": Outside(ALONE, "OtherBallot", receipt_with(salt=bytes(32))),
    "a receipt's index is another": Outside(ALONE, "NotIncluded", receipt_with(index=1)),
    "a receipt's proof lacks a node": Outside(ALONE, "NotIncluded", receipt_with(proof=())),
    "a minority gives a receipt": Outside(ALONE, "CheckpointNotSigned", receipt_with(signers=(1,))),
    "a fork is shown to a voter": Outside(PROGRAM, "leads to other roots", fork_shown(22, 28)),
    "a checkpoint is rolled back onto a fork": Outside(PROGRAM, "checkpoints of 24 and 30", fork_shown(30, 24)),
    "two roots are shown for one size": Outside(PROGRAM, "two roots for one size", fork_shown(24, 24)),
    "a consistency proof is forged": Outside(PROGRAM, "leads to other roots", proof_forged),
    "a voter is shown a definition of their own": Outside(PROGRAM, "another root", private_definition),
    "the registrar's key signs a token, blindly": Outside(API, "wrong or too old", signed_blindly),
    "a node's key signs a token": Outside(API, "wrong or too old", signed_with("node1")),
    "the trustee's key signs a token": Outside(API, "wrong or too old", signed_with("trustee")),
}
