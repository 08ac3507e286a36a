"""What can happen after a count, and the decision that follows from it."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Annotated, Literal, get_args

import msgspec

from ..counting.result_types import DropReason, Figure, Result, VerdictName
from ..descriptions import doc
from .contest import Contest

Departure = Literal["declined", "ineligible", "resigned"]
DEPARTURES: tuple[Departure, ...] = get_args(Departure)
RulingKind = Literal["tie", "accepted", "conceded"] | Departure
SEAT_KEEPING: tuple[RulingKind, ...] = ("accepted", "conceded")
"""These rulings neither give nor take a seat, so they may be made while a further round is running."""
DecisionVerdict = VerdictName | Literal["new_vote", "waiting"]
TieSubject = Literal["seats", "terms", "runoff", "reserves"]
NextStep = Literal["ruling", "further_round", "nominate", "earlier_office", "new_election"]
OpenReason = Literal[
    "tied",
    "waiting",
    "new_vote",
    "no_majority",
    "no_quorum",
    "undecided",
    "none_of_these",
    "reserved",
    "limit",
    "other_office",
    "no_votes",
    "no_candidate",
    "list_exhausted",
    "below_threshold",
]


@dataclass(frozen=True)
class Ruling:
    """A tie between `candidates` is decided for those `chosen`, or the one candidate accepts, concedes or leaves.

    With `new_vote` the seat that falls vacant stays open for a further round.
    """

    question: int
    kind: RulingKind
    candidates: Sequence[str]
    chosen: Sequence[str] = ()
    new_vote: bool = False

    def decides(self, tie: OpenTie) -> bool:
        tied = set(tie.candidates)
        return tie.decidable and set(self.candidates) == tied and set() < set(self.chosen) < tied


@dataclass(frozen=True)
class LaterRound:
    """The count of a further round for this `question` of the first one."""

    question: int
    contest: Contest


@dataclass(frozen=True)
class Withdrawal:
    """A candidate withdrew from a further round that was never counted."""

    question: int
    name: str


@dataclass(frozen=True)
class NewContest:
    """A later vote of the same meeting was counted. Its question gets the next number."""

    contest: Contest


Step = Ruling | LaterRound | Withdrawal | NewContest


class Seat(msgspec.Struct, frozen=True):
    name: Annotated[str, doc("Who holds it.")]
    term: Annotated[
        str | None, doc("With `seat_names`, the seat's name. Null while it depends on a tie or an earlier office.")
    ] = None
    round: Annotated[int, doc("The round of voting that gave it.")] = 1
    accepted: Annotated[bool, doc("A ruling says that the holder has accepted.")] = False
    replaces: Annotated[str | None, doc("For whom the holder moved up.")] = None


class PassedOver(msgspec.Struct, frozen=True):
    """Somebody who has no seat despite their place in the order."""

    name: str
    reason: Literal["limit", "reserved", "other_office", "withdrawn"] | Departure | DropReason
    detail: Annotated[
        str, doc("The limit that is full, the lists for which seats are `reserved`, or the `other_office`.")
    ] = ""


class OpenTie(msgspec.Struct, frozen=True):
    candidates: Annotated[list[str], doc("The names of those who are tied.")]
    seats: Annotated[int, doc("How many stay open until it is settled.")]
    decidable: Annotated[bool, doc("A ruling may settle it.")]
    round: Annotated[int, doc("The round of voting, from 1.")] = 1
    about: Annotated[
        TieSubject, doc("Seats, terms or named seats, the last place in a runoff, or the order of the reserves.")
    ] = "seats"

    def can_be_conceded_by(self, name: str) -> bool:
        return self.about == "terms" and name in self.candidates


class Unfilled(msgspec.Struct, frozen=True):
    """Why some seats are open, and what can fill them."""

    seats: Annotated[int, doc("How many are open for this reason.")]
    reason: OpenReason
    next_step: Annotated[
        NextStep,
        doc(
            "`nominate` is a further round with new candidates. An `earlier_office` has to be settled first. A "
            "position that had no rivals has no further round, and needs a `new_election`."
        ),
    ]
    detail: Annotated[str, doc("The limits, offices or lists in the way.")] = ""


class FurtherCount(msgspec.Struct, frozen=True):
    """A recount of one round's ballots."""

    without: Annotated[list[str], doc("The candidates who were left out.")]
    candidates: Annotated[list[str], doc("The names of those in its final standing.")]
    votes: Annotated[list[Figure], doc("Those of the `candidates` at its end.")]
    decimals: Annotated[int, doc("The point in the `votes` belongs so many places further left.")] = 0
    round: Annotated[int, doc("The round of voting, from 1.")] = 1
    result: Result | None = None


class ListSeats(msgspec.Struct, frozen=True):
    name: str
    seats: Annotated[int, doc("How many the list has, including vacant ones.")]
    holders: Annotated[list[str], doc("The names of those who have them.")]
    reserves: Annotated[list[str], doc("Who is next in line. A list without seats has nobody.")]


class RoundLink(msgspec.Struct, frozen=True):
    """One round of a decision."""

    election: str
    question: Annotated[int, doc("Its number in that election, from 0.")]


class Decision(msgspec.Struct, frozen=True, kw_only=True):
    """What one question has come to, after its rules, rulings and further rounds.

    `unfilled`, `eligible`, `runoff` and `released` are empty for an election that keeps the seating rules of 0.4.
    """

    verdict: Annotated[DecisionVerdict, doc("An election's is `elected` or `nobody`, unless a seat is kept open.")]
    seats: list[Seat] = []
    open_seats: Annotated[int, doc("How many seats nobody holds.")] = 0
    passed_over: list[PassedOver] = []
    recounts: list[FurtherCount] = []
    reserves: Annotated[list[str], doc("Who is next in line, as far as they fit the limits.")] = []
    order: Annotated[list[list[str]], doc("The first round's finishing order, with tied candidates in one list.")] = []
    tie: Annotated[OpenTie | None, doc("The first of the open `ties`, unless that is only about reserves.")] = None
    by_lot: Annotated[bool, doc("The lot may have given a seat or a term.")] = False
    by_ruling: Annotated[bool, doc("A ruling changed the decision.")] = False
    differs: Annotated[bool, doc("It is not what the first count says.")] = False
    rounds: list[RoundLink] = []
    ties: list[OpenTie] = []
    unfilled: Annotated[list[Unfilled], doc("Why the `open_seats` are open.")] = []
    eligible: Annotated[list[str], doc("Who could still take an open seat.")] = []
    runoff: Annotated[list[str], doc("Who stands in the next round.")] = []
    released: Annotated[list[str], doc("The limits whose reserved seats went to others.")] = []
    seat_names: Annotated[list[str], doc("Those of all seats, if they have any.")] = []
    untried_ties: Annotated[
        bool, doc("A ranked count's ties could fall in more ways than are tried, so the lot may have mattered.")
    ] = False
    lists: Annotated[
        list[ListSeats] | msgspec.UnsetType,
        doc("Only in an election by lists. Its `seats` and `order` go list by list, and each has its reserves."),
    ] = msgspec.UNSET
