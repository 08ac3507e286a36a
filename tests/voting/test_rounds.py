"""Further rounds and rulings as the leader decides them. Both audits must then derive the same."""

from itertools import permutations

import pytest
from msgspec.structs import replace

from ballot.voting import commands as c
from ballot.voting.counting.seat_rules import FurtherRound
from ballot.voting.definitions import document
from ballot.voting.definitions.definition import DefinitionError, check_questions
from ballot.voting.definitions.unopposed import Unopposed
from ballot.voting.drafts.documents import encode_draft
from ballot.voting.drafts.editing import amended
from ballot.voting.drafts.requests import DraftChange
from ballot.voting.further_rounds.rounds import CountedRound, chained, continues
from ballot.voting.leader import leading_rounds
from ballot.voting.seating import workable
from tests.support.both_audits import report as report
from tests.support.guards import fails_without, instead, without
from tests.world.election import ELECTION, ORGANISER, Voter
from tests.world.rounds import Refused, Rounds, members, motion, office
from tests.world.rulings import coded_ruled_log

CHAIR = office("Chair?", "Ada Bo Cy", needs=">1/2")
NO_MAJORITY = {"Ada": 4, "Bo": 3, "Cy": 2}


def changes(found, question=0):
    """Those of the deciding round."""
    listed = found["rounds"][question][-1]["changes"]
    return {own["kind"]: own["count"] or (own["before"], own["after"]) for own in listed}


def ballot(log, election):
    return log.drafted[election].questions[0]


def test_only_an_election_whose_seats_can_depend_on_the_edition_records_it():
    for question, is_upgraded, kind in (
        (CHAIR, True, "RollFrozen"),
        (office("Chair?", "Ada Bo Cy", ties="decide"), True, "RulesFixed"),
        (office("Chair?", "Ada Bo Cy", ties="decide"), False, "RollFrozen"),
    ):
        log = Rounds(is_upgraded=is_upgraded)
        log.hold([question], NO_MAJORITY)
        assert log.drafts[log.find("ElectionOpened") - 1].kind == kind


@pytest.mark.parametrize(("is_upgraded", "treasurer"), [(True, "Max"), (False, "Noe")])
def test_an_earlier_election_keeps_its_winner_and_the_audits_name_the_corrected_one(report, is_upgraded, treasurer):
    log, questions = (
        Rounds(is_upgraded=is_upgraded),
        [office("President?", "Lea Kim"), office("Treasurer?", "Lea Max Noe", "irv")],
    )
    first = log.hold(questions, {"Lea, Lea Max": 4, "Lea, Noe": 5, "Lea, Max Noe": 3}, one_office=True)
    assert log.seats(first) == [["Lea"], [treasurer]]
    corrected = [own["seats"][0]["name"] for own in report(log, first).get("corrected_decision", ())]
    assert corrected == ([] if is_upgraded else ["Lea", "Max"])


def test_an_earlier_election_with_limits_beyond_the_bound_is_still_decided(report, monkeypatch):
    log, names = Rounds(is_upgraded=False), [f"N{number}" for number in range(64)]
    lines = [*(names[at::8] for at in range(8)), *(names[at : at + 8] for at in range(0, 64, 8))]
    limits = [{"name": f"Line {at}", "candidates": line, "at_most": 4} for at, line in enumerate(lines)]
    limits.append({"name": "All", "candidates": names, "at_least": 30})
    board = office("Board?", " ".join(names), "approval", seats=32, limits=limits)
    with pytest.raises(DefinitionError, match="too many limits overlap"):
        workable.check_limits(board)
    monkeypatch.setattr(workable, "check_limits", lambda *_, **__: None)  # The leader of 0.4 had no bound.
    found = report(log, log.hold([board], [" ".join(names)]))
    assert found["decision"][0]["seats"] and "corrected_decision" not in found


def test_a_reworded_runoff_decides_the_office_that_it_continues(report):
    log = Rounds()
    first = log.hold([office("Chair?", "Ada Bo"), office("Treasurer?", "Bo Cy", ties="open")], ["Ada, Bo", "Ada, Cy"])
    log.count(log.next_round(first, text="Treasurer? (runoff)"), ["Bo", "Bo"])
    assert log.seats(first) == [["Ada"], ["Bo"]]
    assert changes(report(log, first), 1) == {"text": (["Treasurer?"], ["Treasurer? (runoff)"])}


