"""An entry of the log: one link of the hash chain.

An entry has a header, a public part, and optionally a private part. The header holds the hashes of both parts and of
the previous header, so it commits to the whole history, and a private part can be erased without breaking the chain:

    header = F(entry, u64 index, u64 term, u64 time_us, kind, [labels,] SHA-256(public), private_digest, prev_hash)
    leaf   = F(leaf, labels, SHA-256(header)), or the header itself if it has no labels

F joins its arguments with their lengths (`frame.py`). The *labels* say whose entry it is. The nodes sign a Merkle tree
of the leaves, so a server can prove an entry's labels and withhold all the rest (`withheld.py`). A header's exact bytes
are stored, and never encoded again. The leader calls `seal`; readers call `parse` and `check_link`.

>>> first = seal(prev_hash=ZERO_HASH, index=1, term=0, time_us=1, kind="Genesis", public=b"\\x80")
>>> second = seal(prev_hash=first.hash, index=2, term=1, time_us=2, kind="TermOpened", public=b"\\x80")
>>> check_link(first, second)  # raises EntryError unless the second may follow the first
>>> parse(*to_wire(second)) == second
True
"""

import hashlib
import hmac
from contextlib import suppress
from functools import cached_property
from typing import Any, NamedTuple

import msgpack
import msgspec

from ..raft.messages import Conf
from .frame import FrameError, frame, frame_hash, parse_frame, read_u64, u64
from .members import ANNOUNCED, CONF_KINDS, MembershipError, membership_of
from .proof import leaf_hash
from .unpack import UnpackError, unpack

ZERO_HASH = bytes(32)
SALT_BYTES = 32
MAX_PAYLOAD_BYTES = 16 << 20
MAX_KIND = 64
LABEL_BYTES = 16
SHORT_BYTES = 1024
CLOCK_SET_BACK = "ClockSetBack"
"""The kind of entry with which a single node returns to its clock's time, after the log was dated too far ahead."""
NEVER_US = 2**63 - 1
_LABELLED = frame("entry", *[b""] * 8)[: -8 * 4]
"""How a header with labels begins: it announces eight fields."""


class EntryError(ValueError):
    """The bytes are not a valid entry, or it does not continue the entry before."""


class HeaderFields(NamedTuple):
    position: bytes
    term: bytes
    time_us: bytes
    kind: bytes
    labels: bytes
    public_hash: bytes
    private_digest: bytes
    prev_hash: bytes


class Entry(msgspec.Struct, frozen=True, dict=True):
    """An entry. `private` is None if there is none, if it was erased, or if it is not shown (as in an export).

    It is a msgspec struct, which is ten times as fast to create as a dataclass.
    """

    index: int
    term: int
    time_us: int
    kind: str
    prev_hash: bytes
    private_digest: bytes
    header: bytes
    public: bytes
    private: bytes | None
    salt: bytes
    hash: bytes
    """SHA-256 of the header. The next entry has it as `prev_hash`."""
    size: int
    """How many bytes the entry needs, with its private part."""
    labels: bytes = b""
    """Empty if the entry is for all readers, or older than labels."""

    def __repr__(self) -> str:
        """Leaves out the private part, which must not get into log files."""
        return f"Entry({self.index}, term {self.term}, {self.kind})"

    @property
    def leaf(self) -> bytes:
        """What stands for the entry in the Merkle tree."""
        return frame("leaf", self.labels, self.hash) if self.labels else self.header

    @cached_property
    def fields(self) -> dict[str, Any]:
        """The public payload, decoded. Raises EntryError if it is not a map with text keys."""
        return decode_map(self.public)

    def said[T](self, kind: type[T]) -> T:
        """Decodes the public payload as the type `kind`, and caches it. Raises EntryError, msgspec.ValidationError."""
        value = self.__dict__.get("_said")
        if type(value) is not kind:
            value = _decode_canonical(self.public, kind) or msgspec.convert(self.fields, kind, builtin_types=(bytes,))
            self.__dict__["_said"] = value
        return value

    def forget_decoded(self) -> None:
        """Frees the decoded payloads, which take several times the entry's memory and slow the garbage collector."""
        self.__dict__.clear()

    @property
    def conf(self) -> Conf | None:
        """Raft's new configuration, if this entry changes the cluster's nodes. Raises EntryError."""
        if self.kind not in CONF_KINDS:
            return None
        try:
            return membership_of(self.fields).conf
        except MembershipError as error:
            raise EntryError(f"entry {self.index}: {error}") from error

    @cached_property
    def private_fields(self) -> dict[str, Any]:
        """The private payload, decoded. Empty if there is none."""
        return {} if self.private is None else decode_map(self.private)


