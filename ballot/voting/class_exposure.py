"""Which voters of a secret vote stand out by their weight or group, however many of the others vote.

Every ballot shows its class, and with weights the totals alone would name most dissenters. No cryptography mends that,
so such a vote opens only if its draft names the exception, and only if that concerns a minority.

>>> from .definitions.question import Question
>>> draft = ElectionDraft("Roof", [Question("Mend it?", "motion", ["Yes", "No"], 1)], 0, 0)
>>> exposure = class_exposure(draft, {Franchise(1): 20, Franchise(3): 1})
>>> exposure.voters, exposure.allows_exception, exposure.is_accepted
(1, True, False)
"""

from collections.abc import Mapping
from typing import NamedTuple

from .definitions.question import Question
from .drafts.draft import ElectionDraft
from .election.roll_call import drops_weights
from .franchise import Franchise, exposed
from .merging import Moves, meeting_merges, merged, merges


class ClassExposure(NamedTuple):
    """The `voters` of these `classes` stand out.

    `allows_exception`: they are fewer than half of each question's voters. `is_accepted`: the draft covers them.
    """

    classes: frozenset[Franchise]
    voters: int
    allows_exception: bool
    is_accepted: bool


def class_exposure(
    draft: ElectionDraft, voters: Mapping[Franchise, int], moves: Moves | None = None
) -> ClassExposure | None:
    """Finds the classes that stand out after these `moves`. None if there are none, or all ballots have one class."""
    moves = moves or {}
    asked = {
        franchise: size
        for franchise, size in (+merged(voters, moves)).items()
        if any(question.is_for(franchise.group) for question in draft.questions)
    }
    small = exposed(asked)
    if draft.is_named or len(asked) < 2 or not small:
        return None
    count = sum(small.values())
    allows_exception = all(
        2 * _voters_of(question, small) < max(_voters_of(question, asked), 1) for question in draft.questions
    )
    classes = frozenset(franchise for franchise in voters if moves.get(franchise, franchise) in small)
    return ClassExposure(classes, count, allows_exception, allows_exception and count <= (draft.exposed_voters or 0))


def _voters_of(question: Question, voters: Mapping[Franchise, int]) -> int:
    return sum(size for franchise, size in voters.items() if question.is_for(franchise.group))


def exposure_on_list(
    draft: ElectionDraft, members: Mapping[Franchise, int], meeting: ElectionDraft | None = None
) -> ClassExposure | None:
    """Does the same for a list as the organiser gave it, before the opening has merged anything."""
    if meeting is None:
        return class_exposure(draft, members, merges(draft, members))
    moves = meeting_merges(meeting, [draft], members)
    if drops_weights(draft):
        moves = {franchise: Franchise(1, moves.get(franchise, franchise).group) for franchise in members}
    return class_exposure(draft, members, moves)


def combined(exposures: list[ClassExposure]) -> ClassExposure | None:
    """Joins those of a meeting's votes, which share one exception."""
    if not exposures:
        return None
    return ClassExposure(
        classes=frozenset().union(*(exposure.classes for exposure in exposures)),
        voters=max(exposure.voters for exposure in exposures),
        allows_exception=all(exposure.allows_exception for exposure in exposures),
        is_accepted=all(exposure.is_accepted for exposure in exposures),
    )
