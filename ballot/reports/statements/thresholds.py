"""The majorities, quorums and other conditions of a count, each with its own figures."""

from collections.abc import Iterator
from typing import NamedTuple

from msgspec.structs import replace

from ...voting.counting.condition_counts import counts_in
from ...voting.counting.conditions import Condition, blank_means_abstain, conditions_of, read_share, rule_of
from ...voting.counting.outcome import ConditionOutcome
from ...voting.counting.result_types import ConditionCount
from ...voting.counting.traits import traits_of
from ...voting.definitions.exact_half import even_split_fails
from ...voting.seating.finishing_order import VOID
from ..basis import DecidingCount
from ..catalogue import HALF, fraction, rounded_percent
from .model import Percentage, Phrase, RequiredShare, ResultStatement, Value, listed, phrase, state
from .names import bracketed, for_subject, for_unit, option_list, option_name, requirement, votes_of


class _Test(NamedTuple):
    is_met: bool
    phrases: list[Phrase]


def threshold_statements(
    count: DecidingCount, *, in_meeting: bool, has_shares: bool, lacks_quorum: bool
) -> list[ResultStatement]:
    """What was missed comes first, because it decided. `lacks_quorum`: too few were present at the meeting."""
    validity = [*_quorum(count), *_abstentions(count)]
    if lacks_quorum:
        validity.insert(0, _Test(False, [phrase("charts.quorum.absent")]))
    if lacks_quorum or count.outcome.verdict in VOID:
        majorities = []
    elif count.outcome.conditions:
        majorities = list(_conditions(count, in_meeting, has_shares))
    elif traits_of(count.question.method).is_motion:
        majorities = [*_motion_majority(count, in_meeting, has_shares), *_heads(count), *_minimum(count, has_shares)]
    else:
        majorities = list(_winning_majority(count, in_meeting, has_shares))
    if count.outcome.verdict == "tied" and traits_of(count.question.method).is_motion:
        majorities = [
            _Test(is_met, [phrase("charts.before_ruling", text=first), *more]) for is_met, (first, *more) in majorities
        ]
    tests = sorted([*majorities, *validity], key=lambda test: test.is_met)
    return [state("reason", "threshold", *test.phrases) for test in tests]


def _conditions(count: DecidingCount, in_meeting: bool, has_shares: bool) -> Iterator[_Test]:
    question = count.question
    has_heads = any(condition.by == "heads" for condition in conditions_of(question))
    for condition, explanation in _as_in_the_rules(count):
        scope: list[Value] = [condition.group] if condition.group else []
        if has_heads or has_shares:
            scope.append(phrase(f"condition.by.{condition.by}"))
        rule = bracketed(requirement(condition.needs, condition.of, in_meeting), listed(scope, ", ") if scope else None)
        options = sorted(map(int, condition.votes))
        votes = [listed([option_name(question, option), condition.votes[str(option)]], " ") for option in options]
        figures = phrase(
            "charts.condition",
            condition=rule,
            votes=listed(votes, " · "),
            needed=condition.needed,
            whole=condition.whole,
        )
        if not condition.met_by:
            yield _Test(False, [figures, *explanation, phrase("charts.condition.unmet")])
        elif traits_of(question.method).is_motion:
            yield _Test(True, [figures, *explanation, phrase("charts.condition.met")])
        else:
            yield _Test(
                True, [figures, phrase("charts.condition.met_by", names=option_list(question, condition.met_by))]
            )


def _as_in_the_rules(count: DecidingCount) -> Iterator[tuple[ConditionOutcome, list[Phrase]]]:
    """Yields each condition, with the sentence that it needs if the count asked for one vote more than its share.

    Where another condition fails an even split anyway, that vote decides nothing, and the figure is exactly half.
    """
    outcomes = count.outcome.conditions or []
    for (condition, figures), outcome in zip(counts_in(count.question, count.result), outcomes, strict=True):
        if not _is_raised(condition, figures):
            yield outcome, []
        elif even_split_fails(condition, conditions_of(count.question)):
            half = figures["needed"] - 1
            needed = votes_of(half, 0 if condition.by == "heads" else count.outcome.decimals)
            yield replace(outcome, needed=needed, met_by=[0] if figures["votes"]["0"] >= half else []), []
        else:
            yield outcome, [phrase("charts.yes.tie")]


def _is_raised(condition: Condition, figures: ConditionCount) -> bool:
    """Tells whether the count asked for one vote more than the share, so that a tie fails."""
    return condition.share is not None and figures["needed"] > max(1, condition.share.of(figures["whole"]))


