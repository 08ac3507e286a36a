"""From the count to the decision: who holds each office, and which motions stand.

    ballots -> count -> finishing order -> decision <- rulings and further rounds

A decision is derived, and is no part of the signed count. It names candidates by name, because a further round numbers
them differently. docs/protocol/seating.md specifies it, and `web/lib/seating/decision.mjs` is the
port.

>>> from ..counting import Question, count_election
>>> limit = {"name": "Acme", "candidates": ["Ada", "Bo"], "at_most": 1}
>>> question = Question("Who?", "approval", ["Ada", "Bo", "Cy"], 3, {"seats": 2, "limits": [limit]})
>>> [result] = count_election([question], [[[0, 1, 2]], [[0, 1]], [[0]]])
>>> [decision] = decide_election([Contest(question, result, (0, 1, 2))])
>>> [seat.name for seat in decision.seats], decision.passed_over
(['Ada', 'Cy'], [PassedOver(name='Bo', reason='limit', detail='Acme')])
"""

from collections.abc import Iterable, Sequence
from functools import cache, partial

from msgspec.structs import replace

from ..counting.traits import traits_of
from ..definitions.one_office import OneOffice, person_of
from .contest import Contest
from .decision_types import Decision as Decision
from .decision_types import LaterRound as LaterRound
from .decision_types import NewContest, PassedOver, Withdrawal
from .decision_types import RoundLink as RoundLink
from .decision_types import Ruling as Ruling
from .decision_types import RulingKind as RulingKind
from .decision_types import Step as Step
from .editions import CURRENT, Edition
from .first_edition import decision as first_edition
from .list_office import ListOffice
from .office import ElectedOffice
from .other_offices import NO_OTHER_OFFICES, Prospect, Scenarios
from .resolution import Resolution

Matter = ElectedOffice | ListOffice | Resolution


def decide_election(
    contests: Sequence[Contest],
    steps: Iterable[Step] = (),
    one_office: OneOffice = False,
    *,
    edition: Edition = CURRENT,
) -> list[Decision]:
    """One for each question. `steps` are those in force, in the order of the log. Raises BallotsNeeded."""
    if edition == 1 and not any(traits_of(contest.question.method).has_lists for contest in contests):
        return first_edition.decide_election(contests, steps, one_office)
    proceedings = Proceedings(contests, one_office)
    for step in steps:
        proceedings.apply(step)
    return proceedings.decisions()


class Proceedings:
    """An election after its count, step by step. Everything here raises BallotsNeeded."""

    def __init__(self, contests: Sequence[Contest], one_office: OneOffice = False) -> None:
        self._matters = list(map(_matter, contests))
        self._person = cache(partial(person_of, one_office))
        self._ruled: set[int] = set()
        self._fill()

    def decisions(self) -> list[Decision]:
        return [replace(matter.decision(), by_ruling=at in self._ruled) for at, matter in enumerate(self._matters)]

    def apply(self, step: Step) -> None:
        before = [matter.standing for matter in self._matters]
        match step:
            case NewContest():
                self._matters.append(_matter(step.contest))
            case LaterRound():
                self._matters[step.question].add_round(step.contest)
            case Withdrawal():
                self._matters[step.question].depart(PassedOver(step.name, "withdrawn"))
            case Ruling():
                _rule(self._matters[step.question], step)
        self._fill()
        if isinstance(step, Ruling):
            self._ruled |= {at for at, matter in enumerate(self._matters) if matter.standing != before[at]}

    def _fill(self) -> None:
        """Again whenever somebody was seated, since she is then no longer available for an earlier office."""
        before = None
        while before != (holders := [matter.holders for matter in self._matters]):
            self._fill_in_order(again=before is not None)
            before = holders

    def _fill_in_order(self, *, again: bool) -> None:
        scenarios = Scenarios(self._person)
        for matter in self._matters:
            if matter.is_about_things:
                matter.fill(NO_OTHER_OFFICES, again=again)
        offices = [matter for matter in self._matters if not matter.is_about_things]
        for at, matter in enumerate(offices):
            later = offices[at + 1 :]
            held = {person: other.title for other in later for person in scenarios.people(other.holders)}
            matter.fill(scenarios.seen_by(matter.names, held), again=again)
            if standing := {person for other in later for person in scenarios.people(other.names)}:
                scenarios.add(
                    matter.title, matter.names, Prospect(matter.holders, matter.eligible), matter.prospects, standing
                )


def _matter(contest: Contest) -> Matter:
    traits = traits_of(contest.question.method)
    if traits.is_motion:
        return Resolution(contest)
    return ListOffice(contest) if traits.has_lists else ElectedOffice(contest)


def _rule(matter: Matter, ruling: Ruling) -> None:
    if ruling.kind == "tie":
        matter.decide_tie(ruling)
    elif ruling.kind == "accepted":
        matter.accepted |= set(ruling.candidates).intersection(matter.holders)
    elif ruling.kind == "conceded":
        matter.concede(ruling.candidates[0])
    else:
        matter.depart(PassedOver(ruling.candidates[0], ruling.kind), new_vote=ruling.new_vote)
