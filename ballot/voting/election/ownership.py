"""An address belongs to one person for ever, and so does a member's tag, which covers number, name and address.

Only a dishonest leader records a private part that gives somebody's address, or account, to another person. Auditors
cannot see that, so the entry counts. But every node leaves those claims out.
"""

from collections.abc import Container, Sequence
from itertools import compress
from typing import NamedTuple

from msgspec.structs import replace

from ...ledger.format.entry import Entry
from .. import tables as t
from ..life_cycle import DRAFT, FINISHED
from ..state import Place, View
from .accounts import PasswordChanged, UserRegistered
from .addresses import AddressTag as AddressTag
from .addresses import ListedAddress, PrivateAddress, PrivateAddresses, Tags
from .earlier import VotersKept
from .erasing import AddressesKept
from .messages import EventError, UnknownKind, read_event, read_private, without_private
from .roll import VotersAdded
from .second_step import AccountPart, SecondStepEvent
from .trustees import TrusteeInvited


class Claim(NamedTuple):
    """A private part says that an address, or an account, is this person's."""

    row: type[t.VoterTag | t.TrusteeTag | t.Account]  # The row that shows whose it is,
    key: tuple[bytes, ...]  # by a key that ends with the tag.
    person: bytes
    address: str | None
    may_be_new: bool
    listed: ListedAddress | None = None  # All that is said about a voter.

    @property
    def place(self) -> Place:
        return self.row.place(*self.key)

    @property
    def is_moved(self) -> bool:
        """Whether it repeats a voter's address, because the part that had it is about to be erased."""
        return self.listed is not None and not self.may_be_new


def claims(entry: Entry) -> list[Claim]:
    """What an entry says about addresses. Nothing if it cannot be read: then it changes no table."""
    if entry.private is None:
        return []
    try:
        event = read_event(entry)
    except EventError, UnknownKind:
        return []
    match event:
        case VotersAdded() | VotersKept() if listed := read_private(entry, PrivateAddresses):
            return _on_roll(event.election, listed, may_be_new=isinstance(event, VotersAdded))
        case AddressesKept() if kept := read_private(entry, AddressesKept.Private):
            return _on_roll(kept.election, kept, may_be_new=False)
        case TrusteeInvited() if invited := read_private(entry, PrivateAddress):
            return [Claim(t.TrusteeTag, (event.election, invited.tag), event.user, invited.address, may_be_new=True)]
        case UserRegistered() if registered := read_private(entry, UserRegistered.Private):
            return [Claim(t.Account, (registered.tag,), event.user, registered.address, may_be_new=True)]
        case PasswordChanged() if changed := read_private(entry, PasswordChanged.Private):
            return [Claim(t.Account, (changed.tag,), event.user, None, may_be_new=False)]
    if isinstance(event, SecondStepEvent) and (part := read_private(entry, AccountPart)):
        return [Claim(t.Account, (part.tag,), event.user, None, may_be_new=False)]
    return []


def _on_roll(election: bytes, hidden: PrivateAddresses, *, may_be_new: bool) -> list[Claim]:
    return [Claim(t.VoterTag, (election, one.tag), one.voter, None, may_be_new, one) for one in hidden.addresses]


def rows_for_restoring(claim: Claim) -> list[Place]:
    return [t.Election.place(claim.key[0]), t.Voter.place(claim.key[0], claim.person)]


def with_restored(view: View, said: Sequence[Claim], tagged: Container[tuple[bytes, bytes]]) -> list[Claim]:
    """A node that applies the log after an erasure never sees the erased part, which also had the addresses of others.
    It learns those from the entry that repeats them.

    That is allowed for a voter who has no address here, so is not among the (election, voter) in `tagged`, and only on
    a roll from which somebody can be erased.
    """

    def is_lost(claim: Claim) -> bool:
        name = claim.key[0]
        election = view.get(t.Election, name)
        is_erasable = election is not None and election.status in (DRAFT, *FINISHED)
        return is_erasable and (name, claim.person) not in tagged and view.get(t.Voter, name, claim.person) is not None

    return [claim._replace(may_be_new=True) if claim.is_moved and is_lost(claim) else claim for claim in said]


def without_others(view: View, entry: Entry, said: Sequence[Claim], address_tag: AddressTag) -> Entry:
    """The entry without those of its claims that are wrong. Mostly this is the entry itself."""
    are_right = [_is_right(view, claim, address_tag) for claim in said]
    if all(are_right):
        return entry
    hidden = read_private(entry, AddressesKept.Private if entry.kind == AddressesKept.__name__ else PrivateAddresses)
    if hidden is None:
        return without_private(entry)
    return replace(entry, private=replace(hidden, addresses=list(compress(hidden.addresses, are_right))).encode())


def _is_right(view: View, claim: Claim, address_tag: AddressTag) -> bool:
    if claim.address is not None and address_tag(claim.address) != claim.key[-1]:
        return False
    if (one := claim.listed) and not (one.tag and one.tags == Tags.of(address_tag, one.address, one.number, one.name)):
        return False
    match view.get(claim.row, *claim.key):
        case t.VoterTag(voter=owner) | t.TrusteeTag(user_id=owner) | t.Account(user_id=owner):
            return owner == claim.person
    return claim.may_be_new
