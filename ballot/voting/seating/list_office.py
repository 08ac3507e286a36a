"""The seats of an election by lists, through all its rulings. Whoever leaves is followed from the same list."""

from dataclasses import dataclass, field

from ..counting.list_rules import lists_of
from ..counting.party_lists import list_numbers, ranking_in
from .contest import Contest
from .decision_types import Decision, DecisionVerdict, ListSeats, OpenTie, PassedOver, Ruling, Seat, Unfilled
from .other_offices import OtherOffices, Prospects


@dataclass(eq=False)
class _List:
    """A list with its `seats`. Of its `members`, the `people` still stand, in the order in which they take them."""

    name: str
    members: frozenset[str]
    seats: int
    people: list[str]
    predecessors: dict[str, str] = field(default_factory=dict)

    @property
    def holders(self) -> list[str]:
        return self.people[: self.seats]

    @property
    def next_in_line(self) -> list[str]:
        return self.people[self.seats :]


class ListOffice:
    """It has the methods of an `ElectedOffice`. Lists have no further round, and know nothing of other offices."""

    is_about_things = False

    def __init__(self, contest: Contest) -> None:
        question = contest.question
        self.title = question.text
        self.names = question.options
        self.accepted: set[str] = set()
        self.eligible: list[str] = []
        self.prospects: Prospects = {}
        self._contest = contest
        self._has_quorum = contest.binding_result.get("verdict") != "no_quorum"
        self._passed_over: list[PassedOver] = []
        self._lists = [
            _List(
                name=entry.name,
                members=frozenset(entry.candidates),
                seats=count["seats"] if self._has_quorum else 0,
                people=[question.options[person] for person in people],
            )
            for entry, count, people in zip(
                lists_of(question), contest.result["lists"], ranking_in(question, contest.result), strict=True
            )
        ]
        self._order = [[name] for entry in self._lists for name in entry.people]
        tie = contest.result["rounds"][0].get("tie") if self._has_quorum else None
        self._by_lot = bool(tie and tie["broken_by"] == "lot")
        tied_numbers = tie["options"] if tie and tie["broken_by"] == "open" else []
        self._tied = [self._lists[list_numbers(question).index(number)] for number in tied_numbers]

    @property
    def holders(self) -> list[str]:
        return [name for entry in self._lists for name in entry.holders]

    @property
    def standing(self) -> object:
        return self.holders

    @property
    def _unassigned(self) -> int:
        """The number of seats that belong to no list."""
        return self._contest.question.seats - sum(entry.seats for entry in self._lists)

    @property
    def _tie(self) -> OpenTie | None:
        candidates = [entry.next_in_line[0] for entry in self._tied]
        return OpenTie(candidates, self._unassigned, decidable=True) if candidates else None

    def fill(self, others: OtherOffices, *, again: bool) -> None:
        """Does nothing: the holders follow from each list's seats and people."""

    def add_round(self, contest: Contest) -> None:
        """Does nothing: no round continues an election by lists."""

    def concede(self, name: str) -> None:
        """Does nothing: lists have no terms."""

    def depart(self, leaver: PassedOver, *, new_vote: bool = False) -> None:
        if not (entry := next((entry for entry in self._lists if leaver.name in entry.people), None)):
            return
        if leaver.name in entry.holders and entry.next_in_line:
            entry.predecessors[entry.next_in_line[0]] = leaver.name
        entry.people.remove(leaver.name)
        self._passed_over.append(leaver)
        self._narrow_tie([entry for entry in self._tied if entry.next_in_line])

    def decide_tie(self, ruling: Ruling) -> None:
        """Puts the chosen people's lists ahead. It has no effect unless the ruling is between exactly the tied lists.

        Each person stands for their list, so the ruling still holds if an earlier departure is taken back.
        """
        ahead = [entry for entry in self._tied if not entry.members.isdisjoint(ruling.chosen)]
        behind = [entry for entry in self._tied if entry not in ahead]
        named = [entry for entry in self._lists if not entry.members.isdisjoint(ruling.candidates)]
        if named != self._tied or not (ahead and behind):
            return
        self._narrow_tie(ahead)
        if not self._tied and self._unassigned:
            self._narrow_tie(behind)

    def _narrow_tie(self, lists: list[_List]) -> None:
        """Leaves only these lists in the tie, or gives each a seat if there are enough."""
        if len(lists) > self._unassigned:
            self._tied = lists
            return
        self._tied = []
        for entry in lists:
            entry.seats += 1

    def _unfilled(self) -> list[Unfilled]:
        unfilled = [
            Unfilled(entry.seats - len(entry.holders), "list_exhausted", "new_election", entry.name)
            for entry in self._lists
            if entry.seats > len(entry.holders)
        ]
        return [self._why_unassigned(), *unfilled] if self._unassigned else unfilled

    def _why_unassigned(self) -> Unfilled:
        counts = self._contest.result["lists"]
        if not self._has_quorum:
            return Unfilled(self._unassigned, "no_quorum", "new_election")
        if self._tied:
            return Unfilled(self._unassigned, "tied", "ruling")
        if admitted := [entry.name for entry, count in zip(self._lists, counts, strict=True) if count["admitted"]]:
            return Unfilled(self._unassigned, "list_exhausted", "new_election", ", ".join(admitted))
        has_votes = any(count["votes"] for count in counts)
        return Unfilled(self._unassigned, "below_threshold" if has_votes else "no_votes", "new_election")

    def _verdict(self) -> DecisionVerdict:
        if not self._has_quorum:
            return "no_quorum"
        if self._tied:
            return "tied"
        return "elected" if self.holders else "nobody"

    def decision(self) -> Decision:
        question = self._contest.question
        tie = self._tie
        return Decision(
            verdict=self._verdict(),
            seats=[
                Seat(name, accepted=name in self.accepted, replaces=entry.predecessors.get(name))
                for entry in self._lists
                for name in entry.holders
            ],
            open_seats=question.seats - len(self.holders),
            passed_over=list(self._passed_over),
            order=self._order,
            tie=tie,
            by_lot=self._by_lot,
            differs=set(self.holders) != {question.options[winner] for winner in self._contest.result["winners"]},
            ties=[tie] if tie else [],
            unfilled=self._unfilled(),
            lists=[
                ListSeats(entry.name, entry.seats, entry.holders, entry.next_in_line if entry.seats else [])
                for entry in self._lists
            ],
        )
