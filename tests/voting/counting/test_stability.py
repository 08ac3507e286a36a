"""`could_change` never says no where some marking of the further ballots changes the outcome."""

import json
from itertools import combinations, combinations_with_replacement, permutations, product
from random import Random

import msgspec
import pytest

from ballot.voting.counting import METHODS, Tally
from ballot.voting.counting.conditions import Electorate
from ballot.voting.counting.cumulative import per_candidate
from ballot.voting.counting.method import Form
from ballot.voting.counting.stability import could_change
from ballot.voting.definitions.definition import DefinitionError, Question, check_questions
from tests.support import node
from tests.support.counts import ELECTING

ROLL = Electorate(40, 40)
RULES = {
    "seats": [2],
    "needs": [">1/2", ">=2/3", ">=1/3"],
    "of": ["took_part", "roll"],
    "quorum": [12, "1/2"],
    "ties": ["open"],
    "none_of_these": [2],
    "batch_elimination": [True],
    "drop_in_round_1": [1],
    "max_score": [2],
    "per_candidate": [2],
}


def question_of(method, random):
    while True:
        rules = {name: random.choice(values) for name, values in RULES.items() if random.random() < 0.25}
        grades = ["good", "fair", "poor"] if METHODS[method].form is Form.GRADES else []
        question = Question("?", method, ["A", "B", "C"], 1 if method in ("plurality", "motion") else 3, rules, grades)
        try:
            check_questions([question])
        except DefinitionError:
            continue
        return question


def answers_to(question):
    method = METHODS[question.method]
    if method.form is Form.LIST:
        ordered = {"approval": combinations, "cumulative": combinations_with_replacement}.get(
            question.method, permutations
        )
        answers = [answer for size in range(question.max_choices + 1) for answer in ordered(range(3), size)]
        return [answer for answer in answers if all(answer.count(mark) <= per_candidate(question) for mark in answer)]
    numbers = method.numbers(question)
    return [(), *product({numbers[0], numbers[len(numbers) // 2], numbers[-1]}, repeat=3)]


def counted(question, ballots, seed=0):
    tally = Tally([question])
    for answer in ballots:
        tally.add([answer])
    return tally.results(bytes([seed]) * 32, ROLL)[0]


def outcome(result):
    return result.get("verdict"), set(result["winners"])


def cases(method, count):
    """A few kinds of ballots, one of them common, so that close and clear results both occur."""
    random = Random(method)
    for _ in range(count):
        question = question_of(method, random)
        answers = answers_to(question)
        online = random.choices(random.choices(answers, k=4), [6, 3, 2, 1], k=random.randrange(25))
        paper = random.choices(answers, k=random.randint(1, 3))
        yield question, online, counted(question, online), counted(question, online + paper), len(paper)


@pytest.mark.parametrize("method", [*ELECTING, "motion"])
def test_no_means_that_no_other_ballots_change_the_outcome(method):
    random, proven = Random(1), 0
    for question, online, without, final, extra in cases(method, 60):
        if could_change(question, without, final, extra):
            continue
        proven += final.get("verdict") != "no_quorum"
        answers = answers_to(question)
        others = [[answer] * extra for answer in answers] + [
            random.choices(answers, k=size) for size in range(extra + 1)
        ]
        for seed, paper in enumerate(others):
            assert outcome(counted(question, online + paper, seed)) == outcome(final), (question, online, paper)
    assert proven >= 5


def test_the_second_verifier_says_the_same(tmp_path):
    asked = [case for method in [*ELECTING, "motion"] for case in cases(method, 40)]
    fields = [[msgspec.to_builtins(question) | {"other": None}, *rest] for question, _, *rest in asked]
    (tmp_path / "cases.json").write_text(json.dumps(fields))
    [answers] = node.evaluate(f"""
        import {{ readFileSync }} from "node:fs";
        import {{ couldChange }} from "./web/lib/counting/stability.mjs";
        const cases = JSON.parse(readFileSync({json.dumps(str(tmp_path / "cases.json"))}));
        console.log(JSON.stringify(cases.map((one) => couldChange(...one))));""")
    assert answers == [could_change(question, *rest) for question, _, *rest in asked]
