"""What can happen after a count, and the decision that follows from it."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal, get_args

import msgspec

from ..counting.result_types import DropReason, Figure, Result, VerdictName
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

    def decides(self, tie: "OpenTie") -> bool:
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
    """`name` holds it, for this `term`, since the vote of this `round`. They moved up for `replaces`.

    With `seat_names`, `term` is the seat's name. There is none while it depends on an open tie or an earlier office.
    """

    name: str
    term: str | None = None
    round: int = 1
    accepted: bool = False
    replaces: str | None = None


class PassedOver(msgspec.Struct, frozen=True):
    """Somebody who has no seat despite their place in the order.

    `detail` names the limit that is full, the lists for which the seats are `reserved`, or the `other_office`.
    """

    name: str
    reason: Literal["limit", "reserved", "other_office", "withdrawn"] | Departure | DropReason
    detail: str = ""


class OpenTie(msgspec.Struct, frozen=True):
    """These `candidates` tied in this `round`, and `seats` stay open until that is settled. `decidable`: a ruling may
    settle it. It is `about` seats, terms or named seats, the last place in a runoff, or the order of the reserves.
    """

    candidates: list[str]
    seats: int
    decidable: bool
    round: int = 1
    about: TieSubject = "seats"

    def can_be_conceded_by(self, name: str) -> bool:
        return self.about == "terms" and name in self.candidates


class Unfilled(msgspec.Struct, frozen=True):
    """Why these `seats` are open, and what can fill them. `detail` names the limits, offices or lists in the way.

    `nominate` is a further round with new candidates. `earlier_office` means that it has to be settled first.
    A position that had no rivals has no further round, and needs a `new_election`.
    """

    seats: int
    reason: OpenReason
    next_step: NextStep
    detail: str = ""


class FurtherCount(msgspec.Struct, frozen=True):
    """The ballots of this `round` were counted again `without` some candidates, with this `result`. At its
    end, these `candidates` had these `votes`, whose point belongs `decimals` places further left.
    """

    without: list[str]
    candidates: list[str]
    votes: list[Figure]
    decimals: int = 0
    round: int = 1
    result: Result | None = None


class ListSeats(msgspec.Struct, frozen=True):
    """A list's `seats`, including vacant ones, with their `holders`. A list without seats has no `reserves`."""

    name: str
    seats: int
    holders: list[str]
    reserves: list[str]


class RoundLink(msgspec.Struct, frozen=True):
    """One round of a decision: the election's id, and the question's number there."""

    election: str
    question: int


class Decision(msgspec.Struct, frozen=True, kw_only=True):
    """What one question has come to, after its rules, rulings and further rounds.

    An election's `verdict` is `elected` or `nobody`, unless something keeps a seat open. `order` is the first round's
    finishing order, with tied candidates in one list. `reserves` are next in line, as far as they fit the limits.
    `by_lot`: the lot may have given a seat or a term. `by_ruling`: a ruling changed the decision. `differs`: it is not
    what the first count says. `tie` is the first of the open `ties`, unless that is only about reserves.

    `unfilled` explains the `open_seats`. Those `eligible` could still take one, and those in `runoff` stand in the next
    round. `released` names the limits whose reserved seats went to others. These four are empty for an election that
    keeps the seating rules of version 0.4.

    `seat_names` has the names of all seats, if they have any. `untried_ties`: the ties of a ranked count could fall in
    more ways than the rules try, so the lot may have mattered. Only an election by lists has `lists`. Its `seats`
    and `order` go list by list, and each list has its own reserves.
    """

    verdict: DecisionVerdict
    seats: list[Seat] = []
    open_seats: int = 0
    passed_over: list[PassedOver] = []
    recounts: list[FurtherCount] = []
    reserves: list[str] = []
    order: list[list[str]] = []
    tie: OpenTie | None = None
    by_lot: bool = False
    by_ruling: bool = False
    differs: bool = False
    rounds: list[RoundLink] = []
    ties: list[OpenTie] = []
    unfilled: list[Unfilled] = []
    eligible: list[str] = []
    runoff: list[str] = []
    released: list[str] = []
    seat_names: list[str] = []
    untried_ties: bool = False
    lists: list[ListSeats] | msgspec.UnsetType = msgspec.UNSET
