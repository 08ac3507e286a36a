"""Meetings in memory: `Vote` for rules and tables, `MeetingLog` with real keys for audits."""

from collections.abc import Sequence
from decimal import Decimal
from functools import cache
from typing import Any

from msgspec.structs import replace

from ballot.schemes.blind.voting.definition import BlindDefinition, pad_length
from ballot.voting import commands as c
from ballot.voting.definitions.definition import Question, decode_definition, encode_definition
from ballot.voting.definitions.meeting import Census, InMeeting
from tests.world.election import ELECTION, ORGANISER, VOTERS, ElectionLog
from tests.world.life import Life


class Vote(Life):
    """A vote in `meeting`, at which its first two members are present."""

    def __init__(self, meeting: Life, label: str = "vote") -> None:
        super().__init__(label, voters=2, trustees=0)
        self.meeting, self.organiser = meeting, meeting.organiser

    def listed(self, who: str) -> bytes:
        return self.meeting.listed(who)

    @property
    def definition(self) -> bytes:
        stated = InMeeting(self.meeting.election.hex(), [Census("", 1, 0, len(self.meeting.voters))])
        return encode_definition(replace(decode_definition(super().definition), meeting=stated))

    def open(self, **changes: Any) -> c.OpenElection:
        return super().open(**{"members": list(map(self.listed, self.meeting.voters))} | changes)

    def call(self, *entitled: str, absent: Sequence[str] = ()) -> c.CallRoll:
        voters = list(map(self.meeting.new_voter, entitled))
        return c.CallRoll(self.election, self.organiser, voters, list(map(self.listed, absent)))

    def call_and_open(self, absent: Sequence[str] = (), **changes: Any) -> c.OpenMeetingVote:
        roll = self.call(*self.voters, absent=absent)
        return c.OpenMeetingVote(self.election, self.organiser, 1, roll, self.open(**changes))

    def by_hand(self) -> c.OpenByHand:
        batch = c.TickBatch(sorted(map(self.listed, self.voters)))
        return c.OpenByHand(self.election, self.organiser, self.eid, self.call_and_open(), [batch])

    def declare(self) -> c.DeclareUnopposed:
        return c.DeclareUnopposed(self.election, self.organiser, self.meeting.election)

    def drop(self) -> c.DropUnopposed:
        return c.DropUnopposed(self.election, self.organiser, self.meeting.election, 2, self.words("fr"))

    def planning(self) -> list[c.Command]:
        life, name = self.meeting, self.meeting.election
        return [
            *(life.draft(), c.CallMeeting(life.command("call"), name, self.organiser, "1/2", "heads")),
            *(life.add(*life.voters), self.draft(), self.amend(), self.put_on_agenda()),
            c.OrderAgenda(life.command("order"), name, self.organiser, [self.election]),
        ]

    def put_on_agenda(self) -> c.AddVote:
        return c.AddVote(self.command("agenda"), self.meeting.election, self.organiser, self.election)

    def begin(self, again: int = 0) -> c.BeginMeeting:
        return c.BeginMeeting(self.command("begin", again), self.meeting.election, self.organiser, "General meeting")

    def mark(self, who: str, *, present: bool = True, by: bytes = b"") -> c.MarkAttendance:
        return c.MarkAttendance(
            self.command("mark", who, present, by), self.meeting.election, by, self.listed(who), present
        )

    def adjourn(self, adjourned: bool = True) -> c.AdjournMeeting:
        return c.AdjournMeeting(self.command("adjourn", adjourned), self.meeting.election, self.organiser, adjourned)

    def call_sitting(self) -> c.CallSitting:
        return c.CallSitting(self.command("sitting"), self.meeting.election, self.organiser, 2, "", 0)

    def appoint_teller(self, who: str = "teller", *, appointed: bool = True) -> c.AppointTeller:
        command = self.command("teller", who, appointed)
        return c.AppointTeller(command, self.election, self.organiser, self.user(who), appointed)

    def tick(self, who: str, by: str = "teller", **how: bool) -> c.TickPaperVoters:
        command = self.command("tick", who, by, *how)
        return c.TickPaperVoters(command, self.election, self.user(by), self.eid, [self.listed(who)], **how)

    def retract(self, who: str) -> c.RetractAttendance:
        votes = [(self.election, self.eid)]
        return c.RetractAttendance(
            self.command("retract", who), self.meeting.election, self.organiser, self.listed(who), votes
        )

    def lose_code_file(self) -> c.DeclareCodeFileLost:
        return c.DeclareCodeFileLost(self.command("lost"), self.meeting.election, self.organiser)

    def gathering(self) -> list[c.Command]:
        """All up to the opening."""
        return [*self.arriving(), self.add(*self.voters)]

    def arriving(self) -> list[c.Command]:
        """All up to the roll call."""
        return [*self.planning(), self.begin(), *map(self.mark, self.voters)]

    def end(self, again: int = 0) -> c.EndMeeting:
        return c.EndMeeting(self.command("end", again), self.meeting.election, self.organiser)


