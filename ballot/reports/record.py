"""The record of a result: every fact that is stated about it, wherever it is shown.

A node loads it in `projections/results/results.py`, a command reads it from the API, and the audit builds its own.
"""

from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from datetime import UTC, datetime, tzinfo
from typing import Annotated

import msgspec
from msgspec.structs import replace

from ..voting import tables as t
from ..voting.counting.at_opening import OtherVerdict
from ..voting.counting.list_rules import lists_of
from ..voting.counting.outcome import QuestionOutcome, outcomes_of
from ..voting.counting.result_types import CountDocument
from ..voting.counting.seat_rules import candidates_of
from ..voting.definitions.definition import decode_definition
from ..voting.definitions.document import MAX_INTEGER
from ..voting.definitions.moment import to_time, zone_of
from ..voting.definitions.question import Question
from ..voting.definitions.unopposed import vacancies_in
from ..voting.descriptions import doc
from ..voting.drafts.documents import decode_draft
from ..voting.further_rounds.standing import RoundSummary
from ..voting.outages import Outage, outages_during
from ..voting.rulings import ruling_of
from ..voting.seating.decision_types import Decision, ListSeats, RoundLink, RulingKind, Seat
from ..voting.seating.unopposed import UnopposedResult
from .basis import Basis, DecidingCount


class BallotNotice(msgspec.Struct, frozen=True):
    """A notice that the organiser put on the ballot."""

    index: Annotated[int, doc("The entry of the log that records it.")]
    text: str


class TakenBack(msgspec.Struct, frozen=True):
    reason: str
    by: Annotated[str, doc("The id of the account that took the ruling back.")]
    at: datetime | None


class RulingView(msgspec.Struct, frozen=True):
    election: Annotated[str, doc("The id of the round in which it was recorded.")]
    number: Annotated[int, doc("Its number in that round.")]
    question: Annotated[int, doc("Its number in the election that is shown.")]
    kind: RulingKind
    candidates: Annotated[list[str], doc("One name, or all who were tied.")]
    chosen: Annotated[list[str], doc("For a tie, those who come first.")]
    new_vote: Annotated[bool, doc("The seat that fell vacant waits for a further round.")]
    reason: str
    by: Annotated[str, doc("The id of the account that recorded it.")]
    at: datetime | None
    taken_back: TakenBack | None


class LostPeriod(msgspec.Struct, frozen=True):
    """What happened in an election between its backup and the restore is lost. The times are in its own zone."""

    since: Annotated[datetime, doc("The time of the backup's last entry.")]
    until: Annotated[datetime, doc("The time of the restore.")]


class PollFacts(msgspec.Struct, frozen=True):
    entitled: Annotated[int, doc("How many could vote.")] = 0
    voted: Annotated[int, doc("How many did, online or otherwise.")] = 0
    unfinished: Annotated[int, doc("How many votes were begun but never cast.")] = 0
    has_shares: Annotated[bool, doc("Not every ballot is one vote.")] = False
    is_named: Annotated[bool, doc("Members see who voted how.")] = False
    has_quorum: Annotated[bool | None, doc("Those entitled made up the meeting's quorum, if it has one.")] = None
    is_procedural: Annotated[bool, doc("It is a motion that needs no quorum.")] = False
    exposed_by_reentry: Annotated[
        bool,
        doc("Secret paper ballots were entered again for a few members more or less, which may show their votes."),
    ] = False
    open_during_fork: Annotated[
        bool, doc("The log forked while one of its rounds was open, so votes may be missing.")
    ] = False
    broke_rule: Annotated[bool, doc("A server accepted something that the rules forbid, like a second vote.")] = False
    lost_periods: Annotated[list[LostPeriod], doc("Of those of its rounds that were resumed after a restore.")] = []
    allowed_double_votes: Annotated[
        bool, doc("One of its rounds went on after a recovery without a pause, so members could vote twice.")
    ] = False


