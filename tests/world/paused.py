"""The election of `election.py`, which a recovery interrupts after its first ballot."""

from functools import cache

from msgspec.structs import replace

from ballot.ledger.format.recovery import KIND as RECOVERED
from ballot.ledger.format.recovery import plan
from ballot.voting import commands as c
from ballot.voting.choice import encode_choice
from ballot.voting.election.pausing import RETURN_US
from tests.world.election import ANSWERS, ELECTION, ORGANISER, VOTERS, ElectionLog, make_body, make_credential
from tests.world.log import START_US, Draft, Log, founded, members

KEPT, RETURNING, LATE, GIVER, HOLDER = VOTERS
CLOSES_US = START_US + 2 * RETURN_US
PAUSE = c.PauseElection(ELECTION, [GIVER.id])
RESUME = c.ResumeElection(b"r" * 16, ELECTION, ORGANISER)


class RecoveredLog(ElectionLog):
    """One voter has cast her ballot, and one proxy is unused. `settings` go into the definition."""

    def __init__(self, **settings):
        Log.__init__(self, founded())
        self.settings = {"proxies": 1, "closes_us": CLOSES_US, "claims_s": 3600} | settings
        self.voters = VOTERS
        self.claims_s = self.settings["claims_s"]
        self.trustees = range(0)
        self.credentials = {}
        self._accounts()
        self._open()
        self.carry_out(c.GiveProxy(b"p" * 16, ELECTION, self.eid, ORGANISER, GIVER.id, HOLDER.id, 1))
        self._issue(KEPT)
        self.kept_ballot = self.ballot(KEPT, self.credentials[KEPT.number])
        self.carry_out(c.CastBallot(ELECTION, self.kept_ballot))
        self.recover()

    def _definition(self, root):
        return replace(super()._definition(root), **self.settings)

    def recover(self):
        last = len(self.entries)
        self.term += 1
        recovery = plan(members(), 1, last=last, committed=last, checkpoint=last - last % 4, evidence=b"")
        self.add(Draft(RECOVERED, recovery.to_fields()))

    def ballot(self, voter, credential):
        return make_body(self.definition, self.eid, voter, credential, encode_choice(ANSWERS[0]))

    def signed_in(self, voter):
        """Returns the command with which this voter votes after the resumption."""
        blinded, blind_sig, credential = make_credential(self.eid, voter)
        return c.CastSignedIn(ELECTION, self.eid, voter.id, self.ballot(voter, credential), blinded, blind_sig)

    def then(self, *commands):
        for command in commands:
            self.carry_out(command)
        return self


@cache
def resumed_log():
    """It is paused and resumed, and two more voters vote."""
    log = RecoveredLog().then(PAUSE, RESUME)
    return log.then(log.signed_in(RETURNING), log.signed_in(LATE))
