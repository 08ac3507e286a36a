"""The node's stock of keys for registrars, so that an opening need not make any.

Each node has a stock of its own in its database, encrypted under the data key. It is no part of the log: a key gets
there with the opening that uses it, and from then on no leader accepts it again.
"""

from typing import LiteralString, NamedTuple

from ....ledger.format import rsa
from ....ledger.store.vault import Vault
from ....projections.db.rows import Connection, column, select
from ....voting.known_keys import key_hash

BITS = 3072
UNUSED: LiteralString = """registrar_keys where not exists (select from known_keys where key = registrar_keys.key)
and made_at > (select coalesce(max(index), 0) from ledger_entry where kind = 'ClusterRecovered')"""
"""A key from before a recovery may have been used in the part of the log that was lost."""
_FORGET_USED: LiteralString = f"delete from registrar_keys where key not in (select key from {UNUSED})"


class RegistrarKey(NamedTuple):
    n: bytes
    private: bytes  # As PKCS #8 PEM.


def make_key() -> RegistrarKey:
    """Takes some tenths of a second."""
    key = rsa.generate(BITS)
    return RegistrarKey(rsa.modulus(key), rsa.dump_private(key))


async def store(connection: Connection, vault: Vault, key: RegistrarKey) -> None:
    """Adds a key to the stock, and forgets those that were used."""
    await connection.execute(_FORGET_USED)
    await connection.execute(
        "insert into registrar_keys select %b, %b, %b, max(index) + 1 from ledger_applied",
        (key_hash(key.n), key.n, vault.seal(key.private, key.n)),
    )


async def count(connection: Connection) -> int:
    [found] = await column(connection, f"select count(*) from {UNUSED}")
    return int(found)


async def choose(connection: Connection, vault: Vault, election: bytes, wanted: int) -> list[RegistrarKey]:
    """So many keys, or all there are. Elections that open at the same moment seldom choose the same."""
    query = f"select n, sealed from {UNUSED} order by sha256(key || %b) limit %b"
    return [RegistrarKey(n, vault.open(sealed, n)) for n, sealed in await select(connection, query, (election, wanted))]
