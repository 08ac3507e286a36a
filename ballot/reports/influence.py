"""Whether paper ballots or unfinished votes could have changed a decision. A tie counts as a change.

`counting/stability.py` judges the winners of a count, and is part of what is signed. A decision can depend on more of
the finishing order than that, and a reader should be warned only of what can really happen.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from itertools import permutations
from typing import Literal, Self

from ..voting.counting.conditions import conditions_of, none_of
from ..voting.counting.result_types import Result
from ..voting.counting.seat_rules import (
    SEAT_LABELS,
    candidates_of,
    is_about_things,
    limits_of,
    terms_of,
)
from ..voting.counting.stability import could_change, most_for_one
from ..voting.counting.traits import traits_of
from ..voting.definitions.one_office import OneOffice, person_of
from ..voting.definitions.question import Question
from ..voting.seating.decision import Decision
from .decisions import listed_reserves, reserves_wanted

Influence = Literal["none", "possible", "unknown"]
"""The decision is the same whatever these ballots say, or some marks on them change it, or the count proves neither."""


_THRESHOLDS = frozenset(("needs", "none_of_these"))


def unfinished_influence(question: Question, result: Result, decision: Decision, votes: int, ballots: int) -> Influence:
    """Of `ballots` more, with `votes` in all.

    >>> from ..voting.counting import count_election
    >>> motion = Question("Raise the fee?", "motion", ["Yes", "No"], 1)
    >>> [result] = count_election([motion], [[[0]]] * 5 + [[[1]]] * 3)
    >>> [unfinished_influence(motion, result, Decision(verdict="carried"), more, more) for more in (1, 2)]
    ['none', 'possible']
    """
    if ballots and result.get("verdict") == "no_quorum":
        quorum = result["quorum"]
        is_reached = quorum["reached"] + (ballots if quorum["by"] == "heads" else votes) >= quorum["needed"]
        return "possible" if is_reached else "none"
    if not ballots:
        return "none"
    last = sorted(_totals(result, -1).values())
    if (
        traits_of(question.method).transfers
        and not traits_of(question.method).quota
        and not decision.differs
        and len(last) == 2
        and last[1] - last[0] <= votes
    ):
        return "possible"
    is_stable = not could_change(question, result, result, votes, ballots)
    return Doubt.of(question, result, decision, votes).influence(is_stable=is_stable)


def paper_influence(
    question: Question, result: Result, decision: Decision, papers: Result, ballots: int, *, is_stable: bool
) -> Influence:
    """`papers` is the count of these `ballots` alone. `is_stable`: they cannot have changed the count's winners."""
    votes, quorum = papers["ballots"], result.get("quorum")
    if not ballots or result.get("verdict") == "no_quorum":
        return "none"
    if quorum and quorum["reached"] - (ballots if quorum["by"] == "heads" else votes) < quorum["needed"]:
        return "possible"
    found = Doubt.of(question, result, decision, votes, papers).influence(is_stable=is_stable)
    is_majority = 2 * votes > result["ballots"] and not traits_of(question.method).has_lists
    return "possible" if found == "unknown" and is_majority else found


def _totals(result: Result, stage: int = 0) -> dict[int, Decimal]:
    return {int(option): Decimal(votes) for option, votes in result["rounds"][stage]["votes"].items()}


