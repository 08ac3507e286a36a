"""An election by lists: each list's seats and people, and how the count shared the seats."""

from collections.abc import Iterator
from decimal import Decimal
from fractions import Fraction

from msgspec.structs import replace

from ...voting.counting.apportionment import claim_strength
from ...voting.counting.list_outcome import ListOutcome
from ...voting.counting.list_rules import formula_of, lists_of, passes_on, threshold_of
from ...voting.definitions.question import Question
from ...voting.seating.decision_types import Decision, ListSeats
from ..basis import DecidingCount
from ..catalogue import rounded_percent
from ..record import RulingView
from .model import Percentage, Phrase, RequiredShare, ResultStatement, Value, listed, phrase, state
from .names import bracketed, option_list, votes_of


def list_verdict(question: Question | None, decision: Decision) -> Iterator[Phrase]:
    """Gives each list's seats, and says why any are open."""
    lists = decision.lists or []
    if decision.verdict == "no_quorum":
        yield phrase("charts.verdict.no_quorum")
        return
    vacant = sum(map(_vacancies, lists))
    unassigned = decision.open_seats - vacant
    if seated := sorted((entry for entry in lists if entry.seats), key=lambda entry: -entry.seats):
        seats = (bracketed(entry.name, entry.seats) for entry in seated)
        yield phrase("charts.lists.seats", seats=listed(seats))
        if unassigned and not decision.tie:
            yield phrase("charts.seats.open", count=decision.open_seats)
        elif vacant:
            yield phrase("charts.lists.vacancies", count=vacant)
    elif not decision.tie:
        yield phrase("charts.unelected")
    if decision.tie:
        names = listed(_lists_with(question, decision.tie.candidates))
        yield phrase("charts.lists.open.tied", names=names, count=decision.tie.seats)
    elif decision.unfilled and unassigned:
        yield phrase(f"charts.lists.open.{decision.unfilled[0].reason}")


def _vacancies(entry: ListSeats) -> int:
    return entry.seats - len(entry.holders)


def _lists_with(question: Question | None, people: list[str]) -> list[str]:
    """Returns the names of these people's lists, in the ballot's order."""
    lists = lists_of(question) if question else []
    return [entry.name for entry in lists if not set(people).isdisjoint(entry.candidates)] or people


def holder_statements(decision: Decision) -> Iterator[ResultStatement]:
    """Names each list's holders and reserves, and the lists that cannot fill their seats."""
    for entry in decision.lists or ():
        if entry.holders:
            holders = phrase("charts.lists.holders", list=entry.name, names=listed(entry.holders))
            reserves = [phrase("charts.lists.reserves", names=listed(entry.reserves, ", "))] if entry.reserves else []
            yield state("reason", "decision", holders, *reserves)
        if _vacancies(entry):
            yield state("reason", "decision", phrase("charts.lists.short", list=entry.name, count=_vacancies(entry)))


def between_lists(question: Question, ruling: RulingView) -> RulingView:
    """Puts the lists in the place of their next people, whom a ruling on a tie names."""
    if ruling.kind != "tie":
        return ruling
    return replace(
        ruling, candidates=_lists_with(question, ruling.candidates), chosen=_lists_with(question, ruling.chosen)
    )


def apportionment_statements(count: DecidingCount, decision: Decision) -> Iterator[ResultStatement]:
    """States the formula, the threshold, the seats that passed on, and the ties."""
    question = count.question
    if "no_quorum" in (count.outcome.verdict, decision.verdict):
        return
    yield state("reason", "count", phrase(f"charts.lists.formula.{formula_of(question)}"))
    if "threshold" in question.rules:
        threshold = phrase("charts.lists.threshold", needs=RequiredShare(_in_hundredths(question)))
        below = [entry.option for entry in count.outcome.lists or () if not entry.admitted]
        missed = [phrase("charts.lists.missed", names=option_list(question, below))] if below else []
        yield state("reason", "count", threshold, *missed)
    for name in _passing_on(count):
        yield state("reason", "count", phrase("charts.lists.passed_on", list=name))
    if count.outcome.ties:
        yield state("reason", "count", *_tie(count, decision))
    yield from _seats_by_position(count, decision)


