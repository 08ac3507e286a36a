"""Reads private parts of entries from this node's database."""

from collections.abc import AsyncIterator, Iterable, Sequence, Set

import msgspec

from ...ledger.format.entry import Entry, EntryError, decode_map, parse
from ...ledger.store.absence import expected_parts
from ...ledger.store.damage import PartLost
from ...ledger.store.vault import Vault, VaultError
from ...ledger.turns import take_turn
from ...voting.election.redaction import COPIED, CopiedPart
from ...voting.election.second_step import AccountPart
from ...voting.events import ListedAddress, PrivateAddress, PrivateAddresses, PrivatePart, read_private
from .rows import Connection, column, select

_AT_ONCE = 500
ROLLS_AT_ONCE = 5
"""Each entry may have the addresses of some hundred voters, and reading it takes most of a millisecond."""
_SEALED = """
select index, header, public, sealed from ledger_entry join ledger_private using (index) where index = any(%s)"""
_COPIES = """
select header, public, stored_at from redacted_copies
cross join lateral (select * from ledger_entry where index = source offset 0) as original
where source = any(%s) and original.kind = any(%s) order by source, stored_at"""
_ENTRIES = "select index from ledger_entry where index = any(%s)"
_WITHOUT_PART = f"""
select index from ledger_entry where index > %b and kind = any(%s)
  and (select true from ledger_private where index = ledger_entry.index) is null order by index limit {_AT_ONCE}"""
IS_READABLE = """coalesce(
    (select true from ledger_private as kept where kept.index = ledger_entry.index),
    (select true from redacted_copies where source = ledger_entry.index
        and (select true from ledger_private as kept where kept.index = stored_at) limit 1), false)"""
"""In SQL: the `ledger_entry` still has its private part, or a redacted copy of it."""
_roll_decoder = msgspec.msgpack.Decoder(PrivateAddresses)


