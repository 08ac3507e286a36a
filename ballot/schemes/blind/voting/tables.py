"""The tables of this scheme. `bid` is the hash of a ballot key, and `name` that of a ballot."""

from ....voting.state import Scope, TableRow, table

# -- the trustees' keys


@table("enrolled_keys", Scope.RULES)
class EnrolledKey(TableRow, frozen=True):
    """The key of a trustee who has not withdrawn."""

    key: bytes
    owner: bytes = b""  # The election, and then the user.
    name: str = ""


@table("offered_keys")
class OfferedKey(TableRow, frozen=True):
    """A key that a node offered as a trustee."""

    key: bytes
    n: bytes = b""
    signer: bytes = b""  # The hash of the node's own key at that time.
    election: bytes = b""  # The one that took the key.
    node: int = 0
    offered_at: int = 0


@table("released_keys")
class ReleasedKey(TableRow, frozen=True):
    election: bytes
    number: int
    n: bytes  # The product of the factors, so that other numbers cannot hide the right key.
    p: bytes = b""
    q: bytes = b""
    released_at: int = 0


@table("lost_keys")
class LostKey(TableRow, frozen=True):
    """Its trustee said that it is lost. That counts only until it is released."""

    election: bytes
    n: bytes
    lost_at: int = 0


# -- ballots and claims


@table("casts", Scope.NODES)
class Cast(TableRow, frozen=True):
    """A recorded ballot, until it is erased."""

    eid: bytes
    bid: bytes
    name: bytes = b""
    cast_at: int = 0


@table("claim_windows")
class ClaimWindow(TableRow, frozen=True):
    """Until when unused credentials can be claimed. Without a row there is no end."""

    eid: bytes
    until_us: int = 0


@table("unused_claims")
class UnusedClaim(TableRow, frozen=True):
    eid: bytes
    bid: bytes
    claimed_at: int = 0


# -- after a resumption: see `resumed.py`


@table("signed_in_voting", Scope.RULES)
class SignedInVoting(TableRow, frozen=True):
    election: bytes
    since_at: int = 0  # The first resumption.
    voter: bytes = b""  # For whom a cast was announced last,
    number: int = 0  # and which.


@table("cast_announcements", Scope.RULES)
class Announcement(TableRow, frozen=True):
    """The number of a voter's cast. It is 0 again if her ballot did not follow, and another voter's was announced."""

    eid: bytes
    voter: bytes
    number: int = 0


# -- the board


@table("epochs")
class Epoch(TableRow, frozen=True):
    """The epoch that is published next."""

    election: bytes
    number: int = 0
    interval_us: int = 0  # This and the next are the definition's. 0 if all ballots are published after the close.
    ballots: int = 0
    since_us: int = 0  # The end of the epoch before, or the opening.
    ended_at: int | None = None
    casts: int = 0  # The election's `cast_count` at that end.
    begun: bool = False  # Some of its ballots are published,
    last_name: bytes | None = None  # and this is the last of them.


@table("board")
class PublishedBallot(TableRow, frozen=True):
    is_read_by_rules = False

    eid: bytes
    name: bytes
    position: int = 0  # In its entry, from 0.
    published_at: int = 0


@table("spent")
class SpentKey(TableRow, frozen=True):
    """The key of a published ballot."""

    eid: bytes
    bid: bytes


@table("board_attestations")
class BoardAttestation(TableRow, frozen=True):
    election: bytes
    board: int
    node: int
    agrees: bool = False


@table("boards")
class BoardVerdict(TableRow, frozen=True):
    """How many nodes recorded the ballots of the present board, and how many recorded others."""

    election: bytes
    agree: int = 0
    differ: int = 0
