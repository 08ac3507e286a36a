"""Which trustees' keys are held by nodes, released or lost."""

import asyncio
from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from ....projections.db.rows import Connection, select
from ....projections.elections.trustees import TrusteeRow
from ..voting.trustee import key_problem

AWAITED_SINCE = "null"

_KEYS = """
select keys.election, keys.n, released.p, released.q, released.released_at, offered.node, lost.lost_at
from unnest(%b::bytea[], %b::bytea[]) as keys (election, n)
left join lost_keys as lost on lost.election = keys.election and lost.n = keys.n
left join trustees on trustees.election = keys.election and trustees.n = keys.n
left join offered_keys as offered on offered.election = trustees.election and offered.n = trustees.n
left join released_keys as released
  on released.election = trustees.election and released.number = trustees.number and released.n = trustees.n"""


class KeyProgress(NamedTuple):
    """`p` and `q` are the factors that were released."""

    p: bytes | None = None
    q: bytes | None = None
    released_at: int | None = None
    node: int | None = None
    lost_at: int | None = None


async def with_progress(connection: Connection, trustees: Sequence[TrusteeRow]) -> list[TrusteeRow]:
    keys = [trustee.election for trustee in trustees], [trustee.n or b"" for trustee in trustees]
    known = {(election, n): KeyProgress(*rest) for election, n, *rest in await select(connection, _KEYS, keys)}
    rows = (
        with_key(trustee, known[trustee.election, trustee.n])
        if trustee.n and trustee.key_scheme == "blind"
        else trustee
        for trustee in trustees
    )
    # The first check of a released key takes 10 ms for each factor.
    return await asyncio.to_thread(list, rows) if any(key.p for key in known.values()) else list(rows)


def with_key(trustee: TrusteeRow, key: KeyProgress) -> TrusteeRow:
    """A wrong key counts as missing, as in the count."""
    is_wrong = trustee.n and key.p and key.q and key_problem(trustee.n, key.p, key.q)
    return replace(trustee, released_at=None if is_wrong else key.released_at, node=key.node, lost_at=key.lost_at)