def _decode_canonical[T](payload: bytes, kind: type[T]) -> T | None:
    """Decodes a short payload quickly, if it has exactly the bytes that this version writes, and else returns None.

    Other bytes could mean something else to `decode_map`, which is authoritative.
    """
    if len(payload) > SHORT_BYTES:
        return None
    try:
        value = msgspec.msgpack.decode(payload, type=kind)
    except ValueError, msgspec.MsgspecError, RecursionError:
        return None
    return value if msgspec.msgpack.encode(value) == payload else None


def entry_of(
    place: tuple[int, int, int],
    kind: str,
    prev_hash: bytes,
    digest: bytes,
    header: bytes,
    public: bytes = b"",
    private: bytes | None = None,
    salt: bytes = b"",
    labels: bytes = b"",
) -> Entry:
    """Builds an entry from its parts, without checks. `place` is its index, term and time."""
    size = len(header) + len(public) + len(private or b"") + len(salt)
    header_hash = hashlib.sha256(header).digest()
    return Entry(*place, kind, prev_hash, digest, header, public, private, salt, header_hash, size, labels)


def encode_map(fields: dict[str, Any]) -> bytes:
    """Encodes a payload as msgpack. The same data can be encoded in several ways, so only stored bytes are hashed."""
    packed: bytes = msgpack.packb(fields, use_bin_type=True)
    return packed


def decode_map(data: bytes) -> dict[str, Any]:
    """Decodes a payload strictly, as a msgpack map with text keys. Raises EntryError."""
    try:
        value = unpack(data, text_keys=True)
    except UnpackError as error:
        raise EntryError(f"payload: {error}") from error
    if not isinstance(value, dict) or not all(isinstance(key, str) for key in value):
        raise EntryError("payload is not a map with text keys")
    return value


def private_digest(private: bytes | None, salt: bytes) -> bytes:
    """Returns SHA-256(F(private, salt, bytes)), or b"" without a private part. The salt prevents guessing."""
    return b"" if private is None else frame_hash("private", salt, private)


def seal(
    *,
    prev_hash: bytes,
    index: int,
    term: int,
    time_us: int,
    kind: str,
    public: bytes,
    private: bytes | None = None,
    salt: bytes = b"",
    labels: bytes = b"",
) -> Entry:
    """Makes the entry that follows the one with the hash `prev_hash`."""
    digest = private_digest(private, salt)
    public_hash = hashlib.sha256(public).digest()
    subject = (kind.encode(), labels) if labels else (kind.encode(),)
    header = frame("entry", u64(index), u64(term), u64(time_us), *subject, public_hash, digest, prev_hash)
    return entry_of((index, term, time_us), kind, prev_hash, digest, header, public, private, salt, labels)


def header_fields(header: bytes) -> HeaderFields:
    """Splits a header with or without labels into its fields. Raises FrameError."""
    if header.startswith(_LABELLED):
        fields = parse_frame("entry", header, 8)
        check_labels(fields[4])
    else:
        fields = parse_frame("entry", header, 7)
        fields.insert(4, b"")
    return HeaderFields._make(fields)


def check_labels(labels: bytes) -> None:
    """Raises FrameError unless these are one or two whole labels."""
    if len(labels) not in (LABEL_BYTES, 2 * LABEL_BYTES):
        raise FrameError("the labels have the wrong length")


def split_labels(labels: bytes) -> list[bytes]:
    return [labels[start : start + LABEL_BYTES] for start in range(0, len(labels), LABEL_BYTES)]


def leaf_of(header: bytes) -> bytes:
    """Returns what stands for this header in the Merkle tree. A malformed one stands for itself."""
    if header.startswith(_LABELLED):
        with suppress(FrameError):
            return frame("leaf", header_fields(header).labels, hashlib.sha256(header).digest())
    return header


def leaf_hash_of(header: bytes) -> bytes:
    return leaf_hash(leaf_of(header))


