"""The rules for paper ballots. The forged logs are in tests/support/attacks/paper.py."""

import pytest

from ballot.voting import commands as c
from ballot.voting import tables as t
from ballot.voting.definitions import document
from ballot.voting.paper import encode_paper
from tests.world.life import Life, accepted, refused
from tests.world.paper import PaperLife, paper_log

ADA, BO, CY = "voter 0", "voter 1", "voter 2"


@pytest.fixture
def life():
    return PaperLife()


def awaits_paper(ledger, life):
    return ledger.state.get(t.Election, life.election).awaits_paper


def test_the_first_vote_counts_and_the_second_is_refused_with_the_reason(life):
    ledger = life.until("open", life.tick(ADA), life.issue(BO))
    assert "on paper" in refused(ledger, life.issue(ADA), "AlreadyIssued")
    assert "online" in refused(ledger, life.tick(CY, BO), "VotedOnline")
    refused(ledger, life.tick(ADA), "AlreadyTicked")
    refused(ledger, life.tick(BO, undo=True), "NotTicked")
    accepted(ledger, life.issue(CY))


def test_a_wrong_tick_is_undone_and_the_member_votes_online(life):
    ledger = life.until("open", life.tick(ADA), life.tick(ADA, undo=True), life.issue(ADA), life.close())
    assert not awaits_paper(ledger, life)
    refused(ledger, life.tick(BO), "TooLate")


def test_undoing_the_last_tick_after_the_close_does_not_start_the_count(life):
    ledger = life.until("open", life.tick(ADA), life.close(), life.tick(ADA, undo=True))
    assert awaits_paper(ledger, life)
    ledger.record_all([life.tick(BO), life.tick(BO, undo=True), life.enter(encode_paper([]))])
    assert not awaits_paper(ledger, life)


def test_an_only_organisers_entry_is_final(life):
    ledger, ballots = life.until("open", life.tick(ADA, BO)), life.ballots({ADA: [0], BO: None})
    refused(ledger, life.enter(ballots), "NotClosed")
    ledger.record_all([life.close()])
    refused(ledger, life.enter(life.ballots({ADA: [0]})), "PaperDiffers")
    refused(ledger, life.enter(life.ballots({ADA: [0], BO: [0, 1]})), "BadPaperBallots")
    accepted(ledger, life.enter(ballots))
    assert not awaits_paper(ledger, life)
    refused(ledger, life.enter(life.ballots({ADA: [1], BO: [1]})), "TooLate")


def test_the_second_organiser_corrects_a_typo_and_the_first_confirms_that(life):
    typo, right = life.ballots({ADA: [0]}), life.ballots({ADA: [1]})
    ledger = life.until("open", *life.appointing(), life.tick(ADA), life.close())
    version = ledger.state.get(t.Election, life.election).paper_changed_at
    accepted(ledger, life.enter(typo, version=version))
    refused(ledger, life.confirm(typo, by="organiser"), "SecondOrganiserNeeded")
    refused(ledger, life.enter(right, by="deputy", version=version), "PaperChanged")
    accepted(ledger, life.enter(right, by="deputy"))
    refused(ledger, life.confirm(right, by="deputy"), "SecondOrganiserNeeded")
    refused(ledger, life.confirm(typo, by="organiser"), "PaperChanged")
    assert awaits_paper(ledger, life)
    accepted(ledger, life.confirm(right, by="organiser"))
    assert not awaits_paper(ledger, life)


def test_without_the_second_organiser_the_first_can_confirm(life):
    ballots = life.ballots({ADA: [0]})
    dismissal = c.Appoint(life.command("dismiss"), life.election, life.organiser, life.user("deputy"), None)
    ledger = life.until("open", *life.appointing(), life.tick(ADA), life.close(), life.enter(ballots), dismissal)
    accepted(ledger, life.confirm(ballots, by="organiser"))


def test_an_election_without_paper_takes_none():
    life = Life()
    tick = c.TickPaperVoters(life.command("tick"), life.election, life.organiser, life.eid, [life.listed(ADA)])
    refused(life.until("open"), tick, "NoPaper")


def test_the_count_has_the_paper_ballots_with_their_weights():
    log = paper_log()
    tally = document.decode(log.drafts[log.find("TallyPublished")].public["document"])
    mayor, parks = tally["questions"]
    assert mayor["rounds"][0]["votes"] == {"0": 6, "1": 6, "2": 0} and mayor["blank"] == 1
    assert parks["rounds"][0]["votes"] == {"0": 12, "1": 10}
    assert tally["paper"]["questions"][0] == {"ballots": 3, "votes": 7, "spoilt": 1, "could_change": True}
    assert tally["ballots"]["published"] == 3
