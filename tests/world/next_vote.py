"""A late statement, a correction that is sent again, and a successor."""

from msgspec.structs import replace

from ballot.voting import commands as c
from ballot.voting.election.mail import ScheduleResultMail
from ballot.voting.election.reissuing import ReissueElection
from ballot.voting.election.roll import roll_version
from ballot.voting.election.statements import AddStatement
from ballot.voting.election.succession import PassOn
from tests.world.life import Life, stuff


class NextVote(Life):
    def statement(self, text="I stand.", option=0, name="Yes"):
        return AddStatement(self.command("statement", text), self.election, self.organiser, 0, option, name, text)

    def schedule_result(self, wanted=True, again=0):
        return ScheduleResultMail(self.command("result", wanted, again), self.election, self.organiser, wanted)

    def copy(self, number=1):
        return c.DraftElection(stuff(16, "copy", self.label, number), self.organiser, self.words())

    def reissue(self, made, number=1):
        version, copy = roll_version(made.state, self.election), self.copy(number).election
        return ReissueElection(self.command("reissue", number), self.election, self.organiser, copy, version)

    def pass_on(self, heir="heir", *, resigns=True):
        elections = [self.election, self.copy().election]
        return PassOn(self.command("pass on", heir, resigns), self.organiser, self.user(heir), elections, resigns)


def corrected_and_passed_on(made):
    """The version of the roll is named, so this is recorded as it goes; returns what was."""
    life = NextVote("next vote")
    before = [life.register("organiser"), life.register("heir"), life.grant(), *life.drafting(), *life.opening()]
    made.record_all(before := [*before, life.statement(), life.schedule_result(), life.copy()])
    made.record_all(after := [life.reissue(made), replace(life.pass_on(), elections=[life.copy().election])])
    return [*before, *after]
