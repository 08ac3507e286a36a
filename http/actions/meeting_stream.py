"""A meeting as a stream of events.

A worker reads each meeting once for all its listeners, and encodes each event once. Every stream begins with the whole
state, so a phone that was away misses nothing.
"""

import asyncio
import logging
from collections.abc import AsyncIterator, Container, Iterator, Mapping
from contextlib import contextmanager, suppress
from datetime import datetime
from secrets import SystemRandom
from time import monotonic, time, time_ns
from typing import Annotated, Any
from zlib import crc32

import msgspec
from falcon.asgi import SSEvent

from ...ledger.errors import Unavailable
from ...ledger.rpc import size_of
from ...projections.db.rows import Connection
from ...projections.elections import corrections, queries
from ...projections.meetings import meetings
from ...projections.meetings.agenda import agenda_at
from ...projections.meetings.lineage import read_lineage
from ...projections.meetings.meetings import MeetingRow
from ...projections.results.results import load_result
from ...reports.basis import Basis
from ...reports.record import BallotNotice, PollFacts, RulingView
from ...voting.counting.at_opening import OtherVerdict
from ...voting.counting.outcome import QuestionOutcome
from ...voting.counting.result_types import BallotTotals
from ...voting.definitions.moment import to_time
from ...voting.drafts.calling import QuorumBy
from ...voting.drafts.draft import ElectionDraft
from ...voting.election.interruptions import AfterRestore
from ...voting.further_rounds.standing import RoundSummary
from ...voting.meetings.presence import Presence
from ...voting.seating.decision import Decision
from ...voting.seating.unopposed import UnopposedResult
from ..plumbing.fields import CastCount, IssuedCount, PaperCount
from ..plumbing.parse import B64, doc, encode
from ..plumbing.position import FRESH_S
from ..plumbing.problems import refusal_of
from ..plumbing.proofs import ConsistencyProof
from ..plumbing.sse import LASTS_S
from ..services import Services
from ..signin.permissions import meeting_row
from ..views.agenda import DebateEvent, debate_event, motion_title
from ..views.elections import StatusWord
from ..views.ledger import EntryView
from ..views.meetings import MeetingStatus, presence_at, settings_of, status_of, total_attendance
from ..views.results import time_of_entry
from ..views.trustees import keys_of
from .confirmations import Confirmations, ConfirmedOpening
from .hands import is_show_of_hands
from .own_events import MemberStates, OwnEvent, OwnListener

log = logging.getLogger("ballot.events")

BEAT_S, RETRY_MS = 10, 1000
SNAPSHOT_S = 1.0
NUMBERS, CROWD = ("turnout", "presence"), 50
"""To tell more listeners than these each second would take the time that their votes need."""


class ProvenEntry(EntryView, frozen=True):
    """An entry with its proofs."""

    note: Annotated[str, doc("A signed checkpoint.")]
    proof: Annotated[list[B64], doc("That the entry is in that checkpoint's tree.")]
    members: Annotated[int, doc("The newest entry in that tree with a list of members.")]
    consistency: Annotated[ConsistencyProof, doc("From the genesis to that tree, for a phone that has seen no other.")]


class OpeningEvent(msgspec.Struct, frozen=True):
    """All that a phone needs to verify a ballot."""

    id: B64
    eid: Annotated[B64, doc("The hash of the vote's definition.")]
    definition: Annotated[B64, doc("The exact bytes whose hash is `eid`.")]
    opened_at: Annotated[int, doc("The index of the entry that opened it.")]
    opening: Annotated[ConfirmedOpening, doc("What `/api/ledger/openings/{eid}` answers.")]
    entry: ProvenEntry


