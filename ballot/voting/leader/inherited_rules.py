"""A further round opens only if its ballot states the rules that will decide it.

The decision takes seats, terms, limits and "one office each" from the earlier rounds, whatever a later one says
(docs/protocol/seating.md). All other rules are the round's own. `omitted_rules` finds those that a draft must be given.
"""

import dataclasses
from collections.abc import Iterator, Sequence
from itertools import combinations

from msgspec import UNSET, to_builtins
from msgspec.structs import replace

from ..contests.model import as_question
from ..contests.names import are_near
from ..counting.seat_rules import SeatLimit, is_about_things, label_rule, limits_among, limits_of, terms_of
from ..counting.traits import traits_of
from ..definitions.definition import Definition
from ..definitions.one_office import OneOffice, person_of
from ..definitions.question import Question, Rules
from ..election.book import Denied
from ..further_rounds.next_round import open_terms, seats_at_stake
from ..further_rounds.rounds import FixedRules
from .rounds import ContinuedContest

_WAY_ON = "restore that, or delete this draft and prepare the round again"


def require_inherited_rules(
    contests: Sequence[ContinuedContest], definition: Definition, fixed: FixedRules, earlier: Definition
) -> None:
    """Raises Denied if this round, which follows the `earlier` one, states a rule that its decision would ignore."""
    for contest, number in zip(contests, fixed.continues, strict=True):
        if not traits_of(contest.question.method).is_motion:
            _require_same_kind(contest, earlier.questions[number])
            _require_open_seats(contest)
            _require_open_terms(contest)
            _require_same_limits(contest)
    offices = [contest for contest in contests if _names_in(contest) and not is_about_things(contest.question)]
    _require_same_one_office(offices, definition.one_office or False, earlier.one_office or False)
    bound = [contest for contest in offices if contest.standing.has_one_office]
    for contest, later in combinations(bound, 2):
        _require_same_order(contest, later)
    if isinstance(definition.one_office, list) and not fixed.across_meeting:  # There, each vote may say who is who.
        _require_same_people(bound, definition.one_office)


def omitted_rules(contest: ContinuedContest, drafted_limits: Sequence[SeatLimit]) -> Rules:
    """Returns the inherited rules on which its question is silent. One that it contradicts is left for the opening.

    `drafted_limits` say to which limits the new candidates belong.
    """
    question = contest.question
    first = as_question(contest.standing.first_rules)
    rules: Rules = {}
    if is_about_things(first) and "things" not in question.rules:
        rules["things"] = True
    seats = min(seats_at_stake(contest.standing.decision), len(contest.former_names))
    if seats > 1 and "seats" not in question.rules:
        rules["seats"] = seats
    contest = dataclasses.replace(contest, question=replace(question, rules=question.rules | rules))
    if not terms_of(question) and (terms := _open_terms(contest)):
        rules[label_rule(first)] = terms
    if seats and (limits := _omitted_limits(_with_members(contest, drafted_limits))):
        rules["limits"] = to_builtins(limits)
    return rules


def _refusal(contest: ContinuedContest, cause: str, reason: str, **values: int | str | list[str]) -> Denied:
    text = contest.question.text
    return Denied("BadDefinition", f"{text!r}: {reason}: {_WAY_ON}", cause=cause, values={"position": text, **values})


# -- seats and terms


def _require_same_kind(contest: ContinuedContest, earlier: Question) -> None:
    """A round is drafted like the `earlier` one, in which version 0.5 let the organiser change this."""
    first = as_question(contest.standing.first_rules)
    if is_about_things(contest.question) not in (is_about_things(first), is_about_things(earlier)):
        raise _refusal(contest, "round_kind", "the first round has settled whether people or things are chosen")


def _require_open_seats(contest: ContinuedContest) -> None:
    """A ballot has no more seats than candidates. One about terms may ask for any number of them."""
    decision = contest.standing.decision
    if not (open_seats := seats_at_stake(decision)):
        if set(contest.former_names.values()) != set(decision.runoff) or limits_of(contest.question):
            reason = f"this round only orders {', '.join(decision.runoff)}, and has no other candidates and no limits"
            raise _refusal(contest, "round_about_terms", reason, names=decision.runoff)
        return
    seats = min(open_seats, len(contest.former_names))
    if not seats <= contest.question.seats <= open_seats:
        raise _refusal(contest, "round_seats", f"this round would fill {seats} of the seats", count=seats)


def _open_terms(contest: ContinuedContest) -> list[str]:
    """Returns the term or the name of each seat on its ballot."""
    unheld = open_terms(as_question(contest.standing.first_rules), contest.standing.decision)
    return unheld[: contest.question.seats] if len(unheld) >= contest.question.seats else []


def _require_open_terms(contest: ContinuedContest) -> None:
    """Lets a ballot without terms pass: an earlier version may have stored it, and the winners get them anyway."""
    question = contest.question
    first = as_question(contest.standing.first_rules)
    terms = _open_terms(contest)
    if terms_of(question) and (terms_of(question), label_rule(question)) != (terms, label_rule(first)):
        reason = f"the terms or names of these seats are those of the first round ({', '.join(terms) or 'none'})"
        raise _refusal(contest, "round_terms", reason)


# -- limits


def _require_same_limits(contest: ContinuedContest) -> None:
    """A round may add limits, and add members to the earlier ones."""
    if not seats_at_stake(contest.standing.decision):
        return
    stated = {limit.name: limit for limit in limits_of(contest.question)}
    for limit in _remaining_limits(contest):
        if not _is_stated(contest, limit, stated.get(limit.name)):
            reason = f"the limit {limit.name!r} keeps its numbers and its members from the earlier rounds"
            raise _refusal(contest, "round_limit", reason, limit=limit.name)


