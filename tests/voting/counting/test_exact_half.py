"""Exactly half meets a listed condition of "at least half", except in counts that were signed without that rule."""

import pytest

from ballot.voting.contests.from_questions import contest_of
from ballot.voting.definitions.definition import Roll
from ballot.voting.definitions.draft import DraftBody, DraftChange, amended, common_definition, draft_of
from ballot.voting.definitions.entering import as_defined
from tests.voting.test_rounds import report as report
from tests.world.rounds import Rounds, members, motion

HALF = {"needs": "50%", "of": "roll"}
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
        ({"conditions": [{"needs": ">1/2"}, HALF], "ties": "decide"}, True),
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
