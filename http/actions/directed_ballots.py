"""Counts the directed ballots that a meeting's votes would lose. The committee learns no answer from this."""

from collections.abc import Mapping, Sequence

from ...projections.db.rows import Connection
from ...projections.elections.queries import ElectionRow
from ...projections.meetings import meetings
from ...projections.meetings.directions import motions_in, read_directions
from ...projections.roll import proxies
from ...projections.roll.electors import awaiting_holder
from ...projections.roll.proxies import ProxyRow
from ...voting.drafts.draft import ElectionDraft
from ...voting.life_cycle import OPEN
from ...voting.meetings.open_business import DirectedBallots
from ..services import Services


async def directed_ballots(
    connection: Connection,
    services: Services,
    member_list: ElectionRow,
    votes: Sequence[ElectionRow],
    drafts: Mapping[bytes, ElectionDraft],
) -> dict[bytes, DirectedBallots]:
    """Returns the counts by vote. They cover the proxies that are directed, or that are with a named holder."""
    in_force = await proxies.in_force(connection, member_list.election)
    relied_on = [proxy for proxy in in_force if (proxy.is_directed or proxy.holder_agreed) and not proxy.is_present]
    if not relied_on:
        return {}
    excluded = await meetings.excluded_by_vote(connection, member_list.election)
    counts = {vote.election: _without_holder(relied_on, excluded.get(vote.election, set())) for vote in votes}
    for vote in votes:
        if vote.status is OPEN:
            waiting = set(await awaiting_holder(connection, vote.election))
            uncast = [proxy for proxy in relied_on if proxy.voter in waiting]
            settings = await services.draft(connection, member_list)
            forms = await read_directions(connection, services.private, settings, uncast)
            motions = {motion.id for motion in motions_in([vote], drafts)}
            answered = (any(answer.motion in motions for answer in form.answers or ()) for form in forms.values())
            counts[vote.election] = DirectedBallots(uncast=sum(answered))
    return counts


def _without_holder(relied_on: Sequence[ProxyRow], excluded: set[bytes]) -> DirectedBallots:
    entitled = [proxy for proxy in relied_on if proxy.voter not in excluded]
    return DirectedBallots(
        holder_excluded=sum(proxy.holder in excluded for proxy in entitled),
        holder_absent=sum(proxy.holder not in excluded and not proxy.is_represented for proxy in entitled),
    )
