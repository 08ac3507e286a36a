"""From a count to a verdict: the rules in `.conditions` take away seats that the method gave.

A result to which any of them applies has a `verdict`. That of an election is `elected` or `nobody`, unless a rule
leaves a seat open. Then it names the last of these that does: `no_majority`, `none_of_these`, `tied`, `undecided` (too
many abstentions), `no_quorum`. `winners` has only those who keep their seats, and `margin` is at most the votes by
which a rule was met or missed.

With `needs` the result has the `whole` that `of` names, and with a quorum it has `quorum`.
"""

from collections.abc import Sequence
from decimal import Decimal

from ..definitions.question import Question
from .condition_counts import base_of, expressed
from .conditions import (
    CONDITIONS,
    Electorate,
    lists_conditions,
    main_scope,
    measured,
    needs_roll,
    none_of,
    quorum_of,
    quorum_whole,
    read_share,
    rule_of,
)
from .heads import double_majority
from .method import result, seats_of
from .motion import carried_or_not
from .result_types import QuorumBy, Result, Round, VerdictName
from .traits import traits_of


def decide(
    question: Question,
    counted: Result,
    voters: int,
    roll: Electorate | None,
    members: Electorate | None = None,
    heads: Result | None = None,
) -> Result:
    """The result with its verdict. `voters`: the number of valid ballots. `members`: all those of a meeting.
    `heads`: the count by heads, where both majorities are needed.

    Raises ValueError if the roll is missing, or the figures of listed conditions (see `judge_question`).
    """
    if not traits_of(question.method).is_motion and question.rules.keys().isdisjoint(CONDITIONS):
        return counted
    if roll is None and needs_roll(question):
        raise ValueError("the verdict of this question depends on the roll")
    if lists_conditions(question) and "conditions" not in counted:
        raise ValueError("the verdict of this question depends on the figures of its conditions")
    present = Electorate(voters, counted["ballots"])
    roll = roll or present
    members = members or roll
    of, unit = rule_of(question, "of"), main_scope(question).by
    judge = carried_or_not if traits_of(question.method).is_motion else judge_election
    decided = judge(question, counted, base_of(of, unit, counted, roll, members))
    if heads:
        decided = double_majority(decided, carried_or_not(question, heads, base_of(of, "heads", heads, roll, members)))
    if "abstention_ceiling" in question.rules:
        whole = base_of(rule_of(question, "abstentions_of"), unit, counted, roll, members)
        decided = _with_abstentions(question, decided, whole)
    if (needed := quorum_of(question, quorum_whole(question, roll, members), counted.get("decimals", 0))) is None:
        return decided
    reached = measured(question, present)
    by: QuorumBy = "heads" if rule_of(question, "quorum_by") == "heads" else "weight"
    decided["quorum"] = {"by": by, "needed": needed, "reached": reached}
    if reached < needed:
        return _without_quorum(decided) | {"margin": needed - reached}
    return decided | {"margin": min(decided["margin"], reached - needed + 1)}


def _without_quorum(decided: Result) -> Result:
    void = _only(decided, [], "no_quorum")
    if "lists" in void:
        void["rounds"] = list(map(_untied, void["rounds"]))
        void["lists"] = [entry | {"seats": 0} for entry in void["lists"]]
    return void


def _with_abstentions(question: Question, decided: Result, whole: int) -> Result:
    abstaining = decided["ballots"] - expressed(decided)
    ceiling = max(1, read_share("abstention_ceiling", question.rules["abstention_ceiling"]).of(whole))
    decided = decided | {"abstentions": {"votes": abstaining, "ceiling": ceiling}}
    if abstaining >= ceiling:
        return _only(decided, [], "undecided") | {"margin": abstaining - ceiling + 1}
    return decided | {"margin": min(decided["margin"], ceiling - abstaining)}


def judge_election(question: Question, counted: Result, whole: int) -> Result:
    """The result by majority, "none of these" and ties. `whole` is what the majority is a share of."""
    decided = counted | {"verdict": "elected" if counted["winners"] else "nobody"}
    if "lists" in counted:  # Their count leaves a tie open by itself.
        return decided | {"verdict": "tied"} if _broken_by(counted["rounds"][0]) == "open" else decided
    if "needs" in question.rules:
        decided = _by_majority(question, decided, whole)
    winners = decided["winners"]
    has_bar = question.rules.get("quota_required") or "conditions" in counted
    if has_bar and len(winners) < question.seats and counted["ballots"] > counted["blank"]:
        decided["verdict"] = "no_majority"
    if (none := none_of(question)) in winners:
        margin = decided["margin"] if seats_of(question) == 1 else 0
        decided = _only(decided, winners[: winners.index(none)], "none_of_these") | {"margin": margin}
    return decided if rule_of(question, "ties") == "lot" else without_lots(decided)


