"""Logs of elections that were cancelled, or whose roll changed after the opening."""

from functools import cache

import msgspec

from ballot.replay.export.records import Record
from ballot.schemes.blind.voting.definition import BlindDefinition
from ballot.voting import commands as c
from tests.support.attacks.voters import event
from tests.world.election import ELECTION, ORGANISER, VOTERS, ElectionLog, Voter, election_log
from tests.world.log import seal_drafts

TYPO, LATE, GONE = Voter(7), VOTERS[3], VOTERS[4]


def cancelled(*, erased: bool = True, first: bool = False) -> list[Record]:
    """Up to the last cast, then cancelled; the casts are erased after that, or before."""
    log = election_log()
    casts = [place + 1 for place, draft in enumerate(log.drafts) if draft.kind == "BallotCast"]
    span = {"kind": "BallotCast", "reason": "cancelled", "first": casts[0], "last": casts[-1], "final": True}
    ends = [event("ElectionCancelled", by=b"")(log), *([event("PrivateErased", **span)(log)] if erased else [])]
    drafts = log.drafts[: log.find("ElectionClosed")]
    return seal_drafts([*drafts, *(reversed(ends) if first else ends)])


def joining(voter: Voter) -> c.AddVoters:
    new = c.NewVoter(voter.id, voter.tag, voter.address, b"s" * 32, voter.weight)
    return c.AddVoters(b"joins %10d" % voter.number, ELECTION, ORGANISER, [new])


def changing(voter: Voter, weight: int, eid: bytes = b"") -> c.ChangeVoter:
    return c.ChangeVoter(b"%2d weighs %6d" % (voter.number, weight), ELECTION, ORGANISER, voter.id, weight, eid)


class MendedLog(ElectionLog):
    """Four voters are on the frozen roll. One more joins late, one leaves, and one of the draft comes back."""

    def _enrol_trustees(self) -> None:
        """Between the roll's first voters and the opening."""
        self.carry_out(joining(TYPO))
        self.carry_out(changing(TYPO, 0))

    def _definition(self, root: bytes) -> BlindDefinition:
        return msgspec.structs.replace(super()._definition(root), late_voters=True)

    def _open(self) -> None:
        everybody, self.voters = self.voters, [*VOTERS[:3], GONE]
        super()._open()
        self.voters = everybody
        self.carry_out(joining(LATE))
        self.carry_out(changing(GONE, 0, self.eid))
        self.carry_out(changing(TYPO, TYPO.weight, self.eid))


@cache
def mended_log() -> ElectionLog:
    return MendedLog()
