"""A voter's answers in words, for every form of an answer."""

import pytest

from ballot.client.answers import AnswerError, read_answer, show_answer, show_question
from ballot.voting.definitions.question import Question

RANKED = Question("Mayor?", "irv", ["Ada", "Bo, of Oslo", "Cy"], 3, write_ins=1)
SINGLE = Question("Chair?", "plurality", ["Ada", "Bo"], 1)
SEATS = Question("Seats?", "approval", ["3", "5", "7"], 2)
GRADED = Question("Name?", "majority_judgement", ["Union", "League"], 2, grades=["Good", "Fair", "Poor"])
SCHULZE = Question("Seat?", "schulze", ["Rome", "Oslo", "Bern"], 3)
TWINS = Question("Chair?", "approval", ["Anna Berg", "Anna  Berg", "Bo\u00a0Li"], 2, write_ins=1)
SCORE = Question("Day?", "score", ["Mon", "Tue"], 2, {"max_score": 5})


@pytest.mark.parametrize(
    ("question", "text", "answer"),
    [
        (RANKED, "3, 1", [2, 0]),
        (RANKED, 'cy,  "Bo, of Oslo"', [2, 1]),
        (RANKED, "+Jane  DOE, 1", ["jane doe", 0]),
        (RANKED, "+ADA", [0]),
        (RANKED, "-", []),
        (SINGLE, "Bo", [1]),
        (SEATS, "#3, 5", [2, 1]),
        (SEATS, "#1", [0]),
        (TWINS, "#2", [1]),
        (TWINS, "bo  li", [2]),
        (TWINS, "Bo\u00a0Li", [2]),
        (TWINS, "+B\u043e Li", [2]),
        (GRADED, "2=Poor, Union=1", [0, 2]),
        (GRADED, "League=good", [-1, 0]),
        (SCHULZE, "Oslo=1, 1=2", [2, 1, -1]),
        (SCORE, "Mon=5, 2=0", [5, 0]),
    ],
)
def test_what_is_typed_becomes_the_marks_of_the_ballot(question: Question, text: str, answer: list[int | str]) -> None:
    assert read_answer(question, text) == answer


@pytest.mark.parametrize(
    ("question", "text", "why"),
    [
        (RANKED, "", "empty"),
        (RANKED, "1,", "empty"),
        (RANKED, "Dora", "there is no Dora"),
        (RANKED, "4", "from 1 to 3"),
        (RANKED, "0", "there is no 0"),
        (RANKED, "1, ada", "twice"),
        (RANKED, "+Jane, +John", "more names"),
        (RANKED, "+" + "x" * 65, "longer"),
        (RANKED, "1\x1b", "cannot be shown"),
        (SINGLE, "1, 2", "at most 1"),
        (SINGLE, "+Jane", "cannot add a name"),
        (SEATS, "3", "more than one"),
        (TWINS, "Anna  Berg", "more than one option: write its number, for example #1"),
        (TWINS, "Anna Berg", "more than one"),
        (TWINS, "+Anna Berg", "more than one"),
        (GRADED, "1", "OPTION=NUMBER"),
        (GRADED, "1=Splendid", "there is no Splendid"),
        (SCHULZE, "1=0", "not allowed"),
        (SCORE, "1=6", "not allowed"),
        (SCORE, "1=-1", "not a possible number"),
        (SCORE, "1=5, Mon=4", "twice"),
    ],
)
def test_what_is_no_answer_is_refused_with_the_reason(question: Question, text: str, why: str) -> None:
    with pytest.raises(AnswerError, match=why):
        read_answer(question, text)


def test_an_answer_is_shown_as_what_it_says() -> None:
    assert show_answer(RANKED, [2, "jane doe"]) == ["1. Cy (3)", "2. jane doe (written in)"]
    assert show_answer(GRADED, [-1, 0]) == ["Union: left out", "League: Good"]
    assert show_answer(SCORE, [5, 0]) == ["Mon: 5 points", "Tue: 0 points"]
    assert show_answer(SCHULZE, [2, 1, -1]) == ["Rome: rank 2", "Oslo: rank 1", "Bern: left out"]
    assert show_answer(SINGLE, []) == ["blank: nothing is marked"]


def test_a_question_is_shown_with_its_options_and_how_to_answer() -> None:
    shown = "\n".join(show_question(GRADED))
    for part in ("Name?", "1 Union", "2 League", "3 Poor", "majority_judgement", "- for a blank vote"):
        assert part in shown


