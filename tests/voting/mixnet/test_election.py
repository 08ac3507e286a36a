"""The leader's decisions and the nodes' rules in a mix-net election. Forged logs are in the catalogue of attacks."""

import pytest
from msgspec.structs import replace

from ballot.ledger.decision import Known
from ballot.replay.rebuild.memory import entries_of
from ballot.schemes.mixnet.voting import counting, parts
from ballot.schemes.mixnet.voting.ballots import cast_message
from ballot.schemes.mixnet.voting.steps import finish
from ballot.voting import commands as c
from ballot.voting.cryptography.ed25519 import SigningKey
from ballot.voting.decide import decide
from ballot.voting.definitions import document
from ballot.voting.definitions.definition import DefinitionError, Question
from ballot.voting.definitions.epochs import Epochs
from ballot.voting.drafts.documents import encode_draft
from ballot.voting.drafts.draft import ElectionDraft
from ballot.voting.election.giving_up import PATIENCE_US
from ballot.voting.rules import asks, check
from tests.support.attacks.mixnet import FORGERIES, MIXNET_ATTACKS, before_forgery, counted_with_a_forgery, forged_steps
from tests.support.auditing import audited
from tests.support.mixnet import fault_of, shifted
from tests.world.held_mixnet import closed_held_vote, held_mixnet_log
from tests.world.log import Ledger, OnlyWhatWasRead, State, accepted, refused
from tests.world.mixnet import ANSWERS, QUESTIONS, VOTERS, MixVote, mixnet_log, written_names_log


def vote_in_ledger(**options):
    return MixVote(Ledger(), **options)


def counting_vote(**options):
    return vote_in_ledger(**options).open().vote().close().begin()


def tally_of(log):
    return document.decode(log.entries[log.find("TallyPublished")].fields["document"])


# -- whole elections


def test_the_count_has_weights_and_an_invalid_ballot_and_passes_the_audit():
    tally, report = tally_of(mixnet_log()), audited(mixnet_log().records())
    assert (tally["ballots"], tally["weights"]) == ({"published": 4, "valid": 3, "invalid": 1}, {"1": 2, "5": 1})
    assert tally["questions"][0]["winners"] == [2]
    assert report.passed, report.findings
    [rejected] = report.to_json()["elections"][0]["rejected_steps"]
    assert (rejected["kind"], rejected["author"], rejected["fault"]) == ("shuffle", 3, "ShuffleProof")


def test_written_names_are_counted():
    report = audited(written_names_log().records())
    assert report.passed and report.elections[0].recounted
    assert "Zoë Ng".encode() in document.encode(tally_of(written_names_log()))


def test_codes_paper_and_a_withdrawal_are_counted():
    tally, report = tally_of(held_mixnet_log()), audited(held_mixnet_log().records())
    assert report.passed and report.elections[0].recounted, report.findings
    chair, motion = tally["questions"]
    assert (chair["winners"], motion["heads"]["verdict"], tally["paper"]["ballots"]) == ([1], "carried", 1)


def test_the_count_starts_after_both_the_wait_and_the_paper_which_then_cannot_change():
    vote = closed_held_vote()

    def refusal(command):
        return decide(vote.log.state, command, vote.log.entries[-1].time_us)

    assert refusal(vote.paper_entry("early")).name == "CountWaits"
    for step in (vote.allow_count, vote.enter_paper):
        assert "held back" in refusal(c.StartMix(vote.election, 1)).detail
        step()
    assert refusal(vote.begin().paper_entry("again")).name == "TooLate"


def test_an_election_without_ballots_is_counted():
    vote = vote_in_ledger(k=2, n=2).open().close().count()
    assert document.decode(vote.row.tally)["ballots"]["published"] == 0


def test_neither_the_shuffles_nor_the_choice_of_trustees_changes_the_result_or_the_lot():
    first, second = counting_vote().advance([0, 1, 2], [0, 1, 2]), counting_vote().advance([0, 3, 1], [0, 3, 2])
    assert first.document() == second.document()
    assert document.decode(first.document())["lot"] == first.mix.lot_seed().hex()


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        ({"epochs": Epochs(600_000_000, 20)}, "no epochs"),
        ({"questions": [Question("?", "approval", [*"ABCDEFGHIJ"], 10, write_ins=10)] * 2}, "fewer choices"),
    ],
)
def test_a_draft_that_the_mix_net_cannot_hold_is_refused(changes, reason):
    with pytest.raises(DefinitionError, match=reason):
        encode_draft(replace(ElectionDraft("Board", QUESTIONS, 0, 0, scheme="mixnet"), **changes))