def test_a_candidate_who_is_respelled_in_a_runoff_stays_one_person(report):
    log, questions = Rounds(), [office("Chair?", "Ada Muller", ties="open"), office("Treasurer?", "Muller Cy")]
    first = log.hold(questions, ["Ada, Muller", "Muller, Muller", ", Cy"], one_office=True)
    log.count(second := log.next_round(first, options=["Ada", "Müller"]), {"Müller": 2, "Ada": 1})
    assert log.seats(first) == [["Müller"], ["Cy"]]
    log.rule(second, "resigned", "Müller")
    log.rule(second, "declined", "Ada")
    assert log.seats(first) == [[], ["Cy"]]
    assert changes(report(log, first)) == {"respelled": (["Muller"], ["Müller"])}


def test_a_later_office_waits_for_the_runoff_whose_winner_is_seated(report):
    log, questions = Rounds(), [office("President?", "Lea Kim", ties="open"), office("Treasurer?", "Lea Max")]
    first = log.hold(questions, {"Lea, Lea": 5, "Kim, Lea": 1, "Kim, Max": 4}, one_office=True)
    with pytest.raises(Refused, match="Lea holds no seat"):
        log.rule(first, "accepted", "Lea", question=1)
    second = log.next_round(first)
    with pytest.raises(Refused, match="RoundRunning"):
        log.rule(first, "ineligible", "Max", question=1)
    log.count(second, {"Lea": 9, "Kim": 1})
    assert log.seats(first) == [["Lea"], ["Max"]] and changes(report(log, first)) == {}


@pytest.mark.parametrize("is_cancelled", [False, True])
def test_a_withdrawal_from_a_runoff_holds_in_all_rounds(report, is_cancelled):
    log = Rounds()
    first = log.hold([office("Chair?", "Ada Bo Cy", ties="open")], {"Ada": 2, "Bo": 2, "Cy": 1})
    log.withdraw(second := log.next_round(first), "Bo")
    if is_cancelled:
        log.carry_out(c.CancelElection(second, ORGANISER))
    else:
        log.count(second, {"Ada": 3})
    log.rule(first, "resigned", "Ada")
    assert log.seats(first) == [["Cy"]] and report(log, first)


def test_a_withdrawal_from_a_cancelled_runoff_holds_for_the_question_that_it_continued(report):
    log, questions = Rounds(), [office("Chair?", "Ada Bo"), office("Clerk?", "Ada Bo Cy", ties="open")]
    first = log.hold(questions, {"Ada, Ada": 2, "Ada, Bo": 2, "Bo, Cy": 1})
    log.withdraw(second := log.next_round(first), "Ada")
    log.carry_out(c.CancelElection(second, ORGANISER))
    assert log.seats(first) == [["Ada"], ["Bo"]] and report(log, first)


@pytest.mark.parametrize("order", list(permutations(["Ada", "Bo", "Cy"], 2)))
@pytest.mark.parametrize("taken_back", [(), (1,), (2,)])
def test_the_result_before_any_departure_is_that_of_the_count_whatever_is_taken_back(order, taken_back):
    log = Rounds()
    first = log.hold([office("Chair?", "Ada Bo Cy")], {"Ada": 3, "Bo": 2, "Cy": 1})
    counted = log.decisions(first)
    for name in order:
        log.rule(first, "declined", name)
    for number in taken_back:
        log.take_back(first, number)
    assert [chain.before_departures(0) for chain in log._chains()] == counted


def test_an_amended_motion_is_shown_as_it_was_carried_and_no_question_is_added(report):
    log, dues = Rounds(), replace(motion("Dues?", ties="decide"), full_text="They rise to 50.")
    first = log.hold([dues], ["Yes", "No"])
    with pytest.raises(DefinitionError, match="question 2 is new"):
        encode_draft(amended(log.continuing(first, {0: dues}), DraftChange(questions=[dues, motion("Roof?")])))
    log.count(log.next_round(first, full_text="They rise to 90."), ["Yes", "Yes"])
    found = report(log, first)
    assert (found["decision"][0]["verdict"], found["rounds"][0][-1]["full_text"]) == ("carried", "They rise to 90.")
    assert changes(found) == {"full_text": (["They rise to 50."], ["They rise to 90."])}


