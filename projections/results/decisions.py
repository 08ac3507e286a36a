"""Derives an election's decision from its count, its rulings and its other rounds, once for each change of them."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import partial
from typing import cast

import msgspec

from ... import __version__
from ...ledger.child import in_child
from ...ledger.format.base64url import b64, unb64
from ...ledger.format.frame import frame_hash, u64
from ...voting import tables as t
from ...voting.counting.traits import traits_of
from ...voting.definitions.definition import decode_definition
from ...voting.definitions.unopposed import vacancies_in
from ...voting.drafts.draft import ElectionDraft
from ...voting.further_rounds.advice import SkippedOfficer, skipped_officers
from ...voting.further_rounds.next_round import can_continue
from ...voting.further_rounds.rehearsal import changes_earlier_rounds
from ...voting.further_rounds.round_changes import ComparedRoll, RoundChange
from ...voting.further_rounds.rounds import END_OF_LOG, Chain, CountedRound, chained, decide_rounds
from ...voting.further_rounds.standing import ContestStanding, changes_before_count, standings
from ...voting.leader.leading_rounds import DraftLinks, Family, PlannedRound
from ...voting.leader.rounds import OpenedRound
from ...voting.life_cycle import CANCELLED
from ...voting.meetings.presence import lacks_quorum
from ...voting.rulings import in_force
from ...voting.seating.contest import BallotsNeeded
from ...voting.seating.decision import Decision, Ruling
from ...voting.seating.unopposed import UnopposedResult, decide_unopposed
from ..db.derived import Derived
from ..db.lease import in_thread
from ..db.private import PrivateReader
from ..db.rows import Connection, quoted, select
from ..elections import queries
from ..elections.held_withdrawals import holds_of
from ..elections.queries import ElectionRow
from ..elections.rounds import bare_election, compared_roll, family_of
from ..meetings import meetings
from ..roll.rolls import version as roll_version
from .plain_ballots import answers_of
from .published_tally import published_tally

MOST_STAR_BALLOTS = 10_000
"""STAR's order past the last seat takes the ballots. More than these are read only when a seat depends on it."""
LARGE_RECOUNT = 20_000
"""From this size on, recounts get a process of their own, because a thread would slow down everybody's votes."""

Standings = dict[str, list[ContestStanding]]
"""For the id of each counted election in a family, one for each question."""

DERIVED = Derived(Standings)
CHANGES = Derived(list[list[RoundChange]])
EARLIER = Derived(list[Decision | None])
REHEARSED = Derived(bool)


def fingerprint(family: Sequence[OpenedRound]) -> bytes:
    """Changes with anything that can change a decision."""
    rows = [own.row for own in family if not own.is_running]
    states = (row.eid + row.tally_digest + u64(row.ruled_at) + u64(row.annulled_at) for row in rows)
    return frame_hash("decision", __version__.encode(), *states)


async def decided(connection: Connection, election: bytes) -> Family:
    """Its rounds, with their standings if it is counted."""
    family = await family_of(connection, election)
    if not any(own.row.election == election and own.row.tally_at for own in family):
        return Family(family)
    derive = partial(_derive, connection, family)
    found = await DERIVED.get(connection, family[0].row.election, fingerprint(family), derive)
    return Family(await with_running_ballots(connection, family), found)


async def with_running_ballots(connection: Connection, family: Sequence[OpenedRound]) -> list[OpenedRound]:
    """The further rounds that are under way get their definitions."""
    return [await with_documents(connection, own) if own.is_running and own.link.first_round else own for own in family]


async def as_if_cancelled(connection: Connection, election: bytes) -> Family:
    """The rounds once this further one is cancelled. All rows have their definitions."""
    family = [await with_documents(connection, own) for own in await family_of(connection, election)]
    family = [
        replace(own, row=msgspec.structs.replace(own.row, status=CANCELLED)) if own.row.election == election else own
        for own in family
    ]
    return Family(family, await _derive(connection, family))


def rehearsal_version(family: Sequence[OpenedRound], planned: PlannedRound) -> bytes:
    ballot = msgspec.json.encode([planned.definition.questions, planned.definition.one_office or False, planned.fixed])
    return frame_hash("rehearsal", fingerprint(family), planned.follows, ballot, *map(u64, _openings(family)))


