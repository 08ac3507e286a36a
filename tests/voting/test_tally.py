"""The tally: ballots of a board opened and counted, to one document for everybody."""

import hashlib

import pytest

from ballot.ledger.format import rsa
from ballot.ledger.format.frame import frame, parse_frame
from ballot.schemes.blind.voting.ballot import cast_frame, credential_message
from ballot.schemes.blind.voting.definition import BlindDefinition, Registrar
from ballot.schemes.blind.voting.envelope import Context, ballot_id, seal
from ballot.schemes.blind.voting.opener import BadSeed, KeysMissing, Opener, seeds_of
from ballot.voting.choice import encode_choice
from ballot.voting.counting.lot import draw
from ballot.voting.definitions import document
from ballot.voting.definitions.definition import Question, election_id, encode_definition
from ballot.voting.tally import OpenedBallot, count_document
from tests.world.election import define, open_board
from tests.world.keys import key, modulus

QUESTIONS = [Question("Mayor?", "plurality", ["Ada", "Bo"], 1)]
SIMPLE = define(questions=QUESTIONS)
HEAVY = Registrar(5, modulus("identity0").hex())
WEIGHTED = define(questions=QUESTIONS, registrars=[*SIMPLE.registrars, HEAVY])
KEYS = {1: key("trustee")}
ADA, BO = encode_choice([[0]]), encode_choice([[1]])


def eid_of(definition: BlindDefinition) -> bytes:
    return election_id(encode_definition(definition))


EID = eid_of(SIMPLE)


def body(definition: BlindDefinition, choice: bytes, number: int = 0, registrar: str = "registrar") -> bytes:
    """A ballot; all come from one ballot key, for a count does not ask how often it signed."""
    eid, bpk, prefix = eid_of(definition), modulus("ballot0"), bytes(32)
    context = Context(eid, ballot_id(bpk), 1, (modulus("trustee"),), definition.pad_len)
    envelope = seal(context, choice, hashlib.sha256(b"%d" % number).digest())
    credential = rsa.sign(key(registrar), prefix + credential_message(eid, bpk))
    cast = cast_frame(eid, bpk, prefix, credential, envelope)
    return frame("ballot", cast, rsa.sign(key("ballot0"), cast))


# Two valid ballots, one whose choice is none, one that is no ballot, and one of another election.
BOARD = [*(body(SIMPLE, choice, at) for at, choice in enumerate((ADA, BO, b"nobody"))), b"garbage", body(WEIGHTED, ADA)]
SEEDS = [hashlib.sha256(b"%d" % number).digest() for number in range(2)]
VOTES = [OpenedBallot(SEEDS[0], [[0]], 1), OpenedBallot(SEEDS[1], [[1]], 1), None, None, None]


def test_every_ballot_of_a_board_is_opened_by_keys_and_seeds_alike() -> None:
    assert open_board(SIMPLE, EID, BOARD, KEYS) == VOTES
    assert open_board(SIMPLE, EID, BOARD, KEYS, seeds_of(VOTES)) == VOTES
    assert open_board(SIMPLE, EID, BOARD[:2], {}, SEEDS) == VOTES[:2]


def test_a_wrong_seed_says_nothing_about_the_ballot() -> None:
    opener = Opener(SIMPLE, EID, KEYS)
    for seed in (bytes(32), b"short"):
        with pytest.raises(BadSeed):
            opener.open(BOARD[0], seed)
    assert opener.open(BOARD[0]) == VOTES[0]


def test_without_seed_and_keys_nothing_opens() -> None:
    with pytest.raises(KeysMissing):
        open_board(SIMPLE, EID, BOARD, {})
    with pytest.raises(ValueError, match="not that trustee's"):
        open_board(SIMPLE, EID, BOARD, {1: key("registrar")})


def test_a_vote_weighs_what_its_registrar_key_says() -> None:
    eid, stranger = eid_of(WEIGHTED), body(WEIGHTED, ADA, 2, "trustee")
    votes = open_board(WEIGHTED, eid, [body(WEIGHTED, ADA), body(WEIGHTED, BO, 1, "identity0"), stranger], KEYS)
    assert [vote and vote.weight for vote in votes] == [1, 5, None]
    counted = document.decode(count_document(WEIGHTED, eid, votes))
    assert counted["questions"][0]["rounds"][0]["votes"] == {"0": 1, "1": 5}
    assert counted["ballots"] == {"published": 3, "valid": 2, "invalid": 1}
    assert counted["weights"] == {"1": 1, "5": 1}


def test_a_ballot_that_no_registrar_or_ballot_key_signed_is_invalid_for_everybody() -> None:
    cast, _ = parse_frame("ballot", BOARD[0], 2)
    forged = [body(SIMPLE, ADA, registrar="identity0"), frame("ballot", cast, bytes(256))]
    assert open_board(SIMPLE, EID, forged, KEYS) == [None, None]
    assert open_board(SIMPLE, EID, forged, {}, [SEEDS[0], SEEDS[0]]) == [None, None]


def test_the_count_is_one_document_whatever_the_order_and_the_seeds_of_valid_ballots_draw_the_lot() -> None:
    made = count_document(SIMPLE, EID, VOTES)
    assert made == count_document(SIMPLE, EID, reversed(VOTES))
    value = document.decode(made)
    assert value.keys() == {"version", "election", "ballots", "weights", "lot", "questions"}
    assert (value["version"], value["election"]) == (1, EID.hex())
    lot = bytes(a ^ b for a, b in zip(*SEEDS, strict=True))
    assert bytes.fromhex(value["lot"]) == lot
    [result] = value["questions"]
    assert result["rounds"][0]["tie"]["broken_by"] == "lot"
    assert result["winners"] == [draw(lot, 0, 2)[0]]
