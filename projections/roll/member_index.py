"""Finds who on a roll is the same person as a new voter (`voting/identity.py`), or may be (`lists/likeness.py`).

Numbers, names and addresses are stored only encrypted, so candidates are found by their tags, and then decrypted. The
leader looks here before it decides on a change of a roll. An HTTP worker looks only to say why a line was left out.
"""

from collections import deque
from collections.abc import Iterable, Sequence
from itertools import filterfalse
from typing import Any, NamedTuple

from ...ledger.format.entry import Entry
from ...ledger.store.vault import Vault
from ...ledger.turns import take_turn
from ...lists.likeness import Lookalikes, contained_keys, name_key, stored_keys, unpadded, wanted_keys
from ...voting.election.addresses import AddressTag, ListedAddress, PrivateAddresses
from ...voting.election.lookalikes import Matches
from ...voting.election.messages import read_private
from ...voting.election.replacements import Replaced, replacement_in
from ...voting.election.roll import AddVoters, NewVoter, VoterChanged, VotersAdded
from ...voting.election.roll_edits import EditRoll
from ...voting.identity import Identity, IdentityIndex, are_different, folded
from ..db.private import PrivateReader
from ..db.rows import BytesArray, Connection, select
from . import replacements

# `offset 0` makes PostgreSQL use the index, although it knows nothing about a new election.
_BY = """select found.* from unnest(%({asked})b::bytea[]) as asked (value) cross join lateral (
    select voter, tag, address_at from roll_tags where election = %(election)b and {condition} offset 0) as found"""
_CONDITIONS = {
    "numbers": "number_tag = asked.value",
    "unpadded": "unpadded_tag = asked.value",
    "mailboxes": "mailbox = asked.value",
    "mailboxes_of_numbered": "mailbox = asked.value and number_tag is null",
    "names": "name_tag = asked.value and mailbox is null",
}
_CANDIDATES = " union all ".join(_BY.format(asked=asked, condition=sql) for asked, sql in _CONDITIONS.items())
_SHORT_TAG = 6
_KEYS_OF_SEVEN_WORDS = 64
_LIKENESS = f"substring(likeness_tags from place for {_SHORT_TAG})"
# Namesakes with different numbers are different people.
_COMPARABLE = "election = %(election)b and address_at is not null and (%(lacks_number)b or number_tag is null)"
# This reads the whole roll. An index would slow down every upload, for the few voters who come late.
# `is true` makes PostgreSQL hash the wanted tags. As a join, it would compare every pair: the leader has no hash joins.
# Only the first eight words of a name have keys, so such a long name is always compared.
_NAMESAKES = f"""
select voter, tag, address_at, null::bytea, null::bytea from roll_tags
where {_COMPARABLE}
  and (name_tag = any(%(names)b::bytea[]) or length(likeness_tags) > {_KEYS_OF_SEVEN_WORDS * _SHORT_TAG})
union all
select voter, tag, address_at, {_LIKENESS}, likeness_tags
from roll_tags, generate_series(1, length(likeness_tags), {_SHORT_TAG}) as place
where {_COMPARABLE} and ({_LIKENESS} in (select unnest(%(likenesses)b::bytea[]))) is true"""
_SET_TAGS = """
update roll_tags
set number_tag = new.number, name_tag = new.name, unpadded_tag = new.unpadded, likeness_tags = new.likenesses
from unnest(%b::bytea[], %b::bytea[], %b::bytea[], %b::bytea[], %b::bytea[])
    as new (tag, number, name, unpadded, likenesses)
where election = %b and roll_tags.tag = new.tag"""


def search_tags(address_tag: AddressTag, election: bytes, member: ListedAddress) -> dict[str, bytes | None]:
    """The columns of `roll_tags` that each node makes itself. A name has another tag in each election."""
    number, plain = _number_tags(address_tag, member)
    name = _name_tag(address_tag, election, name_key(member.name)) if member.name else None
    likenesses = _short_tags(address_tag, election, stored_keys(member.name) if member.name else ())
    return {
        "number_tag": number or None,
        "name_tag": name,
        "unpadded_tag": None if plain == number else plain,
        "likeness_tags": b"".join(likenesses) or None,
    }


