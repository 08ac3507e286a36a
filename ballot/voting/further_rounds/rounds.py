"""An election and its further rounds end in one decision for each contest. Nodes and auditors both chain them here.

`web/lib/further-rounds/rounds.mjs` is the port.
"""

import dataclasses
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import NamedTuple

import msgspec
from msgspec.structs import replace

from ..counting import lot
from ..counting.result_types import CountDocument
from ..counting.seat_rules import candidates_of, is_about_things
from ..counting.traits import traits_of
from ..definitions.definition import Definition
from ..definitions.one_office import OneOffice, person_of
from ..definitions.question import Question
from ..seating.contest import Ballots, Contest
from ..seating.decision import decide_election
from ..seating.decision_types import DEPARTURES, Decision, LaterRound, NewContest, RoundLink, Ruling, Step, Withdrawal
from ..seating.editions import CURRENT, Edition, editions_can_differ
from .respelling import joined_people, respelled_contest, respelled_step

END_OF_LOG = 2**63


class FixedRules(msgspec.Struct, frozen=True):
    """What an opening recorded beside its definition: see `election.rounds.RulesFixed`."""

    continues: list[int] = []
    respelled: list[tuple[int, tuple[str, str]]] = []
    nominees: list[str] = []
    across_meeting: bool = False

    def former_name(self, question: int, name: str) -> str:
        return next((old for number, (old, new) in self.respelled if (number, new) == (question, name)), name)

    def respellings(self, question: int, known: Sequence[str], standing: Sequence[str]) -> dict[str, str]:
        """Those that take effect, by the old names. The contest had the `known` candidates before this ballot."""
        pairs = ((self.former_name(question, name), name) for name in standing if name not in known)
        return {old: new for old, new in pairs if old in known and old not in standing}


@dataclass(frozen=True)
class CountedRound:
    """`counted_at`, `opened_at` and the numbers in the tuples are indexes in the log. `ballots`: for each question.

    `follows` is the definition's `first_round`, spelled like `election`. `rulings` are in force, and each of those
    `taken_back` was between its two indexes. `withdrawals` come from further rounds that were cancelled or annulled.
    """

    election: str
    definition: Definition
    tally: CountDocument
    counted_at: int
    rulings: Sequence[tuple[int, Ruling]] = ()
    lacks_quorum: bool = False
    ballots: Sequence[Ballots] | None = None
    fixed: FixedRules | None = None
    follows: str = ""
    opened_at: int = 0
    is_annulled: bool = False
    taken_back: Sequence[tuple[int, int, Ruling]] = ()
    withdrawals: Sequence[tuple[int, Withdrawal]] = ()
    nominees: Mapping[int, str] = dataclasses.field(default_factory=dict)

    def contest(self, number: int) -> Contest:
        question = self.definition.questions[number]
        drawn = lot.draw(bytes.fromhex(self.tally["lot"]), number, len(question.candidates))
        ballots = None if self.ballots is None else self.ballots[number]
        nominee = self.nominees.get(number, "") if traits_of(question.method).is_motion else ""
        return Contest(question, self.tally["questions"][number], drawn, ballots, self.lacks_quorum, nominee=nominee)


def continues(later: Definition, earlier: Definition) -> bool:
    """Whether a round may change the decision of the one that it names. With codes, it needs the same key."""
    return not earlier.way or (bool(later.way) and later.organiser_key == earlier.organiser_key)


def chained(rounds: Iterable[CountedRound]) -> list[list[CountedRound]]:
    """Groups the elections that are decided together: the rounds of one, or a meeting's votes with one office each."""
    chains: dict[str, list[CountedRound]] = {}
    valid: dict[str, tuple[Definition, str]] = {}
    for counted in sorted(rounds, key=lambda counted: counted.counted_at):
        definition, chain = counted.definition, counted.election
        if not counted.is_annulled:
            if counted.follows in valid and continues(definition, valid[counted.follows][0]):
                chain = valid[counted.follows][1]
            elif counted.fixed and counted.fixed.across_meeting and definition.meeting:
                chain = definition.meeting.id
            valid[counted.election] = definition, chain
        chains.setdefault(chain, []).append(counted)
    return list(chains.values())


def decide_rounds(rounds: Sequence[CountedRound]) -> dict[str, list[Decision]]:
    """For each round, the decisions of its questions. Raises BallotsNeeded."""
    chain = Chain(rounds)
    decisions = chain.decide()
    return {election: [decisions[place] for place in places] for election, places in chain.places.items()}


