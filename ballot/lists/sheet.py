"""Reads tables as people and spreadsheets save them: from bytes to rows of cells.

Marks in the file are followed: a byte-order mark, or `sep=;` on the first line. Titles above the headings and empty
lines are skipped. An encoding is never guessed.
"""

import codecs
import csv
import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from itertools import islice

from ..voting.definitions.looks import trimmed
from . import workbook
from .rows import Row as Row
from .rows import Worksheet

SEPARATORS = ",;\t|"
MOST_TITLES = 20
"""So many lines may come before the headings."""
MAX_LINES = 5_000_000
_LINE = re.compile("([^\r\n]*)(?:\r\n|\n|\r)")
_SAID = re.compile(r'"?sep=([,;|\t])"?', re.IGNORECASE)
_MOST_LINES_OF_A_ROW = 50
_SAMPLE = 50
_MARKS = {codecs.BOM_UTF8: "utf-8", codecs.BOM_UTF16_LE: "utf-16-le", codecs.BOM_UTF16_BE: "utf-16-be"}
_OTHER_FILES = {
    workbook.MARK: "a workbook",
    b"\xd0\xcf\x11\xe0": "an old workbook, or one with a password",
    b"%PDF": "a PDF file",
}
# The encodings in which spreadsheets and statistics offices save files.
_CHARSETS = re.compile(r"utf-(8|16|16-le|16-be)|cp(125[0-8]|437|850|852|866|932|949)|iso8859-\d+|koi8-[ru]|mac-roman")


class SheetError(ValueError):
    """The file or a row cannot be read. `line` 0 means the whole file."""

    def __init__(self, line: int, reason: str) -> None:
        super().__init__(f"line {line}: {reason}" if line else reason)
        self.line = line
        self.reason = reason


class WhichEncoding(SheetError):
    """Somebody must say how the file is encoded. `cause` is what shows that, and `option` is the way to say it."""

    def __init__(self, line: int, cause: str, option: str = "--encoding NAME") -> None:
        examples = "windows-1252 (Western European), windows-1250 (Central European) or utf-16le"
        advice = f"save the file as UTF-8, or state its encoding with {option}, such as {examples}"
        super().__init__(line, f"{cause}: {advice}")
        self.cause = cause


class TooManyLines(SheetError):
    """The file must be divided."""


class WhichSheet(SheetError):
    """Somebody must choose one of the sheets with these `names`."""

    def __init__(self, words: str, names: list[str]) -> None:
        super().__init__(0, f"{words} {', '.join(map(repr, names))}")
        self.names = names


@dataclass(frozen=True, slots=True)
class Sheet:
    """`titles` are the lines above the headings. Both are empty if no line names the columns."""

    titles: list[str]
    headings: list[str]
    rows: Iterator[Row]
    hidden_columns: frozenset[int] = frozenset()


def decode(data: bytes, charset: str = "") -> str:
    """Decodes a file by its byte-order mark, otherwise by `charset`, otherwise as UTF-8. Raises SheetError."""
    for start, name in _OTHER_FILES.items():
        if data.startswith(start):
            raise SheetError(0, f"this is {name}: save the table as CSV (UTF-8)")
    mark = next(filter(data.startswith, _MARKS), b"")
    encoding = _MARKS[mark] if mark else _known(charset)
    if not mark and not encoding.startswith("utf-16") and b"\0" in data:  # UTF-16 can pass for any other encoding.
        raise WhichEncoding(0, "this has zero bytes, like UTF-16 without its mark")
    try:
        return data.removeprefix(mark).decode(encoding)
    except UnicodeDecodeError as error:
        line = data.count(b"\n", 0, len(mark) + error.start) + 1
        if mark or charset:
            raise SheetError(line, f"not {encoding}, as the file is said to be") from error
        raise WhichEncoding(line, "not UTF-8") from error


def _known(charset: str) -> str:
    try:
        name = codecs.lookup(charset or "utf-8").name
    except LookupError, ValueError:
        name = ""
    if not _CHARSETS.fullmatch(name):
        raise SheetError(0, f"the encoding {charset[:40]!r} is not known here: save the file as UTF-8")
    return name


def load(data: bytes, is_header: Callable[[list[str]], bool], charset: str = "", name: str = "") -> Sheet:
    """As `read`, from a CSV file or a workbook. `name` chooses among a workbook's sheets. Raises SheetError."""
    if not data.startswith(workbook.MARK):
        return read(decode(data, charset), is_header)
    found = choose(worksheets(data), name, bool)
    rows = found.rows
    for at, row in enumerate(rows[: MOST_TITLES + 1]):
        if is_header(row.cells):
            return Sheet([title.text for title in rows[:at]], row.cells, iter(rows[at + 1 :]), found.hidden_columns)
    return Sheet([], [], iter(rows), found.hidden_columns)


