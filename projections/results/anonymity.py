"""Reads what `voting/anonymity.py` needs to know of a vote: as it stands, or as it will be after the next action."""

from collections import Counter
from collections.abc import Mapping
from typing import Literal

from ...voting.anonymity import NOT_YET, AnonymitySet, Ballots, Candidacy, EarlierVote, anonymity_sets
from ...voting.drafts.draft import ElectionDraft
from ...voting.election.roll_call import drops_weights
from ...voting.franchise import Franchise
from ...voting.identity import folded
from ...voting.life_cycle import BEFORE_CLOSE, TALLIED
from ...voting.vote_links import Lineage
from ...voting.weight import joined
from ..db.private import PrivateReader
from ..db.rows import Connection, select
from ..elections import queries
from ..elections.queries import ElectionRow
from ..meetings import meetings
from ..roll import franchises, proxies, roll_views
from ..roll.paper import SLIP

Action = Literal["close", "hands", "withdraw"]
"""Closing the vote now, taking all remaining votes by hand or on paper, and withdrawing or reinstating a candidate."""

MAX_COMPARED = 10_000
"""Larger rolls are not read voter by voter, to compare rounds or to find the ballots of one person."""

_BALLOTS = f"""
select case when is_listed then listed_weight else weight end,
       coalesce(case when is_listed then listed_decimals else decimals end, 0),
       coalesce(case when is_listed then listed_group else roll.group end, ''), count(*), max(own.voted_at),
       own.online is false, case when own.online is false then {SLIP.format(own="own")} else false end,
       case when %(all_named)b or roll.voter = any(%(named)b::bytea[]) then roll.voter end
from roll left join lateral (select * from participation where eid = %(eid)b and voter = roll.voter offset 0) as own
    on true
cross join lateral (select listed_weight is not null and %(eid)b = ''::bytea as is_listed) as before_the_opening
where election = %(roll)b and weight is not null and guest is not true
  and (%(only)b::bytea[] is null or roll.voter = any(%(only)b::bytea[]))
group by 1, 2, 3, 6, 7, 8, width_bucket(own.voted_at, %(changes)b::bigint[])"""
_CANDIDACIES = """
select made_at, question, option from corrections
where election = %b and made_at > %b and kind in ('withdrawn', 'reinstated') order by made_at"""


async def sets_of(
    connection: Connection,
    row: ElectionRow,
    draft: ElectionDraft,
    action: Action | None = None,
    candidate: tuple[int, int] = (0, -1),
    *,
    with_earlier: bool = True,
    moves: Mapping[Franchise, Franchise] | None = None,
    private: PrivateReader | None = None,
) -> list[AnonymitySet]:
    """Before the close it assumes that everybody who still can will vote online. A named vote has no sets.
    `moves` are those that the opening of a draft will make.

    A warning passes `private`, and so also counts a person with several ballots once, and compares rounds outside
    meetings. A result does not, because neither an erasure nor an upgrade may change what it states.
    """
    if draft.is_named:
        return []
    earlier = await _earlier(connection, row, draft) if with_earlier and (row.meeting or private) else None
    persons = await _persons(connection, private, row) if private else {}
    all_named = bool(earlier or persons)
    if row.eid is None:
        expected = await _expected(connection, row, draft, moves or {}, all_named=all_named)
        return anonymity_sets(expected, (), earlier, persons=persons)
    changes = await _candidacies(connection, row, draft)
    is_forecast = action is None and row.status in BEFORE_CLOSE
    if is_forecast and not (changes or all_named or draft.proxies or row.voted_offline):
        ballots = [Ballots(*pair) for pair in (await franchises.on_roll(connection, row.election)).items()]
    else:
        ballots = await _on_roll(connection, row, draft, changes, all_named=all_named)
    if action == "close" or row.status not in BEFORE_CLOSE:
        ballots = [part for part in ballots if part.at != NOT_YET]
    elif action == "hands":
        ballots = [part._replace(offline=True) if part.at == NOT_YET else part for part in ballots]
    elif action == "withdraw":
        changes.append(Candidacy(NOT_YET - 1, candidate, draft.questions[candidate[0]].groups))
    return anonymity_sets(ballots, changes, earlier, by_hand=bool(row.meeting), persons=persons)


async def _persons(connection: Connection, private: PrivateReader, row: ElectionRow) -> dict[bytes, bytes]:
    """Maps the ids of a member who has a ballot in each of several groups to one of them.

    The reader of lists has put the group after the name and the number of each such ballot (`Upload.label_groups`).
    """
    roll = row.meeting or row.election
    listed = await franchises.listed(connection, roll) if row.roll_size <= MAX_COMPARED else ()
    labels = tuple({f" ({franchise.group})" for franchise in listed})
    if len(labels) < 2:
        return {}
    first_ids: dict[tuple[str, str], bytes] = {}
    persons = {}
    for member in await roll_views.members(connection, private, roll):
        if (labelled := member.number or member.name).endswith(labels):
            person = folded(min(map(labelled.removesuffix, labels), key=len)), "" if member.number else member.address
            persons[member.voter] = first_ids.setdefault(person, member.voter)
    return persons


