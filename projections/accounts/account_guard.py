"""Keeps an account closed when the private part of an entry about its password or its second step is lost.

Such an entry is applied by its public `user`, so that neither an earlier password nor an earlier second step counts
again. An erased account has no row, so its entries still change nothing.
"""

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress

from ...ledger.format.entry import Entry
from ...voting import tables as t
from ...voting.election.accounts import PasswordChanged
from ...voting.election.messages import EventError, read_event
from ...voting.election.ownership import Claim
from ...voting.election.second_step import SECOND_STEP_KINDS, SecondStepEvent, change_without_part, without_overflow
from ...voting.state import Change, Place, View, put
from ..db.rows import BytesArray, Connection, select

_AccountEvent = PasswordChanged | SecondStepEvent
_KINDS = {"PasswordChanged", *SECOND_STEP_KINDS}
_TAGS = "select user_id, tag from accounts where user_id = any(%b::bytea[])"


class AccountGuard:
    """Completes the changes of such entries in one batch."""

    def __init__(self) -> None:
        self._bare: dict[int, _AccountEvent] = {}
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
        if event is None and entry.kind == "RecoveryCodeUsed":
            return [without_overflow(view, change) for change in changes]
        if event is None:
            return changes
        account = view.get(t.Account, self._tags[event.user]) if event.user in self._tags else None
        if account is None or account.user_id != event.user:
            return changes
        if isinstance(event, PasswordChanged):
            return [*changes, put(t.Account, account.tag, password_at=entry.index)]
        return [*changes, change_without_part(event, entry.index, account.tag)]


def _bare_event(entry: Entry) -> _AccountEvent | None:
    """Returns the entry's event, if it is about an account's secrets and had a private part that is not here."""
    if entry.kind in _KINDS and entry.private is None and entry.private_digest:
        with suppress(EventError):
            event = read_event(entry)
            return event if isinstance(event, _AccountEvent) else None
    return None
