"""What a decision rests on: the counts that decided it, and the ballots that nobody can verify."""

from collections.abc import Mapping, Sequence
from typing import Annotated

import msgspec
from msgspec.structs import replace

from ..voting.counting.outcome import QuestionOutcome, Tie, outcome_of
from ..voting.counting.result_types import Result
from ..voting.counting.traits import traits_of
from ..voting.definitions.question import Question
from ..voting.descriptions import doc
from ..voting.seating.decision import Decision
from .decisions import fills_vacancy, last_recounts
from .influence import Influence


class DecidingCount(msgspec.Struct, frozen=True):
    """The count of a question as it was put in one round. A recount is not part of the signed tally."""

    round: Annotated[int, doc("The round of voting, from 1.")]
    question: Question
    result: Result
    outcome: QuestionOutcome
    is_recount: Annotated[
        bool, doc("Candidates were left out, unlike in a count that merely went on after a ruling on a tie.")
    ] = False
    is_own: Annotated[bool, doc("That round is the election whose result this is.")] = True
    invalid: Annotated[int, doc("How many online ballots of that round were not counted.")] = 0

    @property
    def winners(self) -> list[str]:
        return [self.question.candidates[winner] for winner in self.outcome.winners]

    @property
    def decisive_lots(self) -> list[Tie]:
        """Returns the ties in which a lot parted a winner from a loser."""
        return [tie for tie in self.outcome.ties if tie.decisive and tie.broken_by == "lot"]


class Basis(msgspec.Struct, frozen=True):
    counts: Annotated[list[DecidingCount], doc("Those that decided. Empty if this election's tally did so alone.")] = []
    paper: Annotated[
        Influence,
        doc(
            "Whether this election's paper ballots could have changed the decision. `none` and `possible` are proven, "
            "and `unknown` means that neither is."
        ),
    ] = "none"
    unfinished: Annotated[Influence, doc("The same for the votes that were begun but not cast.")] = "none"
    before_vacancy: Annotated[
        list[DecidingCount], doc("If a recount only filled a vacancy, the counts that first gave the seats.")
    ] = []
    winners: Annotated[list[str], doc("With several rounds, those whom the signed count of any of them elected.")] = []


def basis_in(decision: Decision, rounds: Sequence[DecidingCount], own: int, *, in_meeting: bool) -> Basis:
    """From the signed counts of all `rounds`, for the round numbered `own`. A meeting shows each round by itself."""
    signed = {
        number: replace(count, round=number)
        for number, count in enumerate(rounds, 1)
        if number == own or not in_meeting
    }
    counts = deciding_counts(decision, signed, own)
    seating = [recount for recount in decision.recounts if not fills_vacancy(decision, recount)]
    earlier = deciding_counts(replace(decision, recounts=seating), signed, own)
    return Basis(
        counts,
        before_vacancy=[] if earlier == counts else earlier or [signed[own]],
        winners=[name for count in rounds for name in count.winners] if len(rounds) > 1 else [],
    )


def deciding_counts(decision: Decision, signed: Mapping[int, DecidingCount], own: int) -> list[DecidingCount]:
    """Of the `signed` counts of some rounds: the last, and each that gave somebody a seat. See `Basis.counts`."""
    rounds = sorted({max(signed), *(seat.round for seat in decision.seats)} & signed.keys())
    counts = [as_recounted(decision, replace(signed[number], is_own=number == own)) for number in rounds]
    return [] if counts == [signed[own]] and own >= len(decision.rounds) else counts


def as_recounted(decision: Decision, signed: DecidingCount) -> DecidingCount:
    """The last count of this round. Turnout, papers and withdrawals stay those of the signed one."""
    recount = last_recounts(decision).get(signed.round)
    if recount is None or recount.result is None:
        return signed
    first = signed.outcome
    outcome = outcome_of(signed.question, result := signed.result | recount.result)
    if outcome.withdrawn:  # A recount treats those whom it leaves out as withdrawn.
        outcome = replace(
            outcome, withdrawn=replace(outcome.withdrawn, options=first.withdrawn.options if first.withdrawn else [])
        )
    return replace(signed, result=result, outcome=replace(outcome, paper=first.paper), is_recount=bool(recount.without))


def moved_up(decision: Decision, number: int, question: Question, signed: Result) -> list[str]:
    """The holders from this round whom none of its counts elected, although it filled every seat.

    Whoever took the place of somebody who left is not among them, since the decision says that.
    """
    results = [signed, *(recount.result for recount in decision.recounts if recount.round == number)]
    if len(signed["winners"]) < question.seats or None in results or traits_of(question.method).is_motion:
        return []
    counted = {question.candidates[winner] for result in filter(None, results) for winner in result["winners"]}
    seats = (seat for seat in decision.seats if seat.round == number and not seat.replaces)
    return [seat.name for seat in seats if seat.name not in counted]


def judged(outcomes: Sequence[QuestionOutcome], bases: Sequence[Basis]) -> list[QuestionOutcome]:
    """The outcomes, with `paper.could_change` said of the decision, if that is known."""
    return [
        replace(outcome, paper=replace(outcome.paper, could_change=bases[at].paper != "none"))
        if bases and outcome.paper
        else outcome
        for at, outcome in enumerate(outcomes)
    ]
