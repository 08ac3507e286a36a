"""What the minutes say of one ballot: who took part, and each question's decision and count."""

from collections.abc import Iterator
from datetime import datetime

from babel.dates import format_date
from msgspec.structs import replace

from ...reports.basis import moved_up
from ...reports.catalogue import Catalogue, fraction
from ...reports.decisions import (
    decision_sentences,
    fills_vacancy,
    for_subject,
    last_recounts,
    open_reason,
    ruling_sentence,
)
from ...reports.document import Block, TextBlock, paragraph
from ...reports.rounds import change_sentences
from ...voting.anonymity import Exposure
from ...voting.counting.conditions import conditions_of
from ...voting.definitions.moment import from_time, zone_of
from ...voting.scheme import is_named_vote
from ...voting.seating.decision_types import Ruling
from ..views.corrections import CorrectionView
from ..views.rulings import RulingView
from .counts import count_report, round_number
from .people import exclusion_table, roll_call_table
from .record import MinutesRecord, VoteRecord

WITH_TICKS = ("plurality", "approval")
OTHER_VERDICTS = {"quorum": "opening", "majority": "opening", "no_majority": "open"}
OFFLINE_CAVEATS = {
    "on_paper": "minutes.paper.matter",
    "on_slips": "minutes.paper.matter",
    "by_hand": "minutes.hands.matter",
    "slips_and_hands": "minutes.slips_and_hands.matter",
}


