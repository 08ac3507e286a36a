"""Queries of `history`: the corrections that follow from it, and a roll as it was before them."""

from collections import Counter, defaultdict
from collections.abc import Sequence

from msgspec import UNSET, json
from msgspec.structs import replace

from ...ledger.format.entry import parse
from ...voting import events as e
from ...voting import tables as t
from ...voting.counting.at_opening import OtherVerdict, depends_on_roll, verdicts_at_opening
from ...voting.definitions.definition import decode_definition
from ...voting.election.roll import listed_columns, listed_franchise_of
from ...voting.franchise import Franchise
from ...voting.history import Correction, Subject, corrections_in
from ...voting.weight import joined
from ..db.rows import Connection, fetch, quoted, select
from ..roll import franchises
from .queries import ElectionRow

# A definition has one spelling, and no bare quote in a text. So it need not be decoded.
_SUBJECTS = """
select elections.election, coalesce(opened_at, 0) as opened_at, coalesce(closes_us, 0) as closes_us,
       coalesce(position('"way":'::bytea in definition) > 0, false) as signs_acts,
       coalesce(meeting, '') as meeting, coalesce(began_at, 0) as meeting_began_at
from elections left join meeting_progress as progress on progress.election = meeting
where elections.election = any(%b)
  and (exists (select from history where election = elections.election and made_at > opened_at)
       or exists (select from history where election = meeting and made_at > began_at))"""
_HISTORY = t.TABLES[t.History.table]
_ROWS = f"""
select {quoted(_HISTORY.columns)}, at from unnest(%b::bytea[], %b::bigint[]) as wanted (election, since)
join history using (election) where made_at > since or kind = 'organiser' order by made_at"""


async def corrections(connection: Connection, elections: Sequence[bytes]) -> dict[bytes, list[Correction]]:
    """Of those of the elections that may have some."""
    subjects = await fetch(connection, Subject, _SUBJECTS, (list(elections),))
    if not subjects:
        return {}
    since = {one.election: one.opened_at for one in subjects if one.opened_at}
    since |= {one.meeting: one.meeting_began_at for one in subjects if one.meeting_began_at}
    histories: dict[bytes, list[t.History]] = defaultdict(list)
    for values in await select(connection, _ROWS, (list(since), list(since.values()))):
        row = _HISTORY.read(values)
        assert isinstance(row, t.History)
        histories[row.election].append(row)
    return {one.election: corrections_in(one, histories) for one in subjects}


async def other_verdicts(connection: Connection, row: ElectionRow) -> list[OtherVerdict | None]:
    """For each question, what its verdict would be with the roll of the opening. Empty before the count."""
    if row.tally is None:
        return []
    definition = decode_definition(row.definition or b"")
    earlier = await roll_at_opening(connection, row.election) if depends_on_roll(definition) else None
    if earlier is None:
        return [None] * len(definition.questions)
    return verdicts_at_opening(definition, json.decode(row.tally), earlier)


async def roll_at_opening(connection: Connection, election: bytes) -> Counter[Franchise] | None:
    """How many voters each franchise had at the opening. For a vote of a meeting, its members when that began. None if
    the roll has not changed since.
    """
    query = """select source, since from (
                   select coalesce(meeting, elections.election) as source, coalesce(began_at, opened_at) as since
                   from elections left join meeting_progress as progress on progress.election = meeting
                   where elections.election = %b) as start
               where exists (select from history where election = source and made_at > since and voters > 0)"""
    found = await select(connection, query, (election,))
    return await _roll_at(connection, *found[0]) if found else None


# Whoever was added or changed after the entry, as they are now.
_LISTED = """voter, case when guest is not true and weight is not null then coalesce(listed_weight, weight) end,
coalesce(case when listed_weight is null then decimals else listed_decimals end, 0),
coalesce(case when listed_weight is null then "group" else listed_group end, ''), added_at"""
_DIFFERING = f"""
select {_LISTED} from roll where election = %(election)b and added_at > %(index)s
union
select {_LISTED} from history join roll using (election, voter) where election = %(election)b and made_at > %(index)s"""
_ENTRIES = """
select header, public from ledger_entry where index = any(%(added)s::bigint[] || array(
    select made_at from history where election = %(election)b and made_at < %(index)s and voter = any(%(voters)b)))
order by index"""


async def _roll_at(connection: Connection, election: bytes, index: int) -> Counter[Franchise]:
    """Begins with the roll as it is, so that the work grows with the changes and not with the roll."""
    roll, place = await franchises.listed(connection, election), {"election": election, "index": index}
    differing = await select(connection, _DIFFERING, place)
    roll -= Counter(Franchise(joined(weight, decimals), group) for _, weight, decimals, group, _ in differing if weight)
    added_at = {voter: at for voter, *_, at in differing if at < index}
    wanted = place | {"voters": list(added_at), "added": list(set(added_at.values()))}
    voters: dict[bytes, t.Voter] = {}
    for header, public in await select(connection, _ENTRIES, wanted):
        match event := e.read_event(parse(header, public)):
            case e.VotersAdded():
                voters |= {row.voter: row for row in event.rows() if row.voter in added_at}
            case e.VoterChanged():
                given = {"weight": event.weight, "decimals": event.decimals, "group": event.group}
                changes = {name: value for name, value in given.items() if value is not UNSET}
                changes |= listed_columns(event.listed)
                voters[event.voter] = replace(voters[event.voter], **changes)
            case e.GuestMarked():
                voters[event.voter] = replace(voters[event.voter], guest=event.guest)
    return roll + Counter(listed_franchise_of(voter) for voter in voters.values() if voter.weight and not voter.guest)
