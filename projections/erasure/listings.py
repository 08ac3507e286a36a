"""Reads what the rolls say or said about members: their details, when they came and left, and who took their place."""

from typing import NamedTuple

from ...ledger.format.entry import parse
from ...lists.likeness import name_key
from ...voting.election.addresses import NOBODY, ListedAddress
from ...voting.election.replacements import Replaced, correcting_command
from ...voting.election.roll import VoterChanged
from ..db.private import PrivateReader, named_in
from ..db.rows import Connection, select
from ..elections import queries
from ..roll import replacements

# A correction normally leads to a newer id. In a copy, the earlier details come last, and lead to an older one.
_LISTINGS = """
select address_at, coalesce(listed_group, "group"), election, voter, tag, coalesce(mailbox, ''), number_tag, name_tag,
       weight is not null, added_at, listed.at,
       exists (select from replacements where election = hidden.election and voter = hidden.voter),
       exists (select from replacements as link where election = hidden.election and successor = hidden.voter
               and (select added_at from roll where election = link.election and voter = link.voter) < listed.added_at),
       exists (select from replacements as link where election = hidden.election and voter = hidden.voter
               and (select added_at from roll where election = link.election and voter = successor) < listed.added_at),
       address_is_outdated(election, voter, tag)
from roll_tags as hidden cross join lateral (
    select weight, listed_group, "group", added_at, at from roll
    where election = hidden.election and voter = hidden.voter offset 0) as listed
where {} order by tag, election"""
_WITH_TAG = _LISTINGS.format("tag = %(value)b")
_WITH_MAILBOX = _LISTINGS.format("mailbox = %(value)b")
_WITH_IDS = _LISTINGS.format("election = %(election)b and voter = any(%(value)b::bytea[])")
_WITH_NUMBER = _LISTINGS.format("election = %(election)b and number_tag = %(value)b")
# This reads the whole roll, so it asks only one that has been corrected.
_WITH_NAME = _LISTINGS.format(
    """election = %(election)b and address_at is not null and name_tag = %(value)b
       and exists (select from replacements where election = %(election)b)"""
)
_CHANGES = """
select header, public from event_index cross join lateral (
    select header, public from ledger_entry where index = event_index.index offset 0) as entry
where election = %b and kind = 'VoterChanged' and index between %b and %b and position(%b in public) > 0
  and not exists (select from skipped_entries where index = event_index.index) order by index"""
_HAS_ACCOUNT = """
select from accounts where tag = %(tag)b union all select from trustee_tags where tag = %(tag)b limit 1"""


class RollListing(NamedTuple):
    """One set of details on one roll. Its `tag` is the same on all rolls. `added_at` and `changed_at` are entries."""

    number: str
    name: str
    address: str
    is_for_one_group: bool  # The member has a ballot for each group. The `name` is without the group.
    election: bytes
    voter: bytes
    tag: bytes
    mailbox: bytes
    number_tag: bytes | None
    name_tag: bytes | None
    is_on_roll: bool
    added_at: int
    changed_at: int
    was_replaced: bool
    is_correction: bool
    has_older_successor: bool
    is_outdated: bool  # A list that governs its roll has corrected the address.

    @property
    def is_copied_history(self) -> bool:
        """Whether it came onto a copy only to tell what the original said before a correction."""
        return self.has_older_successor and not self.is_correction

    @property
    def name_and_mailbox(self) -> tuple[str, bytes]:
        return name_key(self.name), self.mailbox


class Change(NamedTuple):
    """Entry `at` changed a listing. If it is a part of a correction, `correction` is the id of that command."""

    at: int
    is_removal: bool
    correction: bytes | None


