"""What an organiser sees of the mail: the newest mail of each kind to each voter."""

from dataclasses import dataclass

from .rows import Connection, fetch


@dataclass(frozen=True, slots=True)
class MailTotal:
    kind: str
    state: str
    count: int


@dataclass(frozen=True, slots=True)
class MailRow:
    """`address_at` is the entry whose private part has the voter's address. 0 if it was erased."""

    voter: bytes
    kind: str
    state: str
    reason: str
    attempt: int
    address_at: int


# The table `mail` has everything that a node began to send. `queued` are the voters that a present order has not
# reached yet, and those who got a credential and no note about it.
#
# `offset 0` makes PostgreSQL find each voter by the key. It knows nothing about a new election, and would compare every
# voter with every other.
_ALL = """
with shown as (
    select mail.voter, mail.kind, case mail.state when 'claimed' then 'sending' else mail.state end as state,
           mail.reason, mail.attempt
    from mail left join mail_orders as orders on orders.election = mail.election and orders.kind = mail.kind
    where mail.election = %(election)b
      and not (mail.kind = 'reminder' and mail.round < orders.round and orders.round > coalesce(orders.claimed_round, 0)
               and not exists (select from credentials join elections using (eid)
                               where elections.election = mail.election and credentials.voter = mail.voter))
    union all
    select roll.voter, orders.kind, 'queued', '', 0
    from mail_orders as orders
    join roll on roll.election = orders.election
    join elections on elections.election = orders.election
    left join lateral (select round from mail where mail.election = orders.election and mail.kind = orders.kind
                       and mail.voter = roll.voter offset 0) as mailed on true
    left join lateral (select true as held from credentials where credentials.eid = elections.eid
                       and credentials.voter = roll.voter offset 0) as credential on orders.kind = 'reminder'
    where orders.election = %(election)b and orders.kind <> 'issued' and roll.weight is not null
      and orders.round > coalesce(orders.claimed_round, 0)
      and (mailed.round is null or (orders.kind = 'reminder' and mailed.round < orders.round))
      and credential.held is null
    union all
    select credentials.voter, 'issued', 'queued', '', 0
    from elections join credentials using (eid)
    left join lateral (select true as told from mail where mail.election = elections.election and mail.kind = 'issued'
                       and mail.voter = credentials.voter offset 0) as note on true
    left join mail_orders as orders on orders.election = elections.election and orders.kind = 'issued'
    where elections.election = %(election)b and note.told is null and elections.issued > coalesce(orders.claimed, 0)
)"""

_COUNTS = _ALL + " select kind, state, count(*) as count from shown group by kind, state order by kind, state"

_PAGE = (
    _ALL
    + """ select shown.voter, kind, state, reason, attempt,
       coalesce(known.address_at, invited.invited_at, 0) as address_at
from (select * from shown
      where (%(kind)t::text is null or kind = %(kind)t) and (%(state)t::text is null or state = %(state)t)
        and (voter, kind) > (%(voter)b, %(after)t::text)
      order by voter, kind limit %(limit)b) as shown
left join lateral (
    select address_at from roll_tags
    where roll_tags.election = %(election)b and roll_tags.voter = shown.voter offset 0) as known on true
left join lateral (
    select invited_at from invited_trustees where invited_trustees.election = %(election)b
      and invited_trustees.user_id = shown.voter offset 0) as invited on shown.kind = 'release'
order by shown.voter, kind"""
)


async def counts(connection: Connection, election: bytes) -> list[MailTotal]:
    return await fetch(connection, MailTotal, _COUNTS, {"election": election})


async def page(
    connection: Connection, election: bytes, kind: str | None, state: str | None, after: tuple[bytes, str], limit: int
) -> list[MailRow]:
    """The mails after (voter, kind), in this order."""
    values = {"election": election, "kind": kind, "state": state, "limit": limit}
    return await fetch(connection, MailRow, _PAGE, values | {"voter": after[0], "after": after[1]})
