"""Loads the record of a result, for the API, a meeting's stream, mails and minutes alike."""

import msgspec

from ...ledger.format.base64url import b64, unb64
from ...mail.notices import Occasion
from ...mail.results import OtherOffice
from ...reports.basis import judged
from ...reports.decisions import carried_rounds, deciding_rounds
from ...reports.record import PollFacts, ResultRecord, RulingView, has_shares, ruling_view, rulings_on, vacant_seats_of
from ...voting.anonymity import is_exposed_by_reentry
from ...voting.counting.outcome import outcomes_of
from ...voting.counting.result_types import CountDocument
from ...voting.definitions.definition import decode_definition
from ...voting.drafts.draft import ElectionDraft
from ...voting.events import KINDS
from ...voting.leader.leading_rounds import Family
from ...voting.life_cycle import CANCELLED, TALLIED
from ...voting.meetings.presence import is_quorate
from ...voting.seating.decision_types import Decision, RoundLink
from ...voting.vote_links import amendments_before
from ..db.private import PrivateReader
from ..db.rows import Connection, column, select
from ..elections import corrections, history, queries
from ..elections.forks import affected_elections, read_forks
from ..elections.outages import losses_of
from ..elections.queries import ElectionRow
from ..meetings import meetings
from ..meetings.lineage import read_lineage
from ..roll import paper
from .amendments import amendment_mismatches
from .decisions import decided, rulings_of, unopposed_in_draft
from .published_tally import published_tally
from .result_notes import bases_of, silent_voters, standing_notices

_SKIPPED_KINDS = """
select distinct kind from skipped_entries
where index between %b and %b
  and position(%b in (select public from ledger_entry where ledger_entry.index = skipped_entries.index)) > 0"""


async def load_result(
    connection: Connection, row: ElectionRow, draft: ElectionDraft, private: PrivateReader | None = None
) -> tuple[ResultRecord, Family]:
    """Returns the record, and the family of rounds from which its decisions were derived.

    Without `private`, the record leaves open whether the wording took in the amendments. Raises StorageDamaged.
    """
    document = await published_tally(connection, row)
    tally: CountDocument | None = msgspec.json.decode(document) if document else None
    family = await decided(connection, row.election) if tally else Family()
    standings = family.questions(row.election)
    decisions = [standing.decision for standing in standings]
    unopposed = await unopposed_in_draft(connection, row, draft)
    if row.eid and row.status is CANCELLED:
        unopposed = []  # Its definition names them for good, but it elects nobody.
    bases = await bases_of(connection, row, decisions)
    corrected = (await corrections.of(connection, [row.election]))[row.election]
    is_unapplied, is_undone = await _mismatches(connection, private, row, decisions) if private else (None, False)
    poll = await _poll(connection, row, draft, tally) if tally else PollFacts()
    record = ResultRecord(
        questions=draft.questions,
        tally=tally,
        outcome=judged(outcomes_of(draft.questions, tally), bases) if tally else None,
        poll=await _with_losses(connection, poll, row, decisions),
        at_opening=await history.other_verdicts(connection, row),
        annulled=next((correction.text for correction in corrected if correction.kind == "annulled"), None),
        decision=decisions or None,
        rulings=await _rulings(connection, row, [*decisions, *(position.decision for position in unopposed)]),
        notices=standing_notices(corrected),
        in_meeting=bool(row.meeting),
        unopposed=unopposed,
        vacant_seats=[await _vacant_seats(connection, row, decision.rounds[0]) for decision in decisions],
        basis=bases,
        rounds=[standing.rounds for standing in standings],
        amended=await _is_amended(connection, row, decisions),
        unapplied_amendment=is_unapplied,
        undone_amendment=is_undone,
    )
    return record, family


async def _with_losses(
    connection: Connection, poll: PollFacts, row: ElectionRow, decisions: list[Decision]
) -> PollFacts:
    """Adds what forks and recoveries of the log may have done to any of the rounds."""
    rounds = {row.election, *(unb64(link.election) for decision in decisions for link in decision.rounds)}
    losses = await losses_of(connection, rounds)
    return msgspec.structs.replace(
        poll,
        open_during_fork=bool(await affected_elections(connection, await read_forks(connection), rounds)),
        lost_periods=losses.periods,
        allowed_double_votes=losses.allows_double_votes,
    )


async def _vacant_seats(connection: Connection, row: ElectionRow, first: RoundLink) -> int:
    election = unb64(first.election)
    first_round = row if election == row.election else await queries.election(connection, election)
    return vacant_seats_of(first_round.draft, first_round.definition, first.question) if first_round else 0


