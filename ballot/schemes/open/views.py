"""Who voted how in a named vote.

A member has one id in all votes of a meeting, and every secret ballot shows its weight and group. So this list has
nothing that leads from a name to these: no ids for members, no keys, no times, and its order is that of the names.
"""

from typing import Annotated, NamedTuple

import msgspec

from ...http.plumbing.fields import MemberNumber
from ...http.plumbing.parse import B64, doc
from ...http.plumbing.problems import Refused
from ...http.services import Services
from ...http.signin.permissions import known_election, seen_election
from ...http.views.members import MemberView, member_views
from ...ledger.turns import in_turns
from ...projections.db.rows import Connection
from ...projections.elections import queries
from ...projections.roll import paper
from ...voting.definitions.definition import Definition, decode_definition
from ...voting.franchise import Franchise
from ...voting.life_cycle import FINISHED, TALLIED
from ...voting.scheme import is_named_vote
from ...voting.weight import as_number, joined
from .projections.ballots import BallotRow, published_ballots
from .voting.ballot import plain_ballot
from .voting.definition import OpenDefinition


class NamedMember(msgspec.Struct, frozen=True):
    """All is null for a member who was erased, and where only the code file has names."""

    id: Annotated[B64 | None, doc("Only the committee gets it.")]
    number: MemberNumber
    name: str | None
    email: Annotated[str | None, doc("Only if the member has neither a name nor a number.")]
    erased: Annotated[bool | msgspec.UnsetType, doc("There only if the member's details were erased.")] = msgspec.UNSET


class NamedVote(msgspec.Struct, frozen=True):
    """In a meeting, `weight` and `holder` are null until it has ended, and stay so if it had a secret vote."""

    member: NamedMember
    answers: Annotated[
        list[list[int | str] | None],
        doc("One for each question. Null if it was not for this member, or if the ballot is invalid."),
    ]
    offline: Annotated[bool, doc("The committee entered it, from a ballot paper or a raised hand.")]
    weight: Annotated[int | float | None, doc("How many votes the ballot counts for.")]
    holder: Annotated[NamedMember | None, doc("Who cast it by proxy.")]


class NamedVoteList(msgspec.Struct, frozen=True):
    votes: list[NamedVote]


class _Vote(NamedTuple):
    voter: bytes
    franchise: Franchise
    answers: list[list[int | str]] | None
    holder: bytes | None = None
    offline: bool = False


async def named_votes(services: Services, user: bytes, election: bytes) -> NamedVoteList:
    """Raises Refused(UnknownElection, NotOnRoll, WrongElection, NotPublished)."""
    async with services.reading() as connection:
        seen = await seen_election(connection, election, user)
        row, is_committee = seen.election, seen.seat is not None
        if not (is_committee or seen.on_roll or await _is_in_meeting(connection, row, user)):
            raise Refused("NotOnRoll", "only the members and the committee see who voted how")
        definition = _counted_definition(row)
        votes = await _votes(connection, row, definition)
        shows_weights = not await _has_secret_votes(connection, row)
        people = {person for vote in votes for person in (vote.voter, vote.holder) if person}
        members = await member_views(services, connection, election, people)
        if row.meeting and (holders := people - {vote.voter for vote in votes}):
            # A holder who is no member is only on the meeting's list.
            members |= await member_views(services, connection, row.meeting, holders)

    def line(vote: _Vote) -> NamedVote:
        answers = [
            vote.answers[number] if vote.answers and question.is_for(vote.franchise.group) else None
            for number, question in enumerate(definition.questions)
        ]
        member = _named(members[vote.voter], with_id=is_committee)
        if not shows_weights:
            return NamedVote(member, answers, vote.offline, None, None)
        holder = _named(members[vote.holder], with_id=is_committee) if vote.holder else None
        return NamedVote(member, answers, vote.offline, as_number(vote.franchise.weight), holder)

    return NamedVoteList(sorted(await in_turns(line, votes), key=_by_name))


async def _is_in_meeting(connection: Connection, row: queries.ElectionRow, user: bytes) -> bool:
    """A member who was absent is not on the vote's own roll."""
    listed = await queries.seen(connection, row.meeting, user) if row.meeting else None
    return listed is not None and listed.on_roll


def _counted_definition(row: queries.ElectionRow) -> Definition:
    definition = decode_definition(row.definition) if row.definition else None
    if definition and not isinstance(definition, OpenDefinition):
        raise Refused("WrongElection", "this vote is secret")
    if definition is None or row.status is not TALLIED:
        raise Refused("NotPublished", "nobody sees who voted how before the count")
    return definition


async def _has_secret_votes(connection: Connection, row: queries.ElectionRow) -> bool:
    """Whether the vote's meeting had any, or may still have."""
    if row.meeting is None:
        return False
    if (await known_election(connection, row.meeting)).status not in FINISHED:
        return True
    held = (vote.definition for vote in await queries.votes_of(connection, row.meeting) if vote.definition)
    return not all(is_named_vote(decode_definition(document).scheme) for document in held)


async def _votes(connection: Connection, row: queries.ElectionRow, definition: Definition) -> list[_Vote]:
    def online(named: BallotRow) -> _Vote:
        plain = plain_ballot(definition, named.ballot, named.franchise)
        return _Vote(named.voter, named.franchise, plain.answers if plain else None, named.holder)

    eid, votes = row.eid or b"", list[_Vote]()
    async for page in published_ballots(connection, row.election, eid):
        votes += await in_turns(online, page)
    entered = await paper.answers_by_voter(connection, row.election)
    for ticked in await paper.ticked(connection, row.election, eid):
        franchise = Franchise(joined(ticked.weight, ticked.decimals), ticked.group)
        votes.append(_Vote(ticked.voter, franchise, entered.get(ticked.voter), offline=True))
    return votes


def _named(member: MemberView, *, with_id: bool) -> NamedMember:
    email = None if member.name or member.number else member.email
    return NamedMember(member.id if with_id else None, member.number, member.name, email, member.erased)


def _by_name(vote: NamedVote) -> tuple[str, str, str]:
    """Ties go by the answers, so that the order of the ids never shows."""
    member = vote.member
    return (member.name or member.email or "").casefold(), member.number or "", repr(vote.answers)
