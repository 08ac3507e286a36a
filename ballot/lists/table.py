"""Reads the rows of a list of voters whose columns have their roles."""

import re
import unicodedata
from collections import Counter
from collections.abc import Iterable, Set

from msgspec.structs import replace

from ..voting.weight import Weight
from .cells import bare, error_words, has_letter_or_digit, is_blank, is_error, name_beside, one_line, unescaped
from .columns import NONE, Chosen, Column, Listing, Role, UnclearColumns, has_at, names_addresses
from .doubts import LineQuestion
from .eligibility import Doubt, cells_without_vote, doubtful_cells, require_answers
from .headings import means
from .likeness import HOUSEHOLD, are_alike, name_key
from .members import RollMember, differ, folded
from .recipients import recipients
from .remarks import FOOT, Line, find_remarks, says_total
from .rows import Row
from .standing import address_warnings, column_warnings, width_warnings
from .upload import Upload
from .weights import MARKS, WeightColumn, is_doubtful, mark_of
from .words import PASTED

_SEVERAL = "there are two addresses: give each voter a line"
_ROUNDED = re.compile(r"[0-9][.,][0-9]+E\+[0-9]+")
_BETWEEN_GROUPS = re.compile(rf" ?[,;/&+|] ?| (?:{PASTED['and']}) ")
_REMARKS = {"total": "this is a total, and no member", "note": "this is a note or a subheading, and no member"}


