"""How the API shows the members for whom a login may vote."""

from collections.abc import Sequence
from typing import Annotated

import msgspec
from msgspec.structs import replace

from ...projections.db.private import PrivateReader
from ...projections.db.rows import Connection
from ...projections.roll import franchises
from ...projections.roll.electors import electors
from ...voting.anonymity import AnonymitySet, Ballots, Cause, anonymity_sets
from ...voting.election.addresses import NOBODY
from ...voting.franchise import CROWD, Franchise
from ...voting.weight import as_number
from ..plumbing.fields import MemberGroup, MemberNumber, MemberWeight
from ..plumbing.parse import B64, b64_pattern, doc, matching


class ElectorView(msgspec.Struct, frozen=True):
    """A member for whom the user may vote."""

    id: Annotated[B64, doc("What requests name as `voter`.")]
    number: MemberNumber
    name: str | None
    weight: MemberWeight
    group: MemberGroup
    credential_issued: Annotated[bool, doc("The member has voted, or begun to.")]
    alike: Annotated[int, doc("Among how many people the vote hides, if all who still can vote online do.")]
    key: Annotated[B64 | None, doc("The key of the code that must sign; for a proxy, the holder's.")]
    as_proxy: Annotated[bool, doc("The user holds this member's proxy.")]
    represented: Annotated[bool, doc("This own member has given a proxy, and so has no ballot.")]
    email: Annotated[str | None, doc("Only for a proxy, and only if nothing else names the member.")]
    holder: Annotated[B64 | None, doc("For a proxy, the user's own id as its holder.")] = None
    guest: Annotated[bool, doc("On a meeting's list: the user is no member, and has no vote of their own.")] = False
    on_paper: Annotated[bool, doc("The member is ticked off as having voted on paper or by hand.")] = False
    exposure: Annotated[Cause | None, doc("Why `alike` is below five, so that the vote is not called secret.")] = None
    ballot_at: Annotated[int | None, doc("In the mix-net, the entry with the ballot that the member has cast.")] = None


async def elector_views(
    connection: Connection, private: PrivateReader, election: bytes, user: bytes, *, with_ballots: bool = False
) -> list[ElectorView]:
    """In the order of their names, the user's own first. `with_ballots`: the entry of a vote has its ballot."""
    found = await electors(connection, election, user)
    members = await private.members(connection, {(one.named_at, one.voter) for one in found})
    voters, views = await franchises.on_roll(connection, election), []
    for one in found:
        member = members.get(one.voter, NOBODY)
        is_nameless = one.holder and not (member.number or member.name)
        view = ElectorView(
            id=B64(one.voter),
            number=member.number or None,
            name=member.name or None,
            weight=as_number(one.weight),
            group=one.group,
            credential_issued=one.began,
            alike=voters[Franchise(one.weight, one.group)],
            key=B64(one.key) if one.key else None,
            as_proxy=one.holder is not None,
            represented=one.is_represented,
            on_paper=one.on_paper,
            email=member.address or None if is_nameless else None,
            holder=B64(one.holder) if one.holder else None,
            guest=one.guest,
            ballot_at=one.voted_at if with_ballots and not one.is_represented else None,
        )
        views.append(view)
    if any(view.alike < CROWD for view in views):
        views = with_anonymity(views, anonymity_sets([Ballots(*pair) for pair in voters.items()]))
    return sorted(views, key=lambda view: (view.as_proxy, view.name or "", view.number or "", view.email or ""))


def with_anonymity(views: Sequence[ElectorView], sets: Sequence[AnonymitySet]) -> list[ElectorView]:
    """Each member with the set that a ballot would join now."""
    joined = {(as_number(found.franchise.weight), found.franchise.group): found for found in sets if found.is_open}
    return [
        replace(view, alike=own.people, exposure=own.cause) if (own := joined.get((view.weight, view.group))) else view
        for view in views
    ]


VoterId = Annotated[str, matching(b64_pattern(16), "the id of one of the election's `voters`")]
VoterParameter = Annotated[VoterId | msgspec.UnsetType, doc("The member's id. Needed if the login has several.")]
