"""How a meeting changed the candidates of a vote, in sentences."""

from collections import Counter
from collections.abc import Iterator

from ..voting.counting.seat_rules import candidates_of
from ..voting.definitions.question import Question
from ..voting.drafts.draft import ElectionDraft, with_contests
from ..voting.drafts.questions.as_contests import contests_of
from .catalogue import Catalogue


def candidate_changes(words: Catalogue, first: ElectionDraft, last: ElectionDraft) -> Iterator[str]:
    added, removed = _names(last) - _names(first), _names(first) - _names(last)
    for old, new in _renamed(first, last):
        if removed[old] and added[new]:
            removed, added = removed - Counter([old]), added - Counter([new])
            yield words("rounds.change.respelled", before=old, after=new)
    for key, names in (("added", added), ("removed", removed)):
        if names:
            yield words(f"minutes.ballot.{key}", names=words.join(names))


def own_questions(first: ElectionDraft, last: ElectionDraft) -> list[Question]:
    """Those of the `first` draft that somebody worded. A position's wording follows from whether it has rivals."""
    unopposed = {ids.contest for draft in (first, last) for ids in draft.question_ids or () if ids.nominee}
    derived = {number for number, ids in enumerate(first.question_ids or ()) if ids.contest in unopposed}
    return [question for number, question in enumerate(first.questions) if number not in derived]


def _names(draft: ElectionDraft) -> Counter[str]:
    """Also of those who have no rival, whether or not they face a vote of Yes and No."""
    listed = (name for question in draft.questions for name in candidates_of(question).values())
    unopposed = (name for position in draft.unopposed or () for name in position.names)
    return Counter([*listed, *filter(None, draft.nominees or ()), *unopposed])


def _renamed(first: ElectionDraft, last: ElectionDraft) -> list[tuple[str, str]]:
    """The first and the last name of each candidate. There are none if the last draft was given without ids."""
    if not last.question_ids:
        return []
    before = _names_by_id(first if first.question_ids else with_contests(first, contests_of(first)))
    return [(before[key], name) for key, name in _names_by_id(last).items() if key in before]


def _names_by_id(draft: ElectionDraft) -> dict[tuple[str, str], str]:
    names = {}
    for number, ids in enumerate(draft.question_ids or ()):
        if ids.nominee and draft.nominees:
            names[ids.contest, ids.nominee] = draft.nominees[number]
        else:
            listed = zip(ids.candidates, draft.questions[number].candidates, strict=False)
            names |= {(ids.contest, key): name for key, name in listed}
    return names