class TableReader:
    def __init__(self, upload: Upload, listing: Listing, chosen: Chosen) -> None:
        self._upload, self._listing, self._chosen = upload, listing, chosen
        self._places: dict[Role | None, int] = {
            one.role: one.number - 1 for one in upload.columns if one.role not in (None, "postal")
        }
        self._postal = _postal_lines(upload.columns)
        self._weight_place = self._places.get("weight")
        self._weights, self._mark = self._weight_column()
        self._groups = _spellings((self._cell(row, "group") for row in listing.rows), chosen.groups)
        suspects = listing.rows[-FOOT - 1 :] if all(map(has_at, listing.rows)) else listing.rows
        self._remarks = find_remarks(list(map(self._line, suspects)))
        self._keep = LineQuestion("keep", chosen.keep, "could be a member, or a total or a note")
        self._apart = LineQuestion("apart", chosen.apart, "could be the member of an earlier line, or another person")
        exceptions = chosen.ineligible or (NONE if chosen.eligible_values else "")
        self._ineligible = LineQuestion("ineligible", exceptions, "may have no vote, as the list says")
        self._per_group = LineQuestion("per_group", chosen.per_group, "may put a member into several groups")
        self._without_vote = self._doubts_about_votes()
        self._several_groups = _several_groups(self._groups.values(), chosen.groups)
        # Some programs write every whole number as 1041.0.
        is_float = (cell.endswith(".0") for row in listing.rows if (cell := self._cell(row, "number"))[:1].isdigit())
        self._number_suffix = ".0" if "number" in self._places and all(is_float) else ""
        # A column that was said to count the rows tells nobody apart.
        counters = [one for one in upload.columns if chosen.number == NONE and means(one.heading, "vague number")]
        unread = None, "other_name"  # A second name is read only in place of the first.
        self._unread_places = [one.number - 1 for one in upload.columns if one.role in unread and one not in counters]
        self._unread: dict[int, str] = {}
        self._repeated: dict[str, RollMember] = {}
        self._households: dict[str, list[RollMember]] = {}

    def read(self) -> None:
        """Takes the member of each row. Raises UnclearColumns."""
        for row in self._listing.rows:
            self._take(row)
        self._ask()
        if not self._chosen.eligible:
            self._upload.warnings += column_warnings(self._listing, self._upload.columns, self._upload.members)
        self._upload.warnings += width_warnings(self._listing)
        self._upload.warnings += address_warnings(self._upload.members)

    def read_recipients(self) -> None:
        """Takes each address as a voter, however many a row has. Raises UnclearColumns."""
        for row in self._listing.rows:
            for written in recipients(row.text):
                self._take_address(row, written.strip())
        self._ask()

    def _ask(self) -> None:
        self._keep.ask()
        self._apart.ask()
        optional = {"ineligible": self._ineligible.unanswered, "per_group": self._per_group.unanswered}
        self._upload.unanswered = {role: doubt for role, doubt in optional.items() if doubt}
        self._upload.label_groups()

    def _doubts_about_votes(self) -> dict[str, Doubt]:
        values = self._chosen.eligible_values
        if (place := self._places.get("eligible")) is None:
            if values:
                raise UnclearColumns("it is not clear in which column the values that give a vote are", "eligible")
            return {}
        heading = self._listing.heading(place) or str(place + 1)
        cells = [row.cell(place) for row in self._listing.rows]
        if values:
            return cells_without_vote(heading, cells, values)
        if self._chosen.eligible:
            self._upload.warnings += require_answers(heading, cells)
        return doubtful_cells(heading, cells)

    def _has_vote(self, row: Row) -> bool:
        if not (doubt := self._without_vote.get(row.cell(self._places.get("eligible")))):
            return True
        is_kept = self._ineligible.decide(row.line, row.text, is_doubtful=True)
        return is_kept or (doubt == "unclear" and not self._chosen.ineligible)

    def _is_per_group(self, member: RollMember) -> bool:
        return self._per_group.decide(member.line, str(member), is_doubtful=True)

    def _cell(self, row: Row, role: Role) -> str:
        place = self._places.get(role)
        cell = row.cells[place] if place is not None and place < len(row.cells) else ""
        return unescaped(cell) if "'" in cell or "=" in cell else cell

    def _weight_column(self) -> tuple[WeightColumn, str]:
        """With its decimal mark."""
        rows = self._listing.rows if self._weight_place is not None else []
        counted = (row for row in rows if has_at(row) or not any(map(says_total, row.cells)))
        column = WeightColumn([cell for row in counted if (cell := row.value(self._weight_place))])
        if mark := MARKS.get(self._chosen.decimal) or mark_of(column.numbers):
            return column, mark
        doubtful = next(filter(is_doubtful, column.numbers))
        raise UnclearColumns(f"the weight {doubtful} could have decimals, or be thousands", "decimal")

    def _weight(self, row: Row) -> Weight:
        text = row.value(self._weight_place, "1")
        return 1 if self._weight_place is None else self._weights.weight(text, self._mark)

    def _line(self, row: Row) -> Line:
        has_address = has_at(row)
        weight = self._weight(row) if row.cell(self._weight_place) else 0
        filled = sum(map(bool, row.cells)) - sum(bool(row.cells[place]) for place in row.merged)
        name, number = self._name(row), self._cell(row, "number")
        labels = (
            () if has_address else list(filter(None, (number, name, self._cell(row, "unit")) if name else row.cells))
        )
        return Line(row.line, has_address, name, number, weight, filled, labels)

    def _take(self, row: Row) -> None:
        upload, headings, written = self._upload, self._listing.headings, self._cell(row, "email")
        if row.fault and self._weight_place is None and row.text.rstrip().endswith(">"):
            self._take_address(row, row.text.strip())  # "Berg, Ada" <ada@example.org>
        elif row.fault:
            upload.refuse(row.line, row.text, row.fault, "cells")
        elif row.cells == headings or (not upload.members and not has_at(row) and names_addresses(written)):
            return  # A second line of headings, or two lists that were joined.
        elif not headings and not self._chosen.email and sum("@" in cell for cell in row.cells) > 1:
            upload.refuse(row.line, row.text, _SEVERAL, "several")
        elif self._overflows(row):
            upload.refuse(row.line, row.text, "there are more cells than columns: is a comma out of place?", "cells")
        elif error := self._error(row):
            upload.refuse(row.line, row.text, error_words(error), "formula")
        elif (is_blank(written) and self._names_somebody(row)) or self._is_usable(row, written):
            if remark := self._remark(row):
                upload.refuse(row.line, row.text, _REMARKS[remark], "missing")
            elif not self._has_vote(row):
                upload.refuse(
                    row.line, row.text, "the list does not mark this member as eligible to vote", "ineligible"
                )
            else:
                self._take_member(row, "" if is_blank(written) else written)

    def _remark(self, row: Row) -> str:
        """What the row is, if it is no member. Nobody is asked about one that has no weight anyway."""
        remark = self._remarks.get(row.line)
        if not remark or not (remark.is_certain or self._weight(row)):
            return ""
        return "" if self._keep.decide(row.line, row.text, is_doubtful=not remark.is_certain) else remark.kind

    def _overflows(self, row: Row) -> bool:
        """A separator too many moves the cells after it: `ada@example.org,1,5` is not the weight 1."""
        if self._listing.headings:
            return any(row.cells[len(self._listing.headings) :])
        return self._weight_place is not None and not self._chosen.weight and any(row.cells[2:])

    def _error(self, row: Row) -> str:
        if "#" not in (joined := "".join(row.cells)) and "Err:" not in joined:
            return ""
        cells = (row.cell(place) for role, place in self._places.items() if role != "eligible")
        return next(filter(is_error, cells), "")

    def _names_somebody(self, row: Row) -> bool:
        """Whether a row without an address may be a member. Not where the names are only presumed to be names."""
        if not (self._listing.headings or self._chosen.name or self._chosen.number):
            return False
        is_alone = sum(map(bool, row.cells)) == 1
        name, number = self._name(row), self._cell(row, "number")
        is_named = name or (number and not (is_alone and "name" in self._places))
        return bool(is_named) and has_letter_or_digit(name + number) and "@" not in name

    def _name(self, row: Row) -> str:
        first, name = self._cell(row, "first_name"), self._cell(row, "name")
        if (infix := self._cell(row, "infix")) and f" {folded(infix)} " not in f" {folded(name)} ":
            name = f"{infix} {name}".strip()
        if first and not folded(name).startswith(f"{folded(first)} "):
            return f"{first} {name}".strip()
        return name or self._cell(row, "other_name")

    def _take_member(self, row: Row, written: str) -> None:
        if self._weight_place in row.merged:
            reason = "its weight is a cell that is merged with the line above: give each line its own"
            return self._upload.refuse(row.line, row.text, reason, "weight")
        if not (weight := self._weight(row)):
            return self._upload.refuse(row.line, written or row.text, self._why_no_weight(row), "weight")
        number = self._cell(row, "number")
        if _ROUNDED.fullmatch(number):
            reason = f"a spreadsheet has rounded the number to {number}: format that column as text"
            return self._upload.refuse(row.line, row.text, reason, "cells")
        member = RollMember(
            line=row.line,
            number=number.removesuffix(self._number_suffix),
            name=unicodedata.normalize("NFC", self._name(row) or self._name_beside(written)),
            written=written,
            weight=weight,
            group=self._groups[self._cell(row, "group")],
            postal=self._postal_address(row) if self._postal else (),
        )
        unit = self._cell(row, "unit") if self._weight_place is not None else ""
        if not ((groups := self._several_groups.get(member.group)) and self._is_per_group(member)):
            return self._enter(row, member, unit)
        for group in groups:
            self._enter(row, replace(member, group=group), unit)
        return None

    def _why_no_weight(self, row: Row) -> str:
        text = row.cell(self._weight_place)
        if self._weights.is_odd(row.value(self._weight_place, "1")):
            return f"most weights are not written like {text[:40]!r}: write all as numbers, per cent or fractions"
        return (
            f"a weight is a number above 0 with at most nine digits, not {text[:40]!r}"
            if text
            else "the weight is missing"
        )

    def _postal_address(self, row: Row) -> tuple[str, ...]:
        lines = (
            " ".join(unescaped(row.cell(at)) for at in line if not is_error(row.cell(at))) for line in self._postal
        )
        return tuple(filter(None, (one_line(part) for line in lines for part in line.split("\n"))))

    def _name_beside(self, written: str) -> str:
        return "" if self._chosen.name == NONE else name_beside(written)

    def _take_address(self, row: Row, written: str) -> None:
        """Takes one recipient, such as `Ann Lee <a@x.org>`."""
        if self._is_usable(Row(row.line, written, [written]), written):
            self._enter(row, RollMember(line=row.line, name=self._name_beside(written), written=written), "")

    def _enter(self, row: Row, member: RollMember, unit: str) -> None:
        if member.name:
            self._compare_names(row, member)
        unread = self._unread[row.line] = folded("|".join(map(row.cell, self._unread_places)))
        if member.postal or self._unread_places:  # A further line of a namesake goes to the one whom it repeats.
            details = folded("|".join((member.number, member.name, member.written, *member.postal, unread)))
            repeated = self._repeated.setdefault(details, member)
            member.number, member.name = repeated.number, repeated.name
        self._upload.take(member, unit, self._is_another, self._is_per_group)

    def _compare_names(self, row: Row, member: RollMember) -> None:
        """A list may have one person as "Ann Lee" and as "Lee, A.". Then the member gets the earlier name."""
        household = self._households.setdefault(bare(member.written).lower() or name_key(member.name), [])
        if not household:
            return household.append(member)
        is_alike = are_alike if self._listing.headings else _may_be_one
        others = [other for other in household[:HOUSEHOLD] if not (member.number and other.number)]
        if any(folded(other.name) == folded(member.name) for other in others):
            return None
        if earlier := next((other for other in others if is_alike(other.name, member.name)), None):
            member.distinct = self._apart.decide(row.line, row.text, is_doubtful=True)
            member.name = member.name if member.distinct else earlier.name
        return household.append(member)

    def _is_another(self, first: RollMember, member: RollMember) -> bool:
        """A name alone does not show that two lines are one person, unless they have the same postal address. Nothing
        does if they differ in a column that is not read.
        """
        is_unexplained = self._unread[first.line] != self._unread[member.line]
        if first.number and member.number:
            if not is_unexplained or differ(first, member):
                return False
        elif first.postal and member.postal:
            is_unexplained |= folded(" ".join(first.postal)) != folded(" ".join(member.postal))
        else:
            is_unexplained |= not member.email
        return self._apart.decide(member.line, str(member), is_doubtful=is_unexplained)

    def _is_usable(self, row: Row, written: str) -> bool:
        """Refuses the row if what is written is not meant as one address."""
        address = bare(written)
        if "@" not in address:
            self._upload.refuse(row.line, row.text, "not an e-mail address", "missing")
        elif address.count("@") > 1:
            self._upload.refuse(row.line, written, _SEVERAL, "several")
        elif "." not in address.rpartition("@")[2]:
            self._upload.refuse(row.line, written, "not an e-mail address: what stands behind the @ has no dot")
        else:
            return True
        return False


