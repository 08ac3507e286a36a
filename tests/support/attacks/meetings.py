"""Attacks by insiders on a meeting: on its agenda, on who is present, and on who is counted as a member."""

from collections.abc import Callable
from typing import Any

import msgspec
from msgspec import UNSET
from msgspec.structs import replace

from ballot.replay.export.records import Record
from ballot.voting.counting.conditions import Electorate
from ballot.voting.definitions import document
from ballot.voting.definitions.meeting import Census, encode_census
from ballot.voting.tally import count_document
from tests.support.attacks.base import (
    Attack,
    Sealed,
    again,
    amended,
    another,
    as_defined,
    defined,
    edit,
    insert,
    one_less,
    without,
)
from tests.support.attacks.count import told
from tests.world.election import ELECTION, ORGANISER, ElectionLog, open_board
from tests.world.keys import trustee_key
from tests.world.log import Draft, seal_drafts
from tests.world.meeting import ABSENT, CENSUS, MEETING, PRESENT, meeting_log

FEWER = [Census("", 1, 0, 5), *CENSUS[1:]]
ENDED = Draft("MeetingEnded", {"election": MEETING})
LOST = Draft("CodeFileLost", {"election": MEETING})
RETRACTED = Draft("AttendanceRetracted", {"election": MEETING, "voter": PRESENT[0].voter})
ADJOURNED = Draft("MeetingAdjourned", {"election": MEETING, "by": b"o" * 16})
RESUMED = Draft("MeetingResumed", {"election": MEETING, "by": b"o" * 16})
QUORUM_CHANGED = Draft("MeetingCalled", {"election": MEETING, "quorum": "1", "quorum_by": "heads"})
TELLER = b"t" * 16
SMUGGLED = Draft("VotersAdded", {"election": MEETING, "voters": [(b"x" * 16, 1)]})


def sitting(number: int = 2, quorum: str = "") -> Draft:
    fields = {"election": MEETING, "by": ORGANISER, "number": number, "quorum": quorum, "opens_us": 0}
    return Draft("SittingCalled", fields)


def tellers(election: bytes = ELECTION, by: bytes = ORGANISER) -> Draft:
    return Draft("TellersChanged", {"election": election, "by": by, "tellers": [TELLER]})


def by_teller(kind: str, **fields: Any) -> Sealed:
    """During the vote, right after the appointment."""

    def make(log: ElectionLog) -> list[Record]:
        act = Draft(kind, {"election": ELECTION, "eid": log.eid, "by": TELLER, **fields})
        return seal_drafts([*log.drafts[: log.find("ElectionOpened") + 1], tellers(), act])

    return make


def before_the_vote(*more: Draft) -> Sealed:
    def make(log: ElectionLog) -> list[Record]:
        at = log.find("RollFrozen")
        return seal_drafts([*log.drafts[:at], *more, *log.drafts[at:]])

    return make


def after_the_vote(*more: Draft) -> Sealed:
    return lambda log: seal_drafts([*log.drafts[:-1], *more, log.drafts[-1]])


def on_meeting(name: str, make: Sealed, at: str) -> Attack:
    return Attack(name, lambda _: make(meeting_log()), at)


def listed(**changes: Any) -> Sealed:
    """The meeting's list says otherwise of its members than the vote's roll."""
    return edit("VotersAdded", 1, **changes)


def stated(members: list[Census], meeting: bytes = MEETING) -> dict[str, Any]:
    return {"id": meeting.hex(), "members": msgspec.to_builtins(members)}


def without_its_meeting(log: ElectionLog) -> list[Record]:
    value = {name: said for name, said in document.decode(log.document).items() if name != "meeting"}
    return seal_drafts(amended(log.drafts[: log.find("ElectionOpened") + 1], "ElectionOpened", **as_defined(value)))


def struck_off(member: bytes) -> Callable[[ElectionLog], list[Record]]:
    """The member is no longer on the list, and the roll call agrees with that."""

    def make(log: ElectionLog) -> list[Record]:
        others = [one.voter for one in PRESENT + ABSENT if one.voter != member]
        drafts = amended(log.drafts, "RollCalled", members=others, census=encode_census(FEWER))
        gone = Draft("VoterChanged", {"election": MEETING, "voter": member, "weight": 0, "step": -1})
        return seal_drafts([*drafts[: log.find("RollFrozen")], gone, *drafts[log.find("RollFrozen") :]])

    return make