class Listings:
    """It asks each question only once, so it serves one search."""

    def __init__(self, connection: Connection, private: PrivateReader) -> None:
        self._connection = connection
        self._private = private
        self._details: dict[bytes, ListedAddress] = {}
        self._answers: dict[tuple[str, bytes, bytes], list[RollListing]] = {}
        self._linked: dict[RollListing, tuple[list[Replaced], list[RollListing]]] = {}
        self._changes: dict[RollListing, list[Change]] = {}
        self._by_mailbox_and_name: dict[bytes, dict[str, list[RollListing]]] = {}

    async def with_tag(self, tag: bytes) -> list[RollListing]:
        return await self._ask(_WITH_TAG, tag)

    async def with_mailbox(self, mailbox: bytes) -> list[RollListing]:
        return await self._ask(_WITH_MAILBOX, mailbox)

    async def has_account(self, mailbox: bytes) -> bool:
        """Whether an account or a trustee has this address."""
        return bool(await select(self._connection, _HAS_ACCOUNT, {"tag": mailbox}))

    async def changes_of(self, listing: RollListing) -> list[Change]:
        """The oldest first. A listing can leave and come back, and only the log remembers each time."""
        if listing not in self._changes:
            values = listing.election, listing.added_at, listing.changed_at, listing.voter
            entries = [parse(*row) for row in await select(self._connection, _CHANGES, values)]
            self._changes[listing] = [
                Change(entry.index, not event.weight, correcting_command(event.command or b""))
                for entry in entries
                if (event := entry.said(VoterChanged)).voter == listing.voter
            ]
        return self._changes[listing]

    async def correction_that_added(self, listing: RollListing) -> bytes | None:
        """The id of that command, if there is one."""
        entry = await queries.entry(self._connection, listing.added_at)
        return correcting_command(named_in(entry.public, "command") or b"") if entry else None

    async def linked_to(self, listing: RollListing) -> list[RollListing]:
        """All that stood in its place on its roll, before or after any number of corrections."""
        return (await self._corrections(listing))[1]

    async def next_to(self, listing: RollListing) -> list[RollListing]:
        """Those that it replaced when it was new, and the new ones that replaced it."""
        links, linked = await self._corrections(listing)
        pairs = ((sorted((listing, other), key=lambda listed: listed.added_at), other) for other in linked)
        return [other for (old, new), other in pairs if (old.voter, new.voter) in links]

    async def _corrections(self, listing: RollListing) -> tuple[list[Replaced], list[RollListing]]:
        if listing not in self._linked:
            links = await replacements.links(self._connection, listing.election, [listing.voter])
            ids = list({voter for link in links for voter in link})
            self._linked[listing] = links, await self._read(_WITH_IDS, ids, listing.election) if ids else []
        return self._linked[listing]

    async def sharing_a_detail(self, listing: RollListing) -> list[RollListing]:
        """Those on its roll with its number, its address or its name. It is among them itself."""
        found = []
        for query, tag in ((_WITH_NUMBER, listing.number_tag), (_WITH_NAME, listing.name_tag)):
            found += await self._ask(query, tag, listing.election)
        return found + [
            other for other in await self.with_mailbox(listing.mailbox) if other.election == listing.election
        ]

    async def under_any_number(self, listing: RollListing) -> list[RollListing]:
        """Those with its name and its address. Without an address, they are sought only on the rolls that have it."""
        if not listing.mailbox:
            same = await self.with_tag(listing.tag)
            named = [
                other for listed in same for other in await self._ask(_WITH_NAME, listed.name_tag, listed.election)
            ]
            return [*same, *(other for other in named if not other.mailbox and other.tag != listing.tag)]
        if listing.mailbox not in self._by_mailbox_and_name:
            by_name = self._by_mailbox_and_name[listing.mailbox] = {}
            for other in await self.with_mailbox(listing.mailbox):
                by_name.setdefault(name_key(other.name), []).append(other)
        return self._by_mailbox_and_name[listing.mailbox].get(name_key(listing.name), [])

    async def _ask(self, query: str, tag: bytes | None, election: bytes = b"") -> list[RollListing]:
        if not tag:
            return []
        key = query, tag, election
        if key not in self._answers:
            self._answers[key] = await self._read(query, tag, election)
        return self._answers[key]

    async def _read(self, query: str, value: bytes | list[bytes], election: bytes) -> list[RollListing]:
        rows = await select(self._connection, query, {"value": value, "election": election})
        unread = {tag: (address_at, voter) for address_at, _, _, voter, tag, *_ in rows if tag not in self._details}
        members = await self._private.members(self._connection, set(unread.values()))
        self._details |= {tag: members.get(voter, NOBODY) for tag, (_, voter) in unread.items()}
        listings = []
        for _, group, election_of_row, voter, tag, *rest in rows:
            member = self._details[tag]
            name = member.name.removesuffix(f" ({group})")
            details = member.number, name, member.address, name != member.name
            listings.append(RollListing._make((*details, election_of_row, voter, tag, *rest)))
        return listings