async def _is_amended(connection: Connection, row: ElectionRow, decisions: list[Decision]) -> bool:
    if not (row.meeting and (rounds := carried_rounds(decisions))):
        return False
    query = "select election, coalesce(opened_at, 0) from elections where meeting = %b"
    opened_at = dict(await select(connection, query, (row.meeting,)))
    for motion in map(unb64, rounds):
        for amendment in amendments_before(opened_at, motion):
            standings = (await decided(connection, amendment)).questions(amendment)
            last_rounds = map(unb64, deciding_rounds(standing.decision for standing in standings))
            is_in_time = any(0 < opened_at.get(last, 0) < opened_at[motion] for last in last_rounds)
            if is_in_time and not await corrections.annulment(connection, amendment):
                return True
    return False


async def _mismatches(
    connection: Connection, private: PrivateReader, row: ElectionRow, decisions: list[Decision]
) -> tuple[bool, bool]:
    """Tells whether the latest round lacked a carried amendment, and whether it had one that no longer stands.

    Drafts are read only if there was an amendment.
    """
    if not row.meeting:
        return False, False
    lineage = await read_lineage(connection, row.meeting)
    motions = lineage.motions().values()
    if {unb64(link.election) for decision in decisions for link in decision.rounds}.isdisjoint(motions):
        return False, False
    unapplied, undone = await amendment_mismatches(connection, private, row.meeting, lineage)
    latest = {unb64(decision.rounds[-1].election) for decision in decisions}
    return not latest.isdisjoint(unapplied), not latest.isdisjoint(undone)


async def _poll(connection: Connection, row: ElectionRow, draft: ElectionDraft, tally: CountDocument) -> PollFacts:
    voted = row.cast_count + row.voted_offline
    has_quorum = None
    meeting = await meetings.meeting(connection, row.meeting) if row.meeting else None
    if meeting and (quorum := meeting.quorum_at(row.opened_at)):
        _, roll = await meetings.headcount(connection, row.election)
        has_quorum = is_quorate(decode_definition(row.definition or b""), roll, quorum, meeting.quorum_by)
    has_secret_papers = row.paper_changed_at and not (row.meeting or draft.is_named)
    is_exposed = is_exposed_by_reentry(await paper.reentries(connection, row.election) if has_secret_papers else [])
    return PollFacts(
        entitled=row.roll_size,
        voted=voted,
        unfinished=max(0, silent_voters(row)),
        has_shares=has_shares(tally),
        is_named=draft.is_named,
        has_quorum=has_quorum,
        is_procedural=bool(draft.procedural),
        exposed_by_reentry=is_exposed,
        broke_rule=silent_voters(row) < 0 or await _has_void_entry(connection, row),
    )


async def _has_void_entry(connection: Connection, row: ElectionRow) -> bool:
    """Tells whether the voting included a void entry. A credential in such an entry can still be used."""
    kinds = await column(connection, _SKIPPED_KINDS, (row.opened_at, row.closed_at, row.election))
    return any(kind in KINDS for kind in kinds)


async def with_result(connection: Connection, private: PrivateReader, row: ElectionRow, occasion: Occasion) -> Occasion:
    """The occasion of a mail, with the election's result once it is counted or annulled, or if it needed no vote."""
    is_settled = row.status == TALLIED or not occasion.draft.questions
    if not (is_settled or (row.meeting and await corrections.annulment(connection, row.election))):
        return occasion
    record, family = await load_result(connection, row, occasion.draft, private)
    return occasion._replace(result=record, other_offices=await _other_offices(connection, family, row.election))


async def _other_offices(connection: Connection, family: Family, election: bytes) -> list[OtherOffice]:
    """The offices that this round has settled or changed without being about them."""
    own, offices = family.questions(election), []
    asked = {link for standing in own for link in standing.decision.rounds}
    for link in dict.fromkeys(link for standing in own for link in standing.related if link not in asked):
        other = family.questions(unb64(link.election))[link.question]
        is_news = b64(election) in other.changed_since and link == other.decision.rounds[0]
        if is_news and (row := await queries.election(connection, unb64(link.election))):
            question = decode_definition(row.definition or b"").questions[link.question]
            vacant = vacant_seats_of(row.draft, row.definition, link.question)
            offices.append(OtherOffice(question, other.decision, vacant))
    return offices


async def _rulings(connection: Connection, row: ElectionRow, decisions: list[Decision]) -> list[RulingView]:
    """Those about this election's questions, in the order in which they were made."""
    rounds = {link.election for decision in decisions for link in decision.rounds}
    if len(rounds) == 1 and not row.rulings:
        return []
    rows = [ruling for election in rounds for ruling in await rulings_of(connection, unb64(election))]
    return rulings_on(decisions, (ruling_view(ruling, b64) for ruling in sorted(rows, key=lambda own: own.made_at)))
