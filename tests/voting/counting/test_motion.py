"""Motions: verdicts as statutes have them."""

import csv
import json
from pathlib import Path

import msgspec
import pytest

from ballot.voting.counting import NO_SEED, Tally
from ballot.voting.counting.method import Electorate
from ballot.voting.counting.outcome import outcome_of
from ballot.voting.definitions.definition import check_questions
from ballot.voting.definitions.looks import check_looks
from ballot.voting.definitions.question import DefinitionError, Question
from tests.support import auditing, node

CASES = list(csv.DictReader((Path(__file__).parents[2] / "data" / "motions.csv").read_text().splitlines()))
YES, NO, ABSTAIN, BLANK = [0], [1], [2], []


def motion(**rules):
    return Question("Change the statutes?", "motion", ["Yes", "No", "Abstain"], 1, rules)


def decided(asked, ballots, roll=None):
    tally = Tally([asked])
    for answer, weight in ballots:
        tally.add([answer], weight)
    return tally.results(NO_SEED, roll)[0]


def count_file(folder, text, *more):
    (folder / "motion.csv").write_text(text)
    return auditing.run("count", folder / "motion.csv", "--method", "motion", *more)


@pytest.mark.parametrize("case", CASES, ids=lambda case: case["why"])
def test_the_verdict_of_a_file(case, tmp_path):
    lines = [f"{case[choice]},{choice}" for choice in ("yes", "no", "abstain")]
    rules = [f"--rule={rule}={case[rule]}" for rule in ("needs", "of", "quorum") if case[rule]]
    done = count_file(tmp_path, "\n".join(["count,choice", *lines]), *rules, "--roll", case["roll"], "--json")
    counted = json.loads(done.output)
    assert counted["result"]["verdict"] == counted["outcome"]["verdict"] == case["verdict"]


def test_the_command_says_the_verdict_with_its_rule(tmp_path):
    rules = ("--rule", "needs=>=2/3", "--rule", "quorum=1/4")
    said = count_file(tmp_path, "count,choice\n10,No\n21,YES\n2,abstain\n", *rules, "--roll", 60).output
    assert "Carried." in said and "Quorum reached: 33 voted (needed: 15)." in said
    assert "67.7% voted in favour, leaving out abstentions. At least 2/3 was needed." in said and "elected" not in said


@pytest.mark.parametrize(
    ("line", "arguments", "reason"),
    [
        ("3,maybe", [], "line 2: 'maybe' is none of the options yes, no, abstain"),
        ("3,yes", ["--rule", "of=roll"], "say with --roll"),
        ("3,yes", ["--roll", 2], "3 votes, more than the roll of 2"),
        ("3,yes", ["--roll", 5, "--rule", "quorum=6"], "rule 'quorum' can never be met: 6 is more than the whole"),
    ],
)
def test_a_file_that_gives_no_verdict_is_refused(line, arguments, reason, tmp_path):
    done = count_file(tmp_path, f"count,choice\n{line}\n", *arguments)
    assert done.exit_code and reason in done.output


@pytest.mark.parametrize("text", ["count,no,yes\n21,x,\n10,,x", "count,no,abstain\n21,x,\n10,,x"])
def test_a_no_in_the_first_column_is_not_taken_for_a_yes(text, tmp_path):
    done = count_file(tmp_path, text)
    assert done.exit_code and "has the options yes, no, abstain, in this order" in done.output


def test_a_tie_fails_even_where_half_would_do():
    assert decided(motion(needs=">=1/2"), [(YES, 15), (NO, 15)])["verdict"] == "not_carried"


def test_a_quorum_counts_heads_or_weight_and_blanks_too():
    ballots, roll = [(YES, 600), (BLANK, 1)], Electorate(5, 1000)
    verdicts = {
        (by, quorum): decided(motion(of="roll", quorum=quorum, quorum_by=by), ballots, roll)["verdict"]
        for by, quorum in [("heads", "1/2"), ("heads", "2/5"), ("heads", ">2/5"), ("weight", "1/2")]
    }
    assert list(verdicts.values()) == ["no_quorum", "carried", "no_quorum", "carried"]


def test_no_verdict_is_guessed_without_the_roll():
    with pytest.raises(ValueError, match="depends on the roll"):
        decided(motion(quorum="1/4"), [(YES, 1)])


@pytest.mark.parametrize(("of", "shares"), [("yes_no", [75, 25, None]), ("took_part", [37.5, 12.5, 25])])
def test_shares_are_of_the_whole_that_the_rule_names(of, shares):
    outcome = outcome_of(motion(of=of), decided(motion(of=of), [(YES, 3), (NO, 1), (ABSTAIN, 2), (BLANK, 2)]))
    assert [line.percent for line in outcome.deciding.standing] == shares and outcome.winners == []


WRONG = [
    *(motion(needs=needs) for needs in (">4/3", ">1/1", "2/3", ">0/2", ">1/0", ">0.5", ">1/2\n", 1)),
    *(motion(quorum=quorum) for quorum in (0, -1, True, "5/4", "7", "")),
    *(motion(of="all"), motion(quorum_by=1), motion(seats=1)),
    *(msgspec.structs.replace(motion(), **change) for change in ({"options": ["Yes"]}, {"max_choices": 2})),
    *(msgspec.structs.replace(motion(), full_text=text) for text in ("a\tb", " a", "a" * 20_001)),
    Question("?", "approval", ["A", "B"], 2, {"seats": "1"}),
]


def test_both_implementations_refuse_impossible_rules():
    for asked in WRONG:
        with pytest.raises(DefinitionError):
            check_questions([asked])
    right = msgspec.structs.replace(motion(needs=">=1/1", quorum=">1/2"), full_text="One.\n\nTwo.")
    check_questions([right])
    taken = node.evaluate(f"""
        import {{ DefinitionError, readQuestion }} from "./web/lib/definitions/definition.mjs";
        for (const question of {json.dumps(msgspec.to_builtins([right, *WRONG]))}) {{
          try {{ console.log(Boolean(readQuestion(question))); }}
          catch (error) {{ console.log(error instanceof DefinitionError ? "false" : "null"); }}
        }}""")
    assert taken == [True] + [False] * len(WRONG)


def test_a_draft_that_begins_with_no_is_refused():
    with pytest.raises(DefinitionError, match="the first option of a motion counts as yes"):
        check_looks([Question("?", "motion", ["Nein", "Ja"], 1)])
