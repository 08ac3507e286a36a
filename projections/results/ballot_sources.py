"""Reads what ballots are derived from. Workers show and open them, and the leader reads the same to check them."""

import asyncio
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from msgspec import UNSET
from msgspec.structs import replace

from ...ledger.clock import system_time_us
from ...ledger.decision import Refusal
from ...ledger.format.base64url import b64, unb64
from ...voting import nomination_tables as n
from ...voting.candidacies.printed_nominees import with_erased_as_printed
from ...voting.candidacies.sources import BallotSources, StoredDraft
from ...voting.contests.model import DraftContest, Nominee
from ...voting.drafts.documents import decode_draft, is_derived
from ...voting.drafts.draft import ElectionDraft, with_contests, with_half_rule, with_wait_for_papers, without_contests
from ...voting.drafts.questions.as_contests import with_people_recognised
from ...voting.election.book import Denied
from ...voting.election.drafts import AmendElection
from ...voting.election.meetings import EndMeeting, MeetingBegan
from ...voting.election.nominations import ACCEPTED, BallotFilled
from ...voting.election.unopposed import DeclareUnopposed
from ...voting.election.vote_opening import OpenMeetingVote
from ...voting.further_rounds.next_round import seats_at_stake
from ...voting.further_rounds.standing import ContestStanding
from ...voting.leader.checks import Checked, are_current, check_command, draft_in, rows_of
from ...voting.leader.leading_rounds import PENDING
from ...voting.life_cycle import CANCELLED, DRAFT
from ...voting.nominations import CallText, OpenPosition, Profile, Reason
from ...voting.readable import EventFilter
from ...voting.redrafting.round_limits import SealedCaps, held_contest, sealed_caps
from ...voting.rulings import ruling_of
from ...voting.seating.decision_types import RoundLink
from ...voting.state import Place, View
from .. import event_index
from ..db.private import PrivateReader
from ..db.rows import Connection
from ..elections import corrections, nominations, queries
from ..elections.queries import ElectionRow
from ..elections.rounds import family_of
from ..meetings import meetings
from ..meetings.declarations import inquorate_items
from .decisions import rulings_of
from .nominee_lines import with_nominees_shown


async def read_sources(
    connection: Connection, private: PrivateReader, row: ElectionRow, *, with_nominees: bool = True
) -> BallotSources:
    """Those of this election, or of its whole meeting. The call is read first, so that nothing else is older."""
    host = row.meeting or row.election
    call = await nominations.call(connection, host)
    is_erased, rows = bool(call and call.is_erased), [row]
    if row.meeting and (meeting := await queries.election(connection, host)):
        rows = [meeting, *await queries.votes_of(connection, host), row]
    drafts = await _stored_drafts(connection, private, rows, is_erased=is_erased)
    is_earlier = await _has_earlier_rules(connection, private, row.meeting, call)
    call = None if is_erased else call
    text = await nominations.call_text(connection, private, call) if call else CallText([], "elected")
    nominees = await _nominees(connection, private, host) if call and with_nominees else []
    return with_erased_as_printed(BallotSources(host, call, text, drafts, nominees, system_time_us(), is_earlier))


async def _has_earlier_rules(
    connection: Connection, private: PrivateReader, meeting: bytes | None, call: n.NominationCall | None
) -> bool:
    """Whether the ballot was confirmed, or else the meeting began, without the mark of the corrected rules.

    A confirmation outlasts an erasure of the nominations, but not a new call.
    """
    if call:
        kinds = {"BallotFilled"} if call.is_erased else {"BallotFilled", "NominationsErased"}
        wanted = EventFilter(election=call.election, kinds=frozenset(kinds))
        newest = await event_index.find(connection, wanted, 0, call.at, 1, newest_first=True)
        if not newest and call.is_on_ballot:
            return True  # The entries of an earlier version are indexed when the node starts.
        if newest and (filled := await private.read(connection, newest[0], BallotFilled.Private)):
            return not filled.has_corrected_rules
    if meeting and (began_at := await meetings.began_at(connection, meeting)):
        began = await private.read(connection, began_at, MeetingBegan.Private)
        return not (began and began.has_corrected_rules)
    return False


