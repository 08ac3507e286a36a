"""Whose an address is. Only a dishonest leader records a private part that gives somebody's address, or account, to
another person. Every node leaves that out.
"""

from collections.abc import Callable, Sequence
from itertools import compress
from typing import Any, NamedTuple

from msgspec.structs import replace

from ..ledger.format.entry import Entry
from ..voting import events as e
from ..voting.decisions.base import View
from .kept import Place

AddressTag = Callable[[str], bytes]
"""See `Vault.address_tag`."""


class Claim(NamedTuple):
    """A private part says that an address, or an account, is this person's. The row `place` shows whose it is. `new`:
    there may be no such row yet.
    """

    place: Place
    person: bytes
    address: str | None
    new: bool


def claims(entry: Entry) -> list[Claim]:
    """What an entry says about addresses. Nothing if it cannot be read: then it changes no table."""
    if entry.private is None:
        return []
    try:
        event: Any = e.read_event(entry)
    except (e.EventError, e.UnknownKind):
        return []
    match event:
        case e.VotersAdded() | e.VotersKept() | e.AddressesKept() if hidden := _listed(entry):
            election = hidden.election if isinstance(hidden, e.AddressesKept.Private) else entry.fields["election"]
            new = isinstance(event, e.VotersAdded)
            return [Claim(("roll_tags", (election, tag)), who, text, new) for who, tag, text, _ in hidden.addresses]
        case e.TrusteeInvited() if invited := e.read_private(entry, e.PrivateAddress):
            return [Claim(("trustee_tags", (event.election, invited.tag)), event.user, invited.address, new=True)]
        case e.UserRegistered() if registered := e.read_private(entry, e.UserRegistered.Private):
            return [Claim(("accounts", (registered.tag,)), event.user, registered.address, new=True)]
        case e.PasswordChanged() if changed := e.read_private(entry, e.PasswordChanged.Private):
            return [Claim(("accounts", (changed.tag,)), event.user, None, new=False)]
    return []


def without_others(view: View, entry: Entry, said: Sequence[Claim], address_tag: AddressTag) -> Entry:
    """The entry without those of its claims that are wrong. Mostly this is the entry itself."""
    are_right = [_is_right(view, claim, address_tag) for claim in said]
    if all(are_right):
        return entry
    hidden = _listed(entry)
    if hidden is None:
        return replace(entry, private=None, salt=b"")
    return replace(entry, private=replace(hidden, addresses=list(compress(hidden.addresses, are_right))).encode())


def _listed(entry: Entry) -> e.PrivateAddresses | None:
    return e.read_private(entry, e.AddressesKept.Private if entry.kind == "AddressesKept" else e.PrivateAddresses)


def _is_right(view: View, claim: Claim, address_tag: AddressTag) -> bool:
    """An address belongs to one person for ever."""
    table, key = claim.place
    if claim.address is not None and address_tag(claim.address) != key[-1]:
        return False
    known = view.get(table, *key)
    owner = "voter" if table == "roll_tags" else "user_id"
    return claim.new if known is None else bool(known[owner] == claim.person)