def shares_swapped(log: ElectionLog) -> list[Record]:
    """In the list, somebody who is present has the weight and group of one who is not. The census stays right."""
    members = [*ABSENT[1:2], *PRESENT[1:], ABSENT[0], PRESENT[0], ABSENT[2]]
    voters = [[one.voter, terms.weight] for one, terms in zip(PRESENT + ABSENT, members, strict=True)]
    return listed(voters=voters, groups=[one.group for one in members])(log)


def by_those_present(log: ElectionLog) -> list[Record]:
    votes = open_board(log.definition, log.eid, log.board, {1: trustee_key(1)})
    counted = count_document(replace(log.definition, meeting=UNSET), log.eid, votes, Electorate(5, 5))
    return seal_drafts(told(log, document.decode(counted)))


def second_vote(after: str) -> Sealed:
    return lambda log: seal_drafts([*log.drafts[: log.find(after) + 1], *another(log)])


MEETING_ATTACKS: dict[str, Attack] = {
    "a share of all members is taken of those present": on_meeting("TallyDiffers", by_those_present, "TallyPublished"),
    "somebody who is no member votes in a meeting": on_meeting(
        "StrangerOnRoll", struck_off(PRESENT[0].voter), "RollCalled"
    ),
    "a member votes with another weight and group": on_meeting("StrangerOnRoll", shares_swapped, "RollCalled"),
    "a member's key is left off a vote's roll": on_meeting(
        "StrangerOnRoll", listed(keys=[b"k" * 32] + [b""] * 7), "RollCalled"
    ),
    "a member who never came is entitled": on_meeting("AbsentOnRoll", one_less("AttendanceChanged"), "RollCalled"),
    "a member whose attendance was retracted is entitled": on_meeting(
        "AbsentOnRoll", before_the_vote(RETRACTED), "RollCalled"
    ),
    "attendance is retracted during a vote": on_meeting(
        "VoteRunning", insert("ElectionOpened", RETRACTED), "AttendanceRetracted"
    ),
    "the attendance of a member who never came is retracted": on_meeting(
        "RetractedWrongly", insert("MeetingBegan", RETRACTED), "AttendanceRetracted"
    ),
    "a meeting is adjourned during a vote": on_meeting(
        "VoteRunning", insert("ElectionOpened", ADJOURNED), "MeetingAdjourned"
    ),
    "a meeting is resumed that was not adjourned": on_meeting(
        "InvalidAdjournment", insert("MeetingBegan", RESUMED), "MeetingResumed"
    ),
    "a member arrives at an adjourned meeting": on_meeting(
        "InvalidAdjournment", insert("MeetingBegan", ADJOURNED), "AttendanceChanged"
    ),
    "a sitting is called after a vote, without an adjournment": on_meeting(
        "InvalidSitting", insert("ElectionOpened", sitting()), "SittingCalled"
    ),
    "a sitting is left out": on_meeting("InvalidSitting", insert("MeetingBegan", sitting(3)), "SittingCalled"),
    "a sitting is called before its meeting has begun": on_meeting(
        "OutsideMeeting", insert("VoteAdded", sitting()), "SittingCalled"
    ),
    "the quorum of a second call is changed": on_meeting(
        "InvalidSitting", before_the_vote(sitting(), sitting(quorum="1")), "SittingCalled"
    ),
    "the quorum of a sitting is changed after it began": on_meeting(
        "InvalidSitting",
        before_the_vote(ADJOURNED, sitting(), RESUMED, ADJOURNED, sitting(quorum="1"), RESUMED),
        "SittingCalled",
    ),
    "the first quorum is changed after a second call": on_meeting(
        "InvalidSitting", before_the_vote(sitting(), QUORUM_CHANGED), "MeetingCalled"
    ),
    "an election that is no meeting gets tellers": Attack(
        "InvalidTellers", insert("ElectionOpened", tellers()), "TellersChanged"
    ),
    "a teller appoints herself": on_meeting(
        "NotOnCommittee", insert("ElectionOpened", tellers(by=TELLER)), "TellersChanged"
    ),
    "a member who is not ticked off gets a paper slip": on_meeting(
        "TickedWrongly", by_teller("PaperSlipsIssued", voters=[PRESENT[0].voter]), "PaperSlipsIssued"
    ),
    "a code file is lost before the meeting": on_meeting("OutsideMeeting", insert("VoteAdded", LOST), "CodeFileLost"),
    "the loss of a code file leaves out the open vote": on_meeting(
        "CodeFileLostWrongly", insert("ElectionOpened", LOST), "CodeFileLost"
    ),
    "a member is added after the code file was lost": on_meeting(
        "AfterCodeFileLost", after_the_vote(LOST, SMUGGLED), "VotersAdded"
    ),
    "two votes of a meeting are open": on_meeting("VoteRunning", second_vote("ElectionOpened"), "ElectionOpened"),
    "a meeting ends while a vote is open": on_meeting("VoteRunning", insert("ElectionOpened", ENDED), "MeetingEnded"),
    "a roll call leaves an absent member out": on_meeting(
        "MeetingDiffers",
        edit("RollCalled", members=[one.voter for one in PRESENT + ABSENT[1:]], census=encode_census(FEWER)),
        "RollCalled",
    ),
    "a roll call names one member in place of another": on_meeting(
        "MeetingDiffers",
        edit("RollCalled", members=[one.voter for one in PRESENT + PRESENT[:1] + ABSENT[1:]]),
        "RollCalled",
    ),
    "a roll call miscounts the members": on_meeting(
        "MeetingDiffers", edit("RollCalled", census=encode_census(FEWER)), "RollCalled"
    ),
    "a vote that is not on the agenda names the meeting": on_meeting(
        "MeetingDiffers", without("VoteAdded", "AgendaOrdered"), "RollCalled"
    ),
    "a vote opens without a roll call": on_meeting("MeetingDiffers", without("RollCalled"), "ElectionOpened"),
    "a definition states fewer members": on_meeting("MeetingDiffers", defined(meeting=stated(FEWER)), "ElectionOpened"),
    "a definition names another meeting": on_meeting(
        "MeetingDiffers", defined(meeting=stated(CENSUS, b"x" * 16)), "ElectionOpened"
    ),
    "a vote hides its meeting": on_meeting("MeetingDiffers", without_its_meeting, "ElectionOpened"),
    "a vote in a meeting takes late voters": on_meeting(
        "MalformedDefinition", defined(late_voters=True), "ElectionOpened"
    ),
    "a vote is called after its meeting": on_meeting("OutsideMeeting", insert("RollFrozen", ENDED), "RollCalled"),
    "a vote opens after its meeting": on_meeting("OutsideMeeting", insert("RollCalled", ENDED), "ElectionOpened"),
    "members are present before the meeting": on_meeting(
        "OutsideMeeting", without("MeetingBegan"), "AttendanceChanged"
    ),
    "a meeting begins twice": on_meeting(
        "OutsideMeeting", insert("MeetingBegan", again("MeetingBegan")), "MeetingBegan"
    ),
    "a stranger is present": on_meeting("NotOnRoll", edit("AttendanceChanged", voter=b"x" * 16), "AttendanceChanged"),
    "an election has an agenda": on_meeting("UnknownMeeting", without("MeetingCalled"), "VoteAdded"),
    "a vote is put on the agenda twice": on_meeting(
        "AgendaWrongly", insert("VoteAdded", again("VoteAdded")), "VoteAdded"
    ),
    "an agenda names what is no vote": on_meeting(
        "AgendaWrongly", edit("AgendaOrdered", votes=[MEETING]), "AgendaOrdered"
    ),
    "a vote becomes a meeting": on_meeting(
        "AgendaWrongly", insert("VoteAdded", again("MeetingCalled", election=ELECTION)), "MeetingCalled"
    ),
    "a meeting's list is opened": on_meeting("AgendaWrongly", edit("RollFrozen", election=MEETING), "RollFrozen"),
}
