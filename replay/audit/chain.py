"""Checks the log itself: entries, tree, checkpoints, members, recoveries (levels structure, chain and signatures)."""

import re
from contextlib import suppress

from ...ledger.format.checkpoint import Checkpoint, CheckpointError, cosignature_times, read_note
from ...ledger.format.entry import Entry, EntryError, check_link, leaf_of, parse, parse_header
from ...ledger.format.members import ANNOUNCED, CONF_KINDS, Membership, MembershipError, membership_of
from ...ledger.format.recovery import KIND as RECOVERED
from ...ledger.format.recovery import Recovery, contradictions, nodes_in_words, recovery_of
from ...ledger.format.succession import Succession, SuccessionError, UnsignedRecovery
from ...ledger.format.withheld import link_across, parse_leaf
from ...voting.completeness import Gap
from ...voting.outages import Outage
from ..export.records import EndRecord
from .report import RecoveryReport
from .state import AuditState
from .succession import Follower
from .times import TimeCheck
from .verify import check_note, weakness

FOLLOWED = CONF_KINDS | {ANNOUNCED}


class ChainCheck:
    """Takes the records of an export in their order.

    `entry` returns the entry, if its payload can be trusted. `covered` is the size of the newest checkpoint that is at
    its right place.
    """

    def __init__(self, state: AuditState, genesis_hash: bytes | None) -> None:
        self._state, self._pinned = state, genesis_hash
        self._before: Entry | None = None
        self._members: Follower | None = None
        self._times = TimeCheck(state)
        self.covered = 0
        self._largest = 0
        self.checkpoints = 0

    def entry(self, header: bytes, public: bytes) -> Entry | None:
        state = self._state
        place = state.tree.size + 1
        entry, problem = _read(header, public)
        state.tree.append(entry.leaf if entry else leaf_of(header))
        if problem:
            state.find("MalformedEntry", place, problem)
        if place == 1:
            self._check_first(entry)
        if entry is not None:
            self._check_link(entry, place)
        before, self._before = self._before, entry
        if entry is None or problem:
            return None
        self._times.entry(entry, place)
        self._follow_members(entry, before, place)
        self._report(state.completeness.show(entry))
        return entry

    def withheld(self, leaf: bytes) -> None:
        """Takes the leaf of an entry that an extract withholds."""
        state = self._state
        state.tree.append(leaf)
        place = state.tree.size
        before, self._before = self._before, None
        if place == 1:
            self._check_first(None)
        try:
            entry = parse_leaf(place, leaf)
        except EntryError as error:
            state.find("MalformedEntry", place, f"a withheld entry is no leaf: {error}")
            return
        self._report(state.completeness.withhold(entry))
        self._before = entry.bare_header
        if before is not None:  # Otherwise the gap before it was reported already.
            try:
                self._before = link_across(before, entry)
            except EntryError as error:
                state.find("ChainBroken", place, str(error))

    def _report(self, gap: Gap | None) -> None:
        if gap:
            self._state.find("EntryWithheld", gap.position, gap.detail)

    def _check_link(self, entry: Entry, place: int) -> None:
        if self._before is None and place != 1:
            return  # The gap before it was reported already.
        try:
            check_link(self._before, entry)
        except EntryError as error:
            self._state.find("ChainBroken", place, str(error))

    def _check_first(self, entry: Entry | None) -> None:
        if entry is None or entry.kind != "Genesis" or entry.term != 0:
            self._state.find("GenesisMissing", 1, "the log does not start with its genesis")
            return
        self._state.genesis = entry.hash
        if self._pinned is not None and entry.hash != self._pinned:
            detail = f"the genesis is {entry.hash.hex()}, not the pinned {self._pinned.hex()}"
            self._state.find("GenesisDiffers", 1, detail)

    def _follow_members(self, entry: Entry, before: Entry | None, place: int) -> None:
        if entry.kind not in FOLLOWED:
            return
        state = self._state
        try:
            if entry.kind == "Genesis":
                self._found(entry, place)
            elif self._members is not None:
                if entry.kind == RECOVERED:
                    check_recovery(state, entry, before, self.covered)
                self._members.entry(entry)
        except UnsignedRecovery:
            pass  # No old member signed it. The report begins with it, so that nobody overlooks it.
        except MembershipError as error:
            state.find("MalformedEvent", place, str(error))
        except SuccessionError as error:
            state.find("NotHandedOver", place, str(error))
        if self._members is not None and self._members.succession.members is not state.membership:
            state.membership = self._members.succession.members
            for node in state.membership.nodes:
                check_key(state, place, node.rsa, f"node {node.id}")

    def _found(self, entry: Entry, place: int) -> None:
        if place != 1:
            self._state.find("GenesisRepeated", place, "a log has one genesis, its first entry")
            return
        self._members = Follower(Succession.founded(membership_of(entry.fields)), self._state.tree)

    def checkpoint(self, note: bytes) -> None:
        state, place = self._state, self._state.tree.size
        self.checkpoints += 1
        try:
            checkpoint = read_note(note)
        except CheckpointError as error:
            state.find("MalformedCheckpoint", place, str(error))
            return
        if self._check_place(checkpoint, place):
            self.covered = place
            with suppress(CheckpointError):  # The check of its signatures reports that.
                self._times.checkpoint(cosignature_times(note, state.membership.members if state.membership else ()))
        self._largest = max(self._largest, checkpoint.size)
        if state.membership is not None:
            state.check(place, check_note, note, state.membership.origin, state.membership.members)

    def _check_place(self, checkpoint: Checkpoint, place: int) -> bool:
        find = self._state.find
        if checkpoint.size <= self._largest:
            detail = f"a checkpoint of {checkpoint.size} entries after one of {self._largest}"
            find("CheckpointRolledBack", place, detail)
        elif checkpoint.size != place:
            find("CheckpointMisplaced", place, f"a checkpoint of {checkpoint.size} entries after {place}")
        elif checkpoint.root != self._state.tree.root():
            find("RootDiffers", place, "the entries do not lead to the root that was signed")
        else:
            return True
        return False

    def end(self, record: EndRecord | None) -> None:
        """Call this at the end of the export, without a record if it ends too early."""
        find, count = self._state.find, self._state.tree.size
        if count == 0:
            find("GenesisMissing", 0, "the export has no entries")
        if record is None:
            find("ExportBreaksOff", count, "the closing record is missing")
        elif record.count != count:
            find("EndDiffers", count, f"{record.count} entries are announced, {count} are there")
        if self.covered < count:
            find("EndNotCovered", count, f"the last good checkpoint covers {self.covered} of {count} entries")


