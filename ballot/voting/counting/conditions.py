"""What statutes ask of a decision besides its count. These rules stand in `rules`, beside those of the method.

- `quorum`: how many must take part, as a number, or as a share of the roll: `1/4` (at least), `>1/2`.
- `quorum_by`: whether the quorum counts `heads` (the default) or `weight`.
- `quorum_of`: whether a share is of the `roll` (the default), or of all `members`.
- `conditions`: all that a motion or a winner must meet, each a `Condition`. `needs`, `of`, `count_by` and `min_yes`
  are a short form of it, and `conditions_of` reads both.
- `half_suffices`: exactly half meets a listed condition of "at least half", even if the other half votes No.
- `needs`: the share of the votes that a motion or a winner needs, as `>1/2` or `>=2/3`.
- `of`: what that is a share of: `took_part` (with abstentions and blanks), `roll`, `members`, or by default the votes
  that say something: `yes_no` for a motion, else `counted`.
- `count_by`: whether a motion's majority is of `weight` (the default), `heads` or `both`: see `.heads`.
- `ties`: `lot` (the default); `open`: the lot fills no seat; `decide`: the same, and a ruling may settle the tie.
- `min_yes`: the yes votes that a motion needs besides its share: a number, or a share of all members.
- `abstention_ceiling`: the share of abstentions and blanks that leaves the question undecided, as `>1/2` or `>=1/2`.
- `abstentions_of`: what that is a share of, as for `of`; by default `took_part`.
- `quota_required`: STV gives no seat without a quota.
- `none_of_these`: the number of the option that stands for electing nobody.
- `none_of_these_eliminated`: a ranked count eliminates that option like a candidate.

The roll is the one at the close, and of it only those who may answer the question. In a meeting it has the members
who were present at the opening. Elsewhere `members` means the roll.
"""

import re
from collections.abc import Collection, Mapping
from fractions import Fraction
from itertools import permutations
from typing import Any, NamedTuple, cast

from ..definitions.percentages import as_fraction
from ..definitions.question import DefinitionError, Question, checking, rule_error
from ..franchise import Franchise
from ..weight import in_units, joined
from .result_types import Result
from .traits import methods_with, traits_of

MOTION = "motion"
CONDITIONS = (
    "quorum",
    "quorum_by",
    "quorum_of",
    "needs",
    "of",
    "ties",
    "none_of_these",
    "count_by",
    "min_yes",
    "abstention_ceiling",
    "abstentions_of",
    "quota_required",
    "conditions",
    "none_of_these_eliminated",
    "half_suffices",
)
SHORT_FORM = ("needs", "of", "count_by", "min_yes")
MAJORITY_RULES = ("conditions", *SHORT_FORM)
MAX_CONDITIONS = 20
DEFAULTS = {
    "count_by": "weight",
    "needs": ">1/2",
    "of": "yes_no",
    "quorum_by": "heads",
    "ties": "lot",
    "abstentions_of": "took_part",
}
MOST_VOTES = 9_000_000
"""The most whole votes that a threshold can name: with nine decimals they must stay below 2^53."""
_SHARE = re.compile("(>=|>|)([1-9][0-9]{0,3})/([1-9][0-9]{0,3})")


class Electorate(NamedTuple):
    """A number of voters, and the sum of their weights."""

    voters: int
    weight: int


Electorates = Electorate | Mapping[str, Electorate]
"""A roll: one electorate, or that of each group."""


def electorates(voters: Mapping[Franchise, int], decimals: int) -> dict[str, Electorate]:
    """The electorate of each group, from so many `voters` of each franchise."""
    groups: dict[str, Electorate] = {}
    for (weight, group), alike in voters.items():
        before = groups.get(group, Electorate(0, 0))
        groups[group] = Electorate(before.voters + alike, before.weight + alike * in_units(weight, decimals))
    return groups


def entitled(question: Question, roll: Electorates, group: str = "") -> Electorate:
    """Those on the roll who may answer the question, or only those of them in one `group`."""
    if isinstance(roll, Electorate):
        return roll
    parts = [part for name, part in roll.items() if question.is_for(name) and group in ("", name)]
    return Electorate(sum(part.voters for part in parts), sum(part.weight for part in parts))


