"""How the API shows what the annulment of a vote would record on other rounds."""

from typing import Annotated

import msgspec

from ...projections.db.rows import Connection
from ...projections.elections.rounds import family_of
from ...projections.results.repeats import departures_to_keep
from ...voting import tables as t
from ...voting.leader.leading_rounds import Family
from ...voting.rulings import ruling_of
from ...voting.seating.decision_types import RulingKind
from ..plumbing.parse import B64, doc
from ..signin.permissions import own_election


class LastingDeparture(msgspec.Struct, frozen=True):
    """A ruling as it would be recorded on an earlier round."""

    election: Annotated[B64, doc("The id of that round.")]
    question: Annotated[int, doc("Its number in that round, from 0.")]
    kind: RulingKind
    candidates: Annotated[list[str], doc("Their names, as that round spells them.")]
    chosen: Annotated[list[str], doc("For a tie, those who come first.")]
    new_vote: Annotated[bool, doc("The seat that fell vacant waits for a further round.")]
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
