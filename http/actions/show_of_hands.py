"""Opens a meeting's vote as a show of hands. `voting/election/show_of_hands.py` has the decision."""

from typing import NamedTuple

from ...projections.elections.queries import ElectionRow
from ...projections.meetings import meetings
from ...voting import commands as c
from ...voting.definitions.definition import election_id
from ...voting.election.show_of_hands import in_batches
from ...voting.orders import ORDER_BYTES
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import own_election
from .opening import OpeningCommand, prepare, with_free_keys
from .signed_opening import prepared_command, record_prepared


class SignedHands(NamedTuple):
    """The `eid` of a prepared opening with its order, and the `later_orders`: those of the ticks, then the close's."""

    eid: bytes
    opening_order: bytes | None
    later_orders: list[bytes]


async def open_by_hand(
    services: Services, user: bytes, election: bytes, version: int | None, signed: SignedHands | None
) -> None:
    """Opens, ticks off and closes, or finishes what an interrupted request began. Raises as `prepare`, and Refused."""
    vote = await services.ask(own_election, election, user)
    if vote.meeting is None or vote.is_meeting:
        raise Refused("UnknownMeeting", "only a vote of a meeting can be a show of hands")
    if not vote.eid:
        try:
            await _open(services, vote, user, version, signed)
            return
        except Refused:
            vote = await services.ask(own_election, election, user)
            if not vote.eid:  # Otherwise the answer to the same request was lost, or another device was quicker.
                raise
    await services.record(await _command(services, vote, user, None, signed))


async def _open(
    services: Services, vote: ElectionRow, user: bytes, version: int | None, signed: SignedHands | None
) -> None:
    if signed:
        opening = await prepared_command(services, vote, user, signed.eid, signed.opening_order)
        await record_prepared(services, await _command(services, vote, user, opening, signed))
        return
    make_opening, _ = await prepare(services, vote, user, version, is_signed=False, may_be_by_hand=True)

    async def record() -> None:
        await services.record(await _command(services, vote, user, await make_opening(), None))

    await with_free_keys(record)


async def _command(
    services: Services, vote: ElectionRow, user: bytes, opening: OpeningCommand | None, signed: SignedHands | None
) -> c.OpenByHand:
    """Builds the command. The roll is in the `opening`, unless it was recorded before."""
    called = opening.roll.entitled if isinstance(opening, c.OpenMeetingVote) else []
    batches = in_batches([new.voter for new in called] or await services.ask(meetings.on_roll, vote.election))
    eid = election_id(opening.definition) if opening else vote.eid or b""
    if signed is None:
        return c.OpenByHand(vote.election, user, eid, opening, list(map(c.TickBatch, batches)))
    orders = signed.later_orders
    if len(orders) != len(batches) + 1 or any(len(order) != ORDER_BYTES for order in orders):
        detail = f"hand_orders must be {len(batches) + 1} orders: {len(batches)} for the ticks, and one for the close"
        raise Refused("OrderMissing", detail)
    return c.OpenByHand(vote.election, user, eid, opening, list(map(c.TickBatch, batches, orders)), orders[-1])
