"""The trustees of elections, and their released keys."""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass, replace

from ..schemes.blind.voting.trustee import key_problem
from ..schemes.mixnet.voting.ceremony import ENROLMENT_BYTES
from ..voting.scheme import DEFAULT_SCHEME, SchemeName
from .rows import Connection, column, fetch


@dataclass(frozen=True, slots=True)
class TrusteeRow:
    """One trustee.

    `number`: the position in the definition; in a draft the order of enrolment, None before it (as `n`). `node`: the
    node that has the key, if nobody was invited; then `user` is None. `invited_at`: the entry whose private part has
    the address. `p`, `q` and `released_at` are filled if the right key was released.

    In the mix-net, `n` is the enrolment, and `released_at` the entry that ends the trustee's accepted shares.
    """

    election: bytes
    number: int | None
    name: str
    n: bytes | None
    user: bytes | None
    invited_at: int | None
    enrolled_at: int | None
    p: bytes | None = None
    q: bytes | None = None
    released_at: int | None = None
    node: int | None = None
    lost_at: int | None = None

    @property
    def key_scheme(self) -> SchemeName:
        """The scheme that the key was made for. A draft may have changed to another since."""
        return "mixnet" if len(self.n or b"") == ENROLMENT_BYTES else DEFAULT_SCHEME

    @property
    def is_lost(self) -> bool:
        """Whether the trustee said so, and has not released the key after all."""
        return bool(self.lost_at) and not self.released_at


# In the mix-net an election may use the key of another, so its trustees are found by their names.
_DEFINED = f"""
select trustees.election, trustees.number, trustees.name, trustees.n, invited.user_id as user, invited.invited_at,
       invited.enrolled_at, released.p, released.q, coalesce(released.released_at, author.decrypted_at) as released_at,
       offered.node, coalesce(lost.lost_at, author.lost_at) as lost_at
from trustees
left join mix_authors as author on author.election = trustees.election and author.author = trustees.number
left join lost_keys as lost on lost.election = trustees.election and lost.n = trustees.n
left join offered_keys as offered on offered.election = trustees.election and offered.n = trustees.n
left join invited_trustees as invited on invited.election = trustees.election and (invited.n = trustees.n
  or length(trustees.n) = {ENROLMENT_BYTES} and invited.name = trustees.name and invited.invited_at is not null)
left join released_keys as released
  on released.election = trustees.election and released.number = trustees.number and released.n = trustees.n
where trustees.election = any(%b)"""

_DRAFTED = f"""
select invited.election, invited.number, invited.name, coalesce(invited.n, shared.n), invited.user_id,
       invited.invited_at, coalesce(invited.enrolled_at, shared.enrolled_at),
       null::bytea, null::bytea, null::bigint, null::bigint, lost.lost_at
from invited_trustees as invited left join lost_keys as lost using (election, n)
left join invited_trustees as shared on shared.user_id = invited.user_id and length(shared.n) = {ENROLMENT_BYTES}
  and shared.election = (select meeting from elections where elections.election = invited.election)
where invited.election = any(%b) and invited.invited_at is not null
  and not exists (select from trustees where trustees.election = invited.election)"""

_ALL = f"{_DEFINED} union all {_DRAFTED} order by number nulls last, invited_at"


async def of(connection: Connection, elections: Sequence[bytes]) -> dict[bytes, list[TrusteeRow]]:
    """The trustees of each of these elections, by their numbers. Those who have not enrolled yet come last."""
    found: dict[bytes, list[TrusteeRow]] = {election: [] for election in elections}
    rows = await fetch(connection, TrusteeRow, _ALL, (list(elections), list(elections)))
    if any(trustee.p for trustee in rows):
        rows = await asyncio.to_thread(list[TrusteeRow], map(_without_wrong_key, rows))
    for trustee in rows:
        found[trustee.election].append(trustee)
    return found


def _without_wrong_key(trustee: TrusteeRow) -> TrusteeRow:
    """A wrong key counts as missing, as in the count. The first check of a key takes 10 ms for each factor."""
    if trustee.n and trustee.p and trustee.q and key_problem(trustee.n, trustee.p, trustee.q):
        return replace(trustee, p=None, q=None, released_at=None)
    return trustee


async def invited_as(connection: Connection, election: bytes, tag: bytes) -> bytes | None:
    """The id that this address got when it was invited, also if the invitation was taken back."""
    query = "select user_id from trustee_tags where election = %b and tag = %b"
    return next(iter(await column(connection, query, (election, tag))), None)
