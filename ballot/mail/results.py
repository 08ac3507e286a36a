"""Lays out a result for a mail."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ..reports.catalogue import Catalogue
from ..reports.record import ResultRecord
from ..reports.statements import subjects_of
from ..reports.statements.count import paper_statements
from ..reports.statements.decision import explanations, verdict_statement
from ..reports.statements.model import ResultStatement, only, without
from ..reports.wording import lines_of
from ..voting.definitions.question import Question
from ..voting.seating.decision import Decision


class OtherOffice(NamedTuple):
    """One that a further round has settled or changed without being about it."""

    question: Question
    decision: Decision
    vacant_seats: int


def result_paragraphs(
    words: Catalogue,
    record: ResultRecord,
    other_offices: Sequence[OtherOffice],
    title: str,
    *,
    is_change: bool,
) -> Iterator[str]:
    """One for each question and position. A mail about a change begins with the one that was last ruled on."""
    paragraphs = [[subject, *lines_of(words, _for_mail(statements))] for subject, statements in subjects_of(record)]
    if [subject for subject, *_ in paragraphs] == [title]:  # A simple vote is named after its one question.
        del paragraphs[0][0]
    if is_change and record.rulings:
        paragraphs.insert(0, paragraphs.pop(record.rulings[-1].question))
    for question, decision, vacant in other_offices:
        statements = [verdict_statement(question, decision, vacant=vacant), *explanations(question, decision)]
        paragraphs.append([question.text, *lines_of(words, statements)])
    paragraphs += [[line] for line in lines_of(words, paper_statements(record))]
    return map("\n".join, paragraphs)


def _for_mail(statements: list[ResultStatement]) -> list[ResultStatement]:
    """Leaves out the details, and the caption of any figures that only a table can show."""
    brief = without(statements, "lead", "history", "method", "trust")
    return brief if only(brief, "votes") else without(brief, "caption")
