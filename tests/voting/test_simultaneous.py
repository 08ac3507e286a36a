"""Two requests that were made from the same state pass their workers' checks. The leader refuses the second."""

import pytest
from msgspec.structs import replace

from ballot.voting import commands as c
from ballot.voting.codes import organiser_key
from ballot.voting.election.roll import roll_version
from tests.world.life import Ledger, Life, accepted, refused
from tests.world.meeting import Vote
from tests.world.mixnet import MixVote

LIFE = Life(trustees=2)
KEY, OTHER_KEY = (organiser_key(bytes([number]) * 32).public for number in (1, 2))


def give(who, holders=(), key=KEY):
    command, keys = LIFE.command("give", who, key), [(LIFE.listed(who), key)]
    return c.GiveCodes(command, LIFE.election, LIFE.organiser, keys, key_holders=[*map(LIFE.listed, holders)])


def add(who, holders=()):
    command = LIFE.add(who)
    return replace(command, voters=[replace(command.voters[0], key=KEY)], key_holders=[*map(LIFE.listed, holders)])


def edit(who, holders=(), old=None):
    added, command = add(who, holders), LIFE.command("edit", who)[:16]
    edits = [c.VoterEdit(old and LIFE.listed(old), added.voters[0])]
    return c.EditRoll(command, LIFE.election, LIFE.organiser, edits, key_holders=added.key_holders)


TAKE_THE_KEY = pytest.mark.parametrize(("take", "who"), [(give, "voter 1"), (add, "new"), (edit, "new")])


@TAKE_THE_KEY
@pytest.mark.parametrize("holders", [[], ["voter 0"]])
def test_two_voters_do_not_get_the_same_code(take, who, holders):
    refused(LIFE.until("draft", give("voter 0")), take(who, holders), "KeyReused")


@TAKE_THE_KEY
def test_a_code_that_has_ended_goes_to_another_voter_in_a_draft(take, who):
    for ending in (LIFE.change_voter("voter 0", 0), give("voter 0", key=OTHER_KEY)):
        accepted(LIFE.until("draft", give("voter 0"), ending), take(who, ["voter 0"]))


def test_a_corrected_member_keeps_the_code():
    accepted(LIFE.until("draft", give("voter 0")), edit("new", ["voter 0"], old="voter 0"))


def test_an_election_does_not_open_with_weights_that_have_changed_since_they_were_read():
    """Its definition would lack a class, and could have epochs although there are several."""
    made = LIFE.until("draft")
    opening = LIFE.open(roll_version=roll_version(made.state, LIFE.election))
    accepted(made, LIFE.change_voter("voter 0", 2))
    refused(made, opening, "RollChanged")
    accepted(LIFE.until("draft"), opening)


def test_a_released_key_is_not_reported_lost(monkeypatch):
    monkeypatch.setattr(
        "ballot.schemes.blind.voting.lost_keys.key_problem", lambda *key: ""
    )  # Those of a `Life` are made up.
    made = LIFE.until("published", LIFE.release(1))
    assert "released" in refused(made, LIFE.lose_key(1), "TooLate")
    accepted(made, LIFE.lose_key(2))


def test_nor_is_a_key_of_the_mix_net_whose_shares_are_accepted():
    vote = MixVote(Ledger()).open().vote().close().begin().advance([0, 1, 2], [0, 1])
    assert "shares" in refused(vote.log, c.LoseMixKey(vote.election, vote.user(1), 1, "Ada"), "TooLate")
    accepted(vote.log, c.LoseMixKey(vote.election, vote.user(2), 2, "Zoë"))


def test_a_code_is_not_given_with_a_code_file_that_was_exchanged_since_it_was_read():
    made = LIFE.until("draft")
    refused(made, replace(give("voter 0"), draft_version=1), "DraftChanged")
    accepted(made, replace(give("voter 0"), draft_version=2))


VOTE = Vote(Life("meeting", trustees=0))


@pytest.mark.parametrize(
    ("before", "refusals"),
    [
        (VOTE.planning(), {"debate": "MeetingNotBegun"}),
        ([*VOTE.gathering(), VOTE.open()], {"debate": "VoteRunning"}),
        ([*VOTE.gathering(), VOTE.open(), VOTE.close()], {}),
        ([*VOTE.arriving(), VOTE.end()], {"debate": "MeetingEnded", "items": "MeetingEnded"}),
    ],
)
def test_the_agenda_changes_only_as_the_state_of_the_meeting_allows(before, refusals):
    for part in ("record", "items", "debate"):
        made = Ledger(*VOTE.meeting.people(), *before)
        command = c.WriteAgenda(VOTE.command("write"), VOTE.meeting.election, VOTE.organiser, b"agenda", 0, part)
        if part in refusals:
            refused(made, command, refusals[part])
        else:
            accepted(made, command)
