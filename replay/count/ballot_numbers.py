"""Recognises a column that numbers the ballots. In a grid it would look like a candidate's."""

import re
from collections.abc import Sequence

SAMPLE_ROWS = 50
_FEWEST_ROWS = 3
_LONGEST_RUN_BY_CHANCE = 10
_HEADING = re.compile(
    r"(ballot|paper|ballotpaper|slip|form|row|line|serial|voter|response|(stimm)?zettel|lfd|bulletin)?"
    r"(n|no|nr|num|number|nummer|numéro|id|#)?"
)


def numbers_ballots(heading: str, cells: Sequence[str]) -> bool:
    """Tells whether these first cells differ under a heading such as "Ballot", or count on under any heading."""
    digits = [cell.removesuffix(".0") for cell in cells if cell]
    if len(digits) < _FEWEST_ROWS or not all(re.fullmatch("0*[1-9][0-9]{0,14}", cell) for cell in digits):
        return False
    numbers = list(map(int, digits))
    if (words := re.sub(r"[^\w#]|_", "", heading.casefold())) and _HEADING.fullmatch(words):
        return 4 * len(set(numbers)) >= 3 * len(numbers)  # A number may be mistyped.
    return len(numbers) > _LONGEST_RUN_BY_CHANCE and numbers == list(range(numbers[0], numbers[0] + len(numbers)))
