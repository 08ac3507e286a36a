"""Counts who was present when a meeting's officers were declared elected.

A vote records its roll when it opens, but a declaration has none. Tables keep only today's list, so this reads the log.
"""

import asyncio
from collections.abc import Sequence
from contextlib import suppress

from msgspec import UNSET
from msgspec.structs import replace

from ...ledger.format.entry import parse
from ...voting.events import EventError, GuestMarked, VoterChanged, VotersAdded, read_event
from ...voting.meetings.attendance import periods
from ...voting.meetings.presence import Headcount, Presence, presence
from ...voting.tables import Voter
from ...voting.weight import Weight, joined
from ..db.rows import Connection, select
from ..elections import queries
from ..roll.replacements import newest_ids
from . import attendance, meetings

_LIST_ENTRIES = """
select header, public from ledger_entry
where index between (select drafted_at from elections where election = %(meeting)b)
                and (select max(at) from roll where election = %(meeting)b)
  and kind in ('VotersAdded', 'VoterChanged', 'GuestMarked') and position(%(meeting)b in public) > 0
order by index"""


async def presence_at_declarations(connection: Connection, meeting: meetings.MeetingRow) -> dict[bytes, Presence]:
    """Returns the presence for each declared item, counted as for a vote. It is empty if no quorum is set."""
    election = meeting.election
    items = [vote for vote in await queries.votes_of(connection, election) if vote.declared_us]
    if not (items and meeting.quorum):
        return {}
    entries = await select(connection, _LIST_ENTRIES, {"meeting": election})
    stays = await asyncio.to_thread(periods, await attendance.steps(connection, election))
    newest = await newest_ids(connection, election)
    exclusions = await meetings.excluded_by_vote(connection, election)
    presences = {}
    for item in items:
        excluded = {newest.get(voter, voter) for voter in exclusions.get(item.election, ())}
        weights = await asyncio.to_thread(_weights_at, entries, election, item.declared_us)
        weights = {newest.get(voter, voter): weight for voter, weight in weights.items()}
        members = weights.keys() - excluded
        attendees = {stay.voter for stay in stays if stay.covers(item.declared_us) and stay.holder not in excluded}
        present = _headcount([weights[voter] for voter in members & attendees])
        everybody = _headcount([weights[voter] for voter in members])
        presences[item.election] = presence(present, everybody, meeting.quorum, meeting.quorum_by)
    return presences


def _headcount(weights: Sequence[Weight]) -> Headcount:
    return Headcount(len(weights), sum(weights))


def _weights_at(entries: Sequence[tuple[bytes, bytes]], meeting: bytes, time_us: int) -> dict[bytes, Weight]:
    """Replays the list up to this time, and returns the weight of each member. Void entries change nothing."""
    people: dict[bytes, Voter] = {}
    guests: dict[bytes, bool] = {}
    for header, public in entries:
        entry = parse(header, public)
        if entry.time_us > time_us:
            break
        with suppress(EventError):
            match event := read_event(entry):
                case VotersAdded() if event.election == meeting:
                    people |= {person.voter: person for person in event.rows()}
                case VoterChanged() if event.election == meeting and event.voter in people:
                    decimals = people[event.voter].decimals if event.decimals is UNSET else event.decimals
                    people[event.voter] = replace(people[event.voter], weight=event.weight, decimals=decimals)
                case GuestMarked() if event.election == meeting:
                    guests[event.voter] = event.guest
    return {
        voter: joined(person.weight, person.decimals)
        for voter, person in people.items()
        if person.weight and not guests.get(voter)
    }
