"""Reads an uploaded roll: which voters are accepted, and which lines are refused, and why."""

import re
import zlib
from collections.abc import Iterator
from dataclasses import dataclass

import msgspec

from ..mail.address import normal_address
from ..voting import sheet
from ..voting.looks import without_unseen
from .parse import CSV, JSON, Input, decode
from .problems import Refused

MOST_WEIGHT = 2**32 - 1
MOST_WEIGHTS = 64
"""Each weight has its own key, and so a ballot shows its weight."""
PART_LINES = 250
_SHOWN = 200
_LONGEST_HEADING = 60

# Headings are compared by their letters only, in several languages.
_EMAIL = re.compile(
    "(adresse?|indirizzo|endereçode)?(e?mails?|courriel|e?posta?|correo|sähköposti)(address|adresse?|adres|electrónico)?"
    "|adresseélectronique"
)
_ADDRESS = re.compile("address|adresse?|adres|indirizzo|dirección|endereço|osoite")
"""Headings that mean an e-mail address if there is no clearer one."""
_WEIGHT = re.compile("weights?|(stimm)?gewicht|poids|peso|vikt|vægt|waga|paino")
_NUMBER = re.compile(r"[\d.,'\s]*\d[\d.,'\s]*%?")
_NAMED_ADDRESS = re.compile(r"[^<>@]*<([^<>]+)>|mailto:(.+)", re.IGNORECASE)


class RollVoter(Input, frozen=True):
    email: str
    weight: int = 1


class RollBody(Input, frozen=True):
    voters: list[RollVoter]


class RefusedLine(msgspec.Struct, frozen=True):
    """`line` counts from 1, with the header. In JSON it is the position in the list."""

    line: int
    value: str
    reason: str


class Upload(msgspec.Struct):
    """The result of reading a roll: accepted addresses with weights, refused lines, and headings that were ignored."""

    voters: dict[str, int] = {}
    lines: dict[str, tuple[int, str]] = {}
    refused: list[RefusedLine] = []
    unread: list[str] = []

    def take(self, line: int, email: str, weight: str | int) -> None:
        try:
            address, units = normal_address(_bare(email)), _check_weight(weight)
        except ValueError as error:
            self.refuse(line, email, str(error))
            return
        if address in self.voters:
            self.refuse(line, email, f"the address is on line {self.lines[address][0]} already")
        else:
            self.voters[address], self.lines[address] = units, (line, email)

    def refuse(self, line: int, value: str, reason: str) -> None:
        self.refused.append(RefusedLine(line, value.strip()[:_SHOWN], reason))


def _bare(text: str) -> str:
    """The address alone, for example from "Ada L. <ada@example.org>"."""
    text = without_unseen(text)
    named = _NAMED_ADDRESS.fullmatch(text)
    return (named[1] or named[2]) if named else text


def _check_weight(weight: str | int) -> int:
    text = str(weight).strip()
    if not (text.isascii() and text.isdigit() and len(text) <= 10 and 1 <= int(text) <= MOST_WEIGHT):
        raise ValueError(f"a weight is a whole number from 1 to {MOST_WEIGHT}, not {text[:_SHOWN]!r}")
    return int(text)


def read_upload(media: str, data: bytes, charset: str = "") -> Upload:
    """Reads an upload. Raises Refused(WrongContentType, MalformedBody, BadEncoding)."""
    upload = Upload()
    if media == JSON:
        for place, voter in enumerate(decode(RollBody, data).voters, 1):
            upload.take(place, voter.email, voter.weight)
    elif media == CSV:
        try:
            text = sheet.decode(data, charset)
        except sheet.SheetError as error:
            raise Refused("BadEncoding", str(error)) from error
        _read_sheet(upload, sheet.read(text, _is_header))
    else:
        raise Refused("WrongContentType", f"send {JSON} or {CSV}")
    return upload


@dataclass(frozen=True)
class PackedUpload:
    """An `Upload` with `size` voters in a few objects. Only to free the many objects would hold an event loop."""

    size: int
    weights: set[int]
    unread: list[str]
    packed: list[bytes]

    def parts(self) -> Iterator[Upload]:
        return (msgspec.msgpack.decode(zlib.decompress(part), type=Upload) for part in self.packed)


