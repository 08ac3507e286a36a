"""Elections as statutes have them: quorum, majority, ties and "none of these"."""

import json

import msgspec
import pytest
from hypothesis import given
from hypothesis import strategies as st

from ballot.voting.counting import Tally
from ballot.voting.counting.conditions import Electorate
from ballot.voting.counting.method import seats_of
from ballot.voting.counting.outcome import outcome_of
from ballot.voting.definitions.definition import check_questions
from ballot.voting.definitions.question import DefinitionError, Question
from tests.support import auditing, node
from tests.support.counts import ELECTING, decided, elections, question, tallied
from tests.support.statements import headline_of, text_of

NONE = 3
"""The option D."""


@pytest.mark.parametrize(
    ("method", "rules", "papers", "verdict", "winners"),
    [
        ("plurality", {"quorum": 10}, "6 A 3 B", "no_quorum", ""),
        ("plurality", {"quorum": "1/2"}, "6 A 3 B 1 -", "elected", "A"),
        ("stv", {"quorum": ">1/2", "seats": 2}, "6 A 4 B", "no_quorum", ""),
        ("plurality", {"needs": ">1/2"}, "5 A 3 B 2 C", "no_majority", ""),
        ("plurality", {"needs": ">=1/2"}, "5 A 3 B 2 C", "elected", "A"),
        ("plurality", {"needs": ">1/2"}, "5 A 4 B 1 -", "elected", "A"),
        ("plurality", {"needs": ">1/2", "of": "took_part"}, "5 A 4 B 1 -", "no_majority", ""),
        ("plurality", {"needs": ">1/2", "of": "roll"}, "10 A", "no_majority", ""),
        ("approval", {"needs": ">1/2", "seats": 2}, "5 AB 2 AC 3 C", "no_majority", "A"),
        ("irv", {"needs": ">1/2"}, "4 A 3 B 2 C", "no_majority", ""),
        ("irv", {"needs": ">=2/3"}, "5 A 3 B 1 CA", "elected", "A"),
        ("irv", {"needs": ">1/2"}, "5 AB 5 BA", "no_majority", ""),
        ("plurality", {"ties": "open"}, "5 A 5 B 1 C", "tied", ""),
        ("approval", {"ties": "open", "seats": 2}, "5 A 3 B 3 C", "tied", "A"),
        ("approval", {"ties": "open", "seats": 2}, "5 A 5 B 3 C", "elected", "AB"),
        ("irv", {"ties": "open"}, "1 AB 1 BC 1 CA", "tied", ""),
        ("irv", {"ties": "open"}, "4 A 3 B 1 CA 1 DA", "elected", "A"),
        ("stv", {"ties": "open", "seats": 3}, "8 A 7 B 6 C 6 D", "tied", "AB"),
        ("meek", {"ties": "open", "seats": 2}, "8 A 3 B 3 C", "tied", "A"),
        ("plurality", {"none_of_these": NONE}, "4 A 5 D", "none_of_these", ""),
        ("plurality", {"none_of_these": NONE}, "5 A 5 D", "none_of_these", ""),
        ("plurality", {"none_of_these": NONE, "needs": ">1/2"}, "3 A 3 B 4 D", "no_majority", ""),
        ("approval", {"none_of_these": NONE, "seats": 3}, "6 A 5 D 4 B 3 C", "none_of_these", "A"),
        ("irv", {"none_of_these": NONE}, "4 A 3 BD 2 D", "none_of_these", ""),
        ("stv", {"none_of_these": NONE, "seats": 2}, "9 A 4 B 3 C", "elected", "AB"),
        ("stv", {"none_of_these": NONE, "seats": 3}, "6 D 5 A 5 B 1 C", "none_of_these", "AB"),
        ("stv", {"none_of_these": NONE, "seats": 3}, "18 D 1 A 1 B", "none_of_these", ""),
        ("meek", {"none_of_these": NONE, "seats": 2}, "9 A 4 B 3 C", "elected", "AB"),
        ("meek", {"none_of_these": NONE, "seats": 3}, "18 D 1 A 1 B", "none_of_these", ""),
    ],
)
def test_the_verdict_of_an_election(method, rules, papers, verdict, winners):
    result = decided(question(method, 4, **rules), papers, roll=20)
    assert (result["verdict"], "".join(sorted("ABCD"[one] for one in result["winners"]))) == (verdict, winners)


