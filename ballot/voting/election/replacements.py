"""Another number, name or address gives a member a new id. The nodes remember which id replaced which.

A correction is two entries: one takes the old id off the roll, and the next puts the new one on. Their natural keys
name both ids, so the log needs no further field, and earlier versions read it as a removal and an addition.
"""

from typing import NamedTuple

from ...ledger.decision import Known
from ...ledger.format.entry import Entry
from .. import tables as t
from ..life_cycle import Status
from ..state import Place, View, put
from .book import Changes, Decided, Denied, change, decision, happens, organised_by, rows_for
from .messages import Command, Event, Id
from .roll import AddVoters, NewVoter, VoterChanged, add_voters, weight_of

_MARK = b"correction"
_FROM_LIST = b"list"
_KEY_BYTES = len(_MARK) + 3 * 16 + 1


class Replaced(NamedTuple):
    old: bytes
    new: bytes

    def keys(self, command: bytes) -> tuple[bytes, bytes]:
        """The natural keys of the removal and of the addition."""
        both = _MARK + self.old + self.new + command
        return both + b"\0", both + b"\1"


def from_list(command: bytes) -> bytes:
    """Marks a command's id: its changes come from a list, so a later list may take them back."""
    return command[: -len(_FROM_LIST)] + _FROM_LIST


def is_from_list(key: bytes) -> bool:
    """`key` is one of the natural keys of a correction."""
    return key[:-1].endswith(_FROM_LIST)


def correcting_command(key: bytes) -> bytes | None:
    """The id of the command, if this is one of the natural keys of a correction."""
    return key[len(_MARK) + 2 * 16 : -1] if len(key) == _KEY_BYTES and key.startswith(_MARK) else None


def replacement_in(event: Event) -> Replaced | None:
    """The ids, if the event is one of the two of a correction."""
    key = event.command or b""
    if correcting_command(key) is None:
        return None
    ids = key.removeprefix(_MARK)
    return Replaced(ids[:16], ids[16:32])


@change
def replaced(event: VoterChanged, entry: Entry) -> Changes:
    if (ids := replacement_in(event)) and ids.old == event.voter:
        yield put(t.Replacement, event.election, *ids)


# -- a copy of a roll knows the corrections of its source


class CopyCorrections(Command, frozen=True):
    """`former` has details as they were before a correction, each with the voter whose they were. They come onto the
    draft's roll and leave it in one step, as replaced by that voter.
    """

    command: Id
    election: bytes
    organiser: bytes
    former: list[tuple[NewVoter, Id]]


def _addition(cmd: CopyCorrections, voters: list[NewVoter]) -> AddVoters:
    return AddVoters(cmd.command + b"former", cmd.election, cmd.organiser, voters)


def _copy_rows(cmd: CopyCorrections) -> list[Place]:
    voters = [old for old, _ in cmd.former]
    return rows_for(_addition(cmd, voters)) + [t.Proxy.place(cmd.election, old.voter) for old in voters]


@decision(_copy_rows)
def copy_corrections(view: View, cmd: CopyCorrections, now_us: int) -> Decided:
    """If a change of leader parts its entries, it is sent again and takes the rest off the roll."""
    election = organised_by(view, cmd.election, cmd.organiser)
    if election.status is not Status.DRAFT:
        raise Denied("NotADraft", "the election is not a draft any more")
    missing = {
        old.voter: old
        for old, _ in cmd.former
        if not (view.get(t.VoterTag, cmd.election, old.tag) or view.get(t.Voter, cmd.election, old.voter))
    }
    happenings = add_voters(view, _addition(cmd, list(missing.values())), now_us) if missing else []
    for old, new in cmd.former:
        if old.voter in missing or weight_of(view, cmd.election, old.voter):
            key, _ = Replaced(old.voter, new).keys(cmd.command)
            happenings += happens(VoterChanged(command=key, election=cmd.election, voter=old.voter, weight=0, step=-1))
    return happenings or Known(election.at)
