"""The votes of an election that nobody can verify, and their influence on each of its decisions."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal

from msgspec.structs import replace

from ..voting.counting import count_question
from ..voting.counting.outcome import outcomes_of
from ..voting.counting.result_types import CountDocument
from ..voting.definitions.definition import Definition
from ..voting.franchise import Franchise
from ..voting.paper import EnteredPaper
from ..voting.seating.decision import Decision
from ..voting.tally import Count, valid_ballots
from ..voting.weight import Weight, as_number, in_units
from .basis import Basis
from .influence import Doubt, Influence, across_offices, paper_influence, unfinished_influence


def most_votes(silent: int, unheard: Mapping[Franchise, int]) -> int | float:
    """The most that the silent credentials could have been worth: the heaviest of those without a counted ballot."""
    worth: Weight = 0
    for franchise in sorted(unheard, reverse=True):
        left = min(silent, max(0, unheard[franchise]))
        worth, silent = worth + left * franchise.weight, silent - left
    return as_number(worth)


@dataclass(frozen=True)
class UnverifiedVotes:
    """Of the credentials `issued` to each franchise, so many stayed `silent`. The committee entered the `paper`."""

    definition: Definition
    eid: bytes
    tally: CountDocument
    issued: Counter[Franchise]
    silent: int
    paper: EnteredPaper | None

    def judge(self, decisions: Sequence[Decision], bases: Sequence[Basis]) -> list[Basis]:
        """Returns the bases with the influence of these votes."""
        one_office = self.definition.one_office or False
        of_paper = across_offices(one_office, list(self._of_paper(decisions)))
        of_unfinished = across_offices(one_office, list(self._of_unfinished(decisions)))
        return [
            replace(basis, paper=paper, unfinished=unfinished)
            for basis, paper, unfinished in zip(bases, of_paper, of_unfinished, strict=True)
        ]

    def _of_unfinished(self, decisions: Sequence[Decision]) -> Iterator[tuple[Influence, Doubt]]:
        definition = self.definition
        unheard = self.issued - Counter(valid_ballots(definition, self.tally))
        for question, result, decision in zip(definition.questions, self.tally["questions"], decisions, strict=True):
            asked = {franchise: voters for franchise, voters in unheard.items() if question.is_for(franchise.group)}
            ballots = min(self.silent, sum(asked.values()))
            votes = in_units(Decimal(str(most_votes(ballots, asked))), definition.decimals or 0)
            influence = unfinished_influence(question, result, decision, votes, ballots)
            yield influence, Doubt.of(question, result, decision, votes)

    def _of_paper(self, decisions: Sequence[Decision]) -> Iterator[tuple[Influence, Doubt]]:
        questions = self.definition.questions
        outcomes = outcomes_of(questions, self.tally)
        answers = Count(self.definition, self.eid).answers(self.paper)
        counts = zip(questions, self.tally["questions"], outcomes, answers, decisions, strict=True)
        for question, result, outcome, given, decision in counts:
            if not (share := outcome.paper):
                yield "none", Doubt.of(question, result, decision, 0)
                continue
            lot = tuple(range(len(question.candidates)))
            withdrawn = set(outcome.withdrawn.options if outcome.withdrawn else ())
            papers = count_question(question, given.items(), lot, withdrawn)
            influence = paper_influence(
                question, result, decision, papers, share.ballots, is_stable=not share.could_change
            )
            yield influence, Doubt.of(question, result, decision, papers["ballots"], papers)
