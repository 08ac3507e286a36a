"""A result has one outcome, which says truly what decided."""

import json

import msgspec
import pytest

from ballot.voting.counting.outcome import WrittenName, outcome_of
from ballot.voting.definitions.question import Question
from tests.support import node
from tests.support.counts import letters, papers, question, ranks, tallied
from tests.support.statements import text_of
from tests.support.vectors.counts import counts

TREASURER = Question("Treasurer?", "plurality", ["Mira", "Joon"], 1, write_ins=1)


def told(asked, ballots):
    result = tallied(asked, ballots)
    return outcome_of(asked, result), text_of(asked, result)


def test_a_tie_that_an_earlier_round_broke_is_no_lot():
    asked = Question("Chair?", "irv", ["Mira", "Joon", "Petra"], 3)
    outcome, said = told(asked, papers("3 M 2 J 1 PJ", "MJP", letters))
    assert not outcome.by_lot and " lot" not in said
    assert said.startswith("Mira is elected. Mira and Joon were tied. Joon had fewer votes in an earlier round")


@pytest.mark.parametrize("method", ["plurality", "approval", "irv", "stv", "schulze", "majority_judgement", "score"])
def test_a_lot_that_decides_is_in_the_headline(method):
    asked = question(method, 2)
    is_list = method in ("plurality", "approval", "irv", "stv")
    outcome, said = told(asked, [((0,), 1), ((1,), 1)] if is_list else [((1, 2), 1), ((2, 1), 1)])
    assert outcome.by_lot and "wins by lot" in said


def test_a_lot_among_losers_is_named_but_elects_nobody():
    outcome, said = told(question("irv", 4), papers("4 A 3 B 1 CA 1 DA", "ABCD", letters))
    assert not outcome.by_lot and "wins in round 2 with 5 votes" in said and "By lot option 3 leaves" in said


def test_blanks_are_votes_and_no_part_of_the_whole():
    outcome, said = told(question("plurality", 2), [((), 12), ((0,), 2), ((1,), 1)])
    assert [line.percent for line in outcome.deciding.standing] == [66.7, 33.3]
    assert said.endswith("3 votes counted. 12 votes were blank.")


@pytest.mark.parametrize("method", ["plurality", "irv", "stv"])
def test_a_written_name_with_the_most_votes_is_in_the_headline(method):
    outcome, said = told(msgspec.structs.replace(TREASURER, method=method), [(["olu ade"], 3), ([0], 1)])
    assert (outcome.winners, outcome.passed_over) == ([0], [WrittenName("olu ade", 3, most=True)])
    assert "“olu ade” has the most votes (3), but was only written in and cannot be elected" in said


def test_written_names_are_passed_over_only_if_they_could_have_won():
    assert told(TREASURER, [(["a"], 2), (["b"], 2), ([0], 3)])[0].passed_over == []
    assert told(TREASURER, [(["a"], 3), ([0], 3)])[0].passed_over == [WrittenName("a", 3, most=False)]
    outcome, said = told(TREASURER, [(["a"], 1)])
    assert (outcome.verdict, outcome.open_seats) == ("nobody", 1) and "“a” has the most votes" in said


def test_a_seat_without_anybody_is_said():
    assert "1 seat stays open." in told(question("approval", 3, seats=2), [((0,), 2)])[1]


def test_only_votes_are_called_votes():
    beaten = told(question("schulze", 3), papers("2 ABC", "ABC", ranks))[0].deciding
    points = told(question("score", 2, max_score=5), [((5, 1), 2)])[0].deciding
    assert (beaten.unit, beaten.whole, points.unit, points.whole) == ("options_beaten", 2, "points", 10)


def test_a_browser_finds_the_same_outcomes(tmp_path):
    cases = counts(of_each=60, seed=2)["cases"]
    (tmp_path / "cases.json").write_text(json.dumps(cases))
    theirs = node.evaluate(f"""
        import {{ readFileSync }} from "node:fs";
        import {{ outcomeOf }} from "./web/lib/counting/outcome.mjs";
        for (const one of JSON.parse(readFileSync({json.dumps(str(tmp_path / "cases.json"))})))
          console.log(JSON.stringify(outcomeOf(one.question, one.result)));""")
    ours = [outcome_of(msgspec.convert(one["question"], Question), one["result"]) for one in cases]
    assert theirs == msgspec.to_builtins(ours)
