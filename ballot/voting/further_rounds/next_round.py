"""The next round that a contest's rules announce. `counts` are its rounds so far, and `decision` what they came to.

A runoff follows the next of the `further_rounds`. A round without a quorum and an undecided motion are repeated as they
were. A vacancy is voted on under the rules of the first round. `web/lib/further-rounds/next-round.mjs` is the port.
"""

import dataclasses
from collections.abc import Mapping, Sequence

from msgspec import to_builtins
from msgspec.structs import replace

from ..counting import METHODS
from ..counting.conditions import none_of
from ..counting.method import Form
from ..counting.seat_rules import (
    SEAT_LABELS,
    FurtherRound,
    SeatLimit,
    candidates_of,
    further_rounds_of,
    label_rule,
    limits_of,
    terms_of,
)
from ..counting.traits import traits_of
from ..counting.withdrawal import rules_among
from ..definitions.question import About, Question, Rules
from ..seating.contest import Contest
from ..seating.decision_types import Decision

UNDECIDED = ("no_majority", "tied")
REPEATED = ("no_quorum", "undecided")
_NOT_AGAIN = ("seats", "none_of_these", "drop_in_round_1", "max_skipped_ranks")


def can_continue(counts: Sequence[Contest], decision: Decision) -> bool:
    """Whether a further round would have something to decide, if need be between new candidates."""
    latest = counts[-1].question
    if traits_of(latest.method).is_motion:
        is_announced = decision.verdict == "not_carried" and "further_rounds" in latest.rules
        return is_announced or decision.verdict in ("tied", *REPEATED)
    if traits_of(latest.method).has_lists:
        return False
    if decision.verdict == "waiting" or any(tie.decidable and tie.about == "runoff" for tie in decision.ties):
        return False
    return bool(decision.open_seats) or _orders_terms(decision)


def needs_new_candidates(decision: Decision) -> bool:
    """Whether the voters have had their say on everybody who could take the open seats."""
    return bool(seats_at_stake(decision)) and decision.verdict not in (*UNDECIDED, *REPEATED, "new_vote")


def is_runoff(decision: Decision) -> bool:
    return decision.verdict in UNDECIDED or _orders_terms(decision)


def _orders_terms(decision: Decision) -> bool:
    is_between_holders = any(seat.name in decision.runoff for seat in decision.seats)
    return is_between_holders and any(tie.about == "terms" and not tie.decidable for tie in decision.ties)


def seats_at_stake(decision: Decision) -> int:
    """None in a round about terms, which comes before one for seats that nobody is left for."""
    return 0 if _orders_terms(decision) else decision.open_seats


def standing_in(counts: Sequence[Contest]) -> list[str]:
    """The candidates of these rounds. Schulze's default option is none, and is on every ballot."""
    questions = [contest.question for contest in counts]
    names = (name for own in questions for name in candidates_of(own).values() if name != _default_option(own))
    return list(dict.fromkeys(names))


def _default_option(question: Question) -> object:
    return question.rules.get("default_option")


def announced_field(counts: Sequence[Contest], decision: Decision) -> list[str]:
    """Who stands in the next round, in the order of the earlier ballots."""
    going = decision.runoff if is_runoff(decision) else decision.eligible
    repeated = [name for name in standing_in(counts[-1:]) if name in going and decision.verdict in REPEATED]
    return repeated or [name for name in standing_in(counts) if name in going]


def ballot_for(
    counts: Sequence[Contest], decision: Decision, names: Sequence[str], plan: FurtherRound | None = None
) -> Question:
    """The question of the next round between these candidates. In an election, `plan` replaces the announced one."""
    first, latest = counts[0].question, counts[-1].question
    if traits_of(latest.method).is_motion:
        return replace(latest, rules=_next_rules(latest, None)) if decision.verdict == "not_carried" else latest
    model = latest if is_runoff(decision) or decision.verdict in REPEATED else first
    rules = _next_rules(model, plan) if is_runoff(decision) else plan.applied_to(model) if plan else model.rules
    rules = {rule: value for rule, value in rules.items() if rule not in _NOT_AGAIN}
    options = [name for name in candidates_of(model).values() if name in names or name == _default_option(model)]
    options += [name for name in names if name not in options]
    open_seats = seats_at_stake(decision) or 1
    seats = min(open_seats, len(options))
    if (none := none_of(model)) is not None:
        rules["none_of_these"] = len(options)
        options.append(model.options[none])
    limits = to_builtins(all_limits(counts)) if seats_at_stake(decision) else []
    holders, terms = {seat.name for seat in decision.seats}, open_terms(first, decision)
    rules |= rules_among(replace(model, rules=model.rules | {"limits": limits}), set(options), seats, holders)
    rules |= {rule: [] for rule in SEAT_LABELS}
    rules |= {"seats": seats if seats > 1 else [], label_rule(first): terms[:seats] if len(terms) >= seats else []}
    about = {name: text for own in counts for name, text in zip(own.question.options, own.question.about, strict=False)}
    choices = _choices(model, open_seats, len(options))
    if "per_candidate" in rules:
        rules["per_candidate"] = min(model.number("per_candidate"), choices)
    return replace(
        model,
        text=latest.text,
        full_text=latest.full_text,
        options=options,
        max_choices=choices,
        rules={rule: value for rule, value in rules.items() if value not in ([], {})},
        write_ins=0,
        declared=[],
        about=[about.get(name, About()) for name in options] if about else [],
    )


def _next_rules(question: Question, plan: FurtherRound | None) -> Rules:
    """It uses up the first of the `further_rounds`."""
    announced = next(iter(further_rounds_of(question)), FurtherRound())
    rules = (plan or announced).applied_to(question)
    rounds = rules.pop("further_rounds", [])
    return rules | ({"further_rounds": rounds[1:]} if isinstance(rounds, list) and rounds[1:] else {})


def all_limits(counts: Sequence[Contest]) -> list[SeatLimit]:
    """Each with the bounds that it first had, and with its candidates of all rounds."""
    limits: dict[str, SeatLimit] = {}
    for limit in (limit for contest in counts for limit in limits_of(contest.question)):
        known = limits.get(limit.name, limit)
        limits[limit.name] = replace(known, candidates=list(dict.fromkeys(known.candidates + limit.candidates)))
    return list(limits.values())


def with_newcomers(counts: Sequence[Contest], newcomers: Mapping[str, Sequence[str]]) -> list[Contest]:
    """The rounds so far, as if each new candidate had always been in the limits that `newcomers` names for her."""
    limits = [
        replace(limit, candidates=limit.candidates + [name for name in newcomers if limit.name in newcomers[name]])
        for limit in all_limits(counts)
    ]
    latest = counts[-1]
    question = replace(latest.question, rules=latest.question.rules | {"limits": to_builtins(limits)})
    return [*counts[:-1], dataclasses.replace(latest, question=question)]


def open_terms(question: Question, decision: Decision) -> list[str]:
    """The terms or seat names of the first round's `question` that nobody holds."""
    terms = terms_of(question)
    for seat in decision.seats:
        if seat.term is not None and seat.term in terms:
            terms.remove(seat.term)
    return terms


def _choices(question: Question, seats: int, options: int) -> int:
    """Where a voter had a mark for each seat, that stays so."""
    if METHODS[question.method].form is not Form.LIST:
        return options
    traits = traits_of(question.method)
    is_by_seats = traits.marking in ("some", "votes") and question.max_choices == question.seats
    choices = seats if is_by_seats else question.max_choices
    return choices if traits.repeats_marks else min(choices, options)
