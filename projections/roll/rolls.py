"""Who is on a roll: one voter, all of them, and their sums."""

from collections.abc import AsyncIterator, Iterable, Mapping
from typing import NamedTuple

from psycopg.rows import tuple_row

from ...ledger.format.entry import decode_map
from ...voting.election.addresses import Tags
from ...voting.weight import Weight, joined
from ..db.rows import Connection, column, select

READ_AT_ONCE = 500


class Listed(NamedTuple):
    """What is public of a voter, and the entry whose private part has the rest."""

    voter: bytes
    weight: Weight
    address_at: int | None
    group: str
    key: bytes


class KnownVoter(NamedTuple):
    """A voter who is or was on the roll. Without anything private, `tag` and `address_at` are None."""

    voter: bytes
    tag: bytes | None
    address_at: int | None
    added_at: int
    is_on_roll: bool
    changed_at: int


# `offset 0` makes PostgreSQL find each voter by the key. It knows nothing about a new election, and would compare every
# voter with every other.
_BY = """select found.voter from unnest(%({0})b::bytea[]) as asked (name) cross join lateral (
    select voter from roll_tags where election = %(election)b and {0} = asked.name offset 0) as found"""
_KNOWN = f"""
select asked.voter, hidden.tag, hidden.address_at, listed.added_at, listed.weight is not null, listed.at
from ({" union ".join(map(_BY.format, Tags._fields))} union select unnest(%(voters)b::bytea[])) as asked
cross join lateral (select * from roll where election = %(election)b and voter = asked.voter offset 0) as listed
left join lateral (select * from roll_tags where election = %(election)b and voter = asked.voter
                   offset 0) as hidden on true"""
# On a stranger's roll the tag does not count: the answer would tell whether an address was guessed.
_FOREIGN = """
select voter from unnest(%(voters)b::bytea[], %(tags)b::bytea[]) as asked (voter, tag)
where (select true from users where user_id = asked.voter union all
       select true from trustee_tags where user_id = asked.voter union all
       select true from roll_tags where voter = asked.voter and tag <> asked.tag and election <> %(election)b union all
       select true from roll as other where voter = asked.voter
           and (select true from roll where election = %(election)b and voter = asked.voter) is null
           and (select organiser <> %(user)b and position(%(user)b in coalesce(organisers, '')) = 0
                from elections where election = other.election) limit 1)"""
_VOTED = """
select voter from participation join elections using (eid)
where election = %(election)b and voter = any(%(voters)b) and voted_at is not null
union select voter from attendance where election = %(election)b and voter = any(%(voters)b) and since_us > 0
union select voter from proxies join elections using (election)
where election = %(election)b and voter = any(%(voters)b) and holder > '' and eid is null"""


async def known(
    connection: Connection, election: bytes, tags: Iterable[Tags], voters: Iterable[bytes]
) -> list[KnownVoter]:
    """All who have one of these ids, or the tag, the mailbox or the number of one of these `Tags`."""
    asked = list(tags)
    values = {
        "tag": [one.tag for one in asked],
        "mailbox": list({one.mailbox or one.tag for one in asked}),
        "number_tag": [one.number_tag for one in asked if one.number_tag],
    }
    return [
        KnownVoter(*row)
        for row in await select(connection, _KNOWN, values | {"election": election, "voters": list(voters)})
    ]


async def foreign(connection: Connection, election: bytes, user: bytes, tags: Mapping[bytes, bytes]) -> set[bytes]:
    """Of ids, each with the tag that it is to have: those that are somebody else's outside this election, or
    would come from a roll that `user` does not organise.
    """
    values = {"voters": list(tags), "tags": list(tags.values()), "election": election, "user": user}
    return set(await column(connection, _FOREIGN, values))


async def has_voting_begun(connection: Connection, election: bytes) -> bool:
    """As the leader asks it in `voting/election/lookalikes.py`, like the next."""
    query = """select true from elections left join meeting_progress using (election)
               where election = %b and (eid is not null or vote_opened_at > 0)"""
    return bool(await select(connection, query, (election,)))


async def having_voted(connection: Connection, election: bytes, voters: Iterable[bytes]) -> set[bytes]:
    """Those of the voters who have voted. In a meeting, those who came or are represented."""
    return set(await column(connection, _VOTED, {"election": election, "voters": list(voters)}))


async def version(connection: Connection, election: bytes) -> int:
    """The entry that changed the roll last. 0 if none has."""
    return max(await column(connection, "select at from roll_versions where election = %b", (election,)), default=0)


async def is_unedited(connection: Connection, election: bytes, since: int, until: int) -> bool:
    """Tells whether only an opening has changed the roll between these two versions.

    An opening merges classes and leaves out groups. Its entries have no `command`, unlike those of an edit.
    """
    if since >= until:
        return since == until
    query = """select kind, public from ledger_entry
               where index > %b and index <= %b and position(%b in public) > 0
                 and kind in ('VotersAdded', 'VoterChanged', 'CodesGiven', 'GuestMarked') order by index desc"""
    async with connection.transaction(), connection.cursor("edits", row_factory=tuple_row) as cursor:
        await cursor.execute(query, (since, until, election), binary=True)
        async for kind, public in cursor:
            event = decode_map(public)
            if event["election"] == election and (kind != "VoterChanged" or "command" in event):
                return False
    return True


async def everybody(connection: Connection, election: bytes) -> AsyncIterator[list[Listed]]:
    """Everybody on the roll, some at a time, in the order of the entries."""
    # An erasure moves the addresses of the others.
    query = """select voter, weight, decimals,
                      (select address_at from roll_tags where election = roll.election and voter = roll.voter),
                      coalesce(roll.group, ''), coalesce(key, '')
               from roll where election = %b and weight is not null order by added_at, voter"""
    async with connection.transaction(), connection.cursor("everybody", row_factory=tuple_row) as cursor:
        await cursor.execute(query, (election,), binary=True)
        while found := await cursor.fetchmany(READ_AT_ONCE):
            yield [Listed(voter, joined(weight, decimals), *rest) for voter, weight, decimals, *rest in found]