@fails_without(leading_rounds.require_fitting, without("require_harmless"))
def test_no_casting_vote_settles_a_motion_while_it_is_repeated(report):
    log = Rounds()
    first = log.hold(
        [motion("Dues?", ties="decide"), office("Chair?", "Ada Bo")], {"Yes, Ada": 5, "No, Ada": 4, "No, Bo": 1}
    )
    second = log.next_round(first)
    with pytest.raises(Refused, match="RoundRunning"):
        log.rule(first, "tie", "Yes No", "Yes")
    log.rule(first, "declined", "Ada", question=1)
    log.count(second, {"Yes": 1, "No": 9})
    assert report(log, first)["decision"][0]["verdict"] == "not_carried"


def test_the_ruling_that_called_a_round_is_taken_back_only_after_it(report):
    log = Rounds()
    first = log.hold([office("Chair?", "Ada Bo Cy")], NO_MAJORITY)
    log.rule(first, "declined", "Ada", new_vote=True)
    second = log.next_round(first)
    with pytest.raises(Refused, match="RoundRunning"):
        log.take_back(first, 1)
    log.count(second, ["Cy"])
    log.take_back(first, 1)
    assert log.seats(first) == [["Ada"]] and changes(report(log, first)) == {}


@pytest.mark.parametrize("is_upgraded", [True, False])
def test_a_runoff_with_other_rules_candidates_and_voters_shows_every_difference(report, is_upgraded):
    log = Rounds(is_upgraded=is_upgraded)
    question = office("Chair?", "Ada Bo Cy", needs=">1/2", quorum=10, further_rounds=[{"best": 2, "needs": ">1/2"}])
    first = log.hold([question], {"Ada": 8, "Bo": 7, "Cy": 5})
    log.count(log.next_round(first, voters=[Voter(99)], options=["Zed", "Yan"], rules={}), ["Zed"])
    found = report(log, first)
    assert [(own["voted"], own["voters"]) for own in found["rounds"][0]] == [(20, 20), (1, 1)]
    expected = {"added": ([], ["Zed", "Yan"]), "threshold": (["needs: >1/2"], []), "rules": (["quorum: 10"], [])}
    exact = {"removed": (["Ada", "Bo"], []), "voters_added": 1, "voters_removed": 20}
    assert changes(found) == expected | (exact if is_upgraded else {"voters_removed": 19})


def test_a_swapped_voter_and_another_weight_show_on_a_roll_of_the_same_size(report):
    log = Rounds()
    first = log.hold([CHAIR], NO_MAJORITY)
    log.count(log.next_round(first, voters=[Voter(0, 50), Voter(99), *log.rolls[first][2:]]), ["Bo"])
    assert changes(report(log, first)) == {"voters_added": 1, "voters_removed": 1, "voters_changed": 1}


@pytest.mark.parametrize("groups", [("Clergy", "Staff"), ("Staff", "Clergy")])
def test_a_voter_who_moves_into_or_out_of_a_group_with_its_own_majority_shows(report, groups):
    log, majorities = Rounds(), [{"needs": ">1/2"}, {"needs": ">1/2", "group": "Clergy"}]
    before, after = (members((1, "Clergy"), (1, "Staff"), (1, group)) for group in groups)
    first = log.hold([office("Bishop?", "Ada Bo Cy", conditions=majorities)], ["Ada", "Bo", "Cy"], before)
    log.count(log.next_round(first, voters=after), {"Ada": 3})
    assert changes(report(log, first)) == {"voters_changed": 1}


def test_new_nominees_for_a_reserved_seat_must_belong_to_its_list(report):
    log, students = Rounds(), {"name": "Students", "candidates": ["Cy"], "at_least": 1}
    board = office("Board?", "Ada Bo Cy", "approval", seats=2, limits=[students], terms=["long", "short"])
    first = log.hold([board], NO_MAJORITY)
    log.rule(first, "declined", "Cy")
    with pytest.raises(Refused, match="reserved for Students: say which limits Di belongs to"):
        log.next_round(first, nominated={"Di": [], "Ed": ["Students"]})
    with pytest.raises(Refused, match="Cy could not take the seat"):
        log.next_round(first, nominated={"Cy": ["Students"]})
    log.count(log.next_round(first, nominated={"Di": ["Students"], "Ed": ["Students"]}), {"Di": 1, "Ed": 2})
    assert log.seats(first) == [["Ada", "Ed"]] and changes(report(log, first))["added"] == ([], ["Di", "Ed"])


