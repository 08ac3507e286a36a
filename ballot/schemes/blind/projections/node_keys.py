"""The keys of a node as a trustee. They are in the log of every node, but only this node can decrypt them.

The secret for that follows from the node's own RSA key (`rsa_private`). So a node that lost its database can still use
its keys. If the node itself is gone, an operator with this file can.
"""

from collections.abc import Iterable
from typing import LiteralString

from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey
from cryptography.hazmat.primitives.kdf.hkdf import HKDF

from ....ledger.format import rsa
from ....ledger.format.checkpoint import Checkpoint
from ....ledger.store.vault import KEY_BYTES, Vault, VaultError
from ....projections.db.rows import Connection, select
from ....projections.elections.queries import voting_nodes
from ....voting.known_keys import key_hash
from ..voting.release import ReleaseTrusteeKey
from ..voting.trustee import PRIME_BYTES, factors, offer_message, release_message
from ..voting.trustee_keys import OfferTrusteeKey

BITS = 3072
SPARE: LiteralString = """offered_keys where election is null
and offered_at > (select coalesce(max(index), 0) from ledger_entry where kind = 'ClusterRecovered')"""
"""Keys that may be used. One from before a recovery may have been released in the part of the log that was lost."""


def make_offer(node: int, own: RSAPrivateKey) -> OfferTrusteeKey:
    """Makes a new trustee key for this node, whose RSA key is `own`. Takes some tenths of a second."""
    key = rsa.generate(BITS)
    n, message = rsa.modulus(key), offer_message(node, rsa.modulus(key))
    sealed = _vault(own).seal(b"".join(factors(key)), n)
    return OfferTrusteeKey(node, n, key_hash(rsa.modulus(own)), rsa.sign(key, message), rsa.sign(own, message), sealed)


def open_offered(owners: Iterable[RSAPrivateKey], n: bytes, sealed: bytes) -> RSAPrivateKey | None:
    """The trustee key with modulus `n`, if one of the keys in `own` decrypts it."""
    for own in owners:
        try:
            opened = _vault(own).open(sealed, n)
        except VaultError:
            continue
        p, q = int.from_bytes(opened[:PRIME_BYTES], "big"), int.from_bytes(opened[PRIME_BYTES:], "big")
        return rsa.private_from_primes(p, q, tested=True)  # Only this node could have sealed them.
    return None


def make_release(
    election: bytes, eid: bytes, number: int, key: RSAPrivateKey, checkpoint: Checkpoint
) -> ReleaseTrusteeKey:
    """The release of the key of trustee `number`. `checkpoint` must cover all published ballots."""
    signature = rsa.sign(key, release_message(eid, checkpoint.size, checkpoint.root))
    return ReleaseTrusteeKey(election, number, *factors(key), checkpoint.size, checkpoint.root, signature)


def _vault(own: RSAPrivateKey) -> Vault:
    secret = b"".join(factors(own))
    return Vault(HKDF(hashes.SHA256(), KEY_BYTES, None, b"ballot trustee seal").derive(secret))


async def one_of_each(connection: Connection) -> dict[int, bytes | None]:
    """The modulus of the next key of each voting member, or None. Keys from before a rotation are not used."""
    query = f"select node, signer, n from {SPARE} order by offered_at desc"
    spare = {(node, signer): n for node, signer, n in await select(connection, query)}
    return {node.id: spare.get((node.id, key_hash(node.rsa))) for node in await voting_nodes(connection)}
