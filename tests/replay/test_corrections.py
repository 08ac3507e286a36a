"""Whatever can affect a verdict is a correction in the audit's report, and a verdict that depends on one says so."""

import pytest

from ballot.replay.audit.show import election_lines
from ballot.replay.corrections import written
from ballot.voting import commands as c
from ballot.voting.decide import decide
from ballot.voting.definitions.moment import to_time
from tests.support.attacks import acts, codes
from tests.support.attacks.acts import ADDED, QUORUM, REMOVED, voting
from tests.support.attacks.committee import ADMIN, HANDED_OVER, SUCCESSOR, role, seated
from tests.support.attacks.corrections import late
from tests.support.auditing import audited, only
from tests.world.coded import CLOSES_US, coded_log
from tests.world.corrected import HELPER, TEN, changed_list_log, give_code, grown_log, shrunk_log
from tests.world.election import ORGANISER
from tests.world.log import START_US, Ledger, Log, refused, seal_drafts
from tests.world.meeting import ABSENT, MEETING, meeting_log


def told(report):
    return [(one.kind, one.count) for one in report.corrections]


def others(election):
    return {one.question: one.verdict for one in election.at_opening}


@pytest.mark.parametrize("name", acts.honest())
def test_an_honest_log_passes(name):
    assert audited(acts.honest()[name]).findings == []


def test_removing_those_who_stayed_away_shows_beside_each_verdict_that_it_changed():
    election = only(audited(shrunk_log().records()))
    assert told(election) == [("voters_removed", 6), ("closed_early", 0)]
    assert [one.by for one in election.corrections] == [ORGANISER.hex()] * 2
    assert election.corrections[1].before_us == CLOSES_US
    assert others(election) == {0: "no_quorum", 1: "not_carried", 2: "no_quorum", 3: "no_majority"}
    lines = election_lines(election)
    verdict = next(at for at, line in enumerate(lines) if "Statutes? Carried" in line)
    assert "(entitled: 10), the result would read: “Not decided: there was no quorum.”" in lines[verdict + 1]


def test_so_does_adding_voters():
    election = only(audited(grown_log().records()))
    assert told(election) == [("voters_added", 6), ("closed_early", 0)]
    assert others(election) == {0: "carried", 1: "carried", 2: "quorum", 3: "majority"}


def test_an_election_that_went_as_planned_has_none(log):
    for election in (only(audited(log.records())), only(audited(meeting_log().records()))):
        assert (told(election), others(election)) == ([], {})
    assert "closed_early" not in dict(told(only(audited(codes.closed_on_time()))))


def test_codes_and_voters_who_are_put_back_are_counted():
    kinds = dict(told(only(audited(coded_log().records()))))
    assert (kinds["voters_added"], kinds["voters_removed"], kinds["codes_replaced"]) == (2, 1, 1)


def test_a_corrected_address_is_told_from_a_removal_and_an_addition():
    assert told(only(audited(acts.honest()["a corrected address"]))) == [("voters_replaced", 1)]
    restored = acts.honest()["an address that was corrected and restored"]
    assert told(only(audited(restored))) == [("voters_replaced", 2)]
    back = acts.honest()["a removed voter who comes back with another address"]
    for records in (seal_drafts([*voting(), REMOVED, ADDED]), back):
        assert told(only(audited(records))) == [("voters_removed", 1), ("voters_added", 1)]


def test_changes_stay_apart_by_who_made_them_and_when():
    second, third = (REMOVED.but(voter=TEN[number].id) for number in (8, 7))
    helped = only(audited(seal_drafts([*voting(), seated([HELPER]), REMOVED, second.but(actor=HELPER), third])))
    assert [(one.by, one.count) for one in helped.corrections] == [(ORGANISER.hex(), 2), (HELPER.hex(), 1)]
    handed = [*voting(), REMOVED, role("RoleGranted", ADMIN, "admin"), SUCCESSOR, HANDED_OVER, second]
    assert [one.by for one in only(audited(seal_drafts(handed))).corrections] == [
        ORGANISER.hex(),
        ADMIN.hex(),
        HELPER.hex(),
    ]
    assert told(only(audited(late([*voting(), REMOVED, second], 3_600_000_000)))) == [("voters_removed", 1)] * 2


def test_merged_changes_do_not_hide_when_the_last_was_made():
    report = audited(late([*voting(), REMOVED, REMOVED.but(voter=TEN[8].id)], 3_000_000_000))
    [merged] = only(report).corrections
    assert merged.count == 2 and merged.last_us - merged.time_us >= 3_000_000_000
    assert f"{written(to_time(merged.time_us))} until {written(to_time(merged.last_us))}:" in "".join(
        election_lines(only(report))
    )


def test_a_cancellation_without_the_code_file_says_so():
    assert told(only(audited(codes.cancelled_after_recovery(0))))[-1] == ("cancelled_unsigned", 0)
    assert "cancelled_unsigned" not in dict(told(only(audited(codes.honest()["cancelled by order"]))))


def test_what_changes_a_meetings_list_after_it_began_is_told_of_the_meeting_and_of_its_vote():
    report = audited(changed_list_log().records())
    (meeting,), vote = report.meetings, only(report)
    assert told(meeting) == told(vote) == [("codes_replaced", 1), ("voters_removed", 2), ("voters_changed", 1)]
    assert (vote.codes_replaced, vote.codes_unsigned) == (1, 0)
    assert [(one.question, one.verdict, one.of, one.voters) for one in vote.at_opening] == [
        (1, "not_carried", "members", 8),
        (2, "no_quorum", "members", 8),
    ]


def running_meeting():
    return Log(changed_list_log().drafts[: changed_list_log().find("CodesGiven", 1)])


def test_in_a_meeting_a_new_code_must_be_signed():
    log = running_meeting()
    assert decide(log.state, give_code(log, ABSENT[1].voter, 2, None), START_US).name == "OrderMissing"


def test_a_code_that_the_votes_key_did_not_sign_is_counted_as_unsigned():
    log, whole = running_meeting(), changed_list_log()
    log.carry_out(give_code(log, ABSENT[1].voter, 2, codes.THIEF))
    log.extend(whole.drafts[len(log.drafts) : whole.find("ElectionClosed")])
    for records in (log.records(), seal_drafts(acts.unsigned_code())):
        vote = only(audited(records))
        assert (vote.codes_replaced, vote.codes_unsigned) == (1, 1)
        assert any("NOT SIGNED" in line for line in election_lines(vote))


def test_the_leader_keeps_the_quorum_once_a_vote_was_opened():
    ledger = Ledger()
    ledger.extend(meeting_log().drafts[1 : meeting_log().find("ElectionClosed")])
    refused(ledger, c.CallMeeting(b"less" * 4, MEETING, ORGANISER, QUORUM.public["quorum"], "heads"), "TooLate")