def _omitted_limits(contest: ContinuedContest) -> list[SeatLimit]:
    """Returns the earlier limits that the question lacks, except those with a renamed member, who may be a newcomer."""
    renamed = {name for name, former in contest.former_names.items() if not are_near(name, former)}
    stated = {limit.name for limit in limits_of(contest.question)}
    remaining = list(_remaining_limits(contest))
    omitted = {limit.name for limit in remaining if limit.name not in stated and not _is_stated(contest, limit, None)}
    announced = limits_among(remaining, set(contest.former_names), set(), contest.question.seats)
    return [limit for limit in announced if limit.name in omitted and renamed.isdisjoint(limit.candidates)]


def _with_members(contest: ContinuedContest, drafted_limits: Sequence[SeatLimit]) -> ContinuedContest:
    """Adds the members of the `drafted_limits` to the earlier limits of the same names."""
    members = {
        limit.name: [former for name, former in contest.former_names.items() if name in limit.candidates]
        for limit in drafted_limits
    }
    limits = [
        replace(limit, candidates=limit.candidates + members.get(limit.name, [])) for limit in contest.standing.limits
    ]
    return dataclasses.replace(contest, standing=replace(contest.standing, limits=limits))


def _remaining_limits(contest: ContinuedContest) -> Iterator[SeatLimit]:
    """Each earlier limit with its members on this ballot, and with its bounds less the seats that are held."""
    holders = {seat.name for seat in contest.standing.decision.seats}
    for limit in contest.standing.limits:
        held = len(holders.intersection(limit.candidates))
        yield replace(
            limit,
            candidates=[name for name, former in contest.former_names.items() if former in limit.candidates],
            at_most=UNSET if limit.at_most is UNSET else max(0, limit.at_most - held),
            at_least=max(0, (limit.at_least or 0) - held),
        )


def _is_stated(contest: ContinuedContest, limit: SeatLimit, stated: SeatLimit | None) -> bool:
    """A ballot may leave out a limit that cannot matter on it."""
    least = _surely_reserved(contest, limit)
    if stated is None:
        can_be_exceeded = limit.at_most is not UNSET and limit.at_most < len(limit.candidates)
        return not least and not (can_be_exceeded and (limit.at_most or 0) < contest.question.seats)
    return (
        set(limit.candidates) <= set(stated.candidates)
        and stated.at_most == limit.at_most
        and least <= (stated.at_least or 0) <= (limit.at_least or 0)
        and (not stated.at_least or stated.unfilled == limit.unfilled)
    )


def _surely_reserved(contest: ContinuedContest, limit: SeatLimit) -> int:
    """A ballot reserves only the seats that its candidates can take. Newcomers and other limits may add to these."""
    if not (limit.at_least and limit.candidates):
        return 0
    others = [other for other in _remaining_limits(contest) if other.name != limit.name]
    seats = max(0, contest.question.seats - sum(other.at_least or 0 for other in others))
    overlapping = [other for other in others if not set(other.candidates).isdisjoint(limit.candidates)]
    return limits_among([limit, *overlapping], set(contest.former_names), set(), seats)[0].at_least or 0


# -- one office each


def _names_in(contest: ContinuedContest) -> list[str]:
    """The former names of its candidates, or the nominee of a Yes/No vote."""
    nominee = contest.standing.nominee
    return [nominee] if nominee else list(contest.former_names.values())


def _require_same_one_office(offices: Sequence[ContinuedContest], stated: OneOffice, earlier: OneOffice) -> None:
    """Where the `earlier` round listed its people, a ballot without any of them does not state the rule."""
    for contest in offices:
        standing = contest.standing
        if stated and not standing.one_office:
            detail = (
                "the first round did not have one office each, so this round could not keep to it: switch it off for "
                "this round, or in its meeting until this round has opened"
            )
            raise Denied("BadDefinition", detail, cause="round_adds_one_office")
        known = [name for name in contest.former_names.values() if name in standing.candidates]
        is_followed = earlier is True or any(person_of(earlier, name) for name in known)
        if not stated and standing.has_one_office and is_followed:
            detail = (
                "the first round had one office each, so this round keeps to it: switch it on for this round, or in "
                "its meeting until this round has opened"
            )
            raise Denied("BadDefinition", detail, cause="round_drops_one_office")


def _people_in(contest: ContinuedContest) -> set[str]:
    """Those whom the count follows from one office to the next, and newcomers by their names."""
    people = (person_of(contest.standing.one_office, name) for name in _names_in(contest))
    return {*filter(None, people), *contest.new_names}


def _require_same_order(contest: ContinuedContest, later: ContinuedContest) -> None:
    """Whoever wins both gets the office that came first in the first round."""
    link = contest.standing.decision.rounds[0]
    later_link = later.standing.decision.rounds[0]
    has_moved_up = link.election == later_link.election and link.question > later_link.question
    if has_moved_up and not _people_in(contest).isdisjoint(_people_in(later)):
        other = later.question.text
        raise _refusal(contest, "round_order", f"it is filled after {other!r}, as in the first round", other=other)


def _require_same_people(offices: Sequence[ContinuedContest], stated: list[list[str]]) -> None:
    """Only a new spelling can make one person of two."""
    for names in stated:
        people = {
            person_of(contest.standing.one_office, former) or former: (name, contest)
            for contest in offices
            for name in names
            if (former := contest.former_names.get(name))
        }
        if len({name for name, _ in people.values()}) > 1:
            (name, contest), *_, (other, _) = people.values()
            reason = f"the count takes {name!r} and {other!r} for two people, as in the first round"
            raise _refusal(contest, "round_joins_people", reason, name=name, other=other)
