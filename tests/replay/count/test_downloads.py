"""Downloaded ballots and rules give the official winners again."""

import json
from collections import Counter
from random import Random

import msgspec
import pytest
from click.testing import CliRunner

from ballot.replay.count.cli import count_command
from ballot.replay.count.paper_file import read_paper_file
from ballot.reports.ballot_files import as_blt, as_csv, fits_blt, lot_can_matter
from ballot.voting.count_file import CountSource, encode_count_file
from ballot.voting.counting import METHODS, Tally, lot
from ballot.voting.counting.conditions import CONDITIONS, electorates
from ballot.voting.counting.method import Form
from ballot.voting.counting.seat_rules import SEAT_RULES
from ballot.voting.counting.traits import traits_of
from ballot.voting.definitions.definition import Question, check_questions
from ballot.voting.franchise import Franchise
from ballot.voting.seating.contest import Contest
from ballot.voting.seating.decision import decide_election
from tests.support.party_lists import random_marks

NAMES = ["Zoe", "@ada", "Bo [Acme]", "Émile, the younger", "None of these"]
HEAPED_OR_LIST = ("votes", "list")
SEED = bytes(range(32))
HOUSES = [{"needs": ">1/3", "group": "A", "of": "roll"}, {"needs": 1, "group": "B", "by": "heads"}]
LIMITS = [{"name": "Staff", "candidates": NAMES[:3], "at_most": 1}]
LISTS = [{"name": "Harbour", "candidates": NAMES[2::-1]}, {"name": "Meadow", "candidates": NAMES[3:]}]
BY_LISTS = {"lists": LISTS, "formula": "dhondt", "exhausted": "vacant"}
RULES = [
    *((method, BY_LISTS if traits_of(method).has_lists else {}) for method in METHODS),
    ("cumulative", {"seats": 2, "per_candidate": 2}),
    ("closed_list", BY_LISTS | {"seats": 4, "threshold": ">1/4", "exhausted": "pass_on", "larger_first": True}),
    ("open_list", BY_LISTS | {"seats": 3, "formula": "largest_remainder", "list_votes": True, "ties": "decide"}),
    ("motion", {"needs": ">=2/5", "of": "took_part", "min_yes": 2}),
    ("motion", {"min_yes": "1/4", "ties": "decide"}),
    ("motion", {"count_by": "both"}),
    ("motion", {"count_by": "heads", "quorum": "2/3", "quorum_of": "members"}),
    ("motion", {"conditions": [{"needs": ">1/2"}, {"needs": ">1/4", "of": "roll"}]}),
    ("motion", {"conditions": [{"needs": ">=1/2"}, {"needs": ">1/4", "of": "roll"}], "half_suffices": True}),
    ("motion", {"conditions": HOUSES}),
    ("plurality", {"conditions": HOUSES}),
    ("plurality", {"needs": ">1/2", "ties": "decide", "further_rounds": [{"best": 2}]}),
    ("plurality", {"abstention_ceiling": ">=1/5", "abstentions_of": "roll", "quorum": 3, "quorum_by": "weight"}),
    ("approval", {"seats": 2, "limits": LIMITS, "terms": ["long", "short"], "needs": ">1/3"}),
    ("irv", {"max_skipped_ranks": 1, "overvote_skips": True, "repeat_exhausts": True}),
    ("irv", {"batch_elimination": True, "drop_in_round_1": 3, "needs": ">1/2"}),
    ("irv", {"none_of_these": 4, "none_of_these_eliminated": True, "ties": "open"}),
    ("stv", {"seats": 2, "limits": LIMITS, "replacement": "next", "quota_required": True}),
    ("stv", {"seats": 3, "limits": [{"name": "Young", "candidates": NAMES[:2], "at_least": 2, "unfilled": "release"}]}),
    ("meek", {"seats": 2, "limits": LIMITS, "none_of_these": 4}),
    ("schulze", {"unranked": "no_opinion", "default_option": NAMES[4], "option_quorum": 2, "ratios": {"@ada": 2}}),
    ("score", {"max_score": 3, "seats": 2, "reserves": 1, "things": True}),
    ("approval", {"seats": 2, "seat_names": ["Representative", "Deputy"]}),
    ("borda", {"points": [5, 2, 1]}),
]


def question_with(method, rules, write_ins=0):
    if method == "motion":
        return Question("Agreed?", method, ["Yes", "No", "Abstain"], 1, rules)
    grades = ["Good", "Fair", "Poor"] if method == "majority_judgement" else []
    write_ins *= (
        METHODS[method].form is Form.LIST and method != "borda" and traits_of(method).marking not in HEAPED_OR_LIST
    )
    most = (
        1 if "list_votes" in rules else {"plurality": 1, "borda": 3, "closed_list": 1, "cumulative": 7}.get(method, 5)
    )
    return Question("Who?", method, NAMES, most, rules, grades, write_ins, ["Di"] * write_ins)


