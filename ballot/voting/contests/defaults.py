"""The rules that an election gets if its organiser states none: what a tie does, and what a lone candidate faces.

They are written when a contest is entered. A stored contest without them keeps the lot and the ordinary ballot.
"""

from collections.abc import Sequence
from typing import Literal

from msgspec.structs import replace

from ..counting.conditions import MAJORITY_RULES
from ..counting.seat_rules import is_about_things
from ..counting.traits import traits_of
from ..definitions.question import Question, Rules
from .model import DraftContest

_REJECTING_ANSWERS = ("none_of_these", "default_option")


def default_ties(method: str, rules: Rules) -> Literal["open", "decide"] | None:
    """Returns the rule for ties to add to these rules, or None if they state one or the lot is the default."""
    if "ties" in rules:
        return None
    traits = traits_of(method)
    return traits.default_ties if rules.keys().isdisjoint(MAJORITY_RULES) else traits.default_ties_with_majority


def with_default_ties(question: Question, earlier: Question | None) -> Question:
    """Adds the default rule for ties, unless the `earlier` version of the question was stored without it."""
    ties = default_ties(question.method, question.rules)
    keeps_lot = earlier is not None and default_ties(earlier.method, earlier.rules) is not None
    return replace(question, rules=question.rules | {"ties": ties}) if ties and not keeps_lot else question


def lacks_rivals(question: Question) -> bool:
    """Tells whether one vote would elect each candidate, because all have a seat and nobody can vote against them."""
    return not question.write_ins and _is_walkover(question, len(question.options))


def _is_walkover(question: Question, people: int) -> bool:
    if not traits_of(question.method).default_if_unopposed or is_about_things(question):
        return False
    return 0 < people <= question.seats and question.rules.keys().isdisjoint(_REJECTING_ANSWERS)


def with_defaults(contests: Sequence[DraftContest], before: Sequence[DraftContest]) -> list[DraftContest]:
    """Writes the defaults into the contests that replace those `before`."""
    earlier = {contest.id: contest for contest in before}
    return [_with_defaults(contest, earlier.get(contest.id)) for contest in contests]


def _with_defaults(contest: DraftContest, earlier: DraftContest | None) -> DraftContest:
    if contest.continues is not None:
        return _with_ties_kept(replace(contest, default_ties=None), earlier)
    keeps_lot = earlier is not None and default_ties(earlier.counting_method, earlier.ballot_rules) is not None
    contest = replace(contest, default_ties=None if keeps_lot else default_ties(contest.counting_method, contest.rules))
    keeps_ballot = earlier is not None and with_default_if_unopposed(earlier) != earlier
    return contest if keeps_ballot else with_default_if_unopposed(contest)


def _with_ties_kept(contest: DraftContest, earlier: DraftContest | None) -> DraftContest:
    """Keeps the rule for ties that a further round has inherited, if a request leaves it out."""
    if earlier is None or "ties" not in earlier.rules or traits_of(contest.method).is_motion:
        return contest
    return replace(contest, rules={"ties": earlier.rules["ties"]} | contest.rules)


def with_default_if_unopposed(contest: DraftContest) -> DraftContest:
    """Lets candidates without a rival face Yes and No, unless the contest says what happens to them."""
    if contest.if_unopposed or contest.nominations or contest.unopposed or contest.continues is not None:
        return contest
    question = Question("", contest.counting_method, [], 0, contest.rules)
    if not _is_walkover(question, len(contest.candidates)):
        return contest
    return replace(contest, if_unopposed=traits_of(question.method).default_if_unopposed)
