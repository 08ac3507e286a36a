"""The ballots of one question as BLT or CSV, to be counted again with other tools. `replay/count/` reads both.

Equal ballots share a line, so a file shows neither their order nor what else their voters answered. Where the
lot can matter, a file gets the question's `number`, from 0, because each question draws its own.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Set
from decimal import Decimal

from ..voting.counting import METHODS
from ..voting.counting.conditions import conditions_of
from ..voting.counting.irv import OVERVOTED, SKIPPED
from ..voting.counting.method import NO_NUMBER, Answer, Form, seats_of
from ..voting.counting.result_types import Result
from ..voting.counting.traits import traits_of
from ..voting.definitions.question import OTHER, Question
from ..voting.harmless import csv_file, plain
from ..voting.write_in import Marks, resolve

Ballots = Mapping[Marks, int]
"""Each answer with its votes, which lack their decimal point."""
WITHDRAWN = " (withdrawn)"


def lot_can_matter(question: Question, result: Result) -> bool:
    """Limits and terms look at ties that the count itself does not break."""
    was_drawn = any(entry["tie"]["broken_by"] in ("lot", "open") for entry in result["rounds"] if "tie" in entry)
    return was_drawn or not question.rules.keys().isdisjoint(("limits", "terms", "seat_names", "ties"))


def fits_blt(question: Question) -> bool:
    """BLT has preferences, and no points, grades, heaped votes or lists."""
    traits = traits_of(question.method)
    return METHODS[question.method].form in (Form.LIST, Form.RANKS) and not (traits.repeats_marks or traits.has_lists)


def as_blt(
    question: Question,
    ballots: Ballots,
    decimals: int = 0,
    withdrawn: Set[int] = frozenset(),
    number: int | None = None,
) -> bytes:
    names = question.candidates
    lines = [f"{len(names)} {seats_of(question)}"]
    lines += [" ".join(f"-{option + 1}" for option in sorted(withdrawn))] if withdrawn else []
    lines += [
        " ".join([votes, *_preferences(question, answer), "0"]) for answer, votes in _lines(question, ballots, decimals)
    ]
    lines += ["0", *('"{}"'.format(plain(text).replace('"', "'")) for text in (*names, question.text))]
    lines += [f"# Question {number + 1}"] if number else []
    return "".join(f"{line}\n" for line in lines).encode()


def as_csv(
    question: Question,
    ballots: Ballots,
    decimals: int = 0,
    withdrawn: Set[int] = frozenset(),
    number: int | None = None,
) -> bytes:
    """After the column `count` comes one for each choice, or one for each candidate where each gets a number.

    Where the candidates' order matters and the ballots do not show it, lines with the count 0 list them all.
    """
    lines, form = _lines(question, _struck(question, ballots, withdrawn), decimals), METHODS[question.method].form
    names = [name + WITHDRAWN * (option in withdrawn) for option, name in enumerate(question.candidates)]
    if len(lines) > 2 and Decimal(lines[0][1]) == sum(Decimal(votes) for _, votes in lines[1:]):
        lines[:2] = lines[1], lines[0]  # It would look like a line of totals.
    if form is Form.LIST:
        headings = [f"choice {place}" for place in range(1, question.max_choices + 1)]
        cells = dict(enumerate(names)) | {SKIPPED: "", OVERVOTED: "overvote"}
        marked = sorted({names[mark] for answer, _ in lines for mark in answer if mark >= 0})
        order_matters = question.rules or number is not None or marked in ([], [OTHER])
        if not traits_of(question.method).is_motion and (withdrawn or (order_matters and marked != names)):
            lines += [((option,), "0") for option in range(len(names))]
    else:
        headings, cells = names, {NO_NUMBER: ""} | dict(enumerate(question.grades))
    if number or any(heading.endswith("]") for heading in headings):
        headings = [f"Question {(number or 0) + 1} [{heading}]" for heading in headings]
    rows = [
        [votes, *(cells.get(mark, mark) for mark in answer), *[""] * (len(headings) - len(answer))]
        for answer, votes in lines
    ]
    return csv_file([["count", *headings], *rows])


def _struck(question: Question, ballots: Ballots, withdrawn: Set[int]) -> Ballots:
    """Without the marks for those who withdrew, whom other programs would elect. One stays where a rule counts it."""
    traits = traits_of(question.method)
    if traits.has_lists:  # These marks still count for the list.
        return ballots
    counts_blanks = bool(conditions_of(question)) or "abstention_ceiling" in question.rules
    struck = Counter[Marks]()
    for answer, votes in resolve(question, ballots.items())[0].items():
        if METHODS[question.method].form is not Form.LIST:
            struck[tuple(NO_NUMBER if at in withdrawn else mark for at, mark in enumerate(answer))] += votes
            continue
        rest = tuple(mark for mark in answer if mark not in withdrawn)
        is_irregular = SKIPPED in answer or (len(set(answer)) < len(answer) and not traits.repeats_marks)
        struck[answer if is_irregular or (counts_blanks and not rest) else rest] += votes
    return struck


def _lines(question: Question, ballots: Ballots, decimals: int) -> list[tuple[Answer, str]]:
    """The most frequent answer first. A written name counts for its candidate, or for all other names together."""
    merged = Counter[Answer]()
    for answer, votes in resolve(question, ballots.items())[0].items():
        merged[tuple(sorted(answer)) if traits_of(question.method).ticks else answer] += votes
    ordered = sorted(merged.items(), key=lambda line: (-line[1], line[0]))
    return [(answer, f"{Decimal(votes).scaleb(-decimals).normalize():f}") for answer, votes in ordered]


def _preferences(question: Question, answer: Answer) -> Iterator[str]:
    if METHODS[question.method].form is Form.RANKS:
        for rank in sorted(set(answer) - {NO_NUMBER}):
            yield "=".join(str(option + 1) for option, given in enumerate(answer) if given == rank)
        return
    # An overvote does not say who was marked, so it is written as a tie of all.
    everybody = "=".join(str(option + 1) for option in range(len(question.candidates)))
    yield from ({SKIPPED: "-", OVERVOTED: everybody}.get(mark, str(mark + 1)) for mark in answer)
