"""Checks that a ballot elects the people whom it seems to."""

from itertools import combinations

from ..contests.names import same_key
from ..definitions.question import DefinitionError
from .draft import ElectionDraft
from .nominee_lines import unnamed_nominees


def check_clear_winners(draft: ElectionDraft) -> None:
    """Raises DefinitionError for a draft with contests. `leader/rounds.py` checks a further round."""
    if draft.contests and not draft.first_round:
        _check_nominees_named(draft)
        check_unopposed_once(draft)


def _check_nominees_named(draft: ElectionDraft) -> None:
    """Refuses a Yes/No question that needs its nominee's line and lacks it."""
    for number, nominee in unnamed_nominees(draft).items():
        text = draft.questions[number].text
        detail = f"a Yes to {text!r} would elect {nominee!r}: name that candidate in the question"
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
