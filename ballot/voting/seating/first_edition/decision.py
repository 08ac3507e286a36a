"""Applies rulings and further rounds to all questions of an election, by the first edition's rules."""

from collections.abc import Iterable, Sequence

from msgspec.structs import replace

from ...counting.motion import NO, YES
from ...counting.traits import traits_of
from ...counting.verdict import favoured
from ...definitions.one_office import OneOffice, person_of
from ..contest import Contest
from ..decision_types import Decision, LaterRound, OpenTie, PassedOver, Ruling, Step
from .seating import OtherOffice, Seating


def decide_election(
    contests: Sequence[Contest], steps: Iterable[Step] = (), one_office: OneOffice = False
) -> list[Decision]:
    """One for each question. `steps` are those in force, in the order of the log. Raises BallotsNeeded."""
    election = _Election(contests, one_office)
    for step in steps:
        if isinstance(step, Ruling | LaterRound):
            election.apply(step)
    decisions = map(election.decision, range(len(contests)))
    return [replace(decision, ties=[decision.tie] if decision.tie else []) for decision in decisions]


class _Motion:
    """A motion stands as its latest count says, or as its tie was decided."""

    def __init__(self, contest: Contest) -> None:
        self._number, self._answers = 1, contest.question.options[: NO + 1]
        self.verdict = contest.binding_result["verdict"]

    def add_round(self, contest: Contest) -> None:
        self._number += 1
        if self.verdict not in ("carried", "not_carried"):
            self._answers, self.verdict = contest.question.options[: NO + 1], contest.binding_result["verdict"]

    @property
    def tie(self) -> OpenTie | None:
        return OpenTie(self._answers, 1, decidable=True, round=self._number) if self.verdict == "tied" else None

    def decide_tie(self, tied: Sequence[str], chosen: Sequence[str]) -> None:
        if self.tie and set(tied) == set(self._answers) and set() < set(chosen) < set(tied):
            self.verdict = "carried" if chosen[0] == self._answers[YES] else "not_carried"


class _Election:
    def __init__(self, contests: Sequence[Contest], one_office: OneOffice) -> None:
        self._contests, self._one_office = contests, one_office
        numbered = list(enumerate(contests))
        self._motions = {
            at: _Motion(contest) for at, contest in numbered if traits_of(contest.question.method).is_motion
        }
        self._offices = {at: Seating(contest) for at, contest in numbered if at not in self._motions}
        self._has_taken_office = False
        self._ruled: set[int] = set()
        self._settle()

    def apply(self, step: Ruling | LaterRound) -> None:
        before = self._standing()
        if motion := self._motions.get(step.question):
            if isinstance(step, LaterRound):
                motion.add_round(step.contest)
            elif step.kind == "tie":
                motion.decide_tie(step.candidates, step.chosen)
        else:
            self._change(self._offices[step.question], step)
            self._settle()
        if isinstance(step, Ruling):
            self._ruled |= {number for number, now in self._standing().items() if now != before[number]}

    def _change(self, office: Seating, step: Ruling | LaterRound) -> None:
        if isinstance(step, LaterRound):
            office.add_round(step.contest)
        elif step.kind == "tie":
            office.decide_tie(step.candidates, step.chosen)
        elif step.kind == "accepted":
            office.accept(step.candidates[0])
        elif step.kind != "conceded":
            self._has_taken_office |= step.kind == "resigned"
            office.depart(step.candidates[0], step.kind, new_vote=step.new_vote)

    def _standing(self) -> dict[int, object]:
        verdicts: dict[int, object] = {number: motion.verdict for number, motion in self._motions.items()}
        return verdicts | {number: office.holders for number, office in self._offices.items()}

    def _settle(self) -> None:
        """In ballot order. Somebody who has just won an earlier office gives up the later one."""
        for number, office in self._offices.items():
            other_office = self._other_office(number)
            for name in office.holders:
                if other := self._other_office(number, only_earlier=True)(name):
                    office.vacate(PassedOver(name, "other_office", other))
            office.fill(other_office)

    def _other_office(self, number: int, *, only_earlier: bool = False) -> OtherOffice:
        """A later office counts once its holder has accepted it, or once anybody has resigned."""

        def held_by(name: str) -> str | None:
            if (person := person_of(self._one_office, name)) is None:
                return None
            for other, office in self._offices.items():
                for seat in office.seats if other != number else ():
                    is_kept = not only_earlier and (seat.accepted or self._has_taken_office)
                    if person_of(self._one_office, seat.name) == person and (other < number or is_kept):
                        return office.question.text
            return None

        return held_by

    def decision(self, number: int) -> Decision:
        contest, by_ruling = self._contests[number], number in self._ruled
        result = contest.result
        if motion := self._motions.get(number):
            differs = motion.verdict != result["verdict"]
            return Decision(verdict=motion.verdict, tie=motion.tie, by_ruling=by_ruling, differs=differs)
        office, names = self._offices[number], contest.question.candidates
        drawn = [entry for entry in result["rounds"] if "tie" in entry and entry["tie"]["broken_by"] == "lot"]
        lucky = {names[option] for entry in drawn for option in favoured(entry, result["winners"])}
        differs = set(office.holders) != {names[winner] for winner in result["winners"]}
        return Decision(
            verdict=office.verdict,
            seats=office.seats,
            open_seats=contest.question.seats - len(office.holders),
            passed_over=list(office.passed_over.values()),
            recounts=office.recounts,
            reserves=office.reserves(self._other_office(number)),
            order=office.order,
            tie=office.tie,
            by_lot=office.by_lot or (bool(lucky) and not differs),
            by_ruling=by_ruling,
            differs=differs,
        )
