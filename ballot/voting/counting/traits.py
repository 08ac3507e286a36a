"""What each counting method is like. Other code asks for these traits, and never tests a method's name.

`make generate` writes the same table for JavaScript.

>>> traits_of("stv").transfers, traits_of("stv").ticks
(True, False)
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Literal

Marking = Literal["one", "some", "order", "levels", "grades", "points", "votes", "list"]
"""Voters tick one option, tick several, put them in order, rank them with equal ranks, grade them, give points, share
out a number of votes, or pick one list.
"""
Family = Literal["sums", "transfers", "pairs", "medians", "finalists", "lists"]
"""The count adds up totals, transfers votes in rounds, compares all pairs, compares median grades, holds a runoff
between the two best, or apportions the seats among lists.
"""


@dataclass(frozen=True)
class Traits:
    marking: Marking | None
    family: Family | None
    quota: Literal["fixed", "falling"] | None = None
    """A fixed quota is set once, and earlier rounds break ties. A falling one is calculated anew in each round."""
    takes_majority: bool = False
    """A winner has a share of the votes, so a question can require a majority."""
    keeps_spoilt_ranks: bool = False
    """An answer records ranks that were skipped or marked twice, and the count's rules say what they do."""
    is_motion: bool = False
    """The options are Yes, No and perhaps Abstain, instead of candidates."""
    since: int = 1
    """The oldest version of the formats that can count it. Drafts and openings wait until all nodes run that."""
    tie_break: Literal["earlier", "scores"] | None = None
    """Earlier rounds, or the scores, break a tie before the question's rule for ties applies."""

    @property
    def ticks(self) -> bool:
        """Voters make marks in no order, and each is one vote."""
        return self.marking in ("one", "some", "votes", "list")

    @property
    def repeats_marks(self) -> bool:
        """A voter may give several votes to one candidate, so `max_choices` does not depend on how many stand."""
        return self.marking == "votes"

    @property
    def has_lists(self) -> bool:
        """The candidates stand on lists, which share the seats."""
        return self.family == "lists"

    @property
    def sums(self) -> bool:
        """The highest totals win."""
        return self.family == "sums"

    @property
    def transfers(self) -> bool:
        """Votes pass to later preferences."""
        return self.family == "transfers"

    @property
    def has_finalists(self) -> bool:
        """Each seat goes to the preferred one of the two best."""
        return self.family == "finalists"

    @property
    def in_rounds(self) -> bool:
        """Each round of the count depends on the ones before it."""
        return self.transfers or self.has_finalists

    @property
    def points_by_rank(self) -> bool:
        """Each rank is worth a number of points."""
        return self.sums and self.marking == "order"

    @property
    def sums_scores(self) -> bool:
        """Voters give points up to the question's highest score, and these are added up."""
        return self.sums and self.marking == "points"

    @property
    def independent_totals(self) -> bool:
        """A candidate's total does not depend on who else stands."""
        return self.sums and not self.points_by_rank

    @property
    def keeps_lost_votes(self) -> bool:
        """A ballot that marks only candidates who are not in the count is not counted as blank."""
        return self.ticks or self.keeps_spoilt_ranks

    @property
    def default_ties(self) -> Literal["decide"] | None:
        """The rule for ties of a new election that needs no majority. None leaves them to the lot.

        Only `decide` allows either a second ballot or a ruling. It would stop too many counts that transfer votes.
        """
        return "decide" if self.family and not self.transfers else None

    @property
    def default_ties_with_majority(self) -> Literal["open"] | None:
        """The same if it needs one. With `decide`, those who tie for a runoff's last place would not all advance."""
        return "open" if self.family and self.takes_majority else None

    @property
    def default_if_unopposed(self) -> Literal["yes_no"] | None:
        """What happens in a new election that has a seat for every candidate."""
        return "yes_no" if self.family and not self.has_lists else None


TRAITS = {
    "motion": Traits("one", None, takes_majority=True, is_motion=True),
    "plurality": Traits("one", "sums", takes_majority=True),
    "approval": Traits("some", "sums", takes_majority=True),
    "irv": Traits("order", "transfers", takes_majority=True, keeps_spoilt_ranks=True, tie_break="earlier"),
    "stv": Traits("order", "transfers", quota="fixed", tie_break="earlier"),
    "meek": Traits("order", "transfers", quota="falling"),
    "schulze": Traits("levels", "pairs"),
    "majority_judgement": Traits("grades", "medians"),
    "score": Traits("points", "sums"),
    "star": Traits("points", "finalists", tie_break="scores"),
    "borda": Traits("order", "sums", since=5),
    "cumulative": Traits("votes", "sums", since=8),
    "closed_list": Traits("list", "lists", since=8),
    "open_list": Traits("votes", "lists", since=8),
}
NO_TRAITS = Traits(None, None)


def traits_of(method: str) -> Traits:
    """A draft that has not been checked yet may name an unknown method, which has no traits."""
    return TRAITS.get(method, NO_TRAITS)


def methods_with(has_trait: Callable[[Traits], object]) -> tuple[str, ...]:
    return tuple(method for method, traits in TRAITS.items() if has_trait(traits))
