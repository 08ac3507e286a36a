"""Finds who must get a mail now. Plain SQL on the leader's own tables, one function for each question."""

from collections.abc import Sequence
from typing import NamedTuple

from ...mail.letter import Kind
from ...voting.election.addresses import ListedAddress
from ...voting.life_cycle import Status
from ..db.rows import Connection, Values, column, fetch, select
from ..elections.count_gate import COUNT_MAY_START
from ..elections.interruptions import is_paused
from ..mail.mail_views import EACH_ROUND, IS_DUE, IS_NEWS, NOTES_DUE, is_recipient

RELEASE = "release"
"""The mail that asks trustees for their keys."""


class MailRound(NamedTuple):
    """One sending of one kind of mail. If `draft` is None, it is in the private part of entry `draft_at`.

    `letter`: the text to send, where it is not the one that is named like the `kind`.
    """

    election: bytes
    kind: str
    round: int
    eid: bytes | None
    status: Status
    draft: bytes | None
    draft_at: int | None
    letter: Kind | None = None


class Lost(NamedTuple):
    """A claim without a report: nobody knows whether its mails were sent."""

    claim: bytes
    election: bytes
    kind: str


Place = tuple[int, bytes]
"""A place on a roll: the entry that added the voter, and the voter."""
START: Place = (0, b"")

# Before version 18 PostgreSQL takes a plan with a forbidden step for costly, and would compile it at every look.
PLANS = "-c enable_sort=off -c enable_bitmapscan=off -c jit=off"
"""Options for the connection. With them PostgreSQL reads a roll by its index. Without statistics it would sort the roll
for each batch.
"""


def _awaits_resumption(kind: str) -> str:
    """Returns in SQL whether mail of this kind would ask people to vote in a paused election."""
    return f"({kind} in ('reminder', 'resumption') and elections.status = 'open' and {is_paused('elections')})"


# The leader that made the claims may have been dishonest. So it matters whether their numbers are the right ones, not
# whether they are large enough.
_ELECTION = "elections.eid, elections.status, elections.draft, elections.draft_at"
_ORDERED = f"""
select elections.election, orders.kind, orders.round, {_ELECTION}
from mail_orders as orders join elections using (election)
where orders.round <> coalesce(orders.claimed_round, 0) and {IS_DUE} and not {_awaits_resumption("orders.kind")}
order by orders.kind <> 'invitation', orders.ordered_us"""

_ISSUED = f"""
select elections.election, 'issued' as kind, 1::bigint as round, {_ELECTION}
from elections left join mail_orders as orders on orders.election = elections.election and orders.kind = 'issued'
where case when elections.issued <> coalesce(orders.claimed, 0) then {NOTES_DUE} <> coalesce(orders.claimed, 0) end"""

_DEFERRED = f"""
select distinct elections.election, mail.kind, coalesce(orders.round, mail.round) as round, {_ELECTION}
from mail join elections using (election)
left join mail_orders as orders on orders.election = mail.election and orders.kind = mail.kind
where mail.state in ('deferred', 'held') and mail.retry_us <= %b and not {IS_NEWS}
  and not {_awaits_resumption("mail.kind")}
  and case mail.kind when 'invitation' then elections.status in ('draft', 'frozen', 'scheduled', 'open')
                     when 'nominations' then elections.status = 'draft'
                     when 'nomination_deadline' then elections.status = 'draft' and mail.round = orders.round
                     when 'meeting' then elections.status = 'draft' and mail.round = orders.round
                     when 'reminder' then elections.status = 'open' and mail.round = orders.round
                     when 'dates' then elections.status in ('scheduled', 'open') and mail.round = orders.round
                     when 'decision' then mail.round = orders.round
                     when 'conclusion' then mail.round = orders.round
                     when 'resumption' then elections.status = 'open' and mail.round = orders.round
                     when 'notice' then elections.status in ('scheduled', 'open') and mail.round = orders.round
                     else mail.kind <> '{RELEASE}' end"""

