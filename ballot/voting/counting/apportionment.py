"""Apportionment: how many seats each list gets for its votes. The strongest claims win.

A list that has `k` seats claims the next one with

    dhondt              votes / (k + 1)
    sainte_lague        votes / (2k + 1)
    largest_remainder   votes * seats - k * the votes of all admitted lists

>>> apportion([557, 306, 279], 17, "dhondt").seats
[9, 4, 4]
>>> apportion([557, 306, 279], 17, "sainte_lague").seats
[8, 5, 4]
"""

import heapq
from collections.abc import Iterator, Sequence
from fractions import Fraction
from itertools import islice
from typing import Literal, NamedTuple, get_args

from .conditions import Share

Formula = Literal["dhondt", "sainte_lague", "largest_remainder"]
FORMULAS: tuple[Formula, ...] = get_args(Formula)
TieBreak = Literal["more_votes", "candidate_left", "lot"]
_TIE_BREAKS: tuple[TieBreak, ...] = get_args(TieBreak)


class ListTie(NamedTuple):
    """These `lists` had equal claims to the last seats, which went to those `chosen`. Lists are numbered from 0."""

    lists: list[int]
    chosen: list[int]
    broken_by: TieBreak


class Apportionment(NamedTuple):
    """The `seats` of each list, and whether it was `admitted`."""

    seats: list[int]
    admitted: list[bool]
    tie: ListTie | None


class _Claim(NamedTuple):
    """One list's claim to one seat. Claims sort from the strongest down: by strength, then by each tie-break."""

    weakness: Fraction
    fewer_votes: int
    has_nobody_left: bool
    place_in_lot: int
    list_number: int


def divisor_of(formula: Formula, won: int) -> int:
    """Returns what divides the votes of a list that has `won` so many seats, by D'Hondt or Sainte-Laguë."""
    return 2 * won + 1 if formula == "sainte_lague" else won + 1


def claim_strength(formula: Formula, votes: int, won: int, seats: int, admitted_votes: int) -> Fraction:
    """Returns the claim of a list that has already `won` some seats.

    For the largest remainder, the claim is divided by the admitted votes, so that it reads as a number of seats.
    """
    if formula == "largest_remainder":
        return Fraction(votes * seats, admitted_votes) - won
    return Fraction(votes, divisor_of(formula, won))


def apportion(
    votes: Sequence[int],
    seats: int,
    formula: Formula,
    *,
    threshold: Share | None = None,
    people: Sequence[int] | None = None,
    pass_on: bool = False,
    larger_first: bool = False,
    lot: Sequence[int] = (),
) -> Apportionment:
    """Shares the seats among lists with these `votes`.

    `people` is the number of candidates on each list. With `pass_on`, a list claims no more seats than that. `lot` has
    the lists in the order drawn, and defaults to their own order.
    """
    minimum = max(1, threshold.of(sum(votes)) if threshold else 1)
    admitted = [list_votes >= minimum for list_votes in votes]
    admitted_votes = sum(list_votes for list_votes in votes if list_votes >= minimum)

    def claims_of(number: int) -> Iterator[_Claim]:
        candidates = seats if people is None else people[number]
        for won in range(min(seats, candidates) if pass_on else seats):
            yield _Claim(
                weakness=-claim_strength(formula, votes[number], won, seats, admitted_votes),
                fewer_votes=-votes[number] if larger_first else 0,
                has_nobody_left=won >= candidates,
                place_in_lot=lot.index(number) if lot else number,
                list_number=number,
            )

    ranking = heapq.merge(*(claims_of(number) for number in range(len(votes)) if admitted[number]))
    winners = list(islice(ranking, seats))
    losers = list(islice(ranking, len(votes)))  # A list has at most one claim in a tie.
    shares = [0] * len(votes)
    for claim in winners:
        shares[claim.list_number] += 1
    return Apportionment(shares, admitted, _tie_between(winners, losers))


def _tie_between(winners: Sequence[_Claim], losers: Sequence[_Claim]) -> ListTie | None:
    """Finds the tie that parts the last winning claim from the first losing one."""
    if not losers or winners[-1].weakness != losers[0].weakness:
        return None
    last = winners[-1]
    depth = next(field for field in range(len(last)) if last[field] != losers[0][field])
    chosen = [claim.list_number for claim in winners if claim[:depth] == last[:depth]]
    others = [claim.list_number for claim in losers if claim[:depth] == last[:depth]]
    return ListTie(sorted(chosen + others), sorted(chosen), _TIE_BREAKS[depth - 1])