def _by_majority(question: Question, counted: Result, whole: int) -> Result:
    """A runoff has gone on until two were left. It ends with the first round in which the winner has enough."""
    needed, winners = max(1, read_share("needs", question.rules["needs"]).of(whole)), counted["winners"]
    rounds = [entry | {"threshold": max(int(entry["threshold"]), needed)} for entry in counted["rounds"]]
    for entry in rounds[:-1]:
        if winners and _lead(entry, winners[0]) >= 0:
            rounds = [*rounds[: entry["round"] - 1], _untied(entry) | {"elected": winners, "eliminated": []}]
            break
    decided = counted | result(question, counted["ballots"], counted["blank"], rounds, winners) | {"whole": whole}
    leads = {winner: _lead(rounds[-1], winner) for winner in winners}
    decided["margin"] = min([decided["margin"], *(lead + 1 if lead >= 0 else -lead for lead in leads.values())])
    staying = [winner for winner in winners if leads[winner] >= 0]
    is_short = len(staying) < seats_of(question) and counted["ballots"] > counted["blank"]
    return _only(decided, staying, "no_majority") if is_short else decided


def _lead(entry: Round, option: int) -> int:
    return int(entry["votes"][str(option)]) - int(entry["threshold"])


def without_lots(counted: Result) -> Result:
    """Whoever the lot put before a loser loses the seat. The count ends there, unless others are elected later."""
    winners, rounds, lucky = counted["winners"], [], set[int]()
    for entry in counted["rounds"]:
        won = favoured(entry, winners) if _broken_by(entry) == "lot" else set()
        rounds.append(entry | {"tie": entry["tie"] | {"chosen": [], "broken_by": "open"}} if won else entry)
        lucky |= won
    if not lucky:
        return counted
    decided = _only(counted | {"rounds": rounds}, [winner for winner in winners if winner not in lucky], "tied")
    rounds = decided["rounds"]
    first_open = next(entry for entry in rounds if _broken_by(entry) == "open")
    end = max(entry["round"] for entry in rounds if entry["elected"] or entry is first_open)
    return decided | {"rounds": [*rounds[: end - 1], rounds[end - 1] | {"eliminated": []}], "margin": 0}


def _broken_by(entry: Round) -> str:
    return entry["tie"]["broken_by"] if "tie" in entry else ""


def favoured(entry: Round, winners: Sequence[int]) -> set[int]:
    """The winners whom this round's tie put before a loser."""
    tied, chosen = set(entry["tie"]["options"]), set(entry["tie"]["chosen"])
    ahead = tied - chosen if chosen and chosen <= set(entry["eliminated"]) else chosen
    return ahead.intersection(winners) if tied.difference(ahead, winners) else set()


def swayed(entry: Round, winners: Sequence[int]) -> set[int]:
    """The winners who may owe their seat to this round's tie, also if it was between two losers."""
    return favoured(entry, winners) or (set(winners) if _ends_a_chance(entry) else set())


def _ends_a_chance(entry: Round) -> bool:
    """Whether the tie put somebody out who could have reached the final, or caught up with the next one."""
    tie = entry["tie"]
    level = Decimal(entry["votes"][str(tie["options"][0])])
    if "finalists" in entry:
        return level > 0
    if not set(tie["chosen"]).intersection(entry["eliminated"]):
        return False
    votes = [Decimal(figure) for figure in entry["votes"].values()]
    together = sum(figure for figure in votes if figure <= level)
    return any(level < figure <= together for figure in votes)


def _only(counted: Result, winners: list[int], verdict: VerdictName) -> Result:
    """The result in which only these stay elected. A tie that elected only others has decided nothing."""
    gone, rounds = set(counted["winners"]) - set(winners), []
    for entry in counted["rounds"]:
        chosen = set(entry["tie"]["chosen"] if "tie" in entry else ())
        is_idle = chosen and chosen <= gone.intersection(entry["elected"])
        elected = [option for option in entry["elected"] if option not in gone]
        rounds.append((_untied(entry) if is_idle else entry) | {"elected": elected})
    return counted | {"rounds": rounds, "winners": winners, "verdict": verdict}


def _untied(entry: Round) -> Round:
    untied = entry.copy()
    untied.pop("tie", None)
    return untied
