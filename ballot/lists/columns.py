"""Finds the headings and the columns of a list of voters."""

from collections import Counter
from dataclasses import dataclass
from functools import cached_property
from typing import Annotated, Literal

import msgspec

from ..voting.descriptions import doc
from .cells import is_address, is_number, name_and_address
from .headings import LONGEST_HEADING, means
from .recipients import is_one_recipient
from .sheet import MOST_TITLES, Row

Role = Literal[
    "email", "weight", "number", "name", "first_name", "infix", "other_name", "group", "eligible", "unit", "postal"
]
"""`infix` is the "van der" of a Dutch name. `other_name` names those without a `name`, such as firms. `unit` is the
flat or the plot that a share belongs to.
"""
NONE, ALL = "none", "all"
MOST_COLUMNS = 200


class Chosen(msgspec.Struct, frozen=True, kw_only=True):
    """What a person has decided about a file. A column is named by its heading, or by its number from 1.

    `email` may be `ALL`: there are no columns, and each address is a voter. Every column may be `NONE`. `decimal` is
    "point" or "comma". `groups` are those that questions name: the column that has one of them has the groups.

    `keep` answers which lines are members, although they look like totals or notes. `apart` answers which are members
    of their own, although they look like an earlier one. Each is `ALL` that were asked about, `NONE`, or like "5,9".
    `distinct` answers in the same way which are other persons, although they look like a voter on the roll.

    Two more questions about lines need no answer. `ineligible`: which have a vote although the column `eligible` does
    not give them one; otherwise a line is left out if it clearly says no. `per_group`: which get a ballot for each of
    their groups; otherwise a member has one ballot.

    `eligible_values` lists the entries of the column `eligible` that give a vote, like "paid,waived". `*` is any entry.
    """

    email: str = ""
    weight: str = ""
    number: str = ""
    name: str = ""
    first_name: str = ""
    group: str = ""
    decimal: str = ""
    sheet: str = ""
    keep: str = ""
    apart: str = ""
    distinct: str = ""
    groups: frozenset[str] = frozenset()
    eligible: str = ""
    ineligible: str = ""
    per_group: str = ""
    eligible_values: str = ""


class Column(msgspec.Struct, frozen=True):
    number: Annotated[int, doc("From 1.")]
    heading: str
    example: Annotated[str, doc("A value from this column.")]
    role: Annotated[Role | None, doc("What it is read as. Null if it is ignored.")] = None
    hidden: Annotated[bool, doc("The workbook hides it, so it gets a role only by choice.")] = False

    def __str__(self) -> str:
        return repr(self.heading) if self.heading else f"{self.number} ({self.example})"


class UnclearColumns(ValueError):
    """A person must choose this `role`, which is a field of `Chosen`. The message says why."""

    def __init__(self, words: str, role: str = "email") -> None:
        super().__init__(words)
        self.role = role


@dataclass(frozen=True)
class Listing:
    """A list in its three parts. Without `headings` there are no `titles`."""

    titles: list[Row]
    headings: list[str]
    rows: list[Row]
    hidden_columns: frozenset[int] = frozenset()

    @cached_property
    def _addressed(self) -> list[Row]:
        return [row for row in self.rows if has_at(row)] or self.rows

    @cached_property
    def address_places(self) -> list[int]:
        return address_places(self.rows)

    def cells(self, place: int) -> list[str]:
        """What is filled in of a column, in the rows that have an address, if any has."""
        return [value for row in self._addressed if (value := row.value(place))]

    def heading(self, place: int) -> str:
        return self.headings[place][:LONGEST_HEADING] if place < len(self.headings) else ""

    def columns(self) -> list[Column]:
        """All that have a heading or any content."""
        examples: dict[int, str] = {}
        for row in self.rows:
            for place, cell in enumerate(row.cells[:MOST_COLUMNS]):
                if cell and place not in examples:
                    examples[place] = cell[:LONGEST_HEADING]
        places = [place for place in range(MOST_COLUMNS) if place in examples or self.heading(place)]
        return [
            Column(at + 1, self.heading(at), examples.get(at, ""), None, at in self.hidden_columns) for at in places
        ]


def has_at(row: Row) -> bool:
    return "@" in "".join(row.cells)


