"""How the ties of one count were settled, and who drew the lots."""

from collections.abc import Iterator
from decimal import Decimal

from ...voting.counting.conditions import none_of
from ...voting.counting.outcome import Tie
from ...voting.definitions.question import Question
from ...voting.further_rounds.lone_candidate import is_yes_no
from ..basis import DecidingCount
from ..decisions import departed
from ..record import ResultRecord
from .lists import apportionment_statements
from .model import Phrase, ResultStatement, listed, phrase, state
from .names import for_unit, option_list

TIE_BREAKS = {"majority_value": "grades", "earlier_round": "earlier"}


def tie_statements(
    record: ResultRecord, number: int, count: DecidingCount, *, has_shares: bool
) -> list[ResultStatement]:
    """Names every tie that decided a seat, and every lot. The decision states the ties that are left to a ruling."""
    if count.outcome.lists:
        return list(apportionment_statements(count, record.decision_of(number)))
    if is_yes_no(count.question):
        return []  # The verdict says that a tie is not enough.
    statements = list(_settled(record, number, count, has_shares))
    if for_runoff := _lot_for_runoff(record, number, count):
        statements.append(state("reason", "count", for_runoff))
    decision = record.decision_of(number)
    lots = [at for at, told in enumerate(statements) if told.role == "reason" and told.key.startswith("charts.tie.lot")]
    if lots or (decision.by_lot and count.round >= len(decision.rounds)):
        statements.insert(max(lots, default=-1) + 1, state("reason", "count", phrase("charts.lot.computer")))
    return statements


def _settled(record: ResultRecord, number: int, count: DecidingCount, has_shares: bool) -> Iterator[ResultStatement]:
    question = count.question
    decision = record.decision_of(number)
    # Under the seating rules of version 0.4, `by_lot` can be false again once the lot's winner has left.
    lot_gave_seat = decision.by_lot or not set(departed(decision)).isdisjoint(count.winners)
    for tie in count.outcome.ties:
        if tie.broken_by in ("open", "ruling") and record.decision:
            continue
        if tie.decisive and _is_drawn(question, tie) and not (tie.leaves or lot_gave_seat):
            continue
        has_loser = tie.leaves or not set(tie.options).issubset(count.outcome.winners)
        if tie.decisive or tie.broken_by == "open" or (has_loser and _is_drawn(question, tie)):
            yield state("reason", "count", _tie(question, tie, has_shares))
        elif tie.broken_by == "lot":
            yield state("figure", "method", _tie(question, tie, has_shares))


def _is_drawn(question: Question, tie: Tie) -> bool:
    """Whether a lot settled the tie. The option "none of these" wins one by rule."""
    return tie.broken_by == "lot" and none_of(question) not in (tie.chosen if len(tie.options) > 2 else tie.options)


def _tie(question: Question, tie: Tie, has_shares: bool) -> Phrase:
    names = option_list(question, tie.options)
    if tie.broken_by in ("open", "ruling", "lot") and not _is_drawn(question, tie):
        return phrase("decision.tied", names=names)
    rule = TIE_BREAKS.get(tie.broken_by, tie.broken_by)
    key = f"charts.tie.{rule}.leaves" if tie.leaves and rule in ("lot", "earlier") else f"charts.tie.{rule}"
    return phrase(
        for_unit(key, has_shares and rule == "earlier"), names=names, chosen=option_list(question, tie.chosen)
    )


def _lot_for_runoff(record: ResultRecord, number: int, count: DecidingCount) -> Phrase | None:
    """Names those who were level for the last place in the next round, if only some of them got one."""
    if count.question.rules.get("ties") != "lot" or count.outcome.verdict != "no_majority":
        return None
    field = _next_field(record, number, count.round)
    names = count.question.candidates
    others = {*count.winners, *(candidate.name for candidate in record.decision_of(number).passed_over)}
    stages = [
        {
            names[line.option]: Decimal(str(line.votes))
            for line in stage.standing
            if line.option not in (count.question.other, none_of(count.question)) and names[line.option] not in others
        }
        for stage in count.outcome.rounds
    ]
    votes = next((stage for stage in reversed(stages) if len(stage) > len(field)), {})
    fewest = min((votes[name] for name in field if name in votes), default=None)
    tied = sorted(name for name in votes if votes[name] == fewest)
    chosen = [name for name in tied if name in field]
    return phrase("charts.tie.lot.runoff", names=listed(tied), chosen=listed(chosen)) if chosen != tied else None


def _next_field(record: ResultRecord, number: int, ordinal: int) -> list[str]:
    """Whom the rules sent on from this round. Nobody, if the organiser left one of them out."""
    later = record.rounds[number][ordinal:] if record.rounds else []
    if not later:
        return record.decision_of(number).runoff
    return [] if any(change.kind == "removed" for change in later[0].changes) else later[0].candidates
