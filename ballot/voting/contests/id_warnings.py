"""Warns where the rules of a list without ids could have meant other candidates. See `candidate_ids.py`."""

import re
from collections.abc import Collection, Iterator, Sequence

from .candidate_ids import places_in_rules
from .model import DraftContest, completed_ids
from .rule_coverage import coverage_in_words

_GIVEN_BY_SERVER = re.compile(r"c\d+")


def id_warnings(
    request: Sequence[DraftContest], draft: Sequence[DraftContest], known_ids: Collection[str]
) -> Iterator[str]:
    """Compares the contests of a request with those of the draft that it has created or changed.

    A contest is new unless it has one of the `known_ids`. If its id is like the server's, it may come from a saved
    file, whose candidates' ids were deleted.
    """
    stored_contests = {contest.id: contest for contest in draft}
    for contest, contest_id in zip(request, completed_ids("c", [contest.id for contest in request]), strict=True):
        places = places_in_rules(contest)
        stored = stored_contests.get(contest_id)
        if not (places and stored):
            continue
        names = {candidate.id: candidate.name for candidate in stored.candidates}
        readings_differ = any(names.get(key) != contest.candidates[place].name for key, place in places.items())
        if readings_differ or (contest.id not in known_ids and _GIVEN_BY_SERVER.fullmatch(contest.id)):
            reading = "; ".join(coverage_in_words(stored.rules, names)) or "they cover nobody"
            doubt = f"the candidates of {stored.title!r} have no ids, so its rules could mean others"
            yield f"{doubt}. Now {reading}. Give each candidate an id"
