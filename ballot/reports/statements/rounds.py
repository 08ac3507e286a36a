"""The rounds of voting: the turnout of each, and what the organiser changed in it."""

from collections.abc import Iterator

from ...voting.further_rounds.round_changes import RoundChange
from ..catalogue import rounded_percent
from ..record import ResultRecord
from .model import Percentage, Phrase, ResultStatement, RuleList, Value, listed, phrase, state


def round_statements(record: ResultRecord, number: int) -> Iterator[ResultStatement]:
    for ordinal, held in enumerate(record.rounds[number] if record.rounds else (), 1):
        yield state("figure", "rounds", phrase("rounds.turnout", number=ordinal, voted=held.voted, voters=held.voters))
        if held.changes:
            changes = (_change(change, record.in_meeting) for change in held.changes)
            yield state("warning", "change", phrase("rounds.changed", number=ordinal), *changes)


def turnout_statements(record: ResultRecord, number: int) -> Iterator[ResultStatement]:
    """A question with several rounds, or for some groups only, has its turnout stated with those."""
    poll = record.poll
    if poll.entitled and len(record.decision_of(number).rounds) < 2 and not record.questions[number].groups:
        share = Percentage(rounded_percent(poll.voted, poll.entitled))
        yield state(
            "figure", "turnout", phrase("charts.turnout.sum", count=poll.voted, roll=poll.entitled, share=share)
        )


def _change(change: RoundChange, in_meeting: bool) -> Phrase:
    def side(texts: list[str]) -> Value:
        if change.kind in ("threshold", "rules"):
            return RuleList(texts, in_meeting)
        return listed(filter(None, texts), ", ") if any(texts) else "\N{EN DASH}"

    key = f"rounds.change.{change.kind}"
    return phrase(key, before=side(change.before), after=side(change.after), number=change.count)
