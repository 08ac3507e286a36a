"""What an organiser sees of the mail: the newest mail of each kind to each voter.

The table `mail` has everything that a node began to send, and `mail_counts` has its sums. `queued` are the mails that
were held back, the voters that a present order has not reached yet, and those who voted online and got no note about
it.
"""

from collections import Counter
from dataclasses import dataclass

from ...voting.election.mail import NOMINATION_NEWS
from ..db.rows import Connection, column, fetch, select

EACH_ROUND = "('reminder', 'dates', 'decision', 'notice', 'nomination_deadline', 'conclusion', 'resumption', 'meeting')"
"""In SQL: the kinds of mail that a voter gets again with each round."""
RESULTS = ("result", "decision", "conclusion")
"""The kinds of mail that leave the quota to all others (`mail_budget.py`)."""
SHOWN = {"claimed": "sending", "held": "queued"}
"""States of the table that have another name outside."""


@dataclass(frozen=True, slots=True)
class MailTotal:
    kind: str
    state: str
    count: int


@dataclass(frozen=True, slots=True)
class MailRow:
    """`address_at` is the entry whose private part has the voter's address. 0 if it was erased.

    `is_shared`: this is the id of the voter's account too, as in logs of the first format.
    """

    voter: bytes
    kind: str
    state: str
    reason: str
    attempt: int
    address_at: int
    is_shared: bool


def is_recipient(kind: str) -> str:
    """In SQL: this row of `roll` gets mail of this kind. A result also goes to those for whom there was no question."""
    return f"""(roll.weight is not null or ({kind} in {RESULTS} and roll.at = (
        select at from left_out where left_out.election = roll.election and left_out.voter = roll.voter)) is true)"""


IS_DUE = """(orders.kind <> 'result'
             or (select status from elections as counted where counted.election = orders.election) = 'tallied')"""
"""In SQL: the mail of an order may leave. A result that was ordered ahead waits for the count."""
_UNFINISHED = "orders.round > coalesce(orders.claimed_round, 0)"
_IN_PROGRESS = f"({_UNFINISHED} and {IS_DUE})"
IS_NEWS = f"(mail.kind = 'nominations' and mail.round = {NOMINATION_NEWS})"
"""In SQL: the mail is news of a single nomination, and no mail to the roll."""
# While such a round is on its way, the earlier ones are not shown. News never is.
_HIDDEN = f"coalesce({IS_NEWS} or orders.kind in {EACH_ROUND} and mail.round < orders.round and {_IN_PROGRESS}, false)"
# Members without an address are never mailed.
_HAS_ADDRESSES = """(select true from roll_tags
    where election = elections.election and address_at is not null and mailbox is not null limit 1)"""
_UNADDRESSED = """from roll_tags as named
    cross join lateral (select from roll where election = named.election and voter = named.voter and weight is not null
                        offset 0) as listed
    left join lateral (select true as held, online from participation where eid = elections.eid and voter = named.voter
                       offset 0) as voted on true
    where named.election = elections.election and named.mailbox is null"""
NOTES_DUE = f"""case when elections.meeting is null and {_HAS_ADDRESSES}
                then elections.issued - (select count(*) {_UNADDRESSED} and online) end"""
"""How many voters with an address have voted online. Null if nobody has an address, and in a meeting."""
_NOTES_OWED = f"""{NOTES_DUE} > coalesce(
    (select claimed from mail_orders where mail_orders.election = %(election)b and kind = 'issued'), 0)"""
_ADDRESSED = """cross join lateral (select from roll_tags where election = %(election)b and voter = {}.voter
                        and mailbox is not null offset 0) as addressed"""

# Mail that did not reach somebody who was corrected or taken off the roll is nothing to worry about any more.
_IS_MOOT = f"""mail.state in ('bounced', 'unknown') and (
    select not {is_recipient("mail.kind")} from roll
    where roll.election = mail.election and roll.voter = mail.voter) is true"""
_MOOT = f"""
select mail.kind, mail.state, count(*)
from (select distinct kind from mail_counts where election = %(election)b) as kinds
left join mail_orders as orders on orders.election = %(election)b and orders.kind = kinds.kind
cross join lateral (select voter from roll where election = %(election)b and weight is null offset 0) as gone
cross join lateral (select * from mail where election = %(election)b and kind = kinds.kind and voter = gone.voter
                    offset 0) as mail
where {_IS_MOOT} and not {_HIDDEN} group by 1, 2"""

_SUMS = f"""
select mail.kind, mail.state, mail.count from mail_counts as mail left join mail_orders as orders using (election, kind)
where election = %b and mail.count > 0 and not {_HIDDEN}"""

