"""Lists the members for whom a holder raises her hand. A vote stops listing their ballots once they are ticked off."""

from typing import Annotated

import msgspec

from ...projections.meetings import attendance
from ...projections.roll import paper, proxies
from ...projections.roll.electors import own_electors
from ...voting.weight import as_number, joined
from ..plumbing.fields import MemberGroup, MemberNumber, MemberWeight
from ..plumbing.parse import B64, doc
from ..services import Services
from ..signin.permissions import known_election, seen_election
from ..views.members import member_views
from ..views.minutes import representations


class ProxyHand(msgspec.Struct, frozen=True):
    """A member, with the weight and group that she has in this vote."""

    id: B64
    number: MemberNumber
    name: str | None
    email: Annotated[str | None, doc("Only if nothing else names the member.")]
    weight: MemberWeight
    group: MemberGroup


class ProxyHandList(msgspec.Struct, frozen=True):
    """The members whom the user represented when they were ticked off to vote by hand, not on a slip."""

    members: list[ProxyHand]


async def proxy_hands(services: Services, user: bytes, election: bytes) -> ProxyHandList:
    """Lists them in the order of their names. Only a meeting's opened vote has any. Raises Refused(UnknownElection)."""
    async with services.reading() as connection:
        vote = await known_election(connection, election)
        await seen_election(connection, vote.meeting or election, user)
        if not (vote.meeting and vote.eid):
            return ProxyHandList([])
        holders = [elector.voter for elector in await own_electors(connection, vote.meeting, user)]
        in_force = await proxies.in_force(connection, vote.meeting, holders)
        givers = {proxy.voter for proxy in in_force if proxy.holder in holders}
        ticks = await paper.ticked(connection, election, vote.eid) if givers else []
        ticks = [tick for tick in ticks if tick.voter in givers and not tick.slip]
        # The history is read only for members who have been there themselves.
        if ticks and (attendees := await attendance.attendees_among(connection, vote.meeting, givers)):
            represented = (await representations(connection, vote.meeting, [vote]))[election].offline
            ticks = [tick for tick in ticks if tick.voter not in attendees or represented.get(tick.voter) in holders]
        members = await member_views(services, connection, vote.meeting, {tick.voter for tick in ticks})

    def hand(tick: paper.TickedRow) -> ProxyHand:
        member = members[tick.voter]
        email = None if member.number or member.name else member.email
        weight = as_number(joined(tick.weight, tick.decimals))
        return ProxyHand(member.id, member.number, member.name, email, weight, tick.group)

    return ProxyHandList(
        sorted(map(hand, ticks), key=lambda hand: (hand.name or "", hand.number or "", hand.email or ""))
    )
