"""Gives ids to the candidates who come without one.

In a list without any ids, `k2` in a rule could mean the second candidate, or whoever had that id before. The list is
refused unless both are the same person.
"""

import re
from collections.abc import Mapping, Sequence

from msgspec.structs import replace

from ..definitions.entering import as_defined
from ..definitions.question import DefinitionError, Rules
from .model import DraftCandidate, DraftContest, as_question, completed_ids, references_in
from .names import are_near, same_key

_GIVEN_BY_SERVER = re.compile(r"c\d+")


def with_candidate_ids(contest: DraftContest, previous: DraftContest | None) -> DraftContest:
    """Fills in the ids of a contest that replaces the `previous` one, or is new. Raises DefinitionError.

    Somebody with an earlier candidate's name gets that id again, so a request that is sent twice gives one draft.
    """
    references = references_in(rules_of(contest))
    _refuse_names_as_ids(contest, references)
    earlier = previous.candidates if previous else []
    given = {candidate.id for candidate in contest.candidates if candidate.id}
    free = {candidate.name: candidate.id for candidate in earlier if not (candidate.id in given or candidate.nominated)}
    ids = [candidate.id or free.pop(candidate.name, "") for candidate in contest.candidates]
    taken = given | {candidate.id for candidate in earlier}
    if places := _places_in_rules(contest):
        ids = completed_ids("k", _with_respelled(contest.candidates, ids, free), taken)
        # A new contest with an id like the server's comes from a saved file, whose candidates' ids were deleted.
        is_from_file = not previous and _GIVEN_BY_SERVER.fullmatch(contest.id)
        for rule, key in references:
            if is_from_file or ids[places[key]] != key:
                raise _unclear_reference(rule, key, contest.candidates[places[key]])
    elif taken:
        taken |= {key for _, key in references}
    return _numbered(contest, completed_ids("k", ids, taken))


def _unclear_reference(rule: str, key: str, candidate: DraftCandidate) -> DefinitionError:
    detail = (
        f"rule {rule!r} lists {key!r}, which could mean {candidate.name!r} or whoever had that id before: "
        "give each candidate an id"
    )
    return DefinitionError(detail, cause="unknown_candidate_id", field=f"/rules/{rule}")


def rules_of(contest: DraftContest) -> Rules:
    """Returns the rules of an entered contest, with their short forms written out."""
    return as_defined(as_question(contest.rules)).rules


def _places_in_rules(contest: DraftContest) -> dict[str, int]:
    """Returns the place, from 0, that each id in the rules can mean. Empty if they cannot be read by place."""
    if any(candidate.id for candidate in contest.candidates):
        return {}
    places = {f"k{place + 1}": place for place in range(len(contest.candidates))}
    keys = {key for _, key in references_in(rules_of(contest))}
    return {key: places[key] for key in keys} if keys <= places.keys() else {}


def _with_respelled(candidates: Sequence[DraftCandidate], ids: Sequence[str], free: Mapping[str, str]) -> list[str]:
    """Fills a gap in `ids` with the free id of the only name that differs just in accents, punctuation or order."""
    completed = list(ids)
    for name, key in free.items():
        places = [place for place, own in enumerate(candidates) if not completed[place] and are_near(name, own.name)]
        if len(places) == 1:
            completed[places[0]] = key
    return completed


def _numbered(contest: DraftContest, ids: Sequence[str]) -> DraftContest:
    candidates = [replace(candidate, id=key) for candidate, key in zip(contest.candidates, ids, strict=True)]
    return replace(contest, candidates=candidates)


def _refuse_names_as_ids(contest: DraftContest, references: Sequence[tuple[str, str]]) -> None:
    ids = {candidate.id for candidate in contest.candidates if candidate.id}
    unknown = [(rule, key) for rule, key in references if key not in ids]
    names = {same_key(candidate.name): candidate for candidate in contest.candidates} if unknown else {}
    for rule, key in unknown:
        if candidate := names.get(same_key(key)):
            advice = f"write {candidate.id!r}" if candidate.id else "give the candidate one, and write that"
            detail = f"rule {rule!r} lists the name {key!r}, but needs that candidate's id: {advice}"
            raise DefinitionError(detail, cause="unknown_candidate_id", field=f"/rules/{rule}")