class _Logged(NamedTuple):
    """A step that was in force between two entries of the log."""

    since: int
    until: int
    step: Step


class Chain:
    """The input of one decision. It numbers the contests of all its elections. Raises BallotsNeeded.

    `places` has these numbers for the questions of each election, and `links` the rounds of each contest.
    """

    def __init__(self, rounds: Sequence[CountedRound]) -> None:
        in_order = sorted(rounds, key=lambda counted: counted.counted_at)
        self.rounds = {counted.election: counted for counted in in_order}
        deciding = next((own for own in in_order if own.fixed or editions_can_differ(own.definition)), None)
        self.edition: Edition = 1 if deciding and not deciding.fixed else CURRENT
        self.contests: list[Contest] = []  # A meeting's later votes bring theirs as steps.
        self.places: dict[str, list[int]] = {}
        self.links: list[list[RoundLink]] = []
        self.respelled: dict[RoundLink, dict[str, str]] = {}
        self._steps: list[_Logged] = []
        self.one_office = _one_office(in_order)
        for counted in in_order:
            self._add(counted)

    def steps(self, before: int = END_OF_LOG) -> list[Step]:
        """Those that were in force just before this entry."""
        in_order = sorted(self._steps, key=lambda logged: logged.since)
        return [step for since, until, step in in_order if since < before <= until]

    def decide(self, before: int = END_OF_LOG, edition: Edition | None = None) -> list[Decision]:
        """One for each contest, as it stood just before this entry. Raises BallotsNeeded."""
        decisions = decide_election(self.contests, self.steps(before), self.one_office, edition=edition or self.edition)
        return [replace(decision, rounds=links) for decision, links in zip(decisions, self.links, strict=False)]

    def before_departures(self, place: int) -> Decision | None:
        """A contest's decision before anybody declined, resigned or was found ineligible. None if nobody did.

        A departure that was taken back has no part in it.
        """

        def is_departure(step: Step) -> bool:
            return isinstance(step, Ruling) and step.kind in DEPARTURES and step.question == place

        standing = [since for since, until, step in self._steps if until == END_OF_LOG and is_departure(step)]
        if not standing:
            return None
        steps = [step for step in self.steps(min(standing)) if not is_departure(step)]
        decision = decide_election(self.contests, steps, self.one_office, edition=self.edition)[place]
        return replace(decision, rounds=self.links[place])

    def displaced(self, place: int, decision: Decision) -> list[str]:
        """Who won a vote on a vacancy, and is only a reserve in this decision because the vacancy was taken back."""
        winners = []
        for since, until, step in self._steps:
            is_departure = isinstance(step, Ruling) and step.kind in DEPARTURES and step.question == place
            if is_departure and until != END_OF_LOG:
                rounds_before = len(self.counts(place, since))
                if len(self.counts(place, until)) > rounds_before:
                    winners += [seat.name for seat in self.decide(until)[place].seats if seat.round > rounds_before]
        return [name for name in decision.reserves if name in winners]

    def counts(self, place: int, before: int = END_OF_LOG) -> list[Contest]:
        """The rounds of one contest that were counted before this entry."""
        steps = self.steps(before)
        first = [*self.contests, *(step.contest for step in steps if isinstance(step, NewContest))][place]
        return [first, *(step.contest for step in steps if isinstance(step, LaterRound) and step.question == place)]

    def is_about_things(self, place: int) -> bool:
        return is_about_things(self.counts(place)[0].question)

    def tie_ruled_at(self, index: int) -> Ruling | None:
        steps = (step for since, _, step in self._steps if since == index)
        return next((step for step in steps if isinstance(step, Ruling) and step.kind == "tie"), None)

    def related(self, before: int = END_OF_LOG) -> list[list[RoundLink]]:
        """For each contest, its rounds and those of all that "one office each" connects it with, directly or not."""
        later = sum(isinstance(step, NewContest) for step in self.steps(before))
        groups = [{place} for place in range(len(self.contests) + later)]
        seen: dict[str, int] = {}
        for place in range(len(groups)) if self.one_office else ():
            for name in [] if self.is_about_things(place) else names_in(self.counts(place, before)):
                if (person := person_of(self.one_office, name)) is not None:
                    joined = groups[place] | groups[seen.setdefault(person, place)]
                    groups = [joined if other in joined else group for other, group in enumerate(groups)]
        return [[link for place in sorted(group) for link in self.links[place]] for group in groups]

    def _add(self, counted: CountedRound) -> None:
        places = []
        for number, place in enumerate(self._continued(counted)):
            link, contest = RoundLink(counted.election, number), counted.contest(number)
            if place is not None:
                self._respell(place, link, contest)
                self._steps.append(_Logged(counted.counted_at, END_OF_LOG, LaterRound(place, contest)))
                self.links[place].append(link)
            elif counted.fixed and self.places:
                self._steps.append(_Logged(counted.counted_at, END_OF_LOG, NewContest(contest)))
                self.links.append([link])
            else:
                self.contests.append(contest)
                self.links.append([link])
            places.append(len(self.links) - 1 if place is None else place)
        self.places[counted.election] = places
        in_force: list[tuple[int, Ruling | Withdrawal]] = [*counted.rulings, *counted.withdrawals]
        for since, until, step in [*((since, END_OF_LOG, step) for since, step in in_force), *counted.taken_back]:
            if step.question < len(places):  # The others are about unopposed positions.
                self._steps.append(_Logged(since, until, dataclasses.replace(step, question=places[step.question])))

    def _continued(self, counted: CountedRound) -> Sequence[int | None]:
        """For each of its questions, the contest that it continues."""
        questions = counted.definition.questions
        if counted.fixed and counted.follows in self.places:
            return [self.places[counted.follows][number] for number in counted.fixed.continues]
        if counted.fixed:
            return [None] * len(questions)
        earlier = [contest.question for contest in self.contests]
        has_twins = len({question.text for question in earlier}) < len(earlier)
        return matched_by_text(questions, earlier, self.decide(counted.counted_at) if has_twins else ())

    def _respell(self, place: int, link: RoundLink, contest: Contest) -> None:
        """The newest spelling of a name replaces the older one in all that came before."""
        fixed = self.rounds[link.election].fixed
        if not (fixed and fixed.respelled):
            return
        names = fixed.respellings(link.question, names_in(self.counts(place)), names_in([contest]))
        self.respelled[link] = names
        first = self.counts(place)[0]
        self.contests = [respelled_contest(own, names) if own is first else own for own in self.contests]
        for at, (since, until, step) in enumerate(self._steps):
            if step.contest is first if isinstance(step, NewContest) else step.question == place:
                self._steps[at] = _Logged(since, until, respelled_step(step, names))
        same = [[old, new] for old, new in names.items() if person_of(self.one_office, old) is not None]
        self.one_office = joined_people(self.one_office, same, _all_names(self.rounds.values()))


