"""The rows as they are before an entry is applied. Each node holds the entry against them, whoever appended it."""

import logging
from collections.abc import Sequence
from typing import Any

from psycopg import AsyncRawCursor

from ..ledger.format.entry import Entry
from ..voting import tables as t
from ..voting.election.messages import without_private
from ..voting.election.ownership import AddressTag, Claim, claims, without_others
from ..voting.fold import fold
from ..voting.rules import asks, check
from ..voting.state import Change, Put
from .member_index import search_tags
from .row_cache import RowCache, query
from .rows import BytesArray, Connection
from .scheme import node_schemes

log = logging.getLogger("ballot.rules")

KEEP_ROWS = 2000


class AppliedView(RowCache):
    """`void` counts the entries that broke a rule. Private parts can be judged only with an `address_tag`."""

    def __init__(self, address_tag: AddressTag | None = None) -> None:
        super().__init__(KEEP_ROWS)
        self._address_tag = address_tag
        self._claims: dict[int, list[Claim]] = {}
        self.void = 0
        self.signature_checks = [check for scheme in node_schemes() for check in scheme.signature_checks()]

    async def load(self, connection: Connection, entries: Sequence[Entry]) -> None:
        """Loads what the next `entries` need. `connection` must see everything before them."""
        self.trim()
        places = [place for entry in entries for place in asks(entry)]
        if self._address_tag is not None:
            self._claims = {entry.index: claims(entry) for entry in entries}
            places += [claim.place for said in self._claims.values() for claim in said]
        for name, keys in self.missing(places).items():
            cursor = AsyncRawCursor(connection)
            columns = [_parameter(column) for column in zip(*keys, strict=True)]
            await cursor.execute(query(name).encode(), columns, binary=True)
            self.keep(name, keys, await cursor.fetchall())

    def fold(self, entry: Entry) -> list[Change]:
        """The changes of an entry. None if it is void."""
        if problem := check(self, entry):
            self.void += 1
            log.error("an entry breaks a rule", extra={"index": entry.index, "kind": entry.kind, "rule": problem})
            return []
        changes = self._with_name_tags(entry, fold(self._without_others(self._without_unsigned(entry))))
        for change in changes:
            self.change(entry.index, change)
        return changes

    def _with_name_tags(self, entry: Entry, changes: list[Change]) -> list[Change]:
        """Each node makes the tags by which the leader compares members. So old entries get them too."""
        members = {claim.key: claim.listed for claim in self._claims.get(entry.index, ()) if claim.listed}
        if not members or self._address_tag is None:
            return changes
        for place, change in enumerate(changes):
            if isinstance(change, Put) and change.table == t.VoterTag.table:
                tags = search_tags(self._address_tag, change.key[0], members[change.key])
                changes[place] = Put(change.table, change.key, {**change.values, **tags})
        return changes

    def _without_others(self, entry: Entry) -> Entry:
        if self._address_tag is None:
            return entry
        left = without_others(self, entry, self._claims[entry.index], self._address_tag)
        if left is not entry:
            self.void += 1
            log.error("an entry takes somebody's address away", extra={"index": entry.index, "kind": entry.kind})
        return left

    def _without_unsigned(self, entry: Entry) -> Entry:
        if all(check.accepts(self, entry) for check in self.signature_checks):
            return entry
        self.void += 1
        log.error("a ballot in the log is not signed", extra={"index": entry.index})
        return without_private(entry)


def _parameter(values: Sequence[Any]) -> BytesArray | list[Any]:
    return BytesArray(values) if isinstance(values[0], bytes) else list(values)
