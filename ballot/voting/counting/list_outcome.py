"""What a result by lists means: each list's share of the votes, and the table of claims that gave the seats.

`web/lib/counting/list-outcome.mjs` is the port.
"""

from fractions import Fraction
from typing import Annotated, NamedTuple

import msgspec

from ..definitions.question import Question
from ..descriptions import doc
from ..weight import as_number, joined
from .apportionment import claim_strength
from .list_rules import formula_of, passes_on
from .party_lists import list_numbers, ranking_in
from .percent import percent
from .result_types import Result

_FEWEST_PLACES = 2
_MOST_PLACES = 12


class ClaimOutcome(msgspec.Struct, frozen=True):
    """A list's claim to one more seat."""

    figure: Annotated[
        str, doc("The quotient, or for the largest remainder the list's exact share of the seats less those it has.")
    ]
    seat: Annotated[int | None, doc("Its rank among the claims that won. Equal claims share a rank.")]
    tied: Annotated[bool, doc("It was equal to another, and only one of them could win.")]


class ListOutcome(msgspec.Struct, frozen=True):
    option: Annotated[int, doc("The list's number.")]
    votes: Annotated[int | float, doc("Those that count for the list.")]
    percent: Annotated[float | None, doc("Its share of all lists' votes, to one decimal. Null if there are none.")]
    seats: Annotated[int, doc("How many it won.")]
    admitted: Annotated[bool, doc("It has votes, and reached any threshold.")]
    claims: Annotated[list[ClaimOutcome], doc("Those that won, and then the first that did not.")]


class _Entry(NamedTuple):
    strength: Fraction
    has_won: bool


def list_outcomes(question: Question, result: Result) -> list[ListOutcome]:
    """Returns one outcome for each list. Figures have two decimals, or enough to show why the last seat was won."""
    table = _claims(question, result)
    won = [claim.strength for claims in table for claim in claims if claim.has_won]
    lost = [claim.strength for claims in table for claim in claims if not claim.has_won]
    places = _places_to_part(min(won), max(lost)) if won and lost else _FEWEST_PLACES
    ranks = {strength: rank for rank, strength in reversed(list(enumerate(sorted(won, reverse=True), 1)))}
    tied = max(lost) if "tie" in result["rounds"][0] else None
    all_votes = sum(entry["votes"] for entry in result["lists"])
    return [
        ListOutcome(
            option=number,
            votes=as_number(joined(entry["votes"], result.get("decimals", 0))),
            percent=percent(entry["votes"], all_votes),
            seats=entry["seats"],
            admitted=entry["admitted"],
            claims=[
                ClaimOutcome(_rounded(strength, places), ranks[strength] if has_won else None, strength == tied)
                for strength, has_won in claims
            ],
        )
        for number, entry, claims in zip(list_numbers(question), result["lists"], table, strict=True)
    ]


def _claims(question: Question, result: Result) -> list[list[_Entry]]:
    if result.get("verdict") == "no_quorum":
        return [[] for _ in result["lists"]]
    formula = formula_of(question)
    unit = 1 if formula == "largest_remainder" else 10 ** result.get("decimals", 0)
    admitted_votes = sum(entry["votes"] for entry in result["lists"] if entry["admitted"])
    table = []
    for entry, people in zip(result["lists"], ranking_in(question, result), strict=True):
        most = min(question.seats, len(people)) if passes_on(question) else question.seats
        strengths = [
            claim_strength(formula, entry["votes"], won, question.seats, admitted_votes) / unit
            for won in range(min(entry["seats"] + 1, most) if entry["admitted"] else 0)
        ]
        table.append([_Entry(strength, won < entry["seats"]) for won, strength in enumerate(strengths) if strength > 0])
    return table


def _places_to_part(last_won: Fraction, first_lost: Fraction) -> int:
    enough = (
        places
        for places in range(_FEWEST_PLACES, _MOST_PLACES)
        if last_won == first_lost or _rounded(last_won, places) != _rounded(first_lost, places)
    )
    return next(enough, _MOST_PLACES)


def _rounded(figure: Fraction, places: int) -> str:
    """Writes a figure with so many decimals, rounding a half upward."""
    whole, part = divmod(int(figure * 10**places + Fraction(1, 2)), 10**places)
    return f"{whole}.{part:0{places}}"
