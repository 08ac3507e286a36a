"""One count of a question: its thresholds, withdrawals, written names and figures."""

from collections.abc import Iterator
from decimal import Decimal

from ...voting.counting.conditions import blank_means_abstain, rule_of
from ...voting.counting.heads import is_by_heads
from ...voting.counting.outcome import RoundOutcome, left_blank
from ...voting.counting.traits import traits_of
from ...voting.definitions.question import Question
from ...voting.harmless import plain
from ...voting.seating.decision_types import Decision
from ..basis import DecidingCount
from ..record import ResultRecord
from .doubts import effect_of
from .lists import list_figures
from .model import Phrase, ResultStatement, Value, in_round, listed, phrase, state
from .names import for_unit, option_list, option_name, shortened, totals_are_shares, votes_of
from .thresholds import threshold_statements
from .ties import tie_statements

MOST_FIGURES = 12


def count_statements(record: ResultRecord, number: int, count: DecidingCount) -> list[ResultStatement]:
    decision = record.decision_of(number)
    has_shares = counts_shares(record, count.question)
    is_last = count.round >= len(decision.rounds)
    lacks_quorum = is_last and decision.verdict == "no_quorum" and count.outcome.verdict != "no_quorum"
    statements = [
        *threshold_statements(count, in_meeting=record.in_meeting, has_shares=has_shares, lacks_quorum=lacks_quorum),
        *(state("reason", "count", remark) for remark in _remarks(count)),
        *_withdrawals(count, has_shares),
        *tie_statements(record, number, count, has_shares=has_shares),
        *_caption(count, decision),
        *(state("figure", "votes", stage) for stage in _votes(count, has_shares)),
        state("figure", "total", *_totals(count, has_shares)),
        *_paper(record, number, count),
    ]
    return in_round(count.round, statements)


def counts_shares(record: ResultRecord, question: Question) -> bool:
    return record.poll.has_shares and not is_by_heads(question)


def written_winners(count: DecidingCount) -> list[Phrase]:
    """A written name that has the most votes belongs to the verdict, which would mislead without it."""
    names = (written for written in count.outcome.passed_over if written.most)
    return [phrase("charts.written.most", name=plain(written.name), count=written.votes) for written in names]


def count_title(count: DecidingCount, decision: Decision) -> ResultStatement:
    """Tells a further count from the election's signed one."""
    phrases = [phrase("decision.round", number=count.round)] if len(decision.rounds) > 1 else []
    if count.is_recount and (left_out := count.result.get("withdrawn")):
        phrases.append(phrase("decision.recount", names=option_list(count.question, left_out["options"])))
    if len(phrases) > 1:
        phrases = [phrase("charts.standing", label=phrases[0], figures=phrases[1])]
    return state("figure", "heading", *(phrases or [phrase("decision.by_ruling")]))


def _caption(count: DecidingCount, decision: Decision) -> Iterator[ResultStatement]:
    passed_over = {candidate.name for candidate in decision.passed_over}
    if not decision.lists and (names := [name for name in count.winners if name in passed_over]):
        yield state("figure", "caption", phrase("decision.includes", names=listed(names)))


def _remarks(count: DecidingCount) -> Iterator[Phrase]:
    if (count_by := rule_of(count.question, "count_by")) != "weight":
        yield phrase(f"motion.count_by.{count_by}")
    if turnout := count.outcome.turnout:
        groups = listed(count.question.groups)
        yield phrase("charts.groups", groups=groups, voters=turnout.voters, entitled=turnout.entitled)
    for written in count.outcome.passed_over:
        if not written.most:
            yield phrase("charts.written.many", name=plain(written.name), count=written.votes)


def _withdrawals(count: DecidingCount, has_shares: bool) -> Iterator[ResultStatement]:
    question = count.question
    if not ((withdrawn := count.outcome.withdrawn) and withdrawn.options):
        return
    phrases = [phrase("charts.withdrawn", names=option_list(question, withdrawn.options))]
    # Papers with several ticks are entered as totals, which do not tell what else a paper marked.
    traits = traits_of(question.method)
    has_several_ticks = traits.marking == "some" or traits.repeats_marks
    if traits.has_lists and traits.repeats_marks:
        phrases.append(phrase("charts.lists.withdrawn"))
    if withdrawn.votes and not count.is_recount and not has_several_ticks:
        phrases.append(phrase(for_unit("charts.withdrawn.votes", has_shares), votes=withdrawn.votes))
    yield state("reason", "count", *phrases)


