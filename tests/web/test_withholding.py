"""The code of the pages, in Node.js, against nodes that withhold entries or give them wrong labels."""

import json

import pytest

from ballot.keys.make import dump_genesis
from ballot.ledger.format import rsa
from ballot.ledger.format.base64url import b64
from ballot.replay.export.records import EndRecord, EntryRecord, WithheldRecord, pack
from ballot.voting.labels import label_of
from tests.support import node
from tests.support.exporting import as_bytes
from tests.support.extracts import DISGUISES, FOREIGN, FOREIGN_DRAFT, annulled_vote, disguised, with_labels, withholding
from tests.web.memory_nodes import run_page
from tests.world.cluster import MemoryCluster
from tests.world.election import ELECTION
from tests.world.keys import long_key
from tests.world.log import Log, founded
from tests.world.mixnet import VOTERS, MixVote

MODULUS = rsa.modulus(long_key(4))
EID = bytes(32)
NAMED = {"election": ELECTION, "eid": EID}
ANNULMENT = NAMED | {"meeting": FOREIGN, "by": b"", "reason": "A mistake"}


def closed_vote(*, is_labelled=True, foreign_entries=1):
    """Returns nodes on which a vote closed at entry 2, and which withhold the entries after that."""
    cluster = MemoryCluster()
    cluster.is_labelled = is_labelled
    cluster.append("ElectionClosed", NAMED | {"casts": 0, "by": b""})
    cluster.withheld = {cluster.add(FOREIGN_DRAFT).index for _ in range(foreign_entries)}
    return cluster


def answers(folder, cluster, *questions):
    setup = {"genesis": dump_genesis(cluster.genesis).hex(), "election": ELECTION.hex(), "eid": EID.hex()}
    return run_page("withheld_log", folder, cluster, setup | {"questions": questions})


@pytest.mark.parametrize("is_labelled", [True, False])
def test_a_blind_trustee_keeps_her_key_if_an_annulment_may_be_withheld(is_labelled, tmp_path):
    cluster = closed_vote(is_labelled=is_labelled)
    assert answers(tmp_path, cluster, ("annulled", 3)) == [False]
    annulment = cluster.append("VoteAnnulled", ANNULMENT)
    assert answers(tmp_path, cluster, ("annulled", 3)) == [True]
    cluster.withheld.add(annulment.index)
    [refusal] = answers(tmp_path, cluster, ("annulled", 3))
    assert refusal.startswith("Untrusted: entry 4 is withheld")


def release(folder, cluster):
    [answer] = answers(folder, cluster, ("release", {"view": cluster.view | {"id": b64(ELECTION)}, "n": MODULUS.hex()}))
    return answer


@pytest.mark.slow
@pytest.mark.parametrize("disguise", DISGUISES)
def test_a_blind_trustee_misses_each_entry_that_is_withheld_unless_it_is_void(disguise, tmp_path):
    honest = annulled_vote(MODULUS)
    assert release(tmp_path, honest) == "annulled"
    for entry in honest.entries[1:]:
        cluster = annulled_vote(MODULUS, wrong_labels=disguised(entry.index, disguise))
        cluster.withheld.add(entry.index)
        is_annulment_void = (entry.kind, disguise) == ("VoteAnnulled", "foreign label")
        assert ("released" if is_annulment_void else f"entry {entry.index} is withheld") in release(tmp_path, cluster)


def test_a_range_is_proven_from_any_place_and_a_foreign_leaf_cannot_pass_for_the_annulment(tmp_path):
    cluster = closed_vote(foreign_entries=9)
    annulment = cluster.append("VoteAnnulled", ANNULMENT)
    questions = [("annulled", first) for first in range(2, annulment.index + 1)]
    assert set(answers(tmp_path, cluster, *questions)) == {True}
    cluster.entries[-1] = cluster.entries[-2]
    assert set(answers(tmp_path, cluster, *questions)) == {"Untrusted: the entries shown are not those of the log"}


