"""Counts the directed ballots that a meeting's votes would lose. The committee learns no answer from this."""

from collections.abc import Mapping, Sequence

from ...projections.db.rows import Connection
from ...projections.elections.queries import ElectionRow
from ...projections.meetings import meetings
from ...projections.meetings.directions import answerable_ids, read_directions
from ...projections.roll import proxies
from ...projections.roll.electors import awaiting_holder
from ...projections.roll.proxies import ProxyRow
from ...voting.drafts.draft import ElectionDraft
from ...voting.life_cycle import DRAFT, OPEN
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
    running = [vote.election for vote in votes if vote.status is OPEN]
    unopposed = [vote.election for vote in votes if _may_skip_vote(vote, drafts[vote.election])]
    if not (running or unopposed):
        return counts
    forms = await read_directions(
        connection, services.private, await services.draft(connection, member_list), relied_on
    )
    ids = await answerable_ids(connection, services.private, votes, drafts)

    def respondents(vote: bytes) -> set[bytes]:
        return {member for member, form in forms.items() if form.answers_any(ids[vote])}

    for vote in running:
        counts[vote] = DirectedBallots(uncast=len(respondents(vote) & set(await awaiting_holder(connection, vote))))
    for vote in unopposed:
        counts[vote] = counts[vote]._replace(answered=len(respondents(vote) - excluded.get(vote, set())))
    return counts


def _may_skip_vote(vote: ElectionRow, draft: ElectionDraft) -> bool:
    """Tells whether a waiting item needs no vote, or only asks for Yes or No to candidates without rivals."""
    nominees = [ids.nominee for ids in draft.question_ids or ()]
    has_lone_candidates = draft.needs_no_vote or bool(nominees and all(nominees))
    return vote.status is DRAFT and not vote.declared_us and has_lone_candidates


def _without_holder(relied_on: Sequence[ProxyRow], excluded: set[bytes]) -> DirectedBallots:
    entitled = [proxy for proxy in relied_on if proxy.voter not in excluded]
    return DirectedBallots(
        holder_excluded=sum(proxy.holder in excluded for proxy in entitled),
        holder_absent=sum(proxy.holder not in excluded and not proxy.is_represented for proxy in entitled),
    )