async def rehearsed(connection: Connection, family: Sequence[OpenedRound], planned: PlannedRound) -> bool:
    """Whether this round would change the earlier ones. See `changes_earlier_rounds`."""

    async def derive() -> bool:
        follows = b64(planned.follows)
        chains = chained(await counted_rounds(connection, family))
        earlier = next(rounds for rounds in chains if any(own.election == follows for own in rounds))
        if not planned.can_follow(next(own.definition for own in earlier if own.election == follows)):
            return False  # A rule refuses it.
        work = partial(changes_earlier_rounds, follows, planned.definition, planned.fixed, _openings(family))
        return await computed(connection, earlier, work)

    subject = b"rehearsal" + planned.follows
    return planned.renames and await REHEARSED.get(connection, subject, rehearsal_version(family, planned), derive)


def _openings(family: Sequence[OpenedRound]) -> list[int]:
    return [own.row.opened_at for own in family if own.link.first_round]


async def decisions_of(connection: Connection, row: ElectionRow) -> list[Decision] | None:
    """One for each question, or None before the count."""
    return (
        [own.decision for own in (await decided(connection, row.election)).questions(row.election)]
        if row.tally
        else None
    )


async def before_departures(connection: Connection, election: bytes) -> list[Decision | None]:
    """For each question of a counted election. See `Chain.before_departures`."""

    async def derive() -> list[Decision | None]:
        rounds = await _chain_of(connection, await _whole_row(connection, election))
        return await computed(connection, rounds, partial(_before_departures, b64(election)))

    subject = b"departures" + election  # Each subject keeps only its newest value.
    version = frame_hash("decision", subject, fingerprint(await family_of(connection, election)))
    return await EARLIER.get(connection, subject, version, derive)


async def previewed(
    connection: Connection, row: ElectionRow, adding: Ruling | None, without: int
) -> dict[str, list[Decision]]:
    """The decisions of all rounds after `adding` a ruling to this one, or `without` the one that has this number."""
    taken_back = {ruling.made_at for ruling in await rulings_of(connection, row.election) if ruling.number == without}
    added = [(END_OF_LOG - 1, adding)] if adding else []
    rounds = [
        replace(own, rulings=[*(pair for pair in own.rulings if pair[0] not in taken_back), *added])
        if own.election == b64(row.election)
        else own
        for own in await _chain_of(connection, row)
    ]
    return await computed(connection, rounds, decide_rounds)


async def skipped_by(connection: Connection, row: ElectionRow, ruling: Ruling) -> list[SkippedOfficer]:
    """See `skipped_officers`."""
    return await computed(connection, await _chain_of(connection, row), partial(_skipped, b64(row.election), ruling))


def _skipped(election: str, ruling: Ruling, rounds: Sequence[CountedRound]) -> list[SkippedOfficer]:
    chain = Chain(rounds)
    places = chain.places[election]
    if ruling.question >= len(places):  # Nobody moves up to an unopposed position.
        return []
    ruling = replace(ruling, question=places[ruling.question])
    return skipped_officers(chain.contests, chain.steps(), chain.one_office, ruling, chain.edition)


async def is_settled_by_withdrawals(connection: Connection, private: PrivateReader, election: bytes) -> bool:
    """Tells whether the withdrawals from this further round, public or not, would keep it from being repeated."""
    held = next(opened for opened in await family_of(connection, election) if opened.row.election == election)
    if held.row.annulled_at or held.fixed is None:
        return held.link.withdrawals_annulled
    follows = b64(held.link.first_round)
    continues = held.fixed.continues
    held = await with_documents(connection, held)
    unpublished = [
        t.Withdrawal(election, hold.question, hold.option, in_force=True, at=held.row.at)
        for hold in await holds_of(connection, private, election)
    ]
    withdrawals = [*await _rows(connection, t.Withdrawal, election), *unpublished]
    rounds = [
        held.with_withdrawals(counted, withdrawals) if counted.election == follows else counted
        for counted in await _chain_of(connection, await _whole_row(connection, held.link.first_round))
        if counted.counted_at < held.row.opened_at
    ]
    return await computed(connection, rounds, partial(_is_any_settled, follows, continues))


