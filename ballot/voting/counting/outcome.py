"""What a result means. Page, command, spreadsheet, minutes and mail only put this into words.

An outcome follows from a question and its result alone, and is no part of the signed tally. So it can learn to say
more, also about old elections. `web/lib/counting/outcome.mjs` does the same for a count that a browser made again.

>>> from . import count_election
>>> question = Question(text="Who?", method="plurality", options=["Ada", "Bo"], max_choices=1)
>>> [result] = count_election([question], [[[0]], [[1]], [[0]]])
>>> outcome = outcome_of(question, result)
>>> outcome.verdict, outcome.runner_up, outcome.deciding.standing[0]
('elected', 1, OptionLine(option=0, votes=2, percent=66.7, fate='elected'))
"""

from collections.abc import Mapping, Sequence
from decimal import Decimal
from itertools import pairwise
from typing import Annotated, Any, Literal

import msgspec
from msgspec.structs import replace

from ..definitions.question import Question
from ..descriptions import doc
from ..weight import as_number, joined
from . import METHODS
from .borda import points_of
from .conditions import conditions_of, main_scope
from .heads import is_by_heads
from .list_outcome import ListOutcome, list_outcomes
from .method import Form, seats_of
from .motion import YES, yes_and_no
from .percent import percent as percent
from .result_types import CountDocument, QuorumBy, Result, Round, VerdictName
from .score import max_score
from .star import STARS
from .traits import traits_of
from .verdict import favoured, swayed

Counted = Mapping[str, Any]
"""Any part of a count document. `.result_types` has the exact types."""
Unit = Literal["votes", "points", "options_beaten"]


Votes = int | float
Fate = Literal["elected", "out", ""]


class OptionLine(msgspec.Struct, frozen=True):
    """What an option has in a round."""

    option: Annotated[int, doc("Its number, from 0.")]
    votes: Annotated[Votes | str, doc("As in the tally.")]
    percent: Annotated[float | None, doc("Their share of the round's `whole`.")]
    fate: Annotated[Fate, doc("`elected` from the round of its election on, `out` in the round after which it leaves.")]


class RoundOutcome(msgspec.Struct, frozen=True):
    round: Annotated[int, doc("The round of the count, from 1.")]
    unit: Annotated[Unit, doc("What its figures count.")]
    whole: Annotated[
        Votes, doc("The most that one option could have, in the `unit`. If votes can be heaped, all that were given.")
    ]
    standing: Annotated[list[OptionLine], doc("The winners first, in the same order in every round.")]


class Tie(msgspec.Struct, frozen=True):
    round: Annotated[int, doc("The round of the count, from 1.")]
    options: Annotated[list[int], doc("Those that were equal.")]
    chosen: Annotated[list[int], doc("Those whom the tie-break picked.")]
    broken_by: Annotated[
        str, doc("`lot`, or a rule of the method. With `open`, nobody was chosen and a seat stays open.")
    ]
    leaves: Annotated[bool, doc("The `chosen` leave the count. Otherwise they come first.")]
    decisive: Annotated[bool, doc("It parted a winner from a loser.")]


class WrittenName(msgspec.Struct, frozen=True):
    """A name that cannot be elected, because it is no candidate's."""

    name: str
    votes: Annotated[Votes, doc("Those that it got.")]
    most: Annotated[bool, doc("No candidate has as many votes.")]


class Quorum(msgspec.Struct, frozen=True):
    by: Annotated[QuorumBy, doc("Whether the figures count voters or their votes.")]
    needed: Annotated[Votes, doc("How many had to take part.")]
    reached: Annotated[Votes, doc("How many did.")]


class Participation(msgspec.Struct, frozen=True):
    voters: Annotated[int, doc("How many have a valid ballot.")]
    entitled: Annotated[int, doc("How many could answer the question.")]


class PaperShare(msgspec.Struct, frozen=True):
    """The paper ballots or hands, which rest on the committee's word."""

    ballots: Annotated[int, doc("How many they are.")]
    votes: Annotated[Votes, doc("The sum of their weights.")]
    spoilt: Annotated[int, doc("They are among the blank votes.")]
    could_change: Annotated[bool, doc("False only if the outcome is the same whatever they say, and without them.")]


class HeadCount(msgspec.Struct, frozen=True):
    """A motion's figures if each voter counts once."""

    yes: Annotated[int, doc("How many said yes.")]
    no: Annotated[int, doc("How many said no.")]
    needed: Annotated[int, doc("How many had to say yes.")]


