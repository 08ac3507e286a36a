"""Attacks on a board that is published in epochs: an election of forty voters, twenty ballots an epoch."""

from collections.abc import Sequence
from dataclasses import replace
from functools import cache
from typing import Any

import msgspec
from msgspec import UNSET

from ballot.replay.export.records import Record
from ballot.schemes.blind.voting.definition import BlindDefinition
from ballot.voting.choice import encode_choice
from ballot.voting.definitions.epochs import Epochs
from tests.support.attacks.base import Attack, Drafts, Make, amended, by_name, insert, recounted, sealed_oddly
from tests.support.attacks.voters import event
from tests.world.election import ANSWERS, ELECTION, ORGANISER, VOTERS, ElectionLog, Voter, make_body
from tests.world.keys import factors_of
from tests.world.log import Draft, Log, founded

EPOCH, INTERVAL_US = 20, 600_000_000
BOARD, ENDED = "BallotsPublished", "EpochEnded"


class EpochLog(ElectionLog):
    """`bodies` in the order of the casts. `drafts` are the whole election; time passes before entry `jump`."""

    def __init__(self) -> None:
        Log.__init__(self, founded())
        self.voters: Sequence[Voter] = [Voter(number) for number in range(2 * EPOCH)]
        self.claims_s, self.trustees = UNSET, range(1, 1)
        self.credentials: dict[int, bytes] = {}
        self.bodies: list[bytes] = []
        for voter in self.voters:
            self.add(Draft("UserRegistered", {"user": voter.id}))
        self._open()
        for voter in self.voters:
            self._issue(voter)
            choice = encode_choice(ANSWERS[voter.number % 2])
            self.bodies.append(make_body(self.definition, self.eid, voter, self.credentials[voter.number], choice))
        self.jump = len(self.drafts) + EPOCH + 1
        self.drafts = self._whole()

    def _definition(self, root: bytes) -> BlindDefinition:
        return msgspec.structs.replace(super()._definition(root), epochs=Epochs(INTERVAL_US, EPOCH))

    @property
    def board(self) -> list[bytes]:
        return [*by_name(self.bodies[:EPOCH]), *by_name(self.bodies[EPOCH:])]

    def _whole(self) -> Drafts:
        casts = [replace(self.said("BallotCast"), private=body) for body in self.bodies]
        first, second = self.board[:EPOCH], self.board[EPOCH:]
        drafts = [
            *self.drafts,
            *casts[:EPOCH],
            self.said(ENDED, epoch=0, casts=EPOCH),
            *casts[EPOCH:],
            self.said(BOARD, chunk=0, epoch=0, end=False, last=False, ballots=first[:5]),
            self.said(BOARD, chunk=1, epoch=0, end=True, last=False, ballots=first[5:]),
            self.said("ElectionClosed", casts=2 * EPOCH, by=ORGANISER),
            self.said(BOARD, chunk=2, epoch=1, end=True, last=True, ballots=second),
        ]
        return recounted(self, [*drafts, *self._counted()], self.bodies, self.board)

    def _counted(self) -> Drafts:
        p, q = factors_of(1)
        return [
            self.said("TrusteeKeyReleased", number=1, p=p, q=q),
            self.said("TallySeeds", chunk=0, last=True, seeds=[]),
            self.said("TallyPublished", document=b""),
            *(self.said("TallyAttested", node=node, agrees=True) for node in (1, 2, 3)),
        ]

    def said(self, kind: str, **fields: Any) -> Draft:
        return Draft(kind, {"election": ELECTION, "eid": self.eid} | fields)


@cache
def epoch_log() -> EpochLog:
    return EpochLog()


def sealed(drafts: Drafts, start: int | None = None) -> list[Record]:
    """Ten minutes pass before entry `start`, by default before the end of the epoch."""
    return sealed_oddly(drafts, epoch_log().jump if start is None else start, 1, INTERVAL_US)


def whole() -> list[Record]:
    return sealed(epoch_log().drafts)


def edited(kind: str, number: int, **fields: Any) -> Make:
    return lambda _: sealed(amended(epoch_log().drafts, kind, number, **fields))


def exchanged(kind: str, **fields: Any) -> Make:
    """The first event of this kind comes one entry earlier, and says something else."""

    def make(_: ElectionLog) -> list[Record]:
        place, drafts = epoch_log().find(kind), amended(epoch_log().drafts, kind, **fields)
        drafts[place - 1], drafts[place] = drafts[place], drafts[place - 1]
        return sealed(drafts, epoch_log().jump - 1)

    return make


def ended_twice(_: ElectionLog) -> list[Record]:
    place, drafts = epoch_log().find(ENDED), list(epoch_log().drafts)
    drafts.insert(place + EPOCH + 1, drafts[place].but(epoch=1, casts=2 * EPOCH))
    return sealed(drafts)


def never_ended(_: ElectionLog) -> list[Record]:
    return sealed([draft for draft in epoch_log().drafts if draft.kind != ENDED])


KEPT_WRONGLY = {"election": ELECTION, "source": 3, "voters": [bytes(16)], "without": VOTERS[0].id}

EPOCH_ATTACKS: dict[str, Attack] = {
    "an epoch ends too early": Attack("EpochTooEarly", lambda _: sealed(epoch_log().drafts, start=10_000)),
    "an epoch has too few ballots": Attack("EpochTooSmall", exchanged(ENDED, casts=EPOCH - 1)),
    "an epoch miscounts": Attack("EpochCountDiffers", edited(ENDED, 0, casts=EPOCH + 1)),
    "an epoch is skipped": Attack("EpochOutOfOrder", edited(ENDED, 0, epoch=1)),
    "an epoch ends before the last one is on the board": Attack("EpochOutOfOrder", ended_twice),
    "an epoch ends where there are none": Attack("EpochWrongly", insert("BallotCast", event(ENDED, epoch=0, casts=3))),
    "an epoch is published too soon after its end": Attack("EpochNotHeldBack", exchanged(BOARD)),
    "an epoch is published that never ended": Attack("PublishedWrongly", never_ended),
    "a ballot stands in another epoch": Attack("ChunkOutOfOrder", edited(BOARD, 1, epoch=1)),
    "an epoch is called the last before the close": Attack("PublishedWrongly", edited(BOARD, 1, last=True)),
    "addresses are kept of whoever is not on the roll": Attack(
        "KeptWrongly", insert("VotersAdded", Draft("VotersKept", KEPT_WRONGLY))
    ),
}
