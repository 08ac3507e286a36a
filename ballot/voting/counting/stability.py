"""Whether further ballots could change an outcome, whatever they say.

The answer is no only where that is proven from the result. For ranked and graded methods it is therefore sometimes yes
although no such ballots exist. The outcome is the verdict and the set of winners. A tie counts as a change.
"""

from collections.abc import Callable, Mapping, Sequence

from ..definitions.question import Question
from .borda import points_of
from .condition_counts import count_condition, counts_in, spare_votes
from .conditions import none_of, read_share, rule_of
from .cumulative import per_candidate
from .heads import is_by_heads
from .method import seats_of
from .motion import NO, YES, motion_verdict
from .result_types import ConditionCount, Result, Round
from .score import max_score
from .star import STARS
from .traits import traits_of

_UNPROVEN = frozenset(("limits", "terms", "seat_names", "abstention_ceiling", "default_option", "quota_required"))
"""With these rules the outcome depends on more than the tests below look at."""


def could_change(question: Question, without: Result, final: Result, extra: int, ballots: int = 0) -> bool:
    """Whether the outcome could be another than the `final` one, if ballots with `extra` votes in all were marked
    otherwise or were not cast. `without` is the result of all other ballots. A count by heads needs the number of
    these `ballots`.
    """
    if not extra or final.get("verdict") == "no_quorum":
        return False
    if not _UNPROVEN.isdisjoint(question.rules):
        return True
    if (without.get("verdict"), set(without["winners"])) != (final.get("verdict"), set(final["winners"])):
        return True
    if traits_of(question.method).is_motion:
        return not _motion_holds(question, without, extra, ballots)
    holds = _HOLDS.get(traits_of(question.method).family)
    if without["ballots"] == without["blank"] or holds is None:
        return True
    if "conditions" in without:
        return not _conditions_hold(question, without, extra, ballots)
    if len(without["winners"]) < seats_of(question):
        return not _seats_stay_open(question, without, extra)
    return not holds(question, without, extra)


def _votes(entry: Round) -> dict[int, int]:
    """Whole votes, rounded down."""
    return {int(option): int(str(votes).partition(".")[0]) for option, votes in entry["votes"].items()}


def _losers(question: Question, result: Result) -> set[int]:
    return _votes(result["rounds"][0]).keys() - {*result["winners"], question.other}


def _largest_whole(question: Question, result: Result, extra: int) -> int:
    whole = result["whole"]
    return whole if rule_of(question, "of") in ("roll", "members") else whole + extra


def _needed(question: Question, result: Result, extra: int) -> int:
    """The votes that a winner needs once all the extra ones are counted."""
    if "needs" not in question.rules:
        return 1
    return max(1, read_share("needs", question.rules["needs"]).of(_largest_whole(question, result, extra)))


def _with_more(
    question: Question, result: Result, extra: int, ballots: int, option: int | None
) -> list[ConditionCount]:
    """The conditions if all extra ballots were in the scope of each, and were for this option, or for somebody else."""
    counts = []
    for condition, count in counts_in(question, result):
        more = ballots if condition.by == "heads" else extra
        votes = {name: figure + more * (name == str(option)) for name, figure in count["votes"].items()}
        whole = count["whole"] + (0 if condition.is_of_roll else more)
        counts.append(count_condition(question, condition, votes, whole, result.get("decimals", 0)))
    return counts


def _motion_holds(question: Question, result: Result, extra: int, ballots: int) -> bool:
    worst = _with_more(question, result, extra, ballots, NO if result["winners"] else YES)
    return motion_verdict(question, worst) == result["verdict"]


def _conditions_hold(question: Question, result: Result, extra: int, ballots: int) -> bool:
    """The winner still meets them all, and nobody else can both meet them and catch up."""

    def meets(option: int, favoured: int | None) -> bool:
        return spare_votes(_with_more(question, result, extra, ballots, favoured), option) >= 0

    votes, more = _votes(result["rounds"][0]), ballots if is_by_heads(question) else extra
    best = sum(votes[winner] for winner in result["winners"])
    has_rival = any(votes[loser] + more >= best and meets(loser, loser) for loser in _losers(question, result))
    return not has_rival and all(meets(winner, None) for winner in result["winners"])


def _seats_stay_open(question: Question, result: Result, extra: int) -> bool:
    """Only marks show that nobody else can reach the majority."""
    if not traits_of(question.method).ticks or none_of(question) is not None:
        return False
    votes, needed = _votes(result["rounds"][0]), _needed(question, result, extra)
    stay_out = all(votes[loser] + extra < needed for loser in _losers(question, result))
    return stay_out and all(votes[winner] >= needed for winner in result["winners"])


