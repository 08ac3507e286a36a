"""Concludes, declares and rules on an election that is never opened, because its positions are unopposed or vacant."""

import secrets
from collections.abc import Callable
from functools import partial

from msgspec.structs import replace

from ...projections.elections.queries import ElectionRow
from ...projections.results.ballot_sources import read_sources
from ...voting import commands as c
from ...voting.candidacies.sources import BallotSources
from ...voting.drafts.documents import encode_ballot
from ...voting.election.concluding import ConcludeElection
from ...voting.leader.checks import require_fitting_without_vote
from ...voting.seating.decision import Decision, Ruling
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import own_election
from .agenda import show_for_debate
from .amending import as_the_leader_would, at_least_version, on_newest_draft


def fixing(sources: BallotSources, election: bytes, user: bytes) -> c.AmendElection | None:
    """The amendment after which these positions no longer follow the nominations, if one is still needed."""
    stored, draft = sources.drafts[election], sources.current(election)
    if not (stored.is_waiting and draft.needs_no_vote):
        return None
    return c.AmendElection(
        command=secrets.token_bytes(16),
        election=election,
        organiser=user,
        draft=encode_ballot(draft, stored.source),
        version=stored.version,
    )


async def fixing_for_ruling(
    services: Services, user: bytes, row: ElectionRow, version: int | None
) -> c.AmendElection | None:
    """Returns the amendment of `fixing`. Raises Refused if the draft has another `version`.

    No later edit slips through: the leader checks the amendment's version, and a draft that needs none is final.
    """
    if version is not None:
        row = await at_least_version(services, row, version)
    sources = await services.ask(read_sources, services.private, row)
    if version not in (None, sources.drafts[row.election].version):
        raise Refused("DraftChanged", "the draft has changed: read it again")
    return fixing(sources, row.election, user)


async def record_unopposed(services: Services, user: bytes, meeting: ElectionRow) -> None:
    """Fixes whom the votes without a question elect, when their meeting ends."""
    sources = await services.ask(read_sources, services.private, meeting)
    for vote in sources.drafts:
        if vote != meeting.election and (amendment := fixing(sources, vote, user)):
            await services.record(amendment)


async def conclude(services: Services, user: bytes, election: bytes, version: int | None) -> None:
    """`version` is that of the draft whose result the organiser has seen. Raises Refused."""
    await _settle(services, user, election, version, partial(ConcludeElection, secrets.token_bytes(16), election, user))


async def declare(services: Services, user: bytes, election: bytes, version: int | None) -> None:
    """Declares the officers of a meeting's item elected, and shows them to the room. Raises Refused."""
    vote = await services.ask(own_election, election, user)
    if vote.meeting is None or vote.is_meeting:
        raise Refused("UnknownMeeting", "this is no vote of a meeting: conclude it instead")
    if vote.ruled_at:
        version = None  # The names cannot have changed since they were fixed.
    await _settle(services, user, election, version, partial(c.DeclareUnopposed, election, user, vote.meeting))
    await show_for_debate(services, user, vote.meeting, election)


async def _settle(
    services: Services,
    user: bytes,
    election: bytes,
    version: int | None,
    command_with: Callable[[c.AmendElection | None], c.Command],
) -> None:
    """Records a command that takes the amendment which fixes this version of the draft, or else the newest."""

    async def attempt() -> None:
        sources = await services.ask(read_sources, services.private, await services.ask(own_election, election, user))
        amendment = fixing(sources, election, user)
        if amendment and version is not None:
            amendment = replace(amendment, version=version)
        await services.record(command_with(amendment))

    if version is None:
        await on_newest_draft(services, attempt)
    else:
        await at_least_version(services, await services.ask(own_election, election, user), version)
        await attempt()


async def previewed(services: Services, row: ElectionRow, change: Ruling | int, version: int | None) -> list[Decision]:
    """The decisions with this ruling, or without the one that has this number. Raises Refused."""
    sources = await services.ask(read_sources, services.private, row)
    with as_the_leader_would():
        require_fitting_without_vote(sources, row.election, change, version)
    return [position.decision for position in sources.unopposed(row.election, change)]
