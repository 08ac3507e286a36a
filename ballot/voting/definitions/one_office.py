"""One office each: whoever wins a seat in one question is left out of the later ones.

With `true`, candidates of the same name are the same person. A list says exactly who stands more than once: each entry
has the names of one person. Candidates whom it does not list are then different people, whatever their names.
The rule leaves questions about `things` alone.
"""

from collections import Counter
from collections.abc import Sequence

from ..counting.traits import traits_of
from .question import DefinitionError, Question
from .unopposed import Unopposed

OneOffice = bool | list[list[str]]


def person_of(one_office: OneOffice, name: str) -> str | None:
    """The same text for all names of one person. None if the rule does not apply to this candidate."""
    if isinstance(one_office, bool):
        return name if one_office else None
    return next((names[0] for names in one_office if name in names), None)


def check_one_office(one_office: OneOffice, questions: Sequence[Question], unopposed: Sequence[Unopposed] = ()) -> None:
    """Somebody who is unopposed stands nowhere else, because no count could leave them out. Raises DefinitionError."""
    if question := next((question for question in questions if traits_of(question.method).has_lists), None):
        raise lists_with_one_office(question.text)
    if one_office is not True:
        ballots = [{*own.options, *own.declared} for own in questions if not traits_of(own.method).is_motion]
        _check_people(one_office or [], ballots)
    contested = [{*own.options, *own.declared} for own in questions if _is_office(own)]
    offices = [*contested, *(set(seats.names) for seats in unopposed)] if unopposed else []
    candidacies = Counter(person_of(one_office, name) for names in offices for name in names)
    for seats in unopposed:
        for name in seats.names:
            if (person := person_of(one_office, name)) is not None and candidacies[person] > 1:
                raise unopposed_twice(name, seats.position)


def _is_office(question: Question) -> bool:
    return not traits_of(question.method).is_motion and not question.rules.get("things")


def lists_with_one_office(position: str) -> DefinitionError:
    return DefinitionError(
        f"{position!r} is elected by lists, which cannot pass over somebody who holds another office: switch off "
        "one_office, and record it if such a winner declines",
        cause="lists_with_one_office",
        values={"position": position},
        field="/one_office",
    )


def unopposed_twice(name: str, position: str) -> DefinitionError:
    return DefinitionError(
        f"{name!r} is unopposed for {position!r}, and may hold one office only: drop the other candidacy, put that "
        "position to a vote too, or in a meeting record that it is declined",
        cause="unopposed_with_other_office",
        values={"name": name, "position": position},
    )


def _check_people(one_office: list[list[str]], ballots: Sequence[set[str]]) -> None:
    if not one_office or not all(one_office):
        raise DefinitionError("one_office is true, or lists the names of each person who stands more than once")
    listed = [name for names in one_office for name in names]
    if len(set(listed)) < len(listed):
        raise DefinitionError("one_office lists a name twice")
    for names in one_office:
        if unknown := set(names).difference(*ballots):
            raise DefinitionError(f"one_office lists {min(unknown)!r}, who is not a candidate")
        if any(len(ballot.intersection(names)) > 1 for ballot in ballots):
            raise DefinitionError(f"one_office takes two candidates of one question for one person: {names[0]!r}")


def among(one_office: OneOffice, questions: Sequence[Question]) -> OneOffice:
    """The rule for a ballot that has only some of the candidates."""
    if isinstance(one_office, bool):
        return one_office
    standing = {name for question in questions for name in question.options + question.declared}
    people = ([name for name in names if name in standing] for names in one_office)
    return [names for names in people if names] or False


def nominee_stands_twice(questions: Sequence[Question], nominees: Sequence[str], one_office: OneOffice) -> bool:
    """Whether the rule can matter for somebody on whom there is a Yes/No vote."""
    names = [name for question in questions if _is_office(question) for name in question.candidates]
    people = Counter(person_of(one_office, name) for name in (*names, *nominees))
    return any((person := person_of(one_office, name)) and people[person] > 1 for name in nominees)
