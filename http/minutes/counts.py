"""The count that a decision rests on, and the annex with those that came before it."""

from collections.abc import Collection, Iterable, Iterator

from msgspec.structs import replace

from ...reports.basis import DecidingCount, as_recounted
from ...reports.catalogue import Catalogue
from ...reports.count import CountReport
from ...reports.decisions import departed, explanations, last_recounts
from ...reports.document import Block, HeadingBlock, paragraph
from ...voting.counting.heads import is_by_heads
from ...voting.seating.decision import Decision
from .record import VoteRecord


def round_number(vote: VoteRecord, decision: Decision) -> int:
    return [link.election for link in decision.rounds].index(vote.id) + 1


def count_report(words: Catalogue, vote: VoteRecord, number: int, other: Decision | None = None) -> CountReport:
    """The count on which a question's decision rests, or on which this `other` one would."""
    results, tally = vote.results, vote.results.tally
    assert tally and results.outcome and results.decision
    question, result, decision = results.questions[number], tally["questions"][number], results.decision[number]
    signed = DecidingCount(round_number(vote, decision), question, result, results.outcome[number])
    count = as_recounted(other or decision, signed)
    weights = {weight for weight, ballots in tally["weights"].items() if ballots}
    has_heavy_papers = "paper" in tally and tally["paper"]["votes"] != tally["paper"]["ballots"]
    is_weighted = bool(weights - {"1"} or has_heavy_papers or result.get("decimals"))
    return CountReport(
        words,
        question,
        count.result,
        count.outcome,
        is_recount=count.is_recount,
        is_weighted=is_weighted and not is_by_heads(question),
        invalid=tally["ballots"]["invalid"],
        in_meeting=bool(vote.election.meeting),
    )


def earlier_counts(words: Catalogue, votes: Iterable[VoteRecord]) -> Iterator[Block]:
    for vote in votes:
        for number, decision in enumerate(vote.results.decision or ()):
            if blocks := list(_history(words, vote, number, decision)):
                yield from (HeadingBlock(vote.results.questions[number].text, 2), *blocks)


def _history(words: Catalogue, vote: VoteRecord, number: int, decision: Decision) -> Iterator[Block]:
    """Every count but the last, and the result before somebody left if the present decision no longer explains it."""
    ordinal, earlier = round_number(vote, decision), vote.before_departures[number] if vote.before_departures else None
    holders = [seat.name for seat in earlier.seats if seat.round == ordinal] if earlier else []
    recounts = [recount for recount in decision.recounts if recount.round == ordinal]
    if count_report(words, vote, number).is_recount:
        yield from paragraph(words("minutes.first_count"))
        yield from _count(count_report(words, vote, number, replace(decision, recounts=[])))
    for recount in recounts[:-1]:
        if recount.result and recount.without:
            yield from paragraph(words("decision.recount", names=words.join(recount.without)))
            seated = holders if earlier and recount == last_recounts(earlier).get(ordinal) else []
            yield from _count(count_report(words, vote, number, replace(decision, recounts=[recount])), seated)
    if not (earlier and holders and departed(decision)):
        return
    is_explained = earlier.recounts == decision.recounts and set(earlier.passed_over) <= set(decision.passed_over)
    if len(departed(decision)) > 1 or not is_explained:
        held = words("minutes.before", name=departed(decision)[0], names=words.join(holders))
        yield from paragraph(held, *explanations(words, None, replace(earlier, rounds=[], recounts=[])))


def _count(report: CountReport, holders: Collection[str] = ()) -> Iterator[Block]:
    ties = [*report.decisive_ties(), *report.minor_lots()]
    yield from paragraph(report.method(), *report.below_quota(holders), *ties, style="detail")
    yield from report.tables()
