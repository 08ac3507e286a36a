"""Finds the member whom a request means: by number, name, address or id, or among those of the login."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress

from ...ledger.format.base64url import unb64
from ...lists.cells import one_line
from ...lists.likeness import are_alike, name_key
from ...lists.members import RollMember, searchable
from ...lists.naming import called, words_of
from ...mail.address import BadAddress, normal_address
from ...projections.db.rows import Connection
from ...projections.roll import roll_views, rolls
from ...projections.roll.electors import Elector, electors, own_electors
from ...voting.election.addresses import ListedAddress, Tags
from ...voting.identity import folded
from ..plumbing.parse import VOTER_BYTES
from ..plumbing.problems import Refused
from ..services import Services


async def member_named(
    services: Services, election: bytes, written: str, *, by_name: bool = False, by_id: bool = False
) -> bytes:
    return (await members_named(services, election, [written], by_name=by_name, by_id=by_id))[0]


async def members_named(
    services: Services,
    election: bytes,
    written: Sequence[str],
    *,
    by_name: bool,
    by_id: bool = False,
    or_alike: bool = False,
) -> list[bytes]:
    """For each text, the id of the one voter on the roll who is meant. Raises Refused(UnknownVoter, AmbiguousMember).

    `by_name` also takes a name, or a member as lists show one. That reads the whole roll, once for all texts.
    `by_id` also takes an id. Anybody can copy one from the log, so a member must never learn whom it has found.
    `or_alike`: if nobody has exactly that name, it may differ in titles, middle names and punctuation.
    """
    texts = list(map(one_line, written))
    found = {text: await _by_tag(services, election, text, by_id=by_id) for text in texts}
    if by_name and (names := [text for text, voters in found.items() if not voters and words_of(text)]):
        members = await services.ask(roll_views.members, services.private, election)
        found |= await asyncio.to_thread(_by_name, members, names, or_alike=or_alike)
    for text, voters in found.items():
        if not voters:
            ways = "number, name, address or id" if by_name else "number, address or id"
            raise Refused("UnknownVoter", f"nobody on the roll has the {ways} {text!r}", values={"name": text})
        if len(voters) > 1:
            raise Refused(
                "AmbiguousMember", f"several members share {text!r}: name one by number or id", values={"name": text}
            )
    return [found[text][0] for text in texts]


async def _by_tag(services: Services, election: bytes, text: str, *, by_id: bool) -> list[bytes]:
    tag_of = services.deps.vault.address_tag
    tags, ids = [Tags.of(tag_of, "", number=number) for number in {text, folded(text)} if number], []
    with suppress(BadAddress):
        tags.append(Tags.of(tag_of, normal_address(text)))
    if by_id:
        with suppress(ValueError):
            ids.append(unb64(text, VOTER_BYTES))
    return [known.voter for known in await services.ask(rolls.known, election, tags, ids) if known.is_on_roll]


def _by_name(members: Sequence[ListedAddress], names: Sequence[str], *, or_alike: bool) -> dict[str, list[bytes]]:
    lines = [searchable(f"{member.number} {member.name} {member.address}") for member in members]
    found = {}
    for name in names:
        places: Sequence[int] = range(len(lines))
        for word in words_of(name):
            places = [place for place in places if word in lines[place]]
        fitting = map(members.__getitem__, places)
        listed = (RollMember(number=own.number, name=own.name, email=own.address, id=own.voter) for own in fitting)
        found[name] = [member.id for member in called(listed, name)]
    unknown = [name for name in names if or_alike and not found[name] and " " in name_key(name)]
    keys = [(member, name_key(member.name).split()) for member in members] if unknown else []
    for name in unknown:
        words = set(name_key(name).split())
        near = (member for member, key in keys if len(key) > 1 and not words.isdisjoint(key))
        alike = [member for member in near if are_alike(name, member.name)]
        found[name] = [own.voter for own in [it for it in alike if name_key(it.name) == name_key(name)] or alike]
    return found


async def chosen_elector(connection: Connection, election: bytes, user: bytes, voter: bytes | None) -> Elector:
    """The member with the id `voter`, or else the only own one. Raises Refused(NotOnRoll, WhoseVote)."""
    return _only(await (electors if voter else own_electors)(connection, election, user), voter)


async def own_elector(connection: Connection, election: bytes, user: bytes, voter: bytes | None) -> Elector:
    """The same, but never one whose proxy the user holds."""
    return _only(await own_electors(connection, election, user), voter)


def _only(among: list[Elector], voter: bytes | None) -> Elector:
    found = [one for one in among if voter in (None, one.voter)]
    if not found:
        raise Refused("NotOnRoll", "the voter is not on the roll of this election")
    if len(found) > 1:
        raise Refused("WhoseVote", "you may vote for several members: name one of the election's `voters` as `voter`")
    return found[0]
