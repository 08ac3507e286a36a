"""Rulings as the leader decides them, and the decision that an audit derives from the log."""

import pytest
from msgspec.structs import replace

from ballot.ledger.decision import Known
from ballot.replay.audit.show import election_lines
from ballot.voting import tables as t
from ballot.voting.decide import decide, reads
from ballot.voting.state import put
from tests.support.auditing import audited
from tests.support.exporting import as_bytes
from tests.world.election import ELECTION, ORGANISER
from tests.world.log import START_US
from tests.world.rulings import (
    VacantLog,
    coded_ruled_log,
    just_counted,
    ruled_log,
    ruled_meeting_log,
    ruling,
    taking_back,
    unopposed_log,
    version_of,
)


def refusal(log, command):
    return decide(log.state, command, START_US + 10**9).name


def audited_election(log):
    report = audited(as_bytes(log.records()))
    assert report.passed
    return report.elections[0]


@pytest.mark.parametrize("log", [ruled_log, coded_ruled_log, ruled_meeting_log])
def test_an_audit_derives_the_decision_from_the_rulings_in_force(log):
    election = audited_election(log())
    chair, treasurer, dues, board = election.decision
    assert [[seat.name for seat in office.seats] for office in (chair, treasurer)] == [["Bo"], ["Cy"]]
    assert (dues.verdict, dues.by_ruling, treasurer.by_ruling, board.by_ruling) == ("carried", True, True, False)
    assert (board.seats[1].name, board.seats[1].term, board.passed_over[0].detail) == ("Flo", "short", "Acme")
    lines = "\n".join(election_lines(election))
    assert "Cy is elected." in lines and "Bo was passed over" in lines
    assert "This was taken back. The reason: “A mistake.”" in lines
    assert "This result takes account of a ruling after the count." in lines


def test_an_unopposed_winner_declines_and_her_seat_stays_open():
    election = audited_election(unopposed_log())
    [auditors] = election.unopposed
    assert (auditors.names, auditors.decision.open_seats, auditors.decision.seats[0].accepted) == (["Jo"], 1, True)
    assert not any(decision.by_ruling for decision in election.decision)
    assert "Auditors: Elected unopposed, without a vote: Jo." in "\n".join(election_lines(election))


def test_an_audit_lists_the_vacancies_as_the_committees_word():
    election = audited_election(VacantLog().rule())
    assert [(own.position, own.decision.open_seats) for own in election.unopposed] == [
        ("Auditors", 3),
        ("Archivist", 1),
    ]
    assert "\n".join(election_lines(election)).count("rests on the committee's word") == 2


def test_a_meeting_that_needs_its_quorum_decides_nothing_without_it():
    election = audited_election(ruled_meeting_log(">5/8"))
    assert [(decision.verdict, decision.seats) for decision in election.decision] == [("no_quorum", [])] * 4


def test_a_ruling_that_was_held_against_an_older_decision_is_refused():
    log = just_counted()
    stale = replace(ruling(log, 0, "tie", ["Ada", "Bo"], ["Ada"]), command=b"another command.")
    log.carry_out(ruling(log, 0, "tie", ["Ada", "Bo"], ["Bo"]))
    assert refusal(log, stale) == "DecisionChanged"


def test_taking_back_is_refused_once_the_decision_has_changed_but_may_be_repeated():
    log = just_counted()
    log.carry_out(ruling(log, 0, "tie", ["Ada", "Bo"], ["Bo"]))
    stale = replace(taking_back(log, 1), command=b"another command.")
    log.carry_out(ruling(log, 0, "accepted", ["Bo"]))
    assert refusal(log, stale) == "DecisionChanged"
    log.carry_out(current := taking_back(log, 1))
    assert decide(log.state, current, START_US + 10**9) == Known(len(log.entries))


@pytest.mark.parametrize("column", ["tally_at", "ruled_at"])
def test_a_count_or_a_ruling_in_another_round_changes_the_decision_too(column):
    log, further = just_counted(), b"f" * 16
    log.carry_out(ruling(log, 0, "tie", ["Ada", "Bo"], ["Bo"]))
    log.state.merge(1, [put(t.Election, further, organiser=ORGANISER)])
    version = replace(version_of(log), rounds=[ELECTION, further])
    commands = [replace(own, version=version) for own in (taking_back(log, 1), ruling(log, 0, "accepted", ["Bo"]))]
    for command in commands:
        assert t.Election.place(further) in reads(command)
        assert isinstance(decide(log.state, command, START_US + 10**9), list)
    log.state.merge(2, [put(t.Election, further, **{column: version.index + 1})])
    assert [refusal(log, command) for command in commands] == ["DecisionChanged"] * 2


def test_the_leader_refuses_what_the_rules_forbid():
    log = just_counted()
    assert refusal(log, ruling(log, 0, "tie", ["Ada", "Cy"], ["Cy"])) == "BadRuling"
    assert refusal(log, ruling(log, 2, "declined", ["Yes"])) == "BadRuling"
    assert refusal(log, ruling(log, 1, "accepted", ["Bo"], new_vote=True)) == "BadRuling"
    assert refusal(log, taking_back(log, 1)) == "NoSuchRuling"