@dataclass(frozen=True)
class Doubt:
    """Each option has these `certain` totals or first preferences, and `extra` votes are in doubt."""

    question: Question
    result: Result
    decision: Decision
    certain: Mapping[int, Decimal]
    extra: int

    @classmethod
    def of(
        cls, question: Question, result: Result, decision: Decision, votes: int, papers: Result | None = None
    ) -> Self:
        """The `votes` are those of the `papers`, which are part of the result, or else further ones."""
        on_paper = _totals(papers) if papers else {}
        certain = {option: total - on_paper.get(option, 0) for option, total in _totals(result).items()}
        return cls(question, result, decision, certain, votes)

    def contested(self) -> set[str]:
        """Those who are proven to be able to gain or lose the seat."""
        holders = {seat.name for seat in self.decision.seats}
        rivals = {name for name, at in self._rivals().items() if name not in holders and self._can_win(at)}
        return holders | rivals if rivals else set()

    def waiting_for_other_offices(self) -> set[str]:
        """The holders, and those who could win the seat if they did not hold another office."""
        numbers = {name: at for at, name in candidates_of(self.question).items()}
        officers = (passed.name for passed in self.decision.passed_over if passed.reason == "other_office")
        could_win = {name for name in officers if numbers.get(name) in self.certain and self._can_win(numbers[name])}
        return could_win | {seat.name for seat in self.decision.seats}

    def _can_win(self, option: int) -> bool:
        """Only a single seat that simply goes to the highest total allows this proof."""
        question, decision = self.question, self.decision
        has_rules = not question.rules.keys().isdisjoint(("needs", "conditions", "limits", "abstention_ceiling"))
        is_single = question.seats == len(decision.seats) == 1 and len(decision.rounds) < 2
        if has_rules or not is_single or decision.by_ruling or not traits_of(question.method).independent_totals:
            return False
        most, none = self.certain[option] + self._most_gain(), none_of(question)
        return most > 0 and all(
            most >= self.certain[at] + (at == none) for at in self._rivals().values() if at != option
        )

    def influence(self, *, is_stable: bool) -> Influence:
        question, decision = self.question, self.decision
        if decision.verdict == "no_quorum" and len(decision.rounds) < 2:
            return "none"
        if traits_of(question.method).has_lists:
            return "unknown" if self.extra else "none"
        has_order_rules = bool({"limits", *SEAT_LABELS} & question.rules.keys() or reserves_wanted(question))
        uses_order = not traits_of(question.method).is_motion and (
            has_order_rules or decision.passed_over or decision.recounts
        )
        if is_stable and not uses_order:
            return "none"
        if "abstention_ceiling" in question.rules or any(condition.group for condition in conditions_of(question)):
            return "unknown"
        if traits_of(question.method).is_motion or "conditions" in question.rules:
            return "unknown" if uses_order else "possible"
        if not traits_of(question.method).sums:
            was_tied = decision.by_lot and len(decision.rounds) < 2
            return "possible" if was_tied or self._can_reach_quota() else "unknown"
        if (
            len(decision.rounds) < 2
            and decision.open_seats
            and not decision.ties
            and (none := none_of(question)) is not None
        ):
            return self._against_none_of_these(none)
        if len(decision.rounds) > 1 or decision.open_seats:
            return "possible" if self._can_change_winners() and not uses_order else "unknown"
        changes = set(self._changes_of_order())
        if "possible" in changes or (not uses_order and self._can_change_winners()):
            return "possible"
        has_thresholds = not _THRESHOLDS.isdisjoint(question.rules) or (
            traits_of(question.method).points_by_rank and decision.recounts
        )
        return "unknown" if changes or has_thresholds else "none"

    def _against_none_of_these(self, none: int) -> Influence:
        """It has kept a seat open. A candidate needs more votes than it has."""
        question, decision, bar, gain = self.question, self.decision, self.certain[none], self._most_gain()
        is_recounted = traits_of(question.method).points_by_rank and decision.recounts
        if (
            decision.by_ruling
            or is_recounted
            or not question.rules.keys().isdisjoint(("needs", "limits", *SEAT_LABELS))
        ):
            return "unknown"
        holders = {seat.name for seat in decision.seats}
        can_cross = (
            bar + gain >= self.certain[at] if name in holders else self.certain[at] + gain > bar
            for name, at in self._standing().items()
        )
        return "possible" if any(can_cross) else "none"

    def _can_change_winners(self) -> bool:
        """For totals, the test of the count is exact."""
        question, [entry] = self.question, self.result["rounds"]
        final = _totals(self.result)
        is_counted = any(final[option] != votes for option, votes in self.certain.items())
        without = self.result | {"rounds": [entry | {"votes": {str(at): int(it) for at, it in self.certain.items()}}]}
        if is_counted and "whole" in without and question.rules.get("of") not in ("roll", "members"):
            without["whole"] -= self.extra
        return could_change(question, without, self.result, self.extra)

    def _standing(self) -> dict[str, int]:
        """The number of each candidate who could hold a seat."""
        out = {passed.name for passed in self.decision.passed_over if passed.reason not in ("limit", "reserved")}
        return {name: at for at, name in candidates_of(self.question).items() if at in self.certain and name not in out}

    def _rivals(self) -> dict[str, int]:
        """Those who are standing, and "none of these"."""
        none = none_of(self.question)
        return self._standing() | ({} if none is None else {self.question.options[none]: none})

    def _most_gain(self) -> int:
        """What the extra votes can add to one total."""
        return self.extra * most_for_one(self.question)

    def _can_reach_quota(self) -> bool:
        """Whether somebody without a seat could have a quota in first preferences."""
        if not traits_of(self.question.method).transfers or {"limits", *_THRESHOLDS} & self.question.rules.keys():
            return False
        quota = (sum(self.certain.values()) + self.extra) // (self.question.seats + 1) + 1
        seated = {seat.name for seat in self.decision.seats}
        return any(
            self.certain[at] + self.extra >= quota for name, at in self._standing().items() if name not in seated
        )

    def _changes_of_order(self) -> Iterator[Influence]:
        """For each candidate who could catch up with one who has something better."""
        question, decision, standing, final = self.question, self.decision, self._standing(), _totals(self.result)
        terms = {seat.name: seat.term or "" for seat in decision.seats}
        places: dict[str, object] = {name: at for at, name in enumerate(listed_reserves(question, decision))}
        places.update(terms)
        # Whoever succeeds somebody serves that term, so it matters where the predecessor stood.
        is_inherited = bool(terms_of(question)) and any(seat.replaces for seat in decision.seats)
        has_room = len(places) < question.seats + reserves_wanted(question)
        if is_inherited or any(not self.certain[at] for name, at in standing.items() if has_room or name in places):
            yield "unknown"
        for (ahead, first), (behind, second) in permutations(self._rivals().items(), 2):
            can_catch_up = (
                final[first] >= final[second] and self.certain[second] + self._most_gain() >= self.certain[first]
            )
            if not can_catch_up or ahead not in places or (places[ahead] == places.get(behind) and not decision.tie):
                continue
            if (ahead in terms) == (behind in terms):
                yield "possible"
            elif ahead in terms:
                yield "possible" if self._keeps_limits(terms.keys() - {ahead} | {behind}) else "unknown"

    def _keeps_limits(self, board: set[str]) -> bool:
        held = ((limit, len(board.intersection(limit.candidates))) for limit in limits_of(self.question))
        return all(
            (limit.at_least or 0) <= seats and not (isinstance(limit.at_most, int) and seats > limit.at_most)
            for limit, seats in held
        )


def across_offices(one_office: OneOffice, found: Sequence[tuple[Influence, Doubt]]) -> list[Influence]:
    """With one office each, another winner of an earlier office can change every later one."""
    influences, contested, is_in_doubt = list[Influence](), set[str | None](), False
    for own, doubt in found:
        if not one_office or traits_of(doubt.question.method).is_motion or is_about_things(doubt.question):
            influences.append(own)
            continue
        affected = contested.intersection(person_of(one_office, name) for name in doubt.waiting_for_other_offices())
        influences.append("possible" if affected - {None} else "unknown" if is_in_doubt and own == "none" else own)
        contested -= affected  # Whoever could end up with this office is not proven to reach a later one.
        if own == "possible":
            contested.update(person_of(one_office, name) for name in doubt.contested())
        is_in_doubt |= own != "none"
    return influences
