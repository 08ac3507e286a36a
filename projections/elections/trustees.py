"""The trustees of elections.

A ballot scheme with trustees says how far they are, in its own `projections/trustees.py`. That has `with_progress`,
which fills the last three fields of the rows with its keys, and `AWAITED_SINCE`: SQL for the time from which the
trustees' part in a row of `elections` is due, or `null` if that is the close by the deadline for claims.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

from ...voting.scheme import DEFAULT_SCHEME, SchemeName, import_from_scheme, schemes_with_trustees
from ..db.rows import Connection, column, fetch

if TYPE_CHECKING:
    from .queries import ElectionRow

_KEY_SCHEMES = {scheme.trustee_key_bytes: name for name, scheme in schemes_with_trustees().items()}
_SHARED = [
    scheme.trustee_key_bytes for scheme in schemes_with_trustees().values() if not scheme.enrols_in_each_election
]
"""The lengths of keys that an election may take from another. Their trustees are found by their names."""


@dataclass(frozen=True, slots=True)
class TrusteeRow:
    """One trustee.

    `number`: the position in the definition; in a draft the order of enrolment, None before it (as `n`). `node`: the
    node that has the key, if nobody was invited; then `user` is None. `invited_at`: the entry whose private part has
    the address. `n`: the public key. `released_at`: the entry that completes the trustee's part in the count.
    """

    election: bytes
    number: int | None
    name: str
    n: bytes | None
    user: bytes | None
    invited_at: int | None
    enrolled_at: int | None
    released_at: int | None = None
    node: int | None = None
    lost_at: int | None = None

    @property
    def key_scheme(self) -> SchemeName:
        """The scheme that the key was made for. A draft may have changed to another since."""
        return _KEY_SCHEMES.get(len(self.n or b""), DEFAULT_SCHEME)

    @property
    def is_lost(self) -> bool:
        """Whether the trustee said so, and has not released the key after all."""
        return bool(self.lost_at) and not self.released_at


_DEFINED = """
select trustees.election, trustees.number, trustees.name, trustees.n, invited.user_id as user, invited.invited_at,
       invited.enrolled_at
from trustees
left join invited_trustees as invited on invited.election = trustees.election and (invited.n = trustees.n
  or length(trustees.n) = any(%(shared)b) and invited.name = trustees.name and invited.invited_at is not null)
where trustees.election = any(%(elections)b)"""

_DRAFTED = """
select invited.election, invited.number, invited.name, coalesce(invited.n, shared.n), invited.user_id,
       invited.invited_at, coalesce(invited.enrolled_at, shared.enrolled_at)
from invited_trustees as invited
left join invited_trustees as shared on shared.user_id = invited.user_id and length(shared.n) = any(%(shared)b)
  and shared.election = (select meeting from elections where elections.election = invited.election)
where invited.election = any(%(elections)b) and invited.invited_at is not null
  and not exists (select from trustees where trustees.election = invited.election)"""

_ALL = f"{_DEFINED} union all {_DRAFTED} order by number nulls last, invited_at"


async def of(connection: Connection, elections: Sequence[bytes]) -> dict[bytes, list[TrusteeRow]]:
    """The trustees of each of these elections, by their numbers. Those who have not enrolled yet come last."""
    found: dict[bytes, list[TrusteeRow]] = {election: [] for election in elections}
    rows = await fetch(connection, TrusteeRow, _ALL, {"elections": list(elections), "shared": _SHARED})
    for scheme in {trustee.key_scheme for trustee in rows if trustee.n}:
        rows = await import_from_scheme(scheme, "projections.trustees").with_progress(connection, rows)
    for trustee in rows:
        found[trustee.election].append(trustee)
    return found


async def sole_holder(connection: Connection, election: ElectionRow) -> bytes | None:
    """The account of the organiser who is its only trustee, if the console can count with her key."""
    query = """select accounts.user_id from invited_trustees as invited
               join trustee_tags using (election, user_id) left join accounts using (tag)
               where invited.election = %b and invited.invited_at is not null"""
    accounts = await column(connection, query, (election.election,))
    is_sole = len(accounts) == 1 and not election.meeting and election.seat_of(accounts[0] or b"") == "organiser"
    return accounts[0] if is_sole else None


async def invited_as(connection: Connection, election: bytes, tag: bytes) -> bytes | None:
    """The id that this address got when it was invited, also if the invitation was taken back."""
    query = "select user_id from trustee_tags where election = %b and tag = %b"
    return next(iter(await column(connection, query, (election, tag))), None)
