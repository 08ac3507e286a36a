"""How the API shows the voters on a roll."""

from collections.abc import Iterator, Sequence
from typing import Annotated, Literal, cast, get_args

import msgspec

from ...ledger.format.base64url import b64, unb64
from ...ledger.format.frame import read_u64, u64
from ...projections.roll import franchises, roll_views, rolls
from ...projections.roll.erased import erased_among
from ...projections.roll.roll_views import START, Former, RollRow, Wanted
from ...voting.election.addresses import NOBODY, ListedAddress
from ...voting.weight import as_number, joined
from ..plumbing.fields import MemberGroup, MemberNumber, MemberWeight, NextCursor
from ..plumbing.parse import B64, doc
from ..services import Services
from ..signin.permissions import own_election

Status = Literal["added", "invited", "unreachable", "began"]
Detail = Literal["number", "name", "email"]


class FormerDetails(msgspec.Struct, frozen=True):
    number: MemberNumber
    name: str | None
    email: str | None
    corrected: Annotated[list[Detail], doc("The details that were replaced by hand. A list does not restore those.")]


class VoterView(msgspec.Struct, frozen=True):
    id: B64
    number: MemberNumber
    name: str | None
    email: str | None
    weight: MemberWeight
    group: MemberGroup
    key: Annotated[B64 | None, doc("The public key of the voter's code.")]
    status: Annotated[
        Status,
        doc(
            "`unreachable`: the invitation came back. `began`: the voter has voted, or begun to. With blind "
            "signatures, nobody knows which."
        ),
    ]
    version: Annotated[int, doc("That of this row. A change can name it.")]
    former: Annotated[list[FormerDetails], doc("What the row said before corrections.")]
    guest: Annotated[bool, doc("On a meeting's list, but no member.")] = False
    on_paper: Annotated[bool, doc("The voter took part on paper or by hand, and not online.")] = False
    erased: Annotated[bool | msgspec.UnsetType, doc("There only if number, name and address were erased.")] = (
        msgspec.UNSET
    )


class VoterList(msgspec.Struct, frozen=True):
    voters: list[VoterView]
    next: NextCursor
    groups: Annotated[list[str], doc("All that the roll has. Only on the first page.")]
    version: Annotated[int, doc("That of the whole roll. A change or an opening can name it.")]


def _details(hidden: ListedAddress) -> tuple[str | None, str | None, str | None]:
    return hidden.number or None, hidden.name or None, hidden.address or None


def _former_details(current: ListedAddress, former: Sequence[Former]) -> Iterator[FormerDetails]:
    known = {old.voter: _details(old) for old, _ in former}
    for old, corrected_to in former:
        later = [known.get(voter, _details(current)) for voter in corrected_to]
        before = enumerate(zip(get_args(Detail), _details(old), strict=True))
        corrected = [name for at, (name, value) in before if any(after[at] != value for after in later)]
        yield FormerDetails(*_details(old), corrected)


def _view(line: RollRow, hidden: ListedAddress, former: Sequence[Former], *, erased: bool) -> VoterView:
    weight, key = as_number(joined(line.weight or 0, line.decimals)), B64(line.key) if line.key else None
    status, earlier = cast(Status, line.status), list(_former_details(hidden, former))
    number, name, email = _details(hidden)
    listed = weight, line.group, key, status, line.version, earlier, line.guest, line.on_paper
    return VoterView(B64(line.voter), number, name, email, *listed, erased or msgspec.UNSET)


async def voter_list(
    services: Services, user: bytes, election: bytes, wanted: Wanted, find: str, limit: int, cursor: str | None
) -> VoterList:
    """One page of the roll. Raises Refused."""
    place = unb64(cursor or "")
    after, private = (read_u64(place[:8]), place[8:]) if place else START, services.private
    async with services.reading() as connection:
        await own_election(connection, election, user)
        version = await rolls.version(connection, election)  # First, so that no row is older.
        if find.strip():
            page = await roll_views.search(connection, private, election, find, wanted, after, limit + 1)
        else:
            page = await roll_views.page(connection, election, wanted, after, limit + 1)
        shown = page[:limit]
        members = await private.members(connection, {(one.address_at, one.voter) for one in shown})
        former = await roll_views.former(connection, private, election, [one.voter for one in shown])
        erased = await erased_among(connection, private, election, {row.voter for row in shown} - members.keys())
        groups = [] if cursor else await franchises.groups(connection, election)
    voters = [
        _view(one, members.get(one.voter, NOBODY), former.get(one.voter, ()), erased=one.voter in erased)
        for one in shown
    ]
    if len(page) <= limit:
        return VoterList(voters, None, groups, version)
    last = shown[-1]
    entry = (last.address_at or 0) if find.strip() else last.added_at
    return VoterList(voters, b64(u64(entry) + last.voter), groups, version)