def random_answer(chance, question):
    method, options = METHODS[question.method], range(len(question.options))
    if chance.random() < 0.1:
        return []
    if method.form is not Form.LIST:
        return chance.choices([-1, *method.numbers(question)], k=len(options))
    if traits_of(question.method).marking in HEAPED_OR_LIST:
        return list(random_marks(chance, question))
    length = chance.randint(1, question.max_choices)
    marks = chance.choices([-2, -1, *options], k=length) if question.method == "irv" else chance.sample(options, length)
    return [chance.choice(["di", "ed", "flo"]), *marks[1:]] if question.write_ins and chance.random() < 0.4 else marks


class Counted:
    """One question as a node counts it and hands it out. Two more members stayed away."""

    def __init__(self, question, voters, withdrawn=frozenset(), number=0, decimals=0):
        check_questions([question])
        tally = Tally([question] * (number + 1), decimals)
        for answer, weight, group in voters:
            tally.add([answer] * (number + 1), weight, group)
        roll = electorates(Counter([Franchise(*voter[1:]) for voter in voters] + [Franchise(1, "B")] * 2), 0)
        result, ballots = tally.results(SEED, roll, withdrawn={number: withdrawn})[number], tally.ballots()[number]
        contest = Contest(question, result, lot.draw(SEED, number, len(question.candidates)), ballots)
        [self.decision] = msgspec.to_builtins(decide_election([contest]))
        self.json = encode_count_file(0, [contest], [], lambda _: CountSource(question, tally.ballots_of(number), roll))
        stated = question, ballots, decimals, withdrawn, number if lot_can_matter(question, result) else None
        self.files = {"csv": as_csv(*stated)} | ({"blt": as_blt(*stated)} if fits_blt(question) else {})


@pytest.fixture
def count(tmp_path):
    """The command's decision, or its refusal."""

    def run(form, content, *options, rules=None):
        (path := tmp_path / f"ballots.{form}").write_bytes(content)
        (tmp_path / "rules.json").write_text(json.dumps(rules))
        arguments = [str(path), "--json", *options, *([f"--rules={tmp_path / 'rules.json'}"] if rules else [])]
        done = CliRunner().invoke(count_command, arguments, catch_exceptions=False)
        return done.output if done.exit_code else json.loads(done.stdout)["decision"]

    return run


def winners(decision):
    assert isinstance(decision, dict), decision
    return decision["verdict"] == "carried" or {seat["name"]: seat["term"] for seat in decision["seats"]}


def test_every_rule_is_tried():
    of_methods = {rule for name, method in METHODS.items() for rule in method.rules(question_with(name, {}))}
    assert {rule for _, rules in RULES for rule in rules} == {*CONDITIONS, *SEAT_RULES, *of_methods}


@pytest.mark.parametrize(("method", "rules"), RULES, ids=lambda part: part if isinstance(part, str) else "-".join(part))
def test_every_download_gives_the_official_winners(method, rules, count):
    for seed in range(12):
        chance = Random(seed)
        question = question_with(method, rules, chance.randint(0, 1))
        voters = [(random_answer(chance, question), 1, chance.choice("AB")) for _ in range(chance.randint(1, 9))]
        withdrawn, number = set(chance.sample(range(3), method != "motion" and seed % 2)), chance.randint(0, 3)
        weighted = [(answer, chance.randint(1, 30), group) for answer, _, group in voters]
        official = Counted(question, weighted, withdrawn, number, decimals=1)
        unlisted = {"recounts": []} if question.write_ins else {}  # No download has the written names.
        assert count("json", official.json) | unlisted == official.decision | unlisted, seed

        official = Counted(question, voters, withdrawn, number)
        options = [f"--method={method}", f"--lot={SEED.hex()}", f"--roll={len(voters) + 2}"]
        options += [f"--max-choices={question.max_choices}", *(f"--grade={grade}" for grade in question.grades)]
        for form, content in official.files.items():
            again = count(form, content, *options, rules=rules)
            if rules.get("conditions") is HOUSES or traits_of(method).has_lists:
                assert "count the election's JSON download" in again
            else:
                assert winners(again) == winners(official.decision), (seed, form)


def test_somebody_who_withdrew_has_no_votes_in_the_table(count):
    voters = [([0, 2], 11, ""), ([1], 6, ""), ([2], 3, "")]
    files = Counted(Question("Chair", "irv", ["Ada", "Bo", "Cy"], 3), voters, {0}).files
    assert files["csv"].decode().splitlines()[1:] == ["14,Cy,,", "6,Bo,,", "0,Ada (withdrawn),,", "0,Bo,,", "0,Cy,,"]
    assert [list(winners(count(*file, "--method=irv"))) for file in files.items()] == [["Cy"]] * 2


