"""Contests with seats for all their candidates, whether those were typed or nominated."""

from itertools import product

import pytest
from msgspec.structs import replace

from ballot.voting.contests.model import (
    NO_NOMINATIONS,
    DraftCandidate,
    DraftContest,
    EarlierRules,
    NominationTerms,
    YesNo,
)
from ballot.voting.counting import NO_SEED, Tally
from ballot.voting.counting.conditions import Electorate
from ballot.voting.definitions.question import DefinitionError
from ballot.voting.definitions.unopposed import Unopposed, Vacancy
from tests.support.contests import EMPTY, called, drafted, nominee, saved


def office(*names, title="Treasurer", rule="yes_no", write_ins=0, **rules):
    candidates = [DraftCandidate(name, f"id of {name}") for name in names]
    return DraftContest(title, "plurality", candidates, rules=rules, write_ins=write_ins, if_unopposed=rule)


def by_nomination(contest):
    return replace(contest, id="n0", candidates=[], nominations=NominationTerms(), if_unopposed=None)


def ballot_of(contest):
    """Also checks that nominees get the same one, and that both survive being written back as questions."""
    nominations = called(*(nominee(candidate.name) for candidate in contest.candidates), unopposed=contest.if_unopposed)
    typed = drafted(contest, NO_NOMINATIONS)
    nominated = drafted(by_nomination(contest), nominations)
    for field in ("questions", "nominees", "unopposed", "vacancies"):
        assert getattr(typed, field) == getattr(nominated, field)
    for draft, call in ((typed, NO_NOMINATIONS), (nominated, nominations)):
        assert saved(draft, call, questions=draft.questions) == draft
    return typed


def is_elected(question, yes, no):
    """Twelve members may vote."""
    tally = Tally([question])
    for option in [0] * yes + [1] * no:
        tally.add([[option]])
    return tally.results(NO_SEED, Electorate(12, 12))[0]["verdict"] == "carried"


@pytest.mark.parametrize(
    ("rules", "has_majority"),
    [
        ({"ties": "decide"}, lambda yes, no: True),
        ({"needs": ">=1/3"}, lambda yes, no: True),
        ({"needs": ">=2/3"}, lambda yes, no: yes >= 2 * no),
        ({"needs": ">=1/4", "of": "roll"}, lambda yes, no: yes >= 3),
        ({"needs": ">=1/2", "of": "roll"}, lambda yes, no: yes >= 6),
        ({"quorum": 8}, lambda yes, no: yes + no >= 8),
        ({"conditions": [{"needs": 4}]}, lambda yes, no: yes >= 4),
        ({"conditions": [{"needs": ">=1/2", "of": "roll", "by": "heads"}]}, lambda yes, no: yes >= 6),
        ({"conditions": [{"needs": ">=2/3"}, {"needs": 5}]}, lambda yes, no: yes >= max(5, 2 * no)),
    ],
)
def test_a_lone_candidate_needs_more_yes_than_no_and_the_majority_of_her_contest(rules, has_majority):
    draft = ballot_of(office("Ada", **rules))
    assert draft.nominees == ["Ada"]
    for yes, no in product(range(13), repeat=2):
        if yes + no <= 12:
            assert is_elected(draft.questions[0], yes, no) == (yes > no and has_majority(yes, no)), (yes, no)


def test_she_gets_the_easier_round_that_the_rules_announce():
    [question] = ballot_of(office("Ada", needs=">=2/3", further_rounds=[{"field": "all"}])).questions
    assert question.rules == {"needs": ">=2/3", "further_rounds": [{"needs": ">1/2"}]}


@pytest.mark.parametrize(("base", "in_motion"), [("roll", "roll"), ("counted", "yes_no")])
def test_the_ceiling_on_abstentions_also_holds_for_a_lone_candidate(base, in_motion):
    [question] = ballot_of(office("Ada", abstention_ceiling=">1/2", abstentions_of=base)).questions
    assert question.rules == {"abstention_ceiling": ">1/2", "abstentions_of": in_motion}


def test_each_candidate_faces_a_vote_and_the_other_seats_stay_vacant():
    draft = ballot_of(office("Ada", "Bo", "Cy", seats=4))
    assert (draft.nominees, draft.vacancies) == (["Ada", "Bo", "Cy"], [Vacancy("Treasurer", 1)])


def test_a_common_term_is_stated():
    rules = {"seats": 3, "terms": ["2 years", "2 years", "1 year"]}
    assert ballot_of(office("Ada", "Bo", **rules)).questions[1].text.startswith("Treasurer (2 years): Bo ")
    assert ballot_of(office("Ada", rule="elected", **rules)).unopposed == [Unopposed("Treasurer (2 years)", ["Ada"])]