_EARLIER = f"""
select mail.kind, mail.state, sum(mail.count)::bigint as count
from mail_counts as mail join mail_orders as orders using (election, kind)
where election = %b and kind in {EACH_ROUND} and mail.state = 'sent' and mail.round < orders.round and not {_HIDDEN}
group by 1, 2 order by 1"""

_VOTED = "coalesce(issued, 0) + coalesce(voted_offline, 0)"
# Who is to get each kind that is on its way, and those who were mailed and then taken off the roll.
_OWED = f"""
select orders.kind, roll_size - case orders.kind when 'reminder' then {_VOTED} else 0 end + (
    select count(*) from roll cross join lateral (
        select from mail where mail.election = roll.election and mail.kind = orders.kind and mail.voter = roll.voter
          and not {_HIDDEN} offset 0) as mailed
    where roll.election = elections.election and roll.weight is null and not {is_recipient("orders.kind")})
    + (select count(*) from roll {_ADDRESSED.format("roll")}
       where roll.election = elections.election and roll.weight is null and {is_recipient("orders.kind")})
    - (select count(*) {_UNADDRESSED} and (held is null or orders.kind <> 'reminder'))
from elections join mail_orders as orders using (election) where election = %(election)b and {_IN_PROGRESS}
union all
select 'issued', {NOTES_DUE} from elections where election = %(election)b and {_NOTES_OWED}"""

# Each part reads its rows in the order of an index, and stops at the limit. `offset 0` makes PostgreSQL find each voter
# by the key. It knows nothing about a new election, and would compare every voter with every other.
_MAILED = f"""
select mailed.* from (select distinct kind from mail_counts where election = %(election)b) as kinds
cross join unnest(%(states)t::text[]) as states (state)
left join mail_orders as orders on orders.election = %(election)b and orders.kind = kinds.kind
cross join lateral (
    select voter, kind, state, reason, attempt from mail
    where mail.election = %(election)b and mail.kind = kinds.kind and mail.state = states.state
      and voter >= %(voter)b and not {_HIDDEN} and not ({_IS_MOOT})
    order by voter limit %(limit)b + 1) as mailed
where kinds.kind = coalesce(%(kind)t, kinds.kind)"""

_NOT_REACHED = f"""
select waiting.voter, orders.kind, 'queued', '', 0 from mail_orders as orders join elections using (election)
cross join lateral (
    select roll.voter from roll
    left join lateral (select round from mail where mail.election = roll.election and mail.kind = orders.kind
                       and mail.voter = roll.voter offset 0) as mailed on true
    left join lateral (select true as held from participation where participation.eid = elections.eid
                       and participation.voter = roll.voter offset 0) as voted on orders.kind = 'reminder'
    {_ADDRESSED.format("roll")}
    where roll.election = %(election)b and roll.voter >= %(voter)b and {is_recipient("orders.kind")}
      and (mailed.round is null or (orders.kind in {EACH_ROUND} and mailed.round < orders.round))
      and voted.held is null
    order by roll.voter limit %(limit)b + 1) as waiting
where %(queued)t and election = %(election)b and orders.kind = coalesce(%(kind)t, orders.kind) and {_IN_PROGRESS}"""

_NOT_TOLD = f"""
select waiting.voter, 'issued', 'queued', '', 0 from elections
cross join lateral (
    select participation.voter from participation
    left join lateral (select true as told from mail where mail.election = elections.election and mail.kind = 'issued'
                       and mail.voter = participation.voter offset 0) as note on true
    {_ADDRESSED.format("participation")}
    where participation.eid = elections.eid and participation.voter >= %(voter)b and online and note.told is null
    order by participation.voter limit %(limit)b + 1) as waiting
where %(queued)t and election = %(election)b and coalesce(%(kind)t, 'issued') = 'issued' and {_NOTES_OWED}"""

_PAGE = f"""
select shown.voter, kind, case state when 'claimed' then 'sending' when 'held' then 'queued' else state end as state,
       reason, attempt, coalesce(known.address_at, invited.invited_at, 0) as address_at,
       (select true from accounts where user_id = shown.voter limit 1) is not null as is_shared
from (select * from ({_MAILED} union all {_NOT_REACHED} union all {_NOT_TOLD}) as parts
      where (voter, kind) > (%(voter)b, %(after)t::text) order by voter, kind limit %(limit)b) as shown
left join lateral (
    select address_at from roll_tags
    where roll_tags.election = %(election)b and roll_tags.voter = shown.voter offset 0) as known on true
left join lateral (
    select invited_at from invited_trustees where invited_trustees.election = %(election)b
      and invited_trustees.user_id = shown.voter offset 0) as invited on shown.kind = 'release'
order by shown.voter, kind"""

# Without statistics PostgreSQL would read the whole roll and sort it, for one page.
_BY_INDEX = "select set_config(name, 'off', true) from unnest(array['enable_sort', 'enable_bitmapscan', 'jit']) as name"

