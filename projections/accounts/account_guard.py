"""Keeps an account closed when the private part of an entry about its password or its second step is lost.

Such an entry is applied by its public `user`, so that neither an earlier password nor an earlier second step counts
again. An erased account has no row, so its entries still change nothing.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from ...ledger.format.entry import Entry
from ...voting import tables as t
from ...voting.election.accounts import PasswordChanged
from ...voting.election.messages import EventError, read_event
from ...voting.election.ownership import Claim
from ...voting.election.second_step import SECOND_STEP_KINDS, SecondStepEvent, change_without_part, without_overflow
from ...voting.state import Change, Place, View, put
from ..db.rows import BytesArray, Connection, select

_SecretEvent = PasswordChanged | SecondStepEvent
_SECRET_KINDS = {"PasswordChanged", *SECOND_STEP_KINDS}


@dataclass(frozen=True)
class AccountGuard:
    """What one batch of entries lacks. `read_account_guard` makes it."""

    events: Mapping[int, _SecretEvent] = field(default_factory=dict)
    """The events whose private part is lost, by the index of their entry."""
    tags: Mapping[bytes, bytes] = field(default_factory=dict)
    """The key of each account that these events name, by its user's id."""

    @property
    def places(self) -> list[Place]:
        """The rows that `completed_changes` reads from its view."""
        return [t.Account.place(tag) for tag in self.tags.values()]

    def completed_changes(self, view: View, entry: Entry, changes: list[Change]) -> list[Change]:
        """Returns an entry's changes, with those that its lost private part would have led to."""
        event = self.events.get(entry.index)
        if event is None and entry.kind == "RecoveryCodeUsed":
            return [without_overflow(view, change) for change in changes]
        if event is None or event.user not in self.tags:
            return changes
        account = view.get(t.Account, self.tags[event.user])
        if account is None or account.user_id != event.user:
            return changes
        if isinstance(event, PasswordChanged):
            return [*changes, put(t.Account, account.tag, password_at=entry.index)]
        return [*changes, change_without_part(event, entry.index, account.tag)]


async def read_account_guard(connection: Connection, entries: Sequence[Entry], claims: Iterable[Claim]) -> AccountGuard:
    """Finds the accounts whose entries lack their private part. `claims` show the batch's new accounts."""
    events = {entry.index: event for entry in entries if (event := _event_with_lost_secret(entry))}
    if not events:
        return AccountGuard()
    users = {event.user for event in events.values()}
    query = "select user_id, tag from accounts where user_id = any(%b::bytea[])"
    stored_tags = dict(await select(connection, query, (BytesArray(list(users)),)))
    new_tags = {claim.person: claim.key[0] for claim in claims if claim.row is t.Account and claim.may_be_new}
    return AccountGuard(events, {user: tag for user, tag in (new_tags | stored_tags).items() if user in users})


def _event_with_lost_secret(entry: Entry) -> _SecretEvent | None:
    """Returns the entry's event, if it is about a password or a second step and its private part is lost."""
    is_lost = entry.private is None and bool(entry.private_digest)
    if entry.kind not in _SECRET_KINDS or not is_lost:
        return None
    try:
        event = read_event(entry)
    except EventError:
        return None
    return event if isinstance(event, _SecretEvent) else None
