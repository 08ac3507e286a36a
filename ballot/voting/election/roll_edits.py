"""Removes, corrects and adds voters in one step: all of it happens, or nothing.

An edit names the version that it was made from, of the whole roll or of each row. A version is the index of the entry
that made the last change.
"""

from collections.abc import Iterator

import msgspec
from msgspec.structs import asdict

from ...ledger.decision import Known
from ...ledger.format.entry import Entry
from .. import tables as t
from ..franchise import Franchise
from ..life_cycle import Status
from ..state import Place, View, put
from .book import (
    Changes,
    Decided,
    Denied,
    Happening,
    change,
    decision,
    election_of,
    happens,
    organised_by,
    require_draft_version,
    rows_for,
)
from .guests import GuestMarked
from .lookalikes import Matches, needs_answer
from .meetings import AttendanceChanged, MarkAttendance
from .messages import Command, Count, Id, OrderBytes
from .replacements import Replaced
from .roll import (
    AddVoters,
    ChangeVoter,
    NewVoter,
    VoterChanged,
    VotersAdded,
    add_voters,
    change_voter,
    has_key,
    listed_franchise_of,
    require_free_keys,
    roll_version,
    weight_of,
)
from .voting_codes import CodesGiven

MAX_EDITS = 100
"""The leader decides on a command without a pause."""


class VoterEdit(msgspec.Struct, frozen=True, forbid_unknown_fields=True, array_like=True):
    """Takes `old` off the roll, and puts `new` on it. With the same id in both, only weight and group change.

    `new` has its earlier id if it was on the roll in this spelling before. `version`: of the row of `old`. `distinct`:
    `new` is neither the member who had this spelling before a correction, nor one whom it resembles.
    """

    old: Id | None
    new: NewVoter | None
    version: Count | None = None
    distinct: bool = False

    @property
    def ids(self) -> set[bytes]:
        return {voter for voter in (self.old, self.new.voter if self.new else None) if voter}


class EditRoll(Command, frozen=True):
    """`version`: of the whole roll. `eid` is empty in a draft. An `order` covers one removal or one addition."""

    command: Id
    election: bytes
    organiser: bytes
    edits: list[VoterEdit]
    eid: bytes = b""
    version: Count | None = None
    order: OrderBytes | None = None
    matches: dict[bytes, Matches] = msgspec.field(default_factory=dict)
    draft_version: int | None = None  # It allows names on the servers.
    key_holders: list[Id] | None = None  # See `require_free_keys`.

    @property
    def voters(self) -> list[NewVoter]:
        return [edit.new for edit in self.edits if edit.new]


@change
def version_raised(event: VotersAdded | VoterChanged | CodesGiven, entry: Entry) -> Changes:
    if not isinstance(event, VotersAdded) or event.voters:
        yield put(t.RollVersion, event.election)


@change
def removal_noted(event: VoterChanged, entry: Entry) -> Changes:
    if not event.weight:
        yield put(t.Removal, event.election, event.voter)


def _keys(cmd: EditRoll, edit: VoterEdit) -> tuple[bytes, bytes]:
    """The natural keys of the entries that take the old voter off, and put the new one on."""
    old, new = edit.old or b"", edit.new.voter if edit.new else b""
    if old and new and old != new:
        return Replaced(old, new).keys(cmd.command)
    return cmd.command + old, cmd.command + new


def _edit_rows(cmd: EditRoll) -> list[Place]:
    places = [t.RollVersion.place(cmd.election), t.Meeting.place(cmd.election)]
    places += rows_for(AddVoters(cmd.command, cmd.election, cmd.organiser, cmd.voters, key_holders=cmd.key_holders))
    for edit in cmd.edits:
        places += map(t.Done.place, _keys(cmd, edit))
        for voter in edit.ids:
            places += rows_for(ChangeVoter(cmd.command, cmd.election, cmd.organiser, voter, 0, cmd.eid))
            if edit.old:
                places += rows_for(MarkAttendance(cmd.command, cmd.election, cmd.organiser, voter, True))
    return list(dict.fromkeys(places))


@decision(_edit_rows)
def edit_roll(view: View, cmd: EditRoll, now_us: int) -> Decided:
    """A change of leader can part its entries. Sent again, it goes on where it stopped."""
    election = organised_by(view, cmd.election, cmd.organiser)
    require_draft_version(election, cmd.draft_version)
    named = [voter for edit in cmd.edits for voter in edit.ids]
    if len(cmd.edits) > MAX_EDITS:
        raise Denied("MalformedCommand", f"one command changes at most {MAX_EDITS} voters")
    done = {key: row.at for edit in cmd.edits for key in _keys(cmd, edit) if (row := view.get(t.Done, key))}
    edits = [edit for edit in cmd.edits if _keys(cmd, edit)[bool(edit.new)] not in done]
    if not done:
        _require_current(view, cmd)
    _require_one_vote_each(view, cmd, edits)
    if len(set(named)) < len(named):
        raise Denied("BadVoter", "a voter is named twice")
    require_free_keys(view, cmd.election, _new_keys(view, cmd.election, edits), cmd.key_holders)

    happenings, added = [], []
    for edit in edits:
        if edit.new and not edit.old and view.get(t.Voter, cmd.election, edit.new.voter) is None:
            added.append(edit.new)
        else:
            happenings += [new for step in _steps(view, cmd, edit, now_us) for new in step]
    if added:
        leaving = sum(edit.new is None for edit in edits)
        addition = AddVoters(cmd.command, cmd.election, cmd.organiser, added, cmd.order)
        happenings += add_voters(view, addition, now_us, leaving)
    return happenings or Known(max(done.values(), default=election.at))


