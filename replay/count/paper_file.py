"""Reads the paper ballots of an election from files, one for each question, in the formats of `ballot replay count`.

A table may also have the columns `weight` and `group`, or `member`, which say whose ballots a line has. Where
a voter can give several votes to one candidate, the name is repeated, or its column has the number of votes.
"""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence, Set
from dataclasses import replace
from decimal import Decimal
from operator import itemgetter
from pathlib import Path
from typing import NamedTuple

from ...lists import sheet, workbook
from ...lists.weights import MARKS, WeightColumn, is_doubtful, mark_of
from ...voting.counting import METHODS
from ...voting.counting.conditions import blank_means_abstain
from ...voting.counting.irv import SKIPPED
from ...voting.counting.method import NO_NUMBER, Form
from ...voting.counting.party_lists import markable
from ...voting.counting.traits import traits_of
from ...voting.definitions.looks import look
from ...voting.definitions.question import InvalidChoice, Question
from ...voting.paper import AnswerCount, QuestionCount, check_answer
from ...voting.write_in import Marks, normal_form
from . import labels
from .ballot_file import BallotFile, BallotFileError, read_ballot_file
from .blt import is_blt
from .contest import MOST_BALLOTS, unread_note, whole_number
from .table import CHOOSE, Hints, read_table
from .unread_columns import KEEP_BALLOT, check_unread

BLANK, SPOILT = "blank", "spoilt"
ABSTAIN = "abstain"
OWNER_COLUMNS = ("weight", "group", "member")


class Owner(NamedTuple):
    """Whose ballots a line has. None where the file does not say."""

    weight: Decimal | None = None
    group: str | None = None
    member: str | None = None


class PaperLine(NamedTuple):
    """`answer` is None for spoilt ballots."""

    line: int
    owner: Owner
    answer: Marks | None
    ballots: int


def read_paper_file(
    path: Path,
    question: Question,
    written: Sequence[str] = (),
    charset: str = "",
    weights: Set[Decimal] = frozenset(),
    tell: Callable[[str], None] = lambda note: None,
) -> list[PaperLine]:
    """`written`: further names that voters wrote in. `weights`: those of the members whose ballots these are, by which
    a weight is read that could be read in two ways. `tell` hears which columns were not read.

    Raises BallotFileError, OSError.
    """
    numbers = {question.candidates[number]: number for number in markable(question)}
    names = [*numbers, *question.declared, *(written if question.write_ins else ())]
    no_marks = (BLANK, SPOILT, ABSTAIN) if blank_means_abstain(question) else (BLANK, SPOILT)
    words = [word for word in no_marks if look(word) not in map(look, [*names, *question.grades])]
    traits = traits_of(question.method)
    hints = Hints((), [*names, *words], is_ranked=not traits.ticks, repeats_marks=traits.repeats_marks)
    form = METHODS[question.method].form
    try:
        if table := _table(path, charset, names):
            found, owners, without_answer = _read_table(table, question, hints, words, weights, tell)
        else:
            found, owners, without_answer = read_ballot_file(path, form, question.grades, charset, hints), {}, []
    except sheet.SheetError as error:
        advice = ": keep only that sheet" if isinstance(error, sheet.WhichSheet) else ""
        raise BallotFileError(error.line, error.reason + advice) from error
    except BallotFileError as error:  # This command has no --column.
        raise BallotFileError(0, str(error).replace(CHOOSE, KEEP_BALLOT)) from error
    if found.decimals:
        raise BallotFileError(0, "`count` is a number of ballots, so it is whole: give weights in a column `weight`")
    marks: dict[str, int | str] = {look(name): normal_form(name) for name in names}
    marks |= {look(name): number for name, number in numbers.items()}
    if strange := [name for name in found.options if look(name) not in marks and look(name) not in words]:
        raise BallotFileError(0, f"{strange[0]!r} is none of the options {', '.join(names)}")
    if unread := [heading for heading in found.unread if not table or look(heading) not in table.owners]:
        tell(unread_note(unread))
    answers = [
        (line, _answer(question, found, marks, given, line), count) for given, count, line in found.given if count
    ]
    return [
        PaperLine(line, owners.get(line, Owner()), answer, count)
        for line, answer, count in sorted([*answers, *without_answer], key=itemgetter(0))
        if count
    ]


