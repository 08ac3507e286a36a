"""Elections in memory whose count waits, and from which candidates withdraw."""

from functools import cache

from msgspec.structs import replace

from ballot.voting import commands as c
from ballot.voting import orders
from ballot.voting.definitions.definition import decode_definition, encode_definition
from ballot.voting.election.held_withdrawals import DropWithdrawal, Hold, HoldWithdrawal, PublishWithdrawal
from tests.world.coded import CodedLog
from tests.world.election import ELECTION, ORGANISER, ElectionLog
from tests.world.life import Life


class WaitingLife(Life):
    """The count waits until `counts_us`; with 0, for the organiser."""

    def __init__(self, label="waiting", counts_us=0, **more):
        super().__init__(label, **more)
        self.counts_us, self.sent = counts_us, 0

    @property
    def definition(self):
        return encode_definition(replace(decode_definition(super().definition), counts_us=self.counts_us))

    def allow_count(self, by=None):
        return c.AllowCount(self.election, self.organiser if by is None else by)

    def withdraw_candidate(self, option=0, name="Yes", question=0, undo=False):
        self.sent += 1
        command = self.command("candidate", self.sent)
        return c.WithdrawCandidate(command, self.election, self.organiser, question, option, name, undo)

    def hold_withdrawal(self, hold):
        return HoldWithdrawal(self.command("hold", hold.salt), self.election, self.organiser, hold)

    def drop_withdrawal(self, hold):
        return DropWithdrawal(self.command("drop", hold.salt), self.election, self.organiser, hold.commitment)


def waiting(life):
    """A candidate withdraws and stands again, also by way of a hold, and the organiser starts the count."""
    dropped, published = (Hold(0, 0, "Yes", bytes([number]) * 32, mail=False) for number in range(2))
    return [
        *(life.register("organiser"), *life.drafting(), *life.opening()),
        *(life.hold_withdrawal(dropped), life.drop_withdrawal(dropped), life.hold_withdrawal(published)),
        *(PublishWithdrawal(life.election, published), life.withdraw_candidate(undo=True)),
        *(life.withdraw_candidate(), life.withdraw_candidate(undo=True), life.close(), life.allow_count()),
    ]


class WaitingLog(ElectionLog):
    """In the first question, candidate 0 withdraws, and so does candidate 1 by mistake."""

    counts_us = 0
    withdrawn = {0: {0}}  # noqa: RUF012

    def _definition(self, root):
        return replace(super()._definition(root), counts_us=self.counts_us)

    def _ordered(self, act, command):
        self.carry_out(command)

    def _publish(self):
        for option, undo in ((0, False), (1, False), (1, True)):
            name, command = self.definition.questions[0].options[option], b"candidate %d %4d" % (option, undo)
            withdrawal = c.WithdrawCandidate(command, ELECTION, ORGANISER, 0, option, name, undo)
            self._ordered(orders.withdrawing(0, name, undo=undo), withdrawal)
        super()._publish()
        self._ordered(orders.COUNTING, c.AllowCount(ELECTION, ORGANISER))


class TimedLog(WaitingLog):
    """The organiser starts the count long before its time."""

    counts_us = 1_900_000_000_000_000


class CodedWaitingLog(WaitingLog, CodedLog):
    def _ordered(self, act, command):
        self._act(act, command)


class HoldingLog(CodedLog):
    """The withdrawals of candidates 0 and 1 are held. The second is taken back, and the first is published."""

    withdrawn = {0: {0}}  # noqa: RUF012

    def _publish(self):
        names = self.definition.questions[0].options
        kept, dropped = (Hold(0, option, names[option], bytes([option]) * 32, mail=False) for option in range(2))
        for hold in (kept, dropped):
            self._act(orders.holding(hold.commitment), HoldWithdrawal(hold.commitment[:16], ELECTION, ORGANISER, hold))
        dropping = DropWithdrawal(b"taken back again", ELECTION, ORGANISER, dropped.commitment)
        self._act(orders.holding(dropped.commitment, undo=True), dropping)
        self.carry_out(PublishWithdrawal(ELECTION, kept))
        super()._publish()


@cache
def holding_log():
    return HoldingLog("code")


@cache
def waiting_log():
    return WaitingLog(trustees=3, claims_s=60, attested=True)


@cache
def timed_log():
    return TimedLog(trustees=3, claims_s=60)


@cache
def coded_waiting_log():
    return CodedWaitingLog("code")
