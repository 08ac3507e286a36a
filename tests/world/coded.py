"""The election of `election.py` with voting codes, in which the organiser orders all that can be ordered on the way."""

import hashlib
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any

from msgspec import UNSET
from msgspec.structs import replace

from ballot.ledger.format.entry import Entry
from ballot.ledger.format.proof import CompactRange
from ballot.schemes.blind.voting.definition import BlindDefinition
from ballot.voting import codes, orders
from ballot.voting import commands as c
from ballot.voting.cryptography.ed25519 import SigningKey
from ballot.voting.definitions.definition import election_id
from ballot.voting.definitions.way import Way
from ballot.voting.roll_leaf import roll_leaf
from tests.world.election import ELECTION, ORGANISER, ElectionLog, Voter
from tests.world.log import START_US, Draft

SEED = b"s" * 32
KEY = codes.organiser_key(SEED)
DAY_US = 86_400_000_000
OPENS_US, CLOSES_US = START_US + DAY_US, START_US + 2 * DAY_US
LATE = b"a late voter...."


def voter_key(voter: bytes, issue: int = 1) -> SigningKey:
    return codes.voter_key(codes.make_code(SEED, ELECTION, voter, issue, bytes(32)))


@dataclass(frozen=True)
class CodeVoter(Voter):
    @property
    def leaf(self) -> bytes:
        return roll_leaf(self.id, self.weight, hashlib.sha256(b"").digest(), key=voter_key(self.id).public)


VOTERS = [CodeVoter(number) for number in range(5)]
REPLACED = VOTERS[1].id
"""This voter loses the first code, and votes with the second."""


def newest(drafts: Sequence[Draft]) -> orders.Newest:
    given = [draft.public["order"] for draft in drafts if "order" in draft.public]
    return orders.as_newest(given[-1]) if given else orders.NO_ORDER


def order_for(drafts: Sequence[Draft], act: orders.Act, key: SigningKey = KEY, **changes: Any) -> bytes:
    """The order that comes next in this log, unless told otherwise."""
    said = {"election": ELECTION, "after": newest(drafts), "now_us": START_US} | changes
    return orders.sign_order(key, act=act, **said)


def peaks_of(leaves: Sequence[bytes]) -> bytes:
    tree = CompactRange()
    tree.extend(leaves)
    return tree.peaks


class CodedLog(ElectionLog):
    """Acts have their order only where the way needs one."""

    def __init__(self, way: Way) -> None:
        self.way = way
        super().__init__(VOTERS, claims_s=60, trustees=3)

    @property
    def fingerprint(self) -> bytes:
        return codes.fingerprint(KEY.public, self.way)

    def _definition(self, root: bytes) -> BlindDefinition:
        way = UNSET if self.way == "mail" else self.way
        more = {"opens_us": OPENS_US, "closes_us": CLOSES_US, "late_voters": True}
        return replace(super()._definition(root), way=way, organiser_key=KEY.public.hex(), **more)

    def _open(self) -> None:
        super()._open()
        named, late = (ELECTION, ORGANISER), voter_key(LATE).public
        new_code = [(REPLACED, voter_key(REPLACED, 2).public)]
        added = orders.adding([(LATE, 1, "", late)])
        self._act(orders.STARTING, c.StartEarly(b"0" * 16, *named))
        self._act(orders.extending(CLOSES_US + 1), c.MoveDeadline(b"1" * 16, *named, CLOSES_US + 1))
        self._act(orders.noticing("Cy withdraws."), c.ShowNotice(b"2" * 16, *named, "Cy withdraws."))
        self._act(added, c.AddVoters(b"3" * 16, *named, [c.NewVoter(LATE, b"l" * 32, "", b"", 1, key=late)]))
        self._act(orders.removing(LATE), c.ChangeVoter(b"4" * 16, *named, LATE, 0, self.eid))
        self._act(added, c.ChangeVoter(b"5" * 16, *named, LATE, 1, self.eid))
        self._act(orders.giving_codes(new_code), c.GiveCodes(b"6" * 16, *named, new_code, self.eid))

    def _act(self, act: orders.Act, command: c.Command) -> Entry:
        is_needed = self.way != "mail" or isinstance(command, c.AddVoters | c.GiveCodes)
        return super().carry_out(replace(command, order=order_for(self.drafts, act)) if is_needed else command)

    def carry_out(self, command: c.Command) -> Entry:
        """Adds what only the holders of codes can add."""
        match command:
            case c.AddVoters():
                command = replace(command, voters=[replace(v, key=voter_key(v.voter).public) for v in command.voters])
            case c.OpenElection():
                checked = replace(command, peaks=peaks_of(command.leaves))
                return self._act(orders.opening(election_id(command.definition)), checked)
            case c.IssueCredential():
                key = voter_key(command.voter, 2 if command.voter == REPLACED else 1)
                asked = codes.request_message(ELECTION, command.eid, command.voter, command.blinded)
                command = replace(command, signature=key.sign(asked))
            case c.CloseElection():
                return self._act(orders.CLOSING, command)
        return super().carry_out(command)


@cache
def coded_log(way: Way = "code") -> CodedLog:
    return CodedLog(way)
