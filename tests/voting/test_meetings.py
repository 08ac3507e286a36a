"""A meeting in the rule book. tests/support/attacks/meetings.py has what only a dishonest leader records."""

from decimal import Decimal

import pytest
from msgspec.structs import replace

from ballot.ledger.decision import Known
from ballot.voting import commands as c
from ballot.voting.definitions import document
from ballot.voting.definitions.question import DefinitionError
from ballot.voting.meetings.presence import Headcount, presence, read_quorum, written_quorum
from tests.world.election import ELECTION
from tests.world.life import Ledger, Life, refused
from tests.world.meeting import Vote, meeting_log

LIST = Life("meeting")
VOTE = Vote(LIST)
ANN, BOB, CY = LIST.voters


def test_a_vote_opens_with_a_roll_call_once() -> None:
    made = Ledger(*VOTE.gathering(), VOTE.open())
    assert [entry.kind for entry in made.entries[-3:]] == ["RollFrozen", "RollCalled", "ElectionOpened"]
    assert isinstance(made.submit(VOTE.open()), Known)


def test_every_step_of_the_chair_may_be_repeated() -> None:
    made = Ledger(*VOTE.gathering())
    assert isinstance(made.submit(VOTE.begin(again=1)), Known)
    assert isinstance(made.submit(VOTE.mark(ANN, by=LIST.organiser)), Known)
    made.record_all([VOTE.end()])
    assert isinstance(made.submit(VOTE.end(again=1)), Known)


def test_only_an_organiser_chairs() -> None:
    made, name, stranger = Ledger(*VOTE.gathering()), LIST.election, LIST.user("stranger")
    for command in (
        c.CallMeeting(LIST.command("again"), name, stranger, "3", "heads"),
        c.AddVote(LIST.command("mine"), name, stranger, VOTE.election),
        c.OrderAgenda(LIST.command("anew"), name, stranger, []),
        c.BeginMeeting(LIST.command("mine"), name, stranger, "Mine"),
        VOTE.mark(CY, by=stranger),
        c.EndMeeting(LIST.command("mine"), name, stranger),
    ):
        refused(made, command, "NotOrganiser")


def test_members_come_and_go_between_beginning_and_end() -> None:
    made = Ledger(*VOTE.planning())
    refused(made, VOTE.mark(ANN), "MeetingNotBegun")
    made.record_all([VOTE.begin(), VOTE.mark(ANN), VOTE.mark(ANN, present=False, by=LIST.organiser), VOTE.mark(BOB)])
    assert [made.row("attendance", LIST.election, LIST.listed(who))["present"] for who in (ANN, BOB)] == [False, True]
    refused(made, VOTE.mark("stranger"), "NotOnRoll")
    made.record_all([VOTE.end()])
    refused(made, VOTE.mark(CY), "MeetingEnded")
    refused(made, VOTE.begin(again=1), "MeetingEnded")


def test_a_vote_opens_only_while_its_meeting_runs() -> None:
    made = Ledger(*VOTE.planning(), VOTE.add(ANN, BOB))
    refused(made, VOTE.open(), "MeetingNotBegun")
    made.record_all([VOTE.begin(), VOTE.end()])
    refused(made, VOTE.open(), "MeetingEnded")


@pytest.mark.parametrize("ending", [VOTE.close(), VOTE.cancel()])
def test_no_vote_opens_and_the_meeting_does_not_end_while_one_is_open(ending: c.Command) -> None:
    second, dropped = Vote(LIST, "second"), Vote(LIST, "dropped")
    made = Ledger(*VOTE.gathering(), second.draft(), second.amend(), second.put_on_agenda(), second.add(ANN, BOB))
    made.record_all([VOTE.open(), dropped.draft(), dropped.put_on_agenda(), dropped.cancel()])
    refused(made, second.open(), "VoteRunning")
    refused(made, VOTE.end(), "VoteRunning")
    made.record_all([ending, second.open()])


def test_a_member_who_never_came_is_entitled_only_by_a_proxy() -> None:
    made = Ledger(*VOTE.planning(), VOTE.begin(), VOTE.mark(ANN), VOTE.add(ANN, BOB))
    refused(made, VOTE.open(), "RollChanged")
    proxy = c.GiveProxy(LIST.command("proxy"), LIST.election, b"", b"", LIST.listed(BOB), LIST.listed(ANN), 1)
    made.record_all([proxy, VOTE.open()])


@pytest.mark.parametrize("change", [LIST.add("new"), LIST.change_voter(CY, 2), LIST.change_voter(ANN, 0)])
def test_a_vote_does_not_open_on_a_list_that_changed_meanwhile(change: c.Command) -> None:
    refused(Ledger(*VOTE.gathering(), change), VOTE.open(), "RollChanged")


def test_the_list_never_opens() -> None:
    opening = LIST.open(draft=LIST.words("de"), draft_changes=1, trustee_changes=0)
    refused(Ledger(*VOTE.gathering()), opening, "IsAMeeting")


def test_the_agenda_has_only_its_own_votes_and_a_new_one_comes_last() -> None:
    second, third = Vote(LIST, "second"), Vote(LIST, "third")
    made = Ledger(*VOTE.planning(), second.draft(), third.draft(), second.put_on_agenda())

    def order(*votes: Life) -> c.OrderAgenda:
        return c.OrderAgenda(LIST.command(votes), LIST.election, LIST.organiser, [one.election for one in votes])

    for wrong in (order(third), order(second, second), order(LIST)):
        refused(made, wrong, "BadAgenda")
    made.record_all([order(second, VOTE), third.put_on_agenda()])
    agenda = sorted((VOTE, second, third), key=lambda vote: made.row("elections", vote.election)["position"])
    assert agenda == [second, VOTE, third]


