"""Finds how many votes each voter had, where they can be heaped. A file of ballots does not say it."""

import sys
from collections import Counter

import click

from ...voting.counting.irv import SKIPPED
from .contest import BallotFile


def ask_allowance(file: BallotFile, seats: int, assumption: int) -> int:
    """Asks at a terminal if a ballot casts doubt on the assumption. Otherwise it adds that to the file's notes."""
    doubt = _doubt(file, seats)
    if doubt and _is_at_terminal():
        prompt = f"{doubt.capitalize()}. How many votes did each voter have?"
        return int(click.prompt(prompt, type=click.IntRange(1), prompt_suffix=" ", err=True))
    file.notes.append(f"Votes for each voter: {assumption}, assumed from the longest ballot.")
    if doubt:
        file.notes.append(f"Warning: {doubt}. It was counted. State each voter's votes with --max-choices.")
    return assumption


def _doubt(file: BallotFile, seats: int) -> str:
    """Describes the longest ballot, if it has more votes than both the seats and the commonest ballots."""
    totals = Counter[int]()
    lines: dict[int, int] = {}
    for answer, count, line in file.given:
        if count and (total := len(answer) - answer.count(SKIPPED)):
            totals[total] += count
            lines.setdefault(total, line)
    commonest = max(sorted(totals), key=totals.__getitem__, default=0)
    highest = max(totals, default=0)
    if highest <= max(seats, commonest):
        return ""
    return f"line {lines[highest]} gives {highest} votes, but the commonest total is {commonest}"


def _is_at_terminal() -> bool:
    return all(stream and stream.isatty() for stream in (sys.stdin, sys.stdout))
