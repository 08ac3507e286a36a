"""What the leader decides on a late statement, a correction that is sent again, the result's mail and a successor."""

import pytest
from msgspec.structs import replace

from ballot.voting import tables as t
from tests.world.life import refused
from tests.world.next_vote import NextVote

LIFE = NextVote()
COPY = LIFE.copy().election


def test_a_corrected_draft_takes_the_place_of_an_election_once() -> None:
    made = LIFE.until("voted", LIFE.copy(), LIFE.copy(2))
    refused(made, replace(LIFE.reissue(made), roll_version=1), "RollChanged")
    refused(made, replace(LIFE.reissue(made), organiser=LIFE.user("voter 0")), "NotOrganiser")
    made.record_all([LIFE.reissue(made)])
    original, copy = (made.state.get(t.Election, name) for name in (LIFE.election, COPY))
    assert (original.status, original.replaced_by, copy.replaces) == ("cancelled", COPY, LIFE.election)
    refused(made, LIFE.reissue(made, 2), "CannotReissue")


@pytest.mark.parametrize(("stage", "refusal"), [("draft", "CannotReissue"), ("closed", "TooLate")])
def test_a_draft_and_a_closed_election_are_not_replaced(stage: str, refusal: str) -> None:
    made = LIFE.until(stage, LIFE.copy())
    refused(made, LIFE.reissue(made), refusal)


def test_a_statement_is_for_a_candidate_on_a_running_ballot() -> None:
    made = LIFE.until("open", LIFE.statement("x" * 10_000))
    refused(made, LIFE.statement(name="No"), "UnknownCandidate")
    refused(made, LIFE.statement(option=2), "UnknownCandidate")
    refused(LIFE.until("closed"), LIFE.statement(), "NotOpen")


def test_the_mail_with_the_result_is_ordered_ahead_and_called_off() -> None:
    made = LIFE.until("open")
    for again, wanted in enumerate([False, True, True, False, False, True]):
        made.submit(LIFE.schedule_result(wanted, again))
        order = made.state.get(t.MailOrder, LIFE.election, "result")
        assert bool(order and order.round != order.claimed_round) == wanted
    refused(LIFE.until("tallied"), LIFE.schedule_result(), "TooLate")


def test_a_successor_gets_the_elections_and_the_role() -> None:
    made, heir = LIFE.until("tallied", LIFE.copy(), LIFE.register("heir")), LIFE.user("heir")
    refused(made, LIFE.pass_on("organiser"), "OwnSuccessor")
    refused(made, LIFE.pass_on("nobody"), "UnknownUser")
    made.record_all([LIFE.pass_on()])
    assert {made.state.get(t.Election, name).organiser for name in (LIFE.election, COPY)} == {heir}
    assert not made.state.get(t.Role, heir, "organiser").withdrawn_at
    refused(made, LIFE.pass_on("voter 0"), "RoleMissing")
