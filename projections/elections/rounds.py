"""Finds the rounds that belong together.

A draft is sealed, so no table says which election it follows. Instead, its id follows from that election's.
"""

from collections import Counter
from itertools import count
from typing import NamedTuple, cast

from ...voting import tables as t
from ...voting.candidacies.sources import on_ballot
from ...voting.drafts.documents import decode_draft
from ...voting.franchise import Franchise
from ...voting.further_rounds.round_changes import ComparedRoll, RollLine
from ...voting.leader.rounds import OpenedRound
from ...voting.life_cycle import CANCELLED
from ...voting.vote_links import further_round_of
from ...voting.weight import joined
from ..db.rows import Connection, column, select

_ELECTIONS, _ROUNDS = t.TABLES[t.Election.table], t.TABLES[t.Round.table]
_DOCUMENTS = ("draft", "definition", "tally")
_COLUMNS = ", ".join("null" if name in _DOCUMENTS else f"elections.{name}" for name in _ELECTIONS.columns)
_FAMILY = f"""
with recursive family (election) as (
    select %b::bytea
    union
    select relative.election from family, lateral (
        select first_round from rounds where election = family.election
        union all select election from rounds where first_round = family.election
        union all select vote.election
        from rounds as own join elections as held using (election)
        join elections as vote on vote.meeting = held.meeting join rounds as other on other.election = vote.election
        where own.election = family.election and own.across_meeting and other.across_meeting
    ) as relative (election)
)
select {_COLUMNS}, elections.at, {", ".join(_ROUNDS.columns)}, coalesce(rounds.at, 0)
from family join elections using (election) left join rounds using (election)
where eid is not null order by opened_at"""
_FOLLOWING = "select election from rounds where first_round = %b"
_UNCOUNTED_BEFORE = """
select earlier.election, own.draft, earlier.draft as earlier_draft
from elections as own join rounds using (election)
join elections as earlier on earlier.meeting = own.meeting and earlier.opened_at < own.opened_at
where own.election = %b and rounds.across_meeting
  and earlier.status in ('closed', 'published') and coalesce(earlier.annulled_at, 0) = 0
order by earlier.opened_at"""
_COMPARED = """
select earlier.weight, earlier.decimals, earlier."group", own.weight, own.decimals, own."group",
       coalesce(earlier.key, '') <> coalesce(own.key, ''), coalesce(voted.issued_at, 0) > 0, count(*)
from (select * from roll where election = %b) as earlier
full join (select * from roll where election = %b) as own using (voter)
left join credentials as voted on voted.eid = %b and voted.voter = own.voter
group by 1, 2, 3, 4, 5, 6, 7, 8"""


async def family_of(connection: Connection, election: bytes) -> list[OpenedRound]:
    """All opened elections on which this one's decision may depend, and itself, in the order of their openings.

    The rows lack draft, definition and count.
    """
    rows = await select(connection, _FAMILY, (election,))
    split = len(_ELECTIONS.columns) + 1
    return [
        OpenedRound(cast(t.Election, _ELECTIONS.read(row[:split])), cast(t.Round, _ROUNDS.read(row[split:])))
        for row in rows
    ]


async def bare_election(connection: Connection, election: bytes) -> t.Election | None:
    """Its row without draft, definition and count."""
    query = f"select {_COLUMNS}, at from elections where election = %b"
    return next((cast(t.Election, _ELECTIONS.read(row)) for row in await select(connection, query, (election,))), None)


async def awaited_vote(connection: Connection, vote: bytes) -> bytes | None:
    """In a meeting with one office each, the first uncounted vote before this one that has one of its candidates.

    Offices are filled in the order in which their counts are published, so a quicker count must not overtake that one.
    """
    for earlier, *drafts in await select(connection, _UNCOUNTED_BEFORE, (vote,)):
        names, earlier_names = (set(on_ballot(decode_draft(draft))) for draft in drafts)
        if names & earlier_names:
            return bytes(earlier)
    return None


class LaterRounds(NamedTuple):
    """`rounds` are neither cancelled nor annulled, the oldest first. `next_id` is the one for another draft."""

    rounds: list[t.Election]
    next_id: bytes


async def drafted_rounds(connection: Connection, first: bytes) -> tuple[dict[bytes, t.Election], bytes]:
    """The rounds whose ids follow from this election's, even cancelled ones, and the id for another."""
    found: dict[bytes, t.Election] = {}
    for attempt in count():
        next_id = further_round_of(first, attempt)
        if (row := await bare_election(connection, next_id)) is None:
            break
        found[next_id] = row
    return found, next_id


async def later_rounds(connection: Connection, first: bytes) -> LaterRounds:
    """Those that follow this election directly, drafts included."""
    found, next_id = await drafted_rounds(connection, first)
    # Earlier versions drew the id at random. So do the repeat of an annulled round, and a corrected one.
    others = [*await column(connection, _FOLLOWING, (first,)), *(row.replaced_by for row in found.values())]
    for election in others:
        if election and election not in found and (row := await bare_election(connection, election)):
            found[election] = row
            others.append(row.replaced_by)
    valid = (row for row in found.values() if row.status is not CANCELLED and not row.annulled_at)
    return LaterRounds(sorted(valid, key=lambda row: row.drafted_at), next_id)


async def compared_roll(connection: Connection, opened: OpenedRound) -> ComparedRoll:
    """Its roll beside that of the round before."""
    lines = Counter[RollLine]()
    for row in await select(connection, _COMPARED, (opened.link.first_round, opened.row.election, opened.row.eid)):
        lines[RollLine(_franchise(*row[:3]), _franchise(*row[3:6]), *row[6:8])] += row[8]
    return lines


def _franchise(weight: int | None, decimals: int | None, group: str | None) -> Franchise | None:
    return Franchise(joined(weight, decimals), group or "") if weight else None