# Sorted by the entries that have the addresses, so that a batch needs few of them.
_ROLL = f"""
select voter, added_at from roll
where election = %b and added_at >= %b and (added_at, voter) > (%b, %b) and {is_recipient("%b::text")}
order by added_at, voter limit %b"""
# With `offset 0` PostgreSQL looks up each voter by the key, even if it has no statistics of the election yet.
_TO_REACH = f"""
select asked.voter from unnest(%(asked)b::bytea[]) with ordinality as asked (voter, place)
left join lateral (select round from mail where election = %(election)b and kind = %(kind)b
                   and mail.voter = asked.voter offset 0) as mailed on true
left join lateral (select true as held from participation where eid = %(eid)b
                   and participation.voter = asked.voter offset 0) as voted on %(kind)b = 'reminder'
cross join lateral (select from roll_tags where election = %(election)b and roll_tags.voter = asked.voter
                    and mailbox is not null offset 0) as addressed
where (mailed.round is null or (%(kind)b in {EACH_ROUND} and mailed.round < %(round)b)) and voted.held is null
order by place"""
_PLACES = """
select asked.voter, known.address_at from unnest(%b::bytea[]) as asked (voter)
cross join lateral (select address_at from roll_tags
                    where election = %b and roll_tags.voter = asked.voter offset 0) as known"""
_SHARING = """
select asked.voter from unnest(%(voters)b::bytea[], %(mailboxes)b::bytea[]) as asked (voter, mailbox)
cross join lateral (
    select from roll_tags as other
    where election = %(election)b and other.mailbox = asked.mailbox and other.voter <> asked.voter
      and (select weight from roll where election = other.election and voter = other.voter) is not null
    limit 1) as shared"""

_NOT_NOTED = """
select participation.voter, participation.voted_at from participation
left join lateral (select true as told from mail where election = %b and kind = 'issued'
                   and mail.voter = participation.voter offset 0) as note on true
cross join lateral (select from roll_tags where election = %b and roll_tags.voter = participation.voter
                    and mailbox is not null offset 0) as addressed
where participation.eid = %b and participation.voted_at > %b and online and note.told is null
order by participation.voted_at limit %b"""

_RETRIES = f"""
select voter from mail
where election = %b and kind = %b and (round = %b or kind not in {EACH_ROUND}) and state in ('deferred', 'held')
  and retry_us <= %b
  and (select {is_recipient("mail.kind")} from roll where roll.election = mail.election and roll.voter = mail.voter)
order by retry_us limit %b"""

_NEWS_AGAIN = f"from mail where state in ('deferred', 'held') and retry_us <= %b and {IS_NEWS}"

# The ballots are published, and the count waits for keys. Trustees whose keys are missing are asked, and reminded once,
# a day later.
_KEYS = f"""
from elections join trustees using (election)
join invited_trustees as invited on invited.election = trustees.election and invited.n = trustees.n
left join released_keys as released
  on released.election = trustees.election and released.number = trustees.number and released.n = trustees.n
left join mail on mail.election = trustees.election and mail.kind = '{RELEASE}' and mail.voter = invited.user_id
left join mail_claims as claims on claims.claim = mail.claim
cross join lateral (select case
    when mail.state is null then 1
    when mail.state in ('deferred', 'held') and mail.retry_us <= %(now)b then mail.round
    when mail.round = 1 and mail.state <> 'claimed' and claims.claimed_us <= %(now)b - %(after)b then 2
  end as round) as due
where elections.status = 'published' and elections.erased_at is not null and invited.invited_at is not null
  and released.released_at is null and due.round is not null and elections.meeting is null and {COUNT_MAY_START}"""
_ASKED = f"""
select distinct elections.election, '{RELEASE}' as kind, due.round::bigint as round, {_ELECTION} {_KEYS}"""
_TRUSTEES = f"select invited.user_id {_KEYS} and elections.election = %(election)b and due.round = %(round)b"
_INVITED_AT = "select user_id, invited_at from invited_trustees where election = %b and user_id = any(%b)"
REMIND_TRUSTEES_US = 86_400_000_000

_LOST = """
select claim, election, kind from mail_claims as claims
where not settled and claimed_us < %b
  and exists (select from mail where mail.claim = claims.claim and mail.state = 'claimed')"""

_SENT = """
select claims.claimed_us / 60000000, sum(mailed.count)::bigint from mail_claims as claims
cross join lateral (select count(*) from mail where mail.claim = claims.claim
                    and mail.state not in ('deferred', 'held')) as mailed
where claims.claimed_us > %b group by 1"""


async def _rounds(connection: Connection, query: str, values: Values = ()) -> list[MailRound]:
    return [due._replace(status=Status(due.status)) for due in await fetch(connection, MailRound, query, values)]


async def ordered(connection: Connection) -> list[MailRound]:
    """Rounds that an organiser ordered, and that have voters left."""
    return await _rounds(connection, _ORDERED)