async def _on_roll(
    connection: Connection, row: ElectionRow, draft: ElectionDraft, changes: list[Candidacy], *, all_named: bool
) -> list[Ballots]:
    """The ballots of an opened vote, cast or not."""
    holders = await _holders(connection, row) if draft.proxies else {}
    used = dict(await proxies.used(connection, row.election)) if draft.proxies else {}
    named = [*holders, *holders.values(), *used, *used.values()]
    found = await _read(connection, row.election, row.eid, None, None if all_named else named, changes)
    return [part._replace(holder=(holders if part.at == NOT_YET else used).get(part.voter, b"")) for part in found]


async def _expected(
    connection: Connection,
    row: ElectionRow,
    draft: ElectionDraft,
    moves: Mapping[Franchise, Franchise],
    *,
    all_named: bool,
) -> list[Ballots]:
    """The ballots of a vote that opens now. Before a meeting has begun, all its members are expected."""
    source, holders = row.meeting or row.election, await _holders(connection, row) if draft.proxies else {}
    excluded = await meetings.excluded(connection, row.election) if row.meeting else set()
    entitled = await meetings.entitled(connection, source, excluded) if row.meeting else set()
    if holders or entitled or all_named:
        named = None if all_named else [*holders, *holders.values()]
        found = await _read(connection, source, None, list(entitled) or None, named, [])
    else:
        found = [Ballots(*pair) for pair in (await franchises.listed(connection, source)).items()]
    if row.meeting and drops_weights(draft):
        moves = {part.franchise: Franchise(1, moves.get(part.franchise, part.franchise).group) for part in found}
    return [
        part._replace(franchise=moves.get(part.franchise, part.franchise), holder=holders.get(part.voter, b""))
        for part in found
    ]


async def expected_classes(
    connection: Connection, row: ElectionRow, draft: ElectionDraft, moves: Mapping[Franchise, Franchise]
) -> Counter[Franchise]:
    """Counts the voters of each class that a vote has if it opens now."""
    sizes = Counter[Franchise]()
    for part in await _expected(connection, row, draft, moves, all_named=False):
        sizes[part.franchise] += part.size
    return sizes


async def _holders(connection: Connection, row: ElectionRow) -> dict[bytes, bytes]:
    """Who would vote for each represented member."""
    given = await proxies.in_force(connection, row.meeting or row.election)
    return {proxy.voter: proxy.holder for proxy in given if proxy.is_represented or not row.meeting}


async def _read(
    connection: Connection,
    roll: bytes,
    eid: bytes | None,
    only: list[bytes] | None,
    named: list[bytes] | None,
    changes: list[Candidacy],
) -> list[Ballots]:
    """The `named` voters come one by one, and all of them if that is None."""
    values = {"roll": roll, "eid": eid or b"", "only": only, "named": named or [], "all_named": named is None}
    rows = await select(connection, _BALLOTS, values | {"changes": [0, *(change.at for change in changes)]})
    return [
        Ballots(Franchise(joined(weight, decimals), group), size, at or NOT_YET, offline, voter or b"", slip=slip)
        for weight, decimals, group, size, at, offline, slip, voter in rows
    ]


async def _candidacies(connection: Connection, row: ElectionRow, draft: ElectionDraft) -> list[Candidacy]:
    return [
        Candidacy(at, (question, option), draft.questions[question].groups)
        for at, question, option in await select(connection, _CANDIDACIES, (row.election, row.opened_at))
    ]


async def _earlier(connection: Connection, row: ElectionRow, draft: ElectionDraft) -> EarlierVote | None:
    """The counted vote that this one repeats or continues."""
    if row.meeting is None:
        return await _previous_round(connection, row, draft)
    if row.is_meeting:
        return None
    votes = {vote.election: vote for vote in await queries.votes_of(connection, row.meeting)}
    for attempt in Lineage(votes).earlier_attempts(row.election):
        if votes[attempt].status is TALLIED:
            return await _as_earlier(connection, votes[attempt], "repeat")
    first = votes.get(bytes.fromhex(draft.first_round or ""))
    return await _as_earlier(connection, first, "second_round") if first else None


async def _previous_round(connection: Connection, row: ElectionRow, draft: ElectionDraft) -> EarlierVote | None:
    """Leaves out the groups that are asked nothing in this round."""
    previous = await queries.election(connection, bytes.fromhex(draft.first_round)) if draft.first_round else None
    if previous is None or max(previous.roll_size, row.roll_size) > MAX_COMPARED:
        return None
    cause, voters, _ = await _as_earlier(connection, previous, "second_round")
    asked = {own for own in set(voters.values()) if any(question.is_for(own.group) for question in draft.questions)}
    return EarlierVote(cause, {voter: franchise for voter, franchise in voters.items() if franchise in asked})


async def _as_earlier(
    connection: Connection, row: ElectionRow, cause: Literal["repeat", "second_round"]
) -> EarlierVote:
    found = await _read(connection, row.election, row.eid, None, None, [])
    online = {part.voter: part.franchise for part in found if part.at != NOT_YET and not part.offline}
    # After a show of hands, nobody is expected to stay offline.
    return EarlierVote(cause, online, {part.voter for part in found if part.offline and online})
