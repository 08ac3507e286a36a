"""Derives what is due in a meeting, in the order in which its chair would take it.

Running votes come first, then what counted votes have left open, and then the rest of the agenda. Ids are in
base64url, as in a decision.
"""

from collections.abc import Iterator, Mapping, Sequence, Set
from dataclasses import dataclass, field
from typing import Literal, NamedTuple

from msgspec import UNSET

from ...ledger.format.base64url import b64, unb64
from ..candidacies.sources import on_ballot
from ..contests.names import same_key
from ..counting.conditions import rule_of
from ..counting.traits import traits_of
from ..definitions.question import Question
from ..drafts.draft import ElectionDraft
from ..further_rounds.lone_candidate import is_yes_no
from ..further_rounds.next_round import is_runoff, needs_new_candidates
from ..further_rounds.standing import ContestStanding
from ..life_cycle import CANCELLED, DRAFT, FROZEN, OPEN, SCHEDULED, TALLIED, UNCOUNTED, Status
from ..seating.decision_types import Decision, RoundLink
from ..seating.unopposed import UnopposedResult
from ..vote_links import Lineage
from .by_elections import by_elections, seats_offered

BusinessKind = Literal["close", "count", "ruling", "further_round", "repeat", "vote", "reword", "declare", "discuss"]
WarningCode = Literal[
    "no_quorum",
    "lot",
    "office_open",
    "obstacle",
    "partial_repeat",
    "amendment_undone",
    "amendment_waiting",
    "motion_held",
    "directed_uncast",
    "holder_excluded",
    "holder_absent",
    "members_answered",
    "exclusions_differ",
]


class DirectedBallots(NamedTuple):
    """Counts the absent members who rely on a holder, and whose ballots in a vote are at risk.

    `answered` is counted only where candidates could be elected without a vote.
    """

    uncast: int = 0
    holder_excluded: int = 0
    holder_absent: int = 0
    answered: int = 0


NONE_AT_RISK = DirectedBallots()


@dataclass(frozen=True, kw_only=True)
class MeetingVote:
    """What the list needs to know of a vote. One that was annulled has the status `CANCELLED`.

    `standings` and `next_round` are those of a counted vote. `amends` is the motion of an amendment.
    `lacks_quorum`, `has_obstacle` and `directed` say how it would fare if it, or its further round, opened now.
    """

    id: str
    status: Status
    draft: ElectionDraft
    standings: Sequence[ContestStanding] = ()
    next_round: Sequence[int] = ()
    unopposed: Sequence[UnopposedResult] = ()
    is_declared: bool = False
    amends: str = ""
    unapplied_amendments: Sequence[str] = ()
    undone_amendments: Sequence[str] = ()
    lacks_quorum: bool = False
    has_obstacle: bool = False
    directed: DirectedBallots = NONE_AT_RISK
    excluded: Set[bytes] = frozenset()

    @property
    def follows(self) -> str:
        """The id of the round before, or empty."""
        return b64(bytes.fromhex(self.draft.first_round or ""))

    def continues(self, decision: Decision) -> bool:
        """Tells whether this is a further round of that contest. A draft of version 0.4 continues all of its round."""
        numbers = self.draft.continues
        rounds = [link for link in decision.rounds if link.election == self.follows]
        return any(numbers is UNSET or link.question in numbers for link in rounds)


class BusinessWarning(NamedTuple):
    """`vote` is the other one that it is about: an office, an amendment or a motion. `members` counts ballots."""

    code: WarningCode
    vote: str | None = None
    members: int | None = None


@dataclass(frozen=True)
class BusinessEntry:
    """`item` is on the agenda, and `vote` is the one to act on. `amendments` are those that a `reword` lacks."""

    kind: BusinessKind
    item: str
    vote: str | None = None
    question: int | None = None
    warnings: Sequence[BusinessWarning] = ()
    amendments: Sequence[str] = ()


class VacantSeats(NamedTuple):
    """These `seats` need new candidates. Unopposed positions are numbered after the questions of their `vote`."""

    item: str
    vote: str
    question: int
    seats: int
    title: str


@dataclass(frozen=True)
class OpenBusiness:
    entries: list[BusinessEntry] = field(default_factory=list)
    vacancies: list[VacantSeats] = field(default_factory=list)


def open_business(votes: Sequence[MeetingVote], agenda: Sequence[str], passed: Set[str]) -> OpenBusiness:
    """Lists what is due. `votes` begin with those that were opened, in that order.

    `agenda` has the ids of all items and votes. Of those without a vote, the meeting has dealt with the `passed`.
    """
    meeting = _Meeting({vote.id: vote for vote in votes})
    entries = [*meeting.running(), *meeting.unsettled(), *meeting.remaining(agenda, passed)]
    return OpenBusiness(entries, list(meeting.vacancies()))


