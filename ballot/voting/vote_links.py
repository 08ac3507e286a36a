"""Which vote of a meeting amends or repeats which.

The later vote's id ends in a digest of the earlier one's. So the link is recorded in the same entry as the vote, and no
erasure of personal data can take it away.
"""

from collections.abc import Collection, Mapping, Sequence
from typing import Literal

from ..ledger.format.frame import frame_hash
from .election.annulment import repeat_of

Link = Literal["amends", "repeats"]

DIGEST_BYTES = 6


def linked_id(new_id: bytes, link: Link, earlier: bytes) -> bytes:
    return new_id[:-DIGEST_BYTES] + _digest(link, earlier)


def links_among(votes: Collection[bytes], link: Link) -> dict[bytes, bytes]:
    """For each vote that amends a motion, or repeats a cancelled or annulled vote, that earlier one.

    >>> motion = bytes(16)
    >>> amendment = linked_id(b"a" * 16, "amends", motion)
    >>> links_among([motion, amendment], "amends") == {amendment: motion}, links_among([motion, amendment], "repeats")
    (True, {})
    """
    by_digest = {_digest(link, vote): vote for vote in votes}
    links = {vote: earlier for vote in votes if (earlier := by_digest.get(vote[-DIGEST_BYTES:]))}
    if link == "repeats":
        links |= {repeat: vote for vote in votes if (repeat := repeat_of(vote)) in votes}
    return links


def amendments_among(votes: Sequence[bytes]) -> dict[bytes, bytes]:
    """For each amendment and each repeat of one, the newest repeat of its motion. `votes` are in order."""
    repeats = links_among(votes, "repeats")
    repeated_by = {repeats[vote]: vote for vote in votes if vote in repeats}

    def attempts(vote: bytes) -> list[bytes]:
        return [vote, *attempts(repeated_by[vote])] if vote in repeated_by else [vote]

    amendments = links_among(votes, "amends").items()
    return {attempt: attempts(motion)[-1] for amendment, motion in amendments for attempt in attempts(amendment)}


def amendments_before(opened_at: Mapping[bytes, int], motion: bytes) -> list[bytes]:
    """The amendments that were put before a motion. `opened_at` has all votes of its meeting, with 0 if not opened."""
    amendments = amendments_among(sorted(opened_at, key=opened_at.__getitem__))
    return [
        vote for vote, amended in amendments.items() if amended == motion and 0 < opened_at[vote] < opened_at[motion]
    ]


def _digest(link: Link, vote: bytes) -> bytes:
    return frame_hash(link, vote)[:DIGEST_BYTES]
