"""Checks that a ballot elects the people whom it seems to. The console shows the same mistakes at their fields."""

from itertools import combinations

from ..contests.names import has_part_of_name, same_key
from ..definitions.question import DefinitionError, Question
from .draft import ElectionDraft


def check_clear_winners(draft: ElectionDraft) -> None:
    """Raises DefinitionError for a draft with contests. `leader/rounds.py` checks a further round."""
    if draft.contests and not draft.first_round:
        _check_nominees_named(draft)
        check_unopposed_once(draft)


def shows_nominee(question: Question, nominee: str) -> bool:
    """Tells whether a voter finds at least a part of this name anywhere in the question."""
    return has_part_of_name(" ".join((question.text, question.full_text, *question.options)), nominee)


def _check_nominees_named(draft: ElectionDraft) -> None:
    """Refuses a Yes/No question that shows no part of its nominee's name, unless its contest words all of them so."""
    wordings = {contest.id: contest.terms.yes_no.text for contest in draft.contests or ()}
    for question, ids, nominee in zip(draft.questions, draft.question_ids or (), draft.nominees or (), strict=False):
        is_common = ids.nominee and question.text == wordings[ids.contest]
        if nominee and not is_common and not shows_nominee(question, nominee):
            detail = f"a Yes to {question.text!r} would elect {nominee!r}: name that candidate in the question"
            raise DefinitionError(detail, cause="nominee_not_named", values={"name": nominee})


def check_unopposed_once(draft: ElectionDraft) -> None:
    """Raises DefinitionError if one person would take two seats of a position without a vote."""
    for contest in draft.contests or ():
        people = [(same_key(candidate.name), candidate) for candidate in contest.candidates if contest.unopposed]
        for (key, candidate), (other_key, other) in combinations(people, 2):
            are_told_apart = candidate.person and other.person and candidate.person != other.person
            if key == other_key and not are_told_apart:
                names = [candidate.name, other.name]
                detail = f"{contest.title!r} lists {names[0]!r} and {names[1]!r}: remove one, or name them differently"
                raise DefinitionError(detail, cause="names_alike", values={"names": names})
