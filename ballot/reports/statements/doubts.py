"""What could have changed a decision, which votes nobody can verify, and which may not be secret."""

from collections.abc import Iterator

from ...voting.counting.at_opening import Verdict
from ...voting.seating.decision_types import Decision
from ..influence import Influence
from ..record import ResultRecord
from .model import Phrase, PointInTime, ResultStatement, phrase, state
from .rounds import with_round

OTHER_VERDICTS = {"quorum": "opening", "majority": "opening", "no_majority": "open"}
EFFECTS = {"none": "charts.paper.cannot", "unknown": "decision.influence.unknown", "possible": "charts.paper.could"}


def doubt_statements(record: ResultRecord, number: int) -> Iterator[ResultStatement]:
    if record.poll.open_during_fork:
        yield state("warning", "doubt", phrase("charts.forked"))
    for period in record.poll.lost_periods:
        times = {"since": PointInTime(period.since), "until": PointInTime(period.until)}
        yield state("warning", "doubt", phrase("charts.resumed", **times))
    if record.poll.allowed_double_votes:
        yield state("warning", "doubt", phrase("charts.double_votes"))
    if record.poll.broke_rule:
        yield state("warning", "doubt", phrase("charts.broke_rule"))
    yield from missed_quorum_statements(record, number)
    if record.at_opening and (other := record.at_opening[number]):
        verdict = _other_verdict(other.verdict, record.decision_of(number))
        yield state("warning", "doubt", phrase(f"charts.opening.{other.of}", voters=other.voters, verdict=verdict))
    if record.poll.exposed_by_reentry:
        yield state("warning", "doubt", phrase("charts.paper.reentered"))
    if count := record.poll.unfinished:
        influence = record.basis_of(number).unfinished
        if influence == "possible":
            yield state("warning", "doubt", phrase("decision.unfinished", count=count))
        elif record.poll.lost_periods:  # The restore has kept these voters from finishing.
            yield state("warning", "doubt", phrase("decision.unfinished.count", count=count), effect_of(influence))
        else:
            yield state("figure", "trust", phrase("decision.unfinished.count", count=count), effect_of(influence))


def missed_quorum_statements(record: ResultRecord, number: int) -> Iterator[ResultStatement]:
    """Warns that this round lacked the meeting's quorum, unless that is the verdict."""
    if record.poll.has_quorum is False and record.decision_of(number).verdict != "no_quorum":
        exemption = [phrase("charts.quorum.procedural")] if record.poll.is_procedural else []
        yield state("warning", "doubt", with_round(record, number, phrase("charts.quorum.absent")), *exemption)


def _other_verdict(verdict: Verdict, decision: Decision) -> Phrase:
    """A motion's decision has an order only if a Yes elects somebody."""
    if verdict == "carried" and decision.order:
        return phrase("charts.elected", names=decision.order[0][0], count=1)
    if verdict == "not_carried" and decision.order:
        return phrase("charts.not_elected", name=decision.order[0][0])
    return phrase(f"charts.{OTHER_VERDICTS.get(verdict, 'verdict')}.{verdict}")


def effect_of(influence: Influence) -> Phrase:
    """It follows a sentence that names the votes."""
    return phrase(EFFECTS[influence])


def unconfirmed_statement(*, is_disputed: bool) -> ResultStatement:
    """For a count on which the nodes have not agreed."""
    return state("warning", "doubt", phrase("charts.disputed" if is_disputed else "charts.notyet"))
