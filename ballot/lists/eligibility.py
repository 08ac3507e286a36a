"""Reads a column such as "Eligible to vote". `web/lists/eligibility.mjs` recognises the same columns.

>>> doubtful_cells("Eligible to vote", ["Yes", "No", "pending"]), doubtful_cells("Non-voting", ["x", ""])
({'No': 'no', 'pending': 'unclear'}, {'x': 'no'})
"""

import csv
import re
from collections import Counter
from collections.abc import Collection
from typing import Literal

from .cells import is_number
from .columns import UnclearColumns
from .headings import means
from .members import folded
from .words import ANSWERS

Doubt = Literal["no", "unclear"]
HEADINGS = "eligible", "ineligible", "status"
"""What the heading of such a column may mean."""
ANY_VALUE = "*"
_MOST_VALUES_NAMED = 8
_ANSWERS = {answer: re.compile(words) for answer, words in ANSWERS.items()}


def _answer(cell: str) -> str:
    """A key of `ANSWERS`, or "" for any other text."""
    text = folded(cell).rstrip(".\ufe0f")
    return next((answer for answer, words in _ANSWERS.items() if words.fullmatch(text)), "")


def is_eligibility(heading: str, cells: Collection[str]) -> bool:
    """Whether these filled cells say who may vote. Numbers other than 0 and 1 are rather weights."""
    values = set(cells)
    if any(means(cell, "ineligible") for cell in values):
        return True
    answers = set(filter(_answer, values))
    return bool(answers) and not means(heading, "status") and not any(map(is_number, values - answers))


def doubtful_cells(heading: str, cells: Collection[str]) -> dict[str, Doubt]:
    """The cells that do not give a vote. Where the list marks only the exceptions, an empty cell gives one."""
    answers = {cell: _answer(cell) for cell in dict.fromkeys(cells)}
    if means(heading, "ineligible"):
        return {
            cell: "no" if answer or means(cell, "ineligible") else "unclear"
            for cell, answer in answers.items()
            if cell and answer != "no"
        }
    affirming = "yes" if "yes" in answers.values() else "cross"  # Beside a tick, a cross may mean no.
    denied = {cell for cell, answer in answers.items() if answer == "no" or means(cell, "ineligible")}
    affirmed = {cell for cell, answer in answers.items() if answer == affirming or means(cell, "eligible")}
    return {
        cell: "no" if cell in denied or not (cell or denied) else "unclear"
        for cell in answers
        if cell in denied or (affirmed and cell not in affirmed)
    }


def require_answers(heading: str, cells: Collection[str]) -> list[str]:
    """Checks a column that somebody chose, and returns the warnings about it.

    Without any yes or no it would leave nobody out. That raises UnclearColumns, unless everybody has the same value.
    """
    values = set(cells)
    has_answer = any(_answer(cell) or means(cell, "eligible") or means(cell, "ineligible") for cell in values)
    if has_answer or means(heading, "ineligible"):
        return []
    if len(set(map(folded, values))) == 1 and (value := next(iter(cells))):
        return [f"everybody has {value[:40]!r} in the column {heading!r}, so everybody gets a vote"]
    raise UnclearColumns(f"the column {heading!r} has no yes or no, but {values_in_words(cells)}", "eligible_values")


def cells_without_vote(heading: str, cells: Collection[str], values: str) -> dict[str, Doubt]:
    """Returns the cells that are none of the `values`, which are written as a line of CSV. Raises UnclearColumns.

    >>> cells_without_vote("Rent", ["Paid", "owing", "waived"], "paid, waived")
    {'owing': 'no'}
    >>> cells_without_vote("Fee paid", ["2027-01-04", ""], "*")
    {'': 'no'}
    """
    wanted = set(map(folded, next(csv.reader([" ".join(values.split())], skipinitialspace=True), [])))
    distinct = set(cells)
    giving = {cell for cell in distinct if folded(cell) in wanted or (cell and ANY_VALUE in wanted)}
    if not giving:
        raise UnclearColumns(
            f"the column {heading!r} has none of these, but {values_in_words(cells)}", "eligible_values"
        )
    return dict.fromkeys(distinct - giving, "no")


def values_in_words(cells: Collection[str]) -> str:
    """Lists the most common values with their counts."""
    counts = Counter(cells)
    named = [
        f"{repr(cell[:40]) if cell else 'empty'} ({count})" for cell, count in counts.most_common(_MOST_VALUES_NAMED)
    ]
    return ", ".join(named) + (" and others" if len(counts) > len(named) else "")
