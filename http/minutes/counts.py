"""The count that gave the seats, and the annex with all other counts."""

import dataclasses
from collections.abc import Iterable, Iterator

from msgspec.structs import replace

from ...reports.basis import DecidingCount, as_recounted
from ...reports.catalogue import Catalogue
from ...reports.count import CountReport
from ...reports.decisions import apportioned_lists, departed, fills_vacancy
from ...reports.document import Block, HeadingBlock, paragraph
from ...reports.statements.count import count_statements, counts_shares
from ...reports.statements.minutes import before_departure
from ...reports.statements.model import only
from ...reports.statements.names import for_subject
from ...reports.wording import worded
from ...voting.seating.decision import Decision
from ...voting.seating.decision_types import DEPARTURES, FurtherCount, Seat
from .record import VoteRecord


def round_number(vote: VoteRecord, decision: Decision) -> int:
    return [link.election for link in decision.rounds].index(vote.id) + 1


def own_count(vote: VoteRecord, number: int, recount: FurtherCount | None) -> DecidingCount:
    """This vote's signed count of a question, or one of its recounts."""
    decision = vote.results.decision_of(number)
    signed = replace(vote.results.signed_count(number), round=round_number(vote, decision))
    return as_recounted(replace(decision, recounts=[recount] if recount else []), signed)


def seating_recount(vote: VoteRecord, number: int) -> FurtherCount | None:
    """The recount that gave the seats, or None if the signed count did. One that only filled a vacancy did not."""
    decision = vote.results.decision_of(number)
    recounts = (recount for recount in reversed(decision.recounts) if recount.round == round_number(vote, decision))
    return next((recount for recount in recounts if not fills_vacancy(decision, recount)), None)


def count_report(words: Catalogue, vote: VoteRecord, count: DecidingCount) -> CountReport:
    return CountReport(
        words,
        count.question,
        count.result,
        count.outcome,
        is_recount=count.is_recount,
        is_weighted=counts_shares(vote.results, count.question),
        invalid=vote.results.accounting.invalid or 0,
    )


def seating_report(words: Catalogue, vote: VoteRecord, number: int, count: DecidingCount) -> CountReport:
    """Reports the count that gave the seats, with what came of its candidates."""
    report = count_report(words, vote, count)
    if vote.results.annulled:
        return report
    decision = vote.results.decision_of(number)
    seats = [seat for seat in decision.seats if seat.round == count.round]
    leavers = {
        candidate.name: words(f"minutes.mark.{candidate.reason if candidate.reason in DEPARTURES else 'passed_over'}")
        for candidate in decision.passed_over
        if candidate.name in count.winners or decision.lists
    }
    favoured = _favoured_by_rulings(vote, number)
    holders = {seat.name: words(_mark_of(seat, count, favoured, decision.by_lot)) for seat in seats}
    return dataclasses.replace(report, holders=holders, leavers=leavers, lists=apportioned_lists(decision))


def _favoured_by_rulings(vote: VoteRecord, number: int) -> set[str]:
    """Returns those who won a tie of this round by a ruling, unless it only put winners in order."""
    decision = vote.results.decision_of(number)
    winners = {*(seat.name for seat in decision.seats if not seat.replaces), *departed(decision)}
    return {
        name
        for ruling in vote.results.rulings
        if (ruling.kind, ruling.election, ruling.question) == ("tie", vote.id, number)
        and not (ruling.taken_back or winners.issuperset(ruling.candidates))
        for name in ruling.chosen
    }


def _mark_of(seat: Seat, count: DecidingCount, favoured: set[str], by_lot: bool) -> str:
    """Returns the key of the message that says how this seat was won."""
    if seat.replaces:
        return "minutes.mark.successor"
    if seat.name in favoured:
        return for_subject("minutes.mark.ruling", count.question)
    lucky = {count.question.candidates[option] for tie in count.decisive_lots for option in tie.options}
    return for_subject("minutes.mark.lot" if by_lot and seat.name in lucky else "minutes.mark.elected", count.question)


def other_counts(words: Catalogue, votes: Iterable[VoteRecord]) -> Iterator[Block]:
    for vote in votes:
        for number, decision in enumerate(vote.results.decision or ()):
            if blocks := list(_history(words, vote, number, decision)):
                yield from (HeadingBlock(vote.results.questions[number].text, 2), *blocks)


def _history(words: Catalogue, vote: VoteRecord, number: int, decision: Decision) -> Iterator[Block]:
    """The other counts, and the result before somebody left if the present decision no longer explains it."""
    ordinal = round_number(vote, decision)
    recounts = [recount for recount in decision.recounts if recount.round == ordinal]
    shown = seating_recount(vote, number)
    if own_count(vote, number, shown).is_recount:
        yield from paragraph(words("minutes.first_count"))
        yield from _count(words, vote, number, None)
    for recount in recounts:
        if recount != shown and recount.result and recount.without:
            yield from paragraph(words("decision.recount", names=words.join(recount.without)))
            yield from _count(words, vote, number, recount)
    if vote.before_departures and (earlier := vote.before_departures[number]):
        yield from paragraph(worded(words, *before_departure(earlier, decision, ordinal)))


def _count(words: Catalogue, vote: VoteRecord, number: int, recount: FurtherCount | None) -> Iterator[Block]:
    count = own_count(vote, number, recount)
    report = count_report(words, vote, count)
    remarks = only(count_statements(vote.results, number, count), "count", "method")
    yield from paragraph(report.method(), report.ballots(), worded(words, *remarks), style="detail")
    yield from report.tables()
