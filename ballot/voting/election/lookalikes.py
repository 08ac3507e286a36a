"""No second vote through another spelling: whoever may be on the roll already is added only as `distinct`."""

from collections.abc import Callable
from typing import NamedTuple

from .. import tables as t
from ..state import Place, View
from .book import election_of
from .participation import has_voted


class Matches(NamedTuple):
    """The other ids, on the roll or off it, that are the `same` person as a voter; those to which that person was
    `corrected`; and the `spellings` that corrections gave the voter itself. Those who are `alike` are probably the same
    person. Those `sharing` a number, an address or a name are looked for only once voting has begun.

    No row is found by a name, so the leader looks these up (`projections/roll/member_index.py`) and writes them into
    the command at the moment of its decision, in place of whatever the command had.
    """

    same: frozenset[bytes] = frozenset()
    corrected: frozenset[bytes] = frozenset()
    spellings: frozenset[bytes] = frozenset()
    alike: frozenset[bytes] = frozenset()
    sharing: frozenset[bytes] = frozenset()


def voting_rows(election: bytes) -> list[Place]:
    """What `has_voting_begun` reads."""
    return [t.Election.place(election), t.MeetingProgress.place(election)]


def has_voting_begun(view: View, election: bytes) -> bool:
    row, progress = view.get(t.Election, election), view.get(t.MeetingProgress, election)
    return bool((row and row.eid) or (progress and progress.vote_opened_at))


def match_rows(view: View, election: bytes, voters: set[bytes]) -> list[Place]:
    """What a decision reads about the voters in its `Matches`. The `voting_rows` must be loaded."""
    places = [t.Voter.place(election, voter) for voter in voters]
    if not has_voting_begun(view, election):
        return places
    if eid := election_of(view, election).eid:
        return places + [t.Participation.place(eid, voter) for voter in voters]
    return places + [row.place(election, voter) for voter in voters for row in (t.Attendance, t.Proxy)]


def needs_answer(view: View, election: bytes, matches: Matches, is_listed: Callable[[bytes], bool]) -> bool:
    """Whether a new voter resembles somebody who is on the roll, or has a detail of somebody who has voted."""
    return any(map(is_listed, matches.alike)) or any(_may_have_voted(view, election, id_) for id_ in matches.sharing)


def _may_have_voted(view: View, election: bytes, voter: bytes) -> bool:
    """In a meeting, that is whoever came or is represented."""
    if eid := election_of(view, election).eid:
        return has_voted(view, eid, voter)
    attendance, proxy = view.get(t.Attendance, election, voter), view.get(t.Proxy, election, voter)
    return bool((attendance and attendance.since_us) or (proxy and proxy.holder))
