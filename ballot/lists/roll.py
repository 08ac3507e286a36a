"""Reads a list of voters from a file: which members it names, and which lines are refused, and why.

The console has its own rules, in `web/lists/checking/`. `tests/lists/test_page_and_command.py` lists the differences.
"""

from msgspec.structs import replace

from ..voting.franchise import MAX_WEIGHT_CLASSES
from . import sheet, workbook
from .cells import is_address
from .columns import ALL, Chosen, Listing, divide, fit, has_at, has_headings, names_members
from .columns import UnclearColumns as UnclearColumns
from .recipients import are_recipients, has_field, unwrapped
from .roles import assign
from .rows import Row, Worksheet
from .sheet import MOST_TITLES
from .table import TableReader
from .upload import Upload as Upload

MOST_WEIGHTS = MAX_WEIGHT_CLASSES
"""Each weight in each group has its own key, and so a ballot shows both."""
MAX_LINES = 1_100_000
"""Of one file: as many as a roll has voters, and some that name nobody."""
_INTENDED = ("ineligible", "hidden", "title", "twice")
"""The causes for which a line is left out although nothing is wrong with it."""
_NAMING = ("email", "number", "name", "first_name", "infix", "other_name")
_NOTHING_CHOSEN = Chosen()


def read_roll(data: bytes, charset: str = "", chosen: Chosen = _NOTHING_CHOSEN) -> Upload:
    """Reads a CSV file or a workbook. Raises SheetError, and UnclearColumns."""
    if data.startswith(workbook.MARK):
        sheets = sheet.worksheets(data, MAX_LINES)
        longest = max((len(one.rows) for one in sheets.values() if _names_voters(one.rows)), default=MAX_LINES)
        return _read(sheet.choose(sheets, chosen.sheet, lambda rows: _may_be_the_list(rows, longest)), chosen)
    return _read_text(sheet.decode(data, charset), chosen)


def _names_voters(rows: list[Row]) -> bool:
    return any(map(has_at, rows)) or any(names_members(row.cells) for row in rows[: MOST_TITLES + 1])


def _may_be_the_list(rows: list[Row], longest: int) -> bool:
    """Also a table whose headings are not known, if it is longer than every sheet that names voters."""
    return _names_voters(rows) or sum(sum(map(bool, row.cells)) > 1 for row in rows) > longest


def _read_text(text: str, chosen: Chosen) -> Upload:
    rows = sheet.text_rows(text, fit, MAX_LINES)
    if not has_headings(rows):
        if rows and has_field(rows[0].text):
            chosen = replace(chosen, email=chosen.email or ALL)
        if (plain := unwrapped(text)) != text:
            rows = sheet.text_rows(plain, fit, MAX_LINES)
    return _read(Worksheet(rows), chosen)


def _read(found: Worksheet, chosen: Chosen) -> Upload:
    upload, rows = Upload(), [row for row in found.rows if not row.is_hidden]
    if chosen.email == ALL or (
        not chosen.email and not has_headings(rows) and are_recipients([row.text for row in rows])
    ):
        TableReader(upload, Listing([], [], rows), chosen).read_recipients()
    else:
        listing = divide(rows, found.hidden_columns)
        upload.columns = assign(listing, chosen)
        for title in listing.titles:
            if any(map(is_address, title.cells)):
                upload.refuse(title.line, title.text, "this stands above the line with the headings", "title")
        TableReader(upload, listing, chosen).read()
    for row in found.rows:
        if row.is_hidden:
            upload.refuse(row.line, row.text, "the sheet hides this row: show it there to have it read", "hidden")
    upload.refused.sort(key=lambda one: one.line)
    upload.faulty = _faulty_texts(upload, rows)
    return upload


def _faulty_texts(upload: Upload, rows: list[Row]) -> list[str]:
    """What each row with a fault says about a person. That is all of it if its cells may be out of place."""
    causes = {refused.line: refused.cause for refused in upload.refused if refused.cause not in _INTENDED}
    naming = {column.number for column in upload.columns if column.role in _NAMING}

    def text_of(row: Row) -> str:
        if causes[row.line] == "cells" or not naming:
            return row.text
        return " ".join(cell for number, cell in enumerate(row.cells, 1) if number in naming or "@" in cell)

    return [text_of(row) for row in rows if row.line in causes]
