"""The base of all events, the types of their values, and the events of nodes for themselves and about mail."""

from typing import Annotated

import msgspec
from msgspec import UNSET, Meta, UnsetType

Id = Annotated[bytes, Meta(min_length=16, max_length=16)]
Hash = Annotated[bytes, Meta(min_length=32, max_length=32)]
Prime = Annotated[bytes, Meta(min_length=192, max_length=192)]
Rsa2048 = Annotated[bytes, Meta(min_length=256, max_length=256)]
Rsa3072 = Annotated[bytes, Meta(min_length=384, max_length=384)]
Count = Annotated[int, Meta(ge=0, lt=2**61)]
Epoch = Annotated[int, Meta(ge=0, lt=2**32)]
Node = Annotated[int, Meta(ge=1, lt=2**32)]
Weight = Annotated[int, Meta(ge=1, lt=2**32)]
Name = Annotated[str, Meta(max_length=384, pattern=r"^[^\x00]*$")]

_ENCODER = msgspec.msgpack.Encoder()


class EventError(ValueError):
    """The payload does not fit its kind. The message says where."""


class UnknownKind(ValueError):
    """A kind this version knows nothing about."""


class Event(msgspec.Struct, frozen=True, kw_only=True):
    """Base of all events. `command` identifies the request, so that a repeated one is recognised."""

    command: Annotated[bytes, Meta(max_length=64)] | UnsetType = UNSET

    def encode(self) -> bytes:
        encoded: bytes = _ENCODER.encode(self)
        return encoded


class PrivatePart(msgspec.Struct, frozen=True):
    """Base of private parts. They are erased one day, and no export has them."""

    def __repr__(self) -> str:
        """Without the content, which must not get into log files."""
        return type(self).__qualname__

    def encode(self) -> bytes:
        encoded: bytes = _ENCODER.encode(self)
        return encoded


class PrivateAddress(PrivatePart, frozen=True):
    """`tag` is the keyed hash of the address, by which it is found."""

    tag: bytes
    address: str


class PrivateAddresses(PrivatePart, frozen=True):
    """(voter, tag, address, salt of its hash in the roll's leaf)"""

    addresses: list[tuple[Id, bytes, str, bytes]]


class TrusteeKeyOffered(Event, frozen=True, kw_only=True):
    """A node offers a key, for an election without invited trustees.

    `signer` is H(rsa-key, the node's own RSA modulus). `proof` is made with the offered key, and `signature` with the
    node's own: PSS of F(trustee-offer, u32 node, n).
    """

    node: Node
    n: Rsa3072
    signer: Hash
    proof: Rsa3072
    signature: Rsa3072

    class Private(PrivatePart, frozen=True):
        """The key's factors, encrypted so that only this node can read them: see `projections.node_keys`."""

        sealed: bytes


class MailOrdered(Event, frozen=True, kw_only=True):
    election: Id
    kind: Name
    round: Count


class MailClaimed(Event, frozen=True, kw_only=True):
    """`first` of the voters had no mail of this kind before. `last`: these are the last ones of this round."""

    election: Id
    kind: Name
    round: Count
    first: Count
    count: Count
    last: bool

    class Private(PrivatePart, frozen=True):
        """(voter, number of the attempt)"""

        voters: list[tuple[bytes, int]]


class MailReported(Event, frozen=True, kw_only=True):
    """What became of the mails in a claim: how many were sent, came back, will be tried again, or may have arrived."""

    election: Id
    kind: Name
    claim: Id
    final: bool
    sent: Count
    bounced: Count
    deferred: Count
    unknown: Count

    class Private(PrivatePart, frozen=True):
        """(voter, state, reason, when to try again in microseconds since 1970)"""

        outcomes: list[tuple[bytes, str, str, int]]


class MailBounced(Event, frozen=True, kw_only=True):
    election: Id
    kind: Name

    class Private(PrivatePart, frozen=True):
        voter: bytes
        reason: str
