"""Derives the decision as it will be once a further round is annulled or cancelled, for the draft of its repeat."""

from dataclasses import replace
from functools import partial

import msgspec

from ...ledger.format.base64url import b64
from ...voting import tables as t
from ...voting.further_rounds.repeats import RepeatBasis, repeat_bases
from ...voting.further_rounds.rounds import END_OF_LOG, CountedRound, chained
from ...voting.leader.lasting_departures import lasting_departures
from ...voting.leader.leading_rounds import Family
from ...voting.leader.rounds import OpenedRound
from ...voting.rulings import ruling_of
from ...voting.seating.decision_types import DEPARTURES
from ..db.rows import Connection
from ..elections.queries import ElectionRow
from ..elections.rounds import family_of
from .decisions import computed, counted_rounds, rulings_of, with_documents


async def has_own_departures(connection: Connection, election: bytes) -> bool:
    """Tells whether somebody has left by a ruling on this round, or on one that would be annulled with it."""
    annulled = [election, *Family(await family_of(connection, election)).rounds_after(election)]
    rulings = [ruling for vote in annulled for ruling in await rulings_of(connection, vote)]
    return any(ruling.kind in DEPARTURES and not ruling.taken_back_us for ruling in rulings)


async def departures_to_keep(
    connection: Connection, family: Family, election: bytes, *, has_orders: bool
) -> list[t.Ruling]:
    """Returns the `lasting_departures` for the annulment of this vote."""
    annulled = {election, *family.rounds_after(election)}
    rows = [opened.row for opened in family.rounds]
    if not any(row.rulings for row in rows if row.election in annulled and not row.annulled_at):
        return []
    rounds = [await with_documents(connection, opened) for opened in family.rounds]
    rulings = [ruling for row in rows if row.rulings for ruling in await rulings_of(connection, row.election)]
    return lasting_departures(rounds, rulings, annulled, has_orders=has_orders)


async def bases_of_repeat(
    connection: Connection, row: ElectionRow, follows: bytes, *, reinstate: bool, has_orders: bool
) -> list[RepeatBasis]:
    """Returns the `repeat_bases` of a further round. With `reinstate`, its withdrawals and departures are undone."""
    family = Family(await family_of(connection, follows))
    dropped = {row.election, *family.rounds_after(row.election)}
    departures = [] if reinstate else await departures_to_keep(connection, family, row.election, has_orders=has_orders)
    rounds = [
        _as_annulled(opened, reinstate=reinstate) if opened.row.election in dropped else opened
        for opened in family.rounds
    ]
    chains = chained(_with_rulings(counted, departures) for counted in await counted_rounds(connection, rounds))
    chain = next(chain for chain in chains if any(counted.election == b64(follows) for counted in chain))
    return await computed(connection, chain, partial(repeat_bases, b64(follows), row.opened_at or row.drafted_at))


def _as_annulled(opened: OpenedRound, *, reinstate: bool) -> OpenedRound:
    if opened.row.annulled_at:
        return opened
    row = msgspec.structs.replace(opened.row, annulled_at=END_OF_LOG)
    return OpenedRound(row, msgspec.structs.replace(opened.link, withdrawals_annulled=reinstate))


def _with_rulings(counted: CountedRound, departures: list[t.Ruling]) -> CountedRound:
    """Adds those of the departures that go to this round, after everything in the log."""
    added = [
        (index, ruling_of(ruling))
        for index, ruling in enumerate(departures, END_OF_LOG - len(departures))
        if b64(ruling.election) == counted.election
    ]
    return replace(counted, rulings=[*counted.rulings, *added])
