"""What must be said beside a result, wherever it is shown: the organiser's notices, and what it rests on."""

from collections import Counter
from collections.abc import Hashable, Sequence
from itertools import pairwise

import msgspec

from ...ledger.format.base64url import b64, unb64
from ...reports.basis import Basis, DecidingCount, basis_in
from ...reports.record import BallotNotice
from ...reports.unverified import UnverifiedVotes
from ...voting.counting.outcome import outcomes_of
from ...voting.definitions.definition import decode_definition
from ...voting.franchise import Franchise
from ...voting.paper import EnteredPaper
from ...voting.seating.decision import Decision
from ..db.lease import in_thread
from ..db.rows import Connection
from ..elections import queries
from ..elections.corrections import CorrectionRow
from ..elections.queries import ElectionRow
from ..roll import franchises, paper

KEPT_BASES = 64

_kept: dict[Hashable, list[Basis]] = {}


def standing_notices(corrections: Sequence[CorrectionRow]) -> list[BallotNotice]:
    """All that were not taken off. One that a later notice replaced on the ballot may still correct a question."""
    rows = [row for row in corrections if row.kind in ("notice", "back_to_draft")]
    start = max((at + 1 for at, row in enumerate(rows) if row.kind == "back_to_draft"), default=0)
    kept = [row for row, following in pairwise([*rows[start:], None]) if row and (not following or following.text)]
    return list({row.text: BallotNotice(row.made_at, row.text) for row in kept if row.text}.values())


def silent_voters(row: ElectionRow) -> int:
    """How many began to vote and were not heard of again. It is known once all ballots are published."""
    return row.issued - row.published - row.unused


def _signed_counts(row: ElectionRow) -> list[DecidingCount]:
    questions, tally = decode_definition(row.definition or b"").questions, msgspec.json.decode(row.tally or b"")
    return [
        DecidingCount(1, *count, invalid=tally["ballots"]["invalid"])
        for count in zip(questions, tally["questions"], outcomes_of(questions, tally), strict=True)
    ]


def _bases(
    rows: Sequence[ElectionRow], decisions: Sequence[Decision], issued: Counter[Franchise], entered: EnteredPaper | None
) -> list[Basis]:
    """For the first of these rounds."""
    row = rows[0]
    counts = {b64(counted.election): _signed_counts(counted) for counted in rows}
    bases = []
    for decision in decisions:
        rounds = [counts[link.election][link.question] for link in decision.rounds]
        own = [link.election for link in decision.rounds].index(b64(row.election)) + 1
        bases.append(basis_in(decision, rounds, own, in_meeting=bool(row.meeting)))
    definition = decode_definition(row.definition or b"")
    tally = msgspec.json.decode(row.tally or b"")
    return UnverifiedVotes(definition, row.eid or b"", tally, issued, silent_voters(row), entered).judge(
        decisions, bases
    )


async def bases_of(connection: Connection, row: ElectionRow, decisions: Sequence[Decision] | None) -> list[Basis]:
    """One for each decision."""
    if not decisions:
        return []
    others = {unb64(link.election) for decision in decisions for link in decision.rounds}
    has_other_counts = any(len(decision.rounds) > 1 or decision.recounts for decision in decisions)
    if not (has_other_counts or row.voted_offline or silent_voters(row)):
        return [Basis()] * len(decisions)
    key = row.eid, row.tally_digest, silent_voters(row), msgspec.json.encode(decisions)
    if (bases := _kept.get(key)) is None:
        rows = [row, *filter(None, [await queries.election(connection, name) for name in others - {row.election}])]
        issued = await franchises.voted(connection, row.election, only_online=True)
        entered = await paper.final_ballots(connection, row.election)
        bases = _kept[key] = await in_thread(connection, _bases, rows, decisions, issued, entered)
        while len(_kept) > KEPT_BASES:
            del _kept[next(iter(_kept))]
    return bases
