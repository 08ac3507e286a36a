"""A motion through all its rounds and rulings. One that is a Yes/No vote on a nominee also gives her a seat."""

from msgspec.structs import replace

from ..counting.motion import NO, YES
from .contest import Contest
from .decision_types import Decision, OpenTie, PassedOver, Ruling, Seat, Unfilled
from .other_offices import OtherOffices, Prospect, Prospects


class Resolution:
    """It has the methods of an `ElectedOffice`."""

    _others: OtherOffices
    is_about_things = False

    def __init__(self, contest: Contest) -> None:
        self.title, self.names = contest.question.text, [contest.nominee] if contest.nominee else []
        self.holders, self.accepted = list[str](), set[str]()
        self._first = self._latest = contest
        self._rounds, self._verdict = 1, contest.binding_result["verdict"]
        self._departure: PassedOver | None = None

    @property
    def standing(self) -> object:
        return self._verdict, self.holders

    @property
    def eligible(self) -> list[str]:
        is_out = self._departure or self._verdict == "not_carried"
        return [] if is_out else [name for name in self.names if name not in self._others.held]

    @property
    def prospects(self) -> Prospects:
        def prospect(earlier: frozenset[str]) -> Prospect:
            names = [name for name in self.eligible if name not in earlier]
            return Prospect(names) if self._verdict == "carried" else Prospect([], names, 1)

        return {own: [prospect(own)] for own in self._others.scenarios}

    def fill(self, others: OtherOffices, *, again: bool) -> None:
        self._others = others
        if self._verdict == "carried" and not others.pending:
            self.holders = self.eligible

    def depart(self, leaver: PassedOver, *, new_vote: bool = False) -> None:
        if leaver.name in self.names:
            self._departure, self.holders = leaver, []

    def concede(self, name: str) -> None:
        """A motion has no tie about terms."""

    def add_round(self, contest: Contest) -> None:
        self._rounds += 1
        if self._verdict != "carried":
            self._latest, self._verdict = contest, contest.binding_result["verdict"]

    @property
    def _tie(self) -> OpenTie | None:
        answers = self._latest.question.options[: NO + 1]
        return OpenTie(answers, 1, decidable=True, round=self._rounds) if self._verdict == "tied" else None

    def decide_tie(self, ruling: Ruling) -> None:
        if (tie := self._tie) and ruling.decides(tie):
            self._verdict = "carried" if tie.candidates[YES] in ruling.chosen else "not_carried"

    def decision(self) -> Decision:
        decision = Decision(
            verdict=self._verdict,
            seats=[Seat(name, round=self._rounds, accepted=name in self.accepted) for name in self.holders],
            passed_over=[self._departure] if self._departure else [],
            order=[self.names] if self.names else [],
            tie=self._tie,
            differs=self._verdict != self._first.result["verdict"],
            ties=[self._tie] if self._tie else [],
        )
        if self._verdict != "carried" or self.holders == self.names:
            return decision
        [name], vacant = self.names, replace(decision, verdict="nobody", open_seats=1, differs=True)
        if self._departure:
            return replace(vacant, unfilled=[Unfilled(1, "no_candidate", "new_election")])
        if office := self._others.held.get(name):
            why = Unfilled(1, "other_office", "new_election", office)
            return replace(vacant, passed_over=[PassedOver(name, "other_office", office)], unfilled=[why])
        why = Unfilled(1, "waiting", "earlier_office", self._others.pending[name])
        return replace(vacant, verdict="waiting", unfilled=[why])
