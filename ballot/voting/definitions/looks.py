"""Finds names that look the same. Voters could not tell them apart on a ballot, so a new election may not have both.

The count and the audit do not depend on this, because Unicode's tables grow. Only `write_in.normal_form` compares what
ballots say.

>>> look("\\N{CYRILLIC CAPITAL LETTER A}da") == look("ADA ")
True
"""

import unicodedata
from collections.abc import Iterable, Sequence
from typing import Any

from ..counting.traits import traits_of
from ..write_in import normal_form
from .question import DefinitionError, Question, checking


def _characters(*ranges: tuple[int, int]) -> str:
    return "".join(chr(code) for first, last in ranges for code in range(first, last + 1))


BLANKS = _characters(
    *((0x09, 0x0D), (0x1C, 0x20), (0x85, 0x85), (0xA0, 0xA0), (0x1680, 0x1680)),
    *((0x2000, 0x200A), (0x2028, 0x2029), (0x202F, 0x202F), (0x205F, 0x205F), (0x3000, 0x3000)),
)
UNSEEN = _characters(
    *((0xAD, 0xAD), (0x34F, 0x34F), (0x61C, 0x61C), (0x115F, 0x1160), (0x17B4, 0x17B5), (0x180B, 0x180E)),
    *((0x200B, 0x200F), (0x202A, 0x202E), (0x2060, 0x206F), (0x3164, 0x3164), (0xFE00, 0xFE0F)),
    *((0xFEFF, 0xFEFF), (0xFFA0, 0xFFA0)),
)
"""Characters that nobody sees: spaces without width, marks of direction, soft hyphens."""

# Letters of other alphabets that look like Latin ones, and signs that are often confused.
_TWINS = str.maketrans(
    "АВЕКМНОРСТУХІЈЅасеорухіјѕһԁԛԝΑΒΕΖΗΙΚΜΝΟΡΤΥΧονρ‐‑‒–—−‘’ʼ`´“”„«»",  # noqa: RUF001
    "ABEKMHOPCTYXIJSaceopyxijshdqwABEZHIKMNOPTYXovp------'''''\"\"\"\"\"",
)
_GONE = dict.fromkeys(map(ord, UNSEEN))
_SEEN = _TWINS | _GONE
_AROUND = BLANKS + UNSEEN


def trimmed(text: str) -> str:
    """The text without spaces and unseen characters at its ends."""
    return text.strip(_AROUND)


def without_unseen(text: str) -> str:
    return text.translate(_GONE)


def look(name: str) -> str:
    """Gives the same text for all names that look the same, in whatever case, spaces and alphabets."""
    return normal_form(name.translate(_SEEN))


_NO = "no,nein,non,não,nee,nie,ні,hayır,لا,否,反对,against,dagegen,contre,reject,abstain,abstention,enthaltung"  # noqa: RUF001
_NOT_YES = frozenset(map(look, _NO.split(",")))


def check_looks(questions: Iterable[Question], trustees: Sequence[str] = ()) -> None:
    """Raises DefinitionError for names that voters could not see or tell apart."""
    for number, question in enumerate(questions, 1):
        with checking(f"/questions/{number - 1}/options", f"question {number}"):
            check_apart("two options", question.options + question.declared)
            if traits_of(question.method).is_motion and look(question.options[0]) in _NOT_YES:
                detail = "the first option of a motion counts as yes, the second as no"
                raise DefinitionError(detail, cause="yes_not_first")
        with checking(f"/questions/{number - 1}/grades", f"question {number}"):
            check_apart("two grades", question.grades)
    check_apart("two trustees", trustees)


def check_apart(two: str, names: Iterable[str], cause: str = "names_alike") -> None:
    """Raises DefinitionError if two of the names look the same. `two` says what they are, such as "two options"."""
    seen: dict[str, str] = {}
    for name in names:
        if not (shape := look(name)):
            raise DefinitionError(
                f"{two.replace('two', 'one of the')} has a name that cannot be seen", cause="text_empty"
            )
        if shape in seen:
            raise DefinitionError(
                f"{two} look the same, {seen[shape]!r} and {name!r}: name one of them differently",
                cause=cause,
                values={"names": [seen[shape], name]},
            )
        seen[shape] = name


# Characters that change the direction of text (UAX #9), and old format characters. Joiners and simple marks of
# direction are allowed, because some languages need them. The definition itself refuses control characters.
_ACTS = frozenset(map(chr, (*range(0x202A, 0x202F), *range(0x2066, 0x2070), 0xFEFF, *range(0xFFF9, 0xFFFC))))


def without_controls(text: str) -> str:
    """Without the invisible characters that `check_shown` refuses. File managers put them around parts of a name."""
    return "".join(char for char in text if char not in _ACTS)


def check_shown(value: Any, where: str = "") -> None:
    """Checks every text in a document. Raises DefinitionError, which names the text and the character."""
    if isinstance(value, str):
        _check_text(value, where)
    elif isinstance(value, dict):
        for name, inner in value.items():
            check_shown(inner, f"{where} {name}".lstrip())
    elif isinstance(value, list):
        for number, inner in enumerate(value, 1):
            check_shown(inner, f"{where} {number}")


def _check_text(text: str, where: str) -> None:
    for char in dict.fromkeys(text):
        if char in _ACTS or unicodedata.category(char) in ("Cs", "Co", "Zl", "Zp"):
            name = unicodedata.name(char, "a character that is not shown").lower()
            raise DefinitionError(
                f"{where} has {name} (U+{ord(char):04X}) in it: take it out", cause="control_character"
            )
