"""What is read from a file of ballots, whatever its format."""

from dataclasses import dataclass, field

from ...voting.counting.irv import OVERVOTED, SKIPPED
from ...voting.counting.method import NO_NUMBER, Form
from ...voting.harmless import plain

MOST_BALLOTS = 2**40

Given = tuple[tuple[int, ...], int, int]
"""An answer, how often it was given, and its line."""
Tiers = list[list[int]]
"""The preferences in their order, each with the options that share it, none if it is skipped. Options count from 0."""


class BallotFileError(ValueError):
    """The file cannot be read. The message names the line."""

    def __init__(self, line: int, reason: str) -> None:
        super().__init__(f"line {line}: {reason}" if line else reason)


@dataclass
class BallotFile:
    """The content of a file. `seats` is 0 if it does not say. `notes` tell how it was read. `is_ordered`: answers are
    preferences, and not only marks.
    """

    title: str
    options: list[str]
    seats: int
    given: list[Given] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    is_ordered: bool = True
    has_no_opinion: bool = False  # Some cells say "No opinion".
    decimals: int = 0  # So many digits of each count stand after the point.
    withdrawn: set[int] = field(default_factory=set)
    number: int = 0  # That of the question in its election, from 0, if the file states it.
    unread: list[str] = field(default_factory=list)  # The headings of the columns that are no part of a ballot.


def unread_note(headings: list[str]) -> str:
    return f"Columns that were not read: {', '.join(headings)}."


def answer_of(line: int, tiers: Tiers, form: Form, options: int) -> tuple[int, ...]:
    """Preferences as a list of options, or as a rank for each option."""
    if form is Form.LIST:
        return tuple(SKIPPED if not tier else tier[0] if len(tier) == 1 else OVERVOTED for tier in tiers)
    ranks = [NO_NUMBER] * options
    for rank, tier in enumerate((tier for tier in tiers if tier), 1):
        for option in tier:
            if ranks[option] != NO_NUMBER:
                raise BallotFileError(line, "a candidate has two ranks")
            ranks[option] = rank
    return tuple(ranks)


def checked_name(line: int, name: str) -> str:
    for char in name:
        if plain(char) != char and char not in "\u200e\u200f\xad":
            raise BallotFileError(line, f"{name!r} has the control character U+{ord(char):04X}: take it out")
    return name


def whole_number(line: int, word: str, allowed: range, what: str) -> int:
    digits = word.removesuffix(".0")
    if not (digits.isascii() and digits.isdigit() and len(digits) < 16) or int(digits) not in allowed:
        raise BallotFileError(line, f"{word!r} is not {what} from {allowed.start} to {allowed.stop - 1}")
    return int(digits)