NOT_VOID = ("StepDisputed", "TallyDiffers")
"""What only an audit, or a node's own count, can find."""


@pytest.mark.parametrize(
    "title",
    [title for title, attack in MIXNET_ATTACKS.items() if title not in FORGERIES and attack.name not in NOT_VOID],
)
def test_a_node_voids_a_forged_entry_for_the_same_reason_as_the_audits(title):
    attack, node = MIXNET_ATTACKS[title], State()
    for entry in entries_of(attack.make(None)):
        if fault := check(OnlyWhatWasRead(node, asks(entry)), entry):
            break
        node.apply(entry)
    assert (entry.kind, fault) == (attack.at, attack.name)


# -- the key


def test_a_complaint_ends_the_attempt_and_nothing_of_it_counts_in_the_next():
    vote = vote_in_ledger().draft().enrol()
    old_deal = vote.deal(1)
    vote.take_rounds(vote.deal).do(vote.complaint(2, 1))
    assert vote.attempt is None
    vote.do(vote.start())
    refused(vote.log, old_deal, "CeremonyOutOfTurn")
    refused(vote.log, replace(old_deal, attempt=2), "TrusteeSignature")
    accepted(vote.log, vote.take_rounds().opening())


def test_a_changed_list_of_trustees_needs_a_new_key():
    vote = vote_in_ledger().draft().enrol().take_rounds()
    keys = vote.keys()
    vote.do(c.WithdrawTrustee(vote.command("withdraw"), vote.election, vote.organiser, vote.user(3)))
    refused(vote.log, vote.opening(keys), "TrusteeMissing")


def test_an_opening_that_is_taken_back_needs_a_new_key_of_the_servers():
    vote = vote_in_ledger(k=1, n=1)
    vote.drafted = replace(vote.drafted, opens_us=2**52)
    vote.open().do(c.TakeOpeningBack(vote.command("back"), vote.election, vote.organiser))
    refused(vote.log, vote.opening(), "KeyReused")
    vote.servers_seed = bytes(32)
    accepted(vote.log, vote.opening())


# -- ballots


def test_a_voter_has_one_ballot_and_gets_its_entry_again_after_the_close():
    vote = vote_in_ledger().open()
    index = vote.do(ballot := vote.ballot(VOTERS[0], ANSWERS[0]))
    refused(vote.log, vote.ballot(VOTERS[0], ANSWERS[1]), "AlreadyIssued")
    refused(vote.log, replace(ballot, voter=VOTERS[1].id), "BallotProof")
    refused(vote.log, replace(vote.ballot(VOTERS[1], ANSWERS[1]), weight_class=1), "WrongClass")
    assert vote.close().log.submit(ballot) == Known(index)
    refused(vote.log, vote.ballot(VOTERS[1], ANSWERS[1]), "ElectionClosed")


@pytest.mark.parametrize("weight", [0, 5])
def test_no_change_of_the_roll_removes_a_ballot_or_moves_it_to_another_class(weight):
    vote = vote_in_ledger(late_voters=True).open().vote(ANSWERS[:1])
    change = c.ChangeVoter(vote.command("change"), vote.election, vote.organiser, VOTERS[0].id, weight, vote.row.eid)
    refused(vote.log, change, "NotADraft" if weight else "AlreadyIssued")


def test_a_voting_code_signs_the_very_ballot():
    vote, key, voter = vote_in_ledger().open(), SigningKey(bytes(range(32))), VOTERS[0]
    vote.log.append(
        "CodesGiven", {"election": vote.election, "eid": b"", "keys": [(voter.id, key.public)], "replaced": 0}
    )
    ballot, other = vote.ballot(voter, ANSWERS[0]), vote.ballot(voter, ANSWERS[1])
    signature = key.sign(cast_message(ballot.eid, voter.id, b"", 0, ballot.ballot))
    refused(vote.log, ballot, "CodeNeeded")
    refused(vote.log, replace(other, signature=signature), "BadSignature")
    accepted(vote.log, replace(ballot, signature=signature))


# -- steps


@pytest.mark.parametrize("title", FORGERIES)
def test_a_node_names_the_fault_of_a_forged_step_and_its_rejection_changes_nothing(title):
    kind, fault, data = forged_steps()[title]
    vote = before_forgery(kind)
    forged, before = vote.signed(vote.step(kind, 1), data), vote.turns.count
    assert fault_of(vote.mix.accept, forged) == fault == FORGERIES[title]
    vote.decide(vote.send(forged), fault)
    assert (vote.turns.count, vote.turns.turn_of(1), vote.turns.turn_of(3)) == (before, kind, kind)


