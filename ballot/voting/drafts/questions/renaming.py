"""Finds earlier candidates in a request, and refuses it if a rule depends on a name that could be somebody else's."""

from collections.abc import Iterator, Sequence, Set
from typing import NamedTuple

from ...contests.ballot import derive_ballot, people_of
from ...contests.entering import with_ids
from ...contests.model import DraftCandidate, DraftContest, Nominations
from ...contests.names import are_near, are_similar, is_part_of_name, may_be_respelled, same_key
from ...counting.seat_rules import limits_of
from ...definitions.one_office import OneOffice, person_of
from ...definitions.question import DefinitionError, Question
from .from_questions import paired

CandidateId = tuple[str, str]
"""The id of a contest, and that of a candidate in it."""


class _Renaming(NamedTuple):
    """One name has left the contest, and a similar one has come."""

    contest: DraftContest
    old: DraftCandidate
    new: DraftCandidate

    def refusal(self, subject: str, field: str = "/questions") -> DefinitionError:
        detail = (
            f"{subject} depends on whether {self.new.name!r} is the same person as {self.old.name!r}: "
            "send contests, and keep the candidate's id and person only if so"
        )
        return DefinitionError(
            detail, cause="unclear_person", values={"name": self.old.name, "other": self.new.name}, field=field
        )


def _renamings(before: Sequence[DraftContest], after: Sequence[DraftContest]) -> Iterator[_Renaming]:
    revised = {contest.id: contest for contest in after}
    for contest in before:
        if contest.id in revised and not contest.nominations:
            arrived = _only_in(revised[contest.id], contest)
            for old in _only_in(contest, revised[contest.id]):
                similar = (new for new in arrived if are_similar(old.name, new.name) or may_be_same(old, new))
                yield from (_Renaming(contest, old, new) for new in similar)


def may_be_same(old: DraftCandidate, new: DraftCandidate) -> bool:
    return may_be_respelled(old.name, new.name) or is_part_of_name(old.name, new.name)


def _only_in(contest: DraftContest, other: DraftContest) -> list[DraftCandidate]:
    names = {candidate.id: candidate.name for candidate in other.candidates}
    people = filter(contest.is_person, contest.candidates)
    return [person for person in people if not are_near(person.name, names.get(person.id, ""))]


def check_withdrawals(before: Sequence[DraftContest], after: Sequence[DraftContest], gone: Set[CandidateId]) -> None:
    """Raises DefinitionError if a new name may be that of somebody who withdrew."""
    for renaming in _renamings(before, after):
        if (renaming.contest.id, renaming.old.id) in gone and may_be_same(renaming.old, renaming.new):
            raise renaming.refusal("a withdrawal")


def still_listed(
    sent: Sequence[DraftContest], held: Sequence[DraftContest], gone: Set[CandidateId]
) -> set[CandidateId]:
    """Those who withdrew and are in the `sent` contests, by the ids that `with_ids` gives. Raises DefinitionError."""
    places = paired(
        sent,
        held,
        lambda contest, other: contest.id == other.id,
        lambda contest, other: contest.text == other.text,
        lambda contest, other: _names(contest) == _names(other),
        lambda contest, other: not _names(contest).isdisjoint(_names(other)),
        may_replace=lambda *_: True,
    )
    found = set()
    for contest, completed, place in zip(sent, with_ids(sent, before=held), places, strict=True):
        if place is not None:
            for candidate, numbered in zip(contest.candidates, completed.candidates, strict=True):
                if _has_withdrawn(candidate, contest, held[place], gone):
                    found.add((completed.id, numbered.id))
    return found


def _names(contest: DraftContest) -> set[str]:
    return {same_key(candidate.name) for candidate in contest.candidates if contest.is_person(candidate)}


def _has_withdrawn(candidate: DraftCandidate, sent: DraftContest, held: DraftContest, gone: Set[CandidateId]) -> bool:
    """A request may give a replacement the id of somebody who withdrew, so the name must fit too."""
    withdrawn = [old for old in held.candidates if (held.id, old.id) in gone and may_be_same(old, candidate)]
    if candidate.id:
        return any(old.id == candidate.id for old in withdrawn)
    if same_key(candidate.name) in _names(held):
        return any(same_key(old.name) == same_key(candidate.name) for old in withdrawn)
    missing = [old for old in withdrawn if same_key(old.name) not in _names(sent)]
    if not missing or any(other.id for other in sent.candidates):
        return False
    if not any(are_near(old.name, candidate.name) for old in missing):
        raise _Renaming(held, missing[0], candidate).refusal("a withdrawal", "/contests")
    return True


def _other_spellings(contests: Sequence[DraftContest], nominations: Nominations) -> dict[CandidateId, set[str]]:
    """The names under which each candidate stands for other offices."""
    return {
        (candidacy.contest.id, candidacy.candidate.id): {
            same_key(other.candidate.name) for other in person if other is not candidacy
        }
        for person in people_of(derive_ballot(contests, nominations).candidacies)
        for candidacy in person
    }


def check_offices(
    before: Sequence[DraftContest], after: Sequence[DraftContest], nominations: Nominations, stated: OneOffice
) -> None:
    """Raises DefinitionError if a new name may be that of somebody who stands elsewhere, and is not `stated` to be."""
    remaining = {same_key(candidacy.candidate.name) for candidacy in derive_ballot(after, nominations).candidacies}
    remaining |= set(map(same_key, nominations.elsewhere))
    earlier = _other_spellings(before, nominations)
    later = _other_spellings(after, nominations)
    for renaming in _renamings(before, after):
        key = (renaming.contest.id, renaming.old.id)
        spellings = {same_key(renaming.old.name), *earlier[key]} if key in earlier else set()
        elsewhere = (remaining & spellings) | later.get(key, set())
        is_stated = isinstance(stated, list) and person_of(stated, renaming.new.name)
        if elsewhere and not is_stated and same_key(renaming.new.name) not in elsewhere:
            raise renaming.refusal('"one office each"')


def check_details(before: Sequence[DraftContest], after: Sequence[DraftContest], sent: Sequence[Question]) -> None:
    """Raises DefinitionError if a new name may have an earlier candidate's details, and no sent limit lists it."""
    listed = {name for question in sent for limit in limits_of(question) for name in limit.candidates}
    for renaming in _renamings(before, after):
        for detail in renaming.contest.details:
            is_limited = (detail.at_most or detail.at_least) and renaming.old.details.get(detail.key)
            if is_limited and renaming.new.name not in listed:
                raise renaming.refusal(f"the limit {detail.label!r}")
