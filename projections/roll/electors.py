"""Whose vote: the members on a roll for whom a login may vote."""

from dataclasses import dataclass

from ...voting.weight import Weight, joined
from ..db.rows import Connection, column, select
from .proxies import is_present

# This is not a join. Without statistics PostgreSQL would expect many tags for a user, and read the whole roll.
TAG = "(select tag from accounts where user_id = %(user)b limit 1)"
# Each election has its own ids for voters. Only the tag of the address connects them with the account. A login by a
# voting code has no account, and finds the voter whose key it is now. Nor has a login by a personal link, whose `user`
# names the election or meeting, and the voter: see `personal_links.link_user`. A guest is on no vote's roll, and is
# found by the meeting's list. So is a member whose address was corrected there after the vote had opened: see
# `migrations/0990_corrected_addresses.sql`.
_OWN = f"""
select found.voter, found.named_at, roll.key
from (select election, voter, case when tag is distinct from mailbox then address_at end as named_at, null::bytea as key
      from roll_tags where election = elections.election and mailbox = {TAG}
        and (elections.meeting is null and elections.status = 'open' or not address_is_outdated(election, voter, tag))
      union all
      select election, voter, (select address_at from roll_tags where election = code_keys.election
                               and voter = code_keys.voter and tag is distinct from mailbox), key
      from code_keys where election = elections.election and login = %(user)b
      union all
      select election, voter, case when tag is distinct from mailbox then address_at end, null from roll_tags
      where election = elections.election and voter = substring(%(user)b::bytea from 17)
        and substring(%(user)b::bytea for 16) = coalesce(elections.meeting, elections.election)
      union all
      select elections.election, former, (select address_at from roll_tags where election = elections.election
                                          and voter = former and tag is distinct from mailbox), null
      from ids_before_correction(
          elections.election, elections.meeting, {TAG},
          case substring(%(user)b::bytea for 16) when elections.meeting then substring(%(user)b::bytea from 17) end
      ) as former where elections.meeting <> elections.election
     ) as found
cross join lateral (select key from roll where election = found.election and voter = found.voter
                    and weight is not null and (found.key is null or key = found.key) offset 0) as roll
union all
select guest.voter, null, guest.key from vote_guests as guest
where guest.election = elections.election and (
    %(user)b::bytea = elections.meeting || guest.voter
    or (select mailbox from roll_tags where election = elections.meeting and voter = guest.voter) = {TAG}
       and not address_was_corrected(elections.meeting, guest.voter)
    or (select login from code_keys where election = elections.meeting and key = guest.key) = %(user)b)"""
# A proxy waits for its holder until one of the two votes, unless the member is at the meeting in person.
# A holder who was not there when a vote opened cannot vote in it, so then the vote stays with the member.
_WAITING = f"""
from proxies where election = coalesce(elections.meeting, elections.election) and elections.eid is not null
 and (select true from participation where eid = elections.eid and voter = proxies.voter) is null
 and ((select weight from roll where election = elections.election and voter = proxies.holder) is not null
      or (select true from vote_guests where election = elections.election and voter = proxies.holder) is not null)
 and not {is_present("proxies.election", "proxies.voter")}"""
_USED = "from proxies where election = elections.election and used_by is not null"
OF_LOGIN = f"""
select listed.voter, roll.weight, roll.decimals, roll.group, voted.held is not null as began,
       listed.named_at, own.key, listed.holder, voted.online is false as on_paper, roll.guest is true as guest,
       case when voted.online then voted.voted_at end as voted_at
from ({_OWN}) as own
cross join lateral (
    select own.voter, own.named_at, null::bytea as holder
    union all
    select voter, (select address_at from roll_tags where election = elections.election and voter = held.voter),
           own.voter
    from (select voter {_WAITING} and holder = own.voter union all select voter {_USED} and used_by = own.voter) as held
) as listed
cross join lateral (select * from roll where election = elections.election and voter = listed.voter
                    and weight is not null offset 0) as roll
left join lateral (select true as held, online, voted_at from participation
                   where eid = elections.eid and voter = listed.voter offset 0) as voted on true"""
"""For a query that has a row of `elections`, and the value `user`."""

_ELECTORS = f"""
select elector.*,
       elector.holder is null and exists (select {_WAITING} and voter = elector.voter and holder is not null
                                          union all select {_USED} and voter = elector.voter),
       nullif((select voter from code_keys where election = elections.meeting and key = elector.key),
              coalesce(elector.holder, elector.voter))
from elections cross join lateral ({OF_LOGIN}) as elector
where elections.election = %(election)b order by voter, holder nulls last"""


@dataclass(frozen=True, slots=True)
class Elector:
    """`began`: has voted. `named_at`: the entry whose private part has a number or a name, if there is one.

    `key`: of the voting code that signs. `holder`: the login's own member, if it holds this one's proxy.
    `is_represented`: this own member's vote is with a holder. `guest`: on a meeting's list, and no member.
    """

    voter: bytes
    weight: Weight
    group: str
    began: bool
    named_at: int | None
    key: bytes | None = None
    holder: bytes | None = None
    on_paper: bool = False
    guest: bool = False
    voted_at: int | None = None  # The entry with which the member voted online, or began to.
    is_represented: bool = False
    listed_as: bytes | None = None  # Who got `key` last on the meeting's list, if that is another id than in its vote.


async def electors(connection: Connection, election: bytes, user: bytes) -> list[Elector]:
    """The user's own members, and those whose proxies they hold. Who is both comes as the latter."""
    once: dict[bytes, Elector] = {}
    for one in await _electors(connection, election, user):
        once.setdefault(one.voter, one)
    return list(once.values())


async def own_electors(connection: Connection, election: bytes, user: bytes) -> list[Elector]:
    """The members behind the user's mailbox, or the one whose code or personal link signed in."""
    return [one for one in await _electors(connection, election, user) if one.holder is None]


async def awaiting_holder(connection: Connection, vote: bytes) -> list[bytes]:
    """Lists the members on a vote's roll whose ballots wait for their holders."""
    query = f"""
select waiting.voter from elections cross join lateral (select voter {_WAITING} and holder is not null) as waiting
where elections.election = %b
  and (select weight from roll where election = elections.election and voter = waiting.voter) is not null"""
    return await column(connection, query, (vote,))


async def _electors(connection: Connection, election: bytes, user: bytes) -> list[Elector]:
    rows = await select(connection, _ELECTORS, {"election": election, "user": user})
    return [
        Elector(voter, joined(weight, decimals), group or "", *rest) for voter, weight, decimals, group, *rest in rows
    ]
