"""The types of a count document and of its results. `.method` explains a result, and `..tally` the whole document.

They are plain dictionaries at run time. The API's schema for `tally` is made from them.
"""

from typing import Annotated, Literal, NotRequired, TypedDict

from ..descriptions import doc
from ..write_in import WriteIns

Figure = int | str
"""A number of votes: text with decimals where the method divides votes."""
VerdictName = Literal[
    "elected", "nobody", "no_majority", "none_of_these", "tied", "carried", "not_carried", "no_quorum", "undecided"
]
DropReason = Literal["option_quorum", "default_option", "ratio"]
"""The test against Schulze's default option that an option failed."""
QuorumBy = Literal["heads", "weight"]


class RoundTie(TypedDict):
    options: Annotated[list[int], doc("The numbers of those that had equal votes.")]
    chosen: Annotated[list[int], doc("Those of them that were picked, to be elected or eliminated.")]
    broken_by: Annotated[str, doc("What decided: a rule of the method, or `lot`.")]


class Round(TypedDict):
    """One round of a count. Options are numbers, and votes are text with decimals where the method divides them."""

    round: Annotated[int, doc("Its number, from 1.")]
    votes: Annotated[dict[str, Figure], doc("By the option's number.")]
    inactive: Annotated[dict[str, Figure], doc("The votes that count for nobody now, by the reason.")]
    threshold: Annotated[Figure, doc("The votes needed in this round; 0 if simply the most votes win.")]
    elected: Annotated[list[int], doc("Those elected in this round, most votes first.")]
    eliminated: Annotated[list[int], doc("Those that leave the count after this round, in order.")]
    tie: NotRequired[RoundTie]
    surplus: NotRequired[Annotated[list[int], doc("In `stv`, whose surplus is transferred next.")]]
    keep: NotRequired[Annotated[dict[str, str], doc("In `meek`, the keep factors of earlier winners.")]]
    finalists: NotRequired[Annotated[list[int], doc("In `star`, the two with the most points.")]]


class MajorityGrade(TypedDict):
    grade: Annotated[int, doc("An option's median, as its position in the question's `grades`. 0 is the best.")]
    above: Annotated[int, doc("The votes that gave it a better grade.")]
    below: Annotated[int, doc("The votes that gave it a worse grade.")]


class QuorumCount(TypedDict):
    by: Annotated[QuorumBy, doc("Whether the figures count voters or their votes.")]
    needed: Annotated[int, doc("How many had to take part.")]
    reached: Annotated[int, doc("How many did.")]


class AbstentionCount(TypedDict):
    votes: Annotated[int, doc("Those that abstained or were blank.")]
    ceiling: Annotated[int, doc("The fewest that leave the question undecided.")]


class ConditionCount(TypedDict):
    votes: Annotated[dict[str, int], doc("By the option's number, within the condition's scope.")]
    whole: Annotated[int, doc("The size of the condition's base.")]
    needed: Annotated[int, doc("The votes that it takes to meet it.")]


class GroupTurnout(TypedDict):
    voters: Annotated[int, doc("How many of the question's groups have a valid ballot.")]
    entitled: Annotated[int, doc("How many could answer the question.")]


class WithdrawnVotes(TypedDict):
    options: Annotated[list[int], doc("The numbers of the candidates who withdrew.")]
    votes: Annotated[int, doc("Those of the ballots that mark nobody else.")]


class ListCount(TypedDict):
    votes: Annotated[int, doc("The list's own, with those of its people.")]
    seats: Annotated[int, doc("How many it won, including any that it cannot fill.")]
    admitted: Annotated[bool, doc("It has votes, and reached any threshold.")]


class Result(TypedDict):
    """The count of one question. Votes are sums of weights, without their decimal point."""

    method: Annotated[str, doc("That of the question.")]
    ballots: Annotated[int, doc("The sum of the ballots' weights.")]
    blank: Annotated[int, doc("The part of that sum without a mark. It is in no round.")]
    rounds: list[Round]
    winners: Annotated[list[int], doc("Their numbers, in the order of election.")]
    margin: Annotated[
        int,
        doc(
            "The votes between the last winner and the first loser, and at most those by which a rule was met or "
            "missed. It means nothing for lists."
        ),
    ]
    decimals: NotRequired[Annotated[int, doc("The point in the votes belongs so many places further left.")]]
    verdict: NotRequired[VerdictName]
    whole: NotRequired[Annotated[int, doc("The base of the share that the rule `needs` asks for.")]]
    conditions: NotRequired[list[ConditionCount]]
    quorum: NotRequired[QuorumCount]
    abstentions: NotRequired[AbstentionCount]
    turnout: NotRequired[GroupTurnout]
    heads: NotRequired[Result]
    withdrawn: NotRequired[WithdrawnVotes]
    write_ins: NotRequired[WriteIns]
    pairwise: NotRequired[Annotated[list[list[int]], doc("In `schulze`, `[a][b]` is the votes that rank a above b.")]]
    paths: NotRequired[
        Annotated[
            list[list[list[int]]],
            doc("In `schulze`, `[a][b]` is the strongest path from a to b, as support and opposition."),
        ]
    ]
    dropped: NotRequired[
        Annotated[
            dict[str, DropReason], doc("By the option's number, the test against the default option that it failed.")
        ]
    ]
    grades: NotRequired[Annotated[list[list[int]], doc("For each option, the votes for each grade.")]]
    majority: NotRequired[list[MajorityGrade]]
    lists: NotRequired[list[ListCount]]


class BallotTotals(TypedDict):
    """The online ballots."""

    published: Annotated[int, doc("How many there are.")]
    valid: Annotated[int, doc("How many were counted.")]
    invalid: Annotated[int, doc("How many were not.")]


class PaperQuestion(TypedDict):
    """The paper ballots or hands of one question."""

    ballots: Annotated[int, doc("How many they are.")]
    votes: Annotated[int, doc("The sum of their weights, without its point.")]
    spoilt: Annotated[int, doc("How many of them are spoilt.")]
    could_change: Annotated[bool, doc("They could change the question's outcome.")]


class PaperTotals(TypedDict):
    ballots: Annotated[int, doc("How many paper ballots or hands there are.")]
    votes: Annotated[int, doc("The sum of their weights, without its point.")]
    questions: list[PaperQuestion]


class CountDocument(TypedDict):
    """The signed count of an election."""

    version: Annotated[int, doc("That of this document's format.")]
    election: Annotated[str, doc("The hash of the election's definition, its `eid`, in hex.")]
    ballots: BallotTotals
    weights: Annotated[dict[str, int], doc("How many valid online ballots have each weight.")]
    lot: Annotated[str, doc("The seed of all lots, in hex.")]
    questions: list[Result]
    registrars: NotRequired[
        Annotated[list[int], doc("Where there are groups, how many valid online ballots each class has.")]
    ]
    paper: NotRequired[PaperTotals]
