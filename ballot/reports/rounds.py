"""The rounds of a question in sentences. `web/ui/charts/rounds.mjs` says the same on pages."""

from collections.abc import Iterator, Sequence

from ..voting.further_rounds.round_changes import RoundChange
from ..voting.further_rounds.standing import RoundSummary
from .catalogue import Catalogue
from .changed_rules import rules_in_words


def turnout_sentence(words: Catalogue, number: int, held: RoundSummary) -> str:
    return words("rounds.turnout", number=number, voted=held.voted, voters=held.voters)


def change_sentence(words: Catalogue, change: RoundChange, in_meeting: bool) -> str:
    before, after = (", ".join(filter(None, side)) or "\N{EN DASH}" for side in (change.before, change.after))
    if change.kind in ("threshold", "rules"):
        before, after = (rules_in_words(words, side, in_meeting) for side in (change.before, change.after))
    return words(f"rounds.change.{change.kind}", before=before, after=after, number=change.count)


def change_sentences(words: Catalogue, number: int, changes: Sequence[RoundChange], in_meeting: bool) -> Iterator[str]:
    """That the round with this number was changed, if it was, and then how."""
    if changes:
        yield f"{words('rounds.changed', number=number)}."
    yield from (change_sentence(words, change, in_meeting) for change in changes)


def round_sentences(words: Catalogue, rounds: Sequence[RoundSummary], in_meeting: bool) -> Iterator[str]:
    for number, held in enumerate(rounds, 1):
        yield turnout_sentence(words, number, held)
        yield from change_sentences(words, number, held.changes, in_meeting)
