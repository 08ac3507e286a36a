"""Finds the columns that tell who has paid or is still a member, because statutes often tie the vote to that.

The console asks about the same columns: see `web/lists/checking/uses.mjs`.
"""

import re
from collections.abc import Iterator, Set

from .columns import Column, Listing, has_at
from .eligibility import values_in_words
from .headings import means
from .members import folded
from .words import STANDING

_MOST_STATES = 12
_LONGEST_ABBREVIATION = 3
_ABOUT_STANDING = re.compile(f"{STANDING['paid']}|{STANDING['lapsed']}", re.IGNORECASE)


def standing_warnings(listing: Listing, columns: list[Column]) -> Iterator[str]:
    """Yields a warning for each such column that is not read."""
    unread_columns = [column for column in columns if column.role in (None, "postal") and not column.hidden]
    if not unread_columns:
        return
    rows = list(filter(has_at, listing.rows)) or listing.rows
    has_postal_address = sum(column.role == "postal" for column in columns) > 1
    for column in unread_columns:
        cells = [row.cell(column.number - 1) for row in rows]
        if _tells_standing(column, set(cells), has_postal_address=has_postal_address):
            yield (
                f"the column {column} has {values_in_words(cells)}, and all of them get a vote. If it decides who may "
                "vote, choose it as the eligible column, with the eligible values"
            )


def _tells_standing(column: Column, cells: Set[str], *, has_postal_address: bool) -> bool:
    heading = column.heading
    if column.role == "postal" and not means(heading, "state"):
        return False
    has_heading = means(heading, "standing") or means(heading, "departure") or bool(_ABOUT_STANDING.search(heading))
    if len(cells) > _MOST_STATES:
        return has_heading and "" in cells  # Dates, receipts or amounts may all differ.
    if len(set(map(folded, cells))) < 2:
        return False
    is_state = means(heading, "state") and not has_postal_address and max(map(len, cells)) > _LONGEST_ABBREVIATION
    return has_heading or is_state or any(map(_ABOUT_STANDING.search, cells))
