"""Small elections for tests of counting."""

from collections.abc import Callable, Iterable, Sequence
from typing import Any

from hypothesis import strategies as st

from ballot.voting.counting import METHODS, NO_SEED, Tally
from ballot.voting.counting.conditions import Electorate
from ballot.voting.counting.lot import Lot
from ballot.voting.counting.method import NO_NUMBER, Answer, Form
from ballot.voting.counting.traits import traits_of
from ballot.voting.definitions.definition import check_questions
from ballot.voting.definitions.question import Question

Ballots = list[tuple[Answer, int]]

IN_ORDER: Lot = tuple(range(300))
"""A lot that happens to prefer whoever is listed first."""

ELECTING = [method for method in METHODS if method != "motion" and not traits_of(method).has_lists]
"""The methods in which candidates compete with each other. Lists have tests of their own."""

GRADES = ["Excellent", "Good", "Fair", "Poor"]


def question(method: str, options: int, **rules: int | bool | str) -> Question:
    """A question with so many options, all of which a ballot may mark, rank or grade."""
    names = [f"option {number}" for number in range(options)]
    most = 1 if method == "plurality" else options
    grades = GRADES if METHODS[method].form is Form.GRADES else []
    asked = Question("?", method, names, most, dict(rules), grades)
    check_questions([asked])
    return asked


def count(asked: Question, ballots: Iterable[tuple[Answer, int]], lot: Lot = IN_ORDER) -> dict[str, Any]:
    return METHODS[asked.method].count(asked, ballots, lot)


def tallied(asked: Question, ballots: Iterable[tuple[Sequence[int | str], int]]) -> dict[str, Any]:
    """As the ballots of an election are counted, written names and all."""
    tally = Tally([asked])
    for answer, weight in ballots:
        tally.add([answer], weight)
    return tally.results(NO_SEED)[0]


def decided(asked: Question, text: str, roll: int = 100) -> dict[str, Any]:
    """The result of "5 ACB 3 B 1 -", one voter a ballot. The last is blank."""
    tally = Tally([asked])
    for answer, number in papers(text, "ABCDEF", lambda marks, options: letters(marks.strip("-"), options)):
        for _ in range(number):
            tally.add([answer])
    return tally.results(NO_SEED, Electorate(roll, roll))[0]


def letters(text: str, options: str) -> Answer:
    """ "CAB" of the options "ABC" is (2, 0, 1): an order of preference."""
    return tuple(options.index(letter) for letter in text)


def ranks(text: str, options: str) -> Answer:
    """ "CA=B" of the options "ABC" is (2, 2, 1): a rank for each of them."""
    numbers = [NO_NUMBER] * len(options)
    rank = 0
    for place, letter in enumerate(text):
        if letter == "=":
            continue
        rank += 0 if place and text[place - 1] == "=" else 1
        numbers[options.index(letter)] = rank
    return tuple(numbers)


def papers(text: str, options: str, read: Callable[[str, str], Answer]) -> Ballots:
    """ "5 ACB 3 B": five ballots say ACB and three say B, as `letters` or `ranks` read it."""
    words = text.split()
    return [(read(marks, options), int(number)) for number, marks in zip(words[::2], words[1::2], strict=True)]


def answers(asked: Question) -> st.SearchStrategy[Answer]:
    """Any valid answer, blank ones too."""
    form, options = METHODS[asked.method].form, len(asked.options)
    if traits_of(asked.method).repeats_marks:
        return st.lists(st.integers(0, options - 1), max_size=asked.max_choices).map(sorted).map(tuple)
    if form is Form.LIST:
        return st.lists(st.integers(0, options - 1), max_size=asked.max_choices, unique=True).map(tuple)
    low, high = {
        Form.RANKS: (1, options),
        Form.POINTS: (0, METHODS[asked.method].numbers(asked)[-1] if form is Form.POINTS else 0),
        Form.GRADES: (0, len(asked.grades) - 1),
    }[form]
    numbers = st.lists(st.integers(low, high) | st.just(NO_NUMBER), min_size=options, max_size=options)
    return (numbers | st.just([])).map(tuple)


@st.composite
def elections(draw: st.DrawFn, method: str, most_options: int = 5) -> tuple[Question, Ballots]:
    """A question and up to a dozen kinds of ballots on it."""
    options = draw(st.integers(1, most_options))
    takes_seats = "seats" in METHODS[method].rules(question(method, options))
    asked = question(method, options, **({"seats": draw(st.integers(1, options))} if takes_seats else {}))
    ballots = draw(st.lists(st.tuples(answers(asked), st.integers(1, 6)), max_size=12))
    return asked, ballots
