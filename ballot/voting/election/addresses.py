"""Addresses, numbers and names in private parts. They are found by tags, which are keyed hashes."""

from collections.abc import Callable
from typing import NamedTuple

import msgspec

from ...ledger.format.entry import Entry
from ...ledger.format.frame import frame_hash
from .. import tables as t
from ..state import put
from .book import Changes
from .messages import Id, PrivatePart, read_private

AddressTag = Callable[[str], bytes]
"""See `Vault.address_tag`."""


class PrivateAddress(PrivatePart, frozen=True):
    tag: bytes
    address: str


class Tags(NamedTuple):
    """`tag` stands for a member's number, name and address together, `mailbox` for the address, and `number_tag` for
    the number. A voter with nothing but an address has only a `tag`, that of the address.
    """

    tag: bytes
    mailbox: bytes = b""
    number_tag: bytes = b""

    @classmethod
    def of(cls, address_tag: AddressTag, address: str, number: str = "", name: str = "") -> Tags:
        mailbox = address_tag(address) if address else b""
        if not (number or name):
            return cls(mailbox)
        member = frame_hash("member-tag", number.encode(), name.encode(), address.encode())
        return cls(address_tag(member.hex()), mailbox, address_tag(f"number {number}") if number else b"")


class ListedAddress(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """What is private about a voter, with its `Tags`. `salt` hides the address in the roll's leaf."""

    voter: Id
    tag: bytes
    address: str
    salt: bytes
    number: str = ""
    name: str = ""
    mailbox: bytes = b""
    number_tag: bytes = b""

    @property
    def tags(self) -> Tags:
        return Tags(self.tag, self.mailbox, self.number_tag)

    @property
    def label(self) -> str:
        return " ".join(filter(None, (self.number, self.name, self.address)))


NOBODY = ListedAddress(b"", b"", "", b"")
"""Stands for a voter about whom nothing private is known."""


class PrivateAddresses(PrivatePart, frozen=True):
    addresses: list[ListedAddress]

    def encode(self) -> bytes:
        """A voter with nothing but an address has only the first four fields."""
        fields = msgspec.to_builtins(self, builtin_types=(bytes,))
        fields["addresses"] = [one if any(one[4:]) else one[:4] for one in fields["addresses"]]
        return msgspec.msgpack.encode(fields)


def addresses_stored(entry: Entry, election: bytes) -> Changes:
    """From now on, the addresses in this entry are looked up here."""
    hidden = read_private(entry, PrivateAddresses)
    for listed in hidden.addresses if hidden else ():
        mailbox = (listed.mailbox if listed.number or listed.name else listed.tag) or None
        yield put(
            t.VoterTag,
            election,
            listed.tag,
            voter=listed.voter,
            address_at=entry.index,
            mailbox=mailbox,
            number_tag=listed.number_tag or None,
        )
