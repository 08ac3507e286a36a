"""Drafts the settings and the votes of a meeting's copy, in which nobody is elected yet."""

import dataclasses
from collections.abc import Mapping, Sequence

from msgspec import UNSET
from msgspec.structs import replace

from ..candidacies.sources import BallotSources, StoredDraft
from ..contests.model import DraftContest
from ..drafts.draft import ElectionDraft, with_contests
from ..drafts.questions.as_contests import contests_of
from ..drafts.questions.renaming import CandidateId
from ..drafts.requests import DraftChange
from ..vote_links import Lineage, amendment_id
from .copies import Original, as_stored, new_draft, without_candidates


def copied_settings(settings: ElectionDraft, title: str | None) -> ElectionDraft:
    """Returns the draft of a meeting's list without its dates, its code file and its exception to secrecy."""
    return replace(
        settings,
        title=settings.title if title is None else title,
        opens_us=0,
        closes_us=0,
        counts_us=settings.counts_us and 0,
        organiser_key=UNSET,
        exposed_voters=UNSET,
    )


def copied_ids(new_ids: Mapping[bytes, bytes], motions: Mapping[bytes, bytes], lineage: Lineage) -> dict[bytes, bytes]:
    """Returns the new id of each item, such that the copy of an amendment amends the copy of its motion."""

    def copied_id(item: bytes) -> bytes:
        if motions.get(item) not in new_ids:
            return new_ids[item]
        return amendment_id(new_ids[item], copied_id(motions[item]), inherits=lineage.inherits(item))

    return {item: copied_id(item) for item in new_ids}


def with_wording(sources: BallotSources, drafts: Mapping[bytes, ElectionDraft]) -> BallotSources:
    """Returns the sources as if these votes still waited, with these drafts."""
    waiting = {vote: StoredDraft(draft) for vote, draft in drafts.items()}
    return dataclasses.replace(sources, drafts={**sources.drafts, **waiting})


def with_new_members(draft: ElectionDraft, members: Mapping[str, str]) -> ElectionDraft:
    """Gives each candidate whose `person` is one of these members the id that she has on the new list."""
    if draft.contests is UNSET:
        return draft
    contests = []
    for contest in draft.contests:
        candidates = [
            replace(candidate, person=members.get(candidate.person, candidate.person))
            for candidate in contest.candidates
        ]
        contests.append(replace(contest, candidates=candidates))
    return with_contests(draft, contests)


def copied_vote(announced: Original, latest: Original, erased_mark: str) -> ElectionDraft:
    """Drafts a vote as it was `announced`, without those who withdrew from its `latest` version, or
    whose name is the `erased_mark`.

    An office loses all its candidates if they were unopposed in either version, or would be so in the copy.
    Raises DefinitionError.
    """
    draft = new_draft(announced, "copy")
    erased = {key for key, name in _names(contests_of(draft)).items() if name == erased_mark}
    contests = without_candidates(contests_of(draft), erased | _withdrawn(announced, latest))
    unopposed = {contest.id for contest in (*contests, *latest.contests("copy")) if _is_unopposed(contest)}
    officers = {
        (contest.id, candidate.id)
        for contest in contests
        for candidate in contest.candidates
        if contest.id in unopposed and _lists_people(contest) and contest.is_person(candidate)
    }
    draft = with_contests(draft, list(map(open_to_rivals, without_candidates(contests, officers))))
    if draft.questions:
        draft = as_stored(draft, announced, DraftChange())
    kept = {name: getattr(announced.held, name) for name in ("own_scheme", "across_meeting", "procedural")}
    return replace(draft, closes_us=0, **kept)


def open_to_rivals(contest: DraftContest) -> DraftContest:
    """Lets an office that needed no vote get a ballot if it has more candidates next time."""
    if not (contest.unopposed and _lists_people(contest)):
        return contest
    return replace(contest, unopposed=False, if_unopposed="elected")


def _withdrawn(announced: Original, latest: Original) -> set[CandidateId]:
    """Finds them by name in a vote that was drafted as questions, because its ids follow only from their order."""
    gone = latest.gone("copy")
    if announced.stored_contests and latest.stored_contests:
        return gone
    names = {(key[0], name) for key, name in _names(latest.contests("copy")).items() if key in gone}
    return {key for key, name in _names(announced.contests("copy")).items() if (key[0], name) in names}


def _names(contests: Sequence[DraftContest]) -> dict[CandidateId, str]:
    return {(contest.id, candidate.id): candidate.name for contest in contests for candidate in contest.candidates}


def _lists_people(contest: DraftContest) -> bool:
    return not (contest.nominations or contest.is_about_things)


def _is_unopposed(contest: DraftContest) -> bool:
    has_seats_for_all = 0 < sum(map(contest.is_person, contest.candidates)) <= contest.seats
    return has_seats_for_all and _lists_people(contest) and not contest.has_lists