def test_a_single_entry_or_a_receipt_with_a_wrong_label_is_not_believed(tmp_path):
    cluster = closed_vote()
    cluster.wrong_labels = {5: label_of(FOREIGN)}
    receipts = [cluster.receipt(cluster.append("BallotCast", NAMED, b"ballot").index).hex() for _ in range(2)]
    assert answers(tmp_path, cluster, *(("entry", index) for index in (3, 4, 5))) == [
        "Refused: entry 3 is withheld",
        "BallotCast",
        "Untrusted: entry 5 is void",
    ]
    right, wrong = answers(tmp_path, cluster, *(("receipt", receipt) for receipt in receipts))
    assert right == "recorded" and "for another election" in wrong


def awaited_count(*, is_labelled=True):
    """Returns a mix-net vote that awaits its trustee, after somebody else's draft at entry 3."""
    log = Log(founded())
    log.is_labelled = is_labelled
    log.add(FOREIGN_DRAFT)
    return MixVote(log, k=1, n=1, voters=VOTERS[:2]).open().vote().close().begin()


def visit(name, records):
    """Returns what a node offers: this extract from its beginning, and from each later entry."""
    starts = [at for at, record in enumerate(records) if isinstance(record, EntryRecord | WithheldRecord | EndRecord)]
    downloads = {index: b"".join(map(pack, records[start:])).hex() for index, start in enumerate(starts, 1)}
    return {"name": name, "downloads": downloads | {1: as_bytes(records).hex()}}


def reviews(vote, *pages):
    """Returns what a trustee is shown at each visit. A page is a list of visits."""
    setup = {"genesis": vote.log.entries[0].hash.hex(), "seed": vote.seed(1).hex(), "scope": b64(vote.scope)}
    data = json.dumps(setup | {"election": b64(vote.election), "pages": pages})
    return node.run("tests/web/mixnet/served_extracts.mjs", data=data)


@pytest.mark.slow
def test_a_mix_net_trustee_refuses_for_good_when_a_ballot_is_withheld():
    vote = awaited_count()
    records, cast = vote.log.records(), vote.log.find("MixBallotCast") + 1
    outcomes = reviews(vote, [visit("one", withholding(records, 3, cast)), visit("another", records)])
    assert outcomes == [f"Untrusted: EntryWithheld, entry {cast}"] * 2


@pytest.mark.slow
@pytest.mark.parametrize("disguise", DISGUISES)
def test_a_mix_net_trustee_counts_nothing_when_any_entry_is_withheld(disguise):
    vote = awaited_count()
    records = with_labels(vote.log.records())
    extracts = [
        withholding(with_labels(records, disguised(entry.index, disguise)), 3, entry.index)
        for entry in vote.log.entries[3:]
    ]
    honest, *outcomes = reviews(vote, *([visit("one", extract)] for extract in [withholding(records, 3), *extracts]))
    assert honest == "unproven: 0" and len(outcomes) == len(extracts)
    assert [outcome for outcome in outcomes if not outcome.startswith(("Untrusted", "no count"))] == []


@pytest.mark.slow
def test_a_mix_net_trustee_is_told_what_is_unproven_in_an_election_from_before_labels():
    vote = awaited_count(is_labelled=False)
    assert reviews(vote, [visit("one", withholding(vote.log.records(), 3))]) == ["unproven: 1"]


@pytest.mark.slow
def test_a_mix_net_trustee_reads_again_when_the_family_has_grown_but_never_a_shorter_log():
    vote = awaited_count()
    before = visit("one", withholding(vote.log.records(), 3))
    vote.log.append("VoteAdded", {"election": FOREIGN, "vote": vote.election})
    grown, size = visit("grown", vote.log.records()), len(vote.log.entries)
    shorter = visit("shorter", vote.log.records(size - 1))
    shorter["downloads"][size + 1] = grown["downloads"][size + 1]
    assert reviews(vote, [before, before, grown, shorter]) == [
        *["unproven: 0"] * 3,
        f"NoAnswer: the node has not got to entry {size}",
    ]
