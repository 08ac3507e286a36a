"""How far the count of an election is, and whose step is due, from the rows of its tables."""

import struct
from dataclasses import dataclass

from ....voting import tables as t
from ....voting.election.pausing import recovered_at
from ....voting.life_cycle import FINISHED
from ....voting.state import Place, View
from . import tables as own
from .ceremony import MAX_TRUSTEES
from .definition import MixnetElection, mixnet_election
from .keys import SERVERS
from .messages import violation
from .mix import is_due, step_bytes
from .parts import StepKind


def opened_election(election: t.Election) -> MixnetElection:
    return mixnet_election(election.election, election.definition)


def count_rows(election: bytes) -> list[Place]:
    """The rows that `count_of`, `has_enough_shares` and `is_interrupted` read."""
    return [own.MixCount.place(election), t.Members.place(t.IN_FORCE)]


def count_of(view: View, election: bytes) -> own.MixCount:
    return view.get(own.MixCount, election) or own.MixCount(election)


def has_enough_shares(view: View, election: t.Election) -> bool:
    """Whether the shares of the servers and of k trustees are accepted."""
    return count_of(view, election.election).decryptions > opened_election(election).definition.k


def is_interrupted(view: View, election: t.Election) -> bool:
    """A recovery may have lost ballots or a whole count, and two counts that differ by one ballot show that vote.

    A paused election waits for its organiser instead, who resumes it only if it was never counted.
    """
    was_recovered = recovered_at(view) > max(election.opened_at, election.paused_at, election.resumed_at)
    return was_recovered and election.status not in FINISHED and not has_enough_shares(view, election)


def require_uninterrupted(view: View, election: t.Election) -> None:
    if is_interrupted(view, election):
        raise violation("ElectionInterrupted", "the servers were restored during this election, so it must be repeated")


def pack_sizes(sizes: list[int]) -> bytes:
    return struct.pack(f">{len(sizes)}Q", *sizes)


def turn_rows(election: bytes) -> list[Place]:
    """The rows that `MixTurns.of` reads."""
    return [*count_rows(election), *(own.MixAuthor.place(election, author) for author in range(MAX_TRUSTEES + 1))]


@dataclass(frozen=True)
class MixTurns:
    """`authors` has the servers and then each trustee, so that their numbers are their positions."""

    opened: MixnetElection
    count: own.MixCount
    authors: list[own.MixAuthor]

    @classmethod
    def of(cls, view: View, election: t.Election) -> MixTurns:
        name, opened = election.election, opened_election(election)
        numbers = [SERVERS, *opened.keys.ceremony.numbers]
        authors = [view.get(own.MixAuthor, name, number) or own.MixAuthor(name, number) for number in numbers]
        return cls(opened, count_of(view, name), authors)

    @property
    def sizes(self) -> list[int]:
        """The number of ballots in each class, once the count has started."""
        return [size for (size,) in struct.iter_unpack(">Q", self.count.sizes)]

    @property
    def shufflers(self) -> list[int]:
        return [row.author for row in self.authors if row.shuffled_at]

    @property
    def decryptors(self) -> list[int]:
        return [row.author for row in self.authors if row.decrypted_at]

    def length(self, kind: StepKind) -> int:
        """The number of bytes in such a step."""
        return step_bytes(kind, self.opened.context.width, self.sizes)

    def is_due(self, kind: StepKind, author: int) -> bool:
        return is_due(kind, author, self.opened.definition.k, self.shufflers, self.decryptors)

    def due_kind(self, author: int) -> StepKind | None:
        """The step that the count needs of this author now, sent or not."""
        return "shuffle" if self.is_due("shuffle", author) else "shares" if self.is_due("shares", author) else None

    def is_current(self, author: int) -> bool:
        """Whether the author's latest step, finished or not, is still due and builds on the latest shuffle."""
        row = self.authors[author]
        return row.kind == self.due_kind(author) and row.previous == self.count.previous

    def pending(self, author: int) -> int:
        """The index of the author's step that the nodes are checking, or 0."""
        return self.authors[author].pending_at if self.is_current(author) else 0

    def turn_of(self, author: int) -> StepKind | None:
        """What this author can send now."""
        return None if self.pending(author) else self.due_kind(author)

    def has_delivered(self, author: int) -> bool:
        """Anybody can already use pending shares. They do not count for an author who has sent a wrong step before."""
        row = self.authors[author]
        return bool(row.decrypted_at or (self.pending(author) and row.kind == "shares" and not row.rejected))
