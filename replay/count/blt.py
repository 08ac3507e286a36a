"""Reads BLT, as STV software writes it.

The first line is `candidates seats`. A line with withdrawn candidates may follow, as negative numbers. Then
there is one line for each group of equal ballots: `count preference preference ... 0`. A preference is a number from 1,
several numbers joined by `=` if they are equal, or `-` if it is skipped. The count may have decimals, and the line may
begin with an identifier in brackets. A line with only `0` ends the ballots. Then come the candidates' names and the
title, each on its own line, with or without quotes. `#` begins a comment. A second text in quotes is the candidate's
party.
"""

import re
from array import array
from collections import Counter
from decimal import Decimal
from typing import NamedTuple

from ...lists.sheet import MAX_LINES, TooManyLines, split_lines
from ...voting.counting.method import Form
from ...voting.definitions.definition import MAX_OPTIONS
from ...voting.definitions.looks import trimmed
from ...voting.weight import Weight, in_units, normal_weight, split
from .contest import MOST_BALLOTS, BallotFile, BallotFileError, Tiers, answer_of, checked_name, whole_number
from .labels import question_number

_START = re.compile(r"(?:\s*#[^\r\n]*[\r\n])*\s*\d+[ \t]+\d+[ \t]*(?:#|[\r\n])")
_QUOTED = re.compile(r'"([^"]*)"\s*(?:#.*)?|"([^#]*)"')
"""A name, perhaps with a comment, or a name that contains quotes."""
_DOUBLED = re.compile(r'"((?:[^"]|"")*""(?:[^"]|"")*)"')
"""A line that a spreadsheet has saved as one cell."""
_SHARE = re.compile(r"[0-9]+\.[0-9]+")
_WITH_PARTY = re.compile(r'(".+"|[^"]+)\s+"([^"]*)"')


class _Kind(NamedTuple):
    """What all lines with the same words say."""

    tiers: Tiers
    weight: Weight
    first_line: int


def is_blt(text: str) -> bool:
    return bool(_START.match(text))


def read_blt(text: str, form: Form, *, keeps_withdrawn: bool = False) -> BallotFile:
    """Those who withdrew are left out, unless it `keeps_withdrawn` among the options. Raises BallotFileError."""
    if form not in (Form.LIST, Form.RANKS):
        raise BallotFileError(0, f"a BLT file has preferences, not {form}")
    lines = _Lines(text)
    candidates, seats = _header(*lines.next("the numbers of candidates and seats"))
    withdrawn: set[int] = set()
    # Equal lines are read once, so that millions fit.
    kinds: dict[str, _Kind] = {}
    ballots: list[_Kind] = []
    line_numbers = array("L")
    while (line := lines.next("the 0 that ends the ballots"))[1] != ["0"]:
        number, words = line
        if not ballots and all(word.startswith("-") and word != "-" for word in words):
            withdrawn |= {_candidate(number, word[1:], candidates) for word in words}
        else:
            if (key := " ".join(words)) not in kinds:
                kinds[key] = _Kind(*_ballot(number, words, candidates), number)
            ballots.append(kinds[key])
            line_numbers.append(number)
    named = [lines.name(f"the name of candidate {place + 1}") for place in range(candidates)]
    namesakes = Counter(name for name, _ in named)
    names = [f"{name} ({party})" if party and namesakes[name] > 1 else name for name, party in named]
    contest = BallotFile(" ".join(lines.name("the title")).strip(), names, seats)
    lines.end()
    contest.number = question_number(text.rpartition("#")[2])
    contest.withdrawn = withdrawn if keeps_withdrawn else set()
    left = [option for option in range(candidates) if keeps_withdrawn or option not in withdrawn]
    contest.options = [names[option] for option in left]
    contest.decimals = max((split(kind.weight)[1] for kind in kinds.values()), default=0)
    answers = {}
    for tiers, count, number in kinds.values():
        kept = [
            [left.index(option) for option in tier if option not in withdrawn] or tier[:1]
            for tier in tiers
            if keeps_withdrawn or set(tier) - withdrawn or not tier
        ]
        answers[number] = answer_of(number, kept, form, len(left)), in_units(count, contest.decimals)
    contest.given += ((*answers[kind.first_line], number) for kind, number in zip(ballots, line_numbers, strict=True))
    return contest