def _short_tags(address_tag: AddressTag, election: bytes, keys: Iterable[str]) -> list[bytes]:
    """A chance match does no harm, because the names are compared afterwards."""
    return [_name_tag(address_tag, election, key)[:_SHORT_TAG] for key in keys]


def _number_tags(address_tag: AddressTag, member: ListedAddress | NewVoter) -> tuple[bytes, bytes]:
    """With and without leading zeros."""
    number, plain = folded(member.number), unpadded(member.number)
    tag = member.number_tag if member.number.isascii() else address_tag(f"number {number}")
    return tag, tag if plain == number else address_tag(f"number {plain}")


def _name_tag(address_tag: AddressTag, election: bytes, key: str) -> bytes:
    return address_tag(f"name {election.hex()} {key}")


async def fill_name_tags(connection: Connection, private: PrivateReader, address_tag: AddressTag) -> None:
    """Completes the rows that an earlier version wrote. A migration cannot, because it has no key."""
    for election, index in await select(connection, "select election, address_at from untagged_entries"):
        async for _, members in private.rolls(connection, [index]):
            rows = [(member.tag, *search_tags(address_tag, election, member).values()) for member in members]
            await connection.execute(_SET_TAGS, (*map(list, zip(*rows, strict=True)), election))
        await connection.execute("delete from untagged_entries where address_at = %b", (index,))


class RollRecord(NamedTuple):
    """A voter who is on the roll, or was. The details are folded."""

    voter: bytes
    number: str
    name: str
    email: str
    keys: tuple[str, ...]  # Two records without a common one are neither the same nor alike.

    @classmethod
    def of(cls, voter: bytes, details: ListedAddress | NewVoter) -> RollRecord:
        number, name, email = folded(details.number), folded(details.name), details.address
        key = email or (name and f"name {name_key(name)}")
        keys = (key, f"number {unpadded(number)}") if number else (key,)
        return cls(voter, number, name, email, keys if key else keys[1:])

    @property
    def identity(self) -> Identity:
        return Identity(self.number, self.name, self.email)


class _People:
    """Some records, by who is the same person and by who may be.

    In an upload hardly anybody has anything in common with another. So a record is only indexed once somebody asks
    who has its number, its address, or, if there is no address, its name.
    """

    def __init__(self) -> None:
        self._same, self._similar = IdentityIndex[RollRecord](), Lookalikes[bytes]()
        self._waiting: dict[str, list[RollRecord]] = {}
        self._indexed: set[RollRecord] = set()
        self._is_all_indexed = True

    def add(self, record: RollRecord) -> None:
        self._is_all_indexed = False
        for key in record.keys:
            self._waiting.setdefault(key, []).append(record)

    def _index(self, keys: Iterable[str]) -> bool:
        """Whether anybody has one of these keys."""
        known = [self._waiting[key] for key in keys if key in self._waiting]
        for records in known:
            for record in filterfalse(self._indexed.__contains__, records):
                self._indexed.add(record)
                self._same.add(record.identity, record)
                self._similar.add(record, record.voter)
            records.clear()
        return bool(known)

    def has_any(self, record: RollRecord) -> bool:
        return not self._waiting.keys().isdisjoint(record.keys)

    def same(self, record: RollRecord) -> list[RollRecord]:
        return list(self._same.matches(record.identity)) if self._index(record.keys) else []

    def alike(self, record: RollRecord) -> frozenset[bytes]:
        return frozenset(self._similar.alike(record) if self._index(record.keys) else ())

    def sharing(self, record: RollRecord) -> frozenset[bytes]:
        if not self._is_all_indexed:
            self._index(self._waiting)
            self._is_all_indexed = True
        return frozenset(self._similar.sharing(record))


