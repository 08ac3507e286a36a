"""Which weight classes no question tells apart. The opening merges them, so that their ballots hide among each other.

`election/merging.py` records that.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Mapping, Sequence

from .counting.conditions import rule_of
from .counting.heads import is_by_heads
from .definitions.draft import ElectionDraft
from .definitions.question import Question
from .franchise import Franchise

Moves = Mapping[Franchise, Franchise]
"""The class into which each class is merged."""

MAX_MOVED = 5000
"""Each voter who changes class takes an entry, and the opening waits for them."""
LARGE_CLASS = 100
"""A class of this size hides its voters well. It stays as it is if more than `MAX_MOVED` voters would change class."""


def essential(questions: Sequence[Question], franchise: Franchise) -> Franchise:
    """All that the count needs to know of a class. Groups that get the same questions have the first of their names,
    or none if no question names them.
    """
    asked = [question.is_for(franchise.group) for question in questions]
    groups = {"", *(group for question in questions for group in question.groups)}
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
    """The same for a meeting's list, whose groups serve all its `votes`. The weights stay, for the quorum. A list that
    the chair's code file vouches for is not merged.
    """
    if meeting.way or all(vote.is_named for vote in votes):
        return {}
    questions = [question for vote in votes for question in vote.questions]
    return _merges(members, lambda listed: listed._replace(group=essential(questions, listed).group), in_part=True)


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
