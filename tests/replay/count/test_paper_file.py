"""Files of paper ballots are read for one question of an election."""

from decimal import Decimal

import pytest

from ballot.replay.count.ballot_file import BallotFileError
from ballot.replay.count.paper_file import Owner, read_paper_file
from ballot.voting.definitions.question import Question

NAMES = ["Ada", "Bo", "Cy"]
MOTION = Question("?", "motion", ["Yes", "No", "Abstain"], 1)
STV = Question("?", "stv", NAMES, 3, write_ins=1)


def read(tmp_path, question, text, name="ballots.csv", **more):
    (tmp_path / name).write_text(text)
    return read_paper_file(tmp_path / name, question, **more)


@pytest.mark.parametrize(
    ("question", "text", "expected"),
    [
        (MOTION, "count,answer\n3,yes\n1,No\n1,blank\n1,spoilt\n", [((0,), 3), ((1,), 1), ((), 1), (None, 1)]),
        (STV, "count,first,second\n2,Cy,Ada\n1,,Bo\n", [((2, 0), 2), ((1,), 1)]),
        (Question("?", "approval", NAMES, 2), "count,Cy,Ada,Bo\n2,x,x,\n1,,,\n", [((2, 0), 2), ((), 1)]),
        (Question("?", "score", NAMES, 3), "count,Bo,Ada,spoilt\n1,7,2,\n1,,,1\n", [((2, 7, -1), 1), (None, 1)]),
        (Question("?", "schulze", NAMES, 3), "count,first,second\n1,Bo,Ada\n", [((2, 1, -1), 1)]),
        (STV, '3 1\n2 1 3 0\n0\n"Cy"\n"Bo"\n"Ada"\n"Title"\n', [((2, 0), 2)]),
    ],
)
def test_answers_get_the_numbers_of_the_elections_options(tmp_path, question, text, expected):
    assert [(line.answer, line.ballots) for line in read(tmp_path, question, text)] == expected


def test_a_line_can_say_whose_ballots_it_has(tmp_path):
    lines = read(tmp_path, MOTION, "count;weight;group;answer\n2;1,5;North;Yes\n1;3;;No\n")
    assert [line.owner for line in lines] == [Owner(Decimal("1.5"), "North"), Owner(Decimal(3), "")]
    [line] = read(tmp_path, MOTION, "member,answer\n1042,No\n")
    assert (line.owner, line.answer) == (Owner(member="1042"), (1,))


def test_a_paper_can_abstain_where_only_yes_and_no_are_options(tmp_path):
    lines = read(tmp_path, Question("?", "motion", ["Yes", "No"], 1), "count,answer\n2,Yes\n1,Abstain\n")
    assert [(line.answer, line.ballots) for line in lines] == [((0,), 2), ((), 1)]


def test_a_written_name_must_be_announced(tmp_path):
    text = "count,first\n1,Di Doe\n"
    assert read(tmp_path, STV, text, written=["Di Doe"])[0].answer == ("di doe",)
    with pytest.raises(BallotFileError, match="line 2: 'Di Doe' is none of the options"):
        read(tmp_path, STV, text)


def test_an_impossible_ballot_is_refused_with_its_line(tmp_path):
    with pytest.raises(BallotFileError, match="line 3: more options are marked than allowed"):
        read(tmp_path, MOTION, "count,first,second\n1,Yes,\n1,Yes,No\n")


@pytest.mark.parametrize(
    ("question", "cells", "answer"),
    [
        (Question("?", "approval", NAMES, 2), "x,x,", (0, 1)),
        (Question("?", "plurality", NAMES, 1), ",x,", (1,)),
        (Question("?", "irv", NAMES, 3), "2,1,", (1, 0)),
        (Question("?", "schulze", NAMES, 3), "2,1,1", (2, 1, 1)),
        (Question("?", "score", NAMES, 3), "7,0,", (7, 0, -1)),
        (Question("?", "majority_judgement", NAMES, 3, grades=["Good", "Poor"]), "Poor,Good,Good", (1, 0, 0)),
    ],
)
def test_a_grid_takes_spoilt_and_blank_in_place_of_an_answer(tmp_path, question, cells, answer):
    lines = read(tmp_path, question, f"count,Ada,Bo,Cy\n2,{cells}\n1,spoilt,,\n3,,Blank,\n")
    assert [(line.answer, line.ballots) for line in lines] == [(answer, 2), (None, 1), ((), 3)]
    assert read(tmp_path, question, "count,Ada,Bo,Cy\n1,spoilt,spoilt,spoilt\n")[0].answer is None
    with pytest.raises(BallotFileError, match="line 2: a ballot that is spoilt has no other marks"):
        read(tmp_path, question, "count,Ada,Bo,Cy\n1,spoilt,1,\n")


