"""An election's result, with its accounting."""

from collections import Counter
from datetime import datetime
from typing import Annotated

import msgspec
from msgspec.structs import asdict

from ...ledger.format.entry import parse_header
from ...projections.db.rows import Connection
from ...projections.elections import queries
from ...projections.results.anonymity import sets_of
from ...projections.results.ballot_sources import read_sealed_caps
from ...projections.results.result_notes import silent_voters
from ...projections.results.results import load_result
from ...projections.roll import franchises, paper
from ...replay.audit.report import CAVEAT
from ...reports.basis import Basis
from ...reports.catalogue import Catalogue, catalogue
from ...reports.record import ResultRecord
from ...reports.statements import subjects_of
from ...reports.statements.model import ResultStatement
from ...reports.unverified import most_votes
from ...reports.wording import worded
from ...schemes.blind.projections import boards
from ...voting.anonymity import exposed_in_batch, exposure
from ...voting.contests.model import Detail
from ...voting.counting.result_types import CountDocument
from ...voting.counting.seat_rules import SeatLimit
from ...voting.definitions.definition import decode_definition
from ...voting.definitions.moment import to_time
from ...voting.franchise import Franchise
from ...voting.further_rounds.standing import corrected_decision
from ...voting.life_cycle import PUBLISHED, TALLIED
from ...voting.paper import decode_paper
from ...voting.scheme import is_named_vote
from ...voting.seating.decision import Decision
from ...voting.tally import valid_ballots
from ...voting.weight import as_number, joined
from ..plumbing.fields import CastCount, IssuedCount, NodeNumber, PaperCount, PublishedCount, RollSize
from ..plumbing.parse import doc
from ..services import Services
from .elections import StatusWord
from .secrecy import SecrecyWarning, warning_views


class AttestationView(msgspec.Struct, frozen=True):
    node: NodeNumber
    agrees: Annotated[bool, doc("The node's own count is the published one.")]


class Accounting(msgspec.Struct, frozen=True):
    """Those `on_paper` are left out of the other numbers of voters who took part, and of ballots."""

    roll: RollSize
    issued: IssuedCount
    cast: CastCount
    published: PublishedCount
    valid: Annotated[int | None, doc("How many ballots were counted. Null before the count.")]
    invalid: Annotated[int | None, doc("How many could not be counted. Null before the count.")]
    unused: Annotated[int, doc("How many credentials were claimed as never used.")]
    silent: Annotated[
        int | None,
        doc("Credentials that nobody has heard of: issued - published - unused. Null until all is published."),
    ]
    silent_votes: Annotated[int | float | None, doc("The most that those could have been worth.")]
    margins: Annotated[list[int | float | None], doc("By question: the votes between winning and losing.")]
    caveat: Annotated[str, doc("It explains how to compare `silent_votes` with the `margins`.")]
    on_paper: PaperCount = 0
    silent_could_change: Annotated[list[bool], doc("By question: whether `silent` could change its decision.")] = []


class PaperResult(msgspec.Struct, frozen=True):
    by_hand: Annotated[bool, doc("The votes are hands in a meeting.")]
    confirmed: Annotated[bool, doc("A second organiser confirmed them.")]
    exposed: Annotated[
        int, doc("How many secret ones were entered with fewer than four others, and so may be given away.")
    ]
    slips: Annotated[int, doc("In a meeting: how many of these members voted on a paper slip instead of by hand.")] = 0


class StatementView(ResultStatement, frozen=True):
    """One thing that is said about a result, also in words."""

    text: Annotated[str, doc("The message `key` with its `values`, and any `more` sentences.")]


class ResultsView(ResultRecord, msgspec.Struct, frozen=True, kw_only=True):
    """The result of an election, and all that it rests on."""

    status: StatusWord
    title: str
    final: Annotated[bool, doc("A majority of the nodes found the same count.")]
    disputed: Annotated[bool, doc("A node found another count.")]
    attestations: list[AttestationView]
    board_attested: Annotated[list[int], doc("The entries in which nodes confirm the published ballots.")]
    accounting: Accounting
    began: Annotated[datetime | None, doc("When voting began.")]
    ended: Annotated[datetime | None, doc("When voting ended.")]
    exposed: Annotated[int, doc("How many online ballots hid among fewer than five people.")] = 0
    alone: Annotated[int, doc("How many of those hid among nobody, so that these votes are known.")] = 0
    paper: PaperResult | None = None
    secrecy: Annotated[list[SecrecyWarning], doc("Each cause for which ballots hid among few.")] = []
    decision_version: Annotated[int, doc("Changes with every ruling and further round. A ruling can name it.")] = 0
    next_round: Annotated[list[int], doc("The questions that can get a further round now.")] = []
    in_open_round: Annotated[list[int], doc("Questions that take no ruling but `accepted` until a round ends.")] = []
    limits: Annotated[list[list[SeatLimit]], doc("By question, with the candidates of all its rounds.")] = []
    corrected_decision: Annotated[
        list[Decision] | None,
        doc("For the committee of an election that keeps the seating rules of 0.4, if today's decide otherwise."),
    ] = None
    details: Annotated[list[list[Detail]], doc("For the committee: what caps must know about new candidates.")] = []
    unstated_limits: Annotated[
        list[list[SeatLimit]], doc("For the committee: caps that restricted nobody so far, but bind new candidates.")
    ] = []
    statements: Annotated[
        list[list[StatementView]],
        doc("The result in words and in reading order: for each question, and then for each of `unopposed`."),
    ] = []