def _votes(count: DecidingCount, has_shares: bool) -> Iterator[Phrase]:
    """Grades, comparisons and the transfers between several seats need a table instead."""
    traits = traits_of(count.question.method)
    deciding = count.outcome.deciding
    if deciding.unit == "options_beaten" or count.question.grades:
        return
    is_in_shares = totals_are_shares(count.question, has_shares) and deciding.unit == "votes"
    unit = phrase("charts.shares" if is_in_shares else f"charts.{deciding.unit}")
    if traits.has_lists:
        yield list_figures(count, unit)
        return
    if traits.transfers:  # In a recount, those who are left out have passed their votes on.
        yield _stage(count, count.outcome.rounds[0], unit if count.is_recount else phrase("charts.first_preferences"))
    if not traits.transfers or (deciding.round > 1 and count.question.seats == 1):
        yield _stage(count, deciding, unit)


def _stage(count: DecidingCount, stage: RoundOutcome, label: Value) -> Phrase:
    if stage.round > 1 or (count.is_recount and traits_of(count.question.method).transfers):
        label = listed([phrase("charts.round", round=stage.round), label], " · ")
    digits = max(3, count.outcome.decimals)
    figures: list[Value] = [
        listed([option_name(count.question, line.option), shortened(line.votes, digits)], ": ")
        for line in stage.standing[:MOST_FIGURES]
    ]
    if len(stage.standing) > MOST_FIGURES:
        figures.append("…")
    return phrase("charts.standing", label=label, figures=listed(figures, " · "))


def _totals(count: DecidingCount, has_shares: bool) -> Iterator[Phrase]:
    """The count has spoilt papers among the blank votes, and knows their number but not their weight."""
    paper = count.outcome.paper
    spoilt = paper.spoilt if paper else 0
    is_separable = not (paper and spoilt and paper.votes != paper.ballots)
    blank = Decimal(str(left_blank(count.question, count.outcome))) - (spoilt if is_separable else 0)
    unit = ".shares" if has_shares else "" if traits_of(count.question.method).marking == "one" else ".ballots"
    yield phrase(f"charts.counted{unit}", count=count.outcome.counted)
    if traits_of(count.question.method).repeats_marks:
        yield phrase("charts.given", count=count.outcome.deciding.whole)
    if blank and is_separable and blank_means_abstain(count.question):
        yield phrase(for_unit("charts.abstained", has_shares), votes=votes_of(blank))
    elif blank:
        yield phrase(f"charts.blank{unit}", count=votes_of(blank))
    if spoilt:
        yield phrase("charts.spoilt" if is_separable else "charts.paper.spoilt", count=spoilt)
    if count.invalid:
        yield phrase("charts.invalid", count=count.invalid)


def _paper(record: ResultRecord, number: int, count: DecidingCount) -> Iterator[ResultStatement]:
    outcome = count.outcome
    if not (paper := outcome.paper):
        return
    influence = record.basis_of(number).paper if count.is_own else "unknown"
    has_shares = counts_shares(record, count.question)
    votes: Value = paper.ballots if has_shares else paper.votes
    if traits_of(count.question.method).repeats_marks:
        votes = phrase("charts.ballots", count=votes)
    if has_shares:
        votes = phrase("charts.with_shares", ballots=votes, shares=paper.votes)
    if record.in_meeting:  # Elsewhere `paper_statements` says it once for all questions.
        yield state("figure", "paper", phrase("decision.paper", votes=votes))
    # If all voted on paper, it goes without saying that the papers decided.
    is_part = paper.votes < votes_of(count.result["ballots"], outcome.decimals)
    effect = [effect_of(influence)] if count.is_own and is_part else []
    key = "charts.paper" if record.in_meeting else "charts.paper.ballots"
    yield state("figure", "trust", phrase(key, votes=votes), *effect)


def paper_statements(record: ResultRecord) -> list[ResultStatement]:
    """Says once for a whole election that its figures include the paper ballots.

    It gives no number if some figures are those of another round, which had its own.
    """
    ballots = record.tally["paper"]["ballots"] if record.tally and "paper" in record.tally else 0
    if record.in_meeting or not ballots:
        return []
    if any(not count.is_own for basis in record.basis for count in basis.counts):
        return [state("figure", "paper", phrase("charts.paper.included.rounds"))]
    return [state("figure", "paper", phrase("charts.paper.included", count=ballots))]
