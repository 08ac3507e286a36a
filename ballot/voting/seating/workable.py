"""Rules that are refused before the opening: they have no effect, or cost too much.

Earlier releases accepted them, so a definition may still have them. All checks raise DefinitionError.
"""

from collections.abc import Sequence

from msgspec import UNSET

from ..counting.conditions import check_each_matters, conditions_of, rule_of
from ..counting.seat_rules import is_recounted, limits_of
from ..counting.traits import traits_of
from ..definitions.question import DefinitionError, Question, checking, rule_error
from .seat_limits import SeatLimits

MAX_SEARCH = 50_000
"""The bound on `SeatLimits.search_size`."""


def check_effects(question: Question) -> None:
    """Whoever stands, every rule must be able to change a decision."""
    check_each_matters(question)
    rules = question.rules
    if traits_of(question.method).independent_totals and is_recounted(question):
        raise _no_effect("replacement", f"a recount by {question.method} gives the same order")
    can_stay_open = conditions_of(question) or rules.get("quota_required") or rule_of(question, "ties") != "lot"
    if "further_rounds" in rules and not traits_of(question.method).is_motion and not can_stay_open:
        raise _no_effect("further_rounds", "no majority is needed, and the lot breaks ties")
    for at, limit in enumerate(limits_of(question)):
        if not limit.at_least and (limit.at_most is UNSET or limit.at_most >= question.seats):
            detail = f"the limit {limit.name!r} has no effect: it reserves no seat, and allows all {question.seats}"
            raise DefinitionError(detail, cause="idle_limit", values={"limit": limit.name}, field=f"/rules/limits/{at}")


def _no_effect(rule: str, why: str) -> DefinitionError:
    return rule_error(rule, "no_effect", f"rule {rule!r} has no effect: {why}")


def check_limits(question: Question) -> None:
    """For the final list of candidates."""
    if SeatLimits(limits_of(question), question.seats).search_size() > MAX_SEARCH:
        detail = "too many limits overlap with the reserved seats: remove some, or elect each list in its own question"
        raise rule_error("limits", "limits_too_entangled", detail)


def check_workable(questions: Sequence[Question]) -> None:
    """For a ballot that is about to open."""
    for number, question in enumerate(questions):
        with checking(f"/questions/{number}", f"question {number + 1}"):
            check_limits(question)