class _Table(NamedTuple):
    """`ballot` has the headings of the ballot itself, and `owners` the places of the `OWNER_COLUMNS`."""

    sheet: sheet.Sheet
    ballot: list[str]
    owners: dict[str, int]
    is_grid: bool


def _table(path: Path, charset: str, names: Sequence[str]) -> _Table | None:
    """None for a BLT file, and for a table that has none of the headings that we know."""
    data, candidates = path.read_bytes(), set(map(look, names))
    if not data.startswith(workbook.MARK) and (path.suffix.lower() == ".blt" or is_blt(sheet.decode(data, charset))):
        return None
    known = set(OWNER_COLUMNS) - candidates

    def is_candidate(heading: str) -> bool:
        return look(labels.in_grid(heading)[1]) in candidates

    def is_place(heading: str) -> bool:
        return labels.is_place(heading) and not heading.isdecimal()

    def is_header(cells: list[str]) -> bool:
        is_labelled = Hints().is_header(cells) or not known.isdisjoint(map(look, cells)) or any(map(is_place, cells))
        return is_labelled or (len(candidates) > 1 and candidates <= set(map(look, cells)) and len(cells) > len(names))

    table = sheet.load(data, is_header, charset, "")
    if not table.headings:
        return None
    owners = {look(heading): place for place, heading in enumerate(table.headings) if look(heading) in known}
    ballot = [heading for heading in table.headings if heading and look(heading) not in (*owners, labels.COUNT)]
    if not (owners or Hints().is_header(table.headings)):  # Such as "Ballot,1st,2nd".
        ballot = [heading for heading in ballot if is_candidate(heading) or labels.is_place(heading)]
    elif not owners:
        ballot = []
    return _Table(table, ballot, owners, any(map(is_candidate, table.headings)))


def _read_table(
    table: _Table,
    question: Question,
    hints: Hints,
    words: Sequence[str],
    weights: Set[Decimal],
    tell: Callable[[str], None],
) -> tuple[BallotFile, dict[int, Owner], list[tuple[int, Marks | None, int]]]:
    """The ballots; the owner of each line; and line, answer and count of a grid's blank and spoilt ballots."""
    rows, headings = list(table.sheet.rows), list(map(look, table.sheet.headings))
    counts = headings.index(labels.COUNT) if labels.COUNT in headings else None
    owners = _owners(rows, table.owners, weights) if table.owners else {}
    options = set(map(look, hints.options))
    if table.ballot and not table.owners:
        # Beside a motion, a yes may as well answer "Checked?".
        names = set() if traits_of(question.method).is_motion or table.is_grid else options - set(words)
        for warning in check_unread(table.sheet.headings, table.ballot, rows, names):
            tell(warning)
    places = [at for at, heading in enumerate(table.sheet.headings) if look(labels.in_grid(heading)[1]) in options]
    marked, without_answer = [], list[tuple[int, Marks | None, int]]()
    for row in rows:
        cells = {look(row.cell(at)) for at in places if row.cell(at)} if table.is_grid and not row.is_hidden else set()
        if not (word := next((word for word in words if word in cells), "")):
            if not hints.is_ranked and (strange := [cell for cell in sorted(cells) if not _is_mark(cell)]):
                mark = "the number of votes" if hints.repeats_marks else "x"
                raise BallotFileError(row.line, f"{strange[0]!r} is no mark: write {mark}, or {SPOILT} or {BLANK}")
            marked.append(row)
        elif len(cells) > 1:
            raise BallotFileError(row.line, f"a ballot that is {word} has no other marks")
        else:
            count = whole_number(row.line, row.value(counts, "1"), range(MOST_BALLOTS), "a count")
            without_answer.append((row.line, None if word == SPOILT else (), count))
    if without_answer and not marked:
        return BallotFile("", [], 0), owners, without_answer
    rest, form = replace(table.sheet, rows=iter(marked)), METHODS[question.method].form
    return read_table(rest, form, question.grades, replace(hints, columns=table.ballot)), owners, without_answer


