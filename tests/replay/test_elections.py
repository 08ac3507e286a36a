"""Audits of other elections: cancelled, disputed, with trustees, with weights, with a roll that changed."""

from dataclasses import replace

import pytest

from ballot.ledger.format import rsa
from ballot.schemes.blind.voting.trustee import usable
from ballot.voting.choice import encode_choice
from tests.support.attacks.base import amended, edit, inserted, said, with_board
from tests.support.attacks.count import ATTESTED, RELEASED, SEEDS, dissent, one_vote_moves, tally_of, told
from tests.support.attacks.verdicts import ASKED, verdict_log
from tests.support.auditing import audited, found, only
from tests.support.changed_logs import cancelled, mended_log
from tests.world.election import (
    ANSWERS,
    ElectionLog,
    make_body,
    make_credential,
    trustee_election_log,
    weighted_log,
)
from tests.world.keys import factors_of, trustee_key
from tests.world.log import Draft, seal_drafts


@pytest.mark.parametrize("erased", [True, False])
def test_the_casts_of_a_cancelled_election_may_be_erased(erased: bool) -> None:
    report = audited(cancelled(erased=erased))
    assert (report.findings, only(report).status) == ([], "cancelled")


def test_verdicts_are_counted_again() -> None:
    report = audited(verdict_log().records())
    assert (report.findings, only(report).recounted) == ([], True)
    assert [result["verdict"] for result in tally_of(verdict_log())["questions"]] == list(ASKED)


def test_a_node_that_disputes_a_count_is_named_and_told_whose_count_is_right(log: ElectionLog) -> None:
    value = tally_of(log)
    one_vote_moves(value)
    changed = amended(told(log, value), ATTESTED, **said(log, ATTESTED) | {"agrees": False})
    hidden = [draft for draft in changed if draft.kind not in (SEEDS, RELEASED)]
    for records, names, right in (
        (dissent(log), {"TallyDisputed"}, "the published one"),
        (seal_drafts(changed), {"TallyDisputed", "TallyDiffers"}, "that of node 1"),
        (seal_drafts(hidden), {"TallyDisputed", "CannotRecount"}, "not known"),
    ):
        report = audited(records)
        assert found(report) == names
        assert report.findings[-1].detail == (
            f"node 1 attests another count than the published one; the count made here is {right}"
        )
        assert only(report).disputed and only(report).dissenting == [1]


# -- trustees


def test_a_bad_key_counts_as_withheld_and_the_third_trustee_replaces_it() -> None:
    """What is recounted from: without the seeds, every ballot with the keys."""
    log, (p, q) = trustee_election_log(), factors_of(1)
    first = log.find(RELEASED)
    drafts = [draft for draft in amended(log.drafts, RELEASED, p=p, q=q) if draft.kind != SEEDS]
    third = Draft(RELEASED, log.drafts[first].public | {"number": 1, "p": p, "q": q})
    assert found(audited(seal_drafts(drafts))) == {"BadTrusteeKey", "CannotRecount"}
    assert found(audited(seal_drafts(inserted(drafts, first + 2, [third])))) == {"BadTrusteeKey"}


def test_what_the_audit_takes_for_a_key_the_nodes_take_for_one() -> None:
    (p, q), n = factors_of(1), rsa.modulus(trustee_key(1))
    assert usable([(1, n, p, q), (2, rsa.modulus(trustee_key(2)), p, q), (3, n, q, p)]) == {1: (p, q)}


# -- weights


def test_a_silent_vote_is_worth_the_most_that_it_could_weigh() -> None:
    """The ballots of weight 1 and 5 are valid; the other one of weight 5 is invalid, the other of weight 1 claimed."""
    report = audited(weighted_log().records())
    numbers = only(report).accounting
    assert report.findings == []
    assert (numbers.valid, numbers.invalid, numbers.silent, numbers.silent_votes) == (2, 1, 0, 5)


def test_a_registrar_that_gives_a_voter_more_weight_than_the_roll_is_caught() -> None:
    log = weighted_log()
    blinded, blind_sig, _ = make_credential(log.eid, replace(log.voters[0], weight=5))
    assert "BlindSignature" in found(audited(edit("CredentialIssued", blinded=blinded, blind_sig=blind_sig)(log)))


def test_a_registrar_that_mints_heavier_ballots_than_it_issued_credentials_for_is_caught() -> None:
    """The number of ballots is right: only that of weight 5 is not."""
    log = weighted_log()
    bodies = [log.bodies[1]]
    for voter in (log.voters[0], log.voters[2]):
        credential = make_credential(log.eid, replace(voter, weight=5))[2]
        bodies.append(make_body(log.definition, log.eid, voter, credential, encode_choice(ANSWERS[0])))
    report = audited(with_board(log, bodies))
    (finding,) = [finding for finding in report.findings if finding.name == "CredentialsMinted"]
    assert finding.detail == "3 ballots of weight 5 and 0 unused credentials, 2 were issued: the registrar minted 1"
    minting = only(report).minting
    assert minting is not None and (minting.weight, minting.excess) == (5, 1)


# -- a roll that was mended in the draft, and that grows while the election runs because its own rules say so


def test_the_audit_counts_who_came_late_and_not_who_left() -> None:
    report = audited(mended_log().records())
    assert report.findings == []
    assert (only(report).accounting.roll, only(report).accounting.issued) == (5, 4)


@pytest.mark.parametrize("changes", [{"step": 0}, {"weight": 1, "step": 1}, {"voter": b"nobody.........."}])
def test_a_roll_that_is_changed_otherwise_than_the_rules_allow_is_found(changes: dict[str, object]) -> None:
    assert "VoterChangedWrongly" in found(audited(edit("VoterChanged", 1, **changes)(mended_log())))