class VoteEvent(msgspec.Struct, frozen=True):
    """The vote that was opened last. It repeats fields of its results, so that no phone has to ask for those."""

    id: B64
    title: str
    status: StatusWord
    entitled: Annotated[int, doc("How many may vote.")]
    began: Annotated[datetime | None, doc("When it was opened.")]
    ended: Annotated[datetime | None, doc("When it was closed.")]
    closes_at: datetime | None
    keys_missing: Annotated[int, doc("How many keys the count is waiting for.")]
    outcome: Annotated[list[QuestionOutcome] | None, doc("As in the results.")]
    counts: Annotated[list[dict[str, Any]] | None, doc("The `questions` of the results' `tally`.")]
    at_opening: Annotated[list[OtherVerdict | None], doc("As in the results.")] = []
    annulled: Annotated[str | None, doc("As in the results.")] = None
    corrected_at: Annotated[int, doc("The entry of its newest notice or withdrawal, or 0.")] = 0
    withdrawn: Annotated[
        list[tuple[int, int]], doc("The question's and the option's number of each who has withdrawn.")
    ] = []
    decision: Annotated[list[Decision] | None, doc("As in the results.")] = None
    notices: list[BallotNotice] = []
    number: Annotated[int, doc("Its place among the meeting's opened votes, from 1.")] = 0
    basis: Annotated[list[Basis], doc("As in the results.")] = []
    rounds: Annotated[list[list[RoundSummary]], doc("As in the results.")] = []
    rulings: list[RulingView] = []
    show_of_hands: Annotated[bool, doc("It is closed, and those who are ticked off have yet to raise their hands.")] = (
        False
    )
    poll: PollFacts = PollFacts()
    amended: Annotated[bool, doc("As in the results.")] = False
    repeats: Annotated[B64 | None, doc("The vote that this one repeats, if that was opened.")] = None
    motion: Annotated[str, doc("For an amendment, the title of its motion.")] = ""
    after_restore: AfterRestore | None = None
    unopposed: list[UnopposedResult] = []
    vacant_seats: Annotated[list[int], doc("As in the results.")] = []
    ballots: Annotated[BallotTotals | None, doc("As in the results' `tally`.")] = None
    unapplied_amendment: Annotated[bool | None, doc("As in the results.")] = None
    undone_amendment: Annotated[bool, doc("As in the results.")] = False


class PresenceEvent(Presence, frozen=True):
    lost_quorum: Annotated[bool, doc("No quorum, but there would be one with those who left this sitting.")] = False
    changed_at: Annotated[int, doc("The newest entry that changed the list, a proxy or somebody's attendance.")] = 0
    quorum_by: QuorumBy = "heads"


class CastEvent(msgspec.Struct, frozen=True):
    id: B64
    cast: CastCount
    issued: IssuedCount
    on_paper: PaperCount = 0


class AgendaEvent(msgspec.Struct, frozen=True):
    changed_at: Annotated[
        int, doc("The newest entry that changed an unopened vote: its words, its place, or a trustee's key.")
    ]
    items: Annotated[int, doc("It changes with the place and the items' titles.")] = 0
    settings: Annotated[int, doc("It changes with the attachments and the rule on proxies.")] = 0


class TimeEvent(msgspec.Struct, frozen=True):
    now: datetime | None


MEETING_EVENTS: Mapping[str, type[msgspec.Struct]] = {
    "time": TimeEvent,
    "opening": OpeningEvent,
    "vote": VoteEvent,
    "turnout": CastEvent,
    "presence": PresenceEvent,
    "agenda": AgendaEvent,
    "debate": DebateEvent,
    "meeting": MeetingStatus,
    "own": OwnEvent,
}
"""In the order in which they are sent."""
States = dict[str, msgspec.Struct]


async def _states(services: Services, connection: Connection, meeting: MeetingRow, draft: ElectionDraft) -> States:
    states: States = {"meeting": status_of(meeting, draft)}
    if meeting.vote and (row := await queries.election(connection, meeting.vote)):
        vote, opened = await _vote(services, connection, row), await meetings.opened_votes(connection, meeting.election)
        vote = await _with_links(services, connection, meeting.election, vote, dict(opened))
        states |= {
            "vote": msgspec.structs.replace(
                vote, annulled=meeting.annulled, number=len(opened), after_restore=row.after_restore
            ),
            "turnout": CastEvent(B64(row.election), row.cast_count, row.issued, row.voted_offline),
        }
    return states


async def _with_links(
    services: Services, connection: Connection, meeting: bytes, vote: VoteEvent, opened: Container[bytes]
) -> VoteEvent:
    lineage = await read_lineage(connection, meeting)
    if earlier := next((attempt for attempt in lineage.earlier_attempts(vote.id) if attempt in opened), None):
        vote = msgspec.structs.replace(vote, repeats=B64(earlier))
    return msgspec.structs.replace(vote, motion=await motion_title(services, connection, lineage, vote.id))


async def _presence(connection: Connection, meeting: MeetingRow, changed_at: int) -> PresenceEvent:
    now, is_lost = await presence_at(connection, meeting), False
    if now.has_quorum is False:
        is_lost = bool((await total_attendance(connection, meeting)).has_quorum)
    return PresenceEvent(
        **msgspec.structs.asdict(now), lost_quorum=is_lost, changed_at=changed_at, quorum_by=meeting.quorum_by
    )


