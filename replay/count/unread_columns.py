"""Checks that the columns of a paper file that are not read hold no vote, and mark no paper as spoilt."""

from collections.abc import Sequence, Set

from ...lists.sheet import Row
from ...voting.definitions.looks import look
from . import labels
from .contest import BallotFileError

KEEP_BALLOT = "keep only count and the ballot's columns, headed by the candidates, by answer, or by 1st, 2nd and so on"
_EMPTY = labels.NO_MARKS - labels.CROSSES | {"-"}


def check_unread(headings: Sequence[str], ballot: Sequence[str], rows: Sequence[Row], names: Set[str]) -> list[str]:
    """Returns a warning for each column outside the `ballot` that might change a paper.

    Raises BallotFileError if one clearly does. `names` are the candidates, where a name in a cell would be a vote.
    """
    read = [place for place, heading in enumerate(headings) if heading in ballot]
    rows = [row for row in rows if not any(look(row.cell(place)) == "spoilt" for place in read)]
    warnings = []
    for place, heading in enumerate(headings):
        if not heading or place in read:
            continue
        filled = [row for row in rows if row.cell(place).casefold() not in _EMPTY]
        votes = [row for row in filled if look(row.cell(place)) in names and not row.cell(place).isdecimal()]
        if votes and 2 * len(votes) > sum(bool(row.cell(place)) for row in rows):
            reason = f"the column {heading!r} names {votes[0].cell(place)!r}, but is not read: {KEEP_BALLOT}"
            raise BallotFileError(votes[0].line, reason)
        # A spoilt paper counts as blank, so calling an empty one spoilt changes nothing.
        marked = [row for row in filled if any(row.cell(at).casefold() not in _EMPTY for at in read)]
        doubtful = [row for row in marked if labels.says_spoilt(heading) or labels.says_spoilt(row.cell(place))]
        for row in doubtful:
            cell = row.cell(place)
            if labels.is_spoilt(cell) or (labels.is_spoilt(heading) and cell.casefold() in labels.MARKS):
                reason = "marks this paper as spoilt, but is not read: write spoilt in place of the paper's marks"
                raise BallotFileError(row.line, f"the column {heading!r} {reason}")
        if first := next(iter(doubtful or votes), None):
            doubt = "the paper is spoilt" if doubtful else "that is a vote"
            warnings.append(
                f"Warning: line {first.line}: the column {heading!r} says {first.cell(place)!r}, but is not read. "
                f"If {doubt}, correct the file."
            )
    return warnings
