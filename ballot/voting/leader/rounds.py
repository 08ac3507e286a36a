"""From the rows of elections to the input of their decision, and whether a further round may follow it."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import permutations
from typing import Self

import msgspec

from .. import tables as t
from ..contests.names import has_part_of_name, is_named_in, may_be_respelled, same_key
from ..counting.seat_rules import candidates_of, is_about_things, limits_of
from ..definitions.definition import Definition
from ..definitions.one_office import OneOffice, person_of
from ..definitions.question import Question
from ..drafts.nominee_lines import has_nominee_line, shows_nominee
from ..election.book import Denied, definition_of, election_of
from ..further_rounds.next_round import seats_at_stake
from ..further_rounds.rounds import CountedRound, FixedRules
from ..further_rounds.standing import ContestStanding
from ..life_cycle import CANCELLED, FINISHED
from ..rulings import fixed_rules_in, in_force, ruling_of, yes_no_nominees
from ..seating.decision_types import RoundLink, Withdrawal
from ..state import View

Spelling = Callable[[bytes], str]
"""How the ids of elections are written in a decision."""


@dataclass(frozen=True)
class OpenedRound:
    """An election that was opened, with its row of `rounds`."""

    row: t.Election
    link: t.Round

    @classmethod
    def of(cls, view: View, election: bytes) -> OpenedRound:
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

    @property
    def keeps_withdrawals(self) -> bool:
        """Whether they last if it is dropped. They do unless they are annulled too."""
        return bool(self.link.fixed_rules) and not (self.row.annulled_at and self.link.withdrawals_annulled)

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
        """The round before this one, which was dropped."""
        if (fixed := self.fixed) is None or not self.keeps_withdrawals:
            return earlier
        questions, lasting = definition_of(self.row.definition).questions, list(earlier.withdrawals)
        for row in rows:
            name = fixed.former_name(row.question, questions[row.question].candidates[row.option])
            lasting += [(row.at, Withdrawal(fixed.continues[row.question], name))] if row.in_force else []
        return replace(earlier, withdrawals=lasting)


@dataclass(frozen=True)
class ContinuedContest:
    """A contest with its `question` in a further round. `former_names` has each candidate's name in earlier rounds."""

    standing: ContestStanding
    question: Question
    former_names: Mapping[str, str]

    @classmethod
    def of(cls, standing: ContestStanding, question: Question, at: int = 0, fixed: FixedRules | None = None) -> Self:
        """The question has the number `at` in a round with these `fixed` rules."""
        listed = list(candidates_of(question).values())
        respelled = fixed.respellings(at, standing.candidates, listed) if fixed else {}
        former = {new: old for old, new in respelled.items()}
        names = [name for name in listed if name != question.rules.get("default_option")]
        return cls(standing, question, {name: former.get(name, name) for name in names})

    @property
    def new_names(self) -> list[str]:
        """Those of newcomers, and new spellings. Things have none, because they hold no office."""
        names = () if is_about_things(self.question) else self.former_names
        return [name for name in names if name not in self.standing.candidates]


def continued_contests(
    earlier: Sequence[ContestStanding], definition: Definition, fixed: FixedRules | None, numbers: Sequence[int | None]
) -> list[ContinuedContest]:
    """The questions of a further round continue those `earlier` ones that have these `numbers`."""
    return [
        ContinuedContest.of(earlier[number], question, at, fixed)
        for at, (question, number) in enumerate(zip(definition.questions, numbers, strict=False))
        if number is not None and number < len(earlier)
    ]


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
    if standing.decision.lists:
        detail = "an election by lists has no further round: a ruling settles a tie, and a new election fills a vacancy"
        raise Denied("NoSecondRound", detail, cause="lists_have_no_round")
    if standing.decision.verdict == "waiting":
        raise Denied("NoSecondRound", "an earlier office has to be settled first", cause="round_awaits_office")
    if any(tie.about == "runoff" for tie in standing.decision.ties):
        raise Denied("NoSecondRound", "decide the tie for the last place in the runoff first", cause="round_awaits_tie")
    raise Denied("NoSecondRound", "it is decided, and its rules announce no further round", cause="round_not_due")


def require_same_nominee(standing: ContestStanding, nominee: str) -> None:
    """Raises Denied if a repeated Yes/No vote names somebody whom it would not elect."""
    if nominee in ("", standing.nominee):
        return
    if standing.nominee and may_be_respelled(nominee, standing.nominee):
        detail = f"a further round cannot rename its nominee: keep the earlier spelling, {standing.nominee!r}"
        raise Denied("BadDefinition", detail, cause="round_nominee_respelled", values={"name": standing.nominee})
    detail = f"a further round cannot change whom a Yes/No vote is about: give {nominee} a separate vote"
    raise Denied("BadDefinition", detail, cause="round_other_nominee", values={"name": nominee})


def _first_text(standing: ContestStanding, previous_round: Definition) -> str:
    number = standing.decision.rounds[0].question
    return standing.rounds[0].text if standing.rounds else previous_round.questions[number].text


def needs_nominee_line(question: Question, standing: ContestStanding, previous_round: Definition) -> bool:
    """Tells whether a repeated Yes/No vote has a new wording that does not name whom it elects."""
    nominee = standing.nominee
    if not nominee or is_named_in(question.text, nominee):
        return False
    was_shown = any(shows_nominee(other, nominee) for other in previous_round.questions if other.text == question.text)
    is_reworded = question.text != _first_text(standing, previous_round)
    return is_reworded or (was_shown and not shows_nominee(question, nominee))


