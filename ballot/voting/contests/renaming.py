"""Refuses questions without ids, if a rule depends on whether a changed name is still the same person."""

from collections.abc import Iterator, Sequence, Set
from typing import NamedTuple

from ..counting.seat_rules import limits_of
from ..definitions.one_office import OneOffice, person_of
from ..definitions.question import DefinitionError, Question
from .ballot import derive_ballot, people_of
from .model import DraftCandidate, DraftContest, Nominations
from .names import are_near, are_similar, may_be_respelled, same_key

CandidateId = tuple[str, str]
"""The id of a contest, and that of a candidate in it."""


class _Renaming(NamedTuple):
    """One name has left the contest, and a similar one has come."""

    contest: DraftContest
    old: DraftCandidate
    new: DraftCandidate

    def refusal(self, subject: str) -> DefinitionError:
        detail = (
            f"{subject} depends on whether {self.new.name!r} is the same person as {self.old.name!r}: "
            "send contests, and keep the candidate's id and person only if so"
        )
        return DefinitionError(
            detail, cause="unclear_person", values={"name": self.old.name, "other": self.new.name}, field="/questions"
        )


def _renamings(before: Sequence[DraftContest], after: Sequence[DraftContest]) -> Iterator[_Renaming]:
    revised = {contest.id: contest for contest in after}
    for contest in before:
        if contest.id in revised and not contest.nominations:
            arrived = _only_in(revised[contest.id], contest)
            for old in _only_in(contest, revised[contest.id]):
                yield from (_Renaming(contest, old, new) for new in arrived if are_similar(old.name, new.name))


def _only_in(contest: DraftContest, other: DraftContest) -> list[DraftCandidate]:
    names = {candidate.id: candidate.name for candidate in other.candidates}
    people = filter(contest.is_person, contest.candidates)
    return [person for person in people if not are_near(person.name, names.get(person.id, ""))]


def check_withdrawals(before: Sequence[DraftContest], after: Sequence[DraftContest], gone: Set[CandidateId]) -> None:
    """Raises DefinitionError if a new name may be that of somebody who withdrew."""
    for renaming in _renamings(before, after):
        if (renaming.contest.id, renaming.old.id) in gone and may_be_respelled(renaming.old.name, renaming.new.name):
            raise renaming.refusal("a withdrawal")


def check_offices(
    before: Sequence[DraftContest], after: Sequence[DraftContest], nominations: Nominations, stated: OneOffice
) -> None:
    """Raises DefinitionError if a new name may be that of somebody who stands elsewhere, and is not `stated` to be."""
    remaining = {same_key(candidacy.candidate.name) for candidacy in derive_ballot(after, nominations).candidacies}
    remaining |= set(map(same_key, nominations.elsewhere))
    spellings = {
        (candidacy.contest.id, candidacy.candidate.id): {same_key(other.candidate.name) for other in person}
        for person in people_of(derive_ballot(before, nominations).candidacies)
        for candidacy in person
    }
    for renaming in _renamings(before, after):
        elsewhere = remaining & spellings.get((renaming.contest.id, renaming.old.id), set())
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