def names_addresses(heading: str) -> bool:
    return "@" not in heading and (means(heading, "email") or means(heading, "address"))


def names_members(cells: list[str]) -> int:
    """How many cells are headings of names or of members' numbers."""
    meanings = "number", "name", "first name", "last name"
    return sum(any(means(cell, one) for one in meanings) for cell in cells[:MOST_COLUMNS])


def fit(rows: list[Row]) -> int:
    """How well a separator divides these rows: it sets addresses free, and above all the headings."""
    found = sum(any(map(is_address, row.cells)) for row in rows)
    top = rows[: MOST_TITLES + 1]
    return found + sum(any(map(names_addresses, row.cells)) + names_members(row.cells) for row in top)


def divide(rows: list[Row], hidden_columns: frozenset[int] = frozenset()) -> Listing:
    at = _header(rows)
    if at is not None:
        return Listing(rows[:at], rows[at].cells, rows[at + 1 :], hidden_columns)
    rows = [_with_cell(row, row.text.strip()) if _is_named(row) else row for row in rows]
    return Listing([], [], rows if hidden_columns or _is_table(rows) else _as_recipients(rows), hidden_columns)


def has_headings(rows: list[Row]) -> bool:
    return _header(rows) is not None


def _with_cell(row: Row, cell: str) -> Row:
    return Row(row.line, row.text, [cell])


def _is_table(rows: list[Row]) -> bool:
    """Whether the addresses have a column to themselves. In lines that somebody typed they have not."""
    places = {
        next((place for place, cell in enumerate(row.cells) if is_address(cell)), None)
        for row in rows
        if "@" in row.text
    }
    return len(places) < 2 and None not in places


def _as_recipients(rows: list[Row]) -> list[Row]:
    """`Ann Lee a@x.org` and `Ann Lee, a@x.org` become `Ann Lee <a@x.org>`."""
    addressed = [row.text.strip() for row in rows if "@" in row.text]
    name_count = sum(" " in text.partition("@")[0] for text in addressed)
    have_names = name_count > max(1, len(addressed) / 2)

    def recipient(row: Row) -> Row:
        has_name = have_names and row.text.strip()[:1].isupper()
        found = name_and_address(row.text, has_name=has_name) if sum(map(bool, row.cells)) <= 3 else None
        return _with_cell(row, f"{found[0]} <{found[1]}>" if found[0] else found[1]) if found else row

    return list(map(recipient, rows))


def _is_named(row: Row) -> bool:
    """The comma in `Berg, Ada <ada@example.org>` divides nothing."""
    return is_one_recipient(row.text) and not any(map(is_number, row.cells))


def _header(rows: list[Row]) -> int | None:
    """The row that names the addresses below it. Otherwise the last one above them, if it has only words. In a
    list without addresses, the one that names the members.
    """
    top = rows[: MOST_TITLES + 1]
    places = address_places(rows[: 10 * MOST_TITLES])

    def above(row: Row) -> list[str]:
        return [cell for place, cell in enumerate(row.cells) if cell and (place in places or not places)]

    def is_wordy(row: Row) -> bool:
        return bool(places and above(row)) and sum(map(bool, row.cells)) > 1 and not any(map(is_number, row.cells))

    first = next((at for at, row in enumerate(top) if any(map(is_address, row.cells))), len(top))
    free = [at for at, row in enumerate(top) if not has_at(row)]
    named = [at for at in free if any(map(names_addresses, above(top[at])))]
    leading = [at for at in free if at < first]
    if best := [at for at in leading if at in named or any(means(cell, "some email") for cell in above(top[at]))]:
        return max(best, key=lambda at: (any(means(cell, "weight") for cell in top[at].cells), at in named, at))
    if not places and not named and any(names_members(row.cells) for row in top):
        return max(range(len(top)), key=lambda at: names_members(top[at].cells))
    return named[0] if named else next((at for at in reversed(leading) if is_wordy(top[at])), None)


def address_places(rows: list[Row]) -> list[int]:
    """The columns with addresses. One that strayed into another column does not count."""
    cells = ((place, cell) for row in rows for place, cell in enumerate(row.cells[:MOST_COLUMNS]) if "@" in cell)
    counts = Counter(place for place, cell in cells if is_address(cell))
    return sorted(place for place, count in counts.items() if 10 * count > max(counts.values()))