def _is_any_settled(election: str, questions: Sequence[int], rounds: Sequence[CountedRound]) -> bool:
    chain = Chain(rounds)
    decisions = chain.decide()
    places = [chain.places[election][question] for question in questions]
    return not all(can_continue(chain.counts(place), decisions[place]) for place in places)


async def running_changes(connection: Connection, election: bytes) -> list[list[RoundChange]]:
    """For each question of a further round that is under way, how it differs from the announced one."""
    family = await family_of(connection, election)
    if (own := next((own for own in family if own.row.election == election and own.is_running), None)) is None:
        return []

    async def derive() -> list[list[RoundChange]]:
        named, held = [await _whole_row(connection, name) for name in (own.link.first_round, election)]
        if not held.definition:  # It has just gone back to its draft.
            return []
        roll = await compared_roll(connection, own)
        facts = b64(named.election), decode_definition(held.definition), own.fixed, own.row.opened_at, roll
        return await computed(connection, await _chain_of(connection, named), partial(changes_before_count, *facts))

    entries = own.row.opened_at, await roll_version(connection, election)
    version = frame_hash("changes", fingerprint(family), own.row.eid, *map(u64, entries))
    return await CHANGES.get(connection, election, version, derive)


async def drafted_changes(connection: Connection, election: bytes, draft: ElectionDraft) -> list[list[RoundChange]]:
    """The same if this draft opened now: a ruling may have outdated it. It is sealed, so nothing is stored."""
    links, row = DraftLinks.of(msgspec.json.encode(draft)), await bare_election(connection, election)
    if not (row and links.continues):
        return []
    named = await _whole_row(connection, bytes.fromhex(links.first_round))
    earlier = decode_definition(named.definition or b"")
    pairs = zip(draft.questions, links.continues, strict=True)
    if any(
        (traits_of(own.method).is_motion) != (traits_of(earlier.questions[at].method).is_motion) for own, at in pairs
    ):
        return []  # Its opening is refused.
    definition = msgspec.structs.replace(earlier, questions=draft.questions)
    roll = await compared_roll(connection, OpenedRound(row, t.Round(election, first_round=named.election)))
    work = partial(changes_before_count, b64(named.election), definition, links.rules(), 0, roll)
    return await computed(connection, await _chain_of(connection, named), work)


async def inputs_of(connection: Connection, row: ElectionRow) -> Chain:
    """All that a counted election's decision is derived from. Its contests may lack their ballots."""
    return await computed(connection, await _chain_of(connection, row), Chain)


async def rulings_of(connection: Connection, election: bytes) -> list[t.Ruling]:
    """In the order of their numbers, also those that were taken back."""
    return sorted(await _rows(connection, t.Ruling, election), key=lambda ruling: ruling.number)


async def unopposed_of(
    connection: Connection, row: ElectionRow, *, adding: Ruling | None = None, without: int = 0
) -> list[UnopposedResult]:
    """Who holds the positions that needed no vote. There are none before the opening. See `previewed`."""
    vacancies = vacancies_in(row.draft)
    if not row.definition or not ((definition := decode_definition(row.definition)).unopposed or vacancies):
        return []
    rows = [ruling for ruling in await rulings_of(connection, row.election) if ruling.number != without]
    rulings = [*(ruling for _, ruling in in_force(rows)), *filter(None, [adding])]
    return decide_unopposed(
        b64(row.election), len(definition.questions), definition.unopposed or (), rulings, vacancies
    )


async def unopposed_in_draft(connection: Connection, row: ElectionRow, draft: ElectionDraft) -> list[UnopposedResult]:
    """Returns who holds the positions that need no vote in this `draft` of the election, opened or not."""
    rulings = in_force(await rulings_of(connection, row.election)) if draft.unopposed and row.rulings else []
    return decide_unopposed(
        b64(row.election),
        len(draft.questions),
        draft.unopposed or (),
        [ruling for _, ruling in rulings],
        draft.vacancies or (),
    )


