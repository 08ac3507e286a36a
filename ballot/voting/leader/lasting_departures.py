"""Whoever declined, resigned or was found ineligible in a further round stays out when that round is annulled.

The annulment records the ruling anew on the latest remaining round in which she stood. With voting codes each
ruling needs an order of its own, so an annulment that brings none records none.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence

from msgspec import json
from msgspec.structs import replace

from .. import tables as t
from ..election.book import definition_of
from ..rulings import nominees_of, ruling_of, yes_no_nominees
from ..seating.decision_types import DEPARTURES
from .rounds import OpenedRound


def lasting_departures(
    rounds: Sequence[OpenedRound], rulings: Sequence[t.Ruling], annulled: Collection[bytes], *, has_orders: bool
) -> list[t.Ruling]:
    """Returns the rulings to record, each with the election, question and spelling of the round that gets it.

    The `rounds` have their definitions and drafts, and `rulings` has those of all of them.
    """
    by_id = {opened.row.election: opened for opened in rounds}
    departures = [ruling for ruling in rulings if ruling.kind in DEPARTURES and not ruling.taken_back_us]
    # A leader that was interrupted may have recorded some.
    recorded = {(ruling.election, ruling.question, ruling.candidates) for ruling in departures}
    lasting = []
    for departure in sorted(departures, key=lambda ruling: ruling.made_at):
        if departure.election in annulled:
            earlier = _in_earlier_rounds(by_id, departure, has_orders=has_orders)
            moved = next((ruling for ruling in earlier if ruling.election not in annulled), None)
            if moved and (moved.election, moved.question, moved.candidates) not in recorded:
                lasting.append(moved)
    return lasting


def _in_earlier_rounds(
    rounds: Mapping[bytes, OpenedRound], departure: t.Ruling, *, has_orders: bool
) -> Iterator[t.Ruling]:
    """Yields the departure as each earlier round with this candidate would have it, the latest first."""
    later = rounds[departure.election]
    question = departure.question
    [name] = ruling_of(departure).candidates
    while (fixed := later.fixed) and question < len(fixed.continues):
        earlier = rounds[later.link.first_round]
        definition = definition_of(earlier.row.definition)
        if definition.way and not has_orders:
            return
        former_name = fixed.former_name(question, name)
        question = fixed.continues[question]
        nominees = nominees_of(definition, question, yes_no_nominees(earlier.row.draft, earlier.fixed))
        name = name if name in nominees else former_name
        if name in nominees:
            yield replace(departure, election=earlier.row.election, question=question, candidates=json.encode([name]))
        later = earlier