def _may_be_one(name: str, other: str) -> bool:
    """Whether the names are alike, or each word of one begins a word of the other, as an address book may have it."""
    these, those = (re.findall(r"[^\W_]+", folded(one)) for one in (name, other))
    return are_alike(name, other) or any(
        all(any(long.startswith(short) for long in longer) for short in shorter)
        for shorter, longer in ((these, those), (those, these))
    )


def _spellings(cells: Iterable[str], named: Iterable[str]) -> dict[str, str]:
    """The group that each cell means. Of spellings that differ in case or by a full stop, it is a question's, or the
    usual one.
    """
    counts, named = Counter(cells), set(named)
    best: dict[str, str] = {}
    for group in (*sorted(named), *(one_line(cell) for cell, _ in counts.most_common())):
        best.setdefault(folded(group).rstrip("."), group)
    return {cell: cell if cell in named else best[folded(one_line(cell)).rstrip(".")] for cell in counts}


def _several_groups(groups: Iterable[str], named: Set[str]) -> dict[str, list[str]]:
    """The parts of each group such as "1a, 3b", if one of them is a group by itself and no question names the whole."""
    known = {folded(group): group for group in (*groups, *named)}
    found = {}
    for group in set(known.values()) - named:
        parts = list(filter(None, _BETWEEN_GROUPS.split(group)))
        if len(parts) > 1 and any(folded(part) in known for part in parts):
            found[group] = [known.get(folded(part), part) for part in parts]
    return found


def _postal_lines(columns: list[Column]) -> list[list[int]]:
    """The places of the cells in each line of a postal address. A house joins its street, a postcode its town."""
    postal = [column for column in columns if column.role == "postal"]
    streets = [column.number for column in postal if means(column.heading, "street")]
    lines: dict[str | int, list[int]] = {}
    for column in postal:
        line: str | int = column.number
        if means(column.heading, "postcode") or means(column.heading, "town"):
            line = "town"
        elif means(column.heading, "house") or means(column.heading, "vague number"):
            line = next((street for street in streets if abs(street - column.number) == 1), line)
        lines.setdefault(line, []).append(column.number - 1)
    return list(lines.values())
