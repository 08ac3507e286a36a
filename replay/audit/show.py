"""Prints an audit's report for people."""

import json
from collections.abc import Iterator
from dataclasses import asdict

import msgspec

from ...ledger.format.base64url import b64
from ...ledger.format.newer import NEWER
from ...reports.catalogue import catalogue
from ...reports.record import ResultRecord, RulingView
from ...reports.statements import subjects_of
from ...reports.statements.decision import ruling_statement, verdict_statement
from ...reports.statements.lists import between_lists
from ...reports.statements.model import without
from ...reports.statements.rounds import as_withdrawal
from ...reports.wording import worded
from ...voting.counting.traits import traits_of
from ...voting.definitions.moment import to_time
from ..corrections import correction_words, period, written
from ..export.records import NO_EXPORT
from ..terminal import say
from .report import (
    CAVEAT,
    CAVEAT_AFTER_RESUMPTION,
    INCOMPLETE,
    LEVELS,
    CorrectionReport,
    ElectionReport,
    Level,
    Minting,
    RejectedStep,
    Report,
    RulingReport,
)
from .series import COLUMNS

ENDINGS = {"concluded": "concluded without a vote", "unopened": "ended without being opened"}


def show_report(report: Report, *, pinned: bool) -> None:
    """Prints the numbers of every election, all findings, and the final verdict on the last line."""
    if report.is_no_export:
        say(f"audit: no verdict, this is {NO_EXPORT}")
        return
    say(f"{report.entries} entries, {report.checkpoints} checkpoints, genesis {report.genesis}")
    if report.withheld:
        say(f"this is an extract: it withholds {report.withheld} entries about other elections and about accounts")
    if not pinned:
        say("the genesis is not pinned: nothing here says whose ledger it is (see --genesis)")
    for recovery in report.recoveries:
        say("", f"NOTICE: {recovery.detail[0]}", *(f"  {line}" for line in recovery.detail[1:]))
    for fork in report.forks:
        say(
            "",
            f"NOTICE: the log forked at entry {fork.lost_at}. Entry {fork.recorded_at} proves that entries were lost.",
            f"  Audited elections that were open in between: {len(fork.elections)}. Check any other with --election.",
        )
    elections, counted = {election.election: election for election in report.elections}, report.level is Level.COUNT
    for meeting in report.meetings:
        size = f"{meeting.members} members, votes opened: {len(meeting.votes)}"
        say("", f"meeting: {meeting.title or meeting.meeting} ({meeting.state}), {size}")
        for correction in meeting.corrections:
            say(_correction_line(correction))
        for sitting in meeting.sittings:
            quorum = f"{sitting.quorum} by {sitting.quorum_by}" if sitting.quorum else "those present"
            say(f"  NOTICE: sitting {sitting.number} was called at entry {sitting.index}, with the quorum: {quorum}")
        if meeting.code_file_lost:
            numbers = ", ".join(str(meeting.votes.index(vote) + 1) for vote in meeting.unsigned) or "none"
            say(f"  NOTICE: the code file was declared lost. Votes that were opened or closed without it: {numbers}")
        for number, vote in enumerate(meeting.votes, 1):
            title, *lines = election_lines(elections.pop(vote), counted=counted)
            say("", f"  {number} of {len(meeting.votes)}: {title}", *(f"  {line}" for line in lines))
        say("")
    for election in elections.values():
        say("", *election_lines(election, counted=counted), "")
    _show_skipped(report)
    levels = [(level.value, report.verdict(level), len(report.at(level))) for level in LEVELS]
    for name, verdict, findings in [("level", "verdict", "findings"), *levels]:
        say(f"  {name:<14}{verdict:<13}{findings}")
    for finding in report.findings:
        leader = f" (node {finding.led_by} led)" if finding.led_by else ""
        say(f"entry {finding.index}{leader}: {finding.level.value}/{finding.name}: {finding.detail}")
    for name, count in report.more.items():
        say(f"and {count} more of {name}")
    if report.newer:
        say("An election that uses nothing newer may still get a verdict: see --election.")
        say(f"audit: no verdict, {NEWER}")
        return
    if report.first is not None:
        say(f"the first that is broken: entry {report.first.index}, {report.first.detail}")
    reservations = _reservation(report) + _forks(report) + _changed_rounds(*report.elections)
    if report.is_incomplete:
        say(f"All that is shown is right. But {report.unproven} {INCOMPLETE}.", f"audit: incomplete{reservations}")
        return
    say(f"audit: {'PASS' if report.passed else 'FAIL'}{reservations}")


