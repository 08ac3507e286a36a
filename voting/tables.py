"""The tables of the state, and how an entry changes their rows.

The same changes are used by everybody: nodes write them into PostgreSQL, the leader adds those on their way, and
auditors keep them in memory. Each row has in `at` the entry that changed it last. A change counts only if it is newer,
so applying one twice does no harm.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from types import MappingProxyType
from typing import Any

import msgspec

IN_FORCE = "in force"
"""The key of the only row in `cluster_members` and in `pages`."""

Key = tuple[Any, ...]
Row = dict[str, Any]


@dataclass(frozen=True, slots=True)
class Table:
    """`types` has the PostgreSQL type of each column, also of the keys. Each table also has `at bigint`."""

    name: str
    key: tuple[str, ...]
    types: Mapping[str, str]
    public: bool = True

    @property
    def columns(self) -> tuple[str, ...]:
        return tuple(self.types)


class Put(msgspec.Struct, frozen=True):
    """Sets `values` in one row, and adds `add` to its counters. Makes the row if there is none. Other columns do not
    change.

    An entry changes a row only once, so `at` shows whether the change is there already. `once`: an existing row does
    not change.
    """

    table: str
    key: Key
    values: Mapping[str, Any] = msgspec.field(default_factory=dict)
    add: Mapping[str, int] = msgspec.field(default_factory=dict)
    once: bool = False


class Clear(msgspec.Struct, frozen=True):
    """Deletes the rows of `table` in which `column` is `value`."""

    table: str
    column: str
    value: Any


Change = Put | Clear


def _table(name: str, key: str, columns: str, *, public: bool = True) -> Table:
    """`columns` are written as in SQL: `name type, name type`."""
    types = dict(column.split() for column in columns.split(", "))
    return Table(name, tuple(key.split()), types, public)


_ALL = (
    _table("commands", "command", "command bytea"),
    _table("users", "user_id", "user_id bytea, identity_n bytea, identity bytea"),
    _table("identity_keys", "user_id identity", "user_id bytea, identity bytea, n bytea, enrolled_at bigint"),
    _table("roles", "user_id role", "user_id bytea, role text, withdrawn_at bigint"),
    _table(
        "elections",
        "election",
        "election bytea, organiser bytea, status text, draft bytea, eid bytea, definition bytea, opens_us bigint, "
        "closes_us bigint, trustee_count bigint, roll_size bigint, roll_root bytea, roll_listed bigint, "
        "issued bigint, cast_count bigint, unused bigint, closed_count bigint, chunks bigint, published bigint, "
        "seed_chunks bigint, drafted_at bigint, opened_at bigint, closed_at bigint, published_at bigint, "
        "erased_at bigint, tally_at bigint, tally bytea, tally_digest bytea, disputed boolean, started_at bigint, "
        "invited_count bigint, enrolments bigint, trustee_changes bigint, draft_changes bigint, draft_at bigint, "
        "attested boolean",
    ),
    _table("roll", "election voter", "election bytea, voter bytea, weight bigint, added_at bigint"),
    _table("trustees", "election number", "election bytea, number bigint, name text, n bytea"),
    _table(
        "invited_trustees",
        "election user_id",
        "election bytea, user_id bytea, name text, n bytea, number bigint, invited_at bigint, enrolled_at bigint",
    ),
    _table("trustee_keys", "key", "key bytea, election bytea, user_id bytea"),
    # Keys that nodes offered as trustees. `election` is the one that used the key.
    _table("offered_keys", "key", "key bytea, n bytea, signer bytea, election bytea, node bigint, offered_at bigint"),
    _table(
        "released_keys",
        "election number n",
        "election bytea, number bigint, n bytea, p bytea, q bytea, released_at bigint",
    ),
    _table("credentials", "eid voter", "eid bytea, voter bytea, blinded bytea, issued_at bigint"),
    _table("board", "eid name", "eid bytea, name bytea, position bigint, published_at bigint"),
    _table(
        "epochs",
        "election",
        "election bytea, number bigint, interval_us bigint, ballots bigint, since_us bigint, ended_at bigint, "
        "casts bigint, begun boolean, last_name bytea",
    ),
    _table("spent", "eid bid", "eid bytea, bid bytea"),
    _table("attestations", "election node", "election bytea, node bigint, digest bytea"),
    # How many nodes confirmed or rejected the published ballots; and which counts they found.
    _table("boards", "election", "election bytea, agree bigint, differ bigint"),
    _table("board_attestations", "election board node", "election bytea, board bigint, node bigint, agrees boolean"),
    _table("counts", "election digest", "election bytea, digest bytea, nodes bigint"),
    _table("unused_claims", "eid bid", "eid bytea, bid bytea, claimed_at bigint"),
    _table("claim_windows", "eid", "eid bytea, until_us bigint"),
    _table("accounts", "tag", "tag bytea, user_id bytea, address_at bigint, password_at bigint", public=False),
    _table(
        "mail_orders",
        "election kind",
        "election bytea, kind text, round bigint, ordered_us bigint, claimed_round bigint, claimed bigint",
    ),
    _table("mail_claims", "claim", "claim bytea, election bytea, kind text, claimed_us bigint, settled boolean"),
    _table(
        "mail",
        "election kind voter",
        "election bytea, kind text, voter bytea, claim bytea, round bigint, attempt bigint, retry_us bigint, "
        "state text, reason text",
        public=False,
    ),
    # One row: the present pages, and how many versions there were.
    _table("pages", "which", "which text, digest bytea, published_at bigint, version bigint"),
    # All keys that were ever used, each with its purpose and owner.
    _table("known_keys", "key", "key bytea, purpose text, owner bytea", public=False),
    # The newest list of members, and how many trustee's keys nodes have offered so far.
    _table("cluster_members", "which", "which text, listed bytea, offers bigint", public=False),
    # The hash of the newest sealed draft, and the keys of the trustees who have not withdrawn.
    _table("drafts", "election", "election bytea, digest bytea", public=False),
    _table("enrolled_keys", "key", "key bytea, owner bytea, name text", public=False),
    # The id of an address (found by its tag) in an election, and the entry whose private part has the address.
    _table("roll_tags", "election tag", "election bytea, tag bytea, voter bytea, address_at bigint", public=False),
    _table("trustee_tags", "election tag", "election bytea, tag bytea, user_id bytea", public=False),
    _table("casts", "eid bid", "eid bytea, bid bytea, name bytea, cast_at bigint", public=False),
)
TABLES: Mapping[str, Table] = MappingProxyType({table.name: table for table in _ALL})
ONLY_FOR_RULES = ("cluster_members", "drafts", "enrolled_keys")
"""These follow from public parts, too. They came later, and are left out of the digest, so that old digests stay."""
_KEY_TYPES = {table.name: [table.types[column] for column in table.key] for table in _ALL}


def merge(row: Row | None, change: Put, at: int) -> Row:
    """The row after the `change` of entry `at`, unless the row has it already. Counters begin at 0."""
    if row is not None and (change.once or row["at"] >= at):
        return row
    merged = dict(zip(TABLES[change.table].key, change.key, strict=True)) if row is None else dict(row)
    merged.update(change.values)
    for column, amount in change.add.items():
        merged[column] = (merged.get(column) or 0) + amount
    merged["at"] = at
    return merged


MOST = 1 << 61
"""The limit for all numbers, so that PostgreSQL can store the sum of two."""
MOST_ADDED = 1 << 24
"""So that no number of entries that a disk can hold makes a counter too large."""
LONGEST_KEY = 384
"""Bytes or letters in one part of a key. PostgreSQL's indexes take 2,704 bytes for all parts."""


def fits(change: Change) -> bool:
    """Whether the change fits into the tables: the types and ranges of its values."""
    types = TABLES[change.table].types
    if isinstance(change, Clear):
        return _fits(types[change.column], change.value)
    if not key_fits(change.table, change.key):
        return False
    for amount in change.add.values():
        if type(amount) is not int or abs(amount) > MOST_ADDED:
            return False
    return all(value is None or _fits(types[column], value) for column, value in change.values.items())


def key_fits(table: str, key: Key) -> bool:
    """Whether the table could have a row with this key."""
    kinds = _KEY_TYPES[table]
    return len(key) == len(kinds) and all(map(_fits_key, kinds, key))


def _fits_key(kind: str, part: Any) -> bool:
    return _fits(kind, part) and (type(part) is int or len(part) <= LONGEST_KEY)


def _fits(kind: str, value: Any) -> bool:
    if kind == "bigint":
        return type(value) is int and -MOST < value < MOST
    if kind == "text":
        return type(value) is str and "\0" not in value
    return type(value) is (bytes if kind == "bytea" else bool)
