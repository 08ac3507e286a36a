"""Orders to change the members. The operators of half of the nodes must give the same order, each at their own node.

Each node signs the order together with the current list of members. The entries that announce and make the change carry
the order and these signatures, and every node checks them before it accepts the entries. So no single node can add,
remove or replace others, not even the leader.
"""

from dataclasses import replace
from typing import NamedTuple

import msgspec
from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey

from ..format import rsa
from ..format.entry import Entry, EntryError, decode_map, encode_map
from ..format.frame import FrameError, frame, parse_frame, read_u32, read_u64, u32, u64
from ..format.members import (
    ANNOUNCED,
    ChangeRefused,
    Membership,
    MembershipError,
    NodeRecord,
    membership_of,
    record_of,
)
from ..settings import Address

KIND = "change-members"

_KINDS = {b"add": "NodeAdded", b"promote": "NodeAdded", b"rotate": "NodeKeyRotated", b"remove": "NodeRemoved"}


def add_learner(record: NodeRecord) -> bytes:
    """The order that lets a new node receive the log."""
    return frame("order", b"add", u64(record.id), encode_map(record.to_fields()))


def promote(node: int) -> bytes:
    """The order that lets a learner vote. It needs no signature: the operators agreed when they added the node."""
    return frame("order", b"promote", u64(node), b"")


def rotate(record: NodeRecord) -> bytes:
    """The order that gives a member new signing keys. The member must have them already."""
    return frame("order", b"rotate", u64(record.id), encode_map(record.to_fields()))


def remove(node: int) -> bytes:
    return frame("order", b"remove", u64(node), b"")


class Ordered(msgspec.Struct):
    """The fields that both entries have, besides the list of members."""

    order: bytes
    agreed: list[tuple[int, bytes]]


class Order(NamedTuple):
    """An order that was read. Only `add` and `rotate` have a `record`."""

    what: bytes
    node: int
    record: NodeRecord | None

    @property
    def kind(self) -> str:
        """The kind of the entry that makes the change."""
        return _KINDS[self.what]

    def is_done(self, members: Membership) -> bool:
        """Whether the order is carried out already. Then the same command can be sent again without harm."""
        if self.what == b"remove":
            return members.was_removed(self.node)
        if not members.holds(self.node):
            return False
        now = members.node(self.node)
        if self.what == b"add":
            return self.record is not None and replace(self.record, voter=now.voter) == now
        return now.voter if self.what == b"promote" else self.after(members).nodes == members.nodes

    def after(self, members: Membership) -> Membership:
        """The new list of members. Raises ChangeRefused."""
        if self.what == b"promote":
            return members.with_voter(self.node)
        if self.what == b"remove":
            return members.without(self.node)
        assert self.record is not None
        return members.with_learner(self.record) if self.what == b"add" else members.with_keys(self.record)

    def missing(self, members: Membership, agreed: set[int]) -> int:
        """How many more nodes must agree: half of the voters; for new keys only the node that gets them."""
        if self.what == b"promote":
            return 0
        if self.what == b"rotate":
            return int(self.node not in agreed)
        voters = set(members.conf.voters)
        return max(0, (len(voters) + 1) // 2 - len(agreed & voters))


def read_order(order: bytes) -> Order:
    """Raises ChangeRefused."""
    try:
        what, node, fields = parse_frame("order", order, 3)
        record = record_of(decode_map(fields)) if what in (b"add", b"rotate") else None
        if what not in _KINDS or (record is None and fields) or (record is not None and record.id != read_u64(node)):
            raise ChangeRefused("there is no such order")
        if record is not None:
            _check_key(record)
        if what == b"add" and record is not None:
            address_of(record.address)
        return Order(what, read_u64(node), record)
    except (FrameError, EntryError, KeyError, TypeError) as error:
        raise ChangeRefused(f"the change of members is malformed: {error!r}") from error


def _check_key(record: NodeRecord) -> None:
    """Raises ChangeRefused if the key cannot be used. With such a member no checkpoint would ever be valid again."""
    try:
        rsa.public_key(record.rsa)
    except ValueError as error:
        raise ChangeRefused(f"the RSA key of node {record.id}: {error}") from error


def address_of(text: str) -> Address:
    """Reads `host:port`. Raises ChangeRefused."""
    host, _, port = text.rpartition(":")
    if not host or not (port.isascii() and port.isdigit()) or int(port) > 65535:
        raise ChangeRefused(f"an address is host:port, not {text!r}")
    return host, int(port)


def agreement(origin: str, before: int, node: int, order: bytes) -> bytes:
    """What a node signs with its RSA key: F(agree, origin, u64 before, u32 node, order)."""
    return frame("agree", origin.encode(), u64(before), u32(node), order)


def signed(order: bytes, origin: str, before: int, node: int, key: RSAPrivateKey) -> bytes:
    """The command that tells the leader what this node's operator orders."""
    return frame(KIND, order, u64(before), u32(node), rsa.sign(key, agreement(origin, before, node, order)))


def read_signed(command: bytes) -> tuple[bytes, int, int, bytes]:
    """Order, entry with the members, node and signature from a command that `signed` made. Raises ChangeRefused."""
    try:
        order, before, node, signature = parse_frame(KIND, command, 4)
        return order, read_u64(before), read_u32(node), signature
    except FrameError as error:
        raise ChangeRefused(f"the change of members is malformed: {error}") from error


def agrees(members: Membership, before: int, node: int, order: bytes, signature: bytes) -> bool:
    """Whether this member signed the order."""
    try:
        rsa.verify(members.node(node).rsa, signature, agreement(members.origin, before, node, order))
    except MembershipError, rsa.BadSignature:
        return False
    return True


def check_change(entry: Entry, before: int, members: Membership) -> None:
    """Raises ChangeRefused unless the members ordered the change in `entry`. They are in force since entry `before`."""
    try:
        ordered = entry.said(Ordered)
    except (EntryError, msgspec.ValidationError) as error:
        raise ChangeRefused("no operator ordered this change") from error
    order = read_order(ordered.order)
    if entry.kind not in (ANNOUNCED, order.kind) or membership_of(entry.fields) != order.after(members):
        raise ChangeRefused("another change was ordered")
    if order.is_done(members):
        raise ChangeRefused("this changes nothing")
    if len(ordered.agreed) > len(members.nodes):
        raise ChangeRefused("it has more signatures than there are members")
    agreed = {node for node, signature in ordered.agreed if agrees(members, before, node, ordered.order, signature)}
    if missing := order.missing(members, agreed):
        raise ChangeRefused(f"{missing} more nodes must agree to this change")
