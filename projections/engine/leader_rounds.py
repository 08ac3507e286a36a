"""Loads the other rounds of an election for the leader's decisions: see `voting/leader/leading_rounds.py`.

Votes wait while a batch is prepared, so no decision is derived here. If one is missing, that begins in the background,
and the command is refused until it is there.
"""

import asyncio
import logging
from dataclasses import replace

from psycopg import AsyncConnection

from ...voting import commands as c
from ...voting.candidacies.offices import counted_votes
from ...voting.candidacies.sources import on_ballot
from ...voting.drafts.documents import decode_draft
from ...voting.election.book import Violation, definition_of
from ...voting.election.erasing_voters import EraseVoters
from ...voting.leader.checks import draft_in
from ...voting.leader.inherited_exclusions import InheritedExclusions
from ...voting.leader.leading_rounds import DraftLinks, EarlierOffices, Family, PlannedRound
from ..db.private import PrivateReader
from ..db.rows import Connection, select
from ..elections import queries
from ..elections.related import related_to
from ..elections.rounds import bare_election, family_of, later_rounds
from ..meetings.agenda import exclusions
from ..meetings.lineage import read_lineage
from ..results.ballot_sources import read_sources
from ..results.decisions import (
    DERIVED,
    REHEARSED,
    decided,
    fingerprint,
    rehearsal_version,
    rehearsed,
    unopposed_of,
    with_running_ballots,
)
from ..results.repeats import departures_to_keep

log = logging.getLogger("ballot.projections")

AboutRounds = (
    c.MakeRuling
    | c.TakeRulingBack
    | c.AnnulVote
    | c.OpenElection
    | c.OpenMeetingVote
    | c.DraftElection
    | c.Appoint
    | c.HandOver
    | EraseVoters
)