class ResultRecord(msgspec.Struct, frozen=True, kw_only=True):
    """Before the count there is no `tally`, and the lists that go by question are empty."""

    questions: list[Question]
    tally: Annotated[CountDocument | None, doc("The signed count, with every round of every question.")]
    outcome: Annotated[list[QuestionOutcome] | None, doc("By question: what the tally means.")]
    poll: PollFacts = PollFacts()
    at_opening: Annotated[
        list[OtherVerdict | None], doc("By question: the verdict with the roll of the opening. Null if it is the same.")
    ] = []
    annulled: Annotated[str | None, doc("The reason, if this vote of a meeting was annulled.")] = None
    decision: Annotated[list[Decision] | None, doc("What each question has come to, over all rounds.")] = None
    rulings: list[RulingView] = []
    notices: Annotated[list[BallotNotice], doc("They may correct a question, so show them with it.")] = []
    in_meeting: Annotated[bool, doc("It is a vote of a meeting, whose roll has those present.")] = False
    unopposed: Annotated[list[UnopposedResult], doc("Who is elected without a vote, after rulings.")] = []
    vacant_seats: Annotated[
        list[int], doc("By question: the further seats of its position, for which nobody stood.")
    ] = []
    basis: Annotated[list[Basis], doc("By question: the deciding counts, and what could change them.")] = []
    rounds: Annotated[list[list[RoundSummary]], doc("By question, if it had several rounds.")] = []
    amended: Annotated[bool, doc("The meeting carried an amendment before it carried this motion.")] = False
    unapplied_amendment: Annotated[
        bool | None,
        doc("The motion was put as it read before a carried amendment. An audit cannot tell, and has null."),
    ] = None
    undone_amendment: Annotated[
        bool, doc("The motion was reworded for an amendment that was annulled, and not carried again.")
    ] = False

    def signed_count(self, number: int) -> DecidingCount:
        """This election's own count of a question."""
        assert self.tally is not None and self.outcome is not None, "it is not counted"
        ordinal = len(self.decision[number].rounds) if self.decision else 1
        result = self.tally["questions"][number]
        invalid = self.tally["ballots"]["invalid"] if "ballots" in self.tally else 0
        return DecidingCount(ordinal or 1, self.questions[number], result, self.outcome[number], invalid=invalid)

    def basis_of(self, number: int) -> Basis:
        """Without a stated basis, nothing is known about the influence of unverified votes."""
        return self.basis[number] if self.basis else Basis(paper="unknown", unfinished="unknown")

    def deciding_counts(self, number: int) -> list[DecidingCount]:
        """The counts that gave the seats."""
        basis = self.basis_of(number)
        return basis.before_vacancy or basis.counts or [self.signed_count(number)]

    def further_counts(self, number: int) -> list[DecidingCount]:
        """The recounts and other rounds on which the decision rests."""
        basis = self.basis_of(number)
        counts = [*basis.before_vacancy, *(count for count in basis.counts if count not in basis.before_vacancy)]
        signed = self.signed_count(number).outcome
        return [count for count in counts if not count.is_own or count.outcome.rounds != signed.rounds]

    def decision_of(self, number: int) -> Decision:
        """Without a stated decision, the count decides alone."""
        if self.decision:
            return self.decision[number]
        outcome = self.signed_count(number).outcome
        seats = [Seat(self.questions[number].candidates[winner]) for winner in outcome.winners]
        decision = Decision(verdict=outcome.verdict, seats=seats, open_seats=outcome.open_seats, by_lot=outcome.by_lot)
        lists = [
            ListSeats(entry.name, counted.seats, [seat.name for seat in seats if seat.name in entry.candidates], [])
            for entry, counted in zip(lists_of(self.questions[number]), outcome.lists or (), strict=True)
        ]
        return replace(decision, lists=lists) if lists else decision


def lost_periods(election: t.Election, outages: Sequence[Outage]) -> list[LostPeriod]:
    """Returns one for each recovery during the election, if a restore has ever paused it."""
    if not election.paused_at:
        return []
    zone: tzinfo = UTC
    with suppress(ValueError):  # No rule has checked the draft's zone.
        zone = zone_of(decode_draft(election.draft or b"").time_zone or "UTC")

    def local(time_us: int) -> datetime:
        return datetime.fromtimestamp(min(time_us, MAX_INTEGER) // 1_000_000, zone)

    return [LostPeriod(local(outage.since_us), local(outage.until_us)) for outage in outages_during(election, outages)]


def ruling_view(row: t.Ruling, encode_id: Callable[[bytes], str]) -> RulingView:
    ruling = ruling_of(row)
    taken_back = TakenBack(row.taken_back_for, encode_id(row.taken_back_by), to_time(row.taken_back_us))
    return RulingView(
        election=encode_id(row.election),
        number=row.number,
        question=row.question,
        kind=ruling.kind,
        candidates=list(ruling.candidates),
        chosen=list(ruling.chosen),
        new_vote=ruling.new_vote,
        reason=row.reason,
        by=encode_id(row.made_by),
        at=to_time(row.made_us),
        taken_back=taken_back if row.taken_back_us else None,
    )


def rulings_on(decisions: Sequence[Decision], rulings: Iterable[RulingView]) -> list[RulingView]:
    """Selects the rulings on any round of these decisions, and numbers their questions like the decisions."""
    numbers = {link: number for number, decision in enumerate(decisions) for link in decision.rounds}
    return [
        replace(ruling, question=numbers[link])
        for ruling in rulings
        if (link := RoundLink(ruling.election, ruling.question)) in numbers
    ]


def vacant_seats_of(draft: bytes | None, definition: bytes | None, number: int) -> int:
    """Returns the seats that a first round left off the ballot of this question.

    The log links them to it only by its text. Questions with the same text get the vacancies in their order, if they
    have a seat for each candidate. Where that does not come out even, the vacancies are stated only on their own.
    """
    vacancies = [vacancy for vacancy in vacancies_in(draft) if vacancy.unopposed is msgspec.UNSET]
    if not (vacancies and definition):
        return 0
    questions = decode_definition(definition).questions
    text = questions[number].text
    seats = [vacancy.seats for vacancy in vacancies if vacancy.position == text]
    numbers = [other for other, question in enumerate(questions) if question.text == text]
    if len(numbers) > 1:
        numbers = [other for other in numbers if len(candidates_of(questions[other])) <= questions[other].seats]
    return seats[numbers.index(number)] if number in numbers and len(numbers) == len(seats) else 0


def record_of_count(questions: Sequence[Question], tally: CountDocument) -> ResultRecord:
    """The record of a count about which nothing else is known."""
    poll = PollFacts(has_shares=has_shares(tally))
    return ResultRecord(questions=list(questions), tally=tally, outcome=outcomes_of(questions, tally), poll=poll)


def has_shares(tally: CountDocument) -> bool:
    has_heavy_ballots = any(ballots and weight != "1" for weight, ballots in tally.get("weights", {}).items())
    has_heavy_papers = "paper" in tally and tally["paper"]["votes"] != tally["paper"]["ballots"]
    return has_heavy_ballots or has_heavy_papers or any(result.get("decimals") for result in tally["questions"])
