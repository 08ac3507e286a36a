"""Lists without columns, as people paste them from a mail or a document. `web/lists/recipients.mjs` does the same.

A parser of RFC 5322 gives up on a whole list if one entry is odd. So a line is divided here, and `cells.py` has each
entry parsed by itself.

>>> recipients('Berg, Ada <a@x.org>; ines.x.org; "Holt; Bo" <b@x.org>')
['Berg, Ada <a@x.org>', 'ines.x.org', '"Holt; Bo" <b@x.org>']
"""

import re
from collections.abc import Sequence
from itertools import pairwise

from .cells import is_address, name_and_address
from .members import searchable
from .words import PASTED, REWRITTEN

_FIELD = re.compile(rf"\s*(?:{PASTED['field']}) ?[:\uff1a]\s*", re.IGNORECASE)
_MARK = re.compile(rf"\s*(?:(?:{PASTED['mark']})\s+|{PASTED['bullet']}\s*|[0-9]{{1,4}}[.)](?=[^\s@0-9]+ ))(?=\S)")
_NUMBER = re.compile(r" *([0-9]{1,4}) (?=[^0-9,;|\t]+@)")
_REWRITTEN = [(re.compile(pattern), plain) for pattern, plain in REWRITTEN.items()]
_BARE_ADDRESS = re.compile(r"[\w.+-]+@[\w.-]*\w", re.ASCII)
_QUOTED = r""""(?:[^"\\<>]|\\.){0,300}"|"[^"]{0,300}>"(?=\s*<)|\([^()<>]{0,300}\)"""
_ENTRY = re.compile(rf"((?:{_QUOTED}|<(?![^<>]{{0,300}}>)|[^,;<])*(?:<[^<>]*>(?: ?\([^()<>@]*\))?)?)\s*([,;]?)")
_COMMENT_AFTER = re.compile(r"(?<=>) ?\([^()<>]*\)$")
_SEPARATOR_AT_END = re.compile(r"> ?[,;] *$")
_PLAIN_ADDRESS = re.compile(r"""[^\s@<>()"'][^\s@]*@[^\s@<>()"]+""")


def has_field(line: str) -> bool:
    """Whether the line begins with a word such as "To:"."""
    return bool(_FIELD.match(line))


def unwrapped(text: str) -> str:
    """The text without "To:" and the marks of a list. A recipient that is broken over two lines moves to the second."""
    lines = _unnumbered([_without(_MARK, _without(_FIELD, _rewritten(line))) for line in re.split(r"\r\n|\n|\r", text)])
    for above, below in pairwise(range(len(lines))):
        if "<" in lines[below] and _continues(lines[above], lines[below]):
            start = max(found.start() for found in _ENTRY.finditer(lines[above]) if found[1].strip())
            start = lines[above].rfind('"') if lines[above].count('"') % 2 else start
            lines[above], lines[below] = lines[above][:start], f"{lines[above][start:].strip()} {lines[below].strip()}"
    return "\n".join(_SEPARATOR_AT_END.sub(">", line) for line in lines)


def _rewritten(line: str) -> str:
    for pattern, plain in () if _BARE_ADDRESS.fullmatch(line) else _REWRITTEN:
        line = pattern.sub(plain, line)
    return line


def _unnumbered(lines: list[str]) -> list[str]:
    """A bare number before a name is a mark only if it counts the lines."""
    numbers = (_NUMBER.match(line) for line in lines if "@" in line)
    are_counted = all(found and int(found[1]) == count for count, found in enumerate(numbers, 1))
    return [_without(_NUMBER, line) for line in lines] if are_counted else lines


def _without(start: re.Pattern[str], line: str) -> str:
    return line[found.end() :] if (found := start.match(line)) else line


def _continues(above: str, below: str) -> bool:
    end = above.rstrip()
    if "<" in end and end.count('"') % 2 == 1 and not re.search("[<>]", end.rpartition('"')[2]):
        return True
    if not end or end[-1] in ">,;" or "\t" in end.lstrip() or _PLAIN_ADDRESS.fullmatch(end.split()[-1]):
        return False
    return ("<" in end and below[0].isspace()) or below.lstrip().startswith("<")


def recipients(line: str) -> list[str]:
    """The entries of a line, each with its name. One that has no address is there too, as it was written."""
    entries = _entries(line)
    if sum("@" in entry for entry in entries) == 1 and "<" not in line and (found := name_and_address(line)):
        return [f"{found[0]} <{found[1]}>" if found[0] else found[1]]
    return [entry if is_address(entry) else _as_mailbox(entry) for entry in entries]


def _as_mailbox(entry: str) -> str:
    found = name_and_address(entry)
    return f"{found[0]} <{found[1]}>" if found else entry


def _entries(line: str) -> list[str]:
    pieces = [(found[1].strip(), found[2]) for found in _ENTRY.finditer(line) if found[1].strip()]
    may_be_surname = [
        mark == "," and "@" not in piece and following.endswith(">") and following[0] not in '"<'
        for (piece, mark), (following, _) in pairwise([*pieces, ("", "")])
    ]
    # Outlook writes `Berg, Ada <a@x.org>; …`. Between commas alone, "Berg" may also be somebody without an address.
    named = sum(piece.endswith(">") and piece[0] not in '"<' for piece, _ in pieces)
    is_usual = sum(may_be_surname) == named or any(mark == ";" for _, mark in pieces)
    entries: list[str] = []
    surname = ""
    for at, (piece, _) in enumerate(pieces):
        if may_be_surname[at] and _is_surname(piece, pieces[at + 1][0], is_usual=is_usual):
            surname = f"{piece}, "
        else:
            entries += _divided_at_spaces(surname + _COMMENT_AFTER.sub("", piece))
            surname = ""
    return entries


def _is_surname(piece: str, following: str, *, is_usual: bool) -> bool:
    first_names, _, address = following.rpartition("<")
    is_in_address = any(len(word) > 2 and word in address.lower().split("@")[0] for word in searchable(piece).split())
    is_whole_name = " " in piece and " " in first_names.strip()
    return not re.search(r"\.\w\w", piece) and (is_in_address or (is_usual and not is_whole_name))


def _divided_at_spaces(piece: str) -> list[str]:
    """`a@x.org b@x.org` has two entries, and `a@x.org <a@x.org>` one."""
    words, at = piece.split(), 0
    while at < len(words) - 1 and _PLAIN_ADDRESS.fullmatch(words[at]) and words[at + 1] != f"<{words[at]}>":
        at += 1
    rest = " ".join(words[at:])
    return [*words[:at], rest] if "@" in rest else [piece]


def is_one_recipient(line: str) -> bool:
    """Whether the line is like `Berg, Ada <a@x.org>`, whose comma divides no columns."""
    return (
        line.rstrip().endswith(">") and "\t" not in line and len(entries := _entries(line)) == 1 and "@" in entries[0]
    )


def are_recipients(lines: Sequence[str]) -> bool:
    """Whether each address in these lines is a voter. In a table, a second one may be the same person's."""
    if len(lines) > 1:
        crowded = (line for line in lines if line.count("<") > 1 and "\t" not in line.strip())
        return any(sum(entry.endswith(">") for entry in _entries(line)) > 1 for line in crowded)
    entries = _entries(lines[0]) if lines else []
    addresses = sum("@" in entry for entry in entries)
    if any(entry.endswith(">") for entry in entries):
        return len(entries) > 1 and (addresses > 1 or not any(map(str.isdigit, entries)))
    return addresses > 2 or (addresses == 2 and any(sign in entries[0] for sign in "@."))
