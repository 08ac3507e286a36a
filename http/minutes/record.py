"""Reads everything that the minutes state. Names, notes and remarks are read only for the committee."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime

from falcon.asgi import Request

from ...ledger.format.base64url import b64, unb64
from ...mail.letter import word
from ...projections.accounts.branding import current_branding
from ...projections.elections import queries
from ...projections.elections.related import conclusion_times
from ...projections.elections.remarks import newest_remarks
from ...projections.meetings import agenda, meetings
from ...projections.meetings.lineage import read_lineage
from ...projections.meetings.past_presence import SittingAttendance, read_past_presence
from ...projections.meetings.sittings import read_adjournments
from ...projections.results import decisions
from ...projections.results.decisions import rulings_of
from ...projections.results.open_business import open_business_of
from ...projections.roll import franchises, paper
from ...projections.roll.erased import has_erasures, roll_erased_us
from ...projections.roll.replacements import newest_ids
from ...reports.decisions import departed
from ...reports.document import MemberCell
from ...reports.record import RulingView, ruling_view
from ...voting.counting.heads import is_by_heads
from ...voting.definitions.moment import to_time
from ...voting.drafts.draft import ElectionDraft
from ...voting.meetings.agenda import NO_AGENDA, Agenda, AgendaItem
from ...voting.meetings.open_business import BusinessEntry
from ...voting.meetings.presence import Presence
from ...voting.meetings.sittings import Adjournment
from ...voting.remarks import NO_REMARKS, Remarks
from ...voting.seating.decision import Decision
from ...voting.seating.decision_types import DEPARTURES
from ...voting.vote_links import Lineage
from ...voting.weight import Weight
from ..actions.proxies import committee_proxy_list
from ..actions.scheme import PublicVote, actions_of
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import known_election, meeting_row, shown_election
from ..views.agenda import ExclusionView, exclusion_list, notes_view
from ..views.attendance import PeriodView, period_list
from ..views.committee import PersonView, committee_view, person_view
from ..views.elections import ElectionView, election_view
from ..views.meetings import MeetingView, total_attendance
from ..views.members import member_cell, member_views
from ..views.minutes import minutes_view, representations
from ..views.proxies import CommitteeProxyList
from ..views.removal_reasons import RemovalReasonView, removal_reason_list
from ..views.results import ResultsView, results_of, time_of_entry
from .nominations import PositionNominations, read_nominations


@dataclass(frozen=True)
class VoteRecord:
    """One ballot: an election, a further round, or a vote of a meeting. `tellers` entered and confirmed its papers.

    `ticked_by` ticked off the voters in `offline`. `offline_holders` voted by hand or on a slip for these members, and
    `barred_holders` could not vote for theirs. `as_moved` is the draft before the meeting amended it, and
    `as_opened` the one that was voted on. Both are read only for a meeting that amended a vote.
    """

    election: ElectionView
    results: ResultsView
    by_proxy: int = 0
    presence: Presence | None = None
    public_votes: Sequence[PublicVote] = ()
    tellers: Sequence[str] = ()
    exclusions: Sequence[ExclusionView] = ()
    represented: int = 0
    ticked_by: Sequence[str] = ()
    offline: frozenset[str] = frozenset()
    offline_holders: Mapping[str, str] = field(default_factory=dict)
    barred_holders: Mapping[str, str] = field(default_factory=dict)
    as_moved: ElectionDraft | None = None
    as_opened: ElectionDraft | None = None
    before_departures: Sequence[Decision | None] = ()

    @property
    def id(self) -> str:
        return b64(self.election.id)


@dataclass(frozen=True)
class MeetingRecord:
    """`invited`: the items in their numbers' order. `debated`: the item that the room was shown when a vote was added.

    `weights` has each member's weight in every vote that they were entitled to, and under "" that on the list.
    `names` has those of the members who came, by their email addresses. `newest` has corrected members' ids.
    `left_open` is the business that was still due when the meeting ended. `departures` are those from unopposed items
    that then started again with new candidates. `sittings` is empty unless there were several.
    `declarations` has the presence when each unopposed item was declared.
    """

    view: MeetingView
    attended: int
    lineage: Lineage
    agenda: Agenda = NO_AGENDA
    invited: Sequence[AgendaItem] = ()
    debated: Mapping[str, str] = field(default_factory=dict)
    dropped: frozenset[str] = frozenset()
    adjournments: Sequence[Adjournment] = ()
    notes: Mapping[str, str] = field(default_factory=dict)
    periods: Sequence[PeriodView] = ()
    members: Mapping[str, MemberCell] = field(default_factory=dict)
    weights: Mapping[str, Mapping[str, Weight]] = field(default_factory=dict)
    names: Mapping[str, str] = field(default_factory=dict)
    tellers: Sequence[str] = ()
    newest: Mapping[str, str] = field(default_factory=dict)
    total_attendance: Presence | None = None
    left_open: Sequence[BusinessEntry] = ()
    is_list_erased: bool = False
    sittings: Sequence[SittingAttendance] = ()
    declarations: Mapping[bytes, Presence] = field(default_factory=dict)
    departures: Mapping[str, Sequence[RulingView]] = field(default_factory=dict)


@dataclass(frozen=True)
class MinutesRecord:
    """For a meeting, `election` is its list of members. `votes` are in the order in which they were held.

    `unasked`: so many were taken off the roll at the opening, because no question was for them.
    `finished_at`: when the meeting or the election ended, with any count. `shares`: those of an election's whole roll.
    """

    election: ElectionView
    votes: Sequence[VoteRecord]
    meeting: MeetingRecord | None = None
    organisation: str = ""
    site: str = ""
    remarks: Remarks = NO_REMARKS
    proxies: CommitteeProxyList | None = None
    without_vote: Sequence[VoteRecord] = ()
    unasked: int = 0
    finished_at: datetime | None = None
    nominations: Sequence[PositionNominations] = ()
    shares: Weight = 0
    has_erasures: bool = False
    removal_reasons: Sequence[RemovalReasonView] = ()


async def read_record(services: Services, req: Request, user: bytes, election: bytes) -> MinutesRecord:
    """Raises Refused(UnknownElection, NotAuthenticated, NotOnRoll, NotOpen)."""
    row = await services.ask(known_election, election)
    record = await (_meeting(services, req, user, election) if row.is_meeting else _election(services, user, election))
    shown, branding = record.election, await services.ask(current_branding)
    record = replace(record, organisation=shown.organised_by or branding.name, site=services.settings.site)
    elections = record.meeting.view.votes if record.meeting else [shown]
    settled = [own for own in elections if (own.unopposed or own.vacancies) and not own.eid]
    presences = record.meeting.declarations if record.meeting else {}
    record = replace(record, without_vote=[await _without_vote(services, own, presences) for own in settled])
    record = replace(record, votes=[await _with_earlier_decisions(services, vote) for vote in record.votes])
    held = [bytes(shown.id), *(bytes(vote.election.id) for vote in record.votes)]
    record = replace(record, has_erasures=await services.ask(has_erasures, services.private, held))
    if shown.seat is None:
        return record
    has_proxies = shown.proxies and (row.is_meeting or not row.meeting)
    return replace(
        record,
        votes=[await _with_names(services, user, vote, record.meeting) for vote in record.votes],
        nominations=await services.ask(read_nominations, services.private, bytes(shown.id)),
        remarks=(await services.ask(newest_remarks, services.private, bytes(shown.id)))[0],
        proxies=await committee_proxy_list(services, user, bytes(shown.id)) if has_proxies else None,
        removal_reasons=await _removal_reasons(services, user, record),
    )


async def _removal_reasons(services: Services, user: bytes, record: MinutesRecord) -> list[RemovalReasonView]:
    """Each round of an election has a roll of its own, and a meeting has one list."""
    elections = [record.election] if record.meeting else [vote.election for vote in record.votes]
    lists = [await removal_reason_list(services, user, bytes(one.id)) for one in elections if one.seat is not None]
    return [reason for one in lists for reason in one.reasons]


async def _election(services: Services, user: bytes, election: bytes) -> MinutesRecord:
    """All rounds of an election share one set of minutes."""
    shown = await election_view(services, election, user)
    if (shown.unopposed or shown.vacancies) and not shown.questions:
        times = await services.ask(conclusion_times, [election])
        return MinutesRecord(shown, [], finished_at=to_time(max(times, default=0)))
    asked = await _vote(services, user, election)
    if asked.election.eid is None:
        raise Refused("NotOpen", "there are no minutes: the election was not opened")
    rounds = dict.fromkeys(link.election for decision in asked.results.decision or () for link in decision.rounds)
    votes = [asked if name == asked.id else await _vote(services, user, unb64(name)) for name in rounds]
    for vote in votes:  # A question that a further round added may have rounds of its own.
        for link in (link for decision in vote.results.decision or () for link in decision.rounds):
            if all(known.id != link.election for known in votes):
                votes.append(await _vote(services, user, unb64(link.election)))
    if (first_round := votes and votes[0].id) and first_round != asked.id:
        return await _election(services, user, unb64(first_round))
    unasked = await services.ask(franchises.left_out, election)
    votes = votes or [asked]
    rows = [await services.ask(known_election, bytes(vote.election.id)) for vote in votes]
    finished_at = await services.ask(time_of_entry, max(row.tally_at or 0 for row in rows))
    _, roll = await services.ask(meetings.headcount, election)
    return MinutesRecord(asked.election, votes, unasked=len(unasked), finished_at=finished_at, shares=roll.weight)


async def _with_earlier_decisions(services: Services, vote: VoteRecord) -> VoteRecord:
    if not any(map(departed, vote.results.decision or ())):
        return vote
    return replace(vote, before_departures=await services.ask(decisions.before_departures, bytes(vote.election.id)))


async def _without_vote(services: Services, shown: ElectionView, presences: Mapping[bytes, Presence]) -> VoteRecord:
    async with services.reading() as connection:
        results = await results_of(services, connection, await known_election(connection, bytes(shown.id)))
    return VoteRecord(shown, results, presence=presences.get(bytes(shown.id)))


async def _vote(services: Services, user: bytes, election: bytes) -> VoteRecord:
    shown = await election_view(services, election, user)
    async with services.reading() as connection:
        results = await results_of(services, connection, (await shown_election(connection, election, user)).election)
    return VoteRecord(shown, results, shown.proxies_used or 0)


async def _meeting(services: Services, req: Request, user: bytes, election: bytes) -> MinutesRecord:
    minutes = await minutes_view(services, req, user, election)
    view, adjournments = minutes.meeting, await services.ask(read_adjournments, election)
    stored = await services.ask(meeting_row, election)
    written = await services.ask(agenda.agenda_at, services.private, stored.written_at)
    came = await services.ask(total_attendance, stored)
    lineage = await services.ask(read_lineage, election)
    meeting = MeetingRecord(view, minutes.attended, lineage, written, adjournments=adjournments, total_attendance=came)
    past = await services.ask(read_past_presence, stored)
    meeting = replace(meeting, sittings=past.sittings, declarations=past.declarations)
    if view.ended_at:
        meeting = replace(meeting, left_open=(await services.ask(open_business_of, services.private, stored)).entries)
    shown = {vote.id: vote for vote in view.votes}
    restarted = [bytes(vote.id) for vote in view.votes if not vote.eid and lineage.later_attempts(bytes(vote.id))]
    meeting = replace(meeting, departures={b64(item): await _departures(services, item) for item in restarted})
    votes = [
        VoteRecord(shown[held.id], held.results, held.by_proxy, held.presence, represented=held.represented)
        for held in minutes.held
    ]
    if view.agenda:
        async with services.reading() as connection:
            invited, debated = await agenda.as_invited(connection, services.private, election)
            dropped = await agenda.cancelled_before_end(connection, election)
            moved = await agenda.as_moved(connection, services.private, election)
            rows = await queries.votes_of(connection, election) if moved else []
            opened = {row.election: await services.draft(connection, row) for row in rows if row.eid}
        meeting = replace(meeting, invited=invited, debated=_encoded(debated), dropped=frozenset(map(b64, dropped)))
        votes = [
            replace(vote, as_moved=moved.get(vote.election.id), as_opened=opened.get(vote.election.id))
            for vote in votes
        ]
    if view.member_list.seat is not None:
        votes = await _with_exclusions_and_holders(services, user, election, votes)
        meeting = await _with_attendance(services, user, meeting)
    return MinutesRecord(view.member_list, votes, meeting, finished_at=view.ended_at)


async def _departures(services: Services, item: bytes) -> list[RulingView]:
    rulings = [ruling_view(ruling, b64) for ruling in await services.ask(rulings_of, item)]
    return [ruling for ruling in rulings if ruling.kind in DEPARTURES and not ruling.taken_back]


def _encoded(ids: Mapping[bytes, bytes]) -> dict[str, str]:
    return {b64(key): b64(value) for key, value in ids.items()}


async def _with_exclusions_and_holders(
    services: Services, user: bytes, meeting: bytes, votes: Sequence[VoteRecord]
) -> list[VoteRecord]:
    excluded = (await exclusion_list(services, user, meeting, only_own=False)).exclusions
    proxied = await services.ask(representations, meeting, await services.ask(queries.votes_of, meeting))

    def completed(vote: VoteRecord) -> VoteRecord:
        own = [exclusion for exclusion in excluded if exclusion.vote == vote.election.id]
        barred, (_, left_out, offline) = {exclusion.member.id for exclusion in own}, proxied[vote.election.id]
        lost = {member: holder for member, holder in left_out.items() if holder in barred and member not in barred}
        return replace(vote, exclusions=own, offline_holders=_encoded(offline), barred_holders=_encoded(lost))

    return list(map(completed, votes))


async def _with_attendance(services: Services, user: bytes, meeting: MeetingRecord) -> MeetingRecord:
    election = bytes(meeting.view.id)
    periods = (await period_list(services, user, election)).periods
    by_heads = {bytes(vote.id) for vote in meeting.view.votes if all(map(is_by_heads, vote.questions))}
    people = {bytes(person) for period in periods for person in (period.id, period.holder) if person}
    people |= {person for change in meeting.agenda.substitutions for person in (change.member, change.substitute)}
    async with services.reading() as connection:
        members = await member_views(services, connection, election, people)
        weights = await meetings.weights_over_time(connection, election)
    names = {member.email: member.name for member in members.values() if member.email and member.name}
    meeting = replace(meeting, names=names, is_list_erased=bool(await services.ask(roll_erased_us, election)))
    return replace(
        meeting,
        newest=_encoded(await services.ask(newest_ids, election)),
        tellers=[
            _name_of(teller, meeting.view.member_list, meeting)
            for teller in (await committee_view(services, election)).tellers
        ],
        notes=(await notes_view(services, user, election)).notes,
        periods=periods,
        members={b64(person): member_cell(member) for person, member in members.items()},
        weights={
            b64(member): {b64(vote): weight for vote, weight in held.items() if vote not in by_heads}
            for member, held in weights.items()
        },
    )


def _name_of(person: PersonView, election: ElectionView, meeting: MeetingRecord | None) -> str:
    """Names an account as the chair did, as the list of members does, or by its address.

    An erased list no longer tells who was on it, so then no address is given.
    """
    erased_mark = word("erased_mark", election.language)
    if not (meeting and person.email):
        return person.email or erased_mark
    name = dict(meeting.agenda.tellers).get(person.user) or meeting.names.get(person.email)
    return name or (erased_mark if meeting.is_list_erased else person.email)


async def _with_names(services: Services, user: bytes, vote: VoteRecord, meeting: MeetingRecord | None) -> VoteRecord:
    election = bytes(vote.election.id)
    if vote.election.status != "tallied":
        return vote
    entered = await services.ask(paper.entered, election) if vote.results.paper else None
    tellers = dict.fromkeys(filter(None, (entered.entered_by, entered.confirmed_by))) if entered else {}
    ticks = await services.ask(paper.ticks, election) if entered else []
    ticked_by = dict.fromkeys(tick.by for tick in ticks)
    return replace(
        vote,
        public_votes=await actions_of(vote.election.scheme).public_votes(services, user, election),
        tellers=[_name_of(await person_view(services, teller), vote.election, meeting) for teller in tellers],
        ticked_by=[_name_of(await person_view(services, teller), vote.election, meeting) for teller in ticked_by],
        offline=frozenset(b64(voter) for tick in ticks for voter in tick.voters),
    )