class Share(NamedTuple):
    """At least `part` of `whole`, or more than that."""

    part: int
    whole: int
    is_more: bool

    @property
    def fraction(self) -> Fraction:
        return Fraction(self.part, self.whole)

    def of(self, votes: int) -> int:
        """The fewest that are this share of so many.

        >>> Share(2, 3, is_more=False).of(33), Share(2, 3, is_more=True).of(33)
        (22, 23)
        """
        return votes * self.part // self.whole + 1 if self.is_more else -(-votes * self.part // self.whole)


def read_share(rule: str, value: object) -> Share:
    """Raises DefinitionError."""
    match = _SHARE.fullmatch(value) if isinstance(value, str) else None
    may_be_number = rule in ("quorum", "min_yes")
    is_minimum = may_be_number or rule == "threshold"
    if not match or not (is_minimum or match[1]):
        with checking(f"/rules/{rule}"):
            as_fraction(value)  # It says what is wrong with a percentage.
        such = "such as '1/4', or a number from 1" if may_be_number else "such as '>1/2' or '>=2/3'"
        raise rule_error(rule, "bad_share", f"rule {rule!r} must be a share {such}, not {value!r}")
    share = Share(int(match[2]), int(match[3]), match[1] == ">")
    if share.of(share.whole) > share.whole:
        raise rule_error(rule, "never_met", f"rule {rule!r} can never be met: {value} is more than all")
    return share


class CountScope(NamedTuple):
    """The ballots of one `group`, or of all, counted `by` weight or by heads."""

    by: str
    group: str = ""


class Condition(NamedTuple):
    """Within its scope, a motion or a winner `needs` a number of whole votes, or a share `of` some base."""

    needs: str | int
    of: str
    by: str = "weight"
    group: str = ""

    @property
    def scope(self) -> CountScope:
        return CountScope(self.by, self.group)

    @property
    def share(self) -> Share | None:
        return read_share("needs", self.needs) if isinstance(self.needs, str) else None

    @property
    def is_of_roll(self) -> bool:
        """Whether its base includes those who did not vote."""
        return self.of in ("roll", "members")


def conditions_of(question: Question) -> list[Condition]:
    """All that a motion or a winner must meet, however the rules state it. Empty where the most votes win.

    >>> rules = {"needs": ">=2/3", "count_by": "both"}
    >>> [tuple(condition) for condition in conditions_of(Question("?", "motion", ["Yes", "No"], 1, rules))]
    [('>=2/3', 'yes_no', 'weight', ''), ('>=2/3', 'yes_no', 'heads', '')]
    """
    rules, of = cast("dict[str, Any]", question.rules), rule_of(question, "of")
    if "conditions" in rules:
        return [Condition(**{"of": of} | stated) for stated in rules["conditions"]]
    if not traits_of(question.method).is_motion and "needs" not in rules:
        return []
    bars = [Condition(rule_of(question, "needs"), of)]
    if isinstance(least := rules.get("min_yes"), str):
        bars.append(Condition(least if least.startswith(">") else f">={least}", "members"))
    elif least:
        bars.append(Condition(least, of))
    count_by = rule_of(question, "count_by")
    return [bar._replace(by=by) for by in ("weight", "heads") if count_by in (by, "both") for bar in bars]


def lists_conditions(question: Question) -> bool:
    """Whether its result lists the figures of each condition. Otherwise one base serves them all."""
    return "conditions" in question.rules or isinstance(question.rules.get("min_yes"), str)


def meets_conditions(result: Result, option: int) -> bool:
    """Whether an option meets all the conditions that the result lists."""
    return all(count["votes"].get(str(option), 0) >= count["needed"] for count in result.get("conditions", ()))


def main_scope(question: Question) -> CountScope:
    """What the result's rounds count: everybody's weight, unless all conditions go by heads."""
    return CountScope("heads" if {condition.by for condition in conditions_of(question)} == {"heads"} else "weight")


def has_simple_majority(question: Question) -> bool:
    """Whether an even split is a tie: all conditions count the same votes, and the highest share is a half."""
    conditions = conditions_of(question)
    highest = max((condition.share.fraction for condition in conditions if condition.share), default=0)
    return 2 * highest == 1 and {condition.scope for condition in conditions} == {main_scope(question)}