def _in_hundredths(question: Question) -> str:
    """Writes the threshold so that it reads as "10%" and not as "1/10", because it stands beside percentages."""
    threshold = threshold_of(question)
    if not threshold or 100 % threshold.whole or threshold.part == threshold.whole:
        return str(question.rules["threshold"])
    return f"{'>' if threshold.is_more else ''}{threshold.part * 100 // threshold.whole}/100"


def _seats_by_position(count: DecidingCount, decision: Decision) -> Iterator[ResultStatement]:
    """Names each list's last holder, if the first reserve has equally many personal votes."""
    votes = {count.question.candidates[line.option]: line.votes for line in count.outcome.deciding.standing}
    for entry in decision.lists or ():
        if entry.reserves and entry.reserves[0] in votes and votes[entry.holders[-1]] == votes[entry.reserves[0]]:
            names = {"name": entry.holders[-1], "other": entry.reserves[0], "list": entry.name}
            yield state("reason", "count", phrase("charts.lists.order", **names))


def _passing_on(count: DecidingCount) -> list[str]:
    """Returns the lists whose next claim is stronger than one that won, but which had nobody left for it."""
    question = count.question
    if not passes_on(question):
        return []
    lists = [entry for entry in count.outcome.lists or () if entry.admitted]

    def claim(entry: ListOutcome, won: int) -> Fraction:
        return claim_strength(formula_of(question), vote_units(count, entry), won, question.seats, admitted_votes=0)

    last_claims = [claim(entry, entry.seats - 1) for entry in lists if entry.seats]
    return [
        question.candidates[entry.option]
        for entry in lists
        if last_claims and claim(entry, entry.seats) > min(last_claims)
    ]


def _tie(count: DecidingCount, decision: Decision) -> Iterator[Phrase]:
    question = count.question
    [tie] = count.outcome.ties
    names = option_list(question, tie.options)
    chosen = option_list(question, tie.chosen)
    if tie.broken_by == "lot":
        yield from (phrase("charts.tie.lot", names=names, chosen=chosen), phrase("charts.lot.computer"))
        return
    yield phrase("charts.lists.tie", names=names)
    if tie.broken_by == "more_votes":
        yield phrase("charts.lists.tie.more_votes", names=chosen)
    elif exhausted := [option for option in tie.options if _has_run_out(count, decision, option)]:
        yield phrase("charts.lists.tie.candidate_left", names=option_list(question, exhausted))


def _has_run_out(count: DecidingCount, decision: Decision, option: int) -> bool:
    """Tells whether a tied list did not get the seat, and has nobody for it."""
    question = count.question
    [tie] = count.outcome.ties
    if tie.broken_by != "open":
        return option not in tie.chosen
    place = option - len(question.options)
    withdrawn = count.outcome.withdrawn.options if count.outcome.withdrawn else []
    leavers = {question.options[person] for person in withdrawn} | {leaver.name for leaver in decision.passed_over}
    standing = set(lists_of(question)[place].candidates) - leavers
    return len(standing) <= (decision.lists or [])[place].seats == (count.outcome.lists or [])[place].seats


def all_votes(count: DecidingCount) -> int | float:
    """Returns the votes of all lists."""
    return votes_of(sum(vote_units(count, entry) for entry in count.outcome.lists or ()), count.outcome.decimals)


def vote_units(count: DecidingCount, entry: ListOutcome) -> int:
    """Returns a list's votes without their decimal point."""
    return int(Decimal(str(entry.votes)).scaleb(count.outcome.decimals))


def list_percent(count: DecidingCount, entry: ListOutcome) -> float:
    """Returns a list's share of all votes, with enough decimals to tell it from the threshold."""
    threshold = threshold_of(count.question)
    return rounded_percent(entry.votes, all_votes(count), [threshold.fraction] if threshold else [])


def list_figures(count: DecidingCount, label: Value) -> Phrase:
    """Gives the votes of every list, the most first."""
    figures = []
    for entry in by_votes(count):
        votes = bracketed(entry.votes, Percentage(list_percent(count, entry)))
        figures.append(listed([count.question.candidates[entry.option], votes], ": "))
    return phrase("charts.standing", label=label, figures=listed(figures, " · "))


def by_votes(count: DecidingCount) -> list[ListOutcome]:
    return sorted(count.outcome.lists or (), key=lambda entry: -entry.votes)
