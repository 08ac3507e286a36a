"""The rules that say who gets a seat once the votes are counted. They stand in `rules`, and name candidates by name.

- `limits`: a list of `{"name", "candidates", "at_most", "at_least", "unfilled"}`, with one or both of the numbers.
- `replacement`: `next` or `recount`, for what follows when somebody is passed over or leaves.
- `terms`: a term for each seat, in the order of seating.
- `seat_names`: in place of `terms`, an office for each seat. Those behind move up whenever somebody leaves.
- `further_rounds`: a list of `{"field", "best", "needs", "of", "conditions"}`, one for each round after this one.
  A motion may have them too: it is then put again if it fails.
- `reserves`: how many of those next in line the result lists.
- `things`: `true` if the options are not people, so that they are chosen and not elected, and hold no office.

None of them changes the count (docs/reference/counting-seats.md).
"""

from collections.abc import Sequence
from itertools import permutations
from typing import Annotated, Any, Literal

import msgspec
from msgspec.structs import replace

from ..definitions.question import DefinitionError, Question, Rules, rule_error
from ..descriptions import doc
from .conditions import MAJORITY_RULES, check_conditions
from .traits import traits_of

SEAT_RULES = ("limits", "replacement", "terms", "seat_names", "further_rounds", "reserves", "things")
SEAT_LABELS = ("terms", "seat_names")
"""The rules that have a text for each seat. A question has at most one of them."""
MAX_LIMITS = 200
MAX_RESERVES = 200
MAX_FURTHER_ROUNDS = 20

Number = Annotated[int, msgspec.Meta(ge=0, le=10_000)]
Field = Literal["all", "best", "all_but_last"]


