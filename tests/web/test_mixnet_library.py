"""The mix-net's JavaScript, in Node.js."""

import json
from pathlib import Path

import pytest

from ballot.ledger.format.base64url import b64
from ballot.schemes.mixnet.voting.ceremony import fingerprint, trustee_fingerprint
from tests.support import node
from tests.support.exporting import as_bytes
from tests.support.mixnet import ELECTION, NAMES, key_status, make_keys, put, secrets_of
from tests.world.mixnet import mix_vote

pytestmark = pytest.mark.slow

VECTORS = Path(__file__).parents[1] / "data" / "vectors" / "mixnet"


def test_it_makes_every_valid_vector_and_names_the_fault_of_every_other() -> None:
    assert node.run("tests/web/mixnet/vectors.mjs", VECTORS) == [
        {"name": path.stem, "agreed": len(json.loads(path.read_text())["cases"]), "wrong": []}
        for path in sorted(VECTORS.iterdir())
    ]


def test_batches_and_slices_find_what_single_checks_find() -> None:
    [found] = node.run("tests/web/mixnet/long_lists.mjs", VECTORS / "keys.json")
    assert found == {
        "subgroup": [True, False, False, False],
        "sums": [True] * 5,
        "ballots": [[41, "BallotProof"]],
        "shuffles": ["ShuffleProof"] * 2,
        "words": ["ShuffleProof"],
        "progress": [0.5, 1],
        "sorted": list(range(60)),
        "isShuffled": True,
        "keyFile": [True, "passphrase", "file", "newer"],
    }


def test_a_trustee_is_shown_only_a_fingerprint_that_covers_their_own_keys() -> None:
    """Otherwise they would vouch to the organiser for a key that the server holds."""
    own, shared = secrets_of(4), make_keys(3, 5)
    single = trustee_fingerprint(ELECTION, "Dana", own.public_keys)

    def all_needed(*enrolments: bytes) -> dict:
        listed = [{"name": "Dana", "own": True, "enrolment": b64(enrolment)} for enrolment in enrolments]
        return {"scope": b64(ELECTION), "attempt": 1, "k": len(listed), "trustees": listed}

    namesake = secrets_of(9).enrol("Dana")
    answers = [
        key_status(shared),
        key_status(make_keys(2, 3)),
        all_needed(namesake, own.enrol("Dana"), namesake),
        all_needed(namesake),
        all_needed(put(namesake, 0, own.public_keys[:32], own.public_keys[32:64], own.public_keys[64:])),
    ]
    assert node.run("tests/web/mixnet/fingerprints.mjs", own.public_keys.hex(), data=json.dumps(answers)) == [
        {"text": fingerprint(shared.ceremony.transcript(shared.deals)), "k": 3, "names": NAMES[:5]},
        None,
        {"text": single, "k": 1, "names": ["Dana"]},
        None,
        "TrusteeSignature",
    ]


def test_a_trustee_counts_no_election_that_a_server_passes_off_as_a_vote_of_another_meeting(tmp_path: Path) -> None:
    """The audit of that meeting does not check this election's ballots, so they could be copies of one voter's."""
    vote = mix_vote(k=1, n=1).open().vote().close().begin()
    (export := tmp_path / "log.ballots").write_bytes(as_bytes(vote.log.records()))
    known = export, vote.log.entries[0].hash.hex(), b64(vote.election), b64(vote.scope), vote.seed(1).hex()
    assert node.run("tests/web/mixnet/review.mjs", *known, b64(vote.election), b64(bytes(16))) == [
        "Election mixed",
        "the election is no vote of this meeting",
    ]