MEETING = b"m" * 16
PRESENT = [c.NewVoter(voter.id, voter.tag, voter.address, b"s" * 32, voter.weight) for voter in VOTERS]
ABSENT = [
    c.NewVoter(bytes([number]) * 16, bytes([number]) * 32, f"{number}@example.org", b"s" * 32, weight, group=group)
    for number, (weight, group) in enumerate([(1, ""), (3, "\uff2e"), (2, "\U0001f6a3")])
]
"""Their groups have another order in UTF-16 than by their code points."""
CENSUS = [Census("", 1, 0, 6), Census("\uff2e", 3, 0, 1), Census("\U0001f6a3", 2, 0, 1)]
ASKED = [
    Question("Shall we?", "motion", ["Yes", "No"], 1, rules)
    for rules in (
        {"needs": ">=1/3", "of": "roll", "quorum": "1/3"},
        {"needs": ">=1/3", "of": "members"},
        {"quorum": "1/3", "quorum_of": "members"},
        {"quorum": "1/6", "quorum_of": "members", "quorum_by": "weight"},
    )
]
"""Two say yes, of five who are present, of eight members with a weight of eleven."""


class MeetingLog(ElectionLog):
    """The whole election as the one vote of a meeting, from which three members are absent."""

    answers = ([[0]] * len(ASKED),) * 2

    def _definition(self, root: bytes) -> BlindDefinition:
        asked = {"questions": ASKED, "pad_len": pad_length(ASKED)}
        return replace(super()._definition(root), **asked, opens_us=0, meeting=InMeeting(MEETING.hex(), CENSUS))

    def carry_out(self, command: c.Command) -> Any:
        if isinstance(command, c.OpenElection):
            for step in self._gathering():
                self.carry_out(step)
            command = replace(command, members=[member.voter for member in PRESENT + ABSENT])
        return super().carry_out(command)

    def _gathering(self) -> list[c.Command]:
        return [
            c.DraftElection(MEETING, ORGANISER, self.draft),
            c.CallMeeting(b"call" * 4, MEETING, ORGANISER, "1/2", "heads"),
            c.AddVoters(b"list" * 4, MEETING, ORGANISER, PRESENT + ABSENT),
            c.AddVote(b"vote" * 4, MEETING, ORGANISER, ELECTION),
            c.OrderAgenda(b"sort" * 4, MEETING, ORGANISER, [ELECTION]),
            c.BeginMeeting(b"open" * 4, MEETING, ORGANISER, "General meeting"),
            *(c.MarkAttendance(member.voter, MEETING, b"", member.voter, True) for member in PRESENT),
        ]


@cache
def meeting_log() -> MeetingLog:
    log = MeetingLog()
    log.carry_out(c.EndMeeting(b"done" * 4, MEETING, ORGANISER))
    return log


SHARES = [Census("", 2, 0, 4), Census("", 25, 1, 1)]


class HeadsLog(MeetingLog):
    """Those present have `SHARES` on the meeting's list. The vote goes by heads, so its roll has no weights."""

    answers = ([[0]],) * 2

    def _definition(self, root: bytes) -> BlindDefinition:
        asked = [Question("Shall we?", "motion", ["Yes", "No"], 1, {"count_by": "heads", "of": "members"})]
        stated = InMeeting(MEETING.hex(), [Census("", 1, 0, 1), *SHARES, *CENSUS[1:]], entitled=SHARES)
        return replace(super()._definition(root), questions=asked, pad_len=pad_length(asked), meeting=stated)

    def _gathering(self) -> list[c.Command]:
        weights = [Decimal("2.5"), 2, 2, 2, 2]
        members = [replace(member, weight=weight) for member, weight in zip(PRESENT, weights, strict=True)] + ABSENT
        steps = super()._gathering()
        return [replace(step, voters=members) if isinstance(step, c.AddVoters) else step for step in steps]


@cache
def heads_log() -> HeadsLog:
    return HeadsLog()
