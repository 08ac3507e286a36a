"""Renders statements in a language. `web/ui/charts/wording.mjs` does the same on pages."""

from collections.abc import Iterable

from babel.dates import format_date

from ..voting.definitions.moment import offset_of
from ..voting.definitions.question import Question
from .catalogue import Catalogue
from .changed_rules import amount, rules_in_words
from .statements.model import (
    Enumeration,
    Percentage,
    Phrase,
    PointInTime,
    RequiredShare,
    ResultStatement,
    RuleList,
    Value,
)
from .statements.names import option_name


def worded(words: Catalogue, *statements: ResultStatement) -> str:
    """The statements as one paragraph."""
    phrases = (
        phrase for statement in statements for phrase in (Phrase(statement.key, statement.values), *statement.more)
    )
    return " ".join(_sentence(words, phrase) for phrase in phrases)


def lines_of(words: Catalogue, statements: Iterable[ResultStatement]) -> list[str]:
    return [worded(words, statement) for statement in statements]


def _sentence(words: Catalogue, phrase: Phrase) -> str:
    """A required share, such as "more than half", gets a capital letter if it begins the sentence."""
    text = value_text(words, phrase)
    return text[0].upper() + text[1:] if "needs" in phrase.values else text


def value_text(words: Catalogue, value: Value) -> str:
    match value:
        case str():
            return value
        case Phrase(key, values):
            # Numbers stay numbers, because they choose among plural forms.
            texts = {
                name: part if isinstance(part, int | float) else value_text(words, part)
                for name, part in values.items()
            }
            return words(key, **texts)
        case Enumeration(items, separator):
            parts = [value_text(words, item) for item in items]
            return separator.join(parts) if separator else words.join(parts)
        case Percentage(percent):
            return words.percentage(percent)
        case RequiredShare(rule):
            return amount(words, rule)
        case RuleList(rules, in_meeting):
            return rules_in_words(words, rules, in_meeting)
        case PointInTime(at):
            offset = offset_of(at) if at.utcoffset() else ""
            return f"{format_date(at.date(), 'long', words.locale)} {at:%H:%M} (UTC{offset})"
        case _:
            return words.number(value)


def option_names(words: Catalogue, question: Question) -> list[str]:
    """`question.candidates`, with the product's own words in the reader's language."""
    return [value_text(words, option_name(question, option)) for option in range(len(question.candidates))]
