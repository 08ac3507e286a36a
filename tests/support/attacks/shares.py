"""Attacks by insiders on groups and on weights with decimals."""

from collections.abc import Callable
from dataclasses import dataclass
from decimal import Decimal
from functools import cache
from hashlib import sha256
from typing import Any

from msgspec.structs import replace

from ballot.ledger.format.frame import u16
from ballot.schemes.blind.voting.definition import BlindDefinition, Registrar, pad_length
from ballot.voting.choice import encode_choice
from ballot.voting.counting.conditions import Electorate
from ballot.voting.definitions import document
from ballot.voting.definitions.definition import Question
from ballot.voting.tally import count_document
from tests.support.attacks.base import Attack, defined, edit, said, with_board
from tests.support.attacks.count import told
from tests.world.election import ElectionLog, Voter, make_body, make_credential, open_board
from tests.world.keys import modulus, trustee_key
from tests.world.log import seal_drafts

BOARD = "BallotsPublished"
FRANCHISES = [(Decimal("0.125"), "North"), (Decimal("2.5"), "South")]
QUESTIONS = [
    Question("Roof?", "motion", ["Yes", "No"], 1, {"of": "roll", "quorum": 2, "quorum_by": "weight"}),
    Question("Delegate of the North?", "stv", ["Ada", "Bo"], 2, {"quorum": "1/3"}, groups=["North"]),
]


@dataclass(frozen=True)
class Owner(Voter):
    """`names`: the number of the registrar in the credential's prefix."""

    names: int = 0

    @property
    def prefix(self) -> bytes:
        return u16(self.names) + sha256(b"prefix %d" % self.number).digest()[2:]

    @property
    def registrar(self) -> str:
        return "registrar" if self.group == "North" else "registrar5"


def owner(number: int, franchise: int) -> Owner:
    return Owner(number, *FRANCHISES[franchise], names=franchise)


class SharesLog(ElectionLog):
    """The second voter is of the South, and answers the question of the North all the same."""

    answers = ([[1], [0]], [[0], [1]])

    def _registrars(self) -> list[Registrar]:
        keys = [modulus(owner(0, number).registrar).hex() for number in (0, 1)]
        return [Registrar(125, keys[0], "North"), Registrar(2500, keys[1], "South")]

    def _definition(self, root: bytes) -> BlindDefinition:
        made = replace(super()._definition(root), decimals=3, numbered=True)
        return replace(made, questions=QUESTIONS, pad_len=pad_length(QUESTIONS))


@cache
def shares_log() -> SharesLog:
    return SharesLog([owner(number, franchise) for number, franchise in enumerate((0, 1, 0, 0, 0))])


def of_shares(finding: str, make: Callable[[ElectionLog], Any], at: str = "") -> Attack:
    return Attack(finding, lambda _: make(shares_log()), at)


def miscounted(**changes: Any) -> Attack:
    """The count is made as if the definition said something else."""

    def make(log: ElectionLog) -> Any:
        votes = open_board(log.definition, log.eid, log.board, {1: trustee_key(1)})
        made = count_document(replace(log.definition, **changes), log.eid, votes, log.roll)
        return seal_drafts(told(log, document.decode(made)))

    return of_shares("TallyDiffers", make)


def all_in_the_north(log: ElectionLog) -> Any:
    votes = open_board(log.definition, log.eid, log.board, {1: trustee_key(1)})
    everybody = Electorate(len(log.voters), sum(group.weight for group in log.roll.values()))
    made = count_document(log.definition, log.eid, votes, {"North": everybody})
    return seal_drafts(told(log, document.decode(made)))


def third_ballot_by(voter: Owner) -> Callable[[ElectionLog], Any]:
    def make(log: ElectionLog) -> Any:
        credential = make_credential(log.eid, voter)[2]
        body = make_body(log.definition, log.eid, voter, credential, encode_choice([[0], []]))
        return with_board(log, [*log.bodies[:2], body])

    return make


def added(field: str, first: Any) -> Callable[[ElectionLog], Any]:
    """The first voter is added with another value than the frozen leaf has."""
    return lambda log: edit("VotersAdded", **{field: [first, *said(log, "VotersAdded")[field][1:]]})(log)


SHARE_ATTACKS: dict[str, Attack] = {
    "a voter's group is exchanged": of_shares("RollDiffers", added("groups", "South")),
    "the point in a voter's weight is moved": of_shares("RollDiffers", added("decimals", 2)),
    "a voter is added without the group that the others have": of_shares(
        "MalformedEvent", edit("VotersAdded", groups=["North"]), "VotersAdded"
    ),
    "an answer from another group is counted": miscounted(questions=[replace(one, groups=[]) for one in QUESTIONS]),
    "a quorum by weight is counted by heads": miscounted(
        questions=[replace(QUESTIONS[0], rules={"of": "roll", "quorum": 2}), QUESTIONS[1]]
    ),
    "a group's quorum is taken of everybody": of_shares("TallyDiffers", all_in_the_north),
    "a count moves the point": miscounted(decimals=2),
    "a credential names another registrar": of_shares(
        "BadCredential", third_ballot_by(Owner(2, *FRANCHISES[1])), BOARD
    ),
    "a credential names a registrar that is not there": of_shares(
        "BadCredential", third_ballot_by(Owner(2, *FRANCHISES[1], names=2)), BOARD
    ),
    "the registrar mints a credential for another group": of_shares(
        "CredentialsMinted", third_ballot_by(owner(2, 1)), BOARD
    ),
    "a definition has ten decimals": Attack("MalformedDefinition", defined(decimals=10)),
}
