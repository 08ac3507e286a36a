"""How the API shows what the annulment of a vote would record on other rounds."""

import msgspec

from ...projections.db.rows import Connection
from ...projections.elections.rounds import family_of
from ...projections.results.repeats import departures_to_keep
from ...voting import tables as t
from ...voting.leader.leading_rounds import Family
from ...voting.rulings import ruling_of
from ...voting.seating.decision_types import RulingKind
from ..plumbing.parse import B64
from ..signin.permissions import own_election


class LastingDeparture(msgspec.Struct, frozen=True):
    """A ruling as it would be recorded on the earlier round `election`, with that round's question and spelling."""

    election: B64
    question: int
    kind: RulingKind
    candidates: list[str]
    chosen: list[str]
    new_vote: bool
    reason: str


class AnnulmentPreview(msgspec.Struct, frozen=True):
    rulings: list[LastingDeparture]


async def annulment_preview(connection: Connection, user: bytes, election: bytes) -> AnnulmentPreview:
    """Lists the rulings that an annulment records anew, unless it reinstates. Raises Refused."""
    await own_election(connection, election, user)
    family = Family(await family_of(connection, election))
    departures = await departures_to_keep(connection, family, election, has_orders=True)
    return AnnulmentPreview(list(map(_departure_view, departures)))


def _departure_view(row: t.Ruling) -> LastingDeparture:
    ruling = ruling_of(row)
    return LastingDeparture(
        election=B64(row.election),
        question=ruling.question,
        kind=ruling.kind,
        candidates=list(ruling.candidates),
        chosen=list(ruling.chosen),
        new_vote=ruling.new_vote,
        reason=row.reason,
    )
