"""Renders the minutes as plain text."""

from collections.abc import Iterator, Mapping

from rich.cells import cell_len, set_cell_size

from .document import (
    Block,
    Cell,
    FactsBlock,
    HeadingBlock,
    MemberCell,
    MinutesDocument,
    SignatureBlock,
    TableBlock,
    TextBlock,
    sorted_by_name,
    text_of,
)

LINE = "_" * 40


def as_text(document: MinutesDocument, names: Mapping[str, str] | None = None) -> str:
    """`names`: those of a code file, by id."""
    annexes = [*document.annexes, document.private_annex or []]
    blocks = [*document.body, *(block for annex in annexes for block in annex)]
    blocks = [block for block in blocks if not (isinstance(block, TextBlock) and block.is_repeat)]
    head = "\n".join(filter(None, [document.organisation, document.title, "=" * cell_len(document.title)]))
    return "\n\n".join([head, *("\n".join(_lines(block, names or {})) for block in blocks)])


def _lines(block: Block, names: Mapping[str, str]) -> Iterator[str]:
    match block:
        case HeadingBlock(text, level):
            yield from [text, "-" * cell_len(text)] if level == 1 else [text]
        case TextBlock(text, style):
            yield from (f"> {line}" if style == "quote" else line for line in text.splitlines())
        case FactsBlock(facts):
            yield from (f"{label}: {value}" for label, value in facts)
        case TableBlock():
            yield from _table(block, names)
        case SignatureBlock(place, lines):
            labels = [place, *(", ".join(filter(None, (line.name, line.role))) for line in lines)]
            yield from (f"\n{LINE}\n{label}" for label in labels)


def _table(table: TableBlock, names: Mapping[str, str]) -> Iterator[str]:
    def named(cell: Cell) -> Cell:
        return names.get(cell.id, cell) if isinstance(cell, MemberCell) else cell

    body = [list(map(named, row)) for row in table.rows]
    for mark in table.marks:
        if mark.text:
            body[mark.row][0] = f"{text_of(body[mark.row][0])} ({mark.text})"
    if names and table.rows and isinstance(table.rows[0][0], MemberCell):
        body = sorted_by_name(body)
    rows = [[column.label for column in table.columns]]
    for row in body:  # A cell with several lines continues in further rows.
        cells = [text_of(cell).split("\n") for cell in row]
        rows += [[lines[at] if at < len(lines) else "" for lines in cells] for at in range(max(map(len, cells)))]
    rows += [table.total] if table.total else []
    widths = [max(map(cell_len, column)) for column in zip(*rows, strict=True)]
    yield from filter(None, [table.caption])
    for texts in rows:
        padded = [
            " " * (width - cell_len(text)) + text if column.numeric else set_cell_size(text, width)
            for text, width, column in zip(texts, widths, table.columns, strict=True)
        ]
        yield f"  {'  '.join(padded)}".rstrip()