def test_majority_and_quorum_are_of_those_present_or_of_all_members() -> None:
    counted = document.decode(meeting_log().row("elections", ELECTION)["tally"])["questions"]
    assert [one["verdict"] for one in counted] == ["carried", "not_carried", "no_quorum", "carried"]
    assert [one["whole"] for one in counted[:2]] == [5, 11]
    assert [one["quorum"]["needed"] for one in counted[2:]] == [3, 2]


@pytest.mark.parametrize(
    ("quorum", "by", "needed", "is_met"),
    [
        ("", "heads", None, None),
        ("2", "heads", 2, True),
        (">1/2", "heads", 3, False),
        ("1/4", "weight", 250, True),
        ("1/3", "weight", 333.334, False),
        ("334", "weight", 334, False),
        ("nonsense", "heads", None, None),
    ],
)
def test_a_quorum_is_of_all_members(quorum, by, needed, is_met) -> None:
    found = presence(Headcount(2, Decimal("333.333")), Headcount(4, Decimal("1000.000")), quorum, by)
    assert (found.needed, found.has_quorum) == (needed, is_met)


def test_a_quorum_is_a_number_or_a_share() -> None:
    assert [read_quorum(written_quorum(one)) for one in (None, 25, "1/4")] == [None, 25, "1/4"]
    for wrong in (0, -1, "5/4", "25", "", "a quarter"):
        with pytest.raises(DefinitionError, match="quorum"):
            written_quorum(wrong)


def cancellation(vote: bytes) -> c.CancelElection:
    return c.CancelElection(LIST.election, LIST.organiser, vote=vote)


def test_a_cancelled_meeting_takes_its_open_vote_with_it() -> None:
    made = Ledger(*VOTE.gathering(), VOTE.open())
    refused(made, cancellation(b""), "VoteRunning")
    made.record_all([cancellation(VOTE.election)])
    assert [made.row("elections", life.election)["status"] for life in (VOTE, LIST)] == ["cancelled", "cancelled"]
    assert isinstance(made.submit(cancellation(VOTE.election)), Known)


def test_a_vote_that_closed_meanwhile_stays_closed_when_its_meeting_is_cancelled() -> None:
    made = Ledger(*VOTE.gathering(), VOTE.open(), VOTE.close(), cancellation(VOTE.election))
    assert [made.row("elections", life.election)["status"] for life in (VOTE, LIST)] == ["closed", "cancelled"]


def test_the_code_file_does_not_change_during_a_vote() -> None:
    made = Ledger(*VOTE.gathering(), VOTE.open())
    another = replace(LIST.amend(), changes_codes=True)
    refused(made, another, "VoteRunning")
    made.record_all([VOTE.close(), another])


def test_a_member_who_leaves_without_having_come_has_not_attended() -> None:
    assert isinstance(Ledger(*VOTE.gathering()).submit(VOTE.mark(CY, present=False)), Known)


def test_attendance_is_retracted_between_votes_unless_the_member_took_part() -> None:
    made = Ledger(*VOTE.gathering(), VOTE.open(), VOTE.issue(ANN))
    refused(made, VOTE.retract(BOB), "VoteRunning")
    made.record_all([VOTE.close(), VOTE.retract(BOB)])
    refused(made, VOTE.retract(ANN), "TookPart")
    assert isinstance(made.submit(VOTE.retract(CY)), Known)


def test_a_member_whose_attendance_was_retracted_is_not_entitled() -> None:
    refused(Ledger(*VOTE.gathering(), VOTE.retract(BOB)), VOTE.open(), "RollChanged")


def test_members_and_codes_stay_as_they_are_once_the_code_file_is_lost() -> None:
    refused(Ledger(*VOTE.planning()), VOTE.lose_code_file(), "MeetingNotBegun")
    made = Ledger(*VOTE.gathering(), VOTE.lose_code_file())
    for change in (LIST.add("new"), LIST.change_voter(CY, 2), replace(LIST.amend(), changes_codes=True)):
        refused(made, change, "CodeFileLost")


def test_attendance_is_not_retracted_without_a_look_at_the_newest_vote() -> None:
    made = Ledger(*VOTE.gathering(), VOTE.open(), VOTE.issue(ANN), VOTE.close())
    refused(made, replace(VOTE.retract(ANN), votes=[]), "VoteRunning")


def test_a_vote_is_handed_over_only_after_its_meeting() -> None:
    admin, heir = LIST.user("admin"), LIST.user("heir")
    made = Ledger(*VOTE.planning(), LIST.register("admin"), LIST.register("heir"))
    roles = {admin: "admin", heir: "organiser"}
    made.record_all(c.GrantRole(LIST.command(role), user, role, b"") for user, role in roles.items())
    alone = c.HandOver(LIST.command("vote"), VOTE.election, admin, heir)
    for early in (alone, following := replace(alone, meeting=LIST.election)):
        refused(made, early, "InAMeeting")
    made.record_all([c.HandOver(LIST.command("list"), LIST.election, admin, heir), following])


def test_nobody_arrives_between_the_adjournment_and_the_resumption() -> None:
    made = Ledger(*VOTE.gathering(), VOTE.open())
    refused(made, VOTE.adjourn(), "VoteRunning")
    made.record_all([VOTE.close(), VOTE.adjourn(), VOTE.mark(ANN, present=False, by=LIST.organiser)])
    assert isinstance(made.submit(replace(VOTE.adjourn(), command=LIST.command("again"))), Known)
    refused(made, VOTE.mark(CY), "MeetingAdjourned")
    refused(made, replace(VOTE.adjourn(False), organiser=LIST.user("stranger")), "NotOrganiser")
    made.record_all([VOTE.adjourn(False), VOTE.mark(CY)])