def parse(header: bytes, public: bytes, private: bytes | None = None, salt: bytes = b"") -> Entry:
    """Reads an entry, and checks that header, public part and (if there is one) private part belong together."""
    entry, public_hash = _read(header, public, private, salt)
    _check_parts(entry, public_hash)
    return entry


def parse_header(header: bytes) -> Entry:
    """Reads an entry as far as its header shows it. Raises EntryError."""
    return _read(header, b"", None, b"")[0]


def _read(header: bytes, public: bytes, private: bytes | None, salt: bytes) -> tuple[Entry, bytes]:
    """Returns the entry, and the hash that its header states for the public part."""
    try:
        index, term, time_us, kind, labels, public_hash, digest, prev_hash = header_fields(header)
        place = read_u64(index), read_u64(term), read_u64(time_us)
        return entry_of(place, kind.decode(), prev_hash, digest, header, public, private, salt, labels), public_hash
    except (FrameError, UnicodeDecodeError) as error:
        raise EntryError(f"header does not parse: {error}") from error


def _check_parts(entry: Entry, public_hash: bytes) -> None:
    if len(entry.prev_hash) != 32 or len(entry.private_digest) not in (0, 32):
        raise EntryError(f"entry {entry.index}: a hash has the wrong length")
    # PostgreSQL stores no text with a zero byte, and nobody reads an export with a larger payload.
    if not (entry.kind.isidentifier() and entry.kind.isascii()) or len(entry.kind) > MAX_KIND:
        raise EntryError(f"entry {entry.index}: the kind is not a name")
    if max(len(entry.public), len(entry.private or b"")) > MAX_PAYLOAD_BYTES:
        raise EntryError(f"entry {entry.index}: a payload has more than {MAX_PAYLOAD_BYTES} bytes")
    if not hmac.compare_digest(hashlib.sha256(entry.public).digest(), public_hash):
        raise EntryError(f"entry {entry.index}: public payload does not match its header")
    if entry.labels and (entry.kind in CONF_KINDS or entry.kind == ANNOUNCED):
        raise EntryError(f"entry {entry.index}: a list of members has no labels")
    _ = entry.conf  # A list of members that cannot be read must not get into the log.
    if entry.private is None:
        if entry.salt:
            raise EntryError(f"entry {entry.index}: a salt without its private part")
        return
    if len(entry.salt) != SALT_BYTES:
        raise EntryError(f"entry {entry.index}: salt is not {SALT_BYTES} bytes")
    if not hmac.compare_digest(private_digest(entry.private, entry.salt), entry.private_digest):
        raise EntryError(f"entry {entry.index}: private part does not match its header")


def check_link(before: Entry | None, entry: Entry, latest_us: int = NEVER_US) -> None:
    """Raises EntryError unless `entry` may follow `before` (None: the log was empty).

    Its time may not be after `latest_us`, except for the one microsecond by which it must be later than `before`. Only
    `CLOCK_SET_BACK` may be earlier.
    """
    prev_hash, index, term, time_us = (
        (ZERO_HASH, 0, 0, -1) if before is None else (before.hash, before.index, before.term, before.time_us)
    )
    if entry.index != index + 1:
        raise EntryError(f"entry {entry.index} stands after entry {index}")
    if entry.prev_hash != prev_hash:
        raise EntryError(f"entry {entry.index}: chain broken, prev_hash is not the hash of entry {index}")
    if entry.term < term:
        raise EntryError(f"entry {entry.index}: term falls from {term} to {entry.term}")
    if entry.time_us <= time_us and entry.kind != CLOCK_SET_BACK:
        raise EntryError(f"entry {entry.index}: time does not rise")
    if entry.time_us > max(latest_us, time_us + 1):
        raise EntryError(f"entry {entry.index} is dated too far ahead of this machine's clock")


def prev_hash_of(header: bytes) -> bytes:
    """Returns the hash of the previous entry, as this header states it. Raises EntryError."""
    try:
        return header_fields(header).prev_hash
    except FrameError as error:
        raise EntryError(f"header does not parse: {error}") from error


def to_wire(entry: Entry) -> tuple[bytes, bytes, bytes | None, bytes]:
    """Returns the parts that are sent to other nodes and stored. `parse(*to_wire(entry))` gives the entry back."""
    return entry.header, entry.public, entry.private, entry.salt
