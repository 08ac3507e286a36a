"""Keeps the ids of a meeting's motions when a request without ids moves them, because directed answers refer to these.

A missing id otherwise follows from the place in the list.
"""

from collections.abc import Sequence

from msgspec import UNSET
from msgspec.structs import replace

from ...contests.model import DraftContest
from ...counting.traits import traits_of
from ...definitions.question import Question
from ..draft import ElectionDraft, with_contests
from ..requests import DraftChange
from .as_contests import contests_of
from .from_questions import paired


def with_motion_ids(sent: Sequence[DraftContest], draft: ElectionDraft) -> list[DraftContest]:
    """Gives each contest without an id that of the draft's motion with the same text."""
    contests = list(sent)
    given = {contest.id for contest in contests}
    free = [contest for contest in contests_of(draft) if contest.id not in given and _is_motion(contest)]
    gaps = [number for number, contest in enumerate(contests) if not contest.id]
    for number, place in zip(gaps, _places([contests[number] for number in gaps], free), strict=True):
        if place is not None:
            contests[number] = replace(contests[number], id=free[place].id)
    return contests


def with_recorded_ids(draft: ElectionDraft, change: DraftChange) -> ElectionDraft:
    """Turns a draft of questions into contests if the change moves a motion. Only contests record ids."""
    if draft.contests is not UNSET or change.questions is UNSET:
        return draft
    places = _places(change.questions, draft.questions)
    moved = [draft.questions[place] for number, place in enumerate(places) if place is not None and place != number]
    return with_contests(draft, contests_of(draft)) if any(map(_is_motion, moved)) else draft


def _is_motion(subject: Question | DraftContest) -> bool:
    return traits_of(subject.method).is_motion


def _places(new: Sequence[Question | DraftContest], old: Sequence[Question | DraftContest]) -> list[int | None]:
    """Finds each new item among the old ones by its text."""
    return paired(
        new,
        old,
        lambda one, other: (one.text, one.full_text) == (other.text, other.full_text),
        lambda one, other: one.text == other.text,
        may_replace=lambda *_: False,
    )