class PrivateReader:
    """Decrypts private parts, and compares them with the digest in the entry's header.

    A damaged or missing part is repaired if the vault can do that. If no node has it, a read raises PartLost, or with
    `skips_lost` treats it as erased.
    """

    def __init__(self, vault: Vault, *, skips_lost: bool = False) -> None:
        self._vault = vault
        self._skips_lost = skips_lost

    async def read[P: PrivatePart](self, connection: Connection, index: int, shape: type[P]) -> P | None:
        """The private part of entry `index`, if there is one. Raises EntryError, VaultError.

        A lost part of a second step gives None too, because its remedy is not the backup that PartLost names.
        """
        try:
            entry = (await self.entries(connection, [index])).get(index)
        except PartLost:
            if issubclass(shape, AccountPart):
                return None
            raise
        return None if entry is None else read_private(entry, shape)

    async def members(
        self, connection: Connection, wanted: Set[tuple[int | None, bytes]]
    ) -> dict[bytes, ListedAddress]:
        """What is private about each (entry, voter), by voter, as far as the entries still have it."""
        found: dict[bytes, ListedAddress] = {}
        async for index, listed in self.rolls(connection, sorted({index for index, _ in wanted if index})):
            found |= {one.voter: one for one in listed if (index, one.voter) in wanted}
        return found

    async def rolls(
        self, connection: Connection, indexes: Sequence[int]
    ) -> AsyncIterator[tuple[int, list[ListedAddress]]]:
        """Each of these entries that still has its private part, with all whom it lists."""
        for start in range(0, len(indexes), ROLLS_AT_ONCE):
            for index, entry in (await self.entries(connection, indexes[start : start + ROLLS_AT_ONCE])).items():
                await take_turn()
                yield index, _listed_in(entry)

    async def entries(self, connection: Connection, indexes: Iterable[int]) -> dict[int, Entry]:
        """The entries that have a private part, or a redacted copy of it. Raises EntryError, VaultError."""
        wanted = sorted(index for index in set(indexes) if index)
        entries = await self._repaired(connection, wanted)
        if erased := [index for index in wanted if index not in entries]:
            entries |= await self._redacted(connection, erased)
        return entries

    async def fetch_missing(self, connection: Connection, kinds: Sequence[str], after: int = 0) -> None:
        """Fetches the parts of these kinds that this node has lost, which a search would take for erased."""
        while self._vault.repair and (indexes := await column(connection, _WITHOUT_PART, (after, list(kinds)))):
            if missing := await expected_parts(connection, indexes):
                await self._vault.repair(missing)
            after = indexes[-1]

    async def _repaired(self, connection: Connection, indexes: list[int]) -> dict[int, Entry]:
        entries = await self._readable(connection, indexes)
        missing = [index for index in indexes if index not in entries]
        if not missing or self._vault.repair is None:
            return entries
        gaps = set(missing).difference(await column(connection, _ENTRIES, (missing,)))
        if damaged := [*gaps, *await expected_parts(connection, missing)]:
            if (lost := await self._vault.repair(damaged)) and not self._skips_lost:
                raise PartLost(lost)
            entries |= await self._readable(connection, damaged)
        return dict(sorted(entries.items()))

    async def _readable(self, connection: Connection, indexes: list[int]) -> dict[int, Entry]:
        entries = {}
        for start in range(0, len(indexes), _AT_ONCE):
            for row in await select(connection, _SEALED, (indexes[start : start + _AT_ONCE],)):
                try:
                    entries[row[0]] = self._open(*row)
                except VaultError, EntryError:
                    if self._vault.repair is None and not self._skips_lost:
                        raise
        return entries

    async def _redacted(self, connection: Connection, indexes: list[int]) -> dict[int, Entry]:
        """Reads the oldest copy that is left of each entry, because a copy counts once everything older is erased."""
        rows = await select(connection, _COPIES, (indexes, list(COPIED)))
        copies = await self._repaired(connection, [stored_at for _, _, stored_at in rows])
        oldest = {(header, public): copies[at] for header, public, at in reversed(rows) if at in copies}
        entries = {}
        for (header, public), copy in reversed(oldest.items()):
            original = parse(header, public)
            if (part := read_private(copy, CopiedPart)) and part.source == original.index:
                entries[original.index] = msgspec.structs.replace(original, private=part.content, salt=copy.salt)
        return entries

    def _open(self, index: int, header: bytes, public: bytes, sealed: bytes) -> Entry:
        bare = parse(header, public)
        if bare.index != index:
            raise EntryError(f"entry {bare.index} is stored as entry {index}")
        return self._vault.open_private(bare, sealed)


def named_in(payload: bytes, field: str) -> bytes | None:
    """The id in this field of a payload, if there is one. A dishonest leader may have recorded any bytes."""
    try:
        value = decode_map(payload).get(field)
    except EntryError:
        return None
    return value if isinstance(value, bytes) else None


def addresses_in(entry: Entry) -> list[ListedAddress]:
    """All whom the entry put on a roll, or invited, if its private part still exists."""
    if entry.kind == "TrusteeInvited":
        invited = read_private(entry, PrivateAddress)
        return [] if invited is None else [ListedAddress(entry.fields["user"], invited.tag, invited.address, b"")]
    hidden = read_private(entry, PrivateAddresses)
    return [] if hidden is None else hidden.addresses


def _listed_in(entry: Entry) -> list[ListedAddress]:
    """As `addresses_in`, in one step: the strict reader has had the entry before any table pointed to it."""
    try:
        return _roll_decoder.decode(entry.private or b"").addresses
    except msgspec.DecodeError:
        return addresses_in(entry)


def address_in(entry: Entry | None, tag: bytes) -> str | None:
    """The address with this tag in the private part of an entry."""
    if entry is None:
        return None
    hidden = read_private(entry, PrivateAddress)
    if hidden is not None:
        return hidden.address if hidden.tag == tag else None
    return next((listed.address for listed in addresses_in(entry) if listed.tag == tag), None)
