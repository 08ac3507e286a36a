"""Finds the role of each column of a list of voters. Where two readings are possible, it asks."""

import re
from collections.abc import Callable, Set
from itertools import pairwise

from msgspec.structs import replace

from .cells import is_error, is_number, one_line
from .columns import NONE, Chosen, Column, Listing, Role, UnclearColumns, names_addresses, names_members
from .eligibility import HEADINGS, is_eligibility
from .headings import means
from .members import folded
from .weights import is_share
from .words import ASIDES

OWN_HEADING = "group"
"""Under this heading alone a column has the groups unasked. Groups are public, and tell ballots apart."""
POSTAL = "street", "house", "postcode", "town", "country"
_DIGIT = re.compile(r"\d")
_REMARK = re.compile(ASIDES["name"])
_STARTS_WITH_NUMBER = re.compile(r"[0-9][0-9.,]* ?[^\W\d]")
_LOGIN = re.compile(r"[a-z][A-Za-z-]*|[A-Z]{2,}[a-z]+|[A-Za-z-]+(?:[._\\][A-Za-z-]+)+")
_ORDINAL = re.compile(r"([0-9]{1,7})[.)]?")


def assign(listing: Listing, chosen: Chosen) -> list[Column]:
    """The columns with their roles: first those that were chosen, then those that are recognised.

    Raises UnclearColumns.
    """
    columns = listing.columns()
    roles: dict[Column, Role] = {}

    def unused() -> list[Column]:
        return [column for column in columns if column not in roles]

    def free() -> list[Column]:
        return [column for column in unused() if not column.hidden]

    guesses: dict[Role, Callable[[], Column | None]] = {
        "email": lambda: _email(listing, free(), is_named=bool(chosen.name or chosen.number)),
        "number": lambda: _number(listing, free()),
        "name": lambda: _name(listing, free()) if listing.headings else _words(listing, free(), chosen.groups),
        "first_name": lambda: _first(free(), "first_name", "first name", "calling name"),
        "infix": lambda: next(iter(_meaning(free(), "infix")), None),
        "other_name": lambda: next(iter(_meaning(free(), "name") + _meaning(free(), "company")), None),
        "group": lambda: _group(listing, free(), chosen.groups),
        "eligible": lambda: _eligibility(listing, free()),
        "unit": lambda: next(iter(_meaning(free(), "unit")), None),
        "weight": lambda: _weight(listing, [one for one in free() if not _is_postal(one)]),
    }
    said = {role: getattr(chosen, role, "") for role in guesses}
    for role, choice in said.items():
        if columns and choice not in ("", NONE):
            roles[_named(unused(), choice, role)] = role
    for role, guess in guesses.items():
        if said[role] or (role in ("first_name", "infix", "other_name") and "name" not in roles.values()):
            continue
        if free() and (found := guess()):
            roles[found] = role
            may_be_first = role == "name" and not listing.headings and not said["first_name"]
            if may_be_first and (last := _last_names(listing, free(), found)):
                roles |= {found: "first_name", last: "name"}
        elif role in ("email", "weight"):
            _ask_if_hidden(listing, [one for one in unused() if one.hidden], role)
    roles |= {one: "postal" for one in free() if _is_postal(one) or _street_beside(one, free())}
    return [replace(column, role=roles.get(column)) for column in columns]


def _meaning(columns: list[Column], meaning: str) -> list[Column]:
    """Returns the columns with this meaning. "Name" goes before "Name (read only)"."""
    found = [one for one in columns if means(one.heading, meaning)]
    return [one for one in found if means(one.heading, meaning, literally=True)] or found


def _ask_if_hidden(listing: Listing, hidden: list[Column], role: Role) -> None:
    """Without these columns, members would get no mail or other votes, and nobody would know why."""
    for one in hidden:
        if one.number - 1 in listing.address_places if role == "email" else means(one.heading, "weight"):
            raise UnclearColumns(f"the column {one} is hidden, and may have the {role} of each member", role)


def _is_postal(column: Column) -> bool:
    return any(means(column.heading, part) for part in POSTAL)


def _named(columns: list[Column], name: str, role: Role) -> Column:
    found = [column for column in columns if str(column.number) == name]
    found = found or [column for column in columns if column.heading.lower() == name.strip().lower()]
    if len(found) != 1:
        there = ", ".join(f"{column.number} ({column.heading or column.example})" for column in columns) or "none"
        raise UnclearColumns(
            f"{name!r} names no single column for the {role.replace('_', ' ')}; there are: {there}", role
        )
    return found[0]


def _only(columns: list[Column], role: Role) -> Column:
    if len(columns) > 1:
        raise UnclearColumns(
            f"the columns {columns[0]} and {columns[1]} both look like the {role.replace('_', ' ')}", role
        )
    return columns[0]