@pytest.mark.parametrize(
    "table",
    [
        "count,vote 1,vote 2,vote 3\n2,Cy,Ada,Cy\n3,Bo,,\n1,,Ada,Ada\n",
        "count,votes\n2,Cy;Ada;Cy\n3,Bo\n1,Ada;Ada\n",
        "count,Ada,Bo,Cy\n2,1,0,2\n3,,x,\n1,2,,\n",
    ],
    ids=["columns", "one cell", "grid"],
)
def test_cumulative_votes_are_read_from_repeated_names_or_from_numbers(table, count):
    assert winners(count("csv", table.encode(), "--method=cumulative", "--seats=2")).keys() == {"Ada", "Cy"}
    assert "line 2: more votes are given" in count("csv", table.encode(), "--method=cumulative", "--max-choices=2")


def test_lists_are_printed_with_their_votes_seats_holders_and_reserves(tmp_path, count):
    official = Counted(question_with("closed_list", BY_LISTS | {"seats": 3}), [([5], 7, ""), ([6], 3, "")])
    assert list(official.files) == ["csv"]
    (path := tmp_path / "lists.json").write_bytes(official.json)
    printed = CliRunner().invoke(count_command, [str(path), "--without=@ada"], catch_exceptions=False).output
    assert "Harbour 7 70% 2" in " ".join(printed.replace("│", " ").split())
    assert "Elected from “Harbour”: Bo [Acme] and Zoe." in printed and "Reserves, in order: None of these." in printed
    assert "margin" not in printed
    assert "Harbour" in count("json", official.json, "--without=Harbour")


def test_other_names_together_do_not_win(count):
    voters = [([0], 5, ""), ([1], 4, ""), (["cy roy"], 3, ""), (["di park"], 3, "")]
    files = Counted(Question("Chair", "plurality", ["Ada", "Bo"], 1, write_ins=1), voters).files
    assert [list(winners(count(*file, "--method=plurality"))) for file in files.items()] == [["Ada"]] * 2


def test_each_question_draws_its_own_lot(count):
    question, options = (
        Question("Seat", "plurality", ["Cy", "Ada", "Bo"], 1),
        ["--method=plurality", f"--lot={SEED.hex()}"],
    )
    counts = [Counted(question, [([at], 2, "") for at in range(3)], number=number) for number in range(8)]
    assert len({str(official.decision["seats"]) for official in counts}) > 1
    for number, official in enumerate(counts, 1):
        again = [count(*file, *options) for file in official.files.items()]
        again.append(count("blt", counts[0].files["blt"], *options, f"--question={number}"))
        assert again == [official.decision] * 3


@pytest.mark.parametrize(
    "text",
    [b"Ada,Bo\n2.0,1.0\n", b"Ada,Bo,\n1,2,\n2,1,\n2,1,\n", b"Ada,Bo,\n1,2\n2,1\n2,1\n", b"Ada,Bo\n1,2,\n2,1,\n2,1,\n"],
)
def test_a_trailing_comma_or_decimal_zero_changes_nothing_in_a_grid(text, count):
    assert list(winners(count("csv", text, "--method=irv"))) == ["Bo"]


@pytest.mark.parametrize(
    ("text", "refusal"),
    [
        (b"Ada,Bo,Remarks\n1,2,late\n2,1,\n", "line 2: 'late' under 'Remarks' is not a rank"),
        (b"count,choice 1\n3,Bo\n2,Cy\n2,Cy.\n", "line 4: 'Cy.' looks like 'Cy' on line 3"),
    ],
)
def test_what_may_be_no_candidate_is_named(text, refusal, count):
    assert refusal in count("csv", text, "--method=irv")


def test_a_paper_file_with_weights_and_no_rows_has_no_ballots(tmp_path):
    (path := tmp_path / "paper.csv").write_text("weight,count,answer\n")
    assert read_paper_file(path, question_with("motion", {}), weights={1, 2}) == []


@pytest.mark.parametrize(
    ("old", "new", "refusal"),
    [
        (b'"version":1', b'"version":2', "not a download of ballots and rules"),
        (b'"contest":0', b'"contest":1', "contest 1 is not in the file"),
        (b'"contest":0', b'"contest":0,"steps":[{}]', "a step is one ruling"),
        (b'"lot":[', b'"lot":[0,', "the lot must list"),
        (b"[[1],3]", b"[[7],3]", "an option is marked that does not exist"),
        (b"[[1],3]", b"[[1],3],[[1],3]", "listed twice"),
        (b'"rules":{}', b'"rules":{"count_by":"both"}', "not listed by the groups, heads and weights"),
    ],
)
def test_a_damaged_download_is_refused_with_its_cause(old, new, refusal, count):
    assert refusal in count("json", Counted(question_with("motion", {}), [([1], 3, "")]).json.replace(old, new))