class _Lines:
    """The lines with their numbers, without empty ones and comments."""

    def __init__(self, text: str) -> None:
        try:
            lines = enumerate(map(trimmed, split_lines(text, MAX_LINES)), 1)
        except TooManyLines as error:
            reason = f"the file has more than {MAX_LINES} lines: put equal ballots on one line"
            raise BallotFileError(0, reason) from error
        self._lines = ((number, line) for number, line in lines if line and not line.startswith("#"))
        self._last = 0

    def _next(self, wanted: str) -> str:
        try:
            self._last, line = next(self._lines)
        except StopIteration:
            raise BallotFileError(self._last, f"the file ends where {wanted} should come") from None
        return line

    def next(self, wanted: str) -> tuple[int, list[str]]:
        """The words of the next line."""
        line = self._next(wanted)
        if line.startswith("["):
            reason = "lines in brackets are not taken: delete them, and write a candidate who withdrew as -3"
            raise BallotFileError(self._last, reason)
        return self._last, line.partition("#")[0].split()

    def name(self, wanted: str) -> tuple[str, str]:
        """A name, and the party or nothing."""
        line = self._next(f"{wanted} (a name that begins with # needs quotes)")
        if doubled := _DOUBLED.fullmatch(line):
            line = trimmed(doubled[1].replace('""', '"'))
        both = None if "#" in line else _WITH_PARTY.fullmatch(line)
        name, party = (trimmed(both[1]), trimmed(both[2])) if both else (line, "")
        return _name(self._last, name), checked_name(self._last, party)

    def end(self) -> None:
        for number, _ in self._lines:
            raise BallotFileError(number, "something comes after the title: begin such lines with #")


def _header(line: int, words: list[str]) -> tuple[int, int]:
    if len(words) != 2:
        raise BallotFileError(line, "the first line must have the numbers of candidates and seats")
    candidates = whole_number(line, words[0], range(1, MAX_OPTIONS + 1), "candidates")
    return candidates, whole_number(line, words[1], range(1, candidates + 1), "seats")


def _ballot(line: int, words: list[str], candidates: int) -> tuple[Tiers, Weight]:
    if words[0].startswith("(") and words[0].endswith(")"):
        words = words[1:]
    if len(words) < 2 or words[-1] != "0":
        raise BallotFileError(line, "a ballot is a count, preferences, and 0")
    if "0" in words[1:-1]:
        raise BallotFileError(line, "there is a 0 before the end of the ballot: a skipped preference is written as -")
    count = _count(line, words[0])
    tiers = [
        [] if word == "-" else [_candidate(line, part, candidates) for part in word.split("=")] for word in words[1:-1]
    ]
    return tiers, count


def _count(line: int, word: str) -> Weight:
    if not _SHARE.fullmatch(word):
        return whole_number(line, word, range(1, MOST_BALLOTS), "a count")
    try:
        return normal_weight(Decimal(word))
    except ValueError as error:
        raise BallotFileError(line, f"{word!r} is not a count: {error}") from error


def _candidate(line: int, word: str, candidates: int) -> int:
    return whole_number(line, word, range(1, candidates + 1), "a candidate") - 1


def _name(line: int, text: str) -> str:
    if text.startswith('"'):
        quoted = _QUOTED.fullmatch(text)
        if not quoted:
            raise BallotFileError(line, "a name in quotes must end with a quote")
        text = trimmed(quoted[1] or quoted[2] or "")
    elif " #" in text:
        raise BallotFileError(line, "put the name in quotes, so that it is clear whether # begins a comment")
    if not text:
        raise BallotFileError(line, "a name is empty")
    return checked_name(line, text)
