"""The leader's decisions on a meeting's item that needs no vote."""

import pytest
from msgspec.structs import replace

from ballot.ledger.decision import Known
from ballot.voting import commands as c
from tests.world.life import Ledger, Life, accepted, refused
from tests.world.meeting import Vote

LIST = Life("meeting")
VOTE = Vote(LIST)
DECLARE = VOTE.declare()
DROP = VOTE.drop()


def kinds(events):
    return [event.kind for event in events]


def test_a_declared_item_is_neither_amended_nor_opened_nor_declared_again():
    ledger = Ledger(*VOTE.arriving())
    assert kinds(accepted(ledger, DECLARE)) == ["UnopposedDeclared"]
    assert isinstance(ledger.submit(DECLARE), Known)
    refused(ledger, replace(VOTE.amend(), command=b"another command!"), "NotADraft")
    refused(ledger, VOTE.call_and_open(), "BadRuling")


@pytest.mark.parametrize(
    ("commands", "refusal"),
    [
        (VOTE.planning(), "MeetingNotBegun"),
        ([*VOTE.arriving(), VOTE.adjourn()], "MeetingAdjourned"),
        ([*VOTE.arriving(), VOTE.end()], "MeetingEnded"),
        ([*VOTE.arriving(), VOTE.cancel()], "NotADraft"),
    ],
)
def test_officers_are_declared_only_while_the_meeting_sits(commands, refusal):
    refused(Ledger(*commands), DECLARE, refusal)


@pytest.mark.parametrize("command", [DECLARE, DROP])
def test_the_item_must_belong_to_the_meeting(command):
    refused(Ledger(*VOTE.arriving()), replace(command, meeting=bytes(16)), "UnknownMeeting")


def test_a_dropped_item_gets_its_earlier_draft_back():
    ledger = Ledger(*VOTE.arriving(), DECLARE)
    refused(ledger, replace(DROP, version=DROP.version - 1), "DraftChanged")
    assert kinds(accepted(ledger, DROP)) == ["ElectionAmended", "ElectionCancelled"]
    assert isinstance(ledger.submit(DROP), Known)


@pytest.mark.parametrize("ending", [VOTE.end(), c.CancelElection(LIST.election, LIST.organiser)])
def test_what_was_declared_outlasts_its_meeting(ending):
    assert kinds(accepted(Ledger(*VOTE.arriving(), DECLARE, ending), DROP)) == ["ElectionCancelled"]
