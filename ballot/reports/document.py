"""The minutes as a list of blocks, fully worded. A renderer only lays them out, and treats every text as plain text.

`.text` renders them for terminals, and `web/manage/minutes/` for paper and for word processors.
"""

import re
import unicodedata
from typing import Annotated, Literal

import msgspec

from ..voting.descriptions import doc


class MemberCell(msgspec.Struct, frozen=True):
    """A member in a table."""

    id: Annotated[str, doc("Where only the code file has the member's name, the renderer looks it up by this id.")]
    text: str
    erased: Annotated[bool | msgspec.UnsetType, doc("There only if the member's details were erased.")] = msgspec.UNSET


Cell = str | MemberCell
TextStyle = Literal["plain", "decision", "quote", "notice", "detail"]


class HeadingBlock(msgspec.Struct, frozen=True, tag="heading"):
    text: str
    level: Annotated[Literal[1, 2], doc("1 is an item of the agenda or a section, and 2 a part of it.")] = 1
    is_item: Annotated[bool, doc("It begins an item of a meeting's agenda.")] = False


class TextBlock(msgspec.Struct, frozen=True, tag="text"):
    """A paragraph, which may have line breaks."""

    text: str
    style: Annotated[TextStyle, doc("A `quote` is wording that was voted on, and runs in its own direction.")] = "plain"
    verbatim: Annotated[bool, doc("It is a note that runs in its own direction, and not in that of the minutes.")] = (
        False
    )
    is_repeat: Annotated[
        bool, doc("It also stands in the list of decisions, so a renderer of the whole document leaves it out.")
    ] = False


class FactsBlock(msgspec.Struct, frozen=True, tag="facts"):
    facts: Annotated[list[tuple[str, str]], doc("Pairs of a label and its value.")]


class TableColumn(msgspec.Struct, frozen=True):
    label: str
    numeric: Annotated[bool, doc("Its cells are figures.")] = False
    sentences: Annotated[
        bool, doc("Its cells are in the language of the minutes. Otherwise each runs in its own direction.")
    ] = False


class RowMark(msgspec.Struct, frozen=True):
    """What came of a candidate, such as "Elected"."""

    row: Annotated[int, doc("The index of the candidate's row, from 0.")]
    text: str
    is_winner: Annotated[bool, doc("A winner's row stands out.")]


class TableBlock(msgspec.Struct, frozen=True, tag="table"):
    columns: list[TableColumn]
    rows: Annotated[
        list[list[Cell]], doc("Each has a cell for each column. Rows that begin with a member are sorted by name.")
    ]
    total: Annotated[list[str], doc("The last row, unless it is empty.")] = []
    caption: str = ""
    marks: list[RowMark] = []


class SignatureLine(msgspec.Struct, frozen=True):
    role: Annotated[str, doc("The office in which the person signs.")]
    name: str = ""


class SignatureBlock(msgspec.Struct, frozen=True, tag="signatures"):
    """A line for the place and date, and one for each signatory."""

    place: Annotated[str, doc("The label of the line for the place and date.")]
    lines: list[SignatureLine]


Block = HeadingBlock | TextBlock | FactsBlock | TableBlock | SignatureBlock


class MinutesDocument(msgspec.Struct, frozen=True):
    """Minutes as blocks, for a program to render."""

    language: str
    organisation: Annotated[str, doc("The name at the head of the minutes.")]
    title: str
    page: Annotated[str, doc("The label of page numbers.")]
    body: Annotated[list[Block], doc("It ends with the signatures.")]
    annexes: Annotated[list[list[Block]], doc("The blocks of each. A long one begins a new page.")]
    date: Annotated[str, doc("The day on which the vote ended or the meeting began, if it has.")] = ""
    private_annex: Annotated[
        list[Block] | msgspec.UnsetType, doc("What only the committee may read, if any. It gets its own last page.")
    ] = msgspec.UNSET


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
