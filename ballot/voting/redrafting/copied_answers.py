"""A correction lists nominees with their answers to the call's details. These go when the nominations are erased."""

from collections.abc import Set

from msgspec.structs import replace

from ..contests.model import DraftContest
from ..drafts.draft import ElectionDraft, with_contests, without_contests
from ..drafts.questions.as_contests import contests_of


def without_unpublished_answers(draft: ElectionDraft, nominations: Set[str]) -> ElectionDraft:
    """An answer stays if the ballot shows it, or if it decides who is elected without a vote."""
    asked = {ids.contest for ids in draft.question_ids or ()}
    for contest in draft.contests or ():
        for detail in () if contest.id in asked else contest.details:
            contests = [
                _without_answers(other, detail.key, nominations) if other.id == contest.id else other
                for other in contests_of(draft)
            ]
            shorter = with_contests(draft, contests)
            if without_contests(shorter) == without_contests(draft):
                draft = shorter
    return draft


def _without_answers(contest: DraftContest, detail: str, nominations: Set[str]) -> DraftContest:
    candidates = []
    for candidate in contest.candidates:
        answers = {key: answer for key, answer in candidate.details.items() if key != detail}
        candidates.append(replace(candidate, details=answers) if candidate.id in nominations else candidate)
    return replace(contest, candidates=candidates)