@pytest.mark.parametrize("officer", ["Di", "Jo"])
def test_nobody_who_holds_another_office_is_nominated_for_a_round(officer):
    log, auditor = Rounds(), Unopposed("Auditor", ["Jo"])
    first = log.hold(
        [CHAIR, office("Treasurer?", "Di Ed")], ["Ada, Di", "Bo, Di"], one_office=True, unopposed=[auditor]
    )
    with pytest.raises(Refused, match=f"{officer} could not take the seat"):
        log.next_round(first, nominated={officer: []})


def test_a_runoff_inherits_what_is_left_of_limits_and_terms(report):
    log, acme = Rounds(), {"name": "Acme", "candidates": ["Ada", "Bo", "Cy"], "at_most": 2}
    rules = {"seats": 2, "needs": ">1/2", "limits": [acme], "terms": ["long", "short"], "none_of_these": 4}
    first = log.hold(
        [office("Board?", "Ada Bo Cy Di None", "approval", **rules)], {"Ada Bo": 3, "Ada Di": 2, "Ada Cy": 1}
    )
    log.count(second := log.next_round(first), ["Di"])
    assert ballot(log, second).rules == {
        "limits": [acme | {"candidates": ["Bo"], "at_most": 1}],
        "terms": ["short"],
        "none_of_these": 2,
    }
    assert log.seats(first) == [["Ada", "Di"]] and changes(report(log, first)) == {}


def test_a_runoff_settles_tied_terms(report):
    log, board = Rounds(), office("Board?", "Ada Bo Cy", "approval", seats=2, ties="open", terms=["long", "short"])
    first = log.hold([board], {"Ada Bo": 5, "Cy": 1})
    log.count(log.next_round(first), ["Bo"])
    assert {seat.name: seat.term for seat in log.decisions(first)[0].seats} == {"Bo": "long", "Ada": "short"}
    assert changes(report(log, first)) == {}


def test_an_even_split_takes_a_casting_vote(report):
    log = Rounds()
    first = log.hold([office("Chair?", "Ada Bo", needs=">1/2", ties="decide")], {"Ada": 5, "Bo": 5})
    log.rule(first, "tie", "Ada Bo", "Bo")
    assert log.seats(first) == [["Bo"]] and report(log, first)


@pytest.mark.parametrize("named", [0, 1])
def test_a_runoff_without_a_quorum_is_repeated_from_either_round(report, named):
    log = Rounds()
    first = log.hold([office("Chair?", "Ada Bo Cy", needs=">1/2", quorum=5)], NO_MAJORITY)
    log.count(second := log.next_round(first), ["Ada"])
    log.count(third := log.next_round((first, second)[named]), {"Bo": 4, "Ada": 1})
    assert ballot(log, third) == ballot(log, second)
    assert log.seats(first) == [["Bo"]] and changes(report(log, first)) == {}


def test_a_nominee_who_won_by_yes_and_no_can_decline(report):
    log = Rounds()
    first = log.hold([motion("Shall Ada be treasurer?")], ["Yes"], nominees=["Ada"])
    assert log.seats(first) == [["Ada"]]
    log.rule(first, "declined", "Ada")
    assert (log.seats(first), report(log, first)["decision"][0]["open_seats"]) == ([[]], 1)


def test_a_ruling_gives_the_last_place_in_a_runoff(report):
    log, question = Rounds(), office("Chair?", "Ada Bo Cy", needs=">1/2", ties="decide", further_rounds=[{"best": 2}])
    first = log.hold([question], {"Ada": 3, "Bo": 2, "Cy": 2})
    with pytest.raises(Refused, match="decide the tie for the last place"):
        log.open(log.draft(log.continuing(first, {0: question}), log.rolls[first]))
    with pytest.raises(Refused, match="it must name all who are tied"):
        log.rule(first, "tie", "Ada Cy", "Cy")
    log.rule(first, "tie", "Bo Cy", "Cy")
    log.count(second := log.next_round(first), {"Ada": 3, "Cy": 4})
    assert (ballot(log, second).options, log.seats(first), changes(report(log, first))) == (["Ada", "Cy"], [["Cy"]], {})


