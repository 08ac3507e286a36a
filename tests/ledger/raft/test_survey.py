"""How a node with an empty disk joins, for each thing that its peers may say."""

import pytest

from ballot.ledger.raft.belief import MAX_TERM_STEP
from ballot.ledger.raft.survey import Admission, PeerReport, Survey
from tests.support.guards import fails_without, instead

FOUNDERS = (1, 2, 3)
FIRST_START = Admission(0, abstains=False)


def empty(term=0, voters=FOUNDERS):
    return PeerReport(term, 1, voters, is_leader=False, has_history=False)


def sound(term=5, voters=FOUNDERS, *, is_leader=False, last=50):
    return PeerReport(term, last, voters, is_leader, has_history=True)


def admission(survey, reports, *, is_overdue=False):
    survey.reports |= reports
    return survey.admission(term_limit=1 << 40, is_overdue=is_overdue)


def test_a_lone_node_begins_at_once():
    assert admission(Survey(1, (1,), (1,)), {}) == FIRST_START


def test_founders_begin_when_all_are_empty_or_later_with_a_majority():
    survey = Survey(1, FOUNDERS, FOUNDERS)
    assert admission(survey, {}, is_overdue=True) is None
    assert admission(survey, {2: empty()}) is None
    assert admission(survey, {}, is_overdue=True) == FIRST_START
    assert admission(survey, {3: empty()}) == FIRST_START


def test_a_founder_skips_a_term_in_which_it_may_have_voted():
    assert admission(Survey(1, FOUNDERS, ()), {2: empty(term=1), 3: empty()}) == Admission(2, abstains=False)


@fails_without(Survey.admission, instead("None if self.awaited else ", ""))
def test_an_emptied_voter_waits_for_every_other_however_long_it_takes():
    survey = Survey(1, FOUNDERS, ())
    assert admission(survey, {2: sound(is_leader=True)}, is_overdue=True) is None
    assert survey.awaited == [3]
    assert admission(survey, {3: sound(term=6)}) == Admission(7, abstains=True)


def test_the_emptied_founder_of_a_grown_cluster_starts_no_second_log():
    survey = Survey(1, (1,), (2, 3))
    assert admission(survey, {}, is_overdue=True) is None
    assert admission(survey, {2: sound()}, is_overdue=True) is None
    assert admission(survey, {3: sound()}) == Admission(6, abstains=True)


def test_only_a_verified_change_ends_the_wait_for_a_removed_voter():
    survey = Survey(1, FOUNDERS, FOUNDERS)
    voters = (1, 3, 4)
    assert admission(survey, {3: sound(voters=voters)}) is None
    assert survey.awaited == [2, 4]
    survey.learn_voters(40, voters)
    assert admission(survey, {4: sound(last=30)}) == Admission(6, abstains=True), "node 4's list is outdated"


def test_an_emptied_voter_that_has_nobody_left_to_ask_abstains_in_the_first_term():
    survey = Survey(1, FOUNDERS, ())
    survey.learn_voters(40, (1,))
    assert admission(survey, {}) == Admission(1, abstains=True)


def test_a_new_node_needs_only_the_leader_and_its_majority_and_causes_no_election():
    survey = Survey(4, FOUNDERS, FOUNDERS)
    assert admission(survey, {1: sound(is_leader=True)}) is None
    assert admission(survey, {2: sound(term=6)}) is None, "node 1 may have been deposed"
    assert admission(survey, {3: sound()}) == FIRST_START


def test_a_node_that_claims_to_lead_alone_does_not_outweigh_another():
    reports = {1: sound(voters=(1,), is_leader=True), 2: sound(voters=(1, 2, 4))}
    assert admission(Survey(4, FOUNDERS, ()), reports) is None


def test_one_liar_cannot_keep_a_new_node_out():
    survey = Survey(4, FOUNDERS, FOUNDERS)
    assert admission(survey, {1: sound(is_leader=True), 2: sound(voters=(4, 99)), 3: sound()}) == FIRST_START


def test_a_majority_of_founders_does_not_wait_for_a_future_node():
    assert admission(Survey(1, FOUNDERS, (2, 3, 4)), {2: empty()}, is_overdue=True) == FIRST_START


def test_a_node_that_the_leader_has_just_promoted_is_no_newcomer():
    reports = {1: sound(voters=(1, 2, 3, 4), is_leader=True), 2: sound(), 3: sound()}
    assert admission(Survey(4, FOUNDERS, ()), reports) == Admission(6, abstains=True)


@pytest.mark.parametrize("terms", [(5, 5 + MAX_TERM_STEP), (1 << 40, 1 << 40)])
def test_an_impossible_term_is_not_taken(terms):
    assert admission(Survey(1, FOUNDERS, ()), {2: sound(terms[0]), 3: sound(terms[1])}) is None
