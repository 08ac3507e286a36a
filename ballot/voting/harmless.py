"""Keeps other people's text from acting: in a terminal, which obeys escapes, and in a spreadsheet, which runs formulas.

`web/manage/parts/sheet.mjs` writes the same cells.
"""

import re
import unicodedata
from collections.abc import Iterable

_JOINERS = "\N{ZERO WIDTH NON-JOINER}\N{ZERO WIDTH JOINER}"
"""Persian and Indic names are spelt with them."""
# Where the list separator is a semicolon, a spreadsheet begins a new cell there, whatever the quotes say.
_FORMULA = re.compile(r'(^|;)(?=[\s"\u200c\u200d]*[=+\-@|%\uff1d\uff0b\uff0d\uff20])')
_NUMBER = re.compile(r"-?\d+([.,]\d+)?")
_CHANGED = re.compile(r"(?![1-9][0-9]{0,10}\Z)[-+.,(]?[0-9]")


def plain(text: str) -> str:
    """One line, with `?` for whatever could move the cursor, turn the text around, or begin another line.

    >>> plain("Ada\\x1b[2J\\u202e\\n")
    'Ada?[2J??'
    """
    return text if text.isprintable() else "".join(char if _is_shown(char) else "?" for char in text)


def _is_shown(char: str) -> bool:
    return char.isprintable() or char in _JOINERS or unicodedata.category(char) == "Zs"


def cell(value: object) -> str:
    """The text of a cell. An apostrophe stands before whatever a spreadsheet could take for a formula.

    >>> cell("=1+1"), cell("x;=2+2"), cell(-5)
    ("'=1+1", "x;'=2+2", '-5')
    """
    text = plain(re.sub("[\t\r\n]", " ", "" if value is None else str(value)))
    return text if _NUMBER.fullmatch(text) else _FORMULA.sub(r"\1'", text)


def from_cell(text: str) -> str:
    """Takes out the apostrophes that `cell` put in.

    >>> from_cell("'@ada"), from_cell("'t Hooft")
    ('@ada', "'t Hooft")
    """
    return ";".join(part[1:] if part[:1] == "'" and _FORMULA.match(part[1:]) else part for part in text.split(";"))


def label(text: str | None) -> str:
    """A number that names something. An apostrophe stands before one that a spreadsheet would change.

    >>> label("1001"), label("007"), label("3-4"), label("A7")
    ('1001', "'007", "'3-4", 'A7')
    """
    return f"'{text}" if text and _CHANGED.match(text) else text or ""


def csv_file(rows: Iterable[Iterable[object]]) -> bytes:
    """Comma-separated values (RFC 4180), behind the mark by which a spreadsheet knows UTF-8."""
    return "".join(",".join(_quoted(cell(value)) for value in row) + "\r\n" for row in rows).encode("utf-8-sig")


def _quoted(text: str) -> str:
    return '"' + text.replace('"', '""') + '"' if re.search('[",;]', text) else text