async def _sealed_drafts(
    connection: Connection, private: PrivateReader, indexes: Sequence[int]
) -> dict[int, ElectionDraft]:
    """Reads the drafts in these entries. One that was erased is empty."""
    sealed = {index: entry.private for index, entry in (await private.entries(connection, indexes)).items()}
    return {index: decode_draft(sealed.get(index) or b"") for index in indexes}


async def _stored_drafts(
    connection: Connection, private: PrivateReader, rows: Sequence[ElectionRow], *, is_erased: bool
) -> dict[bytes, StoredDraft]:
    """Reads the drafts of all these elections with a few queries."""
    sealed = await _sealed_drafts(connection, private, [row.draft_at or 0 for row in rows if not row.draft])
    newest = {row.election: decode_draft(row.draft) if row.draft else sealed[row.draft_at or 0] for row in rows}
    indexes = [draft.derived_from for draft in newest.values() if draft.derived_from]
    originals = await _sealed_drafts(connection, private, indexes)
    closed_votes = [row.election for row in rows if row.meeting and row.closed_at]
    annulled = await corrections.annulled(connection, closed_votes) if closed_votes else set()
    drafts = {}
    for row in rows:
        stored = await _stored(connection, row, newest[row.election], originals, is_erased=is_erased)
        drafts[row.election] = stored._replace(is_annulled=row.election in annulled)
    return drafts


async def _stored(
    connection: Connection,
    row: ElectionRow,
    draft: ElectionDraft,
    originals: Mapping[int, ElectionDraft],
    *,
    is_erased: bool,
) -> StoredDraft:
    """An opened draft gets its contests back, unless it is a draft again and its nominations are gone."""
    source = row.draft_at or 0
    opened = zip(draft.question_ids or (), draft.questions if row.eid else (), strict=False)
    printed = {
        key: name for ids, question in opened for key, name in zip(ids.candidates, question.options, strict=False)
    }
    is_settled = draft.needs_no_vote and draft.derived_from and (row.ruled_at or row.status is CANCELLED)
    fixed = draft if row.eid or is_settled else None
    rows = await rulings_of(connection, row.election) if fixed and fixed.unopposed and row.rulings else []
    rulings = {
        own.number: ruling_of(own) for own in rows if own.question >= len(draft.questions) and not own.taken_back_us
    }
    if draft.derived_from:
        source, draft = draft.derived_from, without_contests(draft)
        earlier = originals[source]
        if earlier.contests and not (is_erased and earlier.takes_nominations and row.status is DRAFT and not fixed):
            draft = with_contests(draft, earlier.contests)
    others = await _other_rounds(connection, row.election) if rulings and draft.one_office else []
    return StoredDraft(
        draft, row.draft_changes, row.status, source, printed, fixed, rulings, row.ruled_at or 0, other_rounds=others
    )


async def _other_rounds(connection: Connection, election: bytes) -> list[ElectionDraft]:
    standing = [own.row.election for own in await family_of(connection, election) if not own.is_dropped]
    rows = [await queries.election(connection, other) for other in standing if other != election]
    return [decode_draft(row.draft) for row in rows if row and row.draft]


async def _nominees(connection: Connection, private: PrivateReader, host: bytes) -> list[tuple[n.Nomination, Nominee]]:
    rows, found = await nominations.of(connection, host), []
    texts = await nominations.texts(connection, private, rows)
    members = await nominations.on_roll(connection, host, {row.nominee for row in rows})
    for row in rows:
        profile = texts.get(row.profile_at, Profile)
        is_accepted = row.state == ACCEPTED and bool(profile.name)  # It has none if the member was erased.
        details = profile.details | texts.get(row.reason_at, Reason).details
        person, name = b64(row.nominee) if row.nominee in members else "", profile.name
        nominee = Nominee(b64(row.nomination), name, person, profile.statement, profile.photo, details, is_accepted)
        nominee = nominee._replace(version=row.profile_at, was_declared="elected" in row.told.split())
        found.append((row, nominee._replace(is_erased=row.state == ACCEPTED and not is_accepted)))
    return found


async def read_positions(connection: Connection, private: PrivateReader, row: ElectionRow) -> Sequence[OpenPosition]:
    return (await read_sources(connection, private, row, with_nominees=False)).positions()


