"""What the minutes say of one ballot: who took part, and each question's decision and count."""

from collections.abc import Iterator
from datetime import datetime
from itertools import takewhile

from babel.dates import format_date, get_timezone_name
from msgspec.structs import replace

from ...reports.basis import DecidingCount
from ...reports.catalogue import Catalogue, fraction
from ...reports.document import Block, TextBlock, paragraph
from ...reports.record import RulingView
from ...reports.statements import statements_of
from ...reports.statements.count import count_statements, paper_statements
from ...reports.statements.decision import ruling_statement
from ...reports.statements.doubts import unconfirmed_statement
from ...reports.statements.lists import between_lists
from ...reports.statements.minutes import interim_statement, is_explanation, table_statements
from ...reports.statements.model import ResultStatement, only
from ...reports.statements.rounds import as_withdrawal
from ...reports.wording import lines_of, worded
from ...voting.definitions.moment import from_time, zone_of
from ...voting.scheme import is_named_vote
from ...voting.seating.decision_types import Decision
from ..views.corrections import CorrectionView
from .counts import own_count, round_number, seating_recount, seating_report
from .people import exclusion_table
from .record import MinutesRecord, VoteRecord
from .secrecy import exposure_of, is_show_of_hands, secrecy_sentence, slips_in

HAND_OVERS = ("handed_over", "passed_on")


