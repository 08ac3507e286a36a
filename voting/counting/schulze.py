"""Schulze: an option that beats every other one in direct comparison wins. If the comparisons form a circle, the
weakest ones are ignored.

An answer has one rank for each option, and 1 is the best. Equal ranks are allowed, and ranks may be left out. An option
without a rank (NO_NUMBER) is below all others.

`pairwise[a][b]` is the number of votes that rank a above b. It is a link from a to b. A link is stronger if more votes
support it, and if these are equal, if fewer votes oppose it. A link without a majority is weaker than all links with
one. A path is as strong as its weakest link. `paths[a][b]` is the strongest path as [support, opposition], and a is
better than b if `paths[a][b]` is stronger than `paths[b][a]`. This relation has no circles.

The options that nobody is better than are elected, until the seats are filled. If there are too many, the lot decides.

M. Schulze, "The Schulze Method of Voting", arXiv 1804.02973, section 2.

There is one round. Its `votes` say how many others each option is better than. `margin` is the smallest difference in
support between a winner's path to a loser and the path back. Without a vote nobody is elected.

Rule: `seats` (default 1).
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence

from ..definitions.question import DefinitionError, Question
from .lot import Lot
from .method import NO_NUMBER, Answer, Form, NumberMethod, Result, result, round_entry, seats_of, split, tie_entry
from .result_types import RoundTie

MOST_OPTIONS = 100
"""The result has two tables with a number for each pair of options."""

Matrix = list[list[int]]
Link = tuple[int, int]
"""How many votes are for a comparison, and how many against it."""

_FIELD = 64
"""The bits for one sum of votes, which is below 2^53."""


class Schulze(NumberMethod):
    form = Form.RANKS

    def check_question(self, question: Question) -> None:
        super().check_question(question)
        if len(question.options) > MOST_OPTIONS:
            raise DefinitionError(f"schulze compares at most {MOST_OPTIONS} options")

    def numbers(self, question: Question) -> range:
        return range(1, len(question.options) + 1)

    def count(self, question: Question, ballots: Iterable[tuple[Answer, int]], lot: Lot) -> Result:
        comparisons = _Comparisons(len(question.options))
        filled, total, blank = split(ballots)
        for ranks, weight in filled:
            comparisons.add(ranks, weight)
        pairwise = comparisons.matrix()
        strength, links = strongest_paths(pairwise)
        options = range(len(pairwise))
        better = [{b for b in options if strength[a][b] > strength[b][a]} for a in options]
        winners, tie = _elect(better, seats_of(question), lot) if total > blank else ([], None)
        rounds = [round_entry(1, {option: len(better[option]) for option in options}, elected=winners, tie=tie)]
        paths = [[list(links[strength[a][b]]) for b in options] for a in options]
        margin = _margin(paths, winners)
        return result(question, total, blank, rounds, winners, margin) | {"pairwise": pairwise, "paths": paths}


class _Comparisons:
    """Adds up who is preferred to whom.

    A row is one long integer with some bits for every other option. So a ballot needs one addition for each option, not
    for each pair.
    """

    def __init__(self, options: int) -> None:
        self._rows = [0] * options

    def add(self, ranks: Answer, weight: int) -> None:
        tiers: dict[int, list[int]] = defaultdict(list)
        for option, rank in enumerate(ranks):
            tiers[rank].append(option)
        below = sum(weight << _FIELD * option for option in tiers.pop(NO_NUMBER, ()))
        for rank in sorted(tiers, reverse=True):
            for option in tiers[rank]:
                self._rows[option] += below
            below += sum(weight << _FIELD * option for option in tiers[rank])

    def matrix(self) -> Matrix:
        options = range(len(self._rows))
        return [[row >> _FIELD * option & (1 << _FIELD) - 1 for option in options] for row in self._rows]


def strongest_paths(pairwise: Matrix) -> tuple[Matrix, list[Link]]:
    """The strength of each pair's strongest path, as a position among all links from weak to strong."""
    options = range(len(pairwise))
    of_pair = {(a, b): (pairwise[a][b], pairwise[b][a]) for a in options for b in options if a != b}
    by_strength = {_strength(link): link for link in of_pair.values()}
    ordered = [(0, 0), *(by_strength[strength] for strength in sorted(by_strength))]
    place = {_strength(link): at for at, link in enumerate(ordered) if at}
    paths = [[0 if a == b else place[_strength(of_pair[a, b])] for b in options] for a in options]
    # The algorithm of Floyd and Warshall: it allows one more option on the way at a time.
    for between in options:
        onward = paths[between]
        for a in options:
            first = paths[a][between]
            paths[a] = [max(known, min(first, second)) for known, second in zip(paths[a], onward, strict=True)]
    for a in options:
        paths[a][a] = 0
    return paths, ordered


def _strength(link: Link) -> tuple[int, int, int]:
    """Sorts links by winning votes (section 2.1 of the paper). All draws are equally strong."""
    support, opposition = link
    if support > opposition:
        return 1, support, -opposition
    return (0, 0, 0) if support == opposition else (-1, -opposition, support)


def _elect(better: Sequence[set[int]], seats: int, lot: Lot) -> tuple[list[int], RoundTie | None]:
    winners: list[int] = []
    left = set(range(len(better)))
    while left and len(winners) < seats:
        beaten = set().union(*(better[option] for option in left))
        best = sorted(left - beaten, key=lot.index)
        chosen = best[: seats - len(winners)]
        winners += chosen
        left -= set(chosen)
        if len(chosen) < len(best):
            return winners, tie_entry(best, chosen, "lot")
    return winners, None


def _margin(paths: Sequence[Sequence[Sequence[int]]], winners: Sequence[int]) -> int:
    losers = [option for option in range(len(paths)) if option not in winners]
    if not winners or not losers:
        return 0
    return min(
        _support(paths[winner][loser]) - _support(paths[loser][winner]) for winner in winners for loser in losers
    )


def _support(link: Sequence[int]) -> int:
    support, opposition = link
    return support if support > opposition else 0
