"""How the API shows among how many people the votes hide."""

from collections.abc import Iterable
from typing import Annotated

import msgspec

from ...projections.db.rows import Connection
from ...projections.elections import queries
from ...projections.meetings import meetings
from ...projections.results.anonymity import Action, expected_classes, sets_of
from ...projections.results.class_exposure import exposed_voters, read_exposure
from ...projections.roll import franchises
from ...voting.anonymity import WARNINGS, AnonymitySet, Cause, exposes_cast_ballots, exposure, small
from ...voting.class_exposure import class_exposure
from ...voting.drafts.draft import ElectionDraft
from ...voting.life_cycle import Status
from ...voting.merging import Moves, meeting_merges, merges, vote_merges
from ...voting.weight import as_number
from ..plumbing.parse import B64, doc
from ..plumbing.problems import Refused
from ..services import Services
from ..signin.permissions import known_election, own_election


class SecrecyWarning(msgspec.Struct, frozen=True):
    """Ballots of one weight and group that hide only among each other."""

    cause: Annotated[Cause, doc("Why they are so few.")]
    ballots: Annotated[int, doc("How many they are.")]
    people: Annotated[int, doc("How many cast them. It is below five.")]
    weight: Annotated[int | float, doc("That of each ballot.")]
    group: Annotated[str, doc("The voters' group. Empty for none.")]
    reason: Annotated[str, doc("The cause, in English.")]
    remedy: Annotated[str, doc("What the organiser can do, in English.")]


class ClassExposureView(msgspec.Struct, frozen=True):
    """Voters whose weight and group fewer than five share, in a secret vote with several classes."""

    voters: Annotated[int, doc("How many they are. For a meeting, the most in any of its votes.")]
    allows_exception: Annotated[bool, doc("They are fewer than half of each question's voters.")]
    is_accepted: Annotated[bool, doc("`exposed_voters` covers them. Otherwise the opening is refused: `NotSecret`.")]


class SecrecyView(msgspec.Struct, frozen=True):
    """Both numbers leave out the causes `paper`, `repeat` and `second_round`."""

    exposed: Annotated[int, doc("How many online ballots may not stay secret.")]
    alone: Annotated[int, doc("How many of them will not.")]
    warnings: list[SecrecyWarning]
    refused: Annotated[bool, doc("With `after=withdraw`: that would be refused with `WouldExposeBallots`.")]
    class_exposure: ClassExposureView | None
    voters_to_tell: Annotated[list[B64], doc("The ids of those whose letters must say that they stand out.")]


async def class_exposure_view(
    services: Services, connection: Connection, row: queries.ElectionRow, draft: ElectionDraft, moves: Moves
) -> ClassExposureView | None:
    """For a meeting's vote that waits, it goes by those who are present."""
    if row.meeting and not row.is_meeting and row.eid is None:
        classes = class_exposure(draft, await expected_classes(connection, row, draft, moves))
    else:
        classes = await read_exposure(connection, services.private, row, draft)
    return ClassExposureView(classes.voters, classes.allows_exception, classes.is_accepted) if classes else None


def warning_views(sets: Iterable[AnonymitySet]) -> list[SecrecyWarning]:
    return [
        SecrecyWarning(cause, ballots, people, as_number(franchise.weight), franchise.group, *WARNINGS[cause])
        for franchise, ballots, people, cause, _ in small(sets)
        if cause
    ]


async def planned_moves(
    services: Services, connection: Connection, row: queries.ElectionRow, draft: ElectionDraft
) -> Moves:
    """What the opening will merge on this draft's roll. For a meeting or one of its votes, on the meeting's list."""
    if row.eid is not None:
        return {}
    listed = await franchises.listed(connection, row.meeting or row.election)
    if row.meeting is None:
        return merges(draft, listed)
    if len({franchise.group for franchise in listed}) < 2:
        return {}
    meeting, votes = await known_election(connection, row.meeting), await queries.votes_of(connection, row.meeting)
    agenda = [await services.draft(connection, vote) for vote in votes if vote.eid or vote.status is Status.DRAFT]
    settings = await services.draft(connection, meeting)
    if row.is_meeting:
        return meeting_merges(settings, agenda, listed)
    entitled = await meetings.entitled(connection, row.meeting, await meetings.excluded(connection, row.election))
    expected = await franchises.listed_among(connection, row.meeting, entitled) if entitled else listed
    return vote_merges(settings, agenda, draft, listed, expected)


async def secrecy_view(
    services: Services, user: bytes, election: bytes, action: Action | None, question: int, option: int | None
) -> SecrecyView:
    async with services.reading() as connection:
        row = await own_election(connection, election, user)
        draft = await services.draft(connection, row)
        if action == "withdraw" and question >= len(draft.questions):
            raise Refused("UnknownCandidate", "there is no such question")
        moves = await planned_moves(services, connection, row, draft)
        candidate = question, -1 if option is None else option
        sets = await sets_of(connection, row, draft, action, candidate, moves=moves, private=services.private)
        classes = await class_exposure_view(services, connection, row, draft, moves)
        voters = await exposed_voters(connection, services.private, row, draft) if classes else ()
    is_refused = action == "withdraw" and exposes_cast_ballots(sets)
    return SecrecyView(*exposure(sets), warning_views(sets), is_refused, classes, list(map(B64, sorted(voters))))