def accounting_of(
    row: queries.ElectionRow, tally: CountDocument | None, issued: Counter[Franchise], bases: list[Basis]
) -> Accounting:
    """`issued`: the credentials of each franchise."""
    if tally is not None and row.definition is not None:
        issued = issued - Counter(valid_ballots(decode_definition(row.definition), tally))
    complete = row.status in (PUBLISHED, TALLIED)
    silent = silent_voters(row) if complete else None
    return Accounting(
        roll=row.roll_size,
        issued=row.issued,
        cast=row.cast_count,
        published=row.published,
        valid=tally["ballots"]["valid"] if tally else None,
        invalid=tally["ballots"]["invalid"] if tally else None,
        unused=row.unused,
        silent=silent,
        silent_votes=None if silent is None else most_votes(silent, issued),
        margins=[]
        if tally is None
        else [as_number(joined(one["margin"], one.get("decimals"))) for one in tally["questions"]],
        caveat=CAVEAT,
        on_paper=row.voted_offline,
        silent_could_change=[basis.unfinished != "none" for basis in bases],
    )


async def results_of(
    services: Services,
    connection: Connection,
    row: queries.ElectionRow,
    *,
    for_committee: bool = False,
    language: str = "",
) -> ResultsView:
    found = await queries.attestations(connection, row.election)
    needed, board = await queries.majority_of_nodes(connection), await boards.attesting(connection, row.election)
    issued = await franchises.voted(connection, row.election, only_online=True)
    draft = await services.draft(connection, row)
    record, family = await load_result(connection, row, draft, services.private)
    tally = record.tally
    # Before the count is published, nobody can agree with it.
    attested = [] if tally is None else [AttestationView(one.node, one.digest == row.tally_digest) for one in found]
    sets = [] if tally is None else await sets_of(connection, row, draft)
    standings = family.questions(row.election)
    caps = await read_sealed_caps(connection, services.private, standings) if for_committee else []
    return ResultsView(
        **asdict(record),
        statements=statement_views(record, catalogue(language or draft.language)),
        status=row.status.value,
        title=draft.title,
        final=sum(one.agrees for one in attested) >= needed,
        disputed=not all(one.agrees for one in attested),
        attestations=attested,
        board_attested=board,
        accounting=accounting_of(row, tally, issued, record.basis),
        began=await time_of_entry(connection, row.started_at or (row.opened_at if row.closed_at else None)),
        ended=await time_of_entry(connection, row.closed_at),
        exposed=exposure(sets).exposed,
        alone=exposure(sets).alone,
        secrecy=warning_views(sets),
        paper=await _paper_result(connection, row) if tally and "paper" in tally else None,
        decision_version=family.decision_version or row.ruled_at or 0,
        next_round=family.next_round(row.election),
        in_open_round=family.in_open_round(row.election),
        limits=[own.limits for own in standings],
        corrected_decision=corrected_decision(standings) if for_committee else None,
        unstated_limits=[sealed.unstated for sealed in caps],
        details=[sealed.details for sealed in caps],
    )


def statement_views(record: ResultRecord, words: Catalogue) -> list[list[StatementView]]:
    return [
        [StatementView(**asdict(statement), text=worded(words, statement)) for statement in statements]
        for _, statements in subjects_of(record)
    ]


async def _paper_result(connection: Connection, row: queries.ElectionRow) -> PaperResult | None:
    if (entered := await paper.entered(connection, row.election)) is None:
        return None
    is_secret = not row.meeting and not is_named_vote(decode_definition(row.definition or b"").scheme)
    batches = decode_paper(entered.document).batches if is_secret else []
    confirmed = entered.confirmed_by not in (None, b"", entered.entered_by)
    exposed = sum(exposed_in_batch(len(batch.voters)) for batch in batches)
    slips = await paper.count_slips(connection, row.eid or b"") if row.meeting else 0
    return PaperResult(bool(row.meeting), confirmed, exposed, slips)


async def time_of_entry(connection: Connection, index: int | None) -> datetime | None:
    entry = await queries.entry(connection, index) if index else None
    return None if entry is None else time_in_header(entry.header)


def time_in_header(header: bytes) -> datetime | None:
    return to_time(parse_header(header).time_us)
