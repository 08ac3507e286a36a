"""Lays out a result for a mail."""

from collections.abc import Iterator, Sequence

from ..reports.catalogue import Catalogue
from ..reports.record import ResultRecord
from ..reports.statements import subjects_of
from ..reports.statements.decision import explanations, verdict_statement
from ..reports.statements.model import without
from ..reports.wording import lines_of
from ..voting.definitions.question import Question
from ..voting.seating.decision import Decision


def result_paragraphs(
    words: Catalogue,
    record: ResultRecord,
    other_offices: Sequence[tuple[Question, Decision]],
    title: str,
    *,
    is_change: bool,
) -> Iterator[str]:
    """One for each question and position. A mail about a change begins with the one that was last ruled on."""
    paragraphs = [
        [subject, *lines_of(words, without(statements, "lead", "history", "method", "trust"))]
        for subject, statements in subjects_of(record)
    ]
    if [subject for subject, *_ in paragraphs] == [title]:  # A simple vote is named after its one question.
        del paragraphs[0][0]
    if is_change and record.rulings:
        paragraphs.insert(0, paragraphs.pop(record.rulings[-1].question))
    for question, decision in other_offices:
        statements = [verdict_statement(question, decision), *explanations(question, decision)]
        paragraphs.append([question.text, *lines_of(words, statements)])
    return map("\n".join, paragraphs)
