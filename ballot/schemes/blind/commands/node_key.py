"""Releases the trustee key of a node that is lost."""

from collections.abc import Sequence

import psycopg
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey

from ....ledger.format import rsa
from ....ledger.format.checkpoint import read_note
from ....node.config import Settings
from ....node.operator import OperatorError, record
from ....projections.db.private import PrivateReader
from ....voting.known_keys import key_hash
from ..projections.node_keys import make_release, open_offered
from ..voting.trustee_keys import TrusteeKeyOffered

_HELD = """
select eid, erased_at, number, offered.n, offered_at, (
    select note from ledger_checkpoint where size >= published_at order by size limit 1)
from offered_keys as offered join elections using (election) join trustees using (election, n)
where signer = any(%s) and election = %s"""


async def release_key(settings: Settings, election: bytes, owners: Sequence[RSAPrivateKey]) -> int:
    """Releases a lost node's trustee key, with its RSA keys `owners`. Raises OperatorError, Unavailable."""
    async with await psycopg.AsyncConnection.connect(settings.dsn) as connection:
        signers = [key_hash(rsa.modulus(own)) for own in owners]
        row = await (await connection.execute(_HELD, (signers, election), binary=True)).fetchone()
        if row is None:
            raise OperatorError("this node's key is not one of that election's trustee keys")
        eid, erased_at, number, n, offered_at, note = row
        if erased_at is None or note is None:
            raise OperatorError("wait: a majority of the nodes must check all published ballots first")
        reader = PrivateReader(settings.vault())
        hidden = await reader.read(connection, offered_at, TrusteeKeyOffered.Private)
    key = None if hidden is None else open_offered(owners, n, hidden.sealed)
    if key is None:
        raise OperatorError("this file does not open the key: is it that node's rsa_private?")
    return await record(settings, make_release(election, eid, number, key, read_note(note)))