class VoteWriter:
    def __init__(self, words: Catalogue, record: MinutesRecord) -> None:
        self.words, self.record = words, record
        self._zone = zone_of(record.election.time_zone or "UTC")

    def dated(self, time: datetime | None) -> str:
        """With year and zone, because paper is read elsewhere and years later."""
        if time is None:
            return ""
        local = time.astimezone(self._zone)
        day = format_date(local.date(), "long", self.words.locale)
        day = day.replace("1 ", "1er ", 1) if (self.words.language, local.day) == ("fr", 1) else day
        return self.words("minutes.time", day=day, time=f"{local:%H:%M}", zone=local.tzname() or "")

    def clock(self, time: datetime | None) -> str:
        """On the day that the meeting began, the time alone."""
        began = self.record.meeting and self.record.meeting.view.began_at
        if time and began and time.astimezone(self._zone).date() == began.astimezone(self._zone).date():
            return f"{time.astimezone(self._zone):%H:%M}"
        return self.dated(time)

    def share(self, part: float, whole: float, needed: float | None = None) -> str:
        limits = [fraction(needed, whole)] if needed else []
        return self.words("minutes.of", part=part, whole=whole, share=self.words.percent(part, whole, limits))

    def took_part(self, vote: VoteRecord) -> str:
        figures = vote.results.accounting
        quorums = (outcome.quorum for outcome in vote.results.outcome or ())
        needed = next((quorum.needed for quorum in quorums if quorum and quorum.by == "heads"), None)
        return self.share(figures.cast + figures.on_paper, figures.roll, needed)

    def turnout(self, vote: VoteRecord) -> Iterator[str]:
        """How those who took part voted."""
        words, results = self.words, vote.results
        if count := results.accounting.on_paper:
            key, parts = f"minutes.{offline_form(vote)}", {"slips": slips_in(vote), "hands": count - slips_in(vote)}
            votes = results.tally["paper"]["votes"] if results.tally and "paper" in results.tally else count
            if votes != count and results.outcome and (share := results.outcome[0].paper) and share.votes != count:
                yield words(f"{key}.votes", count=count, votes=share.votes, **parts)
            else:
                yield words(key, count=count, **parts)
        if vote.by_proxy:
            yield words("minutes.by_proxy", count=vote.by_proxy)
        if results.accounting.invalid:
            yield words("minutes.invalid", count=results.accounting.invalid)
        if results.accounting.silent:
            yield words("minutes.unfinished", count=results.accounting.silent)

    def secrecy(self, vote: VoteRecord) -> str:
        words, results = self.words, vote.results
        if is_named_vote(vote.election.scheme):
            return words("minutes.named")
        if vote.election.meeting and results.accounting.on_paper > slips_in(vote):
            key = "minutes.secret.hands" if results.accounting.cast or slips_in(vote) else "minutes.hands"
        else:
            key = "minutes.secret"
        offline = slips_in(vote) if vote.election.meeting else results.accounting.on_paper
        ballots = results.accounting.cast + offline
        few, alone = (min(count, ballots) for count in exposure_of(vote))  # Those include unfinished votes.
        exposed = {
            "minutes.alone": alone,
            "minutes.exposed": few - alone,
            "minutes.paper.exposed": results.paper.exposed if results.paper else 0,
        }
        exceptions = [words(cause, count=count) for cause, count in exposed.items() if count]
        is_nobodys_secret = 0 < ballots <= sum(exposed.values())
        key = "minutes.secret.form" if exceptions and key == "minutes.secret" else key
        if is_nobodys_secret:
            return " ".join([words("minutes.hands.open"), *exceptions] if key == "minutes.secret.hands" else exceptions)
        return " ".join([words(key), *exceptions])

    def circumstances(self, vote: VoteRecord) -> Iterator[Block]:
        """For a vote of a meeting, or a further round: when it was held, who was there, and who took part."""
        words, results = self.words, vote.results
        times = {"from": self.clock(results.began), "to": self.clock(results.ended)}
        held = words("minutes.held" if results.ended else "minutes.held.unclosed", **times)
        took_part = words("minutes.took_part", share=self.took_part(vote))
        sentences = [held, self.secrecy(vote), *self._presence(vote), took_part, *self.turnout(vote)]
        yield TextBlock(" ".join(sentences) if results.tally else held, "detail")
        yield from exclusion_table(words, self.record, vote)

    def _presence(self, vote: VoteRecord) -> Iterator[str]:
        words, presence = self.words, vote.presence
        if presence is None or self.record.meeting is None:
            return
        yield words("minutes.present", present=presence.present, members=presence.members)
        if vote.represented:
            yield words("minutes.present.how", own=presence.present - vote.represented, represented=vote.represented)
        is_weighted = (presence.present_weight, presence.members_weight) != (presence.present, presence.members)
        by_weight = is_weighted and self.record.meeting.view.quorum_by == "weight"
        if is_weighted:
            share = self.share(presence.present_weight, presence.members_weight, presence.needed if by_weight else None)
            yield words("minutes.present.votes", share=share)
        if presence.has_quorum:
            yield words("minutes.quorate")
        if presence.needed is not None:
            yield words("minutes.quorum.votes" if by_weight else "minutes.quorum.members", count=presence.needed)

    def wording(self, vote: VoteRecord, number: int) -> Iterator[Block]:
        """The full text of a question, and the notices that correct it."""
        if text := vote.results.questions[number].full_text:
            yield TextBlock(text, "quote")
        yield from (TextBlock(notice, "notice") for notice in self.notices(vote, number))

    def notices(self, vote: VoteRecord, number: int) -> Iterator[str]:
        """A notice stands beside every question of its ballot, unless the committee says which one it concerns."""
        for notice in vote.results.notices:
            if self.record.remarks.notices.get(str(notice.index), number) == number:
                yield self.words("decision.notice", text=notice.text)

    def verdict(self, vote: VoteRecord, number: int, *, with_figures: bool = True) -> list[str]:
        """The decision on a question, and whatever would be misleading to leave out."""
        words, results = self.words, vote.results
        if results.annulled:
            return [words("charts.annulled"), words("charts.annulled.reason", reason=results.annulled)]
        if results.decision is None:
            return [words("minutes.vote.cancelled" if results.status == "cancelled" else "minutes.uncounted")]
        decision = results.decision[number] if with_figures else replace(results.decision[number], recounts=[])
        verdict, *reasons = decision_sentences(words, results.questions[number], decision)
        if decision.verdict == "carried" and not decision.seats and self.is_amended(vote, number):
            verdict = words("minutes.carried.amended")
        return [verdict, *reasons]

    def is_amended(self, vote: VoteRecord, number: int) -> bool:
        """Whether the wording that was decided on is not the one that was first moved."""
        return len({(held.text, held.full_text) for held in vote.results.rounds[number]}) > 1

    def warnings(self, vote: VoteRecord, number: int) -> Iterator[str]:
        """The caveats that could change the decision. All others are in the annex."""
        words, results = self.words, vote.results
        if results.outcome is None or results.annulled:
            return
        if not results.final:
            yield words("charts.disputed" if results.disputed else "charts.notyet")
        if vote.presence and vote.presence.has_quorum is False:
            yield words("minutes.inquorate")
        if other := results.at_opening[number] if results.at_opening else None:
            verdict = words(f"charts.{OTHER_VERDICTS.get(other.verdict, 'verdict')}.{other.verdict}")
            yield words(f"charts.opening.{other.of}", voters=other.voters, verdict=verdict)
        if results.accounting.silent and results.basis[number].unfinished == "possible":
            yield words("decision.unfinished", count=results.accounting.silent)

    def decision_and_count(self, vote: VoteRecord, number: int) -> Iterator[Block]:
        """A round that another followed states only its own count. The decision stands with the last one."""
        words, results = self.words, vote.results
        verdict = self.verdict(vote, number)
        if results.tally is None or results.outcome is None or results.decision is None:
            yield TextBlock(" ".join(verdict), "decision")
            return
        decision, report = results.decision[number], count_report(words, vote, number)
        ordinal = round_number(vote, decision)
        winners = [seat.name for seat in decision.seats if seat.round == ordinal and not seat.replaces]
        for held in results.rounds[number][ordinal - 1 : ordinal]:
            yield from paragraph(*change_sentences(words, ordinal, held.changes, bool(vote.election.meeting)))
        if results.annulled or ordinal == len(decision.rounds):
            yield TextBlock(verdict[0], "decision")
            yield from paragraph(*verdict[1:])
        else:
            reason = open_reason(words, report.question, report.outcome.verdict)
            elected = words(for_subject("minutes.round.elected", report.question), names=words.join(winners))
            yield from paragraph(elected if winners else "", reason, words("minutes.round.followed"))
        paper, votes = report.outcome.paper, report.outcome.counted + report.outcome.blank
        decisive = results.basis[number].paper == "possible" and paper and paper.votes < votes and not results.annulled
        on_paper = [words(OFFLINE_CAVEATS[offline_form(vote)])]
        moved = moved_up(decision, ordinal, report.question, results.tally["questions"][number])
        yield from paragraph(words("minutes.moved_up", names=words.join(moved)) if moved else "", *report.sentences())
        yield from paragraph(*self.warnings(vote, number), *(on_paper if decisive else []))
        is_by_most = ordinal > 1 and report.question.method in WITH_TICKS and not conditions_of(report.question)
        recount = last_recounts(decision).get(ordinal)
        is_for_vacancy = recount is not None and fills_vacancy(decision, recount)
        remarks = [words("minutes.vacancy")] if is_for_vacancy else report.below_quota(winners)
        method = [report.method(), words("minutes.round.most") if is_by_most else "", *remarks]
        yield from paragraph(*method, *report.limits(), *report.minor_lots(), style="detail")
        yield from report.tables()
        yield from roll_call_table(words, self.record, vote, number)
        yield from self.rulings(vote, number)

    def rulings(self, vote: VoteRecord, number: int) -> Iterator[Block]:
        words = self.words
        for ruling in vote.results.rulings:
            if ruling.question != number or self._round_before(vote, ruling) != vote.id:
                continue
            text = ruling_sentence(words, Ruling(number, ruling.kind, ruling.candidates, ruling.chosen), ruling.reason)
            yield TextBlock(words("minutes.ruling", time=self.clock(ruling.at), text=text))
            if back := ruling.taken_back:
                yield TextBlock(words("minutes.ruling.taken_back", time=self.clock(back.at), reason=back.reason))

    def _round_before(self, vote: VoteRecord, ruling: RulingView) -> str:
        """The id of the last round that had ended by then. A ruling can be recorded with any round of its contest."""
        decisions = (vote.results.decision or [])[ruling.question : ruling.question + 1]
        rounds = {link.election for decision in decisions for link in decision.rounds}
        ended = {from_time(held.results.ended): held.id for held in self.record.votes if held.id in rounds}
        return ended.get(max((time for time in ended if time <= from_time(ruling.at)), default=0), vote.id)

    def corrections(self, corrections: list[CorrectionView]) -> Iterator[Block]:
        """Each is worded by the message for its kind, as on the pages."""
        for made in corrections:
            key = "corrected.notice.off" if made.kind == "notice" and not made.text else f"corrected.{made.kind}"
            times = {"from": self.dated(made.before), "to": self.dated(made.after)}
            text = self.words(key, text=made.text or "", count=made.count or 0, **times)
            when = " \N{EN DASH} ".join(dict.fromkeys(map(self.clock, (made.at, made.last_at or made.at))))
            yield TextBlock(self.words("minutes.correction", time=when, text=text))