class SeatLimit(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """A cap or reserved seats for a set of candidates."""

    name: str
    candidates: Annotated[list[str], doc("Names in a question, and ids in a contest.")]
    at_most: Annotated[Number | msgspec.UnsetType, doc("How many of them may be seated.")] = msgspec.UNSET
    at_least: Annotated[Number | msgspec.UnsetType, doc("How many seats are reserved for them.")] = msgspec.UNSET
    unfilled: Annotated[
        Literal["release"] | msgspec.UnsetType,
        doc("With `release`, others get a reserved seat that none of them can fill. Otherwise it stays open."),
    ] = msgspec.UNSET


class FurtherRound(msgspec.Struct, frozen=True, forbid_unknown_fields=True, omit_defaults=True):
    """Who stands in a further round, and the majority that wins it."""

    field: Annotated[Field, doc("Which candidates go on.")] = "best"
    best: Annotated[
        Annotated[int, msgspec.Meta(ge=2, le=200)] | msgspec.UnsetType,
        doc("With the field `best`, how many go on. By default two for each open seat."),
    ] = msgspec.UNSET
    needs: Annotated[
        str | msgspec.UnsetType, doc("The share that a winner needs, like `>1/2`. Without it the most votes win.")
    ] = msgspec.UNSET
    of: Annotated[str | msgspec.UnsetType, doc("The base of that share, as in the rule `of`.")] = msgspec.UNSET
    conditions: Annotated[list[dict[str, Any]] | msgspec.UnsetType, doc("As in the rule `conditions`.")] = msgspec.UNSET

    @property
    def majority(self) -> Rules:
        """The rules `needs`, `of` and `conditions`, as far as they are given."""
        rules = {rule: getattr(self, rule) for rule in ("needs", "of", "conditions")}
        return {rule: value for rule, value in rules.items() if value is not msgspec.UNSET}

    def applied_to(self, question: Question) -> Rules:
        """The question's rules with this majority. If it states none, `conditions` and a motion's majority stay."""
        replaced: Sequence[str] = () if traits_of(question.method).is_motion else ("needs", "of")
        if self.majority:
            replaced = MAJORITY_RULES if self.conditions else ("needs", "of", "conditions")
        return {rule: value for rule, value in question.rules.items() if rule not in replaced} | self.majority


def read_rule[T](question: Question, rule: str, kind: type[T], default: T) -> T:
    """The value of a rule as this type. Raises DefinitionError, which names the place that is wrong."""
    try:
        return msgspec.convert(question.rules[rule], kind) if rule in question.rules else default
    except msgspec.ValidationError as error:
        raise rule_error(rule, "bad_value", f"rule {rule!r}: {str(error).replace('`$', f'`{rule}')}") from error


def limits_of(question: Question) -> list[SeatLimit]:
    return read_rule(question, "limits", list[SeatLimit], [])


def label_rule(question: Question) -> str:
    """The one of the `SEAT_LABELS` that the question has, or would have."""
    return "seat_names" if "seat_names" in question.rules else "terms"


def terms_of(question: Question) -> list[str]:
    """The term or the name of each seat. Both are given out in the same way."""
    return read_rule(question, label_rule(question), list[str], [])


def seat_names_of(question: Question) -> list[str]:
    return read_rule(question, "seat_names", list[str], [])


def is_about_things(question: Question) -> bool:
    """Its options are not people, so "one office each" leaves them alone."""
    return bool(question.rules.get("things"))


def further_rounds_of(question: Question) -> list[FurtherRound]:
    return read_rule(question, "further_rounds", list[FurtherRound], [])


def is_recounted(question: Question) -> bool:
    """Whether the ballots are counted again without somebody who is passed over or leaves."""
    return question.rules.get("replacement", "recount" if traits_of(question.method).transfers else "next") == "recount"


def candidates_of(question: Question) -> dict[int, str]:
    """Those who can hold a seat, by number. That leaves out "none of these", and options that stand for many names."""
    answers = question.rules.get("none_of_these"), question.rules.get("drop_in_round_1")
    listed = [] if traits_of(question.method).is_motion else question.options + question.declared
    return {option: name for option, name in enumerate(listed) if option not in answers}


def check_seat_rules(question: Question) -> None:
    """Raises DefinitionError for rules that are malformed, contradict each other or cannot be met."""
    given = [rule for rule in SEAT_RULES if rule in question.rules]
    if traits_of(question.method).is_motion and (for_seats := [rule for rule in given if rule != "further_rounds"]):
        raise rule_error(for_seats[0], "no_effect", f"rule {for_seats[0]!r} is for elections: a motion fills no seat")
    if empty := [rule for rule in given if question.rules[rule] == []]:
        raise rule_error(empty[0], "bad_value", f"rule {empty[0]!r} is empty: leave it out")
    if question.rules.get("replacement", "next") not in ("next", "recount"):
        raise rule_error("replacement", "bad_value", "rule 'replacement' must be one of next, recount")
    if not 1 <= read_rule(question, "reserves", int, 1) <= MAX_RESERVES:
        raise rule_error(
            "reserves", "bad_value", f"rule 'reserves' must be from 1 to {MAX_RESERVES}: leave it out for none"
        )
    if not read_rule(question, "things", bool, True):
        raise rule_error("things", "bad_value", "rule 'things' can only be true: leave it out for people")
    check_seat_labels(question)
    limits = limits_of(question)
    if len(limits) > MAX_LIMITS or len({limit.name for limit in limits}) < len(limits):
        raise rule_error(
            "limits", "bad_value", f"rule 'limits' has at most {MAX_LIMITS} limits, each with a name of its own"
        )
    names = set(candidates_of(question).values())
    for at, limit in enumerate(limits):
        if flaw := _flaw(limit, names):
            detail = f"rule 'limits': {limit.name!r} {flaw}"
            raise DefinitionError(detail, cause="bad_limit", values={"limit": limit.name}, field=f"/rules/limits/{at}")
    _check_reserved_seats(limits, question.seats)
    _check_further_rounds(question)


def check_seat_labels(question: Question) -> None:
    if question.rules.keys() >= set(SEAT_LABELS):
        raise rule_error("seat_names", "bad_value", "rule 'seat_names' does not go together with 'terms'")
    rule, labels = label_rule(question), terms_of(question)
    if labels and len(labels) != question.seats:
        each = "term" if rule == "terms" else "name"
        detail = f"rule {rule!r} must have one {each} for each seat: {question.seats}, not {len(labels)}"
        raise rule_error(rule, "bad_value", detail)


def _flaw(limit: SeatLimit, names: set[str]) -> str:
    if unknown := [name for name in limit.candidates if name not in names]:
        return f"lists {unknown[0]!r}, who is not a candidate"
    if not (limit.candidates or limit.at_least) or len(set(limit.candidates)) < len(limit.candidates):
        return "must list at least one candidate, and each only once"
    if limit.at_most is msgspec.UNSET and limit.at_least is msgspec.UNSET:
        return "needs at_most or at_least"
    if limit.unfilled and not limit.at_least:
        return "reserves no seat that could be released"
    if limit.at_most is not msgspec.UNSET and (limit.at_least or 0) > limit.at_most:
        return f"reserves more seats ({limit.at_least}) than it allows ({limit.at_most})"
    return ""


def _check_reserved_seats(limits: Sequence[SeatLimit], seats: int) -> None:
    if (reserved := sum(limit.at_least or 0 for limit in limits)) > seats:
        raise rule_error(
            "limits", "contradicting_limits", f"rule 'limits' reserves more seats ({reserved}) than there are ({seats})"
        )
    members = {limit.name: set(limit.candidates) for limit in limits}
    for minimum, other in permutations(limits, 2):
        if not minimum.at_least:
            continue
        own, others = members[minimum.name], members[other.name]
        if other.at_most is not msgspec.UNSET and len(own - others) + other.at_most < min(minimum.at_least, len(own)):
            raise rule_error(
                "limits",
                "contradicting_limits",
                f"rule 'limits': {other.name!r} leaves too few candidates for {minimum.name!r}",
            )


def _check_further_rounds(question: Question) -> None:
    rounds = further_rounds_of(question)
    if len(rounds) > MAX_FURTHER_ROUNDS:
        raise rule_error(
            "further_rounds", "bad_value", f"rule 'further_rounds' has at most {MAX_FURTHER_ROUNDS} rounds"
        )
    for number, further in enumerate(rounds, 2):
        try:
            if further.best and further.field != "best":
                raise DefinitionError("'best' goes only with the field 'best'")
            if traits_of(question.method).is_motion and (further.best or further.field != "best"):
                raise DefinitionError("a motion has no candidates who could go on")
            check_conditions(replace(question, rules=further.majority))
            if traits_of(question.method).is_motion or further.conditions:
                check_conditions(replace(question, rules=further.applied_to(question)))
        except DefinitionError as error:
            raise rule_error(
                "further_rounds", "bad_value", f"rule 'further_rounds', round {number}: {error}"
            ) from error


def limits_among(limits: Sequence[SeatLimit], standing: set[str], seated: set[str], seats: int) -> list[SeatLimit]:
    """What is left of the limits for a new ballot, on which those `standing` compete for the other `seats`."""

    def left(limit: SeatLimit, bound: int) -> int:
        return max(0, bound - len(seated.intersection(limit.candidates)))

    caps = [(set(cap.candidates), left(cap, cap.at_most)) for cap in limits if cap.at_most is not msgspec.UNSET]
    remaining: list[SeatLimit] = []
    for limit in limits:
        names = [name for name in limit.candidates if name in standing]
        at_most = limit.at_most if limit.at_most is msgspec.UNSET else left(limit, limit.at_most)
        unreserved = seats - sum(other.at_least or 0 for other in remaining)
        possible = (len(set(names) - capped) + most for capped, most in caps)
        at_least = min(left(limit, limit.at_least or 0), len(names), unreserved, *possible)
        if names and (at_least or at_most is not msgspec.UNSET):
            unfilled = limit.unfilled if at_least else msgspec.UNSET
            remaining.append(SeatLimit(limit.name, names, at_most, at_least or msgspec.UNSET, unfilled))
        elif names and limit.at_least:  # It reserves nothing here, but records the new members for a later vacancy.
            remaining.append(SeatLimit(limit.name, names, at_least=0))
    return remaining
