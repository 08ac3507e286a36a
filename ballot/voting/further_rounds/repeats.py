"""What the decision says about a further round that is held again. The chain must no longer have that round."""

from collections.abc import Sequence
from typing import NamedTuple

from ..seating.contest import Contest
from ..seating.editions import CURRENT
from .next_round import announced_field
from .rounds import Chain, CountedRound
from .standing import ContestStanding, standings


class RepeatBasis(NamedTuple):
    """A contest with its `counts` so far. `former_field` is whom the rules announced for the round that was dropped."""

    counts: list[Contest]
    standing: ContestStanding
    former_field: list[str]

    def stands_again(self, name: str) -> bool:
        """Tells whether a candidate of the dropped round is announced again, or was added and can still win."""
        if name in announced_field(self.counts, self.standing.decision):
            return True
        return name not in self.former_field and name not in self.standing.barred


def repeat_bases(follows: str, opened_at: int, rounds: Sequence[CountedRound]) -> list[RepeatBasis]:
    """Returns one for each question of the round that the dropped one `follows`. Raises BallotsNeeded.

    There are none under the first edition, whose decisions do not say who goes on.
    """
    chain = Chain(rounds)
    if chain.edition != CURRENT:
        return []
    questions = standings(chain, {election: {} for election in chain.rounds})[follows]
    former_decisions = chain.decide(opened_at)
    return [
        RepeatBasis(
            chain.counts(place), standing, announced_field(chain.counts(place, opened_at), former_decisions[place])
        )
        for place, standing in zip(chain.places[follows], questions, strict=True)
    ]
