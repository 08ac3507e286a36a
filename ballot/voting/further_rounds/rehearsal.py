"""Tries a further round out before it is counted: it joins the chain of the earlier ones as if nobody had voted."""

from collections.abc import Mapping, Sequence
from typing import cast

from ..counting import Tally
from ..counting.conditions import Electorate
from ..counting.result_types import CountDocument
from ..counting.seat_rules import is_recounted
from ..counting.traits import traits_of
from ..definitions.definition import Definition
from ..seating.contest import BallotsNeeded, Contest
from ..seating.decision_types import SEAT_KEEPING, Decision, RoundLink
from ..seating.editions import CURRENT, Edition
from ..write_in import resolve
from .rounds import END_OF_LOG, Chain, CountedRound, FixedRules

_COUNTED_AT = END_OF_LOG - 1


def uncounted_round(follows: str, definition: Definition, fixed: FixedRules | None, opened_at: int = 0) -> CountedRound:
    """It comes after everything in the log. A draft has no `opened_at`."""
    seed = bytes(32)
    somebody = Electorate(1, 1)
    results = Tally(definition.questions).results(seed, somebody, somebody)
    return CountedRound(
        election="uncounted",
        definition=definition,
        tally=cast(CountDocument, {"lot": seed.hex(), "questions": results}),
        counted_at=_COUNTED_AT,
        fixed=fixed,
        follows=follows,
        opened_at=opened_at or _COUNTED_AT,
    )


def changes_earlier_rounds(
    follows: str,
    definition: Definition,
    fixed: FixedRules | None,
    openings: Sequence[int],
    earlier: Sequence[CountedRound],
) -> bool:
    """Whether the names in a planned round would change more about the earlier ones than a spelling.

    They apply to the whole chain, so they can join two people, or part a candidate from the votes written for her.
    `openings` has the entries of all further rounds so far, also of dropped ones. Raises BallotsNeeded.
    """
    planned = uncounted_round(follows, definition, fixed)
    before = Chain(earlier)
    after = Chain([*earlier, planned])
    places = after.places[planned.election]
    names = {place: after.respelled.get(RoundLink(planned.election, at), {}) for at, place in enumerate(places)}
    for place in filter(names.get, places):
        counts = zip(before.counts(place), after.counts(place, _COUNTED_AT), strict=True)
        if any(_is_recounted_differently(old, new, before.edition) for old, new in counts):
            return True
    rulings = _rulings_in(before)
    for index in {*openings, *rulings, _COUNTED_AT}:
        decisions = enumerate(zip(before.decide(index), after.decide(index), strict=True))
        if any(_outcome(old, names.get(place, {})) != _outcome(new, {}) for place, (old, new) in decisions):
            return True
    # An audit finds fault with a ruling that was connected with a running round.
    since = min(openings, default=END_OF_LOG)
    return any(
        _related(before, place, index) != _related(after, place, index)
        for index, place in rulings.items()
        if index > since
    )


def _is_recounted_differently(old: Contest, new: Contest, edition: Edition) -> bool:
    """Also if only a later ruling would lead to a recount."""
    question = old.question
    keeps_totals = edition == CURRENT and traits_of(question.method).independent_totals and not is_recounted(question)
    if keeps_totals or not question.write_ins:
        return False
    if old.ballots is None:
        raise BallotsNeeded
    return resolve(question, old.ballots.items()) != resolve(new.question, old.ballots.items())


def _rulings_in(chain: Chain) -> dict[int, int]:
    """The contest of each entry that made a ruling or took one back, if that can give or take a seat."""
    found = {}
    for election, counted in chain.rounds.items():
        places = chain.places[election]
        taken_back = [(index, ruling) for *indexes, ruling in counted.taken_back for index in indexes]
        for index, ruling in (*counted.rulings, *taken_back):
            if ruling.question < len(places) and ruling.kind not in SEAT_KEEPING:
                found[index] = places[ruling.question]
    return found


def _outcome(decision: Decision, names: Mapping[str, str]) -> object:
    holders = {names.get(seat.name, seat.name): seat.term for seat in decision.seats}
    ties = [{names.get(name, name) for name in tie.candidates} for tie in decision.ties]
    return decision.verdict, holders, ties


def _related(chain: Chain, place: int, index: int) -> set[RoundLink]:
    return {link for link in chain.related(index)[place] if chain.rounds[link.election].counted_at < _COUNTED_AT}
