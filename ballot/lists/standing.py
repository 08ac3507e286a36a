"""Warns of whatever in a list may give the wrong people a vote, since the command and the API show no table.

The console's table sums up the same columns: see `findUnused` in `web/lists/checking/uses.mjs`.
"""

import re
from collections.abc import Iterator, Sequence, Set

from .cells import is_address
from .columns import MOST_COLUMNS, Column, Listing, has_at
from .eligibility import values_in_words
from .headings import means
from .members import RollMember, folded
from .words import STANDING

_MOST_VALUES = 12
_ALWAYS_FEW = 3
"""So many values are few even if none of them repeats."""
_MOST_LINES_NAMED = 50
_LONGEST_ABBREVIATION = 3
_ABOUT_STANDING = re.compile(f"{STANDING['paid']}|{STANDING['lapsed']}", re.IGNORECASE)


def column_warnings(listing: Listing, columns: list[Column], members: Sequence[RollMember]) -> Iterator[str]:
    """Yields a warning for each unread column that has addresses, or may sort the members into kinds."""
    unread_columns = [column for column in columns if column.role in (None, "postal")]
    if not unread_columns:
        return
    unaddressed_lines = {member.line for member in members if not member.email}
    rows = [row for row in listing.rows if has_at(row) or row.line in unaddressed_lines]
    has_postal_address = sum(column.role == "postal" for column in columns) > 1
    for column in unread_columns:
        cells = [row.cell(column.number - 1) for row in rows]
        if addresses := sum(is_address(cell) for cell in cells if "@" in cell):
            yield (
                f"the column {column} is not read, and its addresses ({addresses}) get no vote. If they are those of "
                "other members, give each a line"
            )
        elif _may_decide(column, cells, has_postal_address=has_postal_address):
            yield (
                f"the column {column} is not read, and has {values_in_words(cells)}. If it decides who may vote, "
                "choose it as the eligible column, with the eligible values"
            )


def _may_decide(column: Column, cells: list[str], *, has_postal_address: bool) -> bool:
    values = set(map(folded, set(cells)))
    if len(values) < 2:
        return False
    if column.role == "postal":
        is_alone = not has_postal_address and max(map(len, values)) > _LONGEST_ABBREVIATION
        is_status = (is_alone and len(values) <= _MOST_VALUES) or _tells_standing(column.heading, values)
        return is_status and means(column.heading, "state")
    return len(values) <= min(_MOST_VALUES, max(_ALWAYS_FEW, len(cells) - 1)) or _tells_standing(column.heading, values)


def _tells_standing(heading: str, values: Set[str]) -> bool:
    """Tells whether known words speak for a column whose dates, receipts or amounts may all differ."""
    has_heading = means(heading, "standing") or means(heading, "departure") or bool(_ABOUT_STANDING.search(heading))
    if len(values) > _MOST_VALUES:
        return has_heading and "" in values
    return has_heading or any(map(_ABOUT_STANDING.search, values))


def width_warnings(listing: Listing) -> Iterator[str]:
    """Yields a warning if any cell lies beyond the last column that is read."""
    if any(any(row.cells[MOST_COLUMNS:]) for row in listing.rows):
        yield f"only the first {MOST_COLUMNS} columns are read: move any other that matters to the front"


def address_warnings(members: Sequence[RollMember]) -> Iterator[str]:
    """Yields a warning that names the lines of voters without an address, which may be subheadings or vacant places."""
    unaddressed = [member for member in members if not member.email]
    if not unaddressed:
        return
    if len(unaddressed) == len(members) > _MOST_LINES_NAMED:
        lines = f"lines {members[0].line} to {members[-1].line}"
    else:
        lines = ", ".join(f"line {member.line} ({str(member)[:60]})" for member in unaddressed[:_MOST_LINES_NAMED])
        lines += f" and {rest} more" if (rest := len(unaddressed[_MOST_LINES_NAMED:])) else ""
    yield f"these have no address and get a vote, so check that each is a member: {lines}"
