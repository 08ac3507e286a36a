"""The types of a count document and of its results. `.method` explains a result, and `..tally` the whole document.

They are plain dictionaries at run time. The API's schema for `tally` is made from them.
"""

from typing import Literal, NotRequired, TypedDict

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
    """`options` had equal votes, and `broken_by` picked those in `chosen`."""

    options: list[int]
    chosen: list[int]
    broken_by: str


class Round(TypedDict):
    """One round. `votes` and `keep` are keyed by option number. STV adds `surplus`, Meek `keep`, STAR `finalists`."""

    round: int
    votes: dict[str, Figure]
    inactive: dict[str, Figure]
    threshold: Figure
    elected: list[int]
    eliminated: list[int]
    tie: NotRequired[RoundTie]
    surplus: NotRequired[list[int]]
    keep: NotRequired[dict[str, str]]
    finalists: NotRequired[list[int]]


class MajorityGrade(TypedDict):
    """An option's majority grade, and the votes above and below it."""

    grade: int
    above: int
    below: int


class QuorumCount(TypedDict):
    by: QuorumBy
    needed: int
    reached: int


class AbstentionCount(TypedDict):
    """The `votes` that abstained or were blank, and the fewest that leave the question undecided."""

    votes: int
    ceiling: int


class ConditionCount(TypedDict):
    """Each option's `votes` within a condition's scope, the `whole` that is its base, and the votes `needed`."""

    votes: dict[str, int]
    whole: int
    needed: int


class GroupTurnout(TypedDict):
    voters: int
    entitled: int


class WithdrawnVotes(TypedDict):
    """The candidates who withdrew, and the votes of the ballots that mark nobody else."""

    options: list[int]
    votes: int


class ListCount(TypedDict):
    """A list's `votes` with those of its people, and its `seats`, including any that it cannot fill."""

    votes: int
    seats: int
    admitted: bool


class Result(TypedDict):
    """The count of one question. Votes are sums of weights, without their decimal point."""

    method: str
    ballots: int
    blank: int
    rounds: list[Round]
    winners: list[int]
    margin: int
    decimals: NotRequired[int]
    verdict: NotRequired[VerdictName]
    whole: NotRequired[int]
    conditions: NotRequired[list[ConditionCount]]
    quorum: NotRequired[QuorumCount]
    abstentions: NotRequired[AbstentionCount]
    turnout: NotRequired[GroupTurnout]
    heads: NotRequired["Result"]
    withdrawn: NotRequired[WithdrawnVotes]
    write_ins: NotRequired[WriteIns]
    pairwise: NotRequired[list[list[int]]]
    paths: NotRequired[list[list[list[int]]]]
    dropped: NotRequired[dict[str, DropReason]]
    grades: NotRequired[list[list[int]]]
    majority: NotRequired[list[MajorityGrade]]
    lists: NotRequired[list[ListCount]]


class BallotTotals(TypedDict):
    """The online ballots."""

    published: int
    valid: int
    invalid: int


class PaperQuestion(TypedDict):
    """The paper ballots or hands of one question, and whether they could change its outcome."""

    ballots: int
    votes: int
    spoilt: int
    could_change: bool


class PaperTotals(TypedDict):
    ballots: int
    votes: int
    questions: list[PaperQuestion]


class CountDocument(TypedDict):
    """The signed count of an election. `weights` and `registrars` count valid online ballots by weight and by class."""

    version: int
    election: str
    ballots: BallotTotals
    weights: dict[str, int]
    lot: str
    questions: list[Result]
    registrars: NotRequired[list[int]]
    paper: NotRequired[PaperTotals]
