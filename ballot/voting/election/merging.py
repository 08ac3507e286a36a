"""Right before the opening, voters whom no question tells apart get the same weight and group on the public roll.

These are ordinary changes of a draft's roll, so programs of earlier versions accept them. Each keeps the class that the
organiser's list has, for the console, for copies, and for another opening with other questions.
"""

from decimal import Decimal

from msgspec import UNSET
from msgspec.structs import replace

from ...ledger.decision import Known
from ...ledger.format.entry import Entry
from .. import tables as t
from ..franchise import Franchise
from ..life_cycle import Status
from ..state import Place, View, put
from .book import Changes, Decided, Denied, Happening, change, decision, happens, organised_by, require_draft_version
from .messages import Command, Id, Name, Number, PrivatePart, Weight, read_private
from .roll import ChangeVoter, VoterChanged, as_listed, change_voter, franchise_of, listed_franchise_of

MAX_MERGED = 200
"""The leader decides on a command without a pause."""

WeightClass = tuple[Weight | Decimal, Name]


class MergeClasses(Command, frozen=True):
    """Each of the `voters` gets the class that `moves` has for their listed one, or else that one again."""

    election: bytes
    organiser: bytes
    draft_version: Number
    moves: list[tuple[WeightClass, WeightClass]]
    voters: list[Id]
    unasked: bool = False  # Unused, but nodes of 0.9.0 send it.


class MergedUnasked(PrivatePart, frozen=True):
    """Only in earlier versions. Nothing reads its table, but a replay must fill it as they did."""

    unasked: bool


def _voter_rows(cmd: MergeClasses) -> list[Place]:
    return [row.place(cmd.election, voter) for voter in cmd.voters for row in (t.Voter, t.Proxy)]


@decision(_voter_rows)
def merge_classes(view: View, cmd: MergeClasses, now_us: int) -> Decided:
    election = organised_by(view, cmd.election, cmd.organiser)
    require_draft_version(election, cmd.draft_version)
    if len(cmd.voters) > MAX_MERGED:
        raise Denied("MalformedCommand", f"one command moves at most {MAX_MERGED} voters")
    moves = {Franchise(*old): Franchise(*new) for old, new in cmd.moves}
    happenings: list[Happening] = []
    rows = [row for voter in dict.fromkeys(cmd.voters) if (row := view.get(t.Voter, cmd.election, voter))]
    for row in rows if election.status is Status.DRAFT else ():
        listed = listed_franchise_of(row)
        if row.weight and (wanted := moves.get(listed, listed)) != franchise_of(row):
            move = ChangeVoter(b"", cmd.election, cmd.organiser, row.voter, wanted.weight, group=wanted.group)
            [changed] = change_voter(view, move, now_us)
            happenings += happens(replace(changed.event, command=UNSET, listed=as_listed(listed)))
    return happenings or Known(max((row.at for row in rows), default=election.at))


@change
def merged_unasked(event: VoterChanged, entry: Entry) -> Changes:
    if read_private(entry, MergedUnasked):
        yield put(t.UnaskedMerge, event.election)