def test_a_voter_reads_the_rules_and_shuffled_options_that_keep_their_numbers() -> None:
    rules: dict[str, int | bool | str] = {"needs": ">1/2", "quorum": "1/4", "none_of_these": 0}
    question = Question("Who?", "plurality", ["Nobody", *"ABCDEFGHIJKLMNOPQRST"], 1, rules, shuffle=True)
    listed, shuffled = show_question(question), show_question(question, whose="Ada")
    assert show_question(question, whose="Ada") == shuffled != show_question(question, whose="Bo")
    assert listed != shuffled and sorted(listed) == sorted(shuffled) and shuffled[21].endswith("Nobody")
    assert [line.strip() for line in shuffled[-3:]] == [
        "Needed: more than 1/2 of the votes counted.",
        "Quorum: at least 1/4 of the voters.",
        "In a tie, the computer draws lots.",
    ]


LISTS = [{"name": "Harbour", "candidates": ["Bo", "Ada"]}, {"name": "Meadow", "candidates": ["Cy"]}]
BY_LISTS = {"lists": LISTS, "formula": "dhondt", "exhausted": "vacant"}
CUMULATIVE = Question("Board?", "cumulative", ["Ada", "Bo", "E=2"], 4, {"per_candidate": 3})
CLOSED_LIST = Question("Council?", "closed_list", ["Ada", "Bo", "Cy"], 1, BY_LISTS | {"threshold": ">=1/20"})
OPEN_LIST = Question("Council?", "open_list", ["Ada", "Bo", "Cy"], 3, BY_LISTS)
ONE_ENTRY = Question("Council?", "open_list", ["Ada", "Bo", "Cy"], 1, BY_LISTS | {"list_votes": True})


@pytest.mark.parametrize(
    ("question", "text", "answer"),
    [
        (CUMULATIVE, "Bo, 1, bo", [0, 1, 1]),
        (CUMULATIVE, "2=3, Ada", [0, 1, 1, 1]),
        (CUMULATIVE, "E=2", [2]),
        (CUMULATIVE, "E=2=2, Ada=0", [2, 2]),
        (CLOSED_LIST, "meadow", [4]),
        (CLOSED_LIST, "4", [3]),
        (OPEN_LIST, "Cy, Ada, Cy", [0, 2, 2]),
        (ONE_ENTRY, "Harbour", [3]),
        (ONE_ENTRY, "Cy", [2]),
    ],
)
def test_votes_are_given_in_any_order_and_lists_by_name(question: Question, text: str, answer: list[int]) -> None:
    assert read_answer(question, text) == answer


@pytest.mark.parametrize(
    ("question", "text", "reason"),
    [
        (CUMULATIVE, "Ada=3, Bo=999999", "1000002 votes are too many: you have 4"),
        (CUMULATIVE, "Ada=3, Ada", "Ada can get at most 3 votes"),
        (CUMULATIVE, "Ada=0", "you give no vote"),
        (CUMULATIVE, "Ada=-1", "-1 is not a possible number"),
        (CLOSED_LIST, "Ada", "Ada cannot be marked: choose a list"),
        (CLOSED_LIST, "Harbour, Meadow", "2 votes are too many: you have 1"),
        (OPEN_LIST, "Harbour", "Harbour cannot be marked: vote for its people"),
    ],
)
def test_votes_that_are_not_allowed_are_refused_with_the_cause(question: Question, text: str, reason: str) -> None:
    with pytest.raises(AnswerError, match=reason):
        read_answer(question, text)


def test_lists_are_shown_with_their_people_and_repeated_marks_with_their_number() -> None:
    lines = show_question(CLOSED_LIST)
    assert lines[1:6] == ["   4 Harbour:", "       Bo", "       Ada", "   5 Meadow:", "       Cy"]
    assert "     A list needs at least 1/20 of all votes, without blank ballots." in lines
    assert show_question(OPEN_LIST)[1:4] == ["     Harbour:", "   2   Bo", "   1   Ada"]
    assert show_answer(CLOSED_LIST, [4]) == ["Meadow (5)"]
    assert show_answer(OPEN_LIST, [0, 0, 2]) == ["Ada (1) \N{MULTIPLICATION SIGN}2", "Cy (3)"]