def test_more_than_half_of_all_shares_and_half_of_the_owners():
    tally = Tally([question("plurality", 2, needs=">1/2", of="roll", quorum="1/2")])
    tally.add([[0]], 501)
    assert tally.results(bytes(32), Electorate(4, 1000))[0]["verdict"] == "no_quorum"
    tally.add([[]], 1)
    assert tally.results(bytes(32), Electorate(4, 1000))[0]["verdict"] == "elected"
    assert tally.results(bytes(32), Electorate(4, 1002))[0]["verdict"] == "no_majority"


def test_a_runoff_ends_as_soon_as_the_winner_has_the_majority():
    assert len(decided(question("irv", 4, needs=">1/2"), "6 A 2 B 1 C")["rounds"]) == 1


def test_the_words_say_why_a_seat_stays_open():
    asked = question("approval", 3, ties="open", seats=2, quorum=5)
    result = decided(asked, "5 A 3 B 3 C")
    assert headline_of(asked, result).endswith("is elected. 1 seat stays open. There was a tie.")
    assert "Quorum reached: 11 voted (needed: 5). Tied: option 1 and option 2." in text_of(asked, result)


@pytest.mark.parametrize("method", ELECTING)
@given(data=st.data())
def test_with_open_ties_no_lot_fills_a_seat_and_none_of_these_never_leaves(method, data):
    asked, ballots = data.draw(elections(method))
    none = {"none_of_these": 0} if seats_of(asked) < len(asked.options) else {}
    asked = msgspec.structs.replace(asked, rules=asked.rules | none | {"ties": "open"})
    result = tallied(asked, ballots)
    assert not any(tie.decisive and tie.broken_by == "lot" for tie in outcome_of(asked, result).ties)
    assert sorted(one for entry in result["rounds"] for one in entry["elected"]) == sorted(result["winners"])
    if none:
        assert 0 not in result["winners"] and all(0 not in entry["eliminated"] for entry in result["rounds"])


def test_a_file_is_counted_by_these_rules(tmp_path):
    (tmp_path / "chair.csv").write_text("count,choice\n4,Ada\n1,Bo\n6,Nobody\n")
    rules = [f"--rule={rule}" for rule in ("needs=>1/2", "ties=open", "none_of_these=Nobody", "quorum=1/2")]
    said = auditing.run("count", tmp_path / "chair.csv", "--method", "plurality", *rules, "--roll", 20).output
    assert "Nobody is elected. No eligible candidate did better than “Nobody”." in said
    assert "needed to be elected: 6 of 11" in said and "Quorum reached: 11 voted (needed: 10)." in said


WRONG = [
    *(
        Question("?", method, ["A", "B"], 2, {"needs": ">1/2"})
        for method in ("stv", "meek", "schulze", "score", "star")
    ),
    *(Question("?", "motion", ["A", "B"], 1, rules) for rules in ({"ties": "lot"}, {"none_of_these": 1})),
    *(
        Question("?", "irv", ["A", "B"], 2, rules)
        for rules in (
            *({"needs": "1/2"}, {"of": "roll"}, {"needs": ">1/2", "of": "yes_no"}, {"quorum": 0}, {"ties": "chair"}),
            *({"none_of_these": number} for number in (2, -1, True, "1")),
            {"none_of_these": 1, "drop_in_round_1": 1},
        )
    ),
    Question("?", "stv", ["A", "B"], 2, {"none_of_these": 1, "seats": 2}),
]


def test_both_implementations_refuse_rules_that_make_no_sense():
    for asked in WRONG:
        with pytest.raises(DefinitionError):
            check_questions([asked])
    taken = node.evaluate(f"""
        import {{ DefinitionError, readQuestion }} from "./web/lib/definitions/definition.mjs";
        for (const question of {json.dumps(msgspec.to_builtins(WRONG))}) {{
          try {{ console.log(Boolean(readQuestion(question))); }}
          catch (error) {{ console.log(error instanceof DefinitionError ? "false" : "null"); }}
        }}""")
    assert taken == [False] * len(WRONG)