class ConditionOutcome(msgspec.Struct, frozen=True):
    """A condition as the rules state it, with its figures."""

    needs: Annotated[str | int, doc("A number of votes, or a share such as `>=2/3`.")]
    of: Annotated[str, doc("The base of that share, as in the rule `of`.")]
    by: Annotated[str, doc("`weight`, or `heads` if each voter counts once.")]
    group: Annotated[str, doc("The group whose ballots count. Empty for all.")]
    votes: Annotated[dict[str, Votes], doc("Each option's, within the condition's scope.")]
    whole: Annotated[Votes, doc("The size of the base.")]
    needed: Annotated[Votes, doc("How many of the `whole` it takes.")]
    met_by: Annotated[list[int], doc("The options that meet it. Of a motion only Yes, option 0, can.")]


class Withdrawals(msgspec.Struct, frozen=True):
    options: Annotated[list[int], doc("The numbers of those who have withdrawn. They are in no round.")]
    votes: Annotated[Votes, doc("How many were for nobody else.")]


class QuestionOutcome(msgspec.Struct, frozen=True, kw_only=True):
    """What the count of one question comes to. Options are numbers, as in the tally."""

    verdict: Annotated[
        VerdictName, doc("`no_majority`, `none_of_these` and `tied` say why a seat stays open, also beside `winners`.")
    ]
    winners: Annotated[list[int], doc("Their numbers, from 0. A motion elects nobody.")]
    open_seats: Annotated[int, doc("To how many nobody was elected.")]
    counted: Annotated[Votes, doc("In votes, which with weights are not ballots.")]
    blank: Annotated[Votes, doc("In votes, which with weights are not ballots.")]
    round: Annotated[int, doc("The one that decided: the last with all winners and a loser.")]
    runner_up: Annotated[int | None, doc("The best loser in that round.")]
    margin: Annotated[Votes, doc("As in the tally.")]
    by_lot: Annotated[
        bool, doc("The lot parted a winner from a loser, or put somebody out who might have changed who wins.")
    ]
    ties: list[Tie]
    passed_over: Annotated[
        list[WrittenName], doc("Written names with as many votes as a winner, or with any if a seat stays open.")
    ]
    needed: Annotated[Votes | None, doc("The votes that elect, or that carry a motion, out of the round's `whole`.")]
    quorum: Quorum | None
    rounds: list[RoundOutcome]
    decimals: Annotated[int, doc("Those of the weights. The tally has the same digits without the point.")] = 0
    turnout: Annotated[Participation | None, doc("Only for a question with groups.")] = None
    heads: Annotated[HeadCount | msgspec.UnsetType, doc("Only for a motion that needs a majority of heads too.")] = (
        msgspec.UNSET
    )
    paper: PaperShare | msgspec.UnsetType = msgspec.UNSET
    withdrawn: Withdrawals | msgspec.UnsetType = msgspec.UNSET
    conditions: Annotated[
        list[ConditionOutcome] | msgspec.UnsetType,
        doc("Only where the tally lists them. `needed` then covers only those that count the round's own votes."),
    ] = msgspec.UNSET
    lists: Annotated[
        list[ListOutcome] | msgspec.UnsetType,
        doc("Only in an election by lists, which has no `runner_up`, and whose ties are between lists' numbers."),
    ] = msgspec.UNSET

    @property
    def deciding(self) -> RoundOutcome:
        return self.rounds[self.round - 1]


def outcomes_of(questions: Sequence[Question], tally: CountDocument) -> list[QuestionOutcome]:
    """One for each question of a count document."""
    outcomes = [outcome_of(question, result) for question, result in zip(questions, tally["questions"], strict=True)]
    for number, share in enumerate(tally["paper"]["questions"] if "paper" in tally else ()):
        if share["ballots"]:
            counted = share["ballots"] if is_by_heads(questions[number]) else share["votes"]
            votes = as_number(joined(counted, outcomes[number].decimals))
            could_change = share["could_change"] or _could_change_field(tally["questions"][number], counted)
            paper = PaperShare(share["ballots"], votes, share["spoilt"], could_change)
            outcomes[number] = replace(outcomes[number], paper=paper)
    return outcomes


def _could_change_field(result: Result, votes: int) -> bool:
    """Whether these votes could change who enters a further round. The signed count looks only at its own verdict."""
    if result.get("verdict") != "no_majority":
        return False
    first = result["rounds"][0]["votes"]
    losers = sorted(Decimal(figure) for option, figure in first.items() if int(option) not in result["winners"])
    # A further round has at least two candidates, so the order of the best two makes no difference.
    return any(higher - lower <= votes for lower, higher in pairwise(losers[:-1]))


