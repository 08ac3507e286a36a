"""The audit: checks the log and its elections, and needs only the public export.

In: the records of an export. Out: a report. It uses no network and no server, and it believes nothing in the export.
The first keys come from the genesis, so pin its hash: otherwise somebody may have made the whole log up. Everything
else is signed by known keys, or is computed again.

It holds every entry against the rule book as a node does, with the same tables. The modules here add what only an audit
can check: all signatures, the trees, the accounting and the recount. A finding never stops it. The levels:

- structure: the file, all entries and all payloads can be parsed
- chain: every entry follows the one before, the checkpoints have the right roots and cover the whole log, and an
  extract withholds nothing of the elections that it shows
- signatures: all signatures are valid, the old members signed each change of members, and each key has one purpose
- ballots: definition and roll are right, each voter got one credential, all votes cast are published, none twice
- count: the ballots are opened and sealed again, the count is the same to the byte, and the nodes agree with it
"""

import os
from collections.abc import Iterable, Set

from msgspec.structs import replace

from ...ledger.format.base64url import b64
from ...ledger.format.entry import Entry
from ...ledger.format.newer import NEWER
from ...voting import events as e
from ...voting.election.book import Violation, enforce, objections
from ...voting.fold import fold
from ...voting.life_cycle import Status
from ...voting.scheme import vote_kinds
from ...voting.unreadable import NOT_SKIPPABLE, is_marked_wrongly
from ..export.records import CheckpointRecord, EndRecord, ExportError, Record, WithheldRecord
from . import earlier, preparation  # noqa: F401 Importing them registers their checks.
from .accounting import account, note_checkpoint
from .chain import ChainCheck
from .codes import check_organisers, with_codes
from .corrections import corrections_of, is_repeat_after_restore, other_verdicts
from .count import Recount, check_attestations
from .decisions import ruling_reports, standings_in, unopposed_in, with_decision
from .forks import check_forks
from .meetings import meetings_in
from .pauses import recoveries_during
from .pool import Pool
from .report import ElectionReport, Ending, Findings, Level, Report, SkippedElection, reaches
from .results import with_results
from .state import HANDLERS, AuditedElection, AuditState, Progress

PROGRESS_ENTRIES = 256
# A log with so many entries will have enough signatures for all cores.
MANY_ENTRIES = 4096
MOST_WORKERS = 61
"""Windows has no larger pools of processes."""
SIGN_IN = "Only an election's voters, committee and trustees can read it: sign in as one of them, with --email ADDRESS"


class NoSuchElection(LookupError):
    """The log is sound, but does not have the election that was asked for."""


def audit(
    records: Iterable[Record],
    *,
    genesis_hash: bytes | None = None,
    on_progress: Progress | None = None,
    workers: int | None = None,
    level: Level = Level.COUNT,
    reopen: bool = False,
    organisers: Set[bytes] = frozenset(),
    election: bytes = b"",
) -> Report:
    """Audits an export, which is read once, up to `level`.

    `genesis_hash` (32 bytes) is the published one. `on_progress(what, done, total)` is called now and then. `workers`:
    the number of processes, by default one for each core; a small export needs only this one. Ballots are opened with
    the published seeds, or with `reopen` all of them with the released keys. `organisers` are fingerprints that the
    auditor knows to be an organiser's; each must be that of an election.

    With `election`, only that election or meeting and those related to it are counted and reported. Other elections
    that a newer version wrote are then skipped, and do not prevent a verdict.

    Raises NoSuchElection, BrokenExecutor if a process was ended from outside, and OSError if there is no room for
    temporary data.
    """
    findings = Findings(level)
    pool = Pool(min(workers or os.cpu_count() or 1, MOST_WORKERS), findings.report)
    state = AuditState(findings, pool, deep=reaches(level, Level.SIGNATURES))
    progress = on_progress or (lambda what, done, total: None)
    try:
        reader = _Reader(state, genesis_hash, progress)
        reader.read(records)
        _require_shown(state, election)
        skipped = _narrow(state, election)
        forks = list(check_forks(state))
        elections = _count(state, progress, level, organisers, reopen=reopen)
        if len(skipped) == len(state.unreadable.entries):  # Otherwise the key may be that of an unreadable election.
            check_organisers(state, elections, organisers)
        return Report(
            findings=findings.sorted(),
            more=findings.more(),
            recoveries=state.recoveries,
            elections=elections,
            entries=state.tree.size,
            checkpoints=reader.chain.checkpoints,
            genesis=state.genesis.hex(),
            root=state.tree.root().hex(),
            level=level,
            meetings=list(meetings_in(state)),
            skipped=skipped,
            forks=forks,
            skipped_kinds=list(state.unreadable.skipped_kinds.values()),
            withheld=state.completeness.withheld,
            unproven=state.completeness.unproven(state.unreadable.related(election) if election else None),
        )
    finally:
        pool.close()
        state.close()


def _require_shown(state: AuditState, election: bytes) -> None:
    """Raises NoSuchElection if a sound extract lacks the election that was asked for, or withholds all."""
    completeness = state.completeness
    if not completeness.withheld or state.findings.seen:
        return
    if election and not completeness.shows(election):
        raise NoSuchElection(f"this extract does not show the election {b64(election)}. {SIGN_IN}")
    if completeness.is_empty:
        raise NoSuchElection(f"this extract withholds every election. {SIGN_IN}")