def groups_counted_apart(question: Question) -> set[str]:
    """The groups whose own totals the result shows."""
    return {condition.group for condition in conditions_of(question)} - {""}


def groups_named(question: Question) -> set[str]:
    """All that must be on the roll, also for the further rounds that its rules announce."""
    rounds = cast("list[dict[str, Any]]", question.rules.get("further_rounds", []))
    later = {stated.get("group", "") for further in rounds for stated in further.get("conditions", ())}
    return {*question.groups, *groups_counted_apart(question), *later} - {""}


def can_pass_outvoted(question: Question, groups: Collection[str] = ("",)) -> bool:
    """Whether a motion could pass with more No than Yes: of some of the roll's `groups`, no majority is asked."""
    bound = {
        condition.group
        for condition in conditions_of(question)
        if condition.share and 2 * condition.share.fraction >= 1
    }
    return (
        traits_of(question.method).is_motion
        and "" not in bound
        and not bound.issuperset(question.groups or groups or [""])
    )


def bases_for(question: Question) -> tuple[str, ...]:
    """What a share can be of, from the smallest base to the largest."""
    return "yes_no" if traits_of(question.method).is_motion else "counted", "took_part", "roll", "members"


def rule_of(question: Question, rule: str) -> str:
    default = "counted" if rule == "of" and not traits_of(question.method).is_motion else DEFAULTS[rule]
    return str(question.rules.get(rule, default))


def blank_means_abstain(question: Question) -> bool:
    """A motion with only Yes and No offers the blank answer as "Abstain"."""
    return traits_of(question.method).is_motion and not question.options[2:]


def none_of(question: Question) -> int | None:
    """The number of the option "none of these"."""
    return question.number("none_of_these") if "none_of_these" in question.rules else None


def check_conditions(question: Question) -> None:
    """Raises DefinitionError for a rule that makes no sense, or none with this method."""
    rules, is_motion = question.rules, traits_of(question.method).is_motion
    wholes = bases_for(question)
    choices = {"quorum_by": ("heads", "weight"), "quorum_of": ("roll", "members"), "ties": ("lot", "open", "decide")}
    for rule, words in {
        "of": wholes,
        "abstentions_of": wholes,
        "count_by": ("weight", "heads", "both"),
        **choices,
    }.items():
        if rule in rules and rules[rule] not in words:
            raise rule_error(rule, "bad_value", f"rule {rule!r} must be one of {', '.join(words)}", allowed=list(words))
    if (quorum := rules.get("quorum")) is not None and not (type(quorum) is int and quorum > 0):
        read_share("quorum", quorum)
    if "conditions" in rules:
        _check_list(question)
    if "needs" in rules:
        if not traits_of(question.method).takes_majority:
            others = ", ".join(methods_with(lambda traits: traits.takes_majority))
            detail = f"rule 'needs' is for {others}: {question.method} gives nobody a share of the votes"
            raise rule_error("needs", "not_for_method", detail)
        read_share("needs", rules["needs"])
    elif "of" in rules and not is_motion:
        raise rule_error("of", "no_effect", "rule 'of' says what 'needs' is a share of: give that too")
    if is_motion and "none_of_these" in rules:
        raise rule_error("none_of_these", "not_for_method", "motion has no rule 'none_of_these': it elects nobody")
    _check_further_thresholds(question)
    if is_motion and "ties" in rules:
        _check_casting_vote(question)
    if "count_by" in rules and not is_motion:
        raise rule_error("count_by", "not_for_method", "rule 'count_by' is for motions")
    if (main_scope(question).by, rules.get("quorum_by")) == ("heads", "weight"):
        detail = "a question that is counted by heads has its quorum by heads too"
        raise rule_error("quorum_by", "rules_conflict", detail)
    if "none_of_these" in rules:
        _check_none(question)
    if "none_of_these_eliminated" in rules:
        _check_elimination(question)


def _check_list(question: Question) -> None:
    listed = question.rules["conditions"]
    if traits_of(question.method).marking != "one" or question.seats != 1:
        raise rule_error("conditions", "not_for_method", "rule 'conditions' is for a motion, or one seat by plurality")
    if rule := next((rule for rule in SHORT_FORM if rule in question.rules), ""):
        raise rule_error(rule, "no_effect", f"rule {rule!r} has no effect beside 'conditions': state it there")
    if not isinstance(listed, list) or not 1 <= len(listed) <= MAX_CONDITIONS:
        raise rule_error("conditions", "bad_value", f"rule 'conditions' is a list of 1 to {MAX_CONDITIONS} conditions")
    for number, stated in enumerate(listed):
        with checking(f"/rules/conditions/{number}", f"condition {number + 1}"):
            _check_condition(question, stated)