def outcome_of(question: Question, result: Result) -> QuestionOutcome:
    is_motion = traits_of(question.method).is_motion
    winners: list[int] = [] if is_motion else result["winners"]
    rounds = [_motion_round(question, result)] if is_motion else _rounds(question, result)
    losers = set(range(len(question.candidates))) - {*winners, question.other}
    present = {one.round: {line.option for line in one.standing} for one in rounds}
    complete = [one for one in rounds if present[one.round].issuperset(winners)]
    contested = [stage for stage in complete if present[stage.round] & losers]
    deciding = (contested or complete or rounds)[-1]  # The round of a closed list has no people.
    has_lists = "lists" in result
    rivals = [line for line in deciding.standing if line.option in losers and winners and not has_lists]
    tied_rounds = [entry for entry in result["rounds"] if "tie" in entry]
    lots = [entry for entry in tied_rounds if entry["tie"]["broken_by"] == "lot"]
    outcome = QuestionOutcome(
        verdict=result.get("verdict", "elected" if winners else "nobody"),
        winners=winners,
        open_seats=0 if is_motion else seats_of(question) - len(winners),
        counted=result["ballots"] - result["blank"],
        blank=result["blank"],
        round=deciding.round,
        runner_up=max(rivals, key=lambda line: Decimal(line.votes)).option if rivals else None,
        margin=result["margin"],
        by_lot=any(has_lists or swayed(entry, winners) for entry in lots),
        ties=[_tie(entry, winners, has_lists) for entry in tied_rounds],
        passed_over=_passed_over(question, result),
        needed=(int(result["rounds"][-1]["threshold"]) or None) if "whole" in result else None,
        quorum=Quorum(**result["quorum"]) if "quorum" in result else None,
        rounds=rounds,
        decimals=result.get("decimals", 0),
        turnout=Participation(**result["turnout"]) if "turnout" in result else None,
        heads=_head_count(result["heads"]) if "heads" in result else msgspec.UNSET,
        conditions=_conditions(question, result) if "conditions" in result else msgspec.UNSET,
        lists=list_outcomes(question, result) if has_lists else msgspec.UNSET,
    )
    if withdrawn := result.get("withdrawn"):
        votes = as_number(joined(withdrawn["votes"], outcome.decimals))
        outcome = replace(outcome, withdrawn=Withdrawals(withdrawn["options"], votes))
    return _with_point(outcome, outcome.decimals) if outcome.decimals else outcome


def _conditions(question: Question, result: Result) -> list[ConditionOutcome]:
    outcomes = []
    for condition, count in zip(conditions_of(question), result["conditions"], strict=True):
        decimals = 0 if condition.by == "heads" else result.get("decimals", 0)
        votes = {option: as_number(joined(figure, decimals)) for option, figure in count["votes"].items()}
        whole, needed = (as_number(joined(figure, decimals)) for figure in (count["whole"], count["needed"]))
        options = [YES] if traits_of(question.method).is_motion else sorted(set(map(int, votes)) - {question.other})
        met_by = [option for option in options if count["votes"][str(option)] >= count["needed"]]
        outcomes.append(ConditionOutcome(*condition, votes, whole, needed, met_by))
    return outcomes


def _head_count(result: Result) -> HeadCount:
    return HeadCount(*yes_and_no(result), int(result["rounds"][0]["threshold"]))


def _with_point(outcome: QuestionOutcome, decimals: int) -> QuestionOutcome:
    """The tally counts weights without their point."""

    def moved[Part: msgspec.Struct](part: Part, *fields: str) -> Part:
        return replace(part, **{name: with_point(getattr(part, name), decimals) for name in fields})

    rounds = [
        one
        if one.unit == "options_beaten"
        else replace(moved(one, "whole"), standing=[moved(line, "votes") for line in one.standing])
        for one in outcome.rounds
    ]
    quorum = outcome.quorum
    return replace(
        moved(outcome, "counted", "blank", "margin", "needed"),
        rounds=rounds,
        passed_over=[moved(written, "votes") for written in outcome.passed_over],
        quorum=moved(quorum, "needed", "reached") if quorum and quorum.by == "weight" else quorum,
    )


def with_point(votes: int | str | None, decimals: int) -> Votes | str | None:
    """
    >>> with_point(12345, 3), with_point(2000, 3), with_point("2.50000", 3)
    (12.345, 2, '0.00250000')
    """
    if isinstance(votes, str):
        return f"{Decimal(votes).scaleb(-decimals):f}"
    return votes and as_number(joined(votes, decimals))


