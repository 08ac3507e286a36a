"""What rulings make of an office that is won or left vacant without a vote.

`web/lib/seating/unopposed.mjs` is the port.

A ruling names such a position by a number that follows those of the questions. There are no reserves, so a seat that
falls vacant stays open.
"""

from collections.abc import Iterable, Sequence
from itertools import chain, repeat
from typing import Annotated

import msgspec

from ..definitions.unopposed import Unopposed, Vacancy
from ..descriptions import doc
from .decision import Decision, RoundLink, Ruling
from .decision_types import PassedOver, Seat, Unfilled


class UnopposedResult(msgspec.Struct, frozen=True):
    """People who hold a position without a vote."""

    position: Annotated[str, doc("The name of the office or body.")]
    names: list[str]
    decision: Annotated[Decision, doc("It also says who has left the position.")]


def decide_unopposed(
    election: str,
    questions: int,
    unopposed: Iterable[Unopposed],
    rulings: Sequence[Ruling] = (),
    vacancies: Sequence[Vacancy] = (),
) -> list[UnopposedResult]:
    """The election has this many `questions`. `rulings` are those in force, in the order of the log."""
    beside = {vacancy.unopposed: vacancy for vacancy in vacancies}
    positions = [(won, beside.get(number, Vacancy(won.position, 0))) for number, won in enumerate(unopposed)]
    positions += [(Unopposed(own.position, []), own) for own in vacancies if own.unopposed is msgspec.UNSET]
    return [
        _decide(won, vacant, RoundLink(election, number), [ruling for ruling in rulings if ruling.question == number])
        for number, (won, vacant) in enumerate(positions, questions)
    ]


def _decide(unopposed: Unopposed, vacant: Vacancy, link: RoundLink, rulings: Sequence[Ruling]) -> UnopposedResult:
    accepted = {ruling.candidates[0] for ruling in rulings if ruling.kind == "accepted"}
    gone = {
        ruling.candidates[0]: PassedOver(ruling.candidates[0], ruling.kind)
        for ruling in rulings
        if ruling.kind != "accepted" and ruling.kind != "tie" and ruling.kind != "conceded"
    }
    names = [name for name in unopposed.names if name not in gone]
    seat_names = vacant.seat_names or []
    open_seats = vacant.seats + len(unopposed.names) - len(names)
    decision = Decision(
        verdict="elected" if names else "nobody",
        seats=[
            Seat(name, term, accepted=name in accepted)
            for name, term in zip(names, chain(seat_names, repeat(None)), strict=False)
        ],
        open_seats=open_seats,
        unfilled=[Unfilled(open_seats, "no_candidate", "new_election")] if open_seats else [],
        passed_over=list(gone.values()),
        order=[unopposed.names] if unopposed.names else [],
        by_ruling=bool(gone),
        differs=bool(gone),
        rounds=[link],
        seat_names=seat_names,
    )
    return UnopposedResult(unopposed.position, names, decision)