def most_for_one(question: Question) -> int:
    """Returns the most that one ballot of weight 1 can add to one candidate's total."""
    traits = traits_of(question.method)
    if traits.points_by_rank:
        return points_of(question)[0]
    if traits.sums_scores:
        return max_score(question)
    return per_candidate(question) if traits.repeats_marks else 1


def _sums_hold(question: Question, result: Result, extra: int) -> bool:
    votes, most = _votes(result["rounds"][0]), extra * most_for_one(question)
    least = min(votes[winner] for winner in result["winners"])
    stay_behind = all(votes[loser] + most < least for loser in _losers(question, result))
    return stay_behind and least >= _needed(question, result, extra)


def _runoff_holds(question: Question, result: Result, extra: int) -> bool:
    """Follows the rounds that must come whatever the extra ballots say, to one in which the winner is out of reach."""
    [winner], rounds = result["winners"], [_votes(entry) for entry in result["rounds"]]
    dropped = {question.rules.get("drop_in_round_1"), question.other} - {None}
    certain: list[dict[int, int]] = []
    for place, votes in enumerate(rounds):
        is_start = place <= bool(dropped)
        if not is_start and not any(_must_follow(earlier, votes, extra) for earlier in certain):
            continue
        if 2 * votes[winner] > sum(votes.values()) + extra and votes[winner] >= _needed(question, result, extra):
            return True
        if place or not dropped:
            certain.append(votes)
    return False


def _must_follow(earlier: Mapping[int, int], later: Mapping[int, int], extra: int) -> bool:
    """Those who leave in between have together too few votes to overtake anybody who stays."""
    leaving = sum(votes for option, votes in earlier.items() if option not in later)
    return leaving + extra < min(earlier[option] for option in later)


def _quotas_hold(question: Question, result: Result, extra: int) -> bool:
    """Every winner has the largest possible quota in first preferences, or there is nobody else."""
    votes, valid = _votes(result["rounds"][0]), result["ballots"] - result["blank"] + extra
    quota = valid // (seats_of(question) + 1) + 1
    return not _losers(question, result) or all(votes[winner] >= quota for winner in result["winners"])


def _pairs_hold(question: Question, result: Result, extra: int) -> bool:
    wins, losers = result["pairwise"], _losers(question, result)
    return all(wins[winner][loser] > wins[loser][winner] + extra for winner in result["winners"] for loser in losers)


def _grades_hold(question: Question, result: Result, extra: int) -> bool:
    grades, losers = result["grades"], _losers(question, result)
    return all(_stays_ahead(grades[winner], grades[loser], extra) for winner in result["winners"] for loser in losers)


def _stays_ahead(winner: Sequence[int], loser: Sequence[int], extra: int) -> bool:
    """Compares the majority gauges if every extra vote gives the winner the worst grade, and the loser the best."""
    low, high = [*winner[:-1], winner[-1] + extra], [loser[0] + extra, *loser[1:]]
    grade, rival = _median(low), _median(high)
    if grade != rival:
        return grade < rival
    return max(sum(low[:grade]), sum(high[grade + 1 :])) > max(sum(high[:grade]), sum(low[grade + 1 :]))


def _median(grades: Sequence[int]) -> int:
    return next(grade for grade in range(len(grades)) if 2 * sum(grades[: grade + 1]) > sum(grades))


def _finals_hold(question: Question, result: Result, extra: int) -> bool:
    """For each seat the same two reach the final, and the same one wins it."""
    for entry in result["rounds"]:
        votes = _votes(entry)
        ahead, most = (entry["finalists"], extra * STARS) if "finalists" in entry else (entry["elected"], extra)
        least = min(votes[option] for option in ahead)
        if any(votes[option] + most >= least for option in votes if option not in ahead):
            return False
    return True


def _transfers_hold(question: Question, result: Result, extra: int) -> bool:
    holds = _quotas_hold if traits_of(question.method).quota else _runoff_holds
    return holds(question, result, extra)


_HOLDS: dict[str | None, Callable[[Question, Result, int], bool]] = {
    "sums": _sums_hold,
    "transfers": _transfers_hold,
    "pairs": _pairs_hold,
    "medians": _grades_hold,
    "finalists": _finals_hold,
}
"""Whether the winners, who fill all seats, stay the same. For a family that is not listed, nothing is proven."""
