"""Whole elections whose roll changed after the opening, and a meeting whose list changed after it began."""

from collections import Counter
from functools import cache

from msgspec.structs import replace

from ballot.schemes.blind.voting.definition import pad_length
from ballot.voting import commands as c
from ballot.voting import orders
from ballot.voting.counting.conditions import electorates
from ballot.voting.definitions.definition import Question
from ballot.voting.definitions.meeting import InMeeting, census
from ballot.voting.franchise import Franchise
from tests.world.coded import CLOSES_US, KEY, voter_key
from tests.world.election import ELECTION, ORGANISER, ElectionLog, Voter
from tests.world.log import START_US
from tests.world.meeting import ABSENT, MEETING, PRESENT, MeetingLog

HELPER = b"h" * 16
TEN = [Voter(number) for number in range(10)]
ASKED = [
    Question("Statutes?", "motion", ["Yes", "No"], 1, {"quorum": "1/2"}),
    Question("Fees?", "motion", ["Yes", "No"], 1, {"needs": ">=1/2", "of": "roll"}),
    Question("Chair?", "plurality", ["Ada", "Bo"], 1, {"quorum": "1/2"}),
    Question("Deputy?", "irv", ["Ada", "Bo"], 2, {"needs": ">=1/2", "of": "roll"}),
    Question("Outing?", "motion", ["Yes", "No"], 1, {"quorum": "1/10"}),
    Question("Colour?", "plurality", ["Red", "Blue"], 1),
]
"""Two valid ballots choose the first option. That decides all of them with a roll of four, and two with one of ten."""


def late_voter(voter):
    return c.NewVoter(voter.id, voter.tag, voter.address, b"s" * 32, 1)


class ChangedRollLog(ElectionLog):
    """It opens with so many of `TEN`, has so many at the close, and is closed early."""

    answers = ([[0]] * len(ASKED),) * 2

    def __init__(self, at_opening, at_close):
        self.at_close = at_close
        super().__init__(TEN[:at_opening])

    def _definition(self, root):
        more = {"late_voters": True, "closes_us": CLOSES_US, "questions": ASKED, "pad_len": pad_length(ASKED)}
        return replace(super()._definition(root), **more)

    def _publish(self):
        for voter in self.voters[self.at_close :]:
            self.carry_out(c.ChangeVoter(voter.id, ELECTION, ORGANISER, voter.id, 0, self.eid))
        if late := TEN[len(self.voters) : self.at_close]:
            self.carry_out(c.AddVoters(b"late" * 4, ELECTION, ORGANISER, list(map(late_voter, late))))
        super()._publish()

    @property
    def roll(self):
        return electorates(Counter({Franchise(1): self.at_close}), 0)


@cache
def shrunk_log():
    return ChangedRollLog(10, 4)


@cache
def grown_log():
    return ChangedRollLog(4, 10)


def give_code(log, member, issue, key=KEY):
    """The command for a new code on the meeting's list, signed with `key`."""
    keys, row = [(member, voter_key(member, issue).public)], log.get("orders", MEETING)
    after = orders.Newest(row["number"], row["digest"]) if row else orders.NO_ORDER
    order = key and orders.sign_order(key, MEETING, orders.giving_codes(keys), after=after, now_us=START_US)
    return c.GiveCodes(keys[0][1][:16], MEETING, ORGANISER, keys, b"", order, key and key.public)


class ChangedListLog(MeetingLog):
    """After it began, an absent member's code is replaced, her weight is lowered, and the two others are struck off."""

    def _definition(self, root):
        members = census([("", 1, 0)] * len(PRESENT) + [(ABSENT[1].group, 1, 0)])
        more = {"meeting": InMeeting(MEETING.hex(), members), "organiser_key": KEY.public.hex()}
        return replace(super()._definition(root), **more)

    def carry_out(self, command):
        stays = ABSENT[1].voter
        if isinstance(command, c.BeginMeeting):
            super().carry_out(give_code(self, stays, 1, None))
        if not isinstance(command, c.OpenElection):
            return super().carry_out(command)
        for step in self._gathering():
            self.carry_out(step)
        self.carry_out(give_code(self, stays, 2))
        for member, weight in zip(ABSENT, (0, 1, 0), strict=True):
            self.carry_out(c.ChangeVoter(b"c" + member.voter[1:], MEETING, ORGANISER, member.voter, weight))
        return ElectionLog.carry_out(self, replace(command, members=[*(one.voter for one in PRESENT), stays]))


@cache
def changed_list_log():
    return ChangedListLog()
