"""Elections by lists: the lists share the seats (`.apportionment`), and their candidates take them in order.

The options are people, and the lists have the numbers after them. On a closed list's ballot, a voter picks one list. On
an open list's, voters give their votes to people, as in `.cumulative`, and those votes also order each list.

The result adds `lists`, with each list's `votes` and `seats`, and whether it was `admitted`. A tie is between the
lists' numbers. The votes for somebody who has withdrawn still count for their list, and stay in the round.
"""

from collections.abc import Iterable, Mapping, Sequence, Set
from typing import cast

from ..definitions.question import InvalidChoice, Question, rule_error
from .apportionment import ListTie, apportion
from .conditions import rule_of
from .cumulative import Cumulative
from .list_rules import (
    COMMON_RULES,
    LIST_RULES,
    MAX_SEATS,
    check_list_rules,
    formula_of,
    lists_of,
    passes_on,
    threshold_of,
)
from .lot import Lot
from .method import Answer, Result, RuleKinds, result, round_entry, split, tie_entry
from .traits import traits_of


def list_numbers(question: Question) -> range:
    """Returns the numbers that the lists have in answers and results."""
    return range(len(question.options), len(question.options) + len(question.list_names))


def markable(question: Question) -> range:
    """Returns the numbers that a voter can mark."""
    if traits_of(question.method).marking == "list":
        return list_numbers(question)
    return range(list_numbers(question).stop if question.rules.get("list_votes") else len(question.options))


def members_of(question: Question) -> list[list[int]]:
    """Returns the numbers of each list's people, in the list's own order."""
    numbers = {name: option for option, name in enumerate(question.options)}
    return [[numbers[name] for name in entry.candidates] for entry in lists_of(question)]


def ranked_members(question: Question, votes: Mapping[int, int], withdrawn: Set[int]) -> list[list[int]]:
    """Returns each list's standing people in the order in which they take seats: by votes, then by position."""
    return [
        sorted((person for person in members if person not in withdrawn), key=lambda person: -votes.get(person, 0))
        for members in members_of(question)
    ]


def ranking_in(question: Question, counted: Result) -> list[list[int]]:
    """Returns the `ranked_members` of a result."""
    votes = {int(number): cast("int", figure) for number, figure in counted["rounds"][0]["votes"].items()}
    return ranked_members(question, votes, set(counted["withdrawn"]["options"] if "withdrawn" in counted else ()))


def count_lists(
    question: Question, ballots: Iterable[tuple[Answer, int]], lot: Lot, withdrawn: Set[int] = frozenset()
) -> Result:
    """Counts as `Method.count` does."""
    votes = dict.fromkeys(markable(question), 0)
    filled, total, blank = split(ballots)
    for answer, weight in filled:
        for mark in answer:
            votes[mark] += weight
    numbers = list_numbers(question)
    totals = [
        sum(votes.get(mark, 0) for mark in (number, *members))
        for number, members in zip(numbers, members_of(question), strict=True)
    ]
    ranking = ranked_members(question, votes, withdrawn)
    seats, admitted, tie = apportion(
        totals,
        question.seats,
        formula_of(question),
        threshold=threshold_of(question),
        people=list(map(len, ranking)),
        pass_on=passes_on(question),
        larger_first=bool(question.rules.get("larger_first")),
        lot=[numbers.index(number) for number in lot if number in numbers],
    )
    round_tie = None
    if tie and _awaits_ruling(question, tie, seats, ranking):
        seats = [won - (place in tie.chosen) for place, won in enumerate(seats)]
        round_tie = tie_entry(map(numbers.__getitem__, tie.lists), [], "open")
    elif tie:
        round_tie = tie_entry(map(numbers.__getitem__, tie.lists), map(numbers.__getitem__, tie.chosen), tie.broken_by)
    winners = [person for people, won in zip(ranking, seats, strict=True) for person in people[:won]]
    counted = result(question, total, blank, [round_entry(1, votes, elected=winners, tie=round_tie)], winners, 0)
    counted["lists"] = [
        {"votes": list_votes, "seats": won, "admitted": is_admitted}
        for list_votes, won, is_admitted in zip(totals, seats, admitted, strict=True)
    ]
    if withdrawn:
        counted["withdrawn"] = {"options": sorted(withdrawn), "votes": 0}
    return counted


def _awaits_ruling(question: Question, tie: ListTie, seats: Sequence[int], ranking: Sequence[Sequence[int]]) -> bool:
    """Tells whether a ruling must decide the tie. If no tied list has anybody left, there is nobody to rule between."""
    has_candidates = seats[tie.chosen[0]] <= len(ranking[tie.chosen[0]])
    return tie.broken_by == "lot" and rule_of(question, "ties") == "decide" and has_candidates


class OpenList(Cumulative):
    def rules(self, question: Question) -> RuleKinds:
        return _list_rules() | {"per_candidate": range(1, question.max_choices + 1), "list_votes": bool}

    def check_question(self, question: Question) -> None:
        allowed = {*self.rules(question), *COMMON_RULES}
        if rule := next((rule for rule in question.rules if rule not in allowed), ""):
            detail = f"{question.method} has no rule {rule!r}: only the lists' votes and their order give the seats"
            raise rule_error(rule, "not_for_method", detail)
        super().check_question(question)
        check_list_rules(question)

    def check_answer(self, question: Question, answer: Sequence[int]) -> None:
        if len(answer) != 1:
            super().check_answer(question, answer)
        elif answer[0] not in markable(question):
            raise InvalidChoice("an option is marked that does not exist")

    def longest_answer(self, question: Question) -> Sequence[int]:
        return markable(question)[-1:] if question.max_choices == 1 else super().longest_answer(question)

    def count(self, question: Question, ballots: Iterable[tuple[Answer, int]], lot: Lot) -> Result:
        return count_lists(question, ballots, lot)


class ClosedList(OpenList):
    def most_choices(self, question: Question) -> int:
        return 1

    def rules(self, question: Question) -> RuleKinds:
        return _list_rules()


def _list_rules() -> RuleKinds:
    return {**dict.fromkeys(LIST_RULES, object), "seats": range(1, MAX_SEATS + 1), "larger_first": bool}