@pytest.mark.parametrize("rule", ["yes_no", "elected"])
@pytest.mark.parametrize(
    "settings",
    [
        {},
        {"seats": 2, "terms": ["2 years", "1 year"]},
        {"seats": 3, "seat_names": ["Chair", "Deputy", "Member"]},
        {"seats": 2, "write_ins": 1},
        {"seats": 2, "limits": [{"name": "Acme", "candidates": ["id of Ada", "id of Bo"], "at_most": 1}]},
        {"seats": 2, "limits": [{"name": "Youth", "candidates": [], "at_least": 1}]},
    ],
)
def test_the_ordinary_ballot_stays_where_voters_have_to_choose_or_order(rule, settings):
    [question] = ballot_of(office("Ada", "Bo", rule=rule, **settings)).questions
    assert question.options == ["Ada", "Bo"]


def test_nominees_whom_an_earlier_version_declared_elected_stay_elected():
    told = called(nominee("Ada"), nominee("Bo"))._replace(earlier_rules=EarlierRules())
    draft = drafted(by_nomination(office(seats=2, terms=["2 years", "1 year"])), told)
    assert draft.unopposed == [Unopposed("Treasurer", ["Ada", "Bo"])]


@pytest.mark.parametrize("settings", [{"rule": "ballot"}, {"things": True}])
def test_things_and_contests_that_ask_for_it_keep_their_ballot(settings):
    assert drafted(office("Ada", "Bo", seats=2, **settings), NO_NOMINATIONS).questions[0].options == ["Ada", "Bo"]


def test_somebody_who_stands_twice_is_not_elected_without_a_vote():
    contests = [office("Ada", "Bo", title="Chair"), office("Ada", rule="elected")]
    draft = saved(EMPTY, NO_NOMINATIONS, contests=contests, one_office=True)
    assert len(draft.questions) == 2
    assert not draft.unopposed


@pytest.mark.parametrize(
    "contest",
    [
        office("Ada", needs="most"),
        office("Ada", conditions=[7]),
        office("Ada", terms=3),
        office("Ada", "Ada", seats=2),
        office("Ada", "Ada", seats=2, rule="elected"),
        office(""),
    ],
)
def test_mistakes_are_refused_as_on_an_ordinary_ballot(contest):
    with pytest.raises(DefinitionError):
        drafted(contest, NO_NOMINATIONS)


def test_an_ordinary_ballot_can_leave_seats_vacant():
    draft = drafted(office("Ada", "Bo", seats=3, rule="ballot"), NO_NOMINATIONS)
    assert (draft.questions[0].options, draft.vacancies) == (["Ada", "Bo"], [Vacancy("Treasurer", 1)])


@pytest.mark.parametrize(
    "rules",
    [
        {"needs": ">=1/4", "of": "roll"},
        {"needs": ">=1/3", "of": "took_part", "min_yes": 2, "count_by": "both"},
        {"conditions": [{"needs": ">=1/2", "of": "roll"}]},
    ],
)
def test_no_special_rule_elects_her_without_more_yes_than_no(rules):
    special = YesNo(rules=rules)
    typed = replace(office(), candidates=[DraftCandidate("Ada", yes_no=special)])
    nominated = replace(by_nomination(office()), nominations=NominationTerms(yes_no=special))
    for contest, call in ((typed, NO_NOMINATIONS), (nominated, called(nominee("Ada"), unopposed="yes_no"))):
        draft = drafted(contest, call)
        assert [is_elected(draft.questions[0], *votes) for votes in ((3, 4), (6, 6), (7, 5))] == [False, False, True]
        assert saved(draft, call, questions=draft.questions) == draft


def test_there_may_be_more_lines_for_names_than_candidates():
    [question] = ballot_of(replace(office("Ada", seats=3, write_ins=2), method="approval")).questions
    assert (question.options, question.write_ins) == (["Ada"], 2)


def test_a_question_that_is_reworded_must_still_name_her():
    draft = drafted(office("Di"), NO_NOMINATIONS)
    [question] = draft.questions
    assert saved(draft, NO_NOMINATIONS, questions=[replace(question, text="Shall Di be treasurer?")]).nominees == ["Di"]
    with pytest.raises(DefinitionError, match="would elect 'Di'"):
        saved(draft, NO_NOMINATIONS, questions=[replace(question, text="Shall Eve be treasurer?")])
