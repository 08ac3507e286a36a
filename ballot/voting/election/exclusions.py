"""Somebody may not vote on one motion of a meeting, usually because it concerns them: neither for themselves, nor
through a proxy, nor as the holder of one.

The id is public, and the vote's definition repeats it. The reason may name the person, so it is a private part.
"""

from msgspec.structs import replace

from ...ledger.decision import Known
from ...ledger.format.entry import Entry
from .. import tables as t
from ..definitions.meeting import Excluded
from ..life_cycle import IN_DRAFT
from ..state import Place, Plus, View, put
from .book import Changes, Decided, Violation, also_reads, change, decision, election_of, happens, organised_by, rule
from .corrections import Statement
from .guests import stated_meeting
from .messages import Cause, Command, Event, Id, PrivatePart
from .opening import ElectionOpened, OpenElection
from .roll import weight_of
from .topic import Topic

TOPIC = Topic(findings={"ballots": "ExcludedWrongly ExcludedOnRoll"}, refusals={})


class ChangeExclusion(Command, frozen=True):
    """`election` is a vote of `meeting`. An empty `reason` lifts the exclusion."""

    command: bytes
    election: bytes
    organiser: bytes
    meeting: bytes
    voter: bytes
    reason: Statement


@TOPIC.event(Cause.ORGANISER, IN_DRAFT, correction=None, since=4)
class ExclusionChanged(Event, frozen=True, kw_only=True):
    election: Id
    meeting: Id
    voter: Id
    excluded: bool

    class Private(PrivatePart, frozen=True, omit_defaults=True):
        reason: str
        is_inherited: bool = False  # The vote is an amendment, and took it from its motion when it opened.


def _exclusion_rows(request: ChangeExclusion | ExclusionChanged) -> list[Place]:
    return [t.Exclusion.place(request.election, request.voter), t.Voter.place(request.meeting, request.voter)]


def is_excluded(view: View, vote: bytes, voter: bytes) -> bool:
    row = view.get(t.Exclusion, vote, voter)
    return bool(row and row.excluded)


@decision(_exclusion_rows)
def change_exclusion(view: View, cmd: ChangeExclusion, now_us: int) -> Decided:
    """To give another reason, the exclusion is lifted and made again."""
    vote = organised_by(view, cmd.election, cmd.organiser)
    lifted = ExclusionChanged(election=cmd.election, meeting=cmd.meeting, voter=cmd.voter, excluded=False)
    was_excluded = is_excluded(view, cmd.election, cmd.voter)
    if not cmd.reason:
        return happens(replace(lifted, command=cmd.command)) if was_excluded else Known(vote.at)
    made = happens(replace(lifted, command=cmd.command, excluded=True), ExclusionChanged.Private(cmd.reason))
    return happens(lifted) + made if was_excluded else made


@rule(_exclusion_rows)
def an_exclusion_is_from_a_vote_of_the_meeting(view: View, event: ExclusionChanged, now_us: int) -> None:
    if election_of(view, event.election).meeting != event.meeting or event.meeting == event.election:
        raise Violation("ExcludedWrongly", "this is no vote of the meeting", refusal="BadAgenda")
    if event.excluded == is_excluded(view, event.election, event.voter):
        raise Violation("ExcludedWrongly", "it changes nothing")
    if event.excluded and not weight_of(view, event.meeting, event.voter):
        raise Violation("ExcludedWrongly", "this person is not on the meeting's list", refusal="NotOnRoll")


@change
def exclusion_changed(event: ExclusionChanged, entry: Entry) -> Changes:
    yield put(t.Exclusion, event.election, event.voter, excluded=event.excluded)
    yield put(t.Election, event.election, excluded=Plus(1 if event.excluded else -1))


def _stated_rows(request: OpenElection | ElectionOpened) -> list[Place]:
    if (meeting := stated_meeting(request.definition)) is None:
        return []
    rows = (t.Exclusion, request.election), (t.Voter, request.election), (t.Voter, bytes.fromhex(meeting.id))
    return [row.place(name, bytes.fromhex(person.id)) for person in meeting.excluded or () for row, name in rows]


also_reads(OpenElection, _stated_rows)


def as_excluded(person: t.Voter) -> Excluded:
    """What a definition says of this person on the meeting's list."""
    terms = ("", 0, 0) if person.guest else (person.group, person.weight or 0, person.decimals)
    return Excluded(person.voter.hex(), *terms)


@rule(_stated_rows)
def the_excluded_are_in_the_definition_and_off_the_roll(view: View, event: ElectionOpened, now_us: int) -> None:
    if (meeting := stated_meeting(event.definition)) is None:
        return
    stated = {bytes.fromhex(excluded.id): excluded for excluded in meeting.excluded or ()}
    is_complete = len(stated) == election_of(view, event.election).excluded
    if not (is_complete and all(is_excluded(view, event.election, voter) for voter in stated)):
        raise Violation("ExcludedWrongly", "the definition excludes others than the log", refusal="RollChanged")
    for voter, excluded in stated.items():
        person = view.get(t.Voter, bytes.fromhex(meeting.id), voter)
        if not (person and person.weight and excluded == as_excluded(person)):
            raise Violation("ExcludedWrongly", "somebody excluded is otherwise on the list", refusal="RollChanged")
        if weight_of(view, event.election, voter):
            raise Violation("ExcludedOnRoll", "somebody who may not vote is on the roll", refusal="RollChanged")