def names_in(contests: Iterable[Contest]) -> list[str]:
    """Everybody who stood, once."""
    names = (name for contest in contests for name in (*candidates_of(contest.question).values(), contest.nominee))
    return list(dict.fromkeys(filter(None, names)))


def _all_names(rounds: Iterable[CountedRound]) -> list[str]:
    return names_in(own.contest(number) for own in rounds for number in range(len(own.definition.questions)))


def _one_office(rounds: Sequence[CountedRound]) -> OneOffice:
    """Across a meeting, equal names are one person, and so are the names that any of its votes lists together."""
    if not (rounds[0].fixed and rounds[0].fixed.across_meeting):
        return rounds[0].definition.one_office or False
    lists = [own.definition.one_office for own in rounds if isinstance(own.definition.one_office, list)]
    return joined_people(True, [names for people in lists for names in people], _all_names(rounds))


# -- rounds that do not say what they continue, as all did up to version 0.4


def matched_by_text(
    questions: Sequence[Question], earlier: Sequence[Question], decisions: Sequence[Decision]
) -> list[int | None]:
    """The `decisions` of the earlier questions matter only where two have the same text: an open one comes first."""
    unsettled = [at for at, own in enumerate(decisions) if own.open_seats or own.verdict in ("tied", "undecided")]
    in_order = sorted(range(len(earlier)), key=lambda at: at not in unsettled)
    places: list[int | None] = []
    for question in questions:
        places.append(_match(question, {at: earlier[at] for at in in_order if at not in places}))
    return places


def _match(question: Question, earlier: Mapping[int, Question]) -> int | None:
    """The earlier question with the same text, or else the only one that shares a candidate with it."""
    alike = {
        at: other
        for at, other in earlier.items()
        if (traits_of(other.method).is_motion) == (traits_of(question.method).is_motion)
    }
    names = set(candidates_of(question).values())
    same_text = [at for at, other in alike.items() if other.text == question.text]
    sharing = [at for at, other in alike.items() if not names.isdisjoint(candidates_of(other).values())]
    both = [at for at in same_text if at in sharing]
    return next(iter(both or same_text or (sharing if len(sharing) == 1 else [])), None)
