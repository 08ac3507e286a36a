"""The roll call of a meeting's vote comes between its frozen roll and its opening. It shows that the roll has only
members who came or are represented, and how many members there are.

No row holds a sum over a list. So the roll call names every member, and everybody counts them.
"""

from collections.abc import Iterable, Sequence
from functools import partial
from typing import Annotated

from msgspec import UNSET, Meta, UnsetType

from ...ledger.format.entry import Entry
from .. import tables as t
from ..counting.heads import is_by_heads
from ..definitions.definition import Definition
from ..definitions.meeting import census, encode_census
from ..drafts.draft import ElectionDraft
from ..life_cycle import FROZEN, When
from ..scheme import is_named_vote
from ..state import Place, View, put
from .book import Changes, Violation, change, election_of, rule
from .meetings import has_come, require_no_open_vote, require_running
from .messages import Cause, Event, Id
from .roll import MOST_MEMBERS as MOST_MEMBERS
from .topic import Topic

TOPIC = Topic(findings={"ballots": "MeetingDiffers StrangerOnRoll AbsentOnRoll"}, refusals={})


@TOPIC.event(Cause.NODE, When({FROZEN}, "OpenedWrongly", "NotADraft"), correction=None, since=3)
class RollCalled(Event, frozen=True, kw_only=True):
    """`members` has the guests too. `census` leaves them out, and is the document that the definition has as
    `meeting.members`. `entitled` is its `meeting.entitled`, if it has that.
    """

    election: Id
    meeting: Id
    members: Annotated[list[Id], Meta(max_length=MOST_MEMBERS)]
    census: bytes
    entitled: bytes | UnsetType = UNSET

    @property
    def findings(self) -> bytes:
        """What the definition must repeat. Both are documents, so it is clear where the first one ends."""
        return self.census + (self.entitled or b"")


def drops_weights(vote: ElectionDraft) -> bool:
    """Whether the roll of this vote of a meeting gives everybody the weight 1. Weights would decide nothing in it, and
    tell secret ballots apart.
    """
    return not is_named_vote(vote.scheme) and bool(vote.questions) and all(map(is_by_heads, vote.questions))


def roll_called(vote: bytes, definition: Definition, members: Sequence[bytes]) -> RollCalled | None:
    """The roll call that this definition needs, if any."""
    if (stated := definition.meeting) is UNSET:
        return None
    meeting, counted = bytes.fromhex(stated.id), encode_census(stated.members)
    entitled = UNSET if stated.entitled is UNSET else encode_census(stated.entitled)
    return RollCalled(election=vote, meeting=meeting, members=list(members), census=counted, entitled=entitled)


def roll_call_rows(event: RollCalled) -> list[Place]:
    places = [row.place(event.meeting) for row in (t.Election, t.Meeting, t.OpenVote, t.ProxyCount)]
    places += [t.Voter.place(name, member) for member in event.members for name in (event.meeting, event.election)]
    return places + [t.Attendance.place(event.meeting, member) for member in event.members]


@rule(roll_call_rows)
def the_roll_call_counts_all_members_of_the_meeting(view: View, event: RollCalled, now_us: int) -> None:
    if election_of(view, event.election).meeting != event.meeting:
        raise Violation("MeetingDiffers", "the vote is not on the agenda of this meeting")
    require_running(view, event.meeting)
    listed = _on_roll(view, event.meeting, event.members)
    if not len(listed) == len(event.members) == election_of(view, event.meeting).roll_size:
        raise Violation("MeetingDiffers", "these are not the members of the meeting", refusal="RollChanged")
    counted = census((group, weight, decimals) for group, weight, decimals, _, guest in listed.values() if not guest)
    if encode_census(counted) != event.census:
        raise Violation("MeetingDiffers", "the meeting has other numbers of members", refusal="RollChanged")
    voters, called = _on_roll(view, event.election, event.members), listed
    if event.entitled is not UNSET:
        called = {member: (group, 1, 0, key, guest) for member, (group, _, _, key, guest) in listed.items()}
    entitled = voters.items() & called.items()
    if len(entitled) != election_of(view, event.election).roll_size:
        detail = "a voter is no member of the meeting, or has another weight, group or key there"
        raise Violation("StrangerOnRoll", detail, refusal="RollChanged")
    if event.entitled is not UNSET and event.entitled != encode_census(census(listed[voter][:3] for voter in voters)):
        raise Violation("MeetingDiffers", "the voters have other weights on the meeting's list", refusal="RollChanged")
    _require_come_or_represented(view, event.meeting, voters)


def _require_come_or_represented(view: View, meeting: bytes, voters: Iterable[bytes]) -> None:
    """People come and go while a vote opens, so a rule cannot ask for those who are present at this very entry."""
    proxies = view.get(t.ProxyCount, meeting)
    absent = sum(not has_come(view, meeting, voter) for voter in voters)
    if absent > (proxies.given if proxies else 0):
        detail = "more voters never came to the meeting than have given a proxy: open the vote again"
        raise Violation("AbsentOnRoll", detail, refusal="RollChanged")


def _on_roll(view: View, election: bytes, members: Iterable[bytes]) -> dict[bytes, tuple[str, int, int, bytes, bool]]:
    rows = map(partial(view.get, t.Voter, election), members)
    return {row.voter: (row.group, row.weight, row.decimals, row.key, row.guest) for row in rows if row and row.weight}


@change
def called(event: RollCalled, entry: Entry) -> Changes:
    yield put(t.Election, event.election, census=event.findings)


def require_roll_call(view: View, vote: t.Election, definition: Definition) -> None:
    """Raises Violation unless the definition says of the meeting what the roll call found, and the meeting is ready for
    this vote; or there is no meeting.
    """
    called = roll_called(vote.election, definition, [])
    if (vote.meeting, vote.census) != ((called.meeting, called.findings) if called else (b"", b"")):
        raise Violation("MeetingDiffers", "the definition says otherwise of the meeting than the roll call")
    if called:
        require_running(view, called.meeting)
        require_no_open_vote(view, called.meeting)
