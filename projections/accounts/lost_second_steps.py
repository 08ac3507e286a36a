"""Keeps an account's second step in force when the private part of one of its entries is lost.

Such an entry is applied by its public `user`. An erased account has no row, so its entries still change nothing.
"""

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from typing import NamedTuple

from ...ledger.format.entry import Entry
from ...ledger.store.vault import Vault
from ...voting import tables as t
from ...voting.election.messages import EventError, read_event
from ...voting.election.ownership import Claim
from ...voting.election.second_step import SECOND_STEP_KINDS, SecondStepEvent, change_without_part, without_overflow
from ...voting.state import Change, Place, View
from ..db.private import PrivateReader, named_in
from ..db.rows import BytesArray, Connection, select
from ..elections.queries import account_by_user
from .people import addresses_of

_TAGS = "select user_id, tag from accounts where user_id = any(%b::bytea[])"
# The kinds are written out, so that PostgreSQL uses the index for these few entries.
_ENTRIES = """
select index, public from ledger_entry
where kind in ('SecondStepEnabled', 'RecoveryCodesRenewed', 'RecoveryCodeUsed', 'SecondStepDisabled')
  and index <= (select index from ledger_applied)"""


class SecondStepGuard:
    """Completes the changes of the second steps' entries in one batch."""

    def __init__(self) -> None:
        self._bare: dict[int, SecondStepEvent] = {}
        self._tags: Mapping[bytes, bytes] = {}

    async def load(self, connection: Connection, entries: Sequence[Entry], claims: Iterable[Claim]) -> list[Place]:
        """Finds the accounts of the entries that lack their part, and returns their rows. `claims` are the batch's."""
        self._bare = {entry.index: event for entry in entries if (event := _bare_event(entry))}
        if not self._bare:
            return []
        users = {event.user for event in self._bare.values()}
        new = {claim.person: claim.key[0] for claim in claims if claim.row is t.Account and claim.may_be_new}
        self._tags = new | dict(await select(connection, _TAGS, (BytesArray([*users]),)))
        return [t.Account.place(self._tags[user]) for user in users if user in self._tags]

    def complete(self, view: View, entry: Entry, changes: list[Change]) -> list[Change]:
        """Returns the changes of an entry of the batch, with those that a lost part would have led to."""
        event = self._bare.get(entry.index)
        if event is None:
            return [without_overflow(view, one) for one in changes] if entry.kind == "RecoveryCodeUsed" else changes
        account = view.get(t.Account, self._tags[event.user]) if event.user in self._tags else None
        if account is None or account.user_id != event.user:
            return changes
        return [*changes, change_without_part(event, entry.index, account.tag)]


def _bare_event(entry: Entry) -> SecondStepEvent | None:
    """Returns the entry's event, if it is about a second step and had a private part that is not here."""
    if entry.kind in SECOND_STEP_KINDS and entry.private is None and entry.private_digest:
        with suppress(EventError):
            event = read_event(entry)
            return event if isinstance(event, SecondStepEvent) else None
    return None


class LostSecondSteps(NamedTuple):
    """Has the addresses of the accounts whose app no longer works, and of those that lost only their recovery codes."""

    without_app: list[str]
    without_codes: list[str]


async def lost_second_steps(connection: Connection, vault: Vault) -> LostSecondSteps:
    """Finds the accounts whose present second step rests on a private part that cannot be read."""
    private = PrivateReader(vault, skips_lost=True)
    rows = await select(connection, _ENTRIES)
    readable = await private.entries(connection, [index for index, _ in rows])
    without_app = set()
    without_codes = set()
    for index, public in rows:
        account = None if index in readable else await account_by_user(connection, named_in(public, "user") or b"")
        if account and index == account.second_step_at:
            without_app.add(account.user_id)
        elif account and 0 < account.recovery_codes_at <= index:
            without_codes.add(account.user_id)
    return LostSecondSteps(
        await addresses_of(connection, private, without_app),
        await addresses_of(connection, private, without_codes - without_app),
    )