def _is_mark(cell: str) -> bool:
    known = labels.MARKS | labels.NO_MARKS | labels.SKIPS | {labels.NO_OPINION}
    return cell in map(look, known) or labels.rank_in(cell) is not None


def _owners(rows: Sequence[sheet.Row], places: Mapping[str, int], known: Set[Decimal]) -> dict[int, Owner]:
    weights = _weights({row.value(places["weight"]) for row in rows}, known) if "weight" in places else {}
    owners = {}
    for row in rows:
        written = row.value(places.get("weight"))
        if weights and not weights[written] and not row.fault:
            raise BallotFileError(row.line, f"{written!r} is not a weight, or is not written like the others")
        group, member = (row.cell(places[name]) if name in places else None for name in ("group", "member"))
        owners[row.line] = Owner(weights.get(written), group, member)
    return owners


def _weights(cells: Set[str], known: Set[Decimal]) -> dict[str, Decimal]:
    """Read as in a list of members; 0 for a cell that is no weight. Of several readings, the one that the roll has."""
    column = WeightColumn(sorted(cells))
    doubtful = next(filter(is_doubtful, column.numbers), "")
    usual = mark_of(column.numbers) or doubtful[-4]
    readings = [{cell: Decimal(column.weight(cell, mark)) for cell in cells} for mark in (usual, *MARKS.values())]
    if known and cells and all("/" in cell for cell in cells) and (most := max(readings[0].values())):
        # The roll's fractions were brought to the denominator of all its members, and these are only some of them.
        readings.append({cell: weight * max(known) / most for cell, weight in readings[0].items()})
    return next((reading for reading in readings if set(reading.values()) <= known), readings[0])


def _answer(
    question: Question, found: BallotFile, marks: dict[str, int | str], given: Sequence[int], line: int
) -> Marks | None:
    form, names = METHODS[question.method].form, list(map(look, found.options))
    numbers = {} if form is Form.LIST else {name: n for name, n in zip(names, given, strict=False) if n != NO_NUMBER}
    marked = [names[mark] for mark in given if mark >= 0] if form is Form.LIST else list(numbers)
    if words := [name for name in marked if name not in marks]:
        if len(marked) > 1:
            raise BallotFileError(line, f"a ballot that is {words[0]} has no other marks")
        return None if words == [SPOILT] else ()
    if form is not Form.LIST:
        values = tuple(numbers.get(look(option), NO_NUMBER) for option in question.options)
        return _checked(question, values if numbers else (), line)
    kept = (mark for mark in given if mark != SKIPPED or traits_of(question.method).keeps_spoilt_ranks)
    answer = tuple(mark if mark < 0 else marks[names[mark]] for mark in kept)
    return _checked(question, tuple(sorted(answer)) if traits_of(question.method).repeats_marks else answer, line)


def _checked(question: Question, answer: Marks, line: int) -> Marks:
    try:
        check_answer(question, answer)
    except InvalidChoice as error:
        raise BallotFileError(line, f"{error.reason}. If the ballot is spoilt, write {SPOILT} in its place") from error
    return answer


def question_count(lines: Sequence[PaperLine]) -> QuestionCount:
    """Sorted, so that it does not tell in which order the ballots lay."""
    given = Counter[Marks | None]()
    for line in lines:
        given[line.answer] += line.ballots
    answers = (AnswerCount(list(answer), ballots) for answer, ballots in given.items() if answer is not None)
    return QuestionCount(sorted(answers, key=lambda count: str(count.answer)), given[None])
