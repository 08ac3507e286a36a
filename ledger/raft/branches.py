"""Applies signed checkpoints to elections, and keeps the branches of a fork apart (rule R11).

Raft assumes that no disk goes back in time. If one does, a majority may lack committed entries. A checkpoint shows
that they exist, so no node that knows of it elects a leader without them, and such a leader steps down. If it has
appended other entries already, the log has forked. Nodes then ignore the peers on the other branch, and only the branch
with a majority goes on.

>>> branches = Branches()
>>> branches.hear(2, size=30, term=4)
>>> branches.is_too_short(last_index=20, last_term=4)
True
>>> branches.diverged.add(2)
>>> branches.is_too_short(last_index=20, last_term=4)
False
"""

from collections.abc import Collection
from typing import NamedTuple

from .quorum import has_majority


class _SignedPlace(NamedTuple):
    size: int
    term: int


class Branches:
    """The caller verifies all signatures. A peer's `term` is unsigned, and can only limit its checkpoint's effect."""

    def __init__(self) -> None:
        self.checkpoint_size = 0  # The newest checkpoint of this node's branch. It may be ahead of the log.
        self.diverged: set[int] = set()  # The peers whose checkpoint contradicts an entry that is committed here.
        self.has_led_short = False  # This node has led without signed entries of its own term, and still lacks them.
        self._announced: dict[int, _SignedPlace] = {}

    def hear(self, peer: int, size: int, term: int) -> None:
        """Notes the size of a peer's newest checkpoint, and the term of the last entry in it."""
        self._announced[peer] = _SignedPlace(size, term)

    @property
    def signed_size(self) -> int:
        """The size of the largest checkpoint that is not known to be of another branch."""
        return max([self.checkpoint_size, *(place.size for place in self._places())])

    def is_too_short(self, last_index: int, last_term: int) -> bool:
        """Checks whether a log that ends so lacks signed entries, and therefore must not lead.

        A shorter log with a later term has forked already. It would not vote for the peer, so it must stay eligible.
        """
        if last_index < self.checkpoint_size:
            return True
        return any(last_index < place.size and last_term <= place.term for place in self._places())

    def is_stranded(self, voters: Collection[int]) -> bool:
        """Checks whether a majority is on another branch, so that this node's branch cannot go on."""
        return has_majority(self.diverged, voters)

    def _places(self) -> list[_SignedPlace]:
        return [place for peer, place in self._announced.items() if peer not in self.diverged]