class _Contest(NamedTuple):
    """A counted question: its `latest` round, its `question` there, and the round that is drafted or under way."""

    standing: ContestStanding
    latest: MeetingVote
    question: Question
    next_vote: MeetingVote | None

    @property
    def decision(self) -> Decision:
        return self.standing.decision

    @property
    def item(self) -> str:
        return self.decision.rounds[0].election

    @property
    def link(self) -> RoundLink:
        return self.decision.rounds[-1]

    @property
    def title(self) -> str:
        """Names the office. A Yes/No question is about its candidate, so the item's title is preferred there."""
        draft = self.latest.draft
        is_whole_item = len({ids.contest for ids in draft.question_ids or ()}) == 1
        return draft.title if self.standing.nominee and is_whole_item else self.question.text

    @property
    def needs_ruling(self) -> bool:
        ties = filter(None, [self.decision.tie, *self.decision.ties])
        return not self.next_vote and any(tie.decidable and tie.about != "reserves" for tie in ties)

    @property
    def needs_round(self) -> bool:
        return not self.next_vote and self.link.question in self.latest.next_round and self._has_ballot

    @property
    def _has_ballot(self) -> bool:
        """Whether a further round could be held without new candidates."""
        decision = self.decision
        if traits_of(self.question.method).is_motion:
            return True
        if not self.standing.barred and not decision.unfilled:  # The seating rules of version 0.4 name no field.
            return not needs_new_candidates(decision)
        return not needs_new_candidates(decision) and bool(self.hopefuls)

    @property
    def hopefuls(self) -> list[str]:
        """Those who may still win one of its seats."""
        if self.standing.nominee:
            return [self.standing.nominee]
        return self.decision.runoff if is_runoff(self.decision) else self.decision.eligible

    @property
    def is_pending(self) -> bool:
        return bool(self.next_vote) or self.needs_ruling or self.needs_round or self.decision.verdict == "waiting"

    @property
    def vacant_seats(self) -> int:
        if self.is_pending:
            return 0
        return int(not self.decision.seats) if self.standing.nominee else self.decision.open_seats