def check_key(state: AuditState, index: int, modulus: bytes, owner: str) -> None:
    """Checks a key of a node, trustee or registrar: it must be strong, and nobody else's."""
    state.own(index, modulus, owner)
    if flaw := weakness(modulus):
        state.find("WeakKey", index, f"the key of {owner}: {flaw}")


def read_header(header: bytes) -> Entry | None:
    """The entry as far as its header shows it. None if this is not a header."""
    try:
        return parse_header(header)
    except EntryError:
        return None


def _read(header: bytes, public: bytes) -> tuple[Entry | None, str]:
    """The entry, and what is wrong with it. If only the payload is bad, the header is still used for the chain."""
    try:
        return parse(header, public), ""
    except EntryError as error:
        # The finding already has the entry's number.
        return read_header(header), re.sub(r"^entry \d+: ", "", str(error))


def check_recovery(state: AuditState, entry: Entry, before: Entry | None, proven: int) -> None:
    """`state.membership` must have the old members, who signed for the first `proven` entries."""
    place, members = state.tree.size, state.membership
    try:
        recovery = recovery_of(entry.fields)
    except MembershipError as error:
        state.find("MalformedEvent", place, str(error))
        return
    if members is None or before is None:
        return  # The gap before it was reported already.
    problems = contradictions(recovery, members, place)
    if entry.term <= before.term:
        problems.append("the recovery opens no new term")
    if recovery.evidence:
        state.check(place, check_note, recovery.evidence, members.origin, members.members)
        if _leads_to(state, recovery.evidence):
            problems.append("the log leads to the checkpoint that is said to prove that entries are missing")
    for problem in problems:
        state.find("RecoveryMisstated", place, problem)
    state.recoveries.append(_recovered(recovery, members, entry, proven))
    state.outages.append(Outage(place, before.time_us, entry.time_us))


def _leads_to(state: AuditState, note: bytes) -> bool:
    try:
        checkpoint = read_note(note)
    except CheckpointError:
        return False
    return 0 < checkpoint.size < state.tree.size and state.tree.root(checkpoint.size) == checkpoint.root


def _recovered(recovery: Recovery, before: Membership, entry: Entry, proven: int) -> RecoveryReport:
    survivor, signers = recovery.survivor, ", ".join(member.name for member in recovery.members.members)
    lost = f"{nodes_in_words(recovery.lost)} of {len(before.nodes)} were lost" if recovery.lost else "it is a copy"
    detail = [
        f"the cluster was recovered at entry {entry.index} from node {survivor} alone; "
        f"{lost}, and entries may be missing",
        *(f"node {survivor} says: {line}" for line in recovery.in_words()),
        f"proven here: a majority of the nodes before had signed for the first {proven} entries",
        f"checkpoints from entry {entry.index} on are signed by {signers}, and by nodes added since",
        f"the hash of entry {entry.index}, by which a voter accepts this or does not: {entry.hash.hex()}",
    ]
    return RecoveryReport(
        index=entry.index,
        hash=entry.hash.hex(),
        time_us=entry.time_us,
        survivor=survivor,
        lost=list(recovery.lost),
        last=recovery.last,
        committed=recovery.committed,
        checkpoint=recovery.checkpoint,
        missing=recovery.missing,
        proven=proven,
        detail=detail,
    )
