"""Which weight classes no question tells apart. The opening merges them, so that their ballots hide among each other.

`election/merging.py` records that.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Mapping, Sequence

from .counting.conditions import groups_counted_apart, rule_of
from .counting.heads import is_by_heads
from .definitions.question import Question
from .drafts.draft import ElectionDraft
from .franchise import CROWD, Franchise, exposed, unweighted

Moves = Mapping[Franchise, Franchise]
"""The class into which each class is merged."""

MAX_MOVED = 5000
"""Each voter who changes class takes an entry, and the opening waits for them."""
LARGE_CLASS = 100
"""A class of this size hides its voters well. It stays as it is if more than `MAX_MOVED` voters would change class."""


def essential(questions: Sequence[Question], franchise: Franchise) -> Franchise:
    """All that the count needs to know of a class. Groups that get the same questions have the first of their names,
    or none if no question names them. A group with a condition of its own stays apart.
    """
    asked = [question.is_for(franchise.group) for question in questions]
    apart = {group for question in questions for group in groups_counted_apart(question)}
    named = {"", *(group for question in questions for group in question.groups)}
    groups = {franchise.group} if franchise.group in apart else named - apart
    group = min(name for name in groups if [question.is_for(name) for question in questions] == asked)
    is_weighed = any(_uses_weights(question) for question in questions if question.is_for(group))
    return Franchise(franchise.weight if is_weighed else 1, group)


def _uses_weights(question: Question) -> bool:
    return not is_by_heads(question) or rule_of(question, "quorum_by") == "weight"


def merges(draft: ElectionDraft, voters: Mapping[Franchise, int]) -> dict[Franchise, Franchise]:
    """The class into which the opening moves each class that it moves. This is not for a meeting's vote, whose roll
    must have the groups of the meeting's list.

    With a code file all classes that are alike merge, or none. So whoever signs finds each voter's with `class_for`.
    """
    if draft.is_named or not draft.questions:
        return {}
    return _merges(voters, lambda listed: essential(draft.questions, listed), in_part=not draft.organiser_key)


def meeting_merges(
    meeting: ElectionDraft, votes: Sequence[ElectionDraft], members: Mapping[Franchise, int]
) -> dict[Franchise, Franchise]:
    """The same for a meeting's list, whose groups serve all these `votes`. The weights stay, for the quorum. A group
    moves with all its weights, because a vote by heads drops those.
    """
    if all(vote.is_named for vote in votes):
        return {}
    questions = [question for vote in votes for question in vote.questions]
    groups = _merges(unweighted(members), lambda group: essential(questions, group), in_part=not meeting.way)
    moves = {listed: groups.get(Franchise(1, listed.group)) for listed in members}
    return {listed: listed._replace(group=new.group) for listed, new in moves.items() if new}


def vote_merges(
    meeting: ElectionDraft,
    agenda: Sequence[ElectionDraft],
    vote: ElectionDraft,
    members: Mapping[Franchise, int],
    entitled: Mapping[Franchise, int],
) -> dict[Franchise, Franchise]:
    """The moves on a meeting's list before one `vote`. During a meeting, every move is a public correction. So groups
    that only other votes tell apart are merged only if that helps some of the `entitled` who hide among too few.
    """

    def shortfall(moves: Moves) -> int:
        classes = merged(entitled, moves)
        small = exposed(unweighted(classes) if all(map(is_by_heads, vote.questions)) else classes)
        return sum(size * (CROWD - size) for size in small.values())

    shared, own = meeting_merges(meeting, agenda, members), meeting_merges(meeting, [vote], members)
    return own if shortfall(own) < shortfall(shared) else shared


def _merges(
    voters: Mapping[Franchise, int], needed: Callable[[Franchise], Franchise], *, in_part: bool
) -> dict[Franchise, Franchise]:
    alike: dict[Franchise, list[Franchise]] = defaultdict(list)
    for franchise in sorted(voters, key=lambda franchise: (voters[franchise], franchise)):
        alike[needed(franchise)].append(franchise)
    moves = {old: new for new, classes in alike.items() if len(classes) > 1 for old in classes if old != new}
    if sum(voters[old] for old in moves) <= MAX_MOVED:
        return moves
    if not in_part:
        return {}
    to_largest = {old: classes[-1] for classes in alike.values() for old in classes[:-1] if voters[old] < LARGE_CLASS}
    moves, moved = {}, 0
    for old in sorted(to_largest, key=lambda franchise: (voters[franchise], franchise)):
        if (moved := moved + voters[old]) <= MAX_MOVED:
            moves[old] = to_largest[old]
    return moves


def merged(voters: Mapping[Franchise, int], moves: Mapping[Franchise, Franchise]) -> Counter[Franchise]:
    """How many voters each class has afterwards."""
    sizes = Counter[Franchise]()
    for franchise, size in voters.items():
        sizes[moves.get(franchise, franchise)] += size
    return sizes


def class_for(questions: Sequence[Question], classes: Collection[Franchise], listed: Franchise) -> Franchise:
    """The class of an opened election that a voter of the `listed` one is in. `listed` itself if none is like it."""
    if listed in classes:
        return listed
    wanted = essential(questions, listed)
    return next((franchise for franchise in classes if essential(questions, franchise) == wanted), listed)


def group_for(questions: Sequence[Question], groups: Collection[str], listed: str) -> str:
    """As `class_for`, for a meeting's vote whose members are in these `groups`."""
    return class_for(questions, [Franchise(1, group) for group in groups], Franchise(1, listed)).group
