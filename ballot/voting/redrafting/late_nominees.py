"""Adds nominees from the floor to an item whose unopposed candidates have left a seat open."""

from collections.abc import Sequence
from typing import Annotated

import msgspec
from msgspec.structs import replace

from ..contests.ballot import title_with_term
from ..contests.model import DraftCandidate, DraftContest
from ..definitions.question import DefinitionError
from ..descriptions import doc
from ..drafts.draft import ElectionDraft
from ..drafts.questions.as_contests import contests_of
from ..write_in import normal_form
from .copies import Original, new_draft
from .next_meeting import open_to_rivals


class LateNominee(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """A new candidate for a position that needed no vote."""

    name: str
    question: Annotated[int, doc("The number of the position, as in a ruling.")] = 0


def contests_with_nominees(original: Original, nominees: Sequence[LateNominee]) -> list[DraftContest]:
    """Returns the item's contests with these nominees. Raises DefinitionError."""
    positions = enumerate(original.sources.unopposed(original.election))
    titles = {number: position.position for number, position in positions}
    contests = contests_of(new_draft(original, "correction"))
    for number, nominee in enumerate(nominees):
        title = titles.get(nominee.question)
        places = [place for place, contest in enumerate(contests) if title in (contest.title, title_with_term(contest))]
        if len(places) != 1:
            raise DefinitionError(
                "the item has no such position, or several with its title", field=f"/nominated/{number}/question"
            )
        contest = open_to_rivals(contests[places[0]])
        contests[places[0]] = replace(contest, candidates=[*contest.candidates, DraftCandidate(nominee.name)])
    return contests


def lists_all(draft: ElectionDraft, nominees: Sequence[LateNominee]) -> bool:
    """Tells whether all these nominees stand in the draft."""
    names = {normal_form(candidate.name) for contest in contests_of(draft) for candidate in contest.candidates}
    return all(normal_form(nominee.name) in names for nominee in nominees)