class VoteWriter:
    def __init__(self, words: Catalogue, record: MinutesRecord) -> None:
        self.words, self.record = words, record
        self._zone = zone_of(record.election.time_zone or "UTC")

    def dated(self, time: datetime | None) -> str:
        """With year and zone, because paper is read elsewhere and years later."""
        if time is None:
            return ""
        local = time.astimezone(self._zone)
        return self.words("minutes.time", day=self.day(time), time=f"{local:%H:%M}", zone=self._zone_name(local))

    def day(self, time: datetime) -> str:
        local = time.astimezone(self._zone)
        day = format_date(local.date(), "long", self.words.locale)
        return day.replace("1 ", "1er ", 1) if (self.words.language, local.day) == ("fr", 1) else day

    def _zone_name(self, local: datetime) -> str:
        """The language's own abbreviation if it has one, such as the German MEZ for CET."""
        name = get_timezone_name(local, "short", locale=self.words.locale)
        return name if name.isalpha() and name.isupper() else local.tzname() or ""

    def clock(self, time: datetime | None) -> str:
        """On the day that the meeting began, the time alone."""
        return f"{time.astimezone(self._zone):%H:%M}" if time and self._is_on_first_day(time) else self.dated(time)

    def _is_on_first_day(self, time: datetime) -> bool:
        began = self.record.meeting.view.began_at if self.record.meeting else None
        return began is not None and time.astimezone(self._zone).date() == began.astimezone(self._zone).date()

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
            yield words("charts.invalid", count=results.accounting.invalid)
        if results.accounting.silent:
            yield words("minutes.unfinished", count=results.accounting.silent)

    def secrecy(self, vote: VoteRecord) -> str:
        """Says how secret a vote was, and why, for minutes that cover only its election."""
        words, results = self.words, vote.results
        if is_show_of_hands(vote):
            return words("minutes.hands")
        if is_named_vote(vote.election.scheme):
            return words("minutes.named")
        has_hands = vote.election.meeting and results.accounting.on_paper > slips_in(vote)
        key = "minutes.secret.hands" if has_hands else "minutes.secret"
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
        if key == "minutes.secret" and (exceptions or results.poll.exposed_by_reentry):
            key = "minutes.secret.form"
        if is_nobodys_secret:
            return " ".join([words("minutes.hands.open"), *exceptions] if key == "minutes.secret.hands" else exceptions)
        return " ".join([words(key), *exceptions])

    def circumstances(self, vote: VoteRecord) -> Iterator[Block]:
        """For a vote of a meeting, or a further round. A meeting has the rest of `participation` in an annex."""
        words = self.words
        if not vote.results.tally:
            sentences = [self.period(vote)]
        elif self.record.meeting:
            sentences = [
                secrecy_sentence(words, vote),
                words("minutes.took_part", share=self.took_part(vote)),
                self._quorate(vote) or self._why_unbound(vote),
            ]
        else:
            sentences = [self.participation(vote), self.papers_included(vote), self.secrecy(vote)]
        yield from paragraph(*sentences, style="detail")
        yield from exclusion_table(words, self.record, vote)

    def quorum_at_declaration(self, item: VoteRecord) -> Iterator[Block]:
        """States who was present. A missing quorum is part of the verdict."""
        yield from paragraph(*self._presence(item), self._quorate(item), style="detail")

    def _quorate(self, vote: VoteRecord) -> str:
        return self.words("minutes.quorate") if vote.presence and vote.presence.has_quorum else ""

    def _why_unbound(self, vote: VoteRecord) -> str:
        """Explains why a vote counts although its sitting had no quorum."""
        election = vote.election
        if not vote.presence or vote.presence.has_quorum is not False or election.needs_quorum or vote.results.annulled:
            return ""
        if election.procedural:
            return ""  # Its result says so.
        earlier_votes = takewhile(lambda other: other.id != vote.id, self.record.votes)
        was_lifted = any(other.election.needs_quorum for other in earlier_votes)
        return self.words("minutes.unbound.lifted" if was_lifted else "minutes.unbound")

    def participation(self, vote: VoteRecord) -> str:
        """When a vote was held, who was there, and who took part."""
        took_part = self.words("minutes.took_part", share=self.took_part(vote))
        return " ".join([self.period(vote), *self._presence(vote), took_part, *self.turnout(vote)])

    def papers_included(self, vote: VoteRecord) -> str:
        """Says that the figures include the paper ballots, and who entered them."""
        if not paper_statements(vote.results):
            return ""
        key = "minutes.paper.included.named" if vote.tellers else "minutes.paper.included"
        return self.words(key, name=next(iter(vote.tellers), ""))

    def period(self, vote: VoteRecord) -> str:
        """Says when voting was open. Dates take other prepositions than times of day."""
        times = {"from": vote.results.began, "to": vote.results.ended}
        key = "minutes.held" if vote.results.ended else "minutes.held.unclosed"
        if all(self._is_on_first_day(time) for time in times.values() if time):
            return self.words(key, **{name: self.clock(time) for name, time in times.items()})
        return self.words(f"{key}.dated", **{name: self.dated(time) for name, time in times.items()})

    def _presence(self, vote: VoteRecord) -> Iterator[str]:
        words, presence = self.words, vote.presence
        if presence is None or self.record.meeting is None:
            return
        yield words("minutes.present", present=presence.present, members=presence.members)
        if vote.represented:
            yield words("minutes.present.how", represented=vote.represented)
        is_weighted = (presence.present_weight, presence.members_weight) != (presence.present, presence.members)
        by_weight = is_weighted and self.record.meeting.view.quorum_by == "weight"
        if is_weighted:
            share = self.share(presence.present_weight, presence.members_weight, presence.needed if by_weight else None)
            yield words("minutes.present.votes", share=share)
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

    def verdict(self, vote: VoteRecord, number: int) -> list[str]:
        """Words the decision on a question and what happens next, for the list of decisions."""
        statements = only(statements_of(vote.results, number), "decision", "next")
        if not statements:
            if vote.election.after_restore == "cancelled":
                return [self.words("minutes.restored.cancelled")]
            return [self.words("minutes.vote.cancelled" if vote.results.status == "cancelled" else "minutes.uncounted")]
        if self._is_told_once(vote, number):
            statements = [statement for statement in statements if not is_explanation(statement)]
        if vote.results.decision and not vote.results.annulled:
            statements = self.with_by_elections(statements, vote.results.decision_of(number))
        return lines_of(self.words, statements)

    def with_by_elections(self, statements: list[ResultStatement], decision: Decision) -> list[ResultStatement]:
        """Brings the statements about a decision's open seats up to date. Only a meeting has by-elections."""
        return statements

    def _is_told_once(self, vote: VoteRecord, number: int) -> bool:
        """Tells whether the list of decisions alone has the verdict, and the count alone explains it.

        A meeting's business and a series of rounds are told in order, so they have to end in their verdicts.
        """
        results = vote.results
        if self.record.meeting or results.annulled or results.tally is None:
            return False
        return len(results.decision_of(number).rounds) == 1

    def warnings(self, vote: VoteRecord, number: int) -> Iterator[str]:
        """The caveats that could change the decision. All others are in the annex."""
        words, results = self.words, vote.results
        if results.outcome is None or results.annulled:
            return
        if not results.final:
            yield worded(words, unconfirmed_statement(is_disputed=results.disputed))
        yield from lines_of(words, only(statements_of(results, number), "doubt"))

    def decision_and_count(self, vote: VoteRecord, number: int) -> Iterator[Block]:
        """A round that another followed states only its own count. The decision stands with the last one."""
        words = self.words
        results = vote.results
        if results.tally is None:
            yield from paragraph(*self.verdict(vote, number), style="decision")
            return
        count = own_count(vote, number, seating_recount(vote, number))
        for change in only(statements_of(results, number), "change"):
            if change.values["number"] == count.round:
                yield TextBlock(worded(words, change))
        statements = []
        if not results.annulled:
            earlier = vote.before_departures[number] if vote.before_departures else None
            statements = [*table_statements(results, number, count, earlier), *count_statements(results, number, count)]
        report = seating_report(words, vote, number, count)
        method = [report.method(), *report.limits(), report.ballots()]
        details = worded(words, *only(statements, "method"))
        reasons = worded(words, *only(statements, "reason"))
        warnings = paragraph(*self.warnings(vote, number))
        rulings = self.rulings(vote, number)
        if self._is_told_once(vote, number):
            explanations = filter(is_explanation, self._reasons(vote, number, count))
            yield TextBlock(self.verdict(vote, number)[0], "decision", is_repeat=True)
            yield from paragraph(*method, reasons, worded(words, *explanations), details)
            yield from (*warnings, *rulings, *report.tables())
        else:
            yield from self._outcome_of_round(vote, number, count)
            yield from (*paragraph(reasons), *warnings, *paragraph(*method, details, style="detail"))
            yield from (*report.tables(), *rulings)

    def _outcome_of_round(self, vote: VoteRecord, number: int, count: DecidingCount) -> Iterator[Block]:
        decision = vote.results.decision_of(number)
        if vote.results.annulled or count.round == len(decision.rounds):
            yield TextBlock(self.verdict(vote, number)[0], "decision")
            yield from paragraph(
                worded(self.words, *self.with_by_elections(self._reasons(vote, number, count), decision))
            )
        else:
            yield TextBlock(worded(self.words, interim_statement(count, decision)))

    def _reasons(self, vote: VoteRecord, number: int, count: DecidingCount) -> list[ResultStatement]:
        """Returns what follows the verdict, without a mere mention of a lot or ruling that is told in full."""
        _, *reasons = only(statements_of(vote.results, number), "decision", "next")
        has_ruling_beside = self._is_told_once(vote, number) and any(self.rulings(vote, number))
        is_told = {
            "decision.by_lot": bool(count.decisive_lots),
            "decision.by_ruling": has_ruling_beside,
            "decision.passed.resigned": True,  # Its ruling says so, with the time.
        }
        return [reason for reason in reasons if not is_told.get(reason.key)]

    def rulings(self, vote: VoteRecord, number: int) -> Iterator[Block]:
        words = self.words
        for ruling in vote.results.rulings:
            if ruling.question != number or self._round_before(vote, ruling) != vote.id:
                continue
            made = replace(ruling, taken_back=None)
            if number < len(vote.results.questions):
                made = between_lists(vote.results.questions[number], made)
            text = worded(words, as_withdrawal(vote.results, number, ruling_statement(made)))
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
        """Each is worded by the message for its kind, as on the pages.

        A later hand-over is left out, so that a reprint equals the signed copy.
        """
        finished = self.record.finished_at
        for made in corrections:
            if made.kind in HAND_OVERS and finished and made.at and made.at > finished:
                continue
            key = "corrected.notice.off" if made.kind == "notice" and not made.text else f"corrected.{made.kind}"
            if made.after_restore:
                key = "corrected.reissued.restored"
            times = {"from": self.dated(made.before), "to": self.dated(made.after)}
            text = self.words(key, text=made.text or "", count=made.count or 0, **times)
            when = " \N{EN DASH} ".join(dict.fromkeys(map(self.clock, (made.at, made.last_at or made.at))))
            yield TextBlock(self.words("minutes.correction", time=when, text=text))


def note(text: str) -> list[Block]:
    """What the committee wrote, if anything."""
    return [TextBlock(text, verbatim=True)] if text else []


def offline_form(vote: VoteRecord) -> str:
    """How those voted who did not vote online. It is part of a message's key."""
    if not vote.election.meeting:
        return "on_paper"
    if not slips_in(vote):
        return "by_hand"
    return "on_slips" if slips_in(vote) == vote.results.accounting.on_paper else "slips_and_hands"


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
