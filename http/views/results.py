"""An election's result, with its accounting."""

from collections import Counter
from datetime import datetime
from typing import Annotated

import msgspec
from msgspec.structs import asdict

from ...ledger.format.frame import parse_frame, read_u64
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
from ..plumbing.parse import doc
from ..services import Services
from .elections import StatusWord
from .secrecy import SecrecyWarning, warning_views


class AttestationView(msgspec.Struct, frozen=True):
    node: int
    agrees: bool


class Accounting(msgspec.Struct, frozen=True):
    """`silent` = issued - published - unused: credentials that nobody has heard of. `silent_votes` is the most that
    these could have been worth.

    Both are known when all ballots are published, `valid` and `invalid` after the count. `margins` has one number for
    each question, or None. `caveat` explains how to compare them. `on_paper`: so many voted on paper or by hand. The
    other numbers of voters and ballots leave them out.
    """

    roll: int
    issued: int
    cast: int
    published: int
    valid: int | None
    invalid: int | None
    unused: int
    silent: int | None
    silent_votes: int | float | None
    margins: list[int | float | None]
    caveat: str
    on_paper: int = 0
    silent_could_change: Annotated[list[bool], doc("By question: whether `silent` could change its decision.")] = []


class PaperResult(msgspec.Struct, frozen=True):
    """`by_hand`: the votes are hands in a meeting. `confirmed`: a second organiser confirmed them. `exposed`: so many
    secret paper ballots were entered together with fewer than four others, which may give them away.
    """

    by_hand: bool
    confirmed: bool
    exposed: int
    slips: Annotated[int, doc("In a meeting: how many of these members voted on a paper slip instead of by hand.")] = 0


class StatementView(ResultStatement, frozen=True):
    """One thing that is said about a result. `text` is the message `key` with its `values`, and any `more` sentences.

    `round` is the round of voting whose count it describes, or 0 if it describes the decision as a whole.
    """

    text: str


class ResultsView(ResultRecord, msgspec.Struct, frozen=True, kw_only=True):
    """`tally` is the count document with every round of every question, and `outcome` what it means for each. `final`:
    a majority of the nodes found the same. `disputed`: a node found something else. `board_attested`: the entries in
    which nodes confirm the published ballots. Voting `began` and `ended` at these times.

    `at_opening` has for each counted question the verdict with the roll of the opening, or null if that is the same.
    `exposed`: so many online ballots hid among fewer than five people. `alone`: so many of them among nobody, so that
    these votes are known. `secrecy` has each cause.
    """

    status: StatusWord
    title: str
    final: bool
    disputed: bool
    attestations: list[AttestationView]
    board_attested: list[int]
    accounting: Accounting
    began: datetime | None
    ended: datetime | None
    exposed: int = 0
    alone: int = 0
    paper: PaperResult | None = None
    secrecy: list[SecrecyWarning] = []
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
    return to_time(read_u64(parse_frame("entry", header, 7)[2]))