@pytest.mark.parametrize(
    ("written", "on_roll"),
    [
        (("12.5%", "75%"), ("12.5", "75")),
        (("1,250.75", "3"), ("1250.75", "3")),
        (("1.250,75 €", "3 €"), ("1250.75", "3")),
        (("1,250", "3"), ("1250", "3")),
        (("1,250", "3"), ("1.25", "3")),
        (("125/1000", "750/1000"), ("125", "750")),
        (("1/3", "1/6"), ("4", "2")),
    ],
)
def test_a_weight_is_read_as_the_list_of_members_had_it(tmp_path, written, on_roll):
    weights = list(map(Decimal, on_roll))
    text = "count;weight;answer\n2;{};Yes\n1;{};No\n".format(*written)
    assert [line.owner.weight for line in read(tmp_path, MOTION, text, weights=set(weights))] == weights


def test_a_stray_word_in_a_grid_is_refused_on_its_own_line(tmp_path):
    with pytest.raises(BallotFileError, match="line 3: 'spoiled' is no mark"):
        read(tmp_path, Question("?", "approval", NAMES, 2), "count,Ada,Bo,Cy\n2,x,x,\n1,spoiled,,\n")


def test_numbered_ballots_are_read_and_advice_names_no_missing_option(tmp_path):
    lines = read(tmp_path, Question("?", "irv", NAMES, 3), "Ballot,1st,2nd\n1,Ada,Bo\n2,Bo,\n")
    assert [(line.answer, line.ballots) for line in lines] == [((0, 1), 1), ((1,), 1)]
    for text in ("Slip,Erste\n1,Ada\n", "count,Ada,Bo,Ward\n1,1,2,North\n"):
        with pytest.raises(BallotFileError, match="keep only count") as refused:
            read(tmp_path, STV, text)
        assert "--" not in str(refused.value)


LISTS = [{"name": "Harbour", "candidates": ["Bo", "Ada"]}, {"name": "Meadow", "candidates": ["Cy"]}]
BY_LISTS = {"lists": LISTS, "formula": "dhondt", "exhausted": "vacant"}
CUMULATIVE = Question("?", "cumulative", NAMES, 4, {"per_candidate": 3})
CLOSED_LIST = Question("?", "closed_list", NAMES, 1, BY_LISTS)
OPEN_LIST = Question("?", "open_list", NAMES, 1, BY_LISTS | {"list_votes": True})


@pytest.mark.parametrize(
    ("question", "text", "expected"),
    [
        (CUMULATIVE, "count,Cy,Ada,Bo\n2,1,3,\n1,0,0,0\n1,2,,1\n", [((0, 0, 0, 2), 2), ((), 1), ((1, 2, 2), 1)]),
        (CUMULATIVE, "count,Cy,Ada,spoilt\n2,X,2,\n1,,,x\n", [((0, 0, 2), 2), (None, 1)]),
        (CUMULATIVE, "count,Cy,Ada,Bo\n2,x,x,\n", [((0, 2), 2)]),
        (CUMULATIVE, "count,first,second,third\n2,Cy,Ada,Cy\n1,Bo,,\n", [((0, 2, 2), 2), ((1,), 1)]),
        (CUMULATIVE, "count,answer\n2,Cy;Ada;Cy\n1,blank\n", [((0, 2, 2), 2), ((), 1)]),
        (CUMULATIVE, '3 1\n2 1 3 1 0\n0\n"Cy"\n"Bo"\n"Ada"\n"Title"\n', [((0, 2, 2), 2)]),
        (CLOSED_LIST, "count,answer\n3,Meadow\n1,harbour\n1,spoilt\n", [((4,), 3), ((3,), 1), (None, 1)]),
        (CLOSED_LIST, "count,Meadow,Harbour\n3,x,\n", [((4,), 3)]),
        (OPEN_LIST, "count,answer\n3,Meadow\n1,Bo\n", [((4,), 3), ((1,), 1)]),
    ],
)
def test_lists_and_repeated_marks_are_read(tmp_path, question, text, expected):
    assert [(line.answer, line.ballots) for line in read(tmp_path, question, text)] == expected


@pytest.mark.parametrize(
    ("question", "text", "reason"),
    [
        (CUMULATIVE, "count,Ada,Bo\n1,4,\n", "line 2: a candidate has more votes than allowed"),
        (CUMULATIVE, "count,Ada,Bo\n1,3,2\n", "line 2: more votes are given than allowed"),
        (CUMULATIVE, "count,Ada,Bo\n1,xx,\n", "line 2: 'xx' is no mark: write the number of votes"),
        (CUMULATIVE, "count,Ada,Bo\n1,2,1st\n", "line 2: '1st' is not a number"),
        (CLOSED_LIST, "count,answer\n1,Ada\n", "line 2: 'Ada' is none of the options Harbour, Meadow"),
    ],
)
def test_votes_that_the_ballot_does_not_allow_are_refused(tmp_path, question, text, reason):
    with pytest.raises(BallotFileError, match=reason):
        read(tmp_path, question, text)