def read_packed(media: str, data: bytes, charset: str = "") -> PackedUpload:
    """As `read_upload`, in parts of `PART_LINES`. Also raises Refused(TooManyWeights)."""
    upload = read_upload(media, data, charset)
    check_weights(weights := set(upload.voters.values()))
    lines: dict[int, str | RefusedLine] = {line: address for address, (line, _) in upload.lines.items()}
    lines |= {refused.line: refused for refused in upload.refused}
    ordered = [lines[number] for number in sorted(lines)]
    packed = [_pack(upload, ordered[at : at + PART_LINES]) for at in range(0, len(ordered), PART_LINES)]
    return PackedUpload(len(upload.voters), weights, upload.unread, packed)


def _pack(upload: Upload, lines: list[str | RefusedLine]) -> bytes:
    part = Upload()
    for line in lines:
        if isinstance(line, RefusedLine):
            part.refused.append(line)
        else:
            part.voters[line], part.lines[line] = upload.voters[line], upload.lines[line]
    return zlib.compress(msgspec.msgpack.encode(part), 1)


def check_weights(weights: set[int]) -> None:
    """Raises Refused(TooManyWeights)."""
    if len(weights) > MOST_WEIGHTS:
        raise Refused("TooManyWeights", f"an election has at most {MOST_WEIGHTS} different weights")


def _read_sheet(upload: Upload, table: sheet.Sheet) -> None:
    rows = list(table.rows)
    columns = _columns(table, rows)
    upload.unread = [table.headings[place] for place in columns.others]
    for row in rows:
        if row.fault and (columns.weight is not None or not _NAMED_ADDRESS.fullmatch(row.text)):
            upload.refuse(row.line, row.text, row.fault)
        elif row.fault:
            upload.take(row.line, row.text, 1)  # "Berg, Ada" <ada@example.org>
        elif row.cells != table.headings:  # If two lists were joined, the headings come again in the middle.
            _take_row(upload, columns, row)


@dataclass(frozen=True, slots=True)
class _Columns:
    """Which columns have the addresses and the weights, and which others have a heading."""

    email: int
    weight: int | None
    others: list[int]


def _take_row(upload: Upload, columns: _Columns, row: sheet.Row) -> None:
    cells = dict(enumerate(row.cells))
    email = cells.pop(columns.email, "")
    weight = "1" if columns.weight is None else cells.pop(columns.weight, "1")
    if any(cell for place, cell in cells.items() if place not in columns.others):
        upload.refuse(row.line, row.text, "there are more than two columns: write their names in the first line")
    elif not weight:
        upload.refuse(row.line, row.text, "the weight is missing")
    else:
        upload.take(row.line, email, weight)


def _is_header(cells: list[str]) -> bool:
    return any(known.fullmatch(_letters(cell)) for cell in cells for known in (_EMAIL, _ADDRESS))


def _letters(heading: str) -> str:
    return "".join(char for char in heading[:_LONGEST_HEADING].casefold() if char.isalpha())


def _columns(table: sheet.Sheet, rows: list[sheet.Row]) -> _Columns:
    """Finds the columns. Raises Refused(MalformedBody) if the headings are not clear."""
    if not table.headings:
        return _Columns(0, 1 if any(any(row.cells[1:2]) for row in rows) else None, [])
    if any("@" in title for title in table.titles):
        raise Refused("MalformedBody", "the line with the headings must come first, above the addresses")
    email = _only(table.headings, _EMAIL, "email")
    if email is None:
        email = _only(table.headings, _ADDRESS, "email")
    weight = _only(table.headings, _WEIGHT, "weight")
    others = [place for place, heading in enumerate(table.headings) if heading and place not in (email, weight)]
    if weight is None:
        for place in others:
            _refuse_numbers(table.headings[place], [row.cells[place] for row in rows if any(row.cells[place:])])
    return _Columns(email or 0, weight, others)


def _only(headings: list[str], known: re.Pattern[str], name: str) -> int | None:
    places = [place for place, heading in enumerate(headings) if known.fullmatch(_letters(heading))]
    if len(places) > 1:
        both = " and ".join(repr(headings[place]) for place in places[:2])
        raise Refused("MalformedBody", f"the columns {both} both look like the {name}: keep only one")
    return places[0] if places else None


def _refuse_numbers(heading: str, cells: list[str]) -> None:
    """Refuses an ignored column with only numbers: it could be the weights under another name."""
    if any(cells) and all(_NUMBER.fullmatch(cell) for cell in cells if cell):
        detail = f"the column {heading!r} has only numbers: call it weight if it says how many votes each person has"
        raise Refused("MalformedBody", f"{detail}, or delete it")
