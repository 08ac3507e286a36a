"""Builds the record of a result from the audit's own count, so that it is stated as everywhere else."""

from collections.abc import Mapping
from dataclasses import asdict, replace

import msgspec

from ...reports.basis import Basis, DecidingCount, deciding_counts
from ...reports.catalogue import catalogue
from ...reports.record import ResultRecord, RulingView, record_of_count
from ...reports.statements import statements_of
from ...reports.statements.model import headline
from ...reports.wording import worded
from ...voting.counting.at_opening import OtherVerdict
from ...voting.seating.decision import Decision
from .count import Recount
from .decisions import has_quorum
from .report import ElectionReport, RulingReport
from .state import AuditState


def with_result(state: AuditState, report: ElectionReport, recounts: Mapping[bytes, Recount]) -> ElectionReport:
    if not report.recounted:
        return report

    def counted(election: str) -> ResultRecord:
        name = bytes.fromhex(election)
        return record_of_count(state.elections[name].definition.questions, msgspec.json.decode(recounts[name].document))

    def basis(decision: Decision) -> Basis:
        """A meeting shows each of its rounds by itself."""
        signed: dict[int, DecidingCount] = {}
        for ordinal, link in enumerate(decision.rounds, 1):
            if link.election == report.election or not in_meeting:
                count = (own if link.election == report.election else counted(link.election)).signed_count(
                    link.question
                )
                signed[ordinal] = msgspec.structs.replace(count, round=ordinal)
        ordinal = [link.election for link in decision.rounds].index(report.election) + 1
        return Basis(deciding_counts(decision, signed, ordinal), paper="unknown")

    own = counted(report.election)
    election = state.elections[bytes.fromhex(report.election)]
    in_meeting = bool(election.row.meeting)
    others = {other.question: msgspec.convert(other, OtherVerdict, from_attributes=True) for other in report.at_opening}
    record = msgspec.structs.replace(
        own,
        poll=msgspec.structs.replace(own.poll, has_quorum=has_quorum(state, election)),
        rulings=[_ruling_view(report.election, number, ruling) for number, ruling in enumerate(report.rulings, 1)],
        at_opening=[others.get(number) for number in range(len(own.questions))],
        annulled=next((correction.text for correction in report.corrections if correction.kind == "annulled"), None),
        decision=list(report.decision or ()) or None,
        in_meeting=in_meeting,
        unopposed=list(report.unopposed) if report.status == "tallied" else [],
        basis=[basis(decision) for decision in report.decision or ()],
        rounds=[list(rounds) for rounds in report.rounds],
    )
    outcomes = [
        replace(outcome, headline=worded(catalogue("en"), headline(statements_of(record, number))))
        for number, outcome in enumerate(report.outcomes)
    ]
    return replace(report, result=record, outcomes=outcomes)


def _ruling_view(election: str, number: int, ruling: RulingReport) -> RulingView:
    """Statements need neither who ruled nor when."""
    taken_back = {"reason": ruling.taken_back, "by": "", "at": None} if ruling.taken_back else None
    fields = {"election": election, "number": number, "by": "", "at": None, "taken_back": taken_back}
    return msgspec.convert(asdict(ruling) | fields, RulingView)
