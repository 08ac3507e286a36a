"""Every event, said once: what its entry says in public, and what its private part holds.

`decide` makes them, `fold` turns them into changes of the tables, `rules` and the audit judge them. On the wire the
public part is a msgpack map with the names below. Fields that are not listed are passed over, so that a kind may gain
some; those without a default must be there. The events about mail and offered keys are written in `event.py`.

Ids of people and elections have 16 bytes, hashes 32, RSA-3072 moduli and signatures 384, RSA-2048 ones 256, released
primes 192.

>>> MailOrdered(election=bytes(16), kind="reminder", round=2).encode().endswith(b"round\\x02")
True
"""

from typing import Annotated, TypeVar

import msgspec
from msgspec import UNSET, Meta, UnsetType

from ..ledger.format.entry import Entry, EntryError
from ..ledger.format.members import ANNOUNCED, CONF_KINDS
from .event import Count, Epoch, Hash, Id, Name, Node, Prime, Rsa2048, Rsa3072, Weight
from .event import Event as Event
from .event import EventError as EventError
from .event import MailBounced as MailBounced
from .event import MailClaimed as MailClaimed
from .event import MailOrdered as MailOrdered
from .event import MailReported as MailReported
from .event import PrivateAddress as PrivateAddress
from .event import PrivateAddresses as PrivateAddresses
from .event import PrivatePart as PrivatePart
from .event import TrusteeKeyOffered as TrusteeKeyOffered
from .event import UnknownKind as UnknownKind


class TermOpened(Event, frozen=True, kw_only=True):
    node: int


class UserRegistered(Event, frozen=True, kw_only=True):
    user: Id

    class Private(PrivateAddress, frozen=True):
        password_hash: bytes


class PasswordChanged(Event, frozen=True, kw_only=True):
    user: Id

    class Private(PrivatePart, frozen=True):
        tag: bytes
        password_hash: bytes


class IdentityKeyEnrolled(Event, frozen=True, kw_only=True):
    """Only in logs of earlier versions, where voters signed their requests."""

    user: Id
    n: Rsa3072
    signature: Rsa3072


class RoleGranted(Event, frozen=True, kw_only=True):
    user: Id
    role: Name
    by: bytes


class RoleWithdrawn(Event, frozen=True, kw_only=True):
    user: Id
    role: Name
    by: bytes


class PagesPublished(Event, frozen=True, kw_only=True):
    digest: Hash


class ElectionDrafted(Event, frozen=True, kw_only=True):
    """The draft is the private part, encrypted until the election opens. Earlier versions had it here."""

    election: Id
    organiser: Id
    draft: bytes | UnsetType = UNSET


class ElectionAmended(Event, frozen=True, kw_only=True):
    """As `ElectionDrafted`."""

    election: Id
    draft: bytes | UnsetType = UNSET


class ElectionCancelled(Event, frozen=True, kw_only=True):
    election: Id
    by: bytes


class VotersAdded(Event, frozen=True, kw_only=True):
    """The private part has the `PrivateAddresses`. The ids are made for this election, except in earlier versions."""

    election: Id
    voters: list[tuple[Id, Weight]]


class VoterChanged(Event, frozen=True, kw_only=True):
    """A `weight` of 0 takes the voter off the roll. `step` is how the number of voters changes."""

    election: Id
    voter: Id
    weight: Annotated[int, Meta(ge=0, lt=2**32)]
    step: Annotated[int, Meta(ge=-1, le=1)]


class VotersKept(Event, frozen=True, kw_only=True):
    """Only in earlier versions: the addresses of `voters`, copied from entry `source`, as `without` was erased."""

    election: Id
    source: Count
    voters: list[Id]
    without: Id


class AddressesKept(Event, frozen=True, kw_only=True):
    """Addresses that were stored with an erased one. Nothing is public: it would show who was erased."""

    class Private(PrivateAddresses, frozen=True):
        election: bytes


class RollListed(Event, frozen=True, kw_only=True):
    """A part of a large roll's leaves, from number `first` on. 0 begins again."""

    election: Id
    first: Count
    leaves: list[bytes]


class RollFrozen(Event, frozen=True, kw_only=True):
    """The roll has `size` leaves. Those that are not here were listed before."""

    election: Id
    leaves: list[bytes]
    root: Hash
    size: Count


class TrusteeInvited(Event, frozen=True, kw_only=True):
    """The private part is the `PrivateAddress`."""

    election: Id
    user: Id
    name: Name


class TrusteeWithdrawn(Event, frozen=True, kw_only=True):
    election: Id
    user: Id
    enrolled: bool


class TrusteeEnrolled(Event, frozen=True, kw_only=True):
    election: Id
    user: Id
    number: int
    name: Name
    n: Rsa3072
    proof: Rsa3072


class ElectionOpened(Event, frozen=True, kw_only=True):
    """`draft` and `draft_salt` show the newest draft, and prove that it is the one that was recorded."""

    election: Id
    eid: Hash
    definition: bytes
    draft: bytes | UnsetType = UNSET
    draft_salt: bytes | UnsetType = UNSET

    class Private(PrivatePart, frozen=True):
        """The registrar's private key for each weight (PKCS #8 PEM). Earlier versions also had one trustee's key for
        the whole cluster here.
        """

        registrars: list[bytes]
        trustee: bytes = b""


