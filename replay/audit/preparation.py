"""What only an audit checks before the voting: the roll's tree, and that a definition belongs to this log."""

from collections.abc import Callable

from msgspec import UNSET

from ...ledger.format.entry import Entry
from ...ledger.format.frame import FrameError
from ...voting import events as e
from ...voting import tables as t
from ...voting.counting.at_opening import depends_on_roll
from ...voting.election.book import Violation, definition_of
from ...voting.election.listing import is_leaf_of
from ...voting.election.proxies import require_within_cap
from ...voting.election.rounds import RulesFixed
from ...voting.readable import meaning_of
from ...voting.roll_leaf import voter_in
from ...voting.scheme import SCHEME_NAMES, scheme_part
from .rounds import note_round
from .scratch import Spool
from .state import AuditedElection, AuditState, ListedRoll, SchemeAudit, checks

VOTER_BYTES = 16
AUDITS: dict[str, Callable[[AuditState, AuditedElection], SchemeAudit]] = {
    name: scheme_part(name, "audit") for name in SCHEME_NAMES
}
"""Each scheme's `SchemeAudit`. All are imported now, because they also check entries that come before an opening."""


@checks
def term_opened(state: AuditState, event: e.TermOpened, entry: Entry) -> None:
    """Followers accept this entry only from the node that it names. So it shows who appended the entries after it."""
    state.findings.leaders.append((entry.index, event.node))


@checks
def pages_published(state: AuditState, event: e.PagesPublished, entry: Entry) -> None:
    state.pages.add(event.digest.hex())


@checks
def drafted(state: AuditState, event: e.ElectionDrafted, entry: Entry) -> None:
    state.elections[event.election] = AuditedElection(event.election, state.tables, state.scratch)


@checks
def cancelled(state: AuditState, event: e.ElectionCancelled, entry: Entry) -> None:
    election = state.elections[event.election]
    election.is_concluded = meaning_of(entry) == "ElectionConcluded"
    election.spill()


# -- the roll


@checks
def roll_listed(state: AuditState, event: e.RollListed, entry: Entry) -> None:
    _list_leaves(state, entry.index, state.elections[event.election], event.leaves, event.first)


@checks
def roll_frozen(state: AuditState, event: e.RollFrozen | RulesFixed, entry: Entry) -> None:
    election, is_whole = state.elections[event.election], event.size <= len(event.leaves)
    _list_leaves(state, entry.index, election, event.leaves, 0 if is_whole else election.listed.tree.size)
    listed, election.listed = election.listed, ListedRoll(Spool(state.scratch))
    if event.root != listed.tree.root() or event.size != listed.tree.size:
        state.find("RollRootDiffers", entry.index, "root and size are not those of the leaves")
    on_roll = sum(_is_on_roll(state, event.election, one[:VOTER_BYTES], one[VOTER_BYTES:]) for one in listed.voters)
    if not on_roll == listed.tree.size == election.row.roll_size:
        state.find("RollDiffers", entry.index, "the frozen roll is not made of the voters that were added")


def _is_on_roll(state: AuditState, election: bytes, voter: bytes, leaf: bytes) -> bool:
    row = state.tables.get(t.Voter, election, voter)
    return row is not None and is_leaf_of(row, leaf)


def _list_leaves(state: AuditState, index: int, election: AuditedElection, leaves: list[bytes], first: int) -> None:
    """Sorted leaves of one kind are sorted by voter. So a voter who is there twice follows itself."""
    if not first:
        election.listed = ListedRoll(Spool(state.scratch))
    listed = election.listed
    row = [listed.last_leaf, *leaves]
    if first != listed.tree.size or row != sorted(row):
        state.find("RollUnsorted", index, "the leaves are not in order")
    listed.last_leaf = row[-1]
    listed.tree.extend(leaves)
    for leaf in leaves:
        try:
            voter = voter_in(leaf)
        except FrameError as error:
            state.find("MalformedEvent", index, f"a leaf of the roll: {error}")
            continue
        if voter == listed.last_voter:
            state.find("VoterTwiceOnRoll", index, f"voter {voter.hex()}")
        else:
            listed.voters.append(voter + leaf)
            listed.last_voter = voter


# -- the definition


@checks
def opened(state: AuditState, event: e.ElectionOpened, entry: Entry) -> None:
    definition, index = definition_of(event.definition), entry.index
    election = state.elections[event.election]
    election.first_roll = election.franchises() if definition.late_voters and depends_on_roll(definition) else None
    _check_proxy_cap(state, index, election.row.meeting or event.election, definition.proxies or 0)
    origin = None if state.membership is None else state.membership.origin
    if definition.origin != origin or bytes.fromhex(definition.genesis) != state.genesis:
        state.find("WrongLedger", index, "the definition is for another ledger")
    if definition.pages is not UNSET and definition.pages not in state.pages:
        state.find("PagesUnknown", index, "the definition names pages that were never published")
    note_round(state, event, entry)
    election.scheme = AUDITS[definition.scheme](state, election)


def _check_proxy_cap(state: AuditState, index: int, election: bytes, cap: int) -> None:
    """Rules read rows by their keys, and this one needs all proxies of the election or meeting."""
    if (count := state.tables.get(t.ProxyCount, election)) and count.given > cap:
        try:
            require_within_cap((row.holder for row in state.tables.under(t.Proxy, election) if row.holder), cap)
        except Violation as violation:
            state.find(violation.finding, index, violation.detail)
