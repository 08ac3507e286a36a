"""The rules for paper ballots. The forged logs are in tests/support/attacks/paper.py."""

import pytest
from msgspec.structs import replace

from ballot.voting import commands as c
from ballot.voting import tables as t
from ballot.voting.definitions import document
from ballot.voting.paper import encode_paper
from ballot.voting.versions import version_needed
from tests.support.auditing import audited, only
from tests.support.exporting import as_bytes
from tests.support.statements import checked
from tests.world.election import ELECTION, ORGANISER
from tests.world.life import Life, accepted, refused
from tests.world.paper import VOTERS, PaperLife, WithPaper, batch, paper_log, unsealed_entry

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


def test_the_leader_checks_ballots_before_it_seals_them(life):
    ledger = life.until("open", *life.appointing(), life.tick(ADA, BO))
    refused(ledger, life.enter(life.ballots({ADA: [0]})), "NotClosed")
    ledger.record_all([life.close()])
    refused(ledger, life.enter(life.ballots({ADA: [0]})), "PaperDiffers")
    refused(ledger, life.enter(life.ballots({ADA: [0], BO: [0, 1]})), "BadPaperBallots")


def test_the_leader_never_records_ballots_unsealed_while_they_await_a_second_organiser(life):
    ledger = life.until("open", *life.appointing(), life.tick(ADA), life.close())
    unsalted = replace(life.enter(life.ballots({ADA: [0]})), salt=None)
    refused(ledger, unsalted, "PaperChanged")
    assert "salt" in refused(ledger, replace(unsalted, order=bytes(112)), "BadOrder")


def test_a_final_entry_replaces_a_sealed_one(life):
    typo, right = life.ballots({ADA: [0]}), life.ballots({ADA: [1]})
    dismissal = c.Appoint(life.command("dismiss"), life.election, life.organiser, life.user("deputy"), None)
    ledger = life.until("open", *life.appointing(), life.tick(ADA), life.close(), life.enter(typo), dismissal)
    accepted(ledger, life.enter(right))
    assert ledger.state.get(t.PaperBallots, life.election).document == right
    refused(ledger, life.confirm(typo, by="organiser"), "TooLate")


def test_only_sealed_ballots_wait_for_the_end_of_an_upgrade(life):
    entry = life.enter(life.ballots({ADA: [0]}))
    assert version_needed(entry) == 11
    assert version_needed(replace(entry, salt=None)) < 11
    assert version_needed(c.ConfirmPaperBallots(entry.command, life.election, life.organiser, bytes(32))) < 11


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


class EnteredTwice(WithPaper):
    """The first entry also has the ballot of a member whose tick is then taken back."""

    def _enter_first(self, ballots):
        self.carry_out(c.EnterPaperBallots(b"once" * 4, ELECTION, ORGANISER, self.eid, ballots, salt=b"1" * 32))

    def _enter(self, ballots):
        named = ELECTION, ORGANISER, self.eid
        self.carry_out(c.TickPaperVoters(b"more" * 4, *named, [self.mistaken]))
        self._enter_first(encode_paper([*self.batches, batch([self.mistaken], [[1], [0]])]))
        self.carry_out(c.TickPaperVoters(b"less" * 4, *named, [self.mistaken], undo=True))
        super()._enter(ballots)


class FirstEnteredBeforeTheUpgrade(EnteredTwice):
    def _enter_first(self, ballots):
        self.add(unsealed_entry(self.eid, ballots))


@pytest.mark.parametrize(("course", "is_exposed"), [(EnteredTwice, False), (FirstEnteredBeforeTheUpgrade, True)])
def test_both_audits_say_whether_replaced_paper_ballots_may_give_a_vote_away(course, is_exposed):
    export = as_bytes(course(VOTERS, attested=True).records())
    assert only(audited(export)).result.poll.exposed_by_reentry == is_exposed
    keys = [statement["key"] for statement in checked(export)[ELECTION]["statements"]]
    assert ("charts.paper.reentered" in keys) == is_exposed