class _Meeting:
    def __init__(self, votes: Mapping[str, MeetingVote]) -> None:
        self._votes = votes
        self._live = [vote for vote in votes.values() if vote.status is not CANCELLED]
        self._contests = [
            self._contest(standing)
            for vote in self._live
            for number, standing in enumerate(vote.standings)
            if standing.decision.rounds[0] == RoundLink(vote.id, number)
        ]

    def _contest(self, standing: ContestStanding) -> _Contest:
        link = standing.decision.rounds[-1]
        latest = self._votes[link.election]
        uncounted = (vote for vote in self._live if vote.status is not TALLIED)
        next_vote = next((vote for vote in uncounted if vote.continues(standing.decision)), None)
        return _Contest(standing, latest, latest.draft.questions[link.question], next_vote)

    def _item_of(self, vote: MeetingVote) -> str:
        while vote.follows in self._votes:
            vote = self._votes[vote.follows]
        return vote.id

    def running(self) -> Iterator[BusinessEntry]:
        for vote in self._live:
            if vote.status in (OPEN, SCHEDULED):
                uncast = vote.directed.uncast
                warnings = [BusinessWarning("directed_uncast", members=uncast)] if uncast else []
                yield BusinessEntry("close", self._item_of(vote), vote.id, warnings=warnings)
        for vote in self._live:
            if vote.status in UNCOUNTED:
                yield BusinessEntry("count", self._item_of(vote), vote.id)

    def unsettled(self) -> Iterator[BusinessEntry]:
        for contest in self._contests:
            link = contest.link
            if contest.needs_ruling:
                yield BusinessEntry("ruling", contest.item, link.election, link.question)
            if contest.needs_round:
                kind: BusinessKind = "repeat" if contest.decision.verdict == "no_quorum" else "further_round"
                offices = self._earlier_offices(contest.hopefuls, contest) if contest.standing.has_one_office else []
                warnings = _warnings(contest.latest, [contest.question], offices)
                if kind == "repeat" and self._is_repeated_in_parts(contest.latest):
                    warnings.append(BusinessWarning("partial_repeat"))
                yield BusinessEntry(kind, contest.item, link.election, link.question, warnings)

    def _is_repeated_in_parts(self, vote: MeetingVote) -> bool:
        """Tells whether a vote decided nothing, yet its next round would leave out an office that waits for another."""
        decisions = [standing.decision for standing in vote.standings]
        is_latest = all(decision.rounds[-1].election == vote.id for decision in decisions)
        return is_latest and {decision.verdict for decision in decisions} == {"no_quorum", "waiting"}

    def remaining(self, agenda: Sequence[str], passed: Set[str]) -> Iterator[BusinessEntry]:
        for item in self._amendments_first(agenda):
            vote = self._votes.get(item)
            if vote is None and item not in passed:
                yield BusinessEntry("discuss", item)
            elif vote and vote.status in (DRAFT, FROZEN):
                yield from self._waiting(vote)

    def _amendments_first(self, agenda: Sequence[str]) -> list[str]:
        """Moves each amendment ahead of its motion, wherever it was added."""
        amendments: dict[str, list[str]] = {}
        for item in agenda:
            if item in self._votes:
                amendments.setdefault(self._votes[item].amends, []).append(item)

        def with_amendments(item: str) -> list[str]:
            return [
                *(earlier for amendment in amendments.get(item, ()) for earlier in with_amendments(amendment)),
                item,
            ]

        return list(dict.fromkeys(earlier for item in agenda for earlier in with_amendments(item)))

    def _waiting(self, vote: MeetingVote) -> Iterator[BusinessEntry]:
        obstacle = [BusinessWarning("obstacle")] if vote.has_obstacle else []
        answered = vote.directed.answered
        answers = [BusinessWarning("members_answered", members=answered)] if answered else []
        if vote.draft.needs_no_vote:
            if not vote.is_declared and any(position.names for position in vote.unopposed):
                quorum = [BusinessWarning("no_quorum")] if vote.lacks_quorum else []
                yield BusinessEntry("declare", vote.id, vote.id, warnings=quorum + answers + obstacle)
            return
        continued = next((contest for contest in self._contests if vote.continues(contest.decision)), None)
        offices = self._earlier_offices(on_ballot(vote.draft), continued) if vote.draft.across_meeting else []
        warnings = [
            *_warnings(vote, vote.draft.questions, offices),
            *self._amendment_warnings(vote),
            *answers,
            *obstacle,
        ]
        kind: BusinessKind = "reword" if vote.unapplied_amendments else "vote"
        yield BusinessEntry(kind, self._item_of(vote), vote.id, None, warnings, vote.unapplied_amendments)

    def _amendment_warnings(self, vote: MeetingVote) -> Iterator[BusinessWarning]:
        """Finds where this vote is out of step with its amendments, or with the motion that it amends."""
        for amendment in vote.undone_amendments:
            yield BusinessWarning("amendment_undone", amendment)
        undecided = {contest.latest.id for contest in self._contests if contest.needs_round or contest.needs_ruling}
        undecided |= {other.id for other in self._live if other.status is not TALLIED}
        for other in self._live:
            if other.amends in (vote.id, self._item_of(vote)) and other.id in undecided:
                yield BusinessWarning("amendment_waiting", other.id)
        rounds = [other for other in self._live if vote.amends in (other.id, self._item_of(other))]
        if rounds and not any(motion.status in (DRAFT, FROZEN) or motion.next_round for motion in rounds):
            yield BusinessWarning("motion_held", vote.amends)
        if rounds and (members := rounds[-1].excluded ^ vote.excluded):
            yield BusinessWarning("exclusions_differ", rounds[-1].id, len(members))

    def _earlier_offices(self, names: Sequence[str], continued: _Contest | None) -> list[str]:
        """Finds the unsettled votes in which one of these people may still win an earlier office."""
        contests = self._contests[: self._contests.index(continued)] if continued else self._contests
        hopefuls = [
            (contest.latest.id, contest.hopefuls or contest.decision.eligible)
            for contest in contests
            if contest.standing.has_one_office and contest.is_pending
        ]
        if continued is None:
            running = (vote for vote in self._live if vote.status in (OPEN, *UNCOUNTED) and not vote.follows)
            hopefuls += [(vote.id, on_ballot(vote.draft)) for vote in running if vote.draft.across_meeting]
        keys = set(map(same_key, names))
        return list(dict.fromkeys(vote for vote, others in hopefuls if not keys.isdisjoint(map(same_key, others))))

    def _without_by_elections(self, seats: int, decision: Decision) -> int:
        """Returns how many of these open seats no by-election has taken over."""
        ids = by_elections(decision, Lineage(list(map(unb64, self._votes)))) if seats else []
        for draft in (vote.draft for vote in self._live if vote.id in ids):
            seats -= seats_offered(draft.questions, draft.unopposed or (), draft.vacancies or ())
        return max(seats, 0)

    def vacancies(self) -> Iterator[VacantSeats]:
        for contest in self._contests:
            if seats := self._without_by_elections(contest.vacant_seats, contest.decision):
                yield VacantSeats(contest.item, contest.link.election, contest.link.question, seats, contest.title)
        for vote in self._live:
            for position in vote.unopposed if vote.status is TALLIED or vote.draft.needs_no_vote else ():
                if seats := self._without_by_elections(position.decision.open_seats, position.decision):
                    yield VacantSeats(vote.id, vote.id, position.decision.rounds[0].question, seats, position.position)


def _warnings(
    vote: MeetingVote, questions: Sequence[Question], earlier_offices: Sequence[str]
) -> list[BusinessWarning]:
    warnings = [BusinessWarning("no_quorum")] if vote.lacks_quorum else []
    if any(map(_leaves_ties_to_lot, questions)):
        warnings.append(BusinessWarning("lot"))
    if vote.directed.holder_excluded:
        warnings.append(BusinessWarning("holder_excluded", members=vote.directed.holder_excluded))
    if vote.directed.holder_absent:
        warnings.append(BusinessWarning("holder_absent", members=vote.directed.holder_absent))
    return warnings + [BusinessWarning("office_open", office) for office in earlier_offices]


def _leaves_ties_to_lot(question: Question) -> bool:
    competitors = question.list_names or question.options
    has_rivals = (len(competitors) > 1 or question.write_ins > 0) and not is_yes_no(question)
    return has_rivals and not traits_of(question.method).is_motion and rule_of(question, "ties") == "lot"
