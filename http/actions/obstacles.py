"""What would keep a meeting's votes from being opened, so that the chair can mend it before the room waits."""

from collections.abc import Mapping, Sequence, Set
from dataclasses import dataclass

import msgspec

from ...projections.db.rows import Connection
from ...projections.elections import corrections, queries, trustees
from ...projections.elections.queries import ElectionRow
from ...projections.elections.trustees import TrusteeRow
from ...projections.meetings import meetings
from ...projections.results.ballot_sources import read_sources
from ...projections.results.decisions import decided
from ...voting.candidacies.sources import BallotSources
from ...voting.class_exposure import exposure_on_list
from ...voting.definitions.question import DefinitionError
from ...voting.drafts.draft import ElectionDraft
from ...voting.election.roll_call import drops_weights
from ...voting.franchise import unweighted
from ...voting.life_cycle import DRAFT
from ...voting.scheme import DEFAULT_SCHEME, scheme_named
from ..plumbing.parse import B64
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import own_meeting
from ..views.open_business import Obstacle
from .amending import encoded
from .ballots import VoteStandings, depends_on_sources, read_standings, require_ballot_ready
from .meeting_sync import in_meeting
from .opening import ExpectedRoll, check_opening, read_expected_roll
from .roll_call import require_callable
from .round_opening import require_round_could_open
from .scheme import actions_of
from .secrecy import require_secrecy


class ObstacleList(msgspec.Struct, frozen=True):
    obstacles: list[Obstacle]


async def list_obstacles(services: Services, user: bytes, meeting: bytes) -> ObstacleList:
    member_list = await services.ask(own_meeting, meeting, user)
    votes = await services.ask(queries.votes_of, meeting)
    return ObstacleList(await find_obstacles(services, member_list, votes, await services.ask(services.drafts, votes)))


async def find_obstacles(
    services: Services, member_list: ElectionRow, votes: Sequence[ElectionRow], drafts: Mapping[bytes, ElectionDraft]
) -> list[Obstacle]:
    """Returns the first obstacle of each vote that waits and has any."""
    waiting = [vote for vote in votes if vote.status is DRAFT]
    if not waiting:
        return []
    rehearsal = await services.ask(_read_rehearsal, services, member_list, waiting)
    obstacles = []
    for vote in waiting:
        try:
            await rehearsal.check(services, vote, drafts[vote.election])
        except Refused as refused:
            obstacles.append(Obstacle(B64(vote.election), refused.refusal, refused.detail, **refused.grounds))
        except DefinitionError as error:
            obstacles.append(Obstacle(B64(vote.election), "BadDefinition", str(error), **error.grounds))
    return obstacles


@dataclass(frozen=True, repr=False)
class _Rehearsal:
    """What the checks of all votes read. `keyed` members have a voting code."""

    member_list: ElectionRow
    settings: ElectionDraft
    sources: BallotSources
    standings: VoteStandings
    expected_roll: ExpectedRoll
    keyed: int
    trustees: Mapping[bytes, Sequence[TrusteeRow]]
    exclusions: Mapping[bytes, Set[bytes]]

    async def check(self, services: Services, vote: ElectionRow, words: ElectionDraft) -> None:
        """Makes the opening's checks as if all members were present. It records nothing."""
        name = vote.election
        draft = in_meeting(self.settings, words)
        if depends_on_sources(draft) and name in self.sources.drafts:
            require_ballot_ready(self.sources, self.standings, name, draft)
        if draft.needs_no_vote:
            return
        await services.peek(require_callable, self.member_list, self.exclusions.get(name, set()))
        members = self.expected_roll.expected
        if not members:
            raise Refused("RollEmpty", "the meeting has no members")
        if draft.first_round:
            await services.ask(_require_round_possible, draft)
        await encoded(draft)
        members = unweighted(members) if drops_weights(draft) else members
        check_opening(vote, draft, self.trustees[name], self.expected_roll, members, self.keyed)
        if self.trustees[name] or not scheme_named(draft.scheme or DEFAULT_SCHEME).enrols_in_each_election:
            await actions_of(draft.scheme).check_trustees(services, name, draft)
        require_secrecy(exposure_on_list(draft, self.expected_roll.listed, self.settings), in_meeting=True)


async def _read_rehearsal(
    connection: Connection, services: Services, member_list: ElectionRow, votes: Sequence[ElectionRow]
) -> _Rehearsal:
    meeting = member_list.election
    sources = await read_sources(connection, services.private, member_list)
    return _Rehearsal(
        member_list=member_list,
        settings=await services.draft(connection, member_list),
        sources=sources,
        standings=await read_standings(connection, sources),
        expected_roll=await read_expected_roll(connection, member_list),
        keyed=await meetings.members_with_code(connection, meeting),
        trustees=await trustees.of(connection, [vote.election for vote in votes]),
        exclusions=await meetings.excluded_by_vote(connection, meeting),
    )


async def _require_round_possible(connection: Connection, draft: ElectionDraft) -> None:
    """Raises Refused if an annulment, a ruling or another round has outdated the draft of this further round."""
    earlier = bytes.fromhex(draft.first_round or "")
    if await corrections.annulment(connection, earlier) is not None:
        raise Refused("BadDefinition", "the first round was annulled")
    family = await decided(connection, earlier)
    if family.questions(earlier):
        await require_round_could_open(connection, family, draft)