def note(text: str) -> list[Block]:
    """What the committee wrote, if anything."""
    return [TextBlock(text, verbatim=True)] if text else []


def slips_in(vote: VoteRecord) -> int:
    return vote.results.paper.slips if vote.results.paper else 0


def offline_form(vote: VoteRecord) -> str:
    """How those voted who did not vote online. It is a key of `OFFLINE_CAVEATS`."""
    if not vote.election.meeting:
        return "on_paper"
    if not slips_in(vote):
        return "by_hand"
    return "on_slips" if slips_in(vote) == vote.results.accounting.on_paper else "slips_and_hands"


def exposure_of(vote: VoteRecord) -> Exposure:
    """The online ballots that may not be secret, and a meeting's paper slips."""
    results = vote.results
    slips = [warning.ballots for warning in results.secrecy if warning.cause == "paper" and vote.election.meeting]
    return Exposure(results.exposed + sum(slips), results.alone + slips.count(1))


def first_rounds_in(vote: VoteRecord) -> list[int]:
    """The numbers of its questions that continue no earlier one."""
    decisions = vote.results.decision
    return [
        at for at, _ in enumerate(vote.results.questions) if not decisions or round_number(vote, decisions[at]) == 1
    ]


def own_corrections(vote: VoteRecord) -> list[CorrectionView]:
    """Without those that the minutes state elsewhere: beside the verdict, or once for the whole meeting."""
    beside = {notice.index for notice in vote.results.notices}
    return [
        made
        for made in vote.election.corrections
        if not made.on_list and made.kind != "annulled" and made.index not in beside
    ]
