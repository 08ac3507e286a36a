"""From the rows of elections to the input of their decision, and whether a further round may follow it."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from itertools import permutations

import msgspec

from . import tables as t
from .contests.names import same_key
from .counting.seat_rules import candidates_of, limits_of
from .definitions.one_office import OneOffice, person_of
from .definitions.question import Question
from .election.book import Denied, definition_of, election_of
from .further_rounds.next_round import seats_at_stake
from .further_rounds.rounds import CountedRound, FixedRules
from .further_rounds.standing import ContestStanding
from .life_cycle import CANCELLED, FINISHED
from .rulings import fixed_rules_in, in_force, ruling_of, yes_no_nominees
from .seating.decision_types import RoundLink, Withdrawal
from .state import View

Spelling = Callable[[bytes], str]
"""How the ids of elections are written in a decision."""


@dataclass(frozen=True)
class OpenedRound:
    """An election that was opened, with its row of `rounds`."""

    row: t.Election
    link: t.Round

    @classmethod
    def of(cls, view: View, election: bytes) -> "OpenedRound":
        return cls(election_of(view, election), view.get(t.Round, election) or t.Round(election))

    @property
    def has_other_rounds(self) -> bool:
        return bool(self.link.first_round or self.link.next_round)

    @property
    def fixed(self) -> FixedRules | None:
        return fixed_rules_in(self.link)

    @property
    def is_dropped(self) -> bool:
        return self.row.status is CANCELLED or bool(self.row.annulled_at)

    @property
    def is_running(self) -> bool:
        return self.row.status not in FINISHED and not self.is_dropped

    def counted(self, rulings: Sequence[t.Ruling], spelled: Spelling, tally: bytes) -> CountedRound:
        """Without what takes the roll, the ballots or other rounds."""
        return CountedRound(
            election=spelled(self.row.election),
            definition=definition_of(self.row.definition),
            tally=msgspec.json.decode(tally),
            counted_at=self.row.tally_at,
            rulings=in_force(rulings),
            fixed=self.fixed,
            nominees=yes_no_nominees(self.row.draft, self.fixed),
            follows=spelled(self.link.first_round),
            opened_at=self.row.opened_at,
            is_annulled=bool(self.row.annulled_at),
            taken_back=[(row.made_at, row.at, ruling_of(row)) for row in rulings if row.taken_back_us],
        )

    def with_withdrawals(self, earlier: CountedRound, rows: Iterable[t.Withdrawal]) -> CountedRound:
        """The round before this one, which was dropped. Its withdrawals last, unless they were annulled too."""
        if (fixed := self.fixed) is None or (self.row.annulled_at and self.link.withdrawals_annulled):
            return earlier
        questions, lasting = definition_of(self.row.definition).questions, list(earlier.withdrawals)
        for row in rows:
            name = fixed.former_name(row.question, questions[row.question].candidates[row.option])
            lasting += [(row.at, Withdrawal(fixed.continues[row.question], name))] if row.in_force else []
        return replace(earlier, withdrawals=lasting)


def being_voted_on(rounds: Iterable[OpenedRound], spelled: Spelling) -> set[RoundLink]:
    """The questions that running rounds say they continue."""
    running = [(spelled(own.link.first_round), own.fixed) for own in rounds if own.is_running]
    return {RoundLink(named, number) for named, fixed in running if fixed for number in fixed.continues}


def require_due(standing: ContestStanding, voted_on: set[RoundLink]) -> None:
    """Raises Denied unless this question can get a further round now."""
    if not voted_on.isdisjoint(standing.decision.rounds):
        raise Denied("SecondRoundExists", "a further round on this question is under way: finish or cancel it first")
    if standing.can_continue:
        return
    if standing.decision.verdict == "waiting":
        raise Denied("NoSecondRound", "an earlier office has to be settled first", cause="round_awaits_office")
    if any(tie.about == "runoff" for tie in standing.decision.ties):
        raise Denied("NoSecondRound", "decide the tie for the last place in the runoff first", cause="round_awaits_tie")
    raise Denied("NoSecondRound", "it is decided, and its rules announce no further round", cause="round_not_due")


def require_recognisable(one_office: OneOffice, offices: Sequence[tuple[ContestStanding, Sequence[str]]]) -> None:
    """Raises Denied if somebody new stands twice in a further round, and the count would take her for two people."""
    for (standing, names), (_, others) in permutations(offices if one_office else (), 2):
        able = {*standing.decision.eligible, *standing.decision.runoff}
        newcomers = {same_key(name): name for name in names if name not in able}
        for other in others:
            if (name := newcomers.get(same_key(other))) and not _is_one_person(one_office, name, other):
                detail = (
                    f"the count could not keep {name!r} and {other!r} to one office: use one spelling, or fill the "
                    "offices in separate rounds"
                )
                raise Denied("BadDefinition", detail, cause="two_spellings", values={"name": name, "other": other})


def _is_one_person(one_office: OneOffice, name: str, other: str) -> bool:
    person = person_of(one_office, name)
    return person is not None and person == person_of(one_office, other)


def require_electable(standing: ContestStanding, question: Question, former_name: Callable[[str], str] = str) -> None:
    """Raises Denied if somebody on the ballot of a further round could not win it."""
    holders, open_seats = {seat.name for seat in standing.decision.seats}, seats_at_stake(standing.decision)
    stated = {limit.name: limit.candidates for limit in limits_of(question)}
    held = {limit.name: len(holders.intersection(limit.candidates)) for limit in standing.limits}
    full = {own.name for own in standing.limits if own.at_most is not msgspec.UNSET and held[own.name] >= own.at_most}
    missing = {own.name: (own.at_least or 0) - held[own.name] for own in standing.limits if not own.unfilled}
    reserved = {name: seats for name, seats in missing.items() if seats > 0}
    lists = {
        name: {
            own.name
            for own in standing.limits
            if former_name(name) in own.candidates or name in stated.get(own.name, ())
        }
        for name in candidates_of(question).values()
        if name != question.rules.get("default_option")
    }
    together = max if any(len(own & reserved.keys()) > 1 for own in lists.values()) else sum
    barred = set(map(same_key, standing.barred))
    able = {*standing.decision.eligible, *standing.decision.runoff}
    for name, own in lists.items():
        is_barred = former_name(name) not in able and same_key(former_name(name)) in barred
        if is_barred or (open_seats and own & full):
            detail = f"{name} could not take the seat, having withdrawn, left or been elected, or because of a limit"
            raise Denied("BadDefinition", detail, cause="candidate_barred", values={"name": name})
        if reserved and own.isdisjoint(reserved) and together(reserved.values()) >= open_seats > 0:
            detail = f"the open seats are reserved for {', '.join(reserved)}: say which limits {name} belongs to"
            raise Denied("BadDefinition", detail, cause="seats_reserved", values={"name": name, "lists": [*reserved]})
