"""Loads the record of a result, for the API, a meeting's stream, mails and minutes alike."""

import msgspec

from ..ledger.format.base64url import b64, unb64
from ..mail.notices import Occasion
from ..reports.basis import judged
from ..reports.record import PollFacts, ResultRecord, RulingView, TakenBack, has_shares
from ..voting import tables as t
from ..voting.counting.outcome import outcomes_of
from ..voting.counting.result_types import CountDocument
from ..voting.definitions.definition import decode_definition
from ..voting.definitions.draft import ElectionDraft
from ..voting.definitions.moment import to_time
from ..voting.definitions.question import Question
from ..voting.leading_rounds import Family
from ..voting.life_cycle import TALLIED
from ..voting.presence import is_quorate
from ..voting.rulings import in_force, ruling_of
from ..voting.seating.decision_types import Decision, RoundLink
from ..voting.seating.unopposed import decide_unopposed
from . import corrections, history, meetings, queries
from .decisions import decided, rulings_of
from .queries import ElectionRow
from .result_notes import bases_of, silent_voters, standing_notices
from .rows import Connection


async def load_result(connection: Connection, row: ElectionRow, draft: ElectionDraft) -> tuple[ResultRecord, Family]:
    """The record, and the family of rounds from which its decisions were derived."""
    tally: CountDocument | None = msgspec.json.decode(row.tally) if row.tally else None
    family = await decided(connection, row.election) if tally else Family()
    standings = family.questions(row.election)
    decisions = [standing.decision for standing in standings]
    rulings = await rulings_of(connection, row.election) if draft.unopposed and row.rulings else []
    unopposed = decide_unopposed(
        b64(row.election),
        len(draft.questions),
        draft.unopposed or (),
        [ruling for _, ruling in in_force(rulings)],
        draft.vacancies or (),
    )
    bases = await bases_of(connection, row, decisions)
    corrected = (await corrections.of(connection, [row.election]))[row.election]
    record = ResultRecord(
        questions=draft.questions,
        tally=tally,
        outcome=judged(outcomes_of(draft.questions, tally), bases) if tally else None,
        poll=await _poll(connection, row, draft, tally) if tally else PollFacts(),
        at_opening=await history.other_verdicts(connection, row),
        annulled=next((correction.text for correction in corrected if correction.kind == "annulled"), None),
        decision=decisions or None,
        rulings=await _rulings(connection, row, [*decisions, *(position.decision for position in unopposed)]),
        notices=standing_notices(corrected),
        in_meeting=bool(row.meeting),
        unopposed=unopposed,
        basis=bases,
        rounds=[standing.rounds for standing in standings],
    )
    return record, family


async def _poll(connection: Connection, row: ElectionRow, draft: ElectionDraft, tally: CountDocument) -> PollFacts:
    voted = row.cast_count + row.voted_offline
    has_quorum = None
    if row.meeting and (meeting := await meetings.meeting(connection, row.meeting)) and meeting.quorum:
        _, roll = await meetings.headcount(connection, row.election)
        has_quorum = is_quorate(decode_definition(row.definition or b""), roll, meeting.quorum, meeting.quorum_by)
    return PollFacts(row.roll_size, voted, silent_voters(row), has_shares(tally), draft.is_named, has_quorum)


async def with_result(connection: Connection, row: ElectionRow, occasion: Occasion) -> Occasion:
    """The occasion of a mail, with the election's result once it is counted or annulled, or if it needed no vote."""
    is_settled = row.status == TALLIED or not occasion.draft.questions
    if not (is_settled or (row.meeting and await corrections.annulment(connection, row.election))):
        return occasion
    record, family = await load_result(connection, row, occasion.draft)
    return occasion._replace(result=record, other_offices=await _other_offices(connection, family, row.election))


async def _other_offices(connection: Connection, family: Family, election: bytes) -> list[tuple[Question, Decision]]:
    """The offices that this round has settled or changed without being about them."""
    own, offices = family.questions(election), []
    asked = {link for standing in own for link in standing.decision.rounds}
    for link in dict.fromkeys(link for standing in own for link in standing.related if link not in asked):
        other = family.questions(unb64(link.election))[link.question]
        is_news = b64(election) in other.changed_since and link == other.decision.rounds[0]
        if is_news and (row := await queries.election(connection, unb64(link.election))):
            offices.append((decode_definition(row.definition or b"").questions[link.question], other.decision))
    return offices


async def _rulings(connection: Connection, row: ElectionRow, decisions: list[Decision]) -> list[RulingView]:
    """Those about this election's questions, in the order in which they were made."""
    shown = {link: number for number, decision in enumerate(decisions) for link in decision.rounds}
    rounds = {link.election for link in shown}
    if len(rounds) == 1 and not row.rulings:
        return []
    rows = [ruling for election in rounds for ruling in await rulings_of(connection, unb64(election))]
    links = [(ruling, RoundLink(b64(ruling.election), ruling.question)) for ruling in rows]
    links.sort(key=lambda pair: pair[0].made_at)
    return [_ruling_view(ruling, shown[link]) for ruling, link in links if link in shown]


def _ruling_view(row: t.Ruling, question: int) -> RulingView:
    ruling = ruling_of(row)
    taken_back = TakenBack(row.taken_back_for, b64(row.taken_back_by), to_time(row.taken_back_us))
    return RulingView(
        election=b64(row.election),
        number=row.number,
        question=question,
        kind=ruling.kind,
        candidates=list(ruling.candidates),
        chosen=list(ruling.chosen),
        new_vote=ruling.new_vote,
        reason=row.reason,
        by=b64(row.made_by),
        at=to_time(row.made_us),
        taken_back=taken_back if row.taken_back_us else None,
    )
