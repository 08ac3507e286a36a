"""How the API shows the committee who has voted on paper or by hand, and what was entered for them."""

from datetime import datetime
from typing import Annotated

import msgspec

from ...projections.db.rows import Connection
from ...projections.elections import queries
from ...projections.roll import paper
from ...projections.roll.paper import TickedRow
from ...voting.definitions.definition import decode_definition
from ...voting.definitions.moment import to_time
from ...voting.election.addresses import NOBODY
from ...voting.life_cycle import OPEN, UNCOUNTED
from ...voting.paper import PaperBatch, decode_paper, paper_digest
from ...voting.tables import ids_in
from ...voting.weight import as_number, in_units, joined
from ..plumbing.fields import MemberGroup, MemberNumber, MemberWeight
from ..plumbing.parse import B64, doc
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import counted_election


class PaperVoterView(msgspec.Struct, frozen=True):
    """A member who is ticked off, or could be."""

    id: B64
    number: MemberNumber
    name: str | None
    email: Annotated[str | None, doc("A teller gets it only if nothing else names the member.")]
    weight: MemberWeight
    units: Annotated[int, doc("The weight without its point, as a batch states it.")]
    group: MemberGroup
    slip: Annotated[bool, doc("In a meeting: the member voted on a paper slip, and not by hand.")] = False


class PaperRoll(msgspec.Struct, frozen=True):
    voters: list[PaperVoterView]


class EnteredView(msgspec.Struct, frozen=True):
    """The paper ballots that were entered last. Until they are final, only the committee can read them."""

    batches: list[PaperBatch]
    digest: Annotated[B64, doc("What a confirmation names.")]
    salt: Annotated[B64 | None, doc("While they are sealed, `digest` follows from the batches and this salt.")]
    by: Annotated[B64, doc("The id of the account that entered them.")]
    at: datetime | None
    current: Annotated[bool, doc("False if a tick has changed since. Then they must be entered again.")]
    final: Annotated[bool, doc("They count, and need no confirming any more.")]
    may_confirm: Annotated[bool, doc("They wait to be confirmed, and this user may do that.")]


class PaperView(msgspec.Struct, frozen=True):
    voters: list[PaperVoterView]
    entered: EnteredView | None
    version: Annotated[int, doc("It changes with every tick and entry. An entry can name it.")]
    changeable: Annotated[bool, doc("Ticks can still be set and taken back, and after the close ballots entered.")]
    needs_confirming: Annotated[bool, doc("Another organiser has to confirm what this user enters.")]
    ticked: Annotated[int, doc("How many are ticked off, including those whom `since` leaves out of `voters`.")]


def needs_confirming(row: queries.ElectionRow, entered_by: bytes) -> bool:
    return not row.meeting and bool({row.organiser, *ids_in(row.organisers or b"")} - {entered_by})


async def _entered_view(
    services: Services, connection: Connection, row: queries.ElectionRow, user: bytes
) -> EnteredView | None:
    if (entered := await paper.entered(connection, row.election)) is None:
        return None
    sealed = None if entered.document else await paper.sealed_ballots(connection, services.private, entered)
    document = sealed.document if sealed else entered.document
    if not document:
        return None
    is_second = row.seat_of(user) == "organiser" and (user != entered.entered_by or not needs_confirming(row, user))
    return EnteredView(
        batches=decode_paper(document).batches,
        digest=B64(entered.commitment or paper_digest(document)),
        salt=B64(sealed.salt) if sealed else None,
        by=B64(entered.entered_by),
        at=to_time(entered.entered_us),
        current=entered.is_current,
        final=entered.is_final,
        may_confirm=is_second and entered.is_current and not entered.is_final and row.status in UNCOUNTED,
    )


async def _voter_views(
    services: Services, connection: Connection, row: queries.ElectionRow, user: bytes, voters: list[TickedRow]
) -> list[PaperVoterView]:
    members = await services.private.members(connection, {(voter.address_at, voter.voter) for voter in voters})
    decimals = (decode_definition(row.definition).decimals or 0) if row.definition else 0
    is_seated = row.seat_of(user) is not None

    def voter_view(voter: TickedRow) -> PaperVoterView:
        member, weight = members.get(voter.voter, NOBODY), joined(voter.weight, voter.decimals)
        address = member.address if is_seated or not (member.number or member.name) else ""
        who = member.number or None, member.name or None, address or None
        units = in_units(weight, decimals)
        return PaperVoterView(B64(voter.voter), *who, as_number(weight), units, voter.group, voter.slip)

    return list(map(voter_view, voters))


async def paper_roll(services: Services, user: bytes, election: bytes) -> PaperRoll:
    """Raises Refused."""
    async with services.reading() as connection:
        row = await counted_election(connection, election, user)
        if not (row.meeting and row.eid):
            raise Refused("NoPaper", "this is no vote of a meeting, or it was not opened yet")
        return PaperRoll(
            await _voter_views(services, connection, row, user, await paper.entitled(connection, election))
        )


async def paper_view(services: Services, user: bytes, election: bytes, since: int = 0) -> PaperView:
    async with services.reading() as connection:
        row = await counted_election(connection, election, user)  # First, so that no tick is older than `version`.
        ticked = await paper.ticked(connection, election, row.eid or b"", since)
        voters = await _voter_views(services, connection, row, user, ticked)
        entered = await _entered_view(services, connection, row, user)
    return PaperView(
        voters=voters,
        entered=entered,
        version=row.paper_changed_at,
        changeable=row.status is OPEN or row.count_waits_for is not None,
        needs_confirming=needs_confirming(row, user),
        ticked=row.voted_offline,
    )
