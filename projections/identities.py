"""Which rows of the rolls are about one person: on several rolls, and before and after a correction."""

from collections.abc import Sequence
from typing import NamedTuple

from ..lists.members import searchable
from ..voting.election.addresses import NOBODY
from . import replacements
from .private import PrivateReader
from .rows import Connection, column, select

_MEMBER = """
select tag, mailbox from roll_tags where voter = %(person)b
  and not exists (select from accounts where user_id = %(person)b) limit 1"""
_BEHIND = """
select tag, election, voter, address_at,
       (select weight is not null from roll where election = roll_tags.election and voter = roll_tags.voter)
from roll_tags where mailbox = %b order by tag, election"""
_GROUP = """select coalesce(listed_group, "group") from roll where election = %b and voter = %b"""
_VOTERS = "select election, voter from roll_tags where tag = %b"
# A mistyped address may be a stranger's. With nothing beside it, it is taken along only if nothing else uses it.
_CORRECTED = """
select tag from roll_tags as linked where election = %(election)b and voter = any(%(ids)b::bytea[])
  and (tag is distinct from mailbox or not exists (
      select from accounts where tag = linked.tag union all select from trustee_tags where tag = linked.tag
      union all select from roll_tags where tag = linked.tag and voter <> linked.voter))"""
# Older logs do not record a correction as one. It leaves the earlier spelling with a voter who is off the roll. Whoever
# is on it with that number, has it on another roll, had it later, or was listed beside this member, is somebody else.
_SPELLINGS = """
select other.tag from roll_tags as own
join roll_tags as other on other.election = own.election and other.number_tag = own.number_tag
where own.tag = %(tag)b
  and (select weight is null and (select weight is not null or added_at > earlier.at
                                  from roll where election = own.election and voter = own.voter)
       from roll as earlier where election = other.election and voter = other.voter)
union select other.tag from roll_tags as own
join roll_tags as other on other.election = own.election and other.mailbox = own.mailbox and other.tag <> other.mailbox
where own.tag = %(tag)b and other.number_tag is null
  and (select weight is null and (select added_at >= earlier.at
                                  from roll where election = own.election and voter = own.voter)
       from roll as earlier where election = other.election and voter = other.voter)"""
_HAS_ACCOUNT = """
select from accounts where tag = %(tag)b union all select from trustee_tags where tag = %(tag)b limit 1"""


class _Member(NamedTuple):
    """What the rolls say under one tag. `rolls`: the elections on whose roll it stands now."""

    tag: bytes
    number: str
    name: str
    rolls: frozenset[bytes]


async def tags_of(connection: Connection, private: PrivateReader, person: bytes, tag: bytes) -> list[bytes]:
    """The tags of the person with this id, whose own `tag` comes first. Each later one was found by those before it.

    An account or a trustee stands for all members behind the address. A voter's id stands for one member, and for the
    address too unless somebody else shares it.
    """
    member = await select(connection, _MEMBER, {"person": person})
    mailbox = member[0][1] if member else tag
    found = await _with_spellings(connection, [tag])
    if not mailbox:
        return found
    behind = await _members_behind(connection, private, mailbox)
    same = _same_person(behind, found) if member else behind
    found += [one.tag for one in same]
    if len(same) == len(behind) and await select(connection, _HAS_ACCOUNT, {"tag": mailbox}):
        found.append(mailbox)
    return await _with_spellings(connection, [*dict.fromkeys(found)])


async def _with_spellings(connection: Connection, tags: Sequence[bytes]) -> list[bytes]:
    found = list(tags)
    for tag in tags:
        found += await column(connection, _SPELLINGS, {"tag": tag})
        for election, voter in await select(connection, _VOTERS, (tag,)):
            ids = [one for link in await replacements.links(connection, election, [voter]) for one in link]
            found += await column(connection, _CORRECTED, {"election": election, "ids": ids}) if ids else []
    return [*dict.fromkeys(found)]


async def _members_behind(connection: Connection, private: PrivateReader, mailbox: bytes) -> list[_Member]:
    rows = await select(connection, _BEHIND, (mailbox,))
    first = {tag: (address_at, voter) for tag, _, voter, address_at, _ in rows}
    listed = await private.members(connection, set(first.values()))
    members = []
    for tag, (_, voter) in first.items():
        one = listed.get(voter, NOBODY)
        rolls = frozenset(election for other, election, _, _, is_on_roll in rows if other == tag and is_on_roll)
        election = next(election for other, election, own, *_ in rows if (other, own) == (tag, voter))
        [group] = await column(connection, _GROUP, (election, voter))
        name = one.name.removesuffix(f" ({group})")
        if name != one.name:
            rolls = frozenset()  # With a ballot for each group, one person has several rows on a roll.
        members.append(_Member(tag, searchable(one.number), searchable(name), rolls))
    return members


def _same_person(behind: Sequence[_Member], known: Sequence[bytes]) -> list[_Member]:
    """Those behind a mailbox who are the person with the `known` tags. A row that could be anybody's is theirs only if
    there is no sign of a second person.
    """
    own, others = [one for one in behind if one.tag in known], [one for one in behind if one.tag not in known]
    unclear = []
    for other in others:
        verdicts = {_is_same(one, other) for one in own}
        if True in verdicts and not any(one.rolls & other.rolls for one in own):
            own.append(other)
        elif verdicts == {None}:
            unclear.append(other)
    is_alone = len(own) + len(unclear) == len(behind) and not any(
        _is_same(one, other) is False for one in unclear for other in unclear if one is not other
    )
    return own + unclear if is_alone else own


def _is_same(one: _Member, other: _Member) -> bool | None:
    """None if nothing tells. Names decide before numbers, because each list has its own numbers."""
    if one.rolls & other.rolls:
        return False
    if one.name and other.name:
        return one.name == other.name
    return one.number == other.number if one.number and other.number else None
