"""Finds out who reads an election: the people of its family, and those of a vote that corrects it."""

from collections.abc import Sequence

from ..db.rows import BytesArray, Connection, column
from ..roll.electors import TAG
from .committee import has_seat
from .queries import NOT_DELETED

# A meeting's list stands for its votes, whose rolls still have members who were taken off it since.
_GRANTING = """
with recursive granting (election) as (
    select family_root(asked.election)
    union
    select later.election from granting cross join lateral (
        select election from rounds where first_round = granting.election
        union all
        select replaced_by from elections where election = granting.election and replaced_by is not null
    ) as later
)"""
# The root counts while it is a draft, because a meeting and a call for nominations stay drafts.
_IS_IN_EFFECT = f"(elections.eid is not null or elections.election = family_root(asked.election) and {NOT_DELETED})"
_ELECTIONS = (
    "granting cross join lateral (select * from elections where election = granting.election offset 0) elections"
)


def _reads(user: str, tag: str) -> str:
    """Builds the query for those `elections` that somebody reads. `user` and `tag` are SQL for her id and her tag."""
    return f"""select asked.election from unnest(%(elections)b::bytea[]) as asked (election), lateral ({_GRANTING}
select true from {_ELECTIONS}
where {_IS_IN_EFFECT} and (
          audience_of(elections.election) <> 'signed-in'
          or (select true from roll_tags where election = elections.election and mailbox = {tag}
              and is_on_roll(election, voter) and not address_is_outdated(election, voter, tag) limit 1))
   or {has_seat(user)}
   or {NOT_DELETED} and (
          select invited_at from invited_trustees where election = elections.election and user_id =
            (select user_id from trustee_tags where election = elections.election and tag = {tag})) is not null
limit 1) as reader"""


_USER_READS = _reads("%(user)b", TAG)
_ADDRESS_READS = _reads("(select user_id from accounts where tag = %(tag)b)", "%(tag)b")


async def user_reads(connection: Connection, election: bytes, user: bytes) -> bool:
    """Tells whether the election is published, or this account is among its people. An empty `user` is nobody."""
    return bool(await read_by_user(connection, [election], user))


async def read_by_user(connection: Connection, elections: Sequence[bytes], user: bytes) -> list[bytes]:
    """Lists those of the elections that `user_reads`."""
    return await column(connection, _USER_READS, {"elections": BytesArray(elections), "user": user})


async def address_reads(connection: Connection, election: bytes, tag: bytes) -> bool:
    """Tells the same of an address, which may have no account yet."""
    return bool(await column(connection, _ADDRESS_READS, {"elections": BytesArray([election]), "tag": tag}))


async def granting_elections(connection: Connection, election: bytes) -> list[bytes]:
    """Lists the elections whose voters read this one."""
    granting = f"{_GRANTING} select elections.election from {_ELECTIONS} where {_IS_IN_EFFECT}"
    query = f"select voting.election from (select %b::bytea) as asked (election), lateral ({granting}) as voting"
    return await column(connection, query, (election,))


async def family_roots(connection: Connection) -> list[bytes]:
    """Lists the meetings, and the elections that belong to no meeting and continue no round."""
    return await column(connection, "select election from elections where family_root(election) = election")


async def family_root(connection: Connection, election: bytes) -> bytes:
    """Returns its meeting, its first round, or the election itself."""
    return bytes((await column(connection, "select family_root(%b)", (election,)))[0])