def worksheets(data: bytes, max_rows: int = workbook.MAX_ROWS) -> dict[str, Worksheet]:
    """The sheets of a workbook by their names. Raises SheetError."""
    try:
        return workbook.read_sheets(data, max_rows)
    except workbook.BadWorkbook as error:
        raise SheetError(0, str(error)) from error


def choose(sheets: Mapping[str, Worksheet], name: str, fits: Callable[[list[Row]], bool]) -> Worksheet:
    """The sheet with this name, or else the only one that fits. A hidden one must be named. Raises WhichSheet."""
    if name:
        if name not in sheets:
            raise WhichSheet(f"there is no sheet {name!r}, only", list(sheets))
        return sheets[name]
    fitting = [title for title, one in sheets.items() if fits(one.rows)]
    shown = [title for title in fitting if not sheets[title].is_hidden]
    if len(shown) > 1:
        raise WhichSheet("the list could be on the sheets", shown)
    if fitting and not shown:
        raise WhichSheet("the list could be only on a hidden sheet:", fitting)
    return sheets[shown[0]] if shown else next((one for one in sheets.values() if not one.is_hidden), Worksheet([]))


def read(text: str, is_header: Callable[[list[str]], bool]) -> Sheet:
    """The rows after the headings, which `is_header` recognises. If none of the first lines is a heading, all rows."""
    lines, separators, start = _lines(text, MAX_LINES)
    first = [at for at in range(start, min(len(lines), start + 2 * MOST_TITLES)) if trimmed(lines[at])]
    for at in first[: MOST_TITLES + 1]:
        for separator in separators:
            row, after = _row(lines, at, separator)
            if is_header(row.cells):
                return Sheet(lines[start:at], row.cells, _rows(lines, after, separator))
    separator = next((char for char in separators if first and char in lines[first[0]]), separators[0])
    return Sheet([], [], _rows(lines, start, separator))


def text_rows(text: str, fit: Callable[[list[Row]], int], max_lines: int = MAX_LINES) -> list[Row]:
    """All rows that are not empty, by the separator with which the first of them fit best."""
    lines, separators, start = _lines(text, max_lines)
    best = max(separators, key=lambda separator: fit(list(islice(_rows(lines, start, separator), _SAMPLE))))
    return list(_rows(lines, start, best))


def split_lines(text: str, max_lines: int) -> Iterator[str]:
    """Splits the text into lines, as they are needed. Raises TooManyLines at once."""
    if max(text.count("\n"), text.count("\r")) > max_lines:
        raise TooManyLines(0, f"the file has more than {max_lines} lines: divide it into several files")
    # Line by line: one call that splits megabytes would keep all other threads waiting.
    return (found[1] for found in _LINE.finditer(text + "\r"))


def _lines(text: str, max_lines: int) -> tuple[list[str], str, int]:
    """Returns the lines, the separators that they may have, and the line on which the table may begin."""
    lines = list(split_lines(text, max_lines))
    said = _SAID.fullmatch(lines[0].strip(" "))
    return (lines, said[1], 1) if said else (lines, SEPARATORS, 0)


def _rows(lines: list[str], at: int, separator: str) -> Iterator[Row]:
    while at < len(lines):
        if not lines[at]:
            at += 1
            continue
        row, at = _row(lines, at, separator)
        if row.fault or any(row.cells):
            yield row


def _row(lines: list[str], at: int, separator: str) -> tuple[Row, int]:
    """The row that begins on this line, and the next row's line.

    A cell in quotes may have line breaks. If that does not give a valid row, the line is a row of its own. So a wrong
    quote damages only one line.
    """
    if '"' not in lines[at]:
        return Row(at + 1, lines[at], list(map(trimmed, lines[at].split(separator)))), at + 1
    following = (lines[one] + "\n" for one in range(at, min(at + _MOST_LINES_OF_A_ROW, len(lines))))
    reader = csv.reader(following, delimiter=separator, skipinitialspace=True, strict=True)
    try:
        return Row(at + 1, lines[at], [trimmed(cell) for cell in next(reader)]), at + reader.line_num
    except csv.Error as error:
        return Row(at + 1, lines[at], [], f"not separated values: {error}"), at + 1
