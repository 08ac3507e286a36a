"""What must be said beside a result, wherever it is shown: the organiser's notices, and what it rests on."""

from collections import Counter
from collections.abc import Hashable, Mapping, Sequence
from decimal import Decimal
from itertools import pairwise

import msgspec
from msgspec.structs import replace

from ..ledger.format.base64url import b64, unb64
from ..reports.basis import Basis, DecidingCount, deciding_counts
from ..reports.influence import Doubt, Influence, across_offices, paper_influence, unfinished_influence
from ..reports.record import BallotNotice
from ..voting.counting import count_question
from ..voting.counting.outcome import outcomes_of
from ..voting.counting.result_types import CountDocument
from ..voting.definitions.definition import Definition, decode_definition
from ..voting.franchise import Franchise
from ..voting.paper import EnteredPaper
from ..voting.seating.decision import Decision
from ..voting.tally import Count, valid_ballots
from ..voting.weight import Weight, as_number, in_units
from . import franchises, paper, queries
from .corrections import CorrectionRow
from .lease import in_thread
from .queries import ElectionRow
from .rows import Connection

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


def most_votes(silent: int, unheard: Mapping[Franchise, int]) -> int | float:
    """The most that the silent credentials could have been worth: the heaviest of those without a counted ballot."""
    worth: Weight = 0
    for franchise in sorted(unheard, reverse=True):
        left = min(silent, max(0, unheard[franchise]))
        worth, silent = worth + left * franchise.weight, silent - left
    return as_number(worth)


def _signed_counts(row: ElectionRow) -> list[DecidingCount]:
    questions, tally = decode_definition(row.definition or b"").questions, msgspec.json.decode(row.tally or b"")
    return [
        DecidingCount(1, *count)
        for count in zip(questions, tally["questions"], outcomes_of(questions, tally), strict=True)
    ]


def _of_unfinished(
    row: ElectionRow, definition: Definition, issued: Counter[Franchise], decisions: Sequence[Decision]
) -> list[tuple[Influence, Doubt]]:
    """`issued`: the credentials of each franchise."""
    tally: CountDocument = msgspec.json.decode(row.tally or b"")
    unheard, found = issued - Counter(valid_ballots(definition, tally)), []
    for question, result, decision in zip(definition.questions, tally["questions"], decisions, strict=True):
        asked = {franchise: voters for franchise, voters in unheard.items() if question.is_for(franchise.group)}
        ballots = min(silent_voters(row), sum(asked.values()))
        votes = in_units(Decimal(str(most_votes(ballots, asked))), definition.decimals or 0)
        influence = unfinished_influence(question, result, decision, votes, ballots)
        found.append((influence, Doubt.of(question, result, decision, votes)))
    return found


def _of_paper(
    row: ElectionRow, definition: Definition, entered: EnteredPaper | None, decisions: Sequence[Decision]
) -> list[tuple[Influence, Doubt]]:
    found, answers = list[tuple[Influence, Doubt]](), Count(definition, row.eid or b"").answers(entered)
    for count, given, decision in zip(_signed_counts(row), answers, decisions, strict=True):
        question, share, withdrawn = count.question, count.outcome.paper, count.outcome.withdrawn
        if not share:
            found.append(("none", Doubt.of(question, count.result, decision, 0)))
            continue
        lot = tuple(range(len(question.candidates)))
        papers = count_question(question, given.items(), lot, set(withdrawn.options if withdrawn else ()))
        is_stable = not share.could_change
        influence = paper_influence(question, count.result, decision, papers, share.ballots, is_stable=is_stable)
        found.append((influence, Doubt.of(question, count.result, decision, papers["ballots"], papers)))
    return found


def _bases(
    rows: Sequence[ElectionRow], decisions: Sequence[Decision], issued: Counter[Franchise], entered: EnteredPaper | None
) -> list[Basis]:
    """For the first of these rounds."""
    row, definition = rows[0], decode_definition(rows[0].definition or b"")
    doubts = _of_paper(row, definition, entered, decisions), _of_unfinished(row, definition, issued, decisions)
    influences = [across_offices(definition.one_office or False, found) for found in doubts]
    counts, bases = {b64(counted.election): _signed_counts(counted) for counted in rows}, []
    for decision, of_paper, of_unfinished in zip(decisions, *influences, strict=True):
        links = {number: link for number, link in enumerate(decision.rounds, 1) if link.election in counts}
        signed = {number: replace(counts[link.election][link.question], round=number) for number, link in links.items()}
        own = next(number for number, link in links.items() if link.election == b64(row.election))
        bases.append(Basis(deciding_counts(decision, signed, own), of_paper, of_unfinished))
    return bases


async def bases_of(connection: Connection, row: ElectionRow, decisions: Sequence[Decision] | None) -> list[Basis]:
    """One for each decision. A meeting shows each of its rounds by itself."""
    if not decisions:
        return []
    others = set() if row.meeting else {unb64(link.election) for decision in decisions for link in decision.rounds}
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