def _rounds(question: Question, result: Result) -> list[RoundOutcome]:
    order, seated, rounds = _order(result), set[int](), []
    for entry in result["rounds"]:
        seated.update(entry["elected"])
        fates: dict[int, Fate] = dict.fromkeys(seated, "elected")
        fates.update(dict.fromkeys(entry["eliminated"], "out"))
        unit, whole = _measure(question, result, entry)
        standing = [
            OptionLine(option, votes, percent(votes, whole), fates.get(option, ""))
            for option in order
            if (votes := entry["votes"].get(str(option))) is not None
        ]
        rounds.append(RoundOutcome(entry["round"], unit, whole, standing))
    return rounds


def _motion_round(question: Question, result: Result) -> RoundOutcome:
    """Yes, no, abstain. Abstentions have a share only where they are part of the whole."""
    votes, whole = result["rounds"][0]["votes"], result["whole"]
    bases = (condition.of for condition in conditions_of(question) if condition.scope == main_scope(question))
    wholes = [whole, whole, 0 if next(bases, "yes_no") == "yes_no" else whole][: len(votes)]
    standing = [OptionLine(at, votes[str(at)], percent(votes[str(at)], of), "") for at, of in enumerate(wholes)]
    return RoundOutcome(1, "votes", whole, standing)


def _order(result: Result) -> list[int]:
    """The winners as they were elected, then whoever stayed longest, then by their last votes."""
    last = {
        int(option): (-entry["round"], -Decimal(votes), int(option))
        for entry in result["rounds"]
        for option, votes in entry["votes"].items()
    }
    return [*result["winners"], *sorted(last.keys() - result["winners"], key=last.__getitem__)]


def _measure(question: Question, result: Result, entry: Round) -> tuple[Unit, int]:
    counted = result["ballots"] - result["blank"]
    match METHODS[question.method].form:
        case Form.POINTS if "finalists" in entry:
            return "points", counted * STARS
        case Form.POINTS if traits_of(question.method).sums_scores:
            return "points", counted * max_score(question)
        case Form.LIST if traits_of(question.method).points_by_rank:
            return "points", counted * points_of(question)[0]
        case Form.LIST if traits_of(question.method).repeats_marks:
            return "votes", sum(map(int, entry["votes"].values()))
        case Form.RANKS:
            return "options_beaten", max(0, len(entry["votes"]) - 1)
        case _:
            return "votes", result.get("whole", counted)


def _tie(entry: Round, winners: Sequence[int], between_lists: bool) -> Tie:
    options, chosen = entry["tie"]["options"], entry["tie"]["chosen"]
    leaves = bool(chosen) and set(chosen) <= set(entry["eliminated"])
    is_decisive = bool(chosen if between_lists else favoured(entry, winners))
    return Tie(entry["round"], options, chosen, entry["tie"]["broken_by"], leaves, is_decisive)


def _passed_over(question: Question, result: Result) -> list[WrittenName]:
    if question.other is None:
        return []
    first = {int(option): Decimal(votes) for option, votes in result["rounds"][0]["votes"].items()}
    together, winners, seats = first.pop(question.other), result["winners"], seats_of(question)
    lacks_candidates = len(winners) < seats and result.get("verdict", "nobody") in ("elected", "nobody")
    most = max(first.values(), default=Decimal(0))
    fewest = min((first[winner] for winner in winners), default=most)
    enough = Decimal(1) if lacks_candidates else max(Decimal(1), fewest)
    # On a ranked ballot a name is listed whatever its rank. So it has at most the first choices of all written names,
    # and at least those that the others leave.
    listed = result["write_ins"]["listed"]
    written = sum(one["votes"] for one in listed) + result["write_ins"]["more"]
    is_ranked = bool(result["rounds"][0]["inactive"])
    found = []
    for place, one in enumerate(listed[:seats]):
        least = together - (written - one["votes"]) if is_ranked else one["votes"]
        is_first = place == 0 and all(other["votes"] < one["votes"] for other in listed[1:2])
        if one["votes"] >= enough and together >= enough:
            found.append(WrittenName(one["name"], one["votes"], is_first and least > most))
    return found


def left_blank(question: Question, outcome: QuestionOutcome) -> Votes:
    """The blank votes, without those that name only candidates who have withdrawn or are left out of a recount."""
    if traits_of(question.method).keeps_lost_votes or not outcome.withdrawn:
        return outcome.blank
    blank = Decimal(str(outcome.blank)) - Decimal(str(outcome.withdrawn.votes))
    return int(blank) if blank == int(blank) else float(blank)
