"""Entries of the log as people and programs read them. The fields follow from the events' declarations."""

from collections.abc import Iterable
from datetime import timedelta
from difflib import get_close_matches
from typing import Annotated, Any, Literal

import msgspec
from msgspec import UNSET, UnsetType

from ..ledger.format.base64url import b64
from ..ledger.format.entry import Entry, EntryError
from .definitions.moment import EPOCH, LATEST_US
from .descriptions import doc
from .events import KINDS, EventError, UnknownKind, read_event

LONG_BYTES = 256
"""Lists leave out a value that takes more than this in the log."""
ELECTION_ID_BYTES = 16

Meaning = Literal["ElectionConcluded", "ArchiveChanged", "BrandingSet"]
MEANINGS: dict[str, Meaning] = {
    "ElectionCancelled": "ElectionConcluded",
    "RecordsKept": "ArchiveChanged",
    "RoleGranted": "BrandingSet",
}
"""What an entry of these kinds records if it has a private part. Do not add to it: a new fact gets its own kind."""


class LedgerEvent(msgspec.Struct, frozen=True, kw_only=True):
    """An entry of the log."""

    index: Annotated[int, doc("Its place in the log, from 1.")]
    term: Annotated[int, doc("The Raft term of the leader that wrote it.")]
    time: Annotated[str, msgspec.Meta(extra_json_schema={"format": "date-time"})]
    kind: Annotated[str, doc("The event's name, such as `ElectionOpened`.")]
    meaning: Annotated[
        Meaning | UnsetType, doc("What happened, if it is recorded under the `kind` of another event.")
    ] = UNSET
    hash: Annotated[str, doc("In hex.")]
    prev_hash: Annotated[str, doc("That of the entry before it.")]
    void: Annotated[bool, doc("It broke a rule, and changed nothing.")]
    fields: Annotated[
        dict[str, Any] | UnsetType, doc("Missing without a login, and if the entry is malformed or of an unknown kind.")
    ] = UNSET
    omitted: Annotated[list[str] | UnsetType, doc("The fields that a list leaves out because they are long.")] = UNSET


class EventFilter(msgspec.Struct, frozen=True):
    """Selects the events of any of these kinds that name this election. What is empty selects everything."""

    kinds: frozenset[str] = frozenset()
    election: bytes = b""

    def matches(self, entry: Entry) -> bool:
        if self.kinds and entry.kind not in self.kinds:
            return False
        return not self.election or named_election(entry) == self.election


def describe(entry: Entry, *, void: bool, with_fields: bool = True, whole: bool = False) -> LedgerEvent:
    """Reads only the header and the public part. Long values are left out, unless the `whole` event is wanted."""
    time = EPOCH + timedelta(microseconds=min(entry.time_us, LATEST_US))
    event = LedgerEvent(
        index=entry.index,
        term=entry.term,
        time=f"{time:%Y-%m-%dT%H:%M:%S.%fZ}",
        kind=entry.kind,
        meaning=meaning_of(entry) or UNSET,
        hash=entry.hash.hex(),
        prev_hash=entry.prev_hash.hex(),
        void=void,
    )
    values = _declared_values(entry) if with_fields else None
    if values is None:
        return event
    omitted = [name for name, value in values.items() if not whole and len(msgspec.msgpack.encode(value)) > LONG_BYTES]
    fields = {name: _as_json(value) for name, value in values.items() if name not in omitted}
    return msgspec.structs.replace(event, fields=fields, omitted=omitted or UNSET)


def meaning_of(entry: Entry) -> Meaning | None:
    """Names what the entry records, if that is not what its kind says.

    It reads only the signed header, so it holds in an export, and after the private part is erased.
    """
    return MEANINGS.get(entry.kind) if entry.private_digest else None


def named_election(entry: Entry) -> bytes:
    """The id in the entry's field `election`, even if its kind is unknown. Empty if there is none."""
    try:
        election = getattr(read_event(entry), "election", None)
    except EventError, UnknownKind:
        try:
            election = entry.fields.get("election")
        except EntryError:
            return b""
    return election if isinstance(election, bytes) and len(election) == ELECTION_ID_BYTES else b""


def require_known_kinds(kinds: Iterable[str]) -> None:
    """Raises ValueError, which names a kind that no event has, and suggests a similar one."""
    kind_of = {str(meaning): kind for kind, meaning in MEANINGS.items()}
    for kind in sorted(kinds):
        if kind in kind_of:
            raise ValueError(f"{kind} is a meaning, and its events have the kind {kind_of[kind]}")
        if kind not in KINDS:
            advice = "".join(f" (did you mean {similar}?)" for similar in get_close_matches(kind, KINDS, n=1))
            raise ValueError(f"no event has the kind {kind!r}{advice}")


def _declared_values(entry: Entry) -> dict[str, Any] | None:
    try:
        event = read_event(entry)
    except EventError, UnknownKind:
        return None
    return {name: value for name, value in msgspec.structs.asdict(event).items() if value is not UNSET}


def _as_json(value: object) -> object:
    if isinstance(value, bytes):
        return b64(value)
    if isinstance(value, list | tuple):
        return [_as_json(item) for item in value]
    return value
