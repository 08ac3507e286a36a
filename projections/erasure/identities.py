"""Which rows of the rolls are about one person: on several rolls, and behind one address."""

from collections import defaultdict
from collections.abc import Sequence
from typing import NamedTuple

from ...lists.likeness import name_key
from ...lists.members import searchable
from ..db.private import PrivateReader
from ..db.rows import Connection, select
from .listings import Listings, RollListing
from .spellings import are_two_people, with_spellings

_MEMBER = """
select tag, mailbox from roll_tags where voter = %(person)b
  and not exists (select from accounts where user_id = %(person)b) limit 1"""


class _Member(NamedTuple):
    """What the rolls say under one tag. `rolls`: the elections on whose roll it stands now."""

    tag: bytes
    number: str
    name: str
    rolls: frozenset[bytes]


async def tags_of(connection: Connection, private: PrivateReader, person: bytes, tag: bytes) -> list[bytes]:
    """The tags of the person with this id, whose own `tag` comes first. Each later one was found by those before it.

    An account or a trustee stands for all members behind the address. A voter's id stands for one member, and for the
    address too unless somebody else shares it or it was corrected.
    """
    listings = Listings(connection, private)
    member = await select(connection, _MEMBER, {"person": person})
    if not member:
        return await _users_of(listings, tag)
    mailbox = member[0][1]
    own = await with_spellings(listings, [tag])
    found = _tags(own)
    if not (mailbox and await _reached_by(listings, mailbox, own)):
        return found
    behind = _members(await listings.with_mailbox(mailbox))
    same = _same_person(behind, found)
    found = _tags(await with_spellings(listings, [*found, *(listing.tag for listing in same)]))
    if mailbox not in found and all(listing.tag in found for listing in behind) and await listings.has_account(mailbox):
        found.append(mailbox)
    return found


def _tags(listings: Sequence[RollListing]) -> list[bytes]:
    return [*dict.fromkeys(listing.tag for listing in listings)]


async def _users_of(listings: Listings, mailbox: bytes) -> list[bytes]:
    """The tags of an address and of the members who use it. One that was corrected may never have been the member's."""
    found = [mailbox]
    seen: set[bytes] = set()
    for listing in await listings.with_mailbox(mailbox):
        if listing.tag not in seen:
            own = await with_spellings(listings, [listing.tag])
            seen.update(_tags(own))
            found += _tags(await _reached_by(listings, mailbox, own))
    return [*dict.fromkeys(found)]


async def _reached_by(listings: Listings, mailbox: bytes, own: Sequence[RollListing]) -> list[RollListing]:
    """Of one member's listings, those with this address and with the ones that led to it. None if no roll keeps it."""
    rolls = await _last_by_roll(listings, own)
    kept_at = [last.added_at for last in rolls if last.mailbox == mailbox]
    if not kept_at:
        return []
    used = {last: {listing.mailbox for listing in own if listing.election == last.election} for last in rolls}
    later = {last.mailbox for last in rolls if mailbox in used[last] and last.added_at > max(kept_at)}
    reached = {mailbox}
    while earlier := {former for last in rolls if last.mailbox in reached for former in used[last]} - reached - later:
        reached |= earlier
    if all(last.mailbox in reached for last in rolls):
        return list(own)
    return [listing for listing in own if listing.mailbox in reached]


async def _last_by_roll(listings: Listings, own: Sequence[RollListing]) -> list[RollListing]:
    """What each roll says about the member now, or said when she left it. A list answers for the rolls it governs."""
    rolls = defaultdict(list)
    for listing in [listed for listed in own if listed.is_on_roll or not listed.is_copied_history] or own:
        is_own_address = listing.is_on_roll or not await _has_successors_address(listings, own, listing)
        rolls[listing.election].append(((listing.is_on_roll, is_own_address, listing.changed_at), listing))
    last = [max(ranked, key=lambda pair: pair[0])[1] for ranked in rolls.values()]
    return [listing for listing in last if not listing.is_outdated] or last


async def _has_successors_address(listings: Listings, own: Sequence[RollListing], listing: RollListing) -> bool:
    """Whether its line was changed into another person in two steps: first the address, and then the whole name."""
    words = set(name_key(listing.name).split())
    for other in await listings.linked_to(listing):
        is_renamed = other.mailbox == listing.mailbox and other.added_at > listing.added_at and other not in own
        has_new_name = words and other.name and words.isdisjoint(name_key(other.name).split())
        if is_renamed and has_new_name and not await are_two_people(listings, own, [other]):
            return True
    return False


def _members(listings: Sequence[RollListing]) -> list[_Member]:
    """With a ballot for each group, one person has several rows on a roll, so these tell nobody apart."""
    rolls = defaultdict(set)
    for listing in listings:
        if listing.is_on_roll and not listing.is_for_one_group:
            rolls[listing.tag].add(listing.election)
    by_tag = {listing.tag: listing for listing in listings}
    return [
        _Member(tag, searchable(listing.number), searchable(listing.name), frozenset(rolls[tag]))
        for tag, listing in by_tag.items()
    ]


def _same_person(behind: Sequence[_Member], known: Sequence[bytes]) -> list[_Member]:
    """Those behind a mailbox who are the person with the `known` tags. A row that could be anybody's is theirs only if
    there is no sign of a second person.
    """
    own = [member for member in behind if member.tag in known]
    others = [member for member in behind if member.tag not in known]
    unclear = []
    for other in others:
        verdicts = {_is_same(member, other) for member in own}
        if True in verdicts and not any(member.rolls & other.rolls for member in own):
            own.append(other)
        elif verdicts == {None}:
            unclear.append(other)
    is_alone = len(own) + len(unclear) == len(behind) and not any(
        _is_same(member, other) is False for member in unclear for other in unclear if member is not other
    )
    return own + unclear if is_alone else own


def _is_same(one: _Member, other: _Member) -> bool | None:
    """None if nothing tells. Names decide before numbers, because each list has its own numbers."""
    if one.rolls & other.rolls:
        return False
    if one.name and other.name:
        return one.name == other.name
    return one.number == other.number if one.number and other.number else None
