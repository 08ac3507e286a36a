"""Which trustees have decrypted, or lost their keys."""

from collections.abc import Sequence
from dataclasses import replace

from ....projections.db.rows import Connection, select
from ....projections.elections.trustees import TrusteeRow

AWAITED_SINCE = """coalesce(
    (select started_us from mix_counts as counts where counts.election = elections.election),
    (select time_us from mix_closing_times as times where times.election = elections.election))"""
"""The start of the count, or until then the close."""

_AUTHORS = """
select trustees.election, number, decrypted_at, lost_at
from trustees join mix_authors as authors on authors.election = trustees.election and authors.author = number
where trustees.election = any(%b)"""


async def with_progress(connection: Connection, trustees: Sequence[TrusteeRow]) -> list[TrusteeRow]:
    """`released_at` is the entry that ends the trustee's accepted shares."""
    rows = await select(connection, _AUTHORS, (list({trustee.election for trustee in trustees}),))
    known = {(election, number): {"released_at": done, "lost_at": lost} for election, number, done, lost in rows}
    return [
        replace(trustee, **known.get((trustee.election, trustee.number), {}))
        if trustee.key_scheme == "mixnet"
        else trustee
        for trustee in trustees
    ]
