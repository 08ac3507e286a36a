"""What the words in a table of ballots mean, where they are not the names of candidates."""

import re
from typing import NamedTuple

from ...lists.remarks import says_total
from ...voting.definitions.looks import look

COUNT = "count"
SKIPS = frozenset(("", "undervote", "under vote", "under-vote", "undervoted"))
NO_OPINION = "no opinion"
OVERVOTES = frozenset(("overvote", "over vote", "over-vote", "overvoted"))
_AS_EMOJI = "\ufe0f"
TICKS = frozenset(sign + style for sign in "✓✔☑✅" for style in ("", _AS_EMOJI))
CROSSES = frozenset(sign + style for sign in "✗✘✖❌" for style in ("", _AS_EMOJI))
"""Beside ticks they mean no. Alone they could be votes."""
MARKS = TICKS | {"x", "1", "yes", "y", "true", "ja"}
NO_MARKS = CROSSES | {"", "0", "no", "n", "false", "nein", "☐"}
_SPOILT = re.compile(
    r"(?<!not )\b(spoil(t|ed)?|spolit|spiolt|sopilt|spoitl|invalid|void|informal|rejected|ungültig|nul)\b"
    r"( (paper|ballot|vote)\b)?\W*"
)
_UNCLEAR = re.compile(
    r"blank|skip(ped)?( rank)?|no (vote|choice|preference|selection|answer)|none|exhausted|invalid|spoil(ed|t)|void"
    r"|under|over|unranked|not ranked|empty|#?n/a|na|nan|null|0|-1|total|sum|\W+"
)
_OF_A_FORM = re.compile(
    r"timestamp|id|(start|completion|last modified) time|e-?mail( address)?|(user)?name"
    r"|zeitstempel|startzeit|fertigstellungszeit|zeitpunkt der letzten änderung|e-mail-adresse|nutzername"
    r"|horodateur|marca temporal|tijdstempel"
)
ORDINALS = "first second third fourth fifth sixth seventh eighth ninth tenth".split()  # noqa: SIM905
_PLACE = r"(?:choice|rank(?:ing)?|pref(?:erence)?|place|mark|vote|option|candidate|answer|wahl|rang|platz|choix)s?"
_NUMBERED = re.compile(
    rf"(?:{_PLACE}[ _-]?)?#?(\d{{1,4}}|{'|'.join(ORDINALS)})(?:st|nd|rd|th|\.0?)?(?:[ _-]?{_PLACE})?"
)
_GERMAN_ORDINALS = "erste zweite dritte vierte fünfte sechste siebte achte neunte zehnte".split()  # noqa: SIM905
_NUMBERS = {word: number for words in (ORDINALS, _GERMAN_ORDINALS) for number, word in enumerate(words, 1)}
_IN_A_SENTENCE = re.compile(
    rf"\b(?:(\d{{1,4}}|{'|'.join(_NUMBERS)})(?:st|nd|rd|th|r|\.)?[ _-]?{_PLACE}|{_PLACE}[ _-]?#?(\d{{1,4}}))\b"
)
_RATIO = re.compile(r"\b\d:\d\b")
_OPTION = re.compile(r"option[ _-]?\d+")
_IN_A_GRID = re.compile(r"(.*?)\s*\[(.+)\]", re.DOTALL)


def is_unclear(cell: str) -> bool:
    """Whether other programs write this for no vote. It could also be an option."""
    return says_total(cell) or (bool(_UNCLEAR.fullmatch(look(cell))) and not any(char > "\u25ff" for char in cell))


def says_spoilt(text: str) -> bool:
    """Tells whether a heading or a remark has a word for a spoilt ballot, even with a slip of the pen.

    >>> [says_spoilt(text) for text in ("Spoiled?", "Spolit", "Invalid paper", "Valid", "not spoilt", "Split")]
    [True, True, True, False, False, False]
    """
    return bool(_SPOILT.search(text.casefold()))


def is_spoilt(text: str) -> bool:
    """Tells whether a heading or a remark says that and nothing else.

    >>> [is_spoilt(text) for text in ("Spoilt!", "Invalid paper", "Informal meeting")]
    [True, True, False]
    """
    return bool(_SPOILT.fullmatch(text.casefold()))


def is_of_a_form(heading: str) -> bool:
    """Whether Google Forms or Microsoft Forms add this column to the answers."""
    return bool(_OF_A_FORM.fullmatch(heading.casefold()))


def rank_in(text: str) -> int | None:
    """
    >>> [rank_in(text) for text in ("2", "2nd choice", "Second", "rank_2", "Mira")]
    [2, 2, 2, 2, None]
    """
    found = _NUMBERED.fullmatch(text.casefold())
    return found and (ORDINALS.index(found[1]) + 1 if found[1] in ORDINALS else int(found[1]))


class RankHeading(NamedTuple):
    """`question` is the rest of the heading, which the places of one ranking share."""

    question: str
    rank: int


def place_in(heading: str) -> RankHeading | None:
    """Finds the place in a ranking that a heading names, perhaps among other words.

    >>> place_in("Your second choice"), place_in("2nd"), place_in("Chair")
    (RankHeading(question='your', rank=2), RankHeading(question='', rank=2), None)
    """
    if (rank := rank_in(heading)) is not None:
        return RankHeading("", rank)
    text = heading.casefold()
    if not (found := _IN_A_SENTENCE.search(text)):
        return None
    number = found[1] or found[2]
    question = " ".join(re.findall(r"\w+", f"{text[: found.start()]} {text[found.end() :]}"))
    return RankHeading(question, _NUMBERS.get(number) or int(number))


def is_place(heading: str) -> bool:
    """Whether a heading says that candidates stand below it."""
    return rank_in(heading) is not None or bool(re.fullmatch(_PLACE, heading.casefold()))


def in_grid(heading: str) -> tuple[str, str]:
    """The question and the row of a form's grid.

    >>> in_grid("Who shall chair? [Mira]"), in_grid("Mira"), in_grid("Amend the rules [3:1]")
    (('Who shall chair?', 'Mira'), ('', 'Mira'), ('', 'Amend the rules [3:1]'))
    """
    found = _IN_A_GRID.fullmatch(heading)
    is_row = found and (found[1].startswith("Question ") or not _RATIO.search(found[2]))
    return (found[1], found[2].strip()) if found and is_row else ("", heading)


def question_number(text: str) -> int:
    """
    >>> question_number("Question 3"), question_number("Chair")
    (2, 0)
    """
    found = re.fullmatch(r"question ([1-9][0-9]?)", text.strip().casefold())
    return int(found[1]) - 1 if found else 0


def is_numbered_option(heading: str) -> bool:
    """Whether it is like "Option 1". Above numbers that is a candidate, and above names a place."""
    return bool(_OPTION.fullmatch(heading.casefold()))


def is_entry(cell: str) -> bool:
    """Whether this could stand below a candidate's name."""
    return cell.removesuffix(".0").isdecimal() or cell.casefold() in ("", "x", NO_OPINION)