def test_a_failed_motion_is_put_again_only_as_its_rules_announced(report):
    log, owners = Rounds(), members(*((shares, "") for shares in (350, 100, 100, 350, 100)))
    both = [{"needs": ">1/2", "of": "roll", "by": "heads"}, {"needs": ">=2/3", "of": "roll", "by": "weight"}]
    roof, lift = (
        motion("Roof?", conditions=both, further_rounds=[{"needs": ">1/2", "of": "roll"}]),
        motion("Lift?", conditions=both),
    )
    first = log.hold([roof, lift], {"Yes, Yes": 3, "No, No": 2}, owners)
    with pytest.raises(Refused, match="its rules announce no further round"):
        log.open(log.draft(log.continuing(first, {1: lift}), owners))
    log.count(log.next_round(first), {"Yes": 3, "No": 2})
    assert [own.verdict for own in log.decisions(first)] == ["carried", "not_carried"]
    assert changes(report(log, first)) == {}
    with pytest.raises(DefinitionError, match="a motion has no candidates"):
        check_questions([motion("Roof?", further_rounds=[{"best": 2}])])


def test_a_bishop_needs_both_houses_in_every_round(report):
    log, houses = Rounds(), [{"needs": ">1/2", "group": group} for group in ("Clergy", "Laity")]
    split = {"Ada": 2, "Bo": 3}
    first = log.hold(
        [office("Bishop?", "Ada Bo", conditions=houses)], split, members(*[(1, "Clergy")] * 2, *[(1, "Laity")] * 3)
    )
    log.count(second := log.next_round(first), split)
    assert log.seats(first) == [[]]
    log.count(log.next_round(second), {"Ada": 4, "Bo": 1})
    assert log.seats(first) == [["Ada"]] and changes(report(log, first)) == {}


def test_the_threshold_falls_and_then_the_last_drops_out(report):
    log, later = Rounds(), [{"field": field, "needs": ">1/2"} for field in ("all", "all_but_last")]
    first = log.hold(
        [office("President?", "Ada Bo Cy", needs=">=2/3", of="roll", further_rounds=later)],
        {"Ada": 5, "Bo": 3, "Cy": 1},
    )
    log.count(second := log.next_round(first), NO_MAJORITY)
    log.count(third := log.next_round(second), {"Ada": 4, "Bo": 5})
    assert (ballot(log, third).options, log.seats(first)) == (["Ada", "Bo"], [["Bo"]])
    assert [own["changes"] for own in report(log, first)["rounds"][0]] == [[], [], []]


@pytest.mark.parametrize("is_upgraded", [True, False])
def test_of_several_drafts_only_one_opens(is_upgraded):
    log = Rounds(is_upgraded=is_upgraded)
    first = log.hold([CHAIR], NO_MAJORITY)
    second, rival = log.draft_round(first), log.draft_round(first, plan=FurtherRound("all"))
    log.open(second)
    with pytest.raises(Refused, match="SecondRoundExists"):
        log.open(rival)
    log.count(second, ["Bo"])
    with pytest.raises(Refused, match="NoSecondRound"):
        log.open(rival)


@fails_without(leading_rounds._completed, without("require_current"))
def test_the_leader_decides_nothing_from_rounds_that_an_entry_on_its_way_has_changed():
    log = Rounds()
    first = log.hold([motion("Dues?", ties="decide")], ["Yes", "No"])
    loaded = log.family()
    log.next_round(first)
    with pytest.raises(Refused, match="Unavailable"):
        log.lead(log.ruling(first, "tie", "Yes No", "Yes"), loaded)


@fails_without(continues, instead(" and later.organiser_key == earlier.organiser_key", ""))
def test_a_round_that_another_key_signed_changes_no_decision():
    log = coded_ruled_log()
    first = CountedRound("first", log.definition, document.decode(log.row("elections", ELECTION)["tally"]), 1)
    for key, chains in ((log.definition.organiser_key, 1), ("00" * 32, 2)):
        later = CountedRound("later", replace(log.definition, organiser_key=key), first.tally, 2, follows="first")
        assert len(chained([first, later])) == chains


def test_voters_without_a_question_who_stay_on_the_roll_count_in_neither_its_quorum_nor_its_turnout(report):
    log, question = Rounds(), replace(office("Chair?", "Ada Bo", quorum=">=1/1", ties="open"), groups=["A"])
    first = log.hold([question], ["Ada", "Bo"], members((1, "B"), (1, "B"), (1, "A"), (1, "A"))[::-1])
    assert log.decisions(first)[0].verdict == "tied"
    log.count(log.next_round(first, voters=log.rolls[first][1:] + log.rolls[first][:1]), ["Ada", "", ""])
    found = report(log, first)
    assert found["decision"][0]["verdict"] == "no_quorum"
    assert [(own["voted"], own["voters"]) for own in found["rounds"][0]] == [(2, 2), (1, 2)]
