"""Recognises a column that numbers the ballots. In a grid it would look like a candidate's."""

import re
from collections.abc import Sequence
from itertools import pairwise

SAMPLE_ROWS = 50
_FEWEST_ROWS = 3
_FEWEST_DOUBTFUL_ROWS = 5
_LONGEST_RUN_BY_CHANCE = 10
_NOUN = "ballot|paper|ballotpaper|slip|form|row|line|serial|voter|response|(stimm)?zettel|lfd|bulletin"
_NUMBER = "nr|num|number|nummer|numéro|id|#"
_CLEAR_HEADING = re.compile(rf"({_NOUN})?({_NUMBER})|({_NOUN})no|ballot(paper)?|(stimm)?zettel|lfd")
_DOUBTFUL_HEADING = re.compile(rf"({_NOUN})n?|no?")
"""An option may be called "Paper" or "No" too."""


def numbers_ballots(heading: str, cells: Sequence[str]) -> bool:
    """Tells whether these first cells number the ballots. The less the heading says, the more the numbers must."""
    numbers = _numbers(cells)
    if len(numbers) < _FEWEST_ROWS:
        return False
    steps = [later - earlier for earlier, later in pairwise(numbers)]
    are_many = len(numbers) > _LONGEST_RUN_BY_CHANCE
    words = _words(heading)
    if _CLEAR_HEADING.fullmatch(words):
        return _is_most(len(set(numbers)), len(numbers))
    if not _DOUBTFUL_HEADING.fullmatch(words):
        return are_many and set(steps) == {1}
    fill_their_range = len(set(numbers)) == len(numbers) and _is_most(len(numbers), max(numbers))
    if are_many:
        return fill_their_range or _is_most(steps.count(1), len(steps))
    return fill_their_range and len(numbers) >= _FEWEST_DOUBTFUL_ROWS and numbers[0] == 1 and min(steps) > 0


def may_number_ballots(heading: str, cells: Sequence[str]) -> bool:
    """Tells whether a column that is counted deserves a warning: its heading fits, and many of its numbers differ."""
    numbers = _numbers(cells)
    words = _words(heading)
    heading_fits = bool(_CLEAR_HEADING.fullmatch(words) or _DOUBTFUL_HEADING.fullmatch(words))
    return heading_fits and len(set(numbers)) >= max(_FEWEST_ROWS, len(numbers) / 2)


def _numbers(cells: Sequence[str]) -> list[int]:
    """Returns the numbers in the filled cells, or none if any of them is not a positive whole number."""
    digits = [cell.removesuffix(".0") for cell in cells if cell]
    return list(map(int, digits)) if all(re.fullmatch("0*[1-9][0-9]{0,14}", cell) for cell in digits) else []


def _words(heading: str) -> str:
    return re.sub(r"[^\w#]|_", "", heading.casefold())


def _is_most(part: int, whole: int) -> bool:
    """Allows for a quarter of mistyped numbers."""
    return 4 * part >= 3 * whole
