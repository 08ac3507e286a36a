"""Who goes on to a further round when nobody has the majority."""

from collections.abc import Collection, Sequence
from decimal import Decimal
from itertools import groupby

from ..counting.result_types import Result
from ..counting.seat_rules import FurtherRound, further_rounds_of
from .courses import Course, VotingRound
from .ties import Tier, leading, members


def advancing(result: Result, options: Collection[int], seats: int, plan: FurtherRound) -> set[int]:
    """Which of these options go on for the open `seats`, with everybody who is level with the last of them."""
    places, going = _places(len(options), seats, plan), set[int]()
    for tier in _by_votes(result, options, places):
        going.update(tier if len(going) < places else ())
    return going


def next_plan(voting: VotingRound) -> FurtherRound:
    return next(iter(further_rounds_of(voting.question)), FurtherRound())


def runoff_field(voting: VotingRound, course: Course, eligible: Sequence[str], seats: int) -> tuple[list[str], Tier]:
    """Who goes on by the round's own rules, and which of them are tied for a place that a ruling must give."""
    standing = set(members(course.tiers)).intersection(eligible)
    if not standing or voting.is_void:
        return [name for name in eligible if name in standing or not standing], ()
    options = [option for option in voting.contest.lot if voting.names.get(option) in standing]
    places = _places(len(options), seats, next_plan(voting))
    tiers = leading(voting.tiers(_by_votes(course.result, options, places)), places)
    going = members(tiers)[: places if voting.question.rules.get("ties") == "lot" else None]
    return going, tiers[-1] if len(going) > places and voting.ties == "decide" else ()


def _places(candidates: int, seats: int, plan: FurtherRound) -> int:
    places = {"all": candidates, "all_but_last": candidates - 1, "best": plan.best or 2 * seats}
    return max(places[plan.field], seats + 1)


def _by_votes(result: Result, options: Collection[int], places: int) -> list[list[int]]:
    """By the last round that had more of them than there are places: no elimination by lot keeps anybody out."""
    rounds = [
        {option: Decimal(entry["votes"][str(option)]) for option in options if str(option) in entry["votes"]}
        for entry in result["rounds"]
    ]
    votes = next((votes for votes in reversed(rounds) if len(votes) > places), rounds[0])
    return [list(tier) for _, tier in groupby(sorted(votes, key=lambda option: -votes[option]), key=votes.get)]