async def read_sealed_caps(
    connection: Connection, private: PrivateReader, standings: Sequence[ContestStanding]
) -> list[SealedCaps]:
    """For each question, the caps that a further round inherits from the drafts of the rounds so far."""
    known: dict[bytes, BallotSources] = {}

    async def contest_of(link: RoundLink) -> DraftContest | None:
        election = unb64(link.election)
        if election not in known and (row := await queries.election(connection, election)):
            sources = await read_sources(connection, private, row)
            known.update(dict.fromkeys(sources.drafts, sources))
        return held_contest(known[election], election, link.question)

    async def caps_of(standing: ContestStanding) -> SealedCaps:
        if not (standing.can_continue and seats_at_stake(standing.decision)):
            return SealedCaps()
        return sealed_caps([await contest_of(link) for link in standing.decision.rounds], standing)

    return [await caps_of(standing) for standing in standings]


async def with_ballot(
    connection: Connection,
    private: PrivateReader,
    row: ElectionRow,
    draft: ElectionDraft,
    known: dict[bytes, BallotSources] | None = None,
) -> ElectionDraft:
    """The stored `draft` of this election, with the ballot as it is now. One that was dropped elects nobody.

    `known` keeps what was read, for the other votes of a meeting.
    """
    draft = await with_ballot_as_worded(connection, private, row, draft, known)
    if row.status is not DRAFT:
        return draft
    return await with_nominees_shown(connection, draft if row.meeting else with_wait_for_papers(draft))


async def with_ballot_as_worded(
    connection: Connection,
    private: PrivateReader,
    row: ElectionRow,
    draft: ElectionDraft,
    known: dict[bytes, BallotSources] | None = None,
) -> ElectionDraft:
    """Does the same as `with_ballot`, but adds no nominee's line."""
    if row.eid is None and row.status is CANCELLED:
        is_settled = draft.needs_no_vote and draft.derived_from
        return draft if is_settled else replace(draft, unopposed=UNSET, vacancies=UNSET)
    if row.status is DRAFT and not (row.ruled_at or draft.derived_from):
        draft = with_half_rule(with_people_recognised(draft))
    if (
        row.eid
        or row.ruled_at
        or not (draft.takes_nominations or draft.derived_from or (draft.across_meeting and draft.unopposed))
    ):
        return draft
    known = {} if known is None else known
    if row.election not in known:
        sources = await read_sources(connection, private, row)
        known |= dict.fromkeys(sources.drafts, sources)
    return with_half_rule(known[row.election].current(row.election))


class LeaderCheck(NamedTuple):
    """What the leader found in the `sources`. These are None if its tables do not have the election yet."""

    sources: BallotSources | None
    found: Refusal | None = None

    @property
    def rows(self) -> list[Place]:
        return rows_of(self.sources) if self.sources else []

    def refusal(self, view: View) -> Refusal | None:
        if self.sources and are_current(view, self.sources):
            return self.found
        return Refusal(PENDING, "the draft or its nominations are changing: try again")


def _may_join_lists_and_one_office(row: ElectionRow, draft: bytes) -> bool:
    if row.is_meeting:
        return b'"one_office":' in draft
    return row.meeting is not None and b'"lists":' in draft


async def leader_check(connection: Connection, private: PrivateReader, command: Checked) -> LeaderCheck | None:
    """None if the command has nothing to do with nominations, a derived ballot, the unopposed or one office each."""
    row, draft = await queries.election(connection, command.election), draft_in(command)
    if (
        draft
        and not is_derived(draft)
        and not (isinstance(command, OpenMeetingVote) and b'"across_meeting":' in draft)
        and not (row and isinstance(command, AmendElection) and _may_join_lists_and_one_office(row, draft))
        and not (row and await nominations.call(connection, row.meeting or row.election))
    ):
        return None
    if row is None:
        return LeaderCheck(None)
    sources = await read_sources(connection, private, row)
    try:
        await asyncio.to_thread(check_command, command, sources)
    except Denied as denied:
        return LeaderCheck(sources, denied.refusal)
    if isinstance(command, DeclareUnopposed | EndMeeting):
        items = await inquorate_items(connection, sources)
        if command.election in items or (items and isinstance(command, EndMeeting)):
            return LeaderCheck(
                sources, Refusal("NoQuorum", "without the meeting's quorum, nobody is elected unopposed")
            )
    return LeaderCheck(sources)
