"""Builds the record of a result from the audit's own count, so that it is stated as everywhere else."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace

import msgspec

from ...reports.basis import Basis, basis_in
from ...reports.catalogue import catalogue
from ...reports.decisions import carried_rounds, deciding_rounds
from ...reports.record import (
    PollFacts,
    ResultRecord,
    RulingView,
    lost_periods,
    record_of_count,
    ruling_view,
    rulings_on,
    vacant_seats_of,
)
from ...reports.statements import statements_of
from ...reports.statements.model import headline
from ...reports.unverified import UnverifiedVotes
from ...reports.wording import worded
from ...voting import tables as t
from ...voting.anonymity import is_exposed_by_reentry
from ...voting.counting.at_opening import OtherVerdict
from ...voting.election.forks import was_open_during
from ...voting.election.roll import franchise_of
from ...voting.seating.decision_types import RoundLink
from ...voting.vote_links import amendments_before
from .count import Recount
from .decisions import has_quorum, rulings_of
from .pauses import may_have_double_votes
from .report import ElectionReport
from .state import AuditedElection, AuditState


def with_results(
    state: AuditState, reports: Sequence[ElectionReport], recounts: Mapping[bytes, Recount]
) -> list[ElectionReport]:
    records = _Records(state, reports, recounts)
    return [_with_result(report, records.of(report)) if report.recounted else report for report in reports]


def _with_result(report: ElectionReport, record: ResultRecord) -> ElectionReport:
    outcomes = [
        replace(outcome, headline=worded(catalogue("en"), headline(statements_of(record, number))))
        for number, outcome in enumerate(report.outcomes)
    ]
    return replace(report, result=record, outcomes=outcomes)


def _annulment(report: ElectionReport) -> str | None:
    return next((correction.text for correction in report.corrections if correction.kind == "annulled"), None)


class _Records:
    """A record also draws on the election's other rounds, and on the amendments to it."""

    def __init__(self, state: AuditState, reports: Sequence[ElectionReport], recounts: Mapping[bytes, Recount]) -> None:
        self._state = state
        self._recounts = recounts
        self._reports = {report.election: report for report in reports}
        self._counts = {
            name.hex(): record_of_count(
                state.elections[name].definition.questions, msgspec.json.decode(recount.document)
            )
            for name, recount in recounts.items()
            if recount.document
        }
        self._openings: dict[bytes, dict[bytes, int]] = {}
        for row in (election.row for election in state.elections.values()):
            self._openings.setdefault(row.meeting, {})[row.election] = row.opened_at

    def of(self, report: ElectionReport) -> ResultRecord:
        counted = self._counts[report.election]
        election = self._election(report.election)
        others = {
            other.question: msgspec.convert(other, OtherVerdict, from_attributes=True) for other in report.at_opening
        }
        rounds = self._rounds(report)
        poll = PollFacts(
            entitled=report.accounting.roll,
            voted=report.accounting.cast + election.row.voted_offline,
            unfinished=max(0, report.accounting.silent),
            has_shares=counted.poll.has_shares,
            is_named=report.named,
            has_quorum=has_quorum(self._state, election),
            exposed_by_reentry=is_exposed_by_reentry(election.paper_entries),
            open_during_fork=any(was_open_during(own.row, fork) for fork in self._state.forks for own in rounds),
            lost_periods=[period for own in rounds for period in lost_periods(own.row, self._state.outages)],
            allowed_double_votes=any(may_have_double_votes(self._state, own) for own in rounds),
        )
        return msgspec.structs.replace(
            counted,
            poll=poll,
            rulings=self._rulings(report),
            at_opening=[others.get(number) for number in range(len(counted.questions))],
            annulled=_annulment(report),
            amended=self._is_amended(report),
            decision=list(report.decision or ()) or None,
            in_meeting=bool(election.row.meeting),
            unopposed=list(report.unopposed) if report.status == "tallied" else [],
            vacant_seats=[self._vacant_seats(decision.rounds[0]) for decision in report.decision or ()],
            basis=self._bases(report, poll.unfinished),
            rounds=[list(rounds) for rounds in report.rounds],
        )

    def _election(self, name: str) -> AuditedElection:
        return self._state.elections[bytes.fromhex(name)]

    def _rounds(self, report: ElectionReport) -> list[AuditedElection]:
        """Returns the elections on which its decisions rest, oldest first."""
        rounds = {report.election, *(link.election for decision in report.decision or () for link in decision.rounds)}
        return sorted(map(self._election, rounds), key=lambda election: election.row.opened_at)

    def _vacant_seats(self, first: RoundLink) -> int:
        row = self._election(first.election).row
        return vacant_seats_of(row.draft, row.definition, first.question)

    def _rulings(self, report: ElectionReport) -> list[RulingView]:
        decisions = [*(report.decision or ()), *(position.decision for position in report.unopposed)]
        rounds = {link.election for decision in decisions for link in decision.rounds}
        rows = [row for name in rounds for row in rulings_of(self._state, self._election(name))]
        return rulings_on(decisions, (ruling_view(row, bytes.hex) for row in sorted(rows, key=lambda row: row.made_at)))

    def _is_amended(self, report: ElectionReport) -> bool:
        meeting = self._election(report.election).row.meeting
        rounds = carried_rounds(report.decision or ()) if meeting else []
        opened_at = self._openings[meeting]
        return any(
            self._is_carried_before(self._reports[amendment.hex()], opened_at[motion])
            for motion in map(bytes.fromhex, rounds)
            for amendment in amendments_before(opened_at, motion)
        )

    def _is_carried_before(self, amendment: ElectionReport, index: int) -> bool:
        """Tells whether it stands, and the round that carried it was opened before this entry."""
        last_rounds = map(self._election, deciding_rounds(amendment.decision or ()))
        return not _annulment(amendment) and any(last.row.opened_at < index for last in last_rounds)

    def _bases(self, report: ElectionReport, silent: int) -> list[Basis]:
        election = self._election(report.election)
        row = election.row
        bases = []
        for decision in report.decision or ():
            rounds = [self._counts[link.election].signed_count(link.question) for link in decision.rounds]
            own = [link.election for link in decision.rounds].index(report.election) + 1
            bases.append(basis_in(decision, rounds, own, in_meeting=bool(row.meeting)))
        tally = self._counts[report.election].tally
        if not (report.decision and tally and (silent or report.paper)):
            return bases
        tables = self._state.tables
        began = tables.under(t.Participation, row.eid) if silent else ()
        issued = Counter(
            franchise_of(tables.get(t.Voter, row.election, own.voter))
            for own in began
            if own.issued_at and not own.offline
        )
        paper = self._recounts[row.election].entered_paper()
        return UnverifiedVotes(election.definition, row.eid, tally, issued, silent, paper).judge(report.decision, bases)
