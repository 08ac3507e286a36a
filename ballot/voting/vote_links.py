"""Follows the links between a meeting's votes: which one amends, repeats or continues which.

The later vote's id is derived from the earlier one's. So the link is recorded in the same entry as the vote, and no
erasure of personal data can take it away.

A vote and its repeats are *attempts* at the same question. A further round is not an attempt, but continues one.
"""

from collections.abc import Collection, Mapping
from functools import cached_property
from typing import Literal

from ..ledger.format.frame import frame_hash, u64

Link = Literal["amends", "fills", "inherits", "repeats"]

DIGEST_BYTES = 6
MARK_BYTES = 5


def linked_id(new_id: bytes, link: Link, earlier: bytes) -> bytes:
    return new_id[:-DIGEST_BYTES] + _digest(link, earlier)


def amendment_id(new_id: bytes, motion: bytes, *, inherits: bool) -> bytes:
    """Derives an amendment's id. If it inherits its motion's exclusions, a mark stands before the link."""
    mark = _digest("inherits", motion)[:MARK_BYTES] if inherits else b""
    ending = mark + _digest("amends", motion)
    return new_id[: -len(ending)] + ending


def by_election_id(new_id: bytes, vote: bytes, question: int) -> bytes:
    """Derives the id of a vote that fills the seats which this question has left open."""
    return linked_id(new_id, "fills", vote + u64(question))


def repeat_of(vote: bytes) -> bytes:
    """Derives the id of a vote's repeat. So two chairs who annul it at once draft the same vote."""
    return frame_hash("repeat", vote)[:16]


def further_round_of(vote: bytes, number: int) -> bytes:
    """Derives the id of a round that continues this vote. Its drafts are numbered from 0."""
    return frame_hash("second-round", vote, u64(number))[:16]


class Lineage:
    """Says how the `votes` of one meeting descend from each other. They are given in the meeting's order.

    `previous_rounds` maps each further round to the vote that it continues. Without it, rounds stand by themselves.
    `repeats` maps each repeat to the cancelled or annulled vote that it replaces.

    >>> motion = bytes(16)
    >>> amendment = amendment_id(b"a" * 16, motion, inherits=False)
    >>> second_round = further_round_of(amendment, 0)
    >>> lineage = Lineage([motion, amendment, second_round, repeat_of(motion)], {second_round: amendment})
    >>> lineage.motion_of(second_round) == repeat_of(motion)
    True
    """

    def __init__(self, votes: Collection[bytes], previous_rounds: Mapping[bytes, bytes] | None = None) -> None:
        self._votes = votes
        self.previous_rounds = previous_rounds or {}
        self.repeats = _links(votes, "repeats")
        self.repeats |= {repeat: vote for vote in votes if (repeat := repeat_of(vote)) in votes}
        self._repeated_by = {self.repeats[vote]: vote for vote in votes if vote in self.repeats}
        self._predecessors = {**self.previous_rounds, **self.repeats}
        self._amends = _links(votes, "amends")

    def earlier_attempts(self, vote: bytes) -> list[bytes]:
        """Lists the votes that this one repeats, the newest first."""
        return _chain(vote, self.repeats)[1:]

    def later_attempts(self, vote: bytes) -> list[bytes]:
        """Lists the votes that repeat this one, the oldest first. Where 0.6.0 repeated one twice, the last counts."""
        return _chain(vote, self._repeated_by)[1:]

    def ancestry(self, vote: bytes) -> list[bytes]:
        """Lists this vote and all that it repeats or continues, the newest first."""
        return _chain(vote, self._predecessors)

    def descendants(self, vote: bytes) -> list[bytes]:
        """Lists this vote and all that repeat or continue it."""
        return [other for other in self._votes if vote in self.ancestry(other)]

    def original_motion_of(self, vote: bytes) -> bytes | None:
        """Returns the vote to which an amendment was moved. Its repeats and further rounds have the same."""
        return self._amends.get(self.ancestry(vote)[-1])

    def motion_of(self, vote: bytes) -> bytes | None:
        """Returns the newest attempt at the motion that this vote amends, or None if it is not an amendment."""
        motion = self.original_motion_of(vote)
        return _chain(motion, self._repeated_by)[-1] if motion else None

    def amended_by(self, vote: bytes) -> list[bytes]:
        """Lists the motion that this vote amends, and any that this amends in turn."""
        return _chain(vote, self._motions)[1:]

    @cached_property
    def _motions(self) -> dict[bytes, bytes]:
        return self.motions()

    def inherits(self, vote: bytes) -> bool:
        """Tells whether this is an amendment that inherits its motion's exclusions, or repeats or continues one."""
        first = self.ancestry(vote)[-1]
        return first in self._amends and first == amendment_id(first, self._amends[first], inherits=True)

    def inherited_motions(self, vote: bytes) -> list[bytes]:
        """Lists the motions whose exclusions this vote inherits, with their further rounds, the nearest first."""
        return [later for motion in _chain(vote, self._inherited_from)[1:] for later in self.descendants(motion)]

    @cached_property
    def _inherited_from(self) -> dict[bytes, bytes]:
        return {vote: motion for vote, motion in self.motions().items() if self.inherits(vote)}

    def by_elections(self, vote: bytes, question: int) -> list[bytes]:
        """Lists the newest attempt at each by-election for this question's open seats."""
        link = _digest("fills", vote + u64(question))
        originals = (other for other in self._votes if other.endswith(link))
        return [_chain(original, self._repeated_by)[-1] for original in originals]

    def motions(self) -> dict[bytes, bytes]:
        """Returns the `motion_of` each amendment."""
        return {vote: motion for vote in self._votes if (motion := self.motion_of(vote))}


def amendments_before(opened_at: Mapping[bytes, int], motion: bytes) -> list[bytes]:
    """Lists the amendments that were first put before a motion. A further round of one may have come after it.

    `opened_at` has all the meeting's votes, with 0 for those that were not opened.
    """
    votes = sorted(opened_at, key=opened_at.__getitem__)
    lineage = Lineage(votes)
    return [vote for vote in votes if lineage.motion_of(vote) == motion and 0 < opened_at[vote] < opened_at[motion]]


def _chain(vote: bytes, links: Mapping[bytes, bytes]) -> list[bytes]:
    """Lists the vote and all to which the links lead from it. It ends even if forged links form a circle."""
    chain = [vote]
    while (successor := links.get(chain[-1])) and successor not in chain:
        chain.append(successor)
    return chain


def _links(votes: Collection[bytes], link: Link) -> dict[bytes, bytes]:
    """Maps each vote whose id ends in a link of this kind to the earlier one."""
    by_digest = {_digest(link, vote): vote for vote in votes}
    return {vote: earlier for vote in votes if (earlier := by_digest.get(vote[-DIGEST_BYTES:]))}


def _digest(link: Link, vote: bytes) -> bytes:
    return frame_hash(link, vote)[:DIGEST_BYTES]