async def _vote(services: Services, connection: Connection, row: queries.ElectionRow) -> VoteEvent:
    draft, keys = row.with_dates(await services.draft(connection, row)), await keys_of(connection, row)
    corrected_at = await corrections.newest(connection, row.election)
    withdrawn = await corrections.withdrawn(connection, row.election) if corrected_at else {}
    vote = VoteEvent(
        id=B64(row.election),
        title=draft.title,
        status=row.status.value,
        entitled=row.roll_size,
        began=await time_of_entry(connection, row.opened_at),
        ended=await time_of_entry(connection, row.closed_at),
        closes_at=to_time(draft.closes_us),
        corrected_at=corrected_at,
        withdrawn=sorted((question, option) for question, options in withdrawn.items() for option in options),
        keys_missing=keys.missing if keys else 0,
        outcome=None,
        counts=None,
        show_of_hands=await is_show_of_hands(services, connection, row),
    )
    if not row.tally:
        return vote
    record, _ = await load_result(connection, row, draft, services.private)
    assert record.tally is not None
    shared = {name: value for name, value in msgspec.structs.asdict(record).items() if name in vote.__struct_fields__}
    return msgspec.structs.replace(vote, **shared, counts=record.tally["questions"], ballots=record.tally["ballots"])


async def _proven(services: Services, index: int) -> ProvenEntry:
    """Raises Unavailable."""
    ledger = services.deps.ledger
    note = await ledger.checkpoint_over(index)
    await ledger.wait(size := size_of(note))
    inclusion, consistency = await services.proofs.inclusion(index, size), await services.proofs.consistency(1, size)
    entry = await services.ask(queries.entry, index)
    assert entry is not None
    shown = B64(entry.header), B64(entry.public), note.decode()
    return ProvenEntry(index, *shown, inclusion.proof, consistency.members, consistency)


class Watch:
    """Follows one meeting while anybody listens. If it fails, all its streams end, and the phones connect again."""

    def __init__(self, services: Services, election: bytes) -> None:
        self._services, self._election = services, election
        self._confirmations = Confirmations(services)
        self._states: States = {}
        self._events: dict[str, SSEvent] = {}
        self._changed = asyncio.Event()
        self._wakers: dict[asyncio.Event, bool] = {}  # One for each stream, and whether it wants `NUMBERS` seldom.
        self._members = MemberStates(services, election)
        self._allows_proxies = False
        self._items = 0
        self._failure: Exception | None = None
        self._opening: OpeningEvent | None = None
        self._debated: MeetingRow | None = None  # As it was when the debate was read.
        self.has_begun = False
        self.next_place = ""  # That of the sitting that was called last.
        self.listeners, self.is_over = 0, False

    async def run(self, stopping: asyncio.Event) -> None:
        try:
            await self._follow(stopping)
        except Exception as error:
            self._failure = error
            log.info("a meeting's streams end", extra={"reason": refusal_of(error).detail})
        finally:
            self.is_over = True
            self._wake(is_news=True)

    async def _follow(self, stopping: asyncio.Event) -> None:
        """What the hall waits for is told at once, and numbers at every full second."""
        position, known, read_at, second, beat, offers_second = self._services.position, None, -1, 0, 0, 0
        while self.listeners and not stopping.is_set():
            if beat < int(time()) // BEAT_S or position.is_ledger_gone:
                beat = int(time()) // BEAT_S
                await position.ask_majority()  # A node that is cut off must not keep its phones waiting.
                self._tell({"time": _now()})
            await position.refresh()
            if (index := position.index) > read_at:
                meeting = await self._services.ask(meeting_row, self._election)
                if meeting != known or second < int(time()):
                    known, read_at, second = meeting, index, int(time())
                    await self._read(meeting)
            if self._allows_proxies and offers_second < int(time()):  # Offers are not in the log.
                offers_second = int(time())
                await self._members.read_offers()
            await asyncio.sleep(FRESH_S)

    async def _read(self, meeting: MeetingRow) -> None:
        async with self._services.reading() as connection:
            draft = await settings_of(self._services, connection, meeting)
            states = await _states(self._services, connection, meeting, draft)
            await self._members.read(connection, meeting)
            states["presence"] = await _presence(connection, meeting, self._members.read_at)
            if meeting.written_at and meeting != self._debated:
                states["debate"], self._debated = await debate_event(self._services, connection, meeting), meeting
                agenda = await agenda_at(connection, self._services.private, meeting.written_at)
                titles = [(item.id, item.title) for item in agenda.items]
                self._items = _checksum([agenda.place, *agenda.places, titles])
                self.next_place = agenda.place_of(meeting.sittings[-1].number)
        settings = _checksum([draft.attachments or [], draft.proxies or 0])
        states["agenda"] = AgendaEvent(meeting.agenda_at, self._items, settings)
        if meeting.vote and (self._opening is None or self._opening.id != meeting.vote):
            self._opening = await self._opened(meeting.vote)
        self._allows_proxies = bool(draft.proxies)
        self.has_begun = meeting.state != "planned"
        self._tell(states if self._opening is None else {"opening": self._opening, **states})

    async def _opened(self, vote: bytes) -> OpeningEvent:
        row = await self._services.ask(queries.election, vote)
        assert row is not None and row.eid and row.definition and row.opened_at
        confirmed = await self._confirmations.confirmed_opening(row.eid)
        entry = await _proven(self._services, row.opened_at)
        self._services.proofs.announce(row.eid, entry.consistency.new)
        return OpeningEvent(B64(vote), B64(row.eid), B64(row.definition), row.opened_at, confirmed, entry)

    def _tell(self, states: States) -> None:
        for name, state in states.items():
            if name not in self._events or self._events[name].data != encode(state):
                self._events[name] = _event(name, state, self._services.position.index)
                self._wake(is_news=name not in NUMBERS and not _is_progress(self._states.get(name), state))
                self._states[name] = state

    def _wake(self, *, is_news: bool) -> None:
        self._changed.set()
        self._changed = asyncio.Event()
        for waker, seldom in self._wakers.items():
            if is_news or not (seldom and self.listeners > CROWD):
                waker.set()

    async def ready(self) -> None:
        """Returns once the meeting is read. Raises what went wrong with that."""
        while "meeting" not in self._events:
            if self.is_over:
                raise self._failure or Unavailable("this worker is about to end")
            await self._changed.wait()

    async def events(self, *, seldom: bool, user: bytes = b"") -> AsyncIterator[SSEvent]:
        """With a `user`, also the event `own`."""
        waker = asyncio.Event()
        own = OwnListener(self._services, self._members, user, waker) if user else None
        self._wakers[waker] = seldom
        try:
            async for event in self._stream(waker, own):
                yield event
        finally:
            del self._wakers[waker]
            if own:
                own.close()

    async def snapshots(self) -> AsyncIterator[States]:
        """Yields all states after each change and at least every `SNAPSHOT_S`, for as long as a stream lasts."""
        ends = monotonic() + SystemRandom().uniform(LASTS_S / 2, LASTS_S)
        beat, now = self._states["time"], _now()
        while not self.is_over and monotonic() < ends:
            changed = self._changed
            if beat is not self._states["time"]:
                beat, now = self._states["time"], _now()
            yield {**self._states, "time": now}
            with suppress(TimeoutError):
                async with asyncio.timeout(SNAPSHOT_S):
                    await changed.wait()

    def event_of(self, name: str, state: msgspec.Struct) -> SSEvent:
        """Encodes a state as an event of this meeting's streams."""
        return _event(name, state, self._services.position.index)

    async def _stream(self, waker: asyncio.Event, own: OwnListener | None) -> AsyncIterator[SSEvent]:
        """Streams end at different times, so that a hall does not connect again all at once."""
        ends = monotonic() + SystemRandom().uniform(LASTS_S / 2, LASTS_S)
        told, told_own = {"time": self._events["time"]}, None
        yield _event("time", _now(), self._services.position.index)
        while not self.is_over and monotonic() < ends:
            waker.clear()
            events = dict(self._events)
            for name in MEETING_EVENTS:
                if (event := events.get(name)) and event is not told.get(name):
                    told[name] = event
                    yield event
            if own and (state := await own.event()) != told_own:
                told_own = state
                yield _event("own", state, self._services.position.index)
            await waker.wait()


