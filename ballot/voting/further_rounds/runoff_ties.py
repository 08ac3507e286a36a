"""Lets a ruling settle a tie in a runoff that no longer needs a majority."""

from msgspec.structs import replace

from ..counting.conditions import conditions_of
from ..definitions.question import Question


def with_decidable_tie(runoff: Question, previous_round: Question) -> Question:
    """Replaces the tie rule `open` by `decide` if only the previous round needed a majority.

    With a majority, `open` lets all who tie for a runoff's last place advance. Without one it only forbids the ruling.
    """
    if runoff.rules.get("ties") == "open" and conditions_of(previous_round) and not conditions_of(runoff):
        return replace(runoff, rules=runoff.rules | {"ties": "decide"})
    return runoff