def _show_skipped(report: Report) -> None:
    for skipped in report.skipped:
        say(
            f"NOTICE: skipped the unrelated election {b64(bytes.fromhex(skipped.election))} from entry {skipped.index} "
            "on, because a newer version wrote it. Only the chain of its later entries was verified."
        )
    for kind, first, entries in report.skipped_kinds:
        say(
            f"NOTICE: skipped the unknown kind {kind} (entries: {entries}, the first is {first}), which says that no "
            "count depends on it. A newer version can check that."
        )


def _reservation(report: Report) -> str:
    """A warning that belongs to the final verdict."""
    places = ", ".join(f"entry {recovery.index}" for recovery in report.recoveries)
    return f"; but entries may be missing: the cluster was RECOVERED at {places} (see NOTICE)" if places else ""


def _forks(report: Report) -> str:
    places = ", ".join(f"entry {fork.lost_at}" for fork in report.forks)
    return f"; but the log FORKED at {places} (see NOTICE)" if places and not report.findings else ""


def _changed_rounds(*elections: ElectionReport) -> str:
    is_changed = any(held.changes for own in elections for rounds in own.rounds or () for held in rounds)
    return "; but the organiser CHANGED a further round (see CORRECTED)" if is_changed else ""


def _ruling_line(ruling: RulingReport, record: ResultRecord | None) -> str:
    """An election that was not counted again has no record, but its rulings are listed too."""
    taken_back = {"reason": ruling.taken_back, "by": "", "at": None} if ruling.taken_back else None
    unstated = {"election": "", "number": 0, "by": "", "at": None}
    view = msgspec.convert(asdict(ruling) | unstated | {"taken_back": taken_back}, RulingView)
    if record and ruling.question < len(record.questions):
        view = between_lists(record.questions[ruling.question], view)
    statement = ruling_statement(view)
    text = worded(catalogue("en"), as_withdrawal(record, ruling.question, statement) if record else statement)
    return f"  ruling on question {ruling.question + 1} (entry {ruling.index}): {text}".replace("\n", " ")


