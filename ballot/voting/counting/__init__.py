"""Counting methods. To add one, write a file with a class like those here, and add it to METHODS and `.traits`.

In: questions and the answers of all valid ballots. Out: a result for each question, with every round (see `.method`).

>>> question = Question(text="Who?", method="plurality", options=["Ada", "Bo"], max_choices=1)
>>> [result] = count_election([question], [[[0]], [[1]], [[0]]])
>>> result["winners"], result["rounds"][0]["votes"]
([0], {'0': 2, '1': 1})
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence, Set
from typing import NamedTuple, cast

from msgspec.structs import replace

from ..definitions.question import Question
from ..weight import in_units
from ..write_in import Marks, resolve
from . import lot
from .borda import Borda
from .condition_counts import among_qualified, base_of, count_condition
from .conditions import (
    MOTION,
    Condition,
    CountScope,
    Electorates,
    conditions_of,
    entitled,
    lists_conditions,
    main_scope,
    none_of,
)
from .cumulative import Cumulative
from .heads import is_by_both, is_by_heads
from .irv import InstantRunoff
from .majority import MajorityJudgement
from .marks import Approval, Plurality
from .meek import Meek
from .method import Answer, Method, Result
from .motion import Motion
from .party_lists import ClosedList, OpenList, count_lists
from .result_types import ConditionCount
from .schulze import Schulze
from .score import Score
from .star import Star
from .stv import SingleTransferableVote
from .traits import traits_of
from .verdict import decide
from .withdrawal import Withdrawn, count_without

METHODS: dict[str, Method] = {
    "plurality": Plurality(),
    "approval": Approval(),
    "irv": InstantRunoff(),
    "stv": SingleTransferableVote(),
    "schulze": Schulze(),
    "majority_judgement": MajorityJudgement(),
    "score": Score(),
    "meek": Meek(),
    "star": Star(),
    MOTION: Motion(),
    "borda": Borda(),
    "cumulative": Cumulative(),
    "closed_list": ClosedList(),
    "open_list": OpenList(),
}

NO_SEED = bytes(lot.SEED_BYTES)

Choice = Sequence[Sequence[int | str]]
"""The answers of one ballot, see `..choice`."""


class QuestionBallots(NamedTuple):
    """How many `voters` answered a question, and the `votes` of each answer in every scope of `scopes_of`."""

    voters: int
    votes: Mapping[CountScope, Mapping[Marks, int]]


def scopes_of(question: Question) -> list[CountScope]:
    """All the ways in which its ballots are added up, the main one first."""
    return list(dict.fromkeys([main_scope(question), *(condition.scope for condition in conditions_of(question))]))


class Tally:
    """Collects the valid choices of all ballots, in any order, and then counts them."""

    def __init__(self, questions: Sequence[Question], decimals: int = 0) -> None:
        """`decimals`: so many digits of each weight stand after the point."""
        self._questions, self._decimals = questions, decimals
        self._given: list[Counter[Marks]] = [Counter() for _ in questions]
        self._weighted = [not is_by_heads(question) for question in questions]
        self._apart = {
            (number, scope): Counter[Marks]()
            for number, question in enumerate(questions)
            for scope in scopes_of(question)[1:]
        }
        self._voters: Counter[str] = Counter()  # By group.

    def add(self, choice: Choice, weight: int = 1, group: str = "") -> None:
        """Answers to questions that are not for this group are passed over."""
        self._voters[group] += 1
        for question, given, weighted, answer in zip(self._questions, self._given, self._weighted, choice, strict=True):
            if question.is_for(group):
                given[tuple(answer)] += weight if weighted else 1
        for (number, scope), given in self._apart.items():
            if scope.group in ("", group) and self._questions[number].is_for(group):
                given[tuple(choice[number])] += weight if scope.by == "weight" else 1

    def merge(self, other: Tally) -> None:
        """Adds the choices of another tally of the same questions."""
        self._voters.update(other._voters)
        for given, others in zip(self._given, other._given, strict=True):
            given.update(others)
        for key, given in self._apart.items():
            given.update(other._apart[key])

    def ballots(self) -> list[Counter[Marks]]:
        """For each question, its answers with their votes."""
        return self._given

    def ballots_of(self, number: int) -> QuestionBallots:
        question = self._questions[number]
        voters = sum(alike for group, alike in self._voters.items() if question.is_for(group))
        main, *others = scopes_of(question)
        return QuestionBallots(
            voters, {main: self._given[number]} | {scope: self._apart[number, scope] for scope in others}
        )

    def results(
        self,
        seed: bytes,
        roll: Electorates | None = None,
        members: Electorates | None = None,
        withdrawn: Withdrawn | None = None,
    ) -> list[Result]:
        """One result for each question (see `.method`). `seed` is the seed of the lots (see `.lot`). Raises ValueError
        if a verdict depends on the `roll`, and there is none. `members`: all those of a meeting.
        """
        results = []
        for number, question in enumerate(self._questions):
            drawn = lot.draw(seed, number, len(question.candidates))
            gone = (withdrawn or {}).get(number, frozenset())
            results.append(
                judge_question(question, self.ballots_of(number), drawn, gone, self._decimals, roll, members)
            )
        return results


def judge_question(
    question: Question,
    ballots: QuestionBallots,
    drawn: lot.Lot,
    withdrawn: Set[int] = frozenset(),
    decimals: int = 0,
    roll: Electorates | None = None,
    members: Electorates | None = None,
) -> Result:
    """The result of one question, with its verdict. Raises ValueError as `Tally.results` does."""

    def count(scope: CountScope, conditions: Sequence[ConditionCount] = ()) -> Result:
        return count_question(question, ballots.votes[scope].items(), drawn, withdrawn, decimals, conditions)

    def figures(condition: Condition) -> ConditionCount:
        part = count(condition.scope)
        people = (entitled(question, listed or {}, condition.group) for listed in (roll, members or roll))
        whole = base_of(condition.of, condition.by, part, *people)
        return count_condition(question, condition, part["rounds"][0]["votes"], whole, decimals)

    listed = list(map(figures, conditions_of(question))) if lists_conditions(question) else []
    counted = count(main_scope(question), listed)
    electorate, everybody = (None if people is None else entitled(question, people) for people in (roll, members))
    if decimals and not is_by_heads(question):
        counted["decimals"] = decimals
    if question.groups and electorate:
        counted["turnout"] = {"voters": ballots.voters, "entitled": electorate.voters}
    heads = count(CountScope("heads")) if is_by_both(question) and not listed else None
    return decide(question, counted, ballots.voters, electorate, everybody, heads)


def count_question(
    question: Question,
    given: Iterable[tuple[Marks, int]],
    drawn: lot.Lot,
    withdrawn: Set[int] = frozenset(),
    decimals: int = 0,
    conditions: Sequence[ConditionCount] = (),
) -> Result:
    """The result of one question, from answers (perhaps with written names) and how often each was given.

    `conditions`: their figures, if the result lists them. No withdrawal changes those of the other candidates.
    """
    method = METHODS[question.method]
    if quorum := question.number("option_quorum"):  # It is in whole votes, and the method counts without the point.
        question = replace(question, rules=question.rules | {"option_quorum": in_units(quorum, decimals)})
    if (none := none_of(question)) is not None:  # A candidate must do better than "none of these".
        drawn = (none, *(option for option in drawn if option != none))
    ballots, write_ins = cast("Iterable[tuple[Answer, int]]", given), None
    if question.write_ins:
        resolved, write_ins = resolve(question, given)
        ballots = resolved.items()
    if traits_of(question.method).has_lists:
        counted = count_lists(question, ballots, drawn, withdrawn)
    elif withdrawn:
        counted = count_without(method, question, ballots, drawn, withdrawn)
    else:
        counted = method.count(question, ballots, drawn)
    if conditions:
        counted["conditions"] = list(conditions)
        counted = counted if traits_of(question.method).is_motion else among_qualified(question, counted, drawn)
    return counted | {"write_ins": write_ins} if write_ins else counted


def count_election(questions: Sequence[Question], choices: Iterable[Choice], seed: bytes = NO_SEED) -> list[Result]:
    """One result for each question, from ballots that all have the same weight."""
    tally = Tally(questions)
    for choice in choices:
        tally.add(choice)
    return tally.results(seed)