async def _derive(connection: Connection, family: Sequence[OpenedRound]) -> Standings:
    in_rounds = [own for own in family if own.row.tally_at and own.has_other_rounds]
    rolls = {b64(own.row.election): await compared_roll(connection, own) for own in in_rounds}
    found: Standings = {}
    for rounds in chained(await counted_rounds(connection, family)):
        found |= await computed(connection, rounds, partial(_standings, rolls))
    return found


def _standings(rolls: Mapping[str, ComparedRoll], rounds: Sequence[CountedRound]) -> Standings:
    return standings(Chain(rounds), rolls)


def _before_departures(election: str, rounds: Sequence[CountedRound]) -> list[Decision | None]:
    chain = Chain(rounds)
    return [chain.before_departures(place) for place in chain.places[election]]


async def _chain_of(connection: Connection, row: ElectionRow) -> list[CountedRound]:
    chains = chained(await counted_rounds(connection, await family_of(connection, row.election)))
    return next(rounds for rounds in chains if any(own.election == b64(row.election) for own in rounds))


async def computed[T](
    connection: Connection, rounds: Sequence[CountedRound], work: Callable[[Sequence[CountedRound]], T]
) -> T:
    """Most decisions follow from the counts alone, so the ballots are read only if `work` asks for them."""
    has_star = any(
        traits_of(question.method).has_finalists for counted in rounds for question in counted.definition.questions
    )
    if not has_star or sum(counted.tally["ballots"]["published"] for counted in rounds) > MOST_STAR_BALLOTS:
        try:
            return await in_thread(connection, work, rounds)
        except BallotsNeeded:
            pass
    complete, size = [], 0
    for counted in rounds:
        ballots = await answers_of(connection, await _whole_row(connection, unb64(counted.election)))
        complete.append(replace(counted, ballots=ballots))
        for question, answers in zip(counted.definition.questions, ballots, strict=True):
            size += len(question.options) * (len(answers) + len(question.options) ** 2)
    if size < LARGE_RECOUNT:
        return await in_thread(connection, work, complete)
    return await in_thread(connection, in_child, partial(work, complete))


async def counted_rounds(connection: Connection, family: Sequence[OpenedRound]) -> list[CountedRound]:
    finished = [await with_documents(connection, own) for own in family if not own.is_running]
    rounds = {own.row.election: await _counted(connection, own) for own in finished if own.row.tally_at}
    for own in finished:
        if own.is_dropped and (earlier := rounds.get(own.link.first_round)):
            withdrawals = await _rows(connection, t.Withdrawal, own.row.election)
            rounds[own.link.first_round] = own.with_withdrawals(earlier, withdrawals)
    return list(rounds.values())


async def _counted(connection: Connection, opened: OpenedRound) -> CountedRound:
    """As its row has it, even if a ruling was made or taken back since that was read."""
    row = opened.row
    rulings = [
        ruling if ruling.at <= row.ruled_at else msgspec.structs.replace(ruling, taken_back_us=0)
        for ruling in (await rulings_of(connection, row.election) if row.rulings else [])[: row.rulings]
    ]
    counted = opened.counted(rulings, b64, await published_tally(connection, row))
    if not (
        counted.definition.needs_quorum and row.meeting and (meeting := await meetings.meeting(connection, row.meeting))
    ):
        return counted
    _, roll = await meetings.headcount(connection, row.election)
    quorum = meeting.quorum_at(row.opened_at)
    return replace(counted, lacks_quorum=lacks_quorum(counted.definition, roll, quorum, meeting.quorum_by))


async def with_documents(connection: Connection, opened: OpenedRound) -> OpenedRound:
    whole = await _whole_row(connection, opened.row.election)
    row = msgspec.structs.replace(opened.row, definition=whole.definition, tally=whole.tally, draft=whole.draft)
    return replace(opened, row=row)


async def _whole_row(connection: Connection, election: bytes) -> ElectionRow:
    row = await queries.election(connection, election)
    assert row is not None, "no election is ever deleted"
    return row


async def _rows[R: (t.Ruling, t.Withdrawal)](connection: Connection, kind: type[R], election: bytes) -> list[R]:
    table = t.TABLES[kind.table]
    query = f"select {quoted(table.columns)}, at from {table.name} where election = %b"
    return [cast(R, table.read(row)) for row in await select(connection, query, (election,))]
