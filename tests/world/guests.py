"""A meeting with a guest who holds a proxy, a member who may not vote, an agenda, and a vote that is annulled."""

from functools import cache
from typing import Any

from msgspec.structs import replace

from ballot.schemes.blind.voting.definition import BlindDefinition, pad_length
from ballot.voting import codes
from ballot.voting import commands as c
from ballot.voting.contest_answers import CandidateMark, ContestAnswer
from ballot.voting.definitions.definition import Question
from ballot.voting.definitions.meeting import Excluded, Guest, InMeeting
from ballot.voting.directions import MotionAnswer
from ballot.voting.meetings.agenda import Agenda
from ballot.voting.proxy import holder_commitment
from tests.world.coded import voter_key
from tests.world.election import ELECTION, ORGANISER, ElectionLog
from tests.world.meeting import ABSENT, CENSUS, MEETING, PRESENT, MeetingLog

ANN, BARRED = PRESENT[0].voter, ABSENT[1]
GUEST_KEY = voter_key(b"g" * 16)
GUEST = c.NewVoter(b"g" * 16, b"g" * 32, "manager@example.org", b"s" * 32, 1, key=GUEST_KEY.public)
ANSWER = MotionAnswer(bytes(16), bytes(32), "yes", "Shall we?")
BOARD = ContestAnswer(bytes(16), bytes(32), [CandidateMark("k1", "Ada", None)])
STATED = InMeeting(
    MEETING.hex(),
    CENSUS,
    [Guest(GUEST.voter.hex(), GUEST.key.hex())],
    [Excluded(BARRED.voter.hex(), BARRED.group, 3, 0)],
)
ASKED = [
    Question("Shall we?", "motion", ["Yes", "No"], 1, {"needs": ">=2/7", "of": "members", "count_by": by})
    for by in ("weight", "heads", "both")
] + [Question("Shall we?", "motion", ["Yes", "No"], 1, {"count_by": "both", "quorum": 2, "quorum_by": "weight"})]
"""Two say yes, of seven members who may vote, with a weight of eight."""


class GuestLog(MeetingLog):
    def _definition(self, root: bytes) -> BlindDefinition:
        return replace(super()._definition(root), questions=ASKED, pad_len=pad_length(ASKED), proxies=1, meeting=STATED)

    def _gathering(self) -> list[c.Command]:
        return [
            *super()._gathering(),
            c.AddVoters(b"more" * 4, MEETING, ORGANISER, [GUEST]),
            c.MarkGuest(b"mark" * 4, MEETING, ORGANISER, GUEST.voter, True),
            c.GiveProxy(b"give" * 4, MEETING, b"", b"", ANN, GUEST.voter, 1),
            c.InstructHolder(b"tell" * 4, MEETING, b"", ANN, GUEST.voter, "Vote yes.", bytes(32)),
            c.NameHolder(b"name" * 4, MEETING, ORGANISER, GUEST.voter, bytes(32)),
            c.AgreeToHold(b"hold" * 4, MEETING, GUEST.voter, bytes(32)),
            c.DirectProxy(b"form" * 4, MEETING, b"", ANN, GUEST.voter, "", [ANSWER], bytes(32)),
            c.DirectContests(b"tick" * 4, MEETING, b"", ANN, GUEST.voter, "", [ANSWER], [BOARD], bytes(32)),
            c.ReleaseHolder(b"free" * 4, MEETING, ORGANISER, holder_commitment(bytes(32), GUEST.voter)),
            c.WriteAgenda(b"plan" * 4, MEETING, ORGANISER, Agenda(place="The hall").encode(), 0),
            c.ChangeExclusion(b"stop" * 4, ELECTION, ORGANISER, MEETING, BARRED.voter, "It is his contract."),
        ]

    def carry_out(self, command: c.Command) -> Any:
        if isinstance(command, c.OpenElection):
            for step in self._gathering():
                self.carry_out(step)
            command = replace(command, members=[person.voter for person in [*PRESENT, *ABSENT, GUEST]])
        if isinstance(command, c.IssueCredential) and command.voter == ANN:
            signature = GUEST_KEY.sign(codes.request_message(ELECTION, command.eid, ANN, command.blinded))
            command = replace(command, holder=GUEST.voter, meeting=MEETING, signature=signature)
        return ElectionLog.carry_out(self, command)


@cache
def guest_log() -> GuestLog:
    log = GuestLog()
    log.carry_out(c.AnnulVote(ELECTION, ORGANISER, MEETING, "The motion named the wrong sum."))
    return log
