"""What only the minutes state, because they tell each round and count by itself. No page does, so there is no port."""

from collections.abc import Collection, Iterator, Sequence
from decimal import Decimal

from msgspec.structs import replace

from ...voting.counting.conditions import conditions_of
from ...voting.counting.traits import traits_of
from ...voting.seating.decision_types import Decision, PassedOver
from ..basis import DecidingCount, moved_up
from ..decisions import departed, fills_vacancy
from ..record import ResultRecord
from .decision import explanations, why_open
from .model import Phrase, ResultStatement, listed, phrase, state
from .names import for_subject

SEAT_RULES = ("limit", "reserved", "other_office")
OPEN_SEATS = ("charts.seat.open", "charts.seats.open", "decision.no_candidate")
OUTCOMES = (
    "charts.lists.",
    "decision.accepted",
    "decision.reserves",
    "decision.tied",
    "decision.untried_ties",
    "charts.seat.open",
)
"""How the keys begin of those reasons that say where matters stand."""


def is_explanation(statement: ResultStatement) -> bool:
    """Tells whether a statement only says how the decision came about."""
    return (statement.role, statement.topic) == ("reason", "decision") and not statement.key.startswith(OUTCOMES)


def referring_to_by_elections(
    statements: Sequence[ResultStatement], numbers: Sequence[str], open_seats: int
) -> list[ResultStatement]:
    """Replaces what is said of open seats by the `numbers` of their by-elections, and the seats that these left out."""
    reference = [phrase("minutes.by_election", numbers=listed(numbers))]
    reference += [phrase("charts.seats.open", count=open_seats)] if open_seats > 0 else []
    reworded = []
    for statement in statements:
        sentences = [Phrase(statement.key, statement.values), *statement.more]
        sentences = [sentence for sentence in sentences if not sentence.key.startswith(OPEN_SEATS)]
        sentences += reference if statement.role == "verdict" else []
        if sentences:
            reworded.append(replace(statement, key=sentences[0].key, values=sentences[0].values, more=sentences[1:]))
    return reworded


def interim_statement(count: DecidingCount, decision: Decision) -> ResultStatement:
    """What came of a round that another followed."""
    winners = _seated_by(count, decision)
    phrases = [phrase(for_subject("minutes.round.elected", count.question), names=listed(winners))] if winners else []
    if winners and (open_seats := min(count.outcome.open_seats, count.question.seats - len(winners))) > 0:
        phrases.append(phrase(for_subject("minutes.round.open", count.question), count=open_seats))
    if count.outcome.verdict == "no_majority" and not set(winners).issuperset(count.winners):
        reasons = [phrase("charts.open.no_majority.remaining")]
    else:
        reasons = why_open(count.question, count.outcome.verdict, has_winners=bool(winners))
    return state("reason", "decision", *phrases, *reasons, phrase("minutes.round.followed"))


def table_statements(
    record: ResultRecord, number: int, count: DecidingCount, earlier: Decision | None = None
) -> Iterator[ResultStatement]:
    """What a reader needs to get from the table of this count to the holders of the seats.

    `earlier` is the decision before anybody left. Whoever it passed over may have a seat by now.
    """
    decision = record.decision_of(number)
    if moved := moved_up(decision, count.round, count.question, record.signed_count(number).result):
        yield state(
            "reason", "count", _moved_up(moved, [*decision.passed_over, *(earlier.passed_over if earlier else ())])
        )
    if count.round > 1 and traits_of(count.question.method).ticks and not conditions_of(count.question):
        yield state("figure", "method", phrase("minutes.round.most"))
    if any(recount.round == count.round and fills_vacancy(decision, recount) for recount in decision.recounts):
        yield state("figure", "method", phrase("minutes.vacancy"))
    yield from below_quota(count, _seated_by(count, decision))


def _moved_up(names: list[str], passed_over: list[PassedOver]) -> Phrase:
    """Says which rules gave these candidates their seats."""
    rules = dict.fromkeys((candidate.reason, candidate.detail) for candidate in passed_over)
    causes = [phrase(f"minutes.moved_up.{reason}", detail=detail) for reason, detail in rules if reason in SEAT_RULES]
    if not causes:
        return phrase("minutes.moved_up", names=listed(names))
    return phrase("minutes.moved_up.because", names=listed(names), count=len(names), causes=listed(causes))


def below_quota(count: DecidingCount, holders: Collection[str]) -> Iterator[ResultStatement]:
    """Names the holders whom a transferable vote elected because no rival was left."""
    candidates = count.question.candidates
    names = [
        candidates[option]
        for stage in (count.result["rounds"] if traits_of(count.question.method).quota else ())
        for option in stage["elected"]
        if Decimal(stage["votes"][str(option)]) < Decimal(stage["threshold"]) and candidates[option] in holders
    ]
    if names:
        yield state("figure", "method", phrase("minutes.below_quota", names=listed(names)))


def before_departure(earlier: Decision, decision: Decision, round_number: int) -> Iterator[ResultStatement]:
    """The result of a round before somebody left, if the present decision no longer explains it."""
    holders = [seat.name for seat in earlier.seats if seat.round == round_number]
    leavers = departed(decision)
    is_explained = earlier.recounts == decision.recounts and set(earlier.passed_over) <= set(decision.passed_over)
    if holders and leavers and (len(leavers) > 1 or not is_explained):
        yield state("reason", "history", phrase("minutes.before", name=leavers[0], names=listed(holders)))
        yield from explanations(None, replace(earlier, rounds=[], recounts=[]))


def _seated_by(count: DecidingCount, decision: Decision) -> list[str]:
    return [seat.name for seat in decision.seats if seat.round == count.round and not seat.replaces]
