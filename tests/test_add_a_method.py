"""A counting method is known by its traits: it works under any name, and the contributors' guide adds one."""

import dataclasses
import re

import pytest
from msgspec.structs import replace

from ballot.reports.statements import statements_of
from ballot.voting.counting import METHODS
from ballot.voting.counting.traits import TRAITS
from ballot.voting.definitions.definition import DefinitionError, Question, check_questions
from ballot.voting.seating.decision import decide_election
from tests.support.decisions import contest
from tests.support.guide import ROOT, try_section
from tests.support.histories import random_history, random_list_history
from tests.support.source_tree import product_code
from tests.support.statements import record_of

TRIED = """
import msgspec
from ballot.reports.catalogue import catalogue
from ballot.reports.statements import statements_of
from ballot.reports.wording import lines_of
from ballot.voting.definitions.question import Question
from ballot.voting.seating.editions import CURRENT
from tests.support.decision_properties import compare_with_browser
from tests.support.decisions import contest
from tests.support.histories import History
from tests.support.statements import ported, record_of

rules = {"seats": 3, "limits": [{"name": "Acme", "candidates": ["Ada", "Bo"], "at_most": 1}]}
question = Question("Board", "limited", ["Ada", "Bo", "Cy", "Di"], 2, rules)
counted = contest(question, [((0, 1), 5), ((0, 2), 3), ((3,), 2)])
history = History(0, CURRENT, [counted], one_office=False)
[decision] = history.states[-1]
assert [seat.name for seat in decision.seats] == ["Ada", "Cy", "Di"]
compare_with_browser([history])

record = record_of(question, counted.result, decision=[decision])
statements = statements_of(record, 0)
verdict, *others = lines_of(catalogue("en"), statements)
assert "Ada, Cy" in verdict and "Di are elected" in verdict, verdict
assert any("Bo" in line and "Acme" in line for line in others), others
assert ported([record], ["en"])[0]["statements"] == msgspec.to_builtins(statements)
"""


@pytest.mark.slow
def test_the_guide_adds_a_method_with_its_decision_and_sentences(tmp_path):
    try_section("Add a counting method", "scripts.method_traits", TRIED, tmp_path)


def test_a_method_without_traits_is_refused(monkeypatch):
    assert TRAITS.keys() == METHODS.keys()
    monkeypatch.setitem(METHODS, "alternative", METHODS["irv"])
    with pytest.raises(DefinitionError, match="traits"):
        check_questions([Question("Who?", "alternative", ["Ada", "Bo"], 2)])


def stated(history, prefix):
    """Counts and decides the history again, with this prefix before every method's name."""

    def renamed(counted):
        question = replace(counted.question, method=prefix + counted.question.method)
        withdrawn = counted.result.get("withdrawn", {}).get("options", ())
        return dataclasses.replace(contest(question, counted.ballots.items(), withdrawn), nominee=counted.nominee)

    contests = [renamed(counted) for counted in history.contests]
    steps = [
        dataclasses.replace(step, contest=renamed(step.contest)) if hasattr(step, "contest") else step
        for step in history.steps
    ]
    decisions = decide_election(contests, steps, history.one_office)
    pairs = zip(contests, decisions, strict=False)
    records = [record_of(counted.question, counted.result, decision=[decision]) for counted, decision in pairs]
    return repr([decisions, [statements_of(record, 0) for record in records]]).replace(prefix, "")


@pytest.mark.slow
def test_every_method_gives_the_same_decision_and_sentences_under_a_second_name(monkeypatch):
    histories = [random_history(seed) for seed in range(200)] + [random_list_history(seed) for seed in range(30)]
    assert {counted.question.method for history in histories for counted in history.contests} == set(METHODS)
    for name in list(METHODS):
        monkeypatch.setitem(METHODS, f"copy_of_{name}", METHODS[name])
        monkeypatch.setitem(TRAITS, f"copy_of_{name}", TRAITS[name])
    for history in histories:
        assert stated(history, "copy_of_") == stated(history, ""), history.seed


def test_no_code_compares_the_name_of_a_method():
    name = f'(?:"(?:{"|".join(METHODS)})"|MOTION)'
    comparison = re.compile(rf"""method\b["\]]* (?:[!=]==?|in|not in) \(?{name}|{name}\]\.includes\(""")
    scripts = [path for path in (ROOT / "web").rglob("*.mjs") if "vendor" not in path.parts]
    assert [
        str(path.relative_to(ROOT)) for path in [*product_code(), *scripts] if comparison.search(path.read_text())
    ] == []