class LeaderRounds:
    def __init__(self, dsn: str, private: PrivateReader) -> None:
        self._dsn, self._private = dsn, private
        self._deriving: dict[bytes, asyncio.Task[None]] = {}

    async def close(self) -> None:
        for task in self._deriving.values():
            task.cancel()
        await asyncio.gather(*self._deriving.values(), return_exceptions=True)

    async def load(self, connection: Connection, command: AboutRounds) -> Family:
        match command:
            case c.MakeRuling() | c.TakeRulingBack():
                return await self._with_decision(connection, command.election)
            case c.OpenElection() | c.OpenMeetingVote():
                named = _first_round(command.definition)
                family = await self._with_rehearsal(connection, named, command) if named else Family()
                return replace(
                    family,
                    earlier_offices=await self._earlier_offices(connection, command),
                    inherited_exclusions=await self._inherited_exclusions(connection, command.election),
                )
            case c.AnnulVote():
                family = Family(await family_of(connection, command.election))
                if command.reinstate:
                    return family
                has_orders = bool(command.ruling_orders)
                departures = await departures_to_keep(connection, family, command.election, has_orders=has_orders)
                return replace(family, departures=departures, ruling_orders=command.ruling_orders)
            case EraseVoters():
                return await self._with_related(connection, command.election)
            case c.DraftElection():
                named = bytes.fromhex(DraftLinks.of(command.draft).first_round)
                return Family(await family_of(connection, named) if named else ())
        return await self._with_drafts(connection, command.election)

    async def _with_decision(self, connection: Connection, election: bytes) -> Family:
        rounds = await family_of(connection, election)
        if not any(own.row.election == election and own.row.tally_at for own in rounds):
            return Family(rounds)
        if (standings := await DERIVED.stored(connection, fingerprint(rounds))) is None:
            self._begin_deriving(election)
            return Family(rounds, None)
        rounds = await with_running_ballots(connection, rounds)
        row = await queries.election(connection, election)
        return Family(rounds, standings, [own.decision for own in await unopposed_of(connection, row)] if row else ())

    async def _with_rehearsal(
        self, connection: Connection, named: bytes, command: c.OpenElection | c.OpenMeetingVote
    ) -> Family:
        family = await self._with_decision(connection, named)
        planned = PlannedRound(definition_of(command.definition), DraftLinks.of(draft_in(command)).rules())
        if not (planned.renames and family.questions(named)):
            return family
        if (would_change := await REHEARSED.stored(connection, rehearsal_version(family.rounds, planned))) is None:
            self._begin_deriving(named, planned)
            return replace(family, standings=None)
        return replace(family, would_change=would_change)

    async def _earlier_offices(
        self, connection: Connection, command: c.OpenElection | c.OpenMeetingVote
    ) -> EarlierOffices | None:
        if not DraftLinks.of(draft_in(command)).across_meeting:
            return None
        row = await queries.election(connection, command.election)
        if row is None or not any(map(_elected_without_rule, await queries.votes_of(connection, row.meeting or b""))):
            return None
        sources = await read_sources(connection, self._private, row)
        votes = [vote for vote, ballot in counted_votes(sources).items() if not ballot.across_meeting]
        return EarlierOffices(sources, {vote: await self._with_decision(connection, vote) for vote in votes})

    async def _inherited_exclusions(self, connection: Connection, vote: bytes) -> InheritedExclusions:
        """Reads the votes before the exclusions, so that a change in between makes the answer outdated."""
        row = await bare_election(connection, vote)
        if row is None or not row.meeting:
            return InheritedExclusions(vote)
        query = "select election, at from elections where meeting = %b and election <> meeting"
        versions = dict(await select(connection, query, (row.meeting,)))
        lineage = await read_lineage(connection, row.meeting)
        if not (motions := lineage.inherited_motions(vote)):
            return InheritedExclusions(vote, row.meeting)
        in_force = await exclusions(connection, self._private, row.meeting)
        reasons = {
            exclusion.voter: exclusion.reason
            for exclusion in in_force
            if exclusion.vote == vote and exclusion.is_inherited
        }
        sources = {source: versions.get(source, 0) for source in (vote, *motions)}
        return InheritedExclusions(vote, row.meeting, len(versions), sources, reasons)

    async def _with_related(self, connection: Connection, election: bytes) -> Family:
        related = await related_to(connection, election)
        if related.first_counted is None:
            return Family(related=related)
        family = await self._with_decision(connection, related.first_counted)
        free_ids = [(await later_rounds(connection, row.election)).next_id for row in related.elections if row.tally_at]
        return replace(family, related=related, free_ids=free_ids)

    def _begin_deriving(self, election: bytes, planned: PlannedRound | None = None) -> None:
        if election not in self._deriving:
            self._deriving[election] = asyncio.create_task(self._derive(election, planned))

    async def _derive(self, election: bytes, planned: PlannedRound | None) -> None:
        try:
            async with await AsyncConnection.connect(self._dsn, autocommit=True) as connection:
                family = await decided(connection, election)
                if planned:
                    await rehearsed(connection, family.rounds, planned)
        except Exception:
            log.exception("a decision cannot be derived", extra={"election": election.hex()})
        finally:
            del self._deriving[election]

    async def _with_drafts(self, connection: Connection, election: bytes) -> Family:
        row = await bare_election(connection, election)
        if row is None or row.meeting:
            return Family()
        if not row.eid:
            entry = (await self._private.entries(connection, [row.draft_at])).get(row.draft_at)
            election = bytes.fromhex(DraftLinks.of((entry and entry.private) or b"").first_round)
        rounds = await family_of(connection, election) if election else []
        later = [await later_rounds(connection, own.row.election) for own in rounds if own.row.tally_at]
        drafts = [row.election for found in later for row in found.rounds if not row.eid]
        return Family(rounds, drafts=drafts, free_ids=[found.next_id for found in later])


def _elected_without_rule(vote: queries.ElectionRow) -> bool:
    """Tells whether this vote was counted, and had candidates but not the meeting's "one office each"."""
    if not (vote.tally_at and vote.draft) or DraftLinks.of(vote.draft).across_meeting:
        return False
    return bool(on_ballot(decode_draft(vote.draft)))


def _first_round(definition: bytes) -> bytes:
    try:
        return bytes.fromhex(definition_of(definition).first_round or "")
    except Violation:
        return b""
