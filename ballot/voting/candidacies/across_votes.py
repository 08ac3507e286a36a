"""Keeps a person's name the same in all votes of a meeting with one office each, because their counts compare names.

A candidate who is renamed in one vote gets a `person` that points to the name which the others still have.
"""

from collections.abc import Iterator, Sequence
from zlib import crc32

from msgspec.structs import replace

from ..contests.ballot import DraftCandidacy, is_given_by_server, stated_person
from ..contests.model import DraftCandidate, DraftContest
from ..contests.names import Spellings, same_key
from ..definitions.question import DefinitionError
from ..drafts.draft import ElectionDraft, with_contests
from ..drafts.questions.as_contests import contests_of
from ..drafts.questions.renaming import CandidateId, may_be_same
from ..drafts.requests import DraftChange
from .sources import BallotSources, on_ballot


def _person_called(name: str) -> str:
    """It has the form of a `person` that the server gives. It does not repeat the name, which may be erased."""
    return f"p0{crc32(same_key(name).encode())}"


def as_in_meeting(candidacy: DraftCandidacy) -> DraftCandidacy:
    """Without a `person` that has a meaning only within its own vote."""
    if not is_given_by_server(candidacy.candidate.person):
        return candidacy
    return candidacy._replace(candidate=replace(candidacy.candidate, person=""))


def _candidates(sources: BallotSources, votes: Sequence[bytes]) -> list[DraftCandidate]:
    return [candidacy.candidate for vote in votes for candidacy in sources.ballot(vote).candidacies]


def with_renamings_noted(
    sources: BallotSources, vote: bytes, before: ElectionDraft, after: ElectionDraft, change: DraftChange
) -> ElectionDraft:
    """The draft `after` this change, in which nobody has lost the link to her candidacies in other votes."""
    elsewhere = {_person_called(other.name) for other in _candidates(sources, sources.other_offices(vote))}
    if not elsewhere:
        return after
    contests = contests_of(after)
    links = {}
    for old, new in _same_candidates(contests_of(before), contests, _sent_ids(change)):
        known = [person for person in (_person_called(old.name), old.person) if person in elsewhere]
        if known and _person_called(new.name) not in elsewhere and not (new.nominated or stated_person(new)):
            links[new.person or new.name] = known[0]

    def linked(candidate: DraftCandidate) -> DraftCandidate:
        return replace(candidate, person=links.get(candidate.person or candidate.name, candidate.person))

    contests = [replace(contest, candidates=list(map(linked, contest.candidates))) for contest in contests]
    return with_contests(after, contests, sources.nominations(vote)) if links else after


def _sent_ids(change: DraftChange) -> set[CandidateId]:
    listed = {(contest.id, candidate.id) for contest in change.contests or () for candidate in contest.candidates}
    return listed | {(ids.contest, key) for ids in change.question_ids or () for key in (*ids.candidates, ids.nominee)}


def _people(contests: Sequence[DraftContest]) -> dict[CandidateId, DraftCandidate]:
    return {
        (contest.id, candidate.id): candidate
        for contest in contests
        for candidate in contest.candidates
        if candidate.name and contest.is_person(candidate) and not contest.is_about_things
    }


def _same_candidates(
    before: Sequence[DraftContest], after: Sequence[DraftContest], sent_ids: set[CandidateId]
) -> Iterator[tuple[DraftCandidate, DraftCandidate]]:
    """Ids decide where the request has them. Otherwise a name that has come may be that of somebody who has gone."""
    earlier = _people(before)
    later = _people(after)
    by_name = {candidate.name: candidate for candidate in earlier.values()}
    gone = sorted(by_name.keys() - {candidate.name for candidate in later.values()})
    has_ids = not sent_ids.isdisjoint(earlier)
    for key, new in later.items():
        if has_ids:
            if key in sent_ids and key in earlier:
                yield earlier[key], new
        elif new.name in by_name:
            yield by_name[new.name], new
        else:
            yield from ((by_name[name], new) for name in gone if may_be_same(by_name[name], new))


def require_same_spellings(sources: BallotSources, vote: bytes, names: Sequence[str]) -> None:
    """Raises DefinitionError if one of these candidates of this vote has another name in another vote."""
    others = sources.other_offices(vote)
    ballots = {other: ballot for other in others if (ballot := sources.drafts[other].fixed)}
    printed = [name for ballot in ballots.values() for name in on_ballot(ballot)]
    spellings = Spellings(printed, sources.people())
    held = _candidates(sources, list(ballots))
    earlier = {person: other.name for other in held if (person := stated_person(other))}
    elsewhere = held + _candidates(sources, [other for other in others if other not in ballots])
    former_names = {_person_called(other.name): other.name for other in elsewhere}
    new_names = {other.person: other.name for other in elsewhere}
    people = {candidate.name: candidate.person for candidate in _candidates(sources, [vote] if elsewhere else [])}
    for name in names:
        person = people.get(name, "")
        other = (
            spellings.find(name)
            or earlier.get(person)
            or former_names.get(person)
            or new_names.get(_person_called(name), name)
        )
        if name not in printed and other != name:
            detail = f"{name!r} stands as {other!r} in another vote: use one spelling, or enter a new candidate"
            raise DefinitionError(detail, cause="two_spellings", values={"name": name, "other": other})