def test_a_result_that_rests_on_wrong_shares_is_not_recounted():
    report = audited(counted_with_a_forgery().log.records())
    assert [finding.name for finding in report.findings] == ["DecryptionProof", "CannotRecount"]


def test_a_shuffle_that_loses_a_race_is_discarded():
    vote = counting_vote().advance([0])
    slow = vote.send(late := vote.step("shuffle", 2))
    [stale] = vote.parts(vote.step("shuffle", 3))
    vote.advance([1])
    assert isinstance(vote.log.submit(vote.attestation(slow, 1)), Known)
    refused(vote.log, stale, "StepOutOfTurn")
    assert vote.turns.shufflers == [0, 1]
    assert vote.advance([2]).mix.lists[0] != late.data[: len(vote.mix.lists[0])]


def test_a_half_sent_step_holds_nobody_up_and_can_be_begun_again(monkeypatch):
    for module in (parts, counting):
        monkeypatch.setattr(module, "PART_BYTES", 512)
    vote = counting_vote()
    first, second, *_ = vote.parts(vote.step("shuffle", 0, "of a leader that dies"))
    index = vote.do(first)
    assert vote.log.submit(first) == Known(index)
    again = vote.parts(step := vote.step("shuffle", 0))
    refused(vote.log, again[2], "StepOutOfTurn")
    vote.do(again[0])
    refused(vote.log, second, "StepSignature")
    vote.decide([vote.do(part) for part in again[1:]][-1])
    vote.mix = finish(vote.mix.accept(step))
    vote.do(vote.parts(vote.step("shuffle", 1))[0])
    vote.advance([2, 3], [0, 1, 2]).publish()


def test_a_new_leader_gives_shares_although_the_old_one_sent_half_of_its_proof(monkeypatch):
    for module in (parts, counting):
        monkeypatch.setattr(module, "PART_BYTES", 96)
    vote = counting_vote(k=1, n=1).advance([0, 1])
    *sent, last = vote.parts(vote.step("shares", 0, "of a leader that dies"))
    assert (len(sent), len(last.data)) == (2, 32)
    for part in sent:
        vote.do(part)
    vote.advance(decryptors=[0, 1]).publish()


def test_a_trustee_who_keeps_sending_wrong_steps_is_shut_out():
    vote = counting_vote().advance([0])
    honest = vote.step("shuffle", 1)
    for place in range(counting.MAX_REJECTED):
        vote.decide(vote.send(vote.signed(honest, shifted(honest.data, place))), "ShuffleProof")
    refused(vote.log, vote.parts(honest)[0], "TooManySteps")
    vote.advance([2, 3], [0, 2, 3]).publish()


# -- other ends


def giving_up(vote):
    return c.GiveUp(vote.command("give up"), vote.election, vote.organiser, vote.row.eid, [], "The keys are lost.")


def test_giving_up_needs_fourteen_days_or_too_many_lost_keys():
    vote = counting_vote()
    last_moment = vote.turns.count.started_us + PATIENCE_US - 1
    vote.do(c.LoseMixKey(vote.election, vote.user(1), 1, "Ada"))
    refused(vote.log, giving_up(vote), "Countable", last_moment)
    accepted(counting_vote().log, giving_up(vote), last_moment + 1)
    vote.do(c.LoseMixKey(vote.election, vote.user(2), 2, "Zoë"))
    accepted(vote.log, giving_up(vote), last_moment)
    accepted(vote.log, c.EraseServersKey(vote.election))


def test_the_servers_key_stays_until_the_result():
    vote = counting_vote().advance([0, 1, 2], [0, 1, 2])
    refused(vote.log, c.EraseServersKey(vote.election), "NotTallied")
    refused(vote.log, giving_up(vote), "Countable")


def test_a_recovery_ends_a_count_unless_its_shares_are_accepted():
    vote = counting_vote().advance([0, 1, 2], [0, 1]).recover()
    refused(vote.log, vote.parts(vote.step("shares", 2))[0], "ElectionInterrupted")
    accepted(vote.log, c.CancelInterrupted(vote.election))
    decrypted = counting_vote().advance([0, 1, 2], [0, 1, 2]).recover()
    refused(decrypted.log, c.CancelInterrupted(decrypted.election), "TooLate")
