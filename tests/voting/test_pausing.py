"""The leader's decisions on a pause, a resumption and the votes after it."""

import pytest
from msgspec.structs import replace

from ballot.ledger.decision import Known
from ballot.voting import commands as c
from ballot.voting import tables as t
from ballot.voting.decide import decide, reads
from ballot.voting.election.pausing import RETURN_US
from ballot.voting.outages import Outage, allows_double_votes, outages_during
from tests.world.election import ELECTION, ORGANISER, make_credential
from tests.world.log import OnlyWhatWasRead
from tests.world.paused import CLOSES_US, GIVER, HOLDER, KEPT, LATE, PAUSE, RESUME, RETURNING, RecoveredLog

CLOSE = c.CloseElection(ELECTION, ORGANISER)


def decided(log, command, now_us=0):
    return decide(OnlyWhatWasRead(log.state, reads(command)), command, now_us or log.entries[-1].time_us + 1)


def kinds(decision):
    return [event.kind for event in decision]


def credential_for(log, voter):
    return c.IssueCredential(ELECTION, log.eid, voter.id, *make_credential(log.eid, voter)[:2])


@pytest.fixture
def resumed():
    return RecoveredLog().then(PAUSE, RESUME)


def test_a_pause_ends_the_unused_proxies_and_a_retry_changes_nothing():
    log = RecoveredLog()
    assert kinds(decided(log, PAUSE)) == ["ElectionPaused"]
    log.then(PAUSE)
    giver = log.state.get(t.Proxy, ELECTION, GIVER.id)
    assert (giver.holder, giver.turn, log.state.get(t.Proxy, ELECTION, HOLDER.id).held) == (b"", 2, 0)
    assert log.state.get(t.ProxyCount, ELECTION).given == 0
    assert decided(log, PAUSE) == Known(len(log.entries))


def test_an_election_that_has_gone_on_is_not_paused():
    log = RecoveredLog()
    assert decided(log.then(credential_for(log, LATE)), PAUSE).name == "CannotPause"


def test_nobody_votes_or_closes_during_a_pause_but_a_kept_ballot_gets_its_receipt():
    log = RecoveredLog().then(PAUSE)
    assert decided(log, credential_for(log, LATE)).name == "ElectionPaused"
    assert decided(log, c.CloseElection(ELECTION, b""), CLOSES_US).name == "ElectionPaused"
    assert decided(log, c.CastBallot(ELECTION, log.kept_ballot)) == Known(log.find("BallotCast") + 1)


@pytest.mark.parametrize(
    ("remaining_us", "refusal"),
    [(RETURN_US + 1, None), (RETURN_US, "TooLittleTime"), (1, "TooLittleTime"), (0, "TooLate")],
)
def test_a_resumption_leaves_voters_a_day(remaining_us, refusal):
    assert getattr(decided(RecoveredLog().then(PAUSE), RESUME, CLOSES_US - remaining_us), "name", None) == refusal


def test_only_an_organiser_decides_on_a_paused_election():
    log = RecoveredLog().then(PAUSE)
    assert decided(log, replace(RESUME, organiser=KEPT.id)).name == "NotOrganiser"
    assert decided(log, c.CancelPaused(ELECTION, KEPT.id)).name == "NotOrganiser"
    cancelling = c.CancelPaused(ELECTION, ORGANISER)
    assert decided(log.then(cancelling), cancelling) == Known(len(log.entries))


def test_an_early_close_waits_for_a_day_or_for_everybody(resumed):
    return_us = resumed.state.get(t.Election, ELECTION).resumed_us + RETURN_US
    assert decided(resumed, CLOSE, return_us - 1).name == "TooLittleTime"
    assert kinds(decided(resumed, CLOSE, return_us)) == ["ElectionClosed"]
    resumed.then(*map(resumed.signed_in, (RETURNING, LATE, GIVER)))
    assert decided(resumed, CLOSE).name == "TooLittleTime"
    assert kinds(decided(resumed.then(resumed.signed_in(HOLDER)), CLOSE)) == ["ElectionClosed"]


@pytest.mark.parametrize("recorded", [0, 1, 2])
@pytest.mark.parametrize("is_overtaken", [False, True])
def test_a_retry_records_what_a_crash_left_out_and_nothing_twice(resumed, recorded, is_overtaken):
    command = resumed.signed_in(RETURNING)
    before = len(resumed.entries)
    resumed.then(command).rewind(before + recorded)
    if is_overtaken:
        resumed.then(resumed.signed_in(LATE))
    assert kinds(decided(resumed, command)) == ["CredentialIssued", "CastAnnounced", "BallotCast"][min(recorded, 1) :]
    resumed.then(command)
    assert decided(resumed, command) == Known(len(resumed.entries))
    another_ballot = resumed.signed_in(GIVER).body
    assert decided(resumed, replace(command, body=another_ballot)).name == "AlreadyIssued"


def test_a_signed_in_ballot_needs_a_blind_signature_that_verifies(resumed):
    command = resumed.signed_in(RETURNING)
    assert decided(resumed, replace(command, blind_sig=resumed.signed_in(LATE).blind_sig)).name == "BadCredential"


def test_a_voter_in_the_backup_gets_neither_a_second_vote_nor_her_receipt_by_login(resumed):
    assert decided(resumed, replace(resumed.signed_in(LATE), voter=KEPT.id)).name == "AlreadyIssued"
    assert decided(resumed, replace(resumed.signed_in(KEPT), body=resumed.kept_ballot)).name == "AlreadyCast"


OUTAGES = [Outage(5, 40, 50), Outage(20, 190, 200), Outage(30, 290, 300)]


@pytest.mark.parametrize(
    ("columns", "recoveries"),
    [({}, [20, 30]), ({"closed_at": 25}, [20]), ({"opens_us": 201}, [30]), ({"opened_at": 0}, [])],
)
def test_an_outage_concerns_the_elections_in_which_people_could_vote(columns, recoveries):
    election = t.Election(ELECTION, **{"opened_at": 10} | columns)
    assert [outage.recovered_at for outage in outages_during(election, OUTAGES)] == recoveries


@pytest.mark.parametrize(
    ("scheme", "first_pause", "last_vote", "is_possible"),
    [
        ("blind", 0, 21, True),
        ("blind", 0, 19, False),
        ("blind", 22, 40, False),
        ("blind", 32, 40, True),
        ("open", 0, 21, False),
    ],
)
def test_double_votes_need_credentials_and_a_vote_after_a_recovery_without_a_pause(
    scheme, first_pause, last_vote, is_possible
):
    election = t.Election(ELECTION, opened_at=10, scheme=scheme)
    assert allows_double_votes(election, OUTAGES, first_pause, last_vote) == is_possible