def require_named_nominee(contest: ContinuedContest, earlier: Definition) -> None:
    """Raises Denied if a repeated Yes/No vote drops every word of the name from its text, or lacks a needed line."""
    question = contest.question
    nominee = contest.standing.nominee
    if not needs_nominee_line(question, contest.standing, earlier):
        return
    was_named = has_part_of_name(_first_text(contest.standing, earlier), nominee, min_letters=2)
    is_named = has_part_of_name(question.text, nominee, min_letters=2)
    if (was_named and not is_named) or not has_nominee_line(question, nominee):
        detail = (
            f"a Yes to {question.text!r} would elect {nominee!r}, so the question must contain that name, in that "
            "spelling: give anybody else a separate vote"
        )
        raise Denied("BadDefinition", detail, cause="nominee_not_named", values={"name": nominee})


def require_recognisable(one_office: OneOffice, contests: Sequence[ContinuedContest]) -> None:
    """Raises Denied if a new name is on two of these ballots, and the count would take it for two people."""

    def identities(contest: ContinuedContest, name: str) -> set[str | None]:
        return {person_of(one_office, name), person_of(one_office, contest.former_names[name])} - {None}

    offices = [contest for contest in contests if one_office and not is_about_things(contest.question)]
    for contest, another in permutations(offices, 2):
        others = {same_key(name): name for name in another.former_names}
        for name in contest.new_names:
            other = others.get(same_key(name))
            if other and identities(contest, name).isdisjoint(identities(another, other)):
                detail = (
                    f"the count could not keep {name!r} and {other!r} to one office: use one spelling, or fill the "
                    "offices in separate rounds"
                )
                raise Denied("BadDefinition", detail, cause="two_spellings", values={"name": name, "other": other})


def require_known_spellings(contest: ContinuedContest, related: Iterable[ContestStanding]) -> None:
    """Raises Denied if a new name in a further round stood in a `related` contest under another spelling."""
    known = {name for standing in related for name in everybody_in(standing)}
    spellings = {same_key(name): name for name in sorted(known)}
    for name in contest.new_names:
        former = contest.former_names[name]
        is_own = former != name and same_key(former) == same_key(name)
        if name not in known and not is_own and (other := spellings.get(same_key(name))):
            detail = f"{name!r} has stood as {other!r}, and the count would take them for two people: use one spelling"
            raise Denied("BadDefinition", detail, cause="two_spellings", values={"name": name, "other": other})


def require_out_of_line(one_office: OneOffice, contest: ContinuedContest, related: Iterable[ContestStanding]) -> None:
    """Raises Denied if somebody with a new name in a further round could also move up in a `related` contest.

    That can happen only where `one_office` lists its people, because the count then follows nobody else.
    """
    waiting = {name for standing in related for name in standing.candidates if name not in standing.gone}
    for name in contest.new_names if one_office else ():
        is_followed = person_of(one_office, name) or person_of(one_office, contest.former_names[name])
        if name in waiting and not is_followed:
            detail = f"{name} could also move up in another office: first record that {name} declines there"
            raise Denied("BadDefinition", detail, cause="still_in_line", values={"name": name})


def everybody_in(standing: ContestStanding) -> set[str]:
    """In all the spellings that they have had."""
    return {*standing.candidates, *(name for held in standing.rounds for name in held.candidates)}


def require_electable(contest: ContinuedContest) -> None:
    """Raises Denied if somebody on the ballot of a further round could not win it, under either of her names."""
    standing = contest.standing
    question = contest.question
    holders, open_seats = {seat.name for seat in standing.decision.seats}, seats_at_stake(standing.decision)
    stated = {limit.name: limit.candidates for limit in limits_of(question)}
    held = {limit.name: len(holders.intersection(limit.candidates)) for limit in standing.limits}
    full = {own.name for own in standing.limits if own.at_most is not msgspec.UNSET and held[own.name] >= own.at_most}
    missing = {own.name: (own.at_least or 0) - held[own.name] for own in standing.limits if not own.unfilled}
    reserved = {name: seats for name, seats in missing.items() if seats > 0}
    lists = {
        name: {own.name for own in standing.limits if former in own.candidates or name in stated.get(own.name, ())}
        for name, former in contest.former_names.items()
    }
    together = max if any(len(own & reserved.keys()) > 1 for own in lists.values()) else sum
    barred = set(map(same_key, standing.barred))
    able = {*standing.decision.eligible, *standing.decision.runoff}
    shut_out = {name for limit in limits_of(question) if limit.at_most == 0 for name in limit.candidates}
    for name, own in lists.items():
        former = contest.former_names[name]
        is_barred = any(same_key(spelling) in barred for spelling in {name, former} - able)
        is_barred |= former not in able and name in shut_out
        if is_barred or (open_seats and own & full):
            detail = f"{name} could not take the seat, having withdrawn, left or been elected, or because of a limit"
            raise Denied("BadDefinition", detail, cause="candidate_barred", values={"name": name})
        if reserved and own.isdisjoint(reserved) and together(reserved.values()) >= open_seats > 0:
            detail = f"the open seats are reserved for {', '.join(reserved)}: say which limits {name} belongs to"
            raise Denied("BadDefinition", detail, cause="seats_reserved", values={"name": name, "lists": [*reserved]})
