"""The rows as they are before an entry is applied. Each node holds the entry against them, whoever appended it."""

import logging
from collections.abc import Sequence
from typing import Any

from psycopg import AsyncRawCursor

from ...ledger.format.entry import Entry
from ...voting import tables as t
from ...voting.election.messages import KINDS, without_private
from ...voting.election.ownership import AddressTag, Claim, claims, rows_for_restoring, with_restored, without_others
from ...voting.fold import fold
from ...voting.rules import asks, check
from ...voting.state import Change, Place, Put
from ..accounts.account_guard import AccountGuard, read_account_guard
from ..db.rows import BytesArray, Connection, select
from ..roll.member_index import search_tags
from ..scheme import node_schemes
from .row_cache import RowCache, query

log = logging.getLogger("ballot.rules")

KEEP_ROWS = 2000
UNKNOWN_KIND = "UnknownKind"

_TAGGED = "select election, voter from roll_tags where voter = any(%b::bytea[])"


class AppliedView(RowCache):
    """`void` counts the entries that broke a rule. Private parts can be judged only with an `address_tag`.

    `skipped` has (index, kind, reason) of the entries since `load` that were not applied in full.
    """

    def __init__(self, address_tag: AddressTag | None = None) -> None:
        super().__init__(KEEP_ROWS)
        self._address_tag = address_tag
        self._claims: dict[int, list[Claim]] = {}
        self._tagged: set[tuple[bytes, bytes]] | None = None
        self._account_guard = AccountGuard()
        self.void = 0
        self.skipped: list[tuple[int, str, str]] = []
        self.signature_checks = [check for scheme in node_schemes() for check in scheme.signature_checks()]

    async def load(self, connection: Connection, entries: Sequence[Entry]) -> None:
        """Loads what the next `entries` need. `connection` must see everything before them."""
        self.trim()
        self.skipped = []
        places = [place for entry in entries for place in asks(entry)]
        if self._address_tag is not None:
            self._claims = {entry.index: claims(entry) for entry in entries}
            claimed = [claim for said in self._claims.values() for claim in said]
            places += [claim.place for claim in claimed]
            self._account_guard = await read_account_guard(connection, entries, claimed)
            places += self._account_guard.places
            places += await self._load_for_restoring(connection)
        for wanted in self.missing_in_parts(places):
            for name, keys in wanted.items():
                cursor = AsyncRawCursor(connection)
                columns = [_parameter(column) for column in zip(*keys, strict=True)]
                await cursor.execute(query(name).encode(), columns, binary=True)
                self.keep(name, keys, await cursor.fetchall())

    async def _load_for_restoring(self, connection: Connection) -> list[Place]:
        """Finds who has an address already, if the batch writes some again. Returns the further rows to load."""
        moved = [claim for said in self._claims.values() for claim in said if claim.is_moved]
        voters = BytesArray([claim.person for claim in moved])
        self._tagged = set(await select(connection, _TAGGED, (voters,))) if moved else None
        return [place for claim in moved for place in rows_for_restoring(claim)]

    def _skip(self, entry: Entry, reason: str) -> None:
        self.void += reason != UNKNOWN_KIND
        self.skipped.append((entry.index, entry.kind, reason))

    def fold(self, entry: Entry) -> list[Change]:
        """The changes of an entry. None if it is void."""
        if entry.kind not in KINDS:
            self._skip(entry, UNKNOWN_KIND)
            log.error("an entry of an unknown kind is skipped", extra={"index": entry.index, "kind": entry.kind})
            return []
        if problem := check(self, entry):
            self._skip(entry, problem)
            log.error("an entry breaks a rule", extra={"index": entry.index, "kind": entry.kind, "rule": problem})
            return []
        changes = self._with_name_tags(entry, fold(self._without_others(self._without_unsigned(entry))))
        if self._address_tag is not None:
            changes = self._account_guard.completed_changes(self, entry, changes)
        self.change(entry.index, changes)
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
        said = self._claims[entry.index]
        if self._tagged is not None:
            said = with_restored(self, said, self._tagged)
            self._tagged.update((claim.key[0], claim.person) for claim in said if claim.listed)
        left = without_others(self, entry, said, self._address_tag)
        if left is not entry:
            self._skip(entry, "OthersAddress")
            log.error("an entry takes somebody's address away", extra={"index": entry.index, "kind": entry.kind})
        return left

    def _without_unsigned(self, entry: Entry) -> Entry:
        if all(check.admit(self, entry) for check in self.signature_checks):
            return entry
        self._skip(entry, "UnsignedBallot")
        log.error("a ballot in the log is not signed", extra={"index": entry.index})
        return without_private(entry)


def _parameter(values: Sequence[Any]) -> BytesArray | list[Any]:
    return BytesArray(values) if isinstance(values[0], bytes) else list(values)