def _first(columns: list[Column], role: Role, *meanings: str) -> Column | None:
    """The column with the first of these meanings that any has."""
    found = (_meaning(columns, meaning) for meaning in meanings)
    return next((_only(some, role) for some in found if some), None)


def _number(listing: Listing, columns: list[Column]) -> Column | None:
    """A column "Member" may have numbers as well as names. A column "No." may count rows, or number houses."""
    candidates = [one for one in columns if not _is_house_number(listing, one, columns)]
    if not (found := _first(candidates, "number", "number", "some number")):
        return next((one for one in _meaning(columns, "name") if _has_numbers(listing.cells(one.number - 1))), None)
    if not means(found.heading, "vague number"):
        return found
    if _counts_rows(listing, found, columns):
        raise UnclearColumns(f"the column {found} could have the members' numbers, or only count the rows", "number")
    streets = _meaning(columns, "street")
    lacks_houses = any(not _has_digits(listing, one) for one in streets) and not _meaning(columns, "house")
    is_unexplained = len(candidates) == len(columns) and found != columns[0] and found.heading.lower() != "id"
    if is_unexplained and (lacks_houses or _street_beside(found, columns)):
        raise UnclearColumns(f"the column {found} could have the numbers of members, or of houses", "number")
    return found


def _street_beside(column: Column, columns: list[Column]) -> Column | None:
    """The street before or after a column such as "No."."""
    if not means(column.heading, "vague number") or column.heading.lower() == "id" or column.number == 1:
        return None
    return next((one for one in _meaning(columns, "street") if abs(one.number - column.number) == 1), None)


def _is_house_number(listing: Listing, column: Column, columns: list[Column]) -> bool:
    street = _street_beside(column, columns)
    return street is not None and street.number < column.number and not _has_digits(listing, street)


def _has_digits(listing: Listing, column: Column) -> bool:
    cells = listing.cells(column.number - 1)
    return 2 * sum(bool(_DIGIT.search(cell)) for cell in cells) > len(cells)


def _counts_rows(listing: Listing, column: Column, columns: list[Column]) -> bool:
    """Whether the numbers under "No." run on from 1, perhaps again in each section; or whether, under any such heading,
    they are all that tells two lines apart.
    """
    place = column.number - 1
    numbered = [(int(found[1]), row) for row in listing.rows if (found := _ORDINAL.fullmatch(row.cell(place)))]
    run_on = (
        number == 1 < last or last < number <= last + row.line - above.line
        for (last, above), (number, row) in pairwise(numbered)
    )
    if len(numbered) > 2 and means(column.heading, "counter") and numbered[0][0] <= numbered[0][1].line and all(run_on):
        return True
    names = [one for one in columns if any(means(one.heading, part) for part in ("name", "first name", "last name"))]
    places = [*listing.address_places, *(one.number - 1 for one in names)]
    people = {folded("|".join(row.cell(at) for at in places)) for _, row in numbered}
    return bool(places) and len(people) < len({number for number, _ in numbered})


def _name(listing: Listing, columns: list[Column]) -> Column | None:
    """Beside first names, the last names. Otherwise whole names, or what there is of them, or firms that all differ."""
    if _meaning(columns, "first name") or _meaning(columns, "calling name"):
        return _first(columns, "name", "last name", "name", "first name")
    firms = (one for one in _meaning(columns, "company") if _are_distinct(listing.cells(one.number - 1)))
    return _first(columns, "name", "name", "last name") or next(firms, None)


def _are_distinct(cells: list[str]) -> bool:
    return bool(cells) and len(set(cells)) == len(cells)


def _are_names(listing: Listing, column: Column) -> bool:
    cells = listing.cells(column.number - 1)
    words = [
        cell for cell in cells if "@" not in cell and len(cell) <= 100 and not _DIGIT.search(_REMARK.sub("", cell))
    ]
    return 10 * len(words) > 9 * len(cells)


def _words(listing: Listing, columns: list[Column], groups: Set[str]) -> Column | None:
    """In a list without headings, the names are the first column of words that mostly differ.

    Logins give way to whole names.
    """

    def has_words(column: Column) -> bool:
        cells = listing.cells(column.number - 1)
        return _are_names(listing, column) and 2 * len(set(cells)) > len(cells) and groups.isdisjoint(cells)

    found = list(filter(has_words, columns))
    if found and _are_logins(listing.cells(found[0].number - 1)):
        return next((column for column in found[1:] if _has_whole_names(listing, columns, column)), found[0])
    return next(iter(found), None)