def _narrow(state: AuditState, election: bytes) -> list[SkippedElection]:
    """Keeps the elections that were asked for and can be judged. Returns the others that a newer version wrote."""
    unreadable = state.unreadable
    affecting = unreadable.affecting(election) if election else unreadable.entries
    for entry in affecting:
        state.find(entry.finding, entry.position, entry.detail)
    if election and election not in state.elections and state.deep and not state.findings.seen:
        raise NoSuchElection(f"this log has no election {b64(election)}")
    wanted = unreadable.related(election) if election else set(state.elections)
    state.elections = {
        name: audited for name, audited in state.elections.items() if name in wanted and not unreadable.affecting(name)
    }
    skipped = (entry for entry in unreadable.entries if entry not in affecting)
    return [SkippedElection(entry.election.hex(), entry.position) for entry in skipped]


def _count(
    state: AuditState, progress: Progress, level: Level, organisers: Set[bytes], *, reopen: bool
) -> list[ElectionReport]:
    reports = []
    recounts = {}
    for election in state.elections.values():
        if election.row.meeting == election.election:  # A meeting's list is no election.
            continue
        election.scheme.log_ended()
        recount = recounts[election.election] = Recount(state, election, reopen=reopen)
        if level is Level.COUNT:
            recount.run(progress)
        reports.append(with_codes(state, election, _report(state, election, recount), organisers))
    decided = standings_in(state, recounts)
    return with_results(state, [with_decision(report, decided.get(report.election)) for report in reports], recounts)


class _Reader:
    """Makes all checks that need no count."""

    def __init__(self, state: AuditState, genesis_hash: bytes | None, progress: Progress) -> None:
        self._state, self._progress = state, progress
        self.chain = ChainCheck(state, genesis_hash)

    def read(self, records: Iterable[Record]) -> None:
        state, end = self._state, None
        is_export = True
        try:
            for record in records:
                if end is not None:
                    state.find("ExportGoesOn", state.tree.size + 1, "a record follows the end")
                    break
                end = self._take(record)
        except ExportError as error:
            state.find("MalformedExport", state.tree.size + 1, str(error))
            is_export = state.tree.size > 0
        if is_export:
            self.chain.end(end)
        state.pool.flush()

    def _take(self, record: Record) -> EndRecord | None:
        state = self._state
        if isinstance(record, EndRecord):
            return record
        if isinstance(record, CheckpointRecord):
            self.chain.checkpoint(record.note)
            if self.chain.covered == state.tree.size:
                note_checkpoint(state)
            return None
        if isinstance(record, WithheldRecord):
            self.chain.withheld(record.leaf)
            return None
        members = state.membership
        if entry := self.chain.entry(record.header, record.public):
            # If the log was put together from pieces, the header may have another number.
            entry = entry if entry.index == state.tree.size else replace(entry, index=state.tree.size)
            self._take_entry(entry, has_new_members=state.membership is not members)
            if entry.index == MANY_ENTRIES and state.deep:
                state.pool.prepare()
            if entry.index % PROGRESS_ENTRIES == 0:
                self._progress("reading entries", state.tree.size, 0)
        return None

    def _take_entry(self, entry: Entry, *, has_new_members: bool) -> None:
        state = self._state
        if state.unreadable.skips(entry):
            return
        try:
            event = e.read_event(entry)
        except e.UnknownKind as error:
            state.unreadable.add(entry, "UnknownKind", str(error))
        except e.EventError as error:
            state.find("MalformedEvent", entry.index, str(error))
        else:
            if is_marked_wrongly(entry):
                state.find("NotSkippable", entry.index, NOT_SKIPPABLE)
            # A list of members counts only if the chain took it.
            if state.deep and (has_new_members or not isinstance(event, e.MembersChanged)):
                _judge(state, event, entry)


def _judge(state: AuditState, event: e.Event, entry: Entry) -> None:
    """A void entry is reported by the first rule that it breaks. Any other is checked, and changes the tables."""
    try:
        enforce(state.tables, event, entry.time_us)
    except Violation as broken:
        if broken.detail.startswith(NEWER):
            state.unreadable.add(entry, broken.finding, broken.detail)
        else:
            state.find(broken.finding, entry.index, broken.detail)
        return
    for objection in objections(state.tables, event, entry.time_us):
        state.find(objection.finding, entry.index, objection.detail)
    election = state.elections.get(getattr(event, "election", b""))
    if election and entry.kind in vote_kinds():
        election.last_vote = entry.index
    if handler := HANDLERS.get(type(event)):
        handler(state, event, entry)
    state.tables.merge(entry.index, fold(entry))
    if election is not None:
        state.touched.add(election.election)
        election.scheme.applied(event, entry)


def _report(state: AuditState, election: AuditedElection, recount: Recount) -> ElectionReport:
    row, dissenting = election.row, check_attestations(state, election, recount.document)
    report = ElectionReport(
        election=row.election.hex(),
        eid=row.eid.hex(),
        title=election.definition.title if row.eid else "",
        status=row.status.value,
        accounting=recount.complete(account(row)),
        recounted=bool(recount.document),
        by_seed=0,
        by_keys=0,
        disputed=bool(dissenting),
        attested=sorted(election.attesting),
        dissenting=dissenting,
        unheard=[node for node in election.judges if node not in election.attesting],
        minting=None,
        outcomes=recount.outcomes,
        paper=recount.paper(),
        series=election.series,
        corrections=corrections_of(state, row.election),
        at_opening=other_verdicts(state, row.election, recount.document),
        rulings=ruling_reports(state, election),
        unopposed=unopposed_in(state, election),
        ending=_ending(election),
        is_repeat_after_restore=is_repeat_after_restore(state, row),
        is_paused=row.is_paused and row.status is Status.OPEN,
        recoveries=recoveries_during(state, row),
    )
    return election.scheme.complete(report)


def _ending(election: AuditedElection) -> Ending | None:
    """Says how an election ended without a vote. One that was opened is cancelled, whatever its entry means."""
    row = election.row
    if row.status is not Status.CANCELLED or row.eid:
        return None
    if row.meeting:
        return "unopened"
    return "concluded" if election.is_concluded else None