class ElectionStarted(Event, frozen=True, kw_only=True):
    election: Id
    eid: Hash


class CredentialIssued(Event, frozen=True, kw_only=True):
    """In earlier versions the voter's own key signed the request; its hash is `identity`."""

    election: Id
    eid: Hash
    voter: Id
    blinded: Rsa3072
    blind_sig: Rsa3072
    identity: Hash | UnsetType = UNSET
    identity_sig: Rsa3072 | UnsetType = UNSET


class BallotCast(Event, frozen=True, kw_only=True):
    """The private part is the ballot."""

    election: Id
    eid: Hash


class ElectionClosed(Event, frozen=True, kw_only=True):
    election: Id
    eid: Hash
    casts: Count
    by: bytes
    claims_until_us: Count | UnsetType = UNSET


class EpochEnded(Event, frozen=True, kw_only=True):
    election: Id
    eid: Hash
    epoch: Epoch
    casts: Count


class BallotsPublished(Event, frozen=True, kw_only=True):
    """`end` marks the last part of an epoch, `last` the last part of all. Earlier versions had no epochs."""

    election: Id
    eid: Hash
    epoch: Epoch | UnsetType = UNSET
    chunk: Count
    end: bool | UnsetType = UNSET
    last: bool
    ballots: list[bytes]


class PrivateErased(Event, frozen=True, kw_only=True):
    """Erases the private parts of ballots: from `first` to `last`, or those in `parts` (entry, kind). `final`: these
    are the last ones. Or erases a person: the private part says what. (Earlier versions said it here, with the `user`.)
    """

    election: Id | UnsetType = UNSET
    eid: Hash | UnsetType = UNSET
    user: Id | UnsetType = UNSET
    by: bytes | UnsetType = UNSET
    kind: str
    first: Count
    last: Count
    final: bool | UnsetType = UNSET
    elections: list[Id] | UnsetType = UNSET
    parts: list[tuple[Count, str]] | UnsetType = UNSET
    reason: str

    class Private(PrivatePart, frozen=True):
        """`parts` (entry, kind) contained data about the person, who had these `ids`. Data about mail of `elections` is
        erased too.
        """

        ids: list[bytes]
        elections: list[bytes]
        parts: list[tuple[Count, str]]


class TrusteeKeyReleased(Event, frozen=True, kw_only=True):
    election: Id
    eid: Hash
    number: Count
    p: Prime
    q: Prime
    size: Count
    root: Hash
    signature: Rsa3072


class CredentialUnused(Event, frozen=True, kw_only=True):
    election: Id
    eid: Hash
    bpk: Rsa2048
    prefix: Hash
    credential: Rsa3072
    signature: Rsa2048


class TallySeeds(Event, frozen=True, kw_only=True):
    election: Id
    eid: Hash
    chunk: Count
    last: bool
    seeds: list[bytes]


class TallyPublished(Event, frozen=True, kw_only=True):
    election: Id
    eid: Hash
    document: bytes


class TallyAttested(Event, frozen=True, kw_only=True):
    election: Id
    eid: Hash
    node: Node
    agrees: bool
    digest: Hash
    signature: Rsa3072


class BoardAttested(Event, frozen=True, kw_only=True):
    """`board` is the entry with the last published ballots. The node compared all of them with its own record."""

    election: Id
    eid: Hash
    board: Count
    node: Node
    agrees: bool
    digest: Hash
    signature: Rsa3072


class BoardRejected(Event, frozen=True, kw_only=True):
    election: Id
    eid: Hash
    board: Count


class CountAttested(Event, frozen=True, kw_only=True):
    election: Id
    eid: Hash
    node: Node
    digest: Hash
    signature: Rsa3072


class MembersAnnounced(Event, frozen=True, kw_only=True):
    """Announces the next list of members, which `ledger.format.members` reads."""

    origin: str


class MembersChanged(MembersAnnounced, frozen=True, kw_only=True):
    """From here on this list of members counts."""


KINDS: dict[str, type[Event]] = {
    **{kind.__name__: kind for kind in Event.__subclasses__()},
    **dict.fromkeys(CONF_KINDS, MembersChanged),
    ANNOUNCED: MembersAnnounced,
}
P = TypeVar("P", bound=PrivatePart)


def read_event(entry: Entry) -> Event:
    """The event in an entry's public part. Raises EventError, UnknownKind."""
    kind = KINDS.get(entry.kind)
    if kind is None:
        raise UnknownKind(f"the kind {entry.kind!r} is not known")
    try:
        return entry.said(kind)
    except (EntryError, msgspec.ValidationError) as error:
        raise EventError(f"{entry.kind}: {error}") from error


def read_private(entry: Entry, shape: type[P]) -> P | None:
    """The private part. None if there is none, or if it does not fit its kind."""
    if entry.private is None:
        return None
    try:
        return msgspec.convert(entry.private_fields, shape, builtin_types=(bytes,))
    except (EntryError, msgspec.ValidationError):
        return None


def person_erased(event: PrivateErased, entry: Entry) -> PrivateErased.Private | None:
    """What is erased with a person. None if ballots are erased."""
    if event.election is not UNSET:
        return None
    if event.user is UNSET:
        return read_private(entry, PrivateErased.Private)
    return PrivateErased.Private([event.user], event.elections or [], event.parts or [])
