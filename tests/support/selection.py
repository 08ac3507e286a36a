"""Tells from the text of a test file whether pytest's `-m` could select any of its tests."""

import re
from itertools import combinations

from _pytest.mark.expression import Expression


def may_be_selected(source: str, expression: str) -> bool:
    """Every test has the marks in the line of `pytestmark`, and may have any others that the file names."""
    relevant = set(re.findall(r"\w+", expression))
    certain = _marks_in("".join(re.findall(r"^pytestmark = .*", source, re.MULTILINE)))
    possible = _marks_in(source) & relevant
    choices = (certain.union(more) for size in range(len(possible) + 1) for more in combinations(possible, size))
    selection = Expression.compile(expression)
    return any(selection.evaluate(marks.__contains__) for marks in choices)


def _marks_in(source: str) -> set[str]:
    return {*re.findall(r"mark\.(\w+)", source), *re.findall("fails_without", source)}