def _check_condition(question: Question, stated: object) -> None:
    if not isinstance(stated, dict) or "needs" not in stated or stated.keys() - Condition._fields:
        raise DefinitionError("a condition has 'needs', and may have 'of', 'by' and 'group'", cause="bad_value")
    if type(stated["needs"]) is not int:
        try:
            read_share("needs", stated["needs"])
        except DefinitionError as error:
            raise DefinitionError(str(error), **error.grounds | {"field": "/needs"}) from error
    elif not 1 <= stated["needs"] <= MOST_VOTES:
        detail = f"a number of votes must be from 1 to {MOST_VOTES}"
        raise DefinitionError(detail, cause="out_of_range", values={"least": 1, "most": MOST_VOTES}, field="/needs")
    elif "of" in stated:
        raise DefinitionError("'of' has no effect on a number of votes: give a share", cause="no_effect", field="/of")
    for part, words in (("of", bases_for(question)), ("by", ("weight", "heads"))):
        if stated.get(part, words[0]) not in words:
            detail = f"{part!r} must be one of {', '.join(words)}"
            raise DefinitionError(detail, cause="bad_value", values={"allowed": list(words)}, field=f"/{part}")
    if "group" in stated and not (isinstance(group := stated["group"], str) and group and question.is_for(group)):
        raise DefinitionError(
            "'group' must name a group that may answer the question", cause="bad_value", field="/group"
        )


def check_each_matters(question: Question) -> None:
    """Raises DefinitionError for a listed condition that is met whenever another one is. This is for drafts."""
    conditions = conditions_of(question) if "conditions" in question.rules else []
    for (other, harder), (number, easier) in permutations(enumerate(conditions), 2):
        if harder.scope == easier.scope and _implies(harder, easier, bases_for(question)):
            detail = f"condition {number + 1} has no effect: it is met whenever condition {other + 1} is"
            raise DefinitionError(
                detail, cause="no_effect", values={"rule": "conditions"}, field=f"/rules/conditions/{number}"
            )


def _implies(harder: Condition, easier: Condition, bases: tuple[str, ...]) -> bool:
    if (high := harder.share) and (low := easier.share):
        is_as_high = (high.fraction, high.is_more) >= (low.fraction, low.is_more)
        return is_as_high and bases.index(harder.of) >= bases.index(easier.of)
    return isinstance(harder.needs, int) and isinstance(easier.needs, int) and harder.needs >= easier.needs


def _check_elimination(question: Question) -> None:
    rule = "none_of_these_eliminated"
    if not isinstance(question.rules[rule], bool):
        raise rule_error(rule, "bad_value", f"rule {rule!r} must be true or false")
    if not traits_of(question.method).transfers or "none_of_these" not in question.rules:
        raise rule_error(rule, "no_effect", f"rule {rule!r} is for irv, stv and meek with the rule 'none_of_these'")


def _check_casting_vote(question: Question) -> None:
    if question.rules["ties"] != "decide":
        raise rule_error("ties", "bad_value", "rule 'ties' of a motion can only be 'decide': otherwise a tie fails")
    if not has_simple_majority(question):
        raise rule_error("ties", "no_effect", "rule 'ties' needs a single, simple majority: no other ends in a tie")