def _has_whole_names(listing: Listing, columns: list[Column], column: Column) -> bool:
    """Whether it has first and last names, alone or with the next column."""
    cells = listing.cells(column.number - 1)
    return not _are_logins(cells) and (_have_spaces(cells) or _last_names(listing, columns, column) is not None)


def _have_spaces(cells: list[str]) -> bool:
    return 2 * sum(" " in cell for cell in cells) >= len(cells)


def _are_logins(cells: list[str]) -> bool:
    return 2 * sum(bool(_LOGIN.fullmatch(cell)) for cell in cells) > len(cells)


def _last_names(listing: Listing, columns: list[Column], names: Column) -> Column | None:
    """The column of words after one of single words: `Ann,Lee,a@x.org`."""
    if _have_spaces(listing.cells(names.number - 1)):
        return None
    return next((one for one in columns if one.number == names.number + 1 and _are_names(listing, one)), None)


def _group(listing: Listing, columns: list[Column], groups: Set[str]) -> Column | None:
    def has_one(column: Column) -> bool:
        place = column.number - 1
        return any(folded(one_line(cell)) in wanted for cell in {row.cell(place) for row in listing.rows})

    wanted = set(map(folded, groups))
    found = list(filter(has_one, columns)) if groups else []
    found = [one for one in found if means(one.heading, "group")] or found
    found = found or [one for one in columns if one.heading.lower() == OWN_HEADING]
    return _only(found, "group") if found else None


def _eligibility(listing: Listing, columns: list[Column]) -> Column | None:
    headed = (column for column in columns if any(means(column.heading, meaning) for meaning in HEADINGS))
    return next((column for column in headed if is_eligibility(column.heading, listing.cells(column.number - 1))), None)


def _email(listing: Listing, columns: list[Column], *, is_named: bool) -> Column | None:
    places = listing.address_places
    filled = [one for one in columns if one.number - 1 in places or means(one.heading, "email")]
    if not filled:
        if is_named or names_members(listing.headings) or places:
            return next((one for one in columns if "@" in one.example), None)
        likely = [one for one in columns if "@" in one.example or names_addresses(one.heading)]
        return (likely or columns)[0]
    firsts = [one for one in filled if not means(one.heading, "further")] or filled
    exact = _meaning(firsts, "email")
    if exact and not any(one.number - 1 in places for one in exact):  # "Mail" may say who gets letters.
        return _only(firsts, "email")
    return _only(exact or [one for one in firsts if means(one.heading, "some email")] or firsts, "email")


def _weight(listing: Listing, others: list[Column]) -> Column | None:
    if named := _meaning(others, "weight"):
        return _only(named, "weight")
    possible = [one for one in others if means(one.heading, "amount") or not means(one.heading, "no amount")]
    numeric = [one for one in possible if _has_amounts(listing, one)]
    if not numeric:
        return None
    # The short form: an address, and after it the weight.
    is_short = not listing.headings and 2 * sum(any(row.cells[2:]) for row in listing.rows) < len(listing.rows)
    if is_short and numeric[0].number == 2 and 0 in listing.address_places and not _are_labels(listing.cells(1)):
        return numeric[0]
    if doubtful := [one for one in numeric if set(listing.cells(one.number - 1)) != {"1"}]:
        which = " or ".join(map(str, doubtful))
        raise UnclearColumns(f"the column {which} has numbers: it could say how many votes each person has", "weight")
    return None


def _has_amounts(listing: Listing, column: Column) -> bool:
    """Under a heading such as "Shares", a number with any word will do, and so will a formula that failed."""
    cells = listing.cells(column.number - 1)
    if means(column.heading, "amount"):
        amounts = {cell for cell in set(cells) if is_error(cell) or is_share(cell) or _STARTS_WITH_NUMBER.match(cell)}
    else:
        amounts = {cell for cell in set(cells) if is_share(cell)}
    return bool(cells) and 2 * sum(cell in amounts or is_number(cell) for cell in cells) >= len(cells)


def _has_numbers(cells: list[str]) -> bool:
    return bool(cells) and 2 * sum(map(is_number, cells)) >= len(cells)


def _are_labels(cells: list[str]) -> bool:
    """Whether numbers look like those of members, years or telephones: they run on, lie close, or begin with 0."""
    if any(len(cell) > 3 and cell.isdigit() and cell[0] == "0" for cell in cells):
        return True
    numbers = [int(cell) for cell in cells if cell.isascii() and cell.isdigit() and len(cell) <= 10]
    if len(set(numbers)) < 2:
        return False
    least, most = min(numbers), max(numbers)
    runs_on = len(numbers) >= 5 and numbers == list(range(least, least + len(numbers)))
    return runs_on or (least >= 1000 and 10 * (most - least) < least)