def _is_progress(before: msgspec.Struct | None, state: msgspec.Struct) -> bool:
    """Whether a count has only moved on a step. Telling a whole hall would take the time that the count needs."""
    if not (isinstance(before, VoteEvent) and isinstance(state, VoteEvent)):
        return False
    unmoved = msgspec.structs.replace(state, status=before.status, keys_missing=before.keys_missing)
    return unmoved == before and {before.status, state.status} <= {"closed", "published"}


def _checksum(value: object) -> int:
    return crc32(msgspec.msgpack.encode(value))


def _now() -> TimeEvent:
    return TimeEvent(to_time(time_ns() // 1000))


def _event(name: str, state: msgspec.Struct, index: int) -> SSEvent:
    return SSEvent(event=name, data=encode(state), event_id=str(index), retry=RETRY_MS)


class Watches:
    """One `Watch` for each meeting that has listeners at this worker."""

    def __init__(self, services: Services) -> None:
        self._services = services
        self._watches: dict[bytes, Watch] = {}
        self._running: set[asyncio.Task[None]] = set()

    @contextmanager
    def watching(self, election: bytes, stopping: asyncio.Event) -> Iterator[Watch]:
        watch = self._watches.get(election)
        if watch is None or watch.is_over:
            watch = self._watches[election] = Watch(self._services, election)
            self._running.add(task := asyncio.create_task(watch.run(stopping)))
            task.add_done_callback(self._running.discard)
        watch.listeners += 1
        try:
            yield watch
        finally:
            watch.listeners -= 1
            if not watch.listeners and self._watches.get(election) is watch:
                del self._watches[election]