def _motion_majority(count: DecidingCount, in_meeting: bool, has_shares: bool) -> Iterator[_Test]:
    if not (whole := count.outcome.deciding.whole):
        yield _Test(False, [phrase("charts.yes.none")])
        return
    yes, no, *_ = (votes_of(line.votes) for line in count.outcome.deciding.standing)
    needs = RequiredShare(rule_of(count.question, "needs"))
    of = rule_of(count.question, "of")
    limit = read_share("needs", needs.rule).fraction
    # The outcome's `needed` is the highest of all thresholds, so it may be that of `min_yes`.
    condition, figures = counts_in(count.question, count.result)[0]
    needed = votes_of(figures["needed"], count.outcome.decimals)
    is_at_limit = fraction(yes, whole) == limit
    is_endless = is_at_limit and (1000 * limit).denominator > 1  # No percentage says "exactly two thirds".
    share = needs.rule.lstrip(">=") if is_endless else Percentage(rounded_percent(yes, whole, [limit]))
    is_tie = is_at_limit and limit == HALF and needs.rule.startswith(">=") and yes == no and yes < needed
    rule = phrase("charts.yes.tie") if is_tie else phrase("charts.yes.needed", needs=needs)
    by_shares = has_shares or bool(count.outcome.heads)
    if of == "roll" and in_meeting:
        phrases = [phrase(for_unit("charts.yes.present", by_shares), yes=yes, whole=whole, needed=needed, needs=needs)]
        if _is_raised(condition, figures):
            phrases.append(phrase("charts.yes.tie"))
    elif of in ("roll", "members"):
        phrases = [phrase(for_unit(f"charts.yes.{of}", by_shares), share=share), rule]
    else:
        key = for_unit("charts.yes", by_shares)
        phrases = [
            phrase(f"{key}.abstentions" if of == "yes_no" and _has_abstentions(count) else key, share=share),
            rule,
        ]
    yield _Test(yes >= needed, phrases)


def _has_abstentions(count: DecidingCount) -> bool:
    outcome = count.outcome
    if blank_means_abstain(count.question):
        return outcome.blank > (outcome.paper.spoilt if outcome.paper else 0)
    return bool(outcome.deciding.standing[-1].votes)


def _heads(count: DecidingCount) -> Iterator[_Test]:
    if heads := count.outcome.heads:
        yield _Test(
            heads.yes >= heads.needed, [phrase("charts.by.heads", yes=heads.yes, no=heads.no, needed=heads.needed)]
        )


def _minimum(count: DecidingCount, has_shares: bool) -> Iterator[_Test]:
    if least := count.question.number("min_yes"):
        heads = count.outcome.heads
        is_met = votes_of(count.outcome.deciding.standing[0].votes) >= least and (not heads or heads.yes >= least)
        verdict = phrase("charts.condition.met" if is_met else "charts.condition.unmet")
        yield _Test(is_met, [phrase(for_unit("charts.yes.minimum", has_shares and not heads), count=least), verdict])


def _winning_majority(count: DecidingCount, in_meeting: bool, has_shares: bool) -> Iterator[_Test]:
    question = count.question
    outcome = count.outcome
    if outcome.needed is None or "needs" not in question.rules:
        return
    rule = rule_of(question, "needs")
    of = rule_of(question, "of")
    needs = RequiredShare(rule) if of == "counted" else requirement(rule, of, in_meeting)
    key = "charts.majority.shares" if has_shares else for_subject("charts.majority", question)
    text = phrase(key, needed=outcome.needed, whole=outcome.deciding.whole, needs=needs)
    yield _Test(outcome.verdict != "no_majority", [text])


def _quorum(count: DecidingCount) -> Iterator[_Test]:
    if quorum := count.outcome.quorum:
        # "More than half" says more than "500.001".
        needed = RequiredShare(str(count.question.rules["quorum"])) if quorum.by == "weight" else quorum.needed
        turnout = phrase(f"charts.quorum.{quorum.by}", count=quorum.reached)
        is_met = quorum.reached >= quorum.needed
        yield _Test(
            is_met, [phrase("charts.quorum" if is_met else "charts.quorum.not", turnout=turnout, needed=needed)]
        )


def _abstentions(count: DecidingCount) -> Iterator[_Test]:
    if abstentions := count.result.get("abstentions"):
        votes = votes_of(abstentions["votes"], count.outcome.decimals)
        ceiling = votes_of(abstentions["ceiling"], count.outcome.decimals)
        yield _Test(votes < ceiling, [phrase("charts.abstentions", votes=votes, ceiling=ceiling)])
