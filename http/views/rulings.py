"""The rulings of an election and of its other rounds."""

from datetime import datetime

import msgspec

from ...ledger.format.base64url import b64, unb64
from ...projections import decisions, queries
from ...projections.rows import Connection
from ...voting import tables as t
from ...voting.definitions.moment import to_time
from ...voting.election.rulings import Kind
from ...voting.rulings import ruling_of
from ...voting.seating.decision import Decision, RoundLink
from ..plumbing.parse import B64


class TakenBack(msgspec.Struct, frozen=True):
    reason: str
    by: B64
    at: datetime | None


class RulingView(msgspec.Struct, frozen=True):
    """It has this `number` in the round `election`. `question` is the number in the election that is shown.

    For a tie, `candidates` were tied and those `chosen` come first. Otherwise it names one candidate. With `new_vote`,
    the seat that fell vacant waits for a further round.
    """

    election: B64
    number: int
    question: int
    kind: Kind
    candidates: list[str]
    chosen: list[str]
    new_vote: bool
    reason: str
    by: B64
    at: datetime | None
    taken_back: TakenBack | None


async def ruling_views(connection: Connection, row: queries.ElectionRow, decided: list[Decision]) -> list[RulingView]:
    """Those about this election's questions, in the order in which they were made."""
    shown = {link: number for number, decision in enumerate(decided) for link in decision.rounds}
    rounds = {link.election for link in shown}
    if len(rounds) == 1 and not row.rulings:
        return []
    rows = [ruling for election in rounds for ruling in await decisions.rulings_of(connection, unb64(election))]
    links = [(ruling, RoundLink(b64(ruling.election), ruling.question)) for ruling in rows]
    links.sort(key=lambda pair: pair[0].made_at)
    return [_view(ruling, shown[link]) for ruling, link in links if link in shown]


def _view(row: t.Ruling, question: int) -> RulingView:
    ruling = ruling_of(row)
    taken_back = TakenBack(row.taken_back_for, B64(row.taken_back_by), to_time(row.taken_back_us))
    return RulingView(
        election=B64(row.election),
        number=row.number,
        question=question,
        kind=ruling.kind,
        candidates=list(ruling.candidates),
        chosen=list(ruling.chosen),
        new_vote=ruling.new_vote,
        reason=row.reason,
        by=B64(row.made_by),
        at=to_time(row.made_us),
        taken_back=taken_back if row.taken_back_us else None,
    )
