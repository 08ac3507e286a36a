"""The figures of a question's conditions: the votes in each one's scope, its base, and the votes that it needs."""

from collections.abc import Mapping, Sequence

from ..definitions.question import Question
from ..weight import in_units
from .conditions import Condition, Electorate, conditions_of, main_scope, meets_conditions
from .lot import Lot
from .method import elect_by_votes, result
from .result_types import ConditionCount, Figure, Result
from .traits import traits_of


def base_of(of: str, by: str, counted: Result, roll: Electorate, members: Electorate) -> int:
    """The votes that a share is `of`. The count and the electorates are those of its scope."""
    if of in ("roll", "members"):
        people = roll if of == "roll" else members
        return people.voters if by == "heads" else people.weight
    return counted["ballots"] if of == "took_part" else expressed(counted)


def expressed(counted: Result) -> int:
    """The votes without blanks and abstentions."""
    votes = counted["rounds"][0]["votes"]
    return (
        int(votes["0"]) + int(votes["1"])
        if traits_of(counted["method"]).is_motion
        else counted["ballots"] - counted["blank"]
    )


def count_condition(
    question: Question, condition: Condition, votes: Mapping[str, Figure], whole: int, decimals: int
) -> ConditionCount:
    """No condition is met without a vote. Where a motion needs half or more, a tie usually fails."""
    figures = {option: int(figure) for option, figure in votes.items()}
    if share := condition.share:
        needed = max(1, share.of(whole))
        if _tie_fails(question) and 2 * share.fraction >= 1 and 2 * needed == figures["0"] + figures["1"]:
            needed += 1
    else:
        needed = in_units(int(condition.needs), 0 if condition.by == "heads" else decimals)
    return {"votes": figures, "whole": whole, "needed": needed}


def _tie_fails(question: Question) -> bool:
    return traits_of(question.method).is_motion and not question.rules.keys() >= {"conditions", "half_suffices"}


def counts_in(question: Question, decided: Result) -> list[tuple[Condition, ConditionCount]]:
    """Each condition with its figures, whether the result lists them or not."""
    if "conditions" in decided:
        return list(zip(conditions_of(question), decided["conditions"], strict=True))
    counts = []
    for condition in conditions_of(question):
        part = decided.get("heads", decided) if condition.by == "heads" else decided
        votes, decimals = part["rounds"][-1]["votes"], part.get("decimals", 0)
        counts.append((condition, count_condition(question, condition, votes, part["whole"], decimals)))
    return counts


def spare_votes(counts: Sequence[ConditionCount], option: int) -> int:
    """By how many votes an option exceeds its hardest condition. It is negative if one is not met."""
    return min(count["votes"][str(option)] - count["needed"] for count in counts)


def with_threshold(question: Question, counted: Result, counts: Sequence[ConditionCount]) -> Result:
    """The conditions on the main count give it a `threshold`, the highest, and a `whole`, that of the first."""
    scope, pairs = main_scope(question), zip(conditions_of(question), counts, strict=True)
    main = [count for condition, count in pairs if condition.scope == scope]
    entry = counted["rounds"][0] | {"threshold": max((count["needed"] for count in main), default=0)}
    return counted | {"rounds": [entry], "whole": main[0]["whole"] if main else expressed(counted)}


def among_qualified(question: Question, counted: Result, lot: Lot) -> Result:
    """A plurality count whose seat goes to the most votes among those who meet all the conditions that it lists."""
    shown, counts = counted["rounds"][0]["votes"], counted["conditions"]
    standing = [option for option in map(int, shown) if option != question.other]
    votes = {option: int(shown[str(option)]) for option in standing if meets_conditions(counted, option)}
    entry = elect_by_votes(1, votes, 1, lot) | {"votes": shown}
    decided = counted | result(question, counted["ballots"], counted["blank"], [entry], entry["elected"])
    if votes:
        decided["margin"] = min(decided["margin"], spare_votes(counts, entry["elected"][0]) + 1)
    else:
        decided["margin"] = min((-spare_votes(counts, option) for option in standing), default=0)
    return with_threshold(question, decided, counts)
