"""A show of hands as one decision of the leader."""

import pytest
from msgspec.structs import replace

from ballot.ledger.decision import Known
from ballot.voting import commands as c
from ballot.voting.election.show_of_hands import in_batches
from tests.world.life import Ledger, Life, accepted, refused
from tests.world.meeting import Vote

LIST = Life("meeting")
VOTE = Vote(LIST)
BY_HAND = VOTE.by_hand()
KINDS = ["VotersAdded", "RollFrozen", "RollCalled", "ElectionOpened", "PaperVotersTicked", "ElectionClosed"]


def state(ledger):
    row = ledger.row("elections", VOTE.election)
    return row["status"], row["voted_offline"]


def test_the_opening_the_ticks_and_the_close_are_one_decision():
    ledger = Ledger(*VOTE.arriving())
    assert [event.kind for event in accepted(ledger, BY_HAND)] == KINDS
    assert state(ledger) == ("closed", 2)
    assert isinstance(ledger.submit(BY_HAND), Known)


@pytest.mark.parametrize("committed", range(1, len(KINDS)))
def test_after_a_change_of_leader_the_same_command_records_the_rest(committed):
    ledger = Ledger(*VOTE.arriving())
    before = len(ledger.entries)
    accepted(ledger, BY_HAND)
    ledger.rewind(before + committed)
    accepted(ledger, BY_HAND)
    assert state(ledger) == ("closed", 2)


def test_it_does_not_end_a_vote_on_the_phones():
    ledger = Ledger(*VOTE.arriving(), VOTE.call_and_open())
    refused(ledger, BY_HAND, "AlreadyOpened")
    refused(ledger, replace(BY_HAND, opening=None), "AlreadyOpened")


def test_it_leaves_nobody_a_phone():
    [batch] = BY_HAND.batches
    refused(Ledger(*VOTE.arriving()), replace(BY_HAND, batches=[c.TickBatch(batch.voters[:1])]), "RollChanged")


def test_one_order_signs_at_most_a_thousand_voters_in_the_order_of_their_ids():
    voters = [number.to_bytes(16) for number in range(2001)]
    assert in_batches(reversed(voters)) == [voters[:1000], voters[1000:2000], voters[2000:]]


def test_whoever_was_marked_present_by_mistake_can_be_taken_off_once_the_vote_is_annulled():
    ann, bob = VOTE.voters
    annulment = c.AnnulVote(VOTE.election, VOTE.organiser, LIST.election, "A member was not there.")
    ledger = Ledger(*VOTE.arriving(), BY_HAND)
    refused(ledger, VOTE.retract(bob), "TookPart")
    accepted(ledger, annulment)
    accepted(ledger, VOTE.retract(bob))

    ledger = Ledger(*VOTE.gathering(), VOTE.open(), VOTE.issue(ann), VOTE.close(), annulment)
    refused(ledger, VOTE.retract(ann), "TookPart")
