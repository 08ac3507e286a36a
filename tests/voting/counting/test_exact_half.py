"""Exactly half meets a listed condition of "at least half", except in counts that were signed without that rule."""

from itertools import product

import pytest
from msgspec.structs import replace

from ballot.voting.counting import NO_SEED, Tally
from ballot.voting.counting.conditions import Electorate
from ballot.voting.definitions.definition import Roll
from ballot.voting.definitions.entering import as_defined
from ballot.voting.drafts.documents import common_definition
from ballot.voting.drafts.editing import amended, draft_of
from ballot.voting.drafts.questions.from_questions import contest_of
from ballot.voting.drafts.requests import DraftBody, DraftChange
from tests.support.both_audits import report as report
from tests.support.statements import page_sentences, record_of, sentences
from tests.world.rounds import Rounds, members, motion

pytestmark = pytest.mark.slow

HALF = {"needs": "50%", "of": "roll"}
MAJORITY = {"needs": ">1/2"}
STAFF = {"group": "Staff"}
ROOF = motion("Roof?", conditions=[{"needs": "51%", "of": "roll", "by": "heads"}, HALF])
OWNERS = members(*[(10, "")] * 3, *[(15, "")] * 2)


@pytest.mark.parametrize("opponents", [0, 1, 2])
def test_half_of_the_shares_are_needed_whatever_the_others_do(report, opponents):
    log = Rounds()
    election = log.hold(draft_of(DraftBody("Roof", [ROOF])).questions, {"Yes": 3, "No": opponents}, OWNERS)
    assert report(log, election)["decision"][0]["verdict"] == "carried"
    assert b'"needed":30,' in log.family().rounds[0].row.tally


def test_an_earlier_election_keeps_its_count(report):
    log = Rounds()
    election = log.hold([as_defined(ROOF)], {"Yes": 3, "No": 2}, OWNERS)
    assert report(log, election)["decision"][0]["verdict"] == "not_carried"


@pytest.mark.parametrize(
    ("rules", "matters"),
    [
        (ROOF.rules, True),
        ({"needs": ">=2/3", "further_rounds": [{"conditions": [HALF]}]}, True),
        ({"conditions": [MAJORITY, HALF]}, False),
        ({"conditions": [MAJORITY, HALF], "ties": "decide"}, False),
        ({"conditions": [HALF, {"needs": ">=2/3"}]}, False),
        ({"conditions": [MAJORITY | STAFF, HALF | STAFF]}, False),
        ({"conditions": [MAJORITY, HALF], "further_rounds": [{"needs": ">1/2"}]}, False),
        ({"conditions": [MAJORITY, HALF], "further_rounds": [{"conditions": [HALF]}]}, True),
        ({"conditions": [MAJORITY | STAFF, HALF]}, True),
        ({"conditions": [MAJORITY, HALF | STAFF]}, True),
        ({"conditions": [MAJORITY, HALF, HALF | {"by": "heads"}]}, True),
        ({"conditions": [{"needs": 40}, HALF]}, True),
        ({"conditions": [HALF], "ties": "decide"}, False),
        ({"conditions": [{"needs": ">1/2"}, {"needs": "1/3", "of": "roll"}]}, False),
        ({"needs": ">=1/2", "of": "roll"}, False),
        ({"half_suffices": True}, False),
    ],
)
def test_the_rule_is_set_only_where_it_matters(rules, matters):
    question = motion("Roof?", **rules)
    for body in (DraftBody("Roof", [question]), DraftBody("Roof", contests=[contest_of(question)])):
        draft = draft_of(body)
        assert ("half_suffices" in draft.questions[0].rules) == matters
        assert (common_definition(draft, Roll(0, ""), "", "").rules_version == 7) == matters
        assert amended(draft, DraftChange(questions=draft.questions)) == draft


def counted(question, yes, no, absent=0, decimals=0, **facts):
    """The record of a count in which everybody has the same weight."""
    weight = 25 if decimals else 1
    tally = Tally([question], decimals)
    for answer in [0] * yes + [1] * no:
        tally.add([[answer]], weight)
    voters = yes + no + absent
    [result] = tally.results(NO_SEED, Electorate(voters, voters * weight))
    return record_of(question, result, **facts)


@pytest.mark.parametrize(
    "rules",
    [
        {"conditions": [MAJORITY, HALF]},
        {"conditions": [HALF, MAJORITY], "ties": "decide"},
        {"conditions": [HALF, {"needs": ">=2/3"}]},
        {"conditions": [MAJORITY | {"by": "heads"}, HALF | {"by": "heads"}, {"needs": "10%"}]},
    ],
)
def test_where_the_rule_is_omitted_the_result_reads_as_it_does_with_the_rule(rules):
    [question] = draft_of(DraftBody("Roof", [motion("Roof?", **rules)])).questions
    assert "half_suffices" not in question.rules
    with_rule = replace(question, rules=question.rules | {"half_suffices": True})
    cases = list(product(range(5), range(5), [0, 1], [0, 1]))
    records = [counted(question, *case) for case in cases]
    expected = [sentences(counted(with_rule, *case), "verdict", "reason") for case in cases]
    assert [sentences(record, "verdict", "reason") for record in records] == expected
    assert page_sentences(records, "verdict", "reason") == expected


def test_where_a_tie_fails_the_figure_above_half_is_explained():
    question = as_defined(motion("Roof?", conditions=[HALF]))
    short = motion("Roof?", needs=">=1/2", of="roll")
    records = [counted(question, 5, 5), counted(short, 5, 5, in_meeting=True), counted(question, 5, 4, absent=1)]
    texts = [sentences(record, "threshold") for record in records]
    assert page_sentences(records, "threshold") == texts
    assert texts[0][0].endswith("Needed: 6 of 10. A tie is not enough. Not met.")
    assert texts[1][0].endswith("6 were needed (at least half). A tie is not enough.")
    assert texts[2][0].endswith("Needed: 5 of 10. Met.")
