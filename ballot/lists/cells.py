"""What one cell of a list of voters says. An address is taken as it is written, or not at all.

>>> bare("Ada L. <ada@example.org>"), bare("ada l@example.org")
('ada@example.org', 'ada l@example.org')
"""

import re
from contextlib import suppress
from email.errors import MessageError
from email.header import decode_header, make_header
from email.utils import getaddresses

from ..voting.definitions.looks import without_unseen
from .words import ASIDES

UNCALCULATED = "#UNCALCULATED!"
"""Stands for a formula whose value the file does not have."""
_LONGEST = 500
_WRAPPED = re.compile(
    r"""[^<>@]*<([^<>]+)>|["']?([^<>"' ]+)["']? ?<\2>|[^()@]*\(([^()]+@[^()]+)\)|mailto:(.+)|'(.+)'""", re.IGNORECASE
)
_ADDRESS = re.compile(r"[^\s@,;|<>]+@[^\s@,;|<>]+")
_QUOTING = re.compile(r'["@]|=\?')
_ADDRESS_IN_NAME = re.compile(r"""[(<'\[]?[^\s()<>]*@[^\s()<>]*[)>]?""")
_FURTHER = " ::: "
"""Google's contacts have this between a person's addresses."""
_WITH_NAME = re.compile(r"""([^@<>()\d]*?)(^|[\s,;:|<(]+)([^\s@,;:|<>()"]+@[^\s@,;|<>()"]+)((?:[\s,;|>)][^@<>\d]*)?)""")
_WITH_REMARK = re.compile(rf"""([^@<>(),;"\t]+{ASIDES["name"]})[\s,;:]+([^\s@,;:|<>()"]+@[^\s@,;|<>()"]+)""")
_TELEPHONE = re.compile(ASIDES["telephone"])
_AROUND_NAME = " \t,;:|<>()\"'-\u2013\u2014"
_ERROR = re.compile(r"#(N/[ADB]|NV|[A-Z\u0410-\u042f\u00a1\u00bf\u00d1/0_.]{3,15}[!?]|#{2,})|Err:5\d\d")
_ESCAPE = re.compile(r"""^'(?=[-+.,(]?[0-9])|(?:^|(?<=;))'(?=[\s"]*[=+\-@|%\uff1d\uff0b\uff0d\uff20])""")
_NUMBER = re.compile(r"-?\d{1,20}([.,' \u00a0\u202f\u2019]\d{3}){0,5}([.,]\d{1,20})?([eE][+-]?\d{1,3})? ?%?")
_GAPS = re.compile(r"[\s\x00-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]+")
_NO_ADDRESS = re.compile(r"[-\u2013\u2014?/]*|n/?a|none|no e?-?mail|keine?|ohne|aucune?", re.IGNORECASE)


def bare(cell: str) -> str:
    """The address without the marks that programs put around it."""
    text = (cell if cell.isascii() else without_unseen(cell)).partition(_FURTHER)[0]
    may_be_wrapped = (text.endswith((">", ")", "'")) or ":" in text) and len(text) <= _LONGEST
    wrapped = _WRAPPED.fullmatch(text) if may_be_wrapped else None
    if wrapped:
        return str(next(filter(None, wrapped.groups())))
    return mailbox[1] if may_be_wrapped and (mailbox := _mailbox(text)) else text


def _mailbox(text: str) -> tuple[str, str] | None:
    """Name and address, if the text is one mailbox of RFC 5322 with quotes, comments or encoded words in its name."""
    start, _, address = text.removesuffix(">").rpartition("<")
    if not text.endswith(">") or not _QUOTING.search(start) or "@" in re.sub(r'"[^"]*"|\([^()]*\)', "", start):
        return None
    found = getaddresses([text])
    if len(found) != 1 or found[0][1] != address.strip():
        return None
    name = found[0][0]
    if "=?" in name:
        with suppress(MessageError, LookupError, ValueError):
            name = str(make_header(decode_header(name)))
    return name, found[0][1]


def name_and_address(text: str, *, has_name: bool = False) -> tuple[str, str] | None:
    """The parts of a text that has one address, and perhaps a name before or after it. `has_name`: a name is
    expected, so one word will do. A telephone number is ignored.

    >>> [name_and_address(text) for text in ("Ann Lee a@x.org", "a@x.org (Ann Lee)", "ann lee@x.org")]
    [('Ann Lee', 'a@x.org'), ('Ann Lee', 'a@x.org'), None]
    """
    if len(text) > _LONGEST:
        return None
    line = _TELEPHONE.sub("", without_unseen(text)).strip()
    if found := _WITH_REMARK.fullmatch(line):
        return found[1], found[2]
    if not (found := _WITH_NAME.fullmatch(line)):
        return None
    before, between, address, after = found[1].strip(_AROUND_NAME), found[2], found[3], found[4].strip(_AROUND_NAME)
    if before.lower() == "mailto":
        before = ""
    if (before and after) or (found[1] and between == " " and not (has_name or _ends_a_name(found[1], address))):
        return None
    return before or after, address


def _ends_a_name(text: str, address: str) -> bool:
    """Whether the space after this text parts a name from an address, and is no slip in an address."""
    words = text.split()
    is_repeated = any(len(word) > 2 and word.lower() in address.lower().partition("@")[0] for word in words)
    last = words[-1]
    is_plain = last.isascii() and last[-1] not in '"-'
    return is_repeated or not is_plain or (len(words) > 1 and not last[0].islower())


def name_beside(cell: str) -> str:
    """The name in `Ann Lee <a@x.org>`."""
    if not cell.endswith((">", ")")) or bare(cell) == cell:
        return ""
    name = mailbox[0] if (mailbox := _mailbox(cell)) else cell[: max(cell.rfind("<"), cell.rfind("("))]
    return _ADDRESS_IN_NAME.sub("", name).strip(" \"'")


def is_address(cell: str) -> bool:
    """Whether the cell is meant as one address. It need not be a valid one."""
    return "@" in cell and bool(_ADDRESS.fullmatch(bare(cell)))


def is_number(cell: str) -> bool:
    """Dates and most telephone numbers are none."""
    return bool(_NUMBER.fullmatch(cell))


def is_error(cell: str) -> bool:
    """Whether a spreadsheet shows this in place of a value, such as #N/A or #REF!."""
    return bool(_ERROR.fullmatch(cell))


def error_words(cell: str) -> str:
    """Why a row with this error in it is refused."""
    if cell == UNCALCULATED:
        return "a formula was never calculated: open the file in a spreadsheet, and save it again"
    return f"a cell has the error {cell} in place of a value"


def unescaped(cell: str) -> str:
    """Without the marks that keep a spreadsheet from changing or running a cell. Our own exports have the first.

    >>> unescaped("'007"), unescaped('="007"'), unescaped("'t Hart")
    ('007', '007', "'t Hart")
    """
    if cell.startswith('="') and cell.endswith('"'):
        return cell[2:-1]
    return _ESCAPE.sub("", cell) if "'" in cell and not (cell[-1] == "'" and "@" in cell) else cell


def is_blank(cell: str) -> bool:
    """Whether the cell is empty, or says that there is no address."""
    return bool(_NO_ADDRESS.fullmatch(cell))


def has_letter_or_digit(text: str) -> bool:
    """Punctuation alone names nobody."""
    return any(map(str.isalnum, text))


def one_line(cell: str) -> str:
    """The text with single spaces for line breaks and control characters."""
    return (cell if cell.isprintable() and "  " not in cell else _GAPS.sub(" ", cell)).strip()
