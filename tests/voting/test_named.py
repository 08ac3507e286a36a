"""The leader's decisions in a named vote. Its forged logs are in tests/support/attacks/named.py."""

import pytest
from msgspec.structs import replace

from ballot.ledger.decision import Known
from ballot.voting import commands as c
from ballot.voting import tables as t
from ballot.voting.definitions.definition import DefinitionError
from ballot.voting.drafts.documents import encode_draft
from ballot.voting.drafts.editing import draft_of
from ballot.voting.drafts.requests import DraftBody, EpochsBody
from tests.world.life import QUESTION
from tests.world.log import Ledger, accepted, refused
from tests.world.named import NamedLife

LIFE = NamedLife()
ANN, BO, CY = LIFE.voters


def opened(*commands):
    return Ledger(LIFE.register("organiser"), *LIFE.drafting(), *LIFE.opening(), *commands)


def test_the_log_shows_nothing_of_a_vote_before_the_close():
    ledger = opened(LIFE.cast(ANN), LIFE.cast(BO))
    first, second = ledger.entries[-2:]
    assert first.fields.keys() == {"election", "eid", "voter", "digest"}
    assert first.fields["digest"] != second.fields["digest"], "the same answer has the same digest"
    refused(ledger, LIFE.reveal(ANN, BO), "NotClosed")


def test_the_same_ballot_again_is_known_and_another_is_refused():
    ledger = opened(LIFE.cast(ANN))
    index = len(ledger.entries)
    refused(ledger, LIFE.cast(ANN, [1]), "AlreadyIssued")
    accepted(ledger, LIFE.close())
    assert ledger.submit(LIFE.cast(ANN)) == Known(index)
    refused(ledger, LIFE.cast(BO), "ElectionClosed")


@pytest.mark.parametrize("ballot", [b"", bytes(32), LIFE.ballot(ANN, [2]), LIFE.ballot(ANN, [0, 1])])
def test_a_ballot_that_does_not_fit_is_refused_and_uses_up_nothing(ballot):
    ledger = opened()
    refused(ledger, replace(LIFE.cast(ANN), ballot=ballot), "MalformedBallot")
    accepted(ledger, LIFE.cast(ANN))


def test_a_vote_without_ballots_is_published():
    ledger = opened(LIFE.close(), LIFE.reveal())
    assert ledger.state.get(t.Election, LIFE.election).status == "published"


def test_the_ballots_of_a_cancelled_vote_are_erased_and_never_published():
    ledger, erase = opened(LIFE.cast(ANN)), c.EraseNamedBallots(LIFE.election, 1, 99, True)
    refused(ledger, erase, "NotTallied")
    accepted(ledger, LIFE.cancel())
    refused(ledger, LIFE.reveal(ANN), "NotClosed")
    accepted(ledger, erase)


def test_a_named_vote_has_no_epochs():
    with pytest.raises(DefinitionError, match="no epochs"):
        encode_draft(draft_of(DraftBody("Board", [QUESTION], epochs=EpochsBody(), scheme="open")))