def election_lines(election: ElectionReport, *, counted: bool = True) -> list[str]:
    """Title, numbers and winners of one election. Not `counted`: nobody tried to count it."""
    numbers = asdict(election.accounting)
    lines = [f"{election.title or election.election} ({_status(election)}{', DISPUTED' if election.disputed else ''})"]
    lines[0] += _changed_rounds(election)
    shown = ((name, "-" if number is None else number) for name, number in numbers.items())
    lines.append("  " + "  ".join(f"{name} {number}" for name, number in shown))
    lines += (
        _correction_line(correction, after_restore=election.is_repeat_after_restore)
        for correction in election.corrections
        if not correction.on_list
    )
    lines += (
        f"  NOTICE: it was running at the recovery at entry {index}, so votes may be missing"
        for index in election.recoveries
    )
    lines += (line.replace("\n", " ") for line in _result_lines(election))
    lines += (_ruling_line(ruling, election.result) for ruling in election.rulings)
    lines += _paper_lines(election)
    lines += _code_lines(election)
    if election.proxies_given or election.proxies_used:
        lines.append(
            f"  proxies: {election.proxies_given} in force, {election.proxies_used} credentials went to holders"
        )
    lines += [f"  the trustees' key: {fingerprint}" for fingerprint in election.fingerprints]
    lines += map(_rejected_line, election.rejected_steps)
    if election.recounted and election.verified_steps:
        lines += _mixnet_lines(election.verified_steps // 2 - 1)
    elif election.recounted and election.named:
        lines.append("  named vote: each ballot is the one that its id committed to. The log has no names")
    elif election.recounted:
        lines += [f"  {_caveat(election)}"] if election.accounting.silent > 0 else []
        lines.append(f"  ballots opened by their seeds: {election.by_seed}, with the released keys: {election.by_keys}")
    elif counted and election.status == "tallied":
        lines.append("  the count could not be made again")
    if election.unheard:
        nodes = ", ".join(map(str, election.unheard))
        lines.append(f"  never said what they found of the board or the count: nodes {nodes}")
    if election.minting is not None:
        lines += _minting_lines(election.minting)
    return lines


def _status(election: ElectionReport) -> str:
    if election.is_paused:
        return "paused after a restore"
    return ENDINGS[election.ending] if election.ending else election.status


def _caveat(election: ElectionReport) -> str:
    is_resumed = any(correction.kind == "resumed" for correction in election.corrections)
    return CAVEAT_AFTER_RESUMPTION if is_resumed else CAVEAT


def _result_lines(election: ElectionReport) -> Iterator[str]:
    words = catalogue("en")
    corrected = election.corrected_decision
    if (record := election.result) is None:
        return
    for number, (subject, statements) in enumerate(subjects_of(record)):
        if number >= len(record.questions):
            yield f"  {subject}: {worded(words, *statements)} This rests on the committee's word."
            continue
        outcome = election.outcomes[number]
        margin = "" if traits_of(outcome.method).has_lists else f", margin: {outcome.margin}"
        yield f"  {subject} {outcome.headline} ({outcome.method}, rounds: {outcome.rounds}{margin})"
        for statement in without(statements, "verdict", "lead", "history", "method", "paper", "total"):
            label = "CORRECTED: " if statement.topic == "change" else "NOTICE: "
            yield f"    {label if statement.role == 'warning' else ''}{worded(words, statement)}"
        if corrected and corrected[number] != record.decision_of(number):
            verdict = verdict_statement(record.questions[number], corrected[number])
            yield f"    NOTICE: {words('rounds.earlier_rules')} {worded(words, verdict)}"


def _rejected_line(step: RejectedStep) -> str:
    author = f"trustee {step.author}" if step.author else "the servers"
    return f"  NOTICE: the nodes rejected the {step.kind} of {author} at entry {step.index} ({step.fault}): not used"


def _mixnet_lines(k: int) -> list[str]:
    holders = f"the servers and {k} trustees" if k > 1 else "the servers and one trustee"
    return [
        f"  mix-net: {holders} shuffled and decrypted, and every proof holds: these are the ballots that were cast",
        f"    a vote hides at most among those of its weight and group, and not if {holders} join their keys",
    ]


def _correction_line(correction: CorrectionReport, *, after_restore: bool = False) -> str:
    times = to_time(correction.before_us), to_time(correction.closes_us)
    words = correction_words(correction.kind, correction.text, *times, correction.count, after_restore=after_restore)
    when = period(written(to_time(correction.time_us)), written(to_time(correction.last_us)))
    return f"  CORRECTED at entry {correction.index}, {when}: {words}"


WAYS = {
    "mail": "with their mailbox: any one server could have voted for those who stayed away",
    "code": "with a voting code: whoever made the codes could have voted for those who stayed away",
    "both": "with mailbox and voting code: only a server and whoever made the codes could have voted for others",
}


def _code_lines(election: ElectionReport) -> list[str]:
    lines = [f"  way {election.way}: voters sign in {WAYS[election.way]}"] if election.eid else []
    if election.codes_unsigned:
        lines.append(f"  NOTICE: {election.codes_unsigned} replaced codes were NOT SIGNED with this vote's code file")
    if not election.fingerprint:
        return lines
    since = "since the meeting began" if any(one.on_list for one in election.corrections) else "after the opening"
    margins = [outcome.margin for outcome in election.outcomes if not traits_of(outcome.method).has_lists]
    beside = f"; the smallest margin is {min(margins)}" if margins else ""
    trust = "as pinned" if election.confirmed else "NOBODY CONFIRMED that it is the organiser's (see --organiser-key)"
    return [
        *lines,
        f"  codes {since}: {election.codes_replaced} replaced, {election.codes_added} added{beside}",
        f"  organiser's key {election.fingerprint}: {trust}",
    ]


def _paper_lines(election: ElectionReport) -> list[str]:
    if (paper := election.paper) is None:
        return []
    who = "confirmed by a second organiser" if paper.confirmed else "entered by one organiser"
    return [f"  on paper or by hand: {paper.ballots} ballots of weight {paper.votes}, {who}"]


def _minting_lines(minting: Minting) -> list[str]:
    sums = f"{minting.ballots} ballots{minting.which} + {minting.unused} unused > {minting.issued} issued"
    lines = [f"  MINTED {minting.excess}: {sums}, as of entry {minting.index}. Count them yourself:"]
    spans = minting.entries.items()
    return lines + [f"    {kind}: {count} entries, from {first} to {last}" for kind, (first, last, count) in spans]


def json_parts(report: Report) -> Iterator[str]:
    """The report as one JSON object, in parts, because the series may not fit into memory."""
    yield json.dumps(report.to_json())[:-1]
    yield f', "series": {{"columns": {json.dumps(COLUMNS)}, "elections": {{'
    for number, election in enumerate(report.elections):
        yield f'{", " if number else ""}"{election.election}": ['
        for place, row in enumerate(election.series):
            yield (", " if place else "") + json.dumps(row)
        yield "]"
    yield "}}}"