class MemberIndex:
    """The part of one roll that concerns some new voters. `has_begun`: voting has, so any shared detail matters."""

    def __init__(self, vault: Vault, election: bytes, *, has_begun: bool = False) -> None:
        self._address_tag, self._private = vault.address_tag, PrivateReader(vault)
        self._election, self._has_begun = election, has_begun
        self._asked: dict[tuple[bytes, bytes], RollRecord] = {}
        self._known, self._added = _People(), set[bytes]()
        self.links = replacements.Links()

    def identity(self, new: NewVoter) -> Identity:
        """Raises KeyError if the voter was not loaded, so that nothing is decided after a query has failed."""
        return self._asked[new.voter, new.tag].identity

    def add(self, records: Iterable[RollRecord]) -> None:
        for record in records:
            if record.voter not in self._added:
                self._added.add(record.voter)
                self._known.add(record)

    async def load(self, connection: Connection, voters: Sequence[NewVoter], ids: Iterable[bytes] = ()) -> set[bytes]:
        """Makes the other methods work for these voters and ids. Returns all whom they can name."""
        named = [new for new in voters if new.tag]
        if named and not await self._load_candidates(connection, named):
            await self._load_candidates(connection, named)
        await take_turn()
        asked = {(new.voter, new.tag): RollRecord.of(new.voter, new) for new in voters}
        suspects = list(filter(self._is_suspect, asked.values()))
        found = {same.voter for record in suspects for same in self._known.same(record)}.union(ids)
        if found:
            self.links.add(await replacements.links(connection, self._election, [*found, *self.links.voters]))
        self._asked |= asked
        return found.union(self.links.voters, *(self._known.alike(it) | self._sharing(it) for it in suspects))

    def _is_suspect(self, record: RollRecord) -> bool:
        return self._has_begun or self._known.has_any(record)

    async def _load_candidates(self, connection: Connection, voters: Sequence[NewVoter]) -> bool:
        """False if an erasure has moved some of them to another entry meanwhile."""
        values = {name: BytesArray(list(tags)) for name, tags in self._tags(voters).items()}
        rows = await select(connection, _CANDIDATES, {"election": self._election, **values})
        if self._has_begun:
            rows += await self._namesakes(connection, voters)
        # Mostly a list is sent again as it was, and no private part needs to be opened.
        by_tag = {new.tag: new for new in voters}
        self.add(RollRecord.of(voter, by_tag[tag]) for voter, tag, _ in rows if tag in by_tag)
        wanted = {(index, voter) for voter, _, index in rows if voter not in self._added}
        opened = await self._private.members(connection, wanted)
        self.add(RollRecord.of(voter, details) for voter, details in opened.items())
        return len(opened) == len(wanted)

    async def _namesakes(self, connection: Connection, voters: Sequence[NewVoter]) -> list[tuple[Any, ...]]:
        """(voter, tag, entry) of those whose names may be like one of these. Decrypting and comparing is slow, and
        ballots wait meanwhile, so the tags sort out as many as they can.
        """
        names = {new.name for new in voters if new.name}
        if not names:
            return []
        groups: dict[bytes, set[tuple[bytes, ...]]] = {}
        for keys in {tuple(keys) for name in names for keys in wanted_keys(name)}:
            first, *others = _short_tags(self._address_tag, self._election, keys)
            groups.setdefault(first, set()).add(tuple(others))
        contained = {key for name in names for key in contained_keys(name)}
        asked = {
            "election": self._election,
            "lacks_number": not all(unpadded(new.number) for new in voters),
            "names": BytesArray([_name_tag(self._address_tag, self._election, key) for key in contained]),
            "likenesses": BytesArray(list(groups)),
        }
        return [
            (voter, tag, index)
            for voter, tag, index, found, stored in await select(connection, _NAMESAKES, asked)
            if found is None or any(all(other in stored for other in others) for others in groups[found])
        ]

    def _tags(self, voters: Sequence[NewVoter]) -> dict[str, set[bytes]]:
        """What to ask for, by the names of the `_CONDITIONS`."""
        wanted = {name: set[bytes]() for name in _CONDITIONS}
        for new in voters:
            if new.number:
                number, plain = _number_tags(self._address_tag, new)
                wanted["numbers"].update((number, plain))
                wanted["unpadded"].add(plain)
            if new.address:
                condition = "mailboxes_of_numbered" if new.number else "mailboxes"
                wanted[condition].add(new.mailbox or new.tag)
            elif new.name:
                wanted["names"].add(_name_tag(self._address_tag, self._election, name_key(new.name)))
        return wanted

    def records(self, new: NewVoter) -> list[RollRecord]:
        """Everybody who is the same person, the closest first."""
        return self._known.same(self._asked[new.voter, new.tag])

    def corrected(self, new: NewVoter) -> set[bytes]:
        """The other ids of members who were once spelled like this. A number that was somebody else's by mistake does
        not count.
        """
        name = self.identity(new).name
        alike = (record.voter for record in self.records(new) if not are_different(name, record.name))
        return {other for voter in alike for other in self.links.others(voter)}

    def _sharing(self, record: RollRecord) -> frozenset[bytes]:
        return self._known.sharing(record) if self._has_begun else frozenset()

    def matches(self, voters: Sequence[NewVoter]) -> dict[bytes, Matches]:
        """By the id of each new voter who has any: among those known, and those before it in `voters`."""
        found, earlier = {}, _People()
        for new in voters:
            record, own = self._asked[new.voter, new.tag], {new.voter}
            if self._is_suspect(record) or earlier.has_any(record):
                same = frozenset(other.voter for other in (*self._known.same(record), *earlier.same(record)))
                alike, sharing = self._known.alike(record) | earlier.alike(record), self._sharing(record)
                corrected = frozenset(self.corrected(new) - own)
                found[new.voter] = Matches(same - own, corrected, alike=alike - own, sharing=sharing - own)
            earlier.add(record)
        return found