async def issued(connection: Connection) -> list[MailRound]:
    """Elections in which voters voted online and were not told yet."""
    return await _rounds(connection, _ISSUED)


async def deferred(connection: Connection, now_us: int) -> list[MailRound]:
    """Rounds with mails that were certainly not sent, and may be tried again now."""
    return await _rounds(connection, _DEFERRED, (now_us,))


async def keys(connection: Connection, now_us: int) -> list[MailRound]:
    """Elections whose count waits for trustees' keys, if some trustees must be asked or reminded."""
    return await _rounds(connection, _ASKED, {"now": now_us, "after": REMIND_TRUSTEES_US})


async def trustees(connection: Connection, due: MailRound, now_us: int) -> list[bytes]:
    """The trustees who must be mailed in a round of `keys`."""
    values = {"now": now_us, "after": REMIND_TRUSTEES_US, "election": due.election, "round": due.round}
    return await column(connection, _TRUSTEES, values)


async def voters(connection: Connection, due: MailRound, after: Place, limit: int) -> tuple[list[bytes], Place]:
    """The next voters for this round, after the place `after` on the roll, and the place of the last one."""
    found: list[bytes] = []
    while len(found) < limit:
        rows = await select(connection, _ROLL, (due.election, after[0], *after, due.kind, limit - len(found)))
        places = [(added_at, voter) for voter, added_at in rows]
        if not places:
            break
        after = places[-1]
        asked = {"asked": [voter for _, voter in places], **due._asdict()}
        found += await column(connection, _TO_REACH, asked)
    return found, after


async def not_noted(connection: Connection, due: MailRound, after: int, limit: int) -> dict[bytes, int]:
    """Voters who voted online after entry `after` and have no note yet, with the entry of each."""
    return dict(await select(connection, _NOT_NOTED, (due.election, due.election, due.eid, after, limit)))


async def retries(connection: Connection, due: MailRound, now_us: int, limit: int) -> list[bytes]:
    return await column(connection, _RETRIES, (due.election, due.kind, due.round, now_us, limit))


async def news(connection: Connection, now_us: int) -> list[bytes]:
    """Elections with news of nominations to send, or to try again."""
    query = f"select election from nomination_mail where retry_us <= %b union select election {_NEWS_AGAIN}"
    return await column(connection, query, (now_us, now_us))


async def news_retries(connection: Connection, election: bytes, now_us: int, limit: int) -> list[bytes]:
    query = f"select voter {_NEWS_AGAIN} and election = %b order by retry_us limit %b"
    return await column(connection, query, (now_us, election, limit))


async def lost(connection: Connection, before_us: int) -> list[Lost]:
    """Claims from before `before_us` without a report."""
    return await fetch(connection, Lost, _LOST, (before_us,))


async def sent_since(connection: Connection, since_us: int) -> dict[int, int]:
    """How many mails were sent, or may have been, by the minute of their claim."""
    return dict(await select(connection, _SENT, (since_us,)))


async def claimed(connection: Connection, claim: bytes) -> list[bytes]:
    """The voters of a claim without a report."""
    return await column(connection, "select voter from mail where claim = %b and state = 'claimed'", (claim,))


async def places(connection: Connection, election: bytes, wanted: Sequence[bytes]) -> dict[bytes, int]:
    """For each voter, the entry whose private part has the address."""
    return dict(await select(connection, _PLACES, (list(wanted), election)))


async def sharing(connection: Connection, election: bytes, members: Sequence[ListedAddress]) -> set[bytes]:
    """Those of the members whose mailbox is also another's on this roll."""
    values = {"voters": [one.voter for one in members], "mailboxes": [one.mailbox for one in members]}
    return set(await column(connection, _SHARING, values | {"election": election})) if members else set()


async def holders(connection: Connection, election: bytes, wanted: Sequence[bytes]) -> dict[bytes, bytes]:
    """Those of the voters for whom the holder of their proxy voted, each with that holder."""
    query = "select voter, used_by from proxies where election = %b and voter = any(%b) and used_by is not null"
    return dict(await select(connection, query, (election, list(wanted))))


async def invitations(connection: Connection, election: bytes, wanted: Sequence[bytes]) -> dict[bytes, int]:
    """For each trustee, the entry whose private part has the address."""
    return dict(await select(connection, _INVITED_AT, (election, list(wanted))))
