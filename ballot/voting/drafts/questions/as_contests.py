"""Reads a draft as contests, even if it was given as questions."""

from msgspec import UNSET
from msgspec.structs import replace

from ...contests.entering import stored_contests
from ...contests.model import NO_NOMINATIONS, DraftContest
from ...contests.names import same_key
from ...counting.traits import traits_of
from ..draft import ElectionDraft, with_contests
from .from_questions import contest_of, unopposed_contests, with_one_office


def contests_of(draft: ElectionDraft) -> list[DraftContest]:
    """If the draft was given as questions, their ids follow from their order."""
    if draft.contests is not UNSET:
        return draft.contests
    contests = []
    for number, question in enumerate(draft.questions):
        contest = replace(contest_of(question), nominee=draft.nominees[number] if draft.nominees else "")
        if draft.continues:
            earlier = draft.respelled[number] if draft.respelled else {}
            candidates = [replace(own, earlier_name=earlier.get(own.name, own.name)) for own in contest.candidates]
            contest = replace(contest, continues=draft.continues[number], candidates=candidates)
        contests.append(contest)
    contests += unopposed_contests(draft.unopposed or (), draft.vacancies or ())
    return stored_contests(with_one_office(contests, draft.one_office or False, NO_NOMINATIONS), NO_NOMINATIONS)


def with_people_recognised(draft: ElectionDraft) -> ElectionDraft:
    """Questions become contests if "one office each" would take two spellings of a name for two people."""
    if draft.contests is not UNSET or draft.one_office is not True or draft.first_round:
        return draft
    names = {
        name for question in draft.questions if not traits_of(question.method).is_motion for name in question.candidates
    }
    names |= {name for position in draft.unopposed or () for name in position.names}
    return draft if len(set(map(same_key, names))) == len(names) else with_contests(draft, contests_of(draft))
