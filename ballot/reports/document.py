"""The minutes as a list of blocks, fully worded. A renderer only lays them out, and treats every text as plain text.

`.text` renders them for terminals, and `web/manage/minutes/` for paper and for word processors.
"""

import re
import unicodedata
from typing import Literal

import msgspec


class MemberCell(msgspec.Struct, frozen=True):
    """A member in a table. Where only the code file has their name, the renderer looks it up by `id`."""

    id: str
    text: str
    erased: bool | msgspec.UnsetType = msgspec.UNSET


Cell = str | MemberCell
TextStyle = Literal["plain", "decision", "quote", "notice", "detail"]


class HeadingBlock(msgspec.Struct, frozen=True, tag="heading"):
    """`level` 1 is an item of the agenda or a section, and 2 a part of it."""

    text: str
    level: Literal[1, 2] = 1


class TextBlock(msgspec.Struct, frozen=True, tag="text"):
    """A paragraph, which may have line breaks. A `quote` is wording that was voted on.

    A quote, and a note that is `verbatim`, run in their own direction. All else runs in that of the minutes.
    A text that `is_repeat` also stands in the list of decisions, so a renderer of the whole document leaves it out.
    """

    text: str
    style: TextStyle = "plain"
    verbatim: bool = False
    is_repeat: bool = False


class FactsBlock(msgspec.Struct, frozen=True, tag="facts"):
    """Pairs of a label and its value."""

    facts: list[tuple[str, str]]


class TableColumn(msgspec.Struct, frozen=True):
    """A cell runs in its own direction, unless the column has `sentences` in the language of the minutes."""

    label: str
    numeric: bool = False
    sentences: bool = False


class RowMark(msgspec.Struct, frozen=True):
    """What came of the candidate in the `row` with this index, such as "Elected". A winner's row stands out."""

    row: int
    text: str
    is_winner: bool


class TableBlock(msgspec.Struct, frozen=True, tag="table"):
    """If there is a `total`, it is the last row. Rows that begin with a member are sorted by name."""

    columns: list[TableColumn]
    rows: list[list[Cell]]
    total: list[str] = []
    caption: str = ""
    marks: list[RowMark] = []


class SignatureLine(msgspec.Struct, frozen=True):
    role: str
    name: str = ""


class SignatureBlock(msgspec.Struct, frozen=True, tag="signatures"):
    """A line for the place and date, with the label `place`, and one for each signatory."""

    place: str
    lines: list[SignatureLine]


Block = HeadingBlock | TextBlock | FactsBlock | TableBlock | SignatureBlock


class MinutesDocument(msgspec.Struct, frozen=True):
    """The `body` ends with the signatures. A long one of the `annexes` begins a new page. `page` labels page numbers.

    `date` is the day on which the vote ended or the meeting began, if it has.
    """

    language: str
    organisation: str
    title: str
    page: str
    body: list[Block]
    annexes: list[list[Block]]
    date: str = ""


def member_label(name: str | None, number: str | None, email: str | None) -> str:
    return " · ".join(filter(None, (name, number))) or email or ""


def sorted_by_name(rows: list[list[Cell]]) -> list[list[Cell]]:
    """Rows that begin with a member, with Émile before Zoe, and flat 9 before flat 10."""

    def key(row: list[Cell]) -> list[str | int]:
        letters = unicodedata.normalize("NFKD", text_of(row[0]).casefold()).translate(_STROKED)
        parts = re.split("([0-9]{1,18})", "".join(char for char in letters if not unicodedata.combining(char)))
        return [int(part) if at % 2 else part for at, part in enumerate(parts)]

    return sorted(rows, key=key)


def text_of(cell: Cell) -> str:
    return cell if isinstance(cell, str) else cell.text


_STROKED = str.maketrans({"ø": "o", "ł": "l", "đ": "d", "ı": "i", "æ": "ae", "œ": "oe"})  # noqa: RUF001
"""Letters that Unicode does not take apart."""


def paragraph(*sentences: str, style: TextStyle = "plain") -> list[Block]:
    """Nothing, if there is nothing to say."""
    text = " ".join(filter(None, sentences))
    return [TextBlock(text, style)] if text else []
