"""A mix-net election with voting codes and a withdrawal, whose count waits for a time and for a paper ballot."""

from functools import cache

from msgspec.structs import replace

from ballot.schemes.mixnet.voting.ballots import cast_message
from ballot.schemes.mixnet.voting.record import plain_ballots
from ballot.voting import commands as c
from ballot.voting import orders
from ballot.voting.definitions.definition import Question, election_id
from ballot.voting.paper import EnteredPaper, encode_paper, paper_digest
from ballot.voting.tally import count_document
from tests.world.coded import CLOSES_US, DAY_US, KEY, REPLACED, VOTERS, order_for, peaks_of, voter_key
from tests.world.log import Log, founded
from tests.world.mixnet import MixVote
from tests.world.paper import batch

QUESTIONS = [
    Question("Chair?", "irv", ["Ada", "Bo", "Cy"], 2),
    Question("Shall we?", "motion", ["Yes", "No"], 1, {"count_by": "both"}),
]
ANSWERS = [[[0, 1], [0]], [[0, 1], [1]], [[2], [1]], [[1], [0]]]
"""Ada withdraws, and the motion is tied without the paper ballot."""
PAPER = encode_paper([batch([VOTERS[4].id], [[2], [0]])])


class HeldVote(MixVote):
    def __init__(self, log):
        codes = {"way": "code", "organiser_key": KEY.public.hex()}
        super().__init__(log, "held", 1, 1, VOTERS, QUESTIONS, paper=True, counts_us=CLOSES_US + DAY_US, **codes)
        self.drafted = replace(self.drafted, closes_us=CLOSES_US)
        self.named = self.election, self.organiser

    def ordered(self, act, command):
        return replace(command, order=order_for(self.log.drafts, act, election=self.election))

    def do(self, command):
        """Adds what only the holders of codes can add."""
        match command:
            case c.AddVoters():
                command = replace(command, voters=[replace(v, key=voter_key(v.voter).public) for v in command.voters])
            case c.OpenElection():
                checked = replace(command, peaks=peaks_of(command.leaves))
                command = self.ordered(orders.opening(election_id(command.definition)), checked)
            case c.CastMixBallot():
                key = voter_key(command.voter, 2 if command.voter == REPLACED else 1)
                message = cast_message(command.eid, command.voter, b"", command.weight_class, command.ballot)
                command = replace(command, signature=key.sign(message))
            case c.CloseElection():
                command = self.ordered(orders.CLOSING, command)
        return super().do(command)

    def vote(self, answers=ANSWERS):
        eid, new_code, ticked = self.row.eid, [(REPLACED, voter_key(REPLACED, 2).public)], [VOTERS[4].id]
        withdrawal = c.WithdrawCandidate(self.command("withdraw"), *self.named, 0, 0, "Ada")
        for act, command in (
            (orders.giving_codes(new_code), c.GiveCodes(self.command("code"), *self.named, new_code, eid)),
            (orders.ticking(ticked), c.TickPaperVoters(self.command("tick"), *self.named, eid, ticked)),
            (orders.withdrawing(0, "Ada", undo=False), withdrawal),
        ):
            self.do(self.ordered(act, command))
        return super().vote(answers)

    def allow_count(self):
        self.do(self.ordered(orders.COUNTING, c.AllowCount(*self.named)))
        return self

    def paper_entry(self, label="paper"):
        entry = c.EnterPaperBallots(self.command(label), *self.named, self.row.eid, PAPER)
        return self.ordered(orders.entering_paper(paper_digest(PAPER)), entry)

    def enter_paper(self):
        self.do(self.paper_entry())
        self.paper = EnteredPaper(PAPER, self.log.entries[-1].time_us)
        return self

    def document(self):
        definition, lot = self.opened.definition, self.mix.lot_seed()
        ballots = plain_ballots(definition, self.mix)
        return count_document(definition, self.row.eid, ballots, paper=self.paper, lot=lot, withdrawn={0: {0}})


def closed_held_vote():
    return HeldVote(Log(founded())).open().vote().close()


@cache
def held_mixnet_log():
    return closed_held_vote().allow_count().enter_paper().count().log
