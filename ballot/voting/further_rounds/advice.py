"""Advice on a ruling. It is found by trying it out, so it comes true when it is followed."""

from collections.abc import Sequence
from typing import Annotated

import msgspec

from ..counting.seat_rules import is_about_things
from ..definitions.one_office import OneOffice, person_of
from ..descriptions import doc
from ..seating.contest import Contest
from ..seating.decision import decide_election
from ..seating.decision_types import DEPARTURES, Decision, NewContest, Ruling, Step
from ..seating.editions import CURRENT, Edition


class SkippedOfficer(msgspec.Struct, frozen=True):
    """A candidate whom a vacancy passes over, only because she holds another office."""

    name: str
    office: Annotated[str, doc("The one that she holds.")]


def skipped_officers(
    contests: Sequence[Contest],
    steps: Sequence[Step],
    one_office: OneOffice,
    ruling: Ruling,
    edition: Edition = CURRENT,
) -> list[SkippedOfficer]:
    """Who would get the seat that a ruling frees, by giving up another office first. Raises BallotsNeeded."""
    if not one_office or ruling.kind not in DEPARTURES:
        return []

    def after(*rulings: Ruling) -> list[Decision]:
        return decide_election(contests, [*steps, *rulings], one_office, edition=edition)

    def holders_after(*rulings: Ruling) -> set[str]:
        return {seat.name for seat in after(*rulings)[ruling.question].seats}

    if ruling.candidates[0] not in holders_after():
        return []
    passed_over = after(ruling)[ruling.question].passed_over
    officers = {person_of(one_office, why.name): why.name for why in passed_over if why.reason == "other_office"}
    all_contests = [*contests, *(step.contest for step in steps if isinstance(step, NewContest))]
    skipped = []
    for place, (contest, decision) in enumerate(zip(all_contests, after(), strict=True)):
        for seat in [] if is_about_things(contest.question) else decision.seats:
            name = officers.get(person_of(one_office, seat.name))
            resignation = Ruling(place, "resigned", [seat.name])
            if name and name in holders_after(resignation, ruling) - holders_after(resignation):
                skipped.append(SkippedOfficer(name, contest.question.text))
    return skipped