class _Proposed(NamedTuple):
    at: int
    election: bytes
    records: list[RollRecord]
    links: list[Replaced]


class LeaderIndex:
    """What the tables have, plus the entries on their way there (rule R9 in docs/develop/architecture.md)."""

    def __init__(self, vault: Vault) -> None:
        self._vault = vault
        self._in_flight: deque[_Proposed] = deque()
        self._rolls: dict[bytes, MemberIndex] = {}

    def begin_batch(self) -> None:
        self._rolls = {}

    async def load(self, connection: Connection, command: AddVoters | EditRoll, *, has_begun: bool) -> set[bytes]:
        """Prepares `matches`. Returns the voters whose rows the decision will read."""
        if command.election not in self._rolls:
            # Before the query: an entry that is applied meanwhile is then found twice, and never missed.
            self._rolls[command.election] = MemberIndex(self._vault, command.election, has_begun=has_begun)
            for proposed in self._in_flight:
                if proposed.election == command.election:
                    self._note(proposed)
        return await self._rolls[command.election].load(connection, command.voters, _edited(command))

    def matches(self, command: AddVoters | EditRoll) -> dict[bytes, Matches]:
        roll = self._rolls[command.election]
        found = roll.matches(command.voters)
        for voter in _edited(command):
            found[voter] = found.get(voter, Matches())._replace(spellings=roll.links.others(voter))
        return found

    def proposed(self, entry: Entry) -> None:
        if entry.kind == VotersAdded.__name__ and (hidden := read_private(entry, PrivateAddresses)):
            election = entry.said(VotersAdded).election
            records = [RollRecord.of(listed.voter, listed) for listed in hidden.addresses]
            self._in_flight.append(_Proposed(entry.index, election, records, []))
        elif entry.kind == VoterChanged.__name__ and (link := replacement_in(event := entry.said(VoterChanged))):
            self._in_flight.append(_Proposed(entry.index, event.election, [], [link]))
        else:
            return
        self._note(self._in_flight[-1])

    def _note(self, proposed: _Proposed) -> None:
        if roll := self._rolls.get(proposed.election):
            roll.add(proposed.records)
            roll.links.add(proposed.links)

    def applied(self, index: int) -> None:
        while self._in_flight and self._in_flight[0].at <= index:
            self._in_flight.popleft()

    def rewind(self) -> None:
        self._in_flight.clear()


def _edited(command: AddVoters | EditRoll) -> list[bytes]:
    return [edit.old for edit in command.edits if edit.old] if isinstance(command, EditRoll) else []