def _require_current(view: View, cmd: EditRoll) -> None:
    if cmd.version not in (None, roll_version(view, cmd.election)):
        raise Denied("RollChanged", "the roll has changed meanwhile: look at it again")
    for edit in cmd.edits:
        if edit.old is None:
            continue
        row = view.get(t.Voter, cmd.election, edit.old)
        if row is None:
            raise Denied("UnknownVoter", "there is no such voter on the roll")
        if edit.version not in (None, row.at) or (not row.weight and _is_replaced(view, cmd, edit.old)):
            raise Denied("RollChanged", "this row has changed meanwhile: look at the roll again")


def _new_keys(view: View, election: bytes, edits: list[VoterEdit]) -> Iterator[tuple[bytes, bytes]]:
    """(voter, key) of the codes that come onto the roll. A corrected member keeps theirs."""
    for edit in edits:
        if edit.new and edit.new.key and not any(has_key(view, election, voter, edit.new.key) for voter in edit.ids):
            yield edit.new.voter, edit.new.key


def _is_replaced(view: View, cmd: EditRoll, voter: bytes) -> bool:
    return any(weight_of(view, cmd.election, other) for other in cmd.matches.get(voter, Matches()).spellings)


def _require_one_vote_each(view: View, cmd: EditRoll, edits: list[VoterEdit]) -> None:
    """Nobody who is put on the roll may be there afterwards under another id."""
    leaving = {edit.old for edit in edits if edit.old and not (edit.new and edit.new.voter == edit.old)}
    coming = {edit.new.voter for edit in edits if edit.new}

    def will_be_listed(voter: bytes) -> bool:
        return voter in coming or (voter not in leaving and bool(weight_of(view, cmd.election, voter)))

    for edit in edits:
        if edit.new is None:
            continue
        new, matches = edit.new, cmd.matches.get(edit.new.voter, Matches())
        owner, row = view.get(t.VoterTag, cmd.election, new.tag), view.get(t.Voter, cmd.election, new.voter)
        if new.tag and (owner.voter if owner else None) != (row.voter if row else None):
            raise Denied("RollChanged", "the roll has changed meanwhile: look at it again")
        is_listed, label = bool(row and row.weight), new.private.label or "this voter"
        if is_listed and new.voter == edit.old:
            continue
        if is_listed or any(map(will_be_listed, matches.same)):
            raise Denied("AlreadyOnRoll", f"{label} is on the roll already")
        is_extra_vote = not (edit.old and weight_of(view, cmd.election, edit.old))
        if is_extra_vote and not edit.distinct and any(map(will_be_listed, matches.corrected)):
            raise Denied("WasCorrected", f"{label} was corrected, and is on the roll with other details")
        if not (edit.old or edit.distinct) and needs_answer(view, cmd.election, matches, will_be_listed):
            raise Denied("MayBeOnRoll", f"{label} may be a member with other details: if not, say `distinct`")


def _steps(view: View, cmd: EditRoll, edit: VoterEdit, now_us: int) -> Iterator[list[Happening]]:
    """The entries of one edit. What is so already needs none."""
    (off_key, on_key), new = _keys(cmd, edit), edit.new
    about = cmd.election, cmd.organiser
    old = view.get(t.Voter, cmd.election, edit.old) if edit.old and not (new and new.voter == edit.old) else None
    # The correction of a voter who is off the roll has its first entry too, for the link between the two ids.
    if old and (old.weight or (new and not view.get(t.Done, off_key))):
        yield change_voter(view, ChangeVoter(off_key, *about, old.voter, 0, cmd.eid, order=cmd.order), now_us)
    if new is None:
        return
    franchise, earlier = Franchise(new.weight, new.group), view.get(t.Voter, cmd.election, new.voter)
    is_fixed = election_of(view, cmd.election).status is not Status.DRAFT
    if is_fixed and old and old.weight and franchise != listed_franchise_of(old):
        raise Denied("NotADraft", "weights are fixed once an election is opened, and so are groups")
    if earlier is None:
        yield add_voters(view, AddVoters(on_key, *about, [new], cmd.order), now_us, leaving=int(bool(old)))
    elif franchise != listed_franchise_of(earlier):
        back = ChangeVoter(on_key, *about, new.voter, new.weight, cmd.eid, new.group, cmd.order)
        yield change_voter(view, back, now_us)
    if earlier and new.key and (old or new.key != earlier.key):  # A corrected member's letter may be printed already.
        keys = [(new.voter, new.key)]
        yield happens(CodesGiven(election=cmd.election, eid=cmd.eid, keys=keys, replaced=int(bool(earlier.key))))
    if old and old.guest != bool(earlier and earlier.guest):
        yield happens(GuestMarked(election=cmd.election, voter=new.voter, guest=old.guest))
    # Who is corrected at the door has not left, and who has left did come.
    if old and (came := view.get(t.Attendance, cmd.election, old.voter)) and came.since_us:
        marked = view.get(t.Attendance, cmd.election, new.voter)
        if not (marked and marked.since_us and marked.present == came.present):
            fields = MarkAttendance(cmd.command + new.voter, *about, new.voter, came.present)
            yield happens(AttendanceChanged(**asdict(fields)))