def _check_further_thresholds(question: Question) -> None:
    rules = question.rules
    if "min_yes" in rules and not traits_of(question.method).is_motion:
        raise rule_error("min_yes", "not_for_method", "rule 'min_yes' is for motions")
    if type(rules.get("min_yes", 1)) is not int:
        read_share("min_yes", rules["min_yes"])
    if not 1 <= question.number("min_yes", 1) <= MOST_VOTES:
        raise rule_error("min_yes", "bad_value", f"rule 'min_yes' must be from 1 to {MOST_VOTES}")
    if "half_suffices" in rules and not (traits_of(question.method).is_motion and rules["half_suffices"] is True):
        raise rule_error("half_suffices", "bad_value", "rule 'half_suffices' can only be true, and is for motions")
    if "abstention_ceiling" in rules:
        read_share("abstention_ceiling", rules["abstention_ceiling"])
    elif "abstentions_of" in rules:
        detail = "rule 'abstentions_of' says what 'abstention_ceiling' is a share of: give that too"
        raise rule_error("abstentions_of", "no_effect", detail)
    if "quota_required" in rules and not (
        traits_of(question.method).quota == "fixed" and isinstance(rules["quota_required"], bool)
    ):
        raise rule_error("quota_required", "not_for_method", "rule 'quota_required' is true or false, and is for stv")


def _check_none(question: Question) -> None:
    number, options = question.rules["none_of_these"], len(question.options)
    if type(number) is not int or number not in range(options):
        detail = "rule 'none_of_these' must be the number of an option, from 0: add one that says so"
        raise rule_error("none_of_these", "bad_value", detail)
    if number == question.rules.get("drop_in_round_1"):
        detail = "'none of these' is never eliminated, so it cannot be dropped in round 1"
        raise rule_error("drop_in_round_1", "rules_conflict", detail)
    if question.seats >= options + len(question.declared):
        raise rule_error("seats", "too_few_candidates", "there are more seats than candidates besides 'none of these'")


def needs_roll(question: Question) -> bool:
    is_of_roll = any(condition.is_of_roll for condition in conditions_of(question))
    is_of_roll |= question.rules.get("abstentions_of") in ("roll", "members")
    return is_of_roll or isinstance(question.rules.get("quorum"), str)


def measured(question: Question, people: Electorate) -> int:
    """These people as the quorum counts them."""
    return people.voters if rule_of(question, "quorum_by") == "heads" else people.weight


def quorum_decimals(question: Question, decimals: int) -> int:
    """The decimals of what the quorum counts, if weights have so many."""
    return 0 if rule_of(question, "quorum_by") == "heads" else decimals


def quorum_whole(question: Question, roll: Electorate, members: Electorate) -> Electorate:
    """Those of whom the quorum is a share."""
    return members if question.rules.get("quorum_of") == "members" else roll


def quorum_of(question: Question, roll: Electorate, decimals: int = 0) -> int | None:
    """How many must take part, or None without a quorum. A quorum that is a number means whole votes."""
    quorum = question.rules.get("quorum")
    if isinstance(quorum, str):
        return read_share("quorum", quorum).of(measured(question, roll))
    return in_units(quorum, quorum_decimals(question, decimals)) if isinstance(quorum, int) else None


def surely_voted(began: Mapping[int, int], unfinished: int) -> Electorate:
    """The fewest who have voted, if so many of each weight `began`, and nobody knows which of them are `unfinished`.

    >>> surely_voted({1: 4, 10: 2}, unfinished=1)
    Electorate(voters=5, weight=14)
    """
    voters = weight = 0
    for one in sorted(began, reverse=True):
        doubtful = max(0, min(unfinished, began[one]))
        unfinished -= doubtful
        voters, weight = voters + began[one] - doubtful, weight + one * (began[one] - doubtful)
    return Electorate(voters, weight)


def check_quorum(question: Question, roll: Electorates, decimals: int = 0) -> None:
    """Raises DefinitionError if not even the whole roll would be a quorum, or have the votes that a condition needs."""
    rule = "conditions" if "conditions" in question.rules else "min_yes"
    for needs, _, by, group in conditions_of(question):
        people = entitled(question, roll, group)
        if isinstance(needs, int) and needs > (
            votes := people.voters if by == "heads" else joined(people.weight, decimals)
        ):
            whole = f'the group "{group}"' if group else "the whole roll"
            raise rule_error(
                rule, "never_met", f"rule {rule!r} can never be met: {needs} is more than {whole}, {votes}"
            )
    roll = entitled(question, roll)
    quorum, most = question.rules.get("quorum"), joined(measured(question, roll), quorum_decimals(question, decimals))
    if isinstance(quorum, int) and quorum > most:
        whole = "the whole roll of its groups" if question.groups else "the whole roll"
        detail = f"rule 'quorum' can never be met: {quorum} is more than {whole}, {most}"
        raise rule_error("quorum", "never_met", detail)