_STATES = ("claimed", "held", "sent", "deferred", "bounced", "unknown")

_FAILED = f"""
select voter from mail
cross join lateral (select from roll where roll.election = mail.election and roll.voter = mail.voter
                    and {is_recipient("mail.kind")} offset 0) as listed
left join lateral (select true as held from participation join elections using (eid)
                   where elections.election = mail.election and participation.voter = mail.voter
                   offset 0) as voted on mail.kind = 'reminder'
where election = %b and kind = %b and state in ('bounced', 'unknown') and voted.held is null"""

_ON_THEIR_WAY = f"select distinct election from mail_orders as orders where {_IN_PROGRESS}"


async def counts(connection: Connection, election: bytes) -> list[MailTotal]:
    """While a reminder is on its way, `queued` is too low by those who got it and have begun to vote since."""
    found, mailed = Counter[tuple[str, str]](), Counter[str]()
    # This comes first, so that mail which is claimed meanwhile is in the sums, and is not missed by both.
    owing = await select(connection, _OWED, {"election": election})
    for kind, state, count in await select(connection, _SUMS, (election,)):
        found[kind, SHOWN.get(state, state)] += count
        mailed[kind] += count
    for kind, state, count in await select(connection, _MOOT, {"election": election}):
        found[kind, state] -= count
    for kind, owed in owing:
        if kind == "issued" and await _has_nobody_to_tell(connection, election):
            continue
        found[kind, "queued"] += max(0, (owed or 0) - mailed[kind])
    return [MailTotal(kind, state, count) for (kind, state), count in sorted(found.items()) if count > 0]


async def sent_earlier(connection: Connection, election: bytes) -> list[MailTotal]:
    """Returns how many of the sent mails in `counts` belong to an earlier order of their kind."""
    return await fetch(connection, MailTotal, _EARLIER, (election,))


async def _has_nobody_to_tell(connection: Connection, election: bytes) -> bool:
    """Once voters can be erased, `NOTES_DUE` is too high by the erased ones who had no address."""
    query = "select from elections where election = %b and status in ('tallied', 'cancelled')"
    is_over = bool(await select(connection, query, (election,)))
    return is_over and not await page(connection, election, "issued", "queued", (b"", ""), 1)


async def page(
    connection: Connection, election: bytes, kind: str | None, state: str | None, after: tuple[bytes, str], limit: int
) -> list[MailRow]:
    """The mails after (voter, kind), in this order."""
    states = [one for one in _STATES if state in (None, SHOWN.get(one, one))]
    values = {"election": election, "kind": kind, "states": states, "queued": "held" in states, "limit": limit}
    async with connection.transaction():
        await connection.execute(_BY_INDEX)
        return await fetch(connection, MailRow, _PAGE, values | {"voter": after[0], "after": after[1]})


async def failed(connection: Connection, election: bytes, kind: str) -> list[bytes]:
    """The voters whose mail of this kind came back or is in doubt, and who should still get it."""
    return await column(connection, _FAILED, (election, kind))


async def addressed(connection: Connection, election: bytes) -> int:
    """How many voters have an address."""
    query = f"select coalesce(roll_size, 0) - (select count(*) {_UNADDRESSED}) from elections where election = %b"
    return int(sum(await column(connection, query, (election,))))


async def queued_elsewhere(connection: Connection, election: bytes) -> int:
    """How many mails of other elections' mailings wait. They share rate and quota with this one, and results yield."""
    others = [one for one in await column(connection, _ON_THEIR_WAY) if one != election]
    totals = [total for other in others for total in await counts(connection, other)]
    return sum(total.count for total in totals if total.state == "queued" and total.kind not in RESULTS)


async def is_known_to_voters(connection: Connection, election: bytes) -> bool:
    """Whether the election was opened, or invitations were ordered. A meeting tells of its votes by itself."""
    query = """select from elections where election = %(election)b and eid is not null and meeting is null
               union all select from mail_orders where election = %(election)b and kind in ('invitation', 'meeting')"""
    return bool(await select(connection, query, {"election": election}))


async def result_mail_choice(connection: Connection, election: bytes) -> bool | None:
    """Whether the mail with the result is ordered, and has not reached everybody yet. None if it never was ordered."""
    query = f"select {_UNFINISHED} from mail_orders as orders where election = %b and kind = 'result'"
    return next(map(bool, await column(connection, query, (election,))), None)


async def result_ordered_us(connection: Connection, election: bytes) -> int:
    """When the result was last ordered to be mailed. 0 if no such mail has left."""
    query = """select coalesce(max(ordered_us), 0) from mail_orders
               where election = %b and (kind = 'decision' or kind = 'result' and claimed > 0)"""
    return int((await column(connection, query, (election,)))[0])
