"""Concessions, corrected rulings and repeated rounds. Both audits must derive the same as the leader."""

import pytest

from ballot.voting import commands as c
from tests.support.both_audits import report as report
from tests.world.election import ORGANISER
from tests.world.rounds import Refused, Rounds, members, office

TIED = {"Ada": 5, "Bo": 5, "Cy": 1}


def representatives(label="seat_names", ties="open"):
    return office("Who?", "Ada Bo Cy", seats=2, ties=ties, **{label: ["First", "Second"]})


def terms(log, election):
    return {seat.name: seat.term for seat in log.decisions(election)[0].seats}


@pytest.mark.parametrize("label", ["seat_names", "terms"])
@pytest.mark.parametrize("is_cancelled", [False, True])
def test_whoever_concedes_a_runoff_keeps_the_other_seat(report, label, is_cancelled):
    log = Rounds()
    first = log.hold([representatives(label)], TIED)
    second = log.next_round(first)
    log.rule(first, "conceded", "Bo")
    log.withdraw(second, "Bo")
    if is_cancelled:
        log.carry_out(c.CancelElection(second, ORGANISER))
    else:
        log.count(second, ["Ada"])
    assert terms(log, first) == {"Ada": "First", "Bo": "Second"} and report(log, first)
    log.rule(first, "declined", "Bo")
    assert terms(log, first) == {"Ada": "First", "Cy": "Second"} and report(log, first)


def test_a_withdrawal_without_a_concession_gives_up_the_seat(report):
    log = Rounds()
    first = log.hold([representatives()], TIED)
    log.withdraw(second := log.next_round(first), "Bo")
    log.count(second, ["Ada"])
    assert terms(log, first) == {"Ada": "First", "Cy": "Second"} and report(log, first)


@pytest.mark.parametrize("ties", ["open", "decide"])
def test_a_concession_spares_the_runoff_and_can_be_taken_back(report, ties):
    log = Rounds()
    first = log.hold([representatives(ties=ties)], TIED)
    log.rule(first, "conceded", "Ada")
    assert terms(log, first) == {"Bo": "First", "Ada": "Second"} and report(log, first)
    assert log.family().next_round(first) == []
    log.take_back(first, 1)
    assert terms(log, first) == {"Ada": None, "Bo": None} and report(log, first)


def test_the_others_still_have_their_runoff(report):
    log = Rounds()
    first = log.hold([office("Who?", "Ada Bo Cy", seats=3, ties="open", terms=["3", "2", "1"])], ["Ada", "Bo", "Cy"])
    second = log.next_round(first)
    log.rule(first, "conceded", "Ada")
    log.withdraw(second, "Ada")
    log.count(second, {"Cy": 2, "Bo": 1})
    assert terms(log, first) == {"Cy": "3", "Bo": "2", "Ada": "1"} and report(log, first)


@pytest.mark.parametrize(
    ("question", "name"), [(representatives(), "Cy"), (office("?", "Ada Bo Cy", ties="open"), "Bo")]
)
def test_only_a_tie_about_terms_is_conceded(question, name):
    log = Rounds()
    first = log.hold([question], TIED)
    with pytest.raises(Refused, match="is in no tie about terms"):
        log.rule(first, "conceded", name)


def test_a_vacancy_is_not_blamed_on_a_round_that_was_repeated(report):
    log = Rounds()
    first = log.hold([office("Board?", "Ada Bo", "approval", seats=2, quorum=3)], ["Ada"], members(*[(1, "")] * 3))
    log.count(log.next_round(first), {"Ada Bo": 3})
    log.rule(first, "declined", "Bo")
    [decision] = report(log, first)["decision"]
    assert (decision["verdict"], [why["reason"] for why in decision["unfilled"]]) == ("elected", ["no_candidate"])


@pytest.mark.parametrize("method", ["plurality", "irv"])
@pytest.mark.parametrize("corrected", ["declined", "ineligible", "resigned"])
def test_the_winner_of_a_new_vote_is_seated_again_when_its_ruling_is_corrected(report, method, corrected):
    log = Rounds()
    first = log.hold([office("Chair?", "Ada Bo Cy", method)], {"Ada": 4, "Bo": 2, "Cy": 1})
    log.rule(first, "declined", "Ada", new_vote=True)
    log.count(log.next_round(first), ["Cy"])
    log.take_back(first, 1)
    with pytest.raises(Refused, match="already held, and Cy won it"):
        log.rule(first, corrected, "Ada", new_vote=True)
    log.rule(first, corrected, "Ada")
    assert log.seats(first) == [["Cy"]] and report(log, first)
    log.rule(first, "resigned", "Cy", new_vote=True)
    assert log.family().next_round(first) == [0]
