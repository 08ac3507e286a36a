"""The log table as a model: what survives a crash, and what one transaction of `ledger_write` makes of it.

The clusters of the scenario files and of the simulator stand on it, with entries of their own kinds. What PostgreSQL
does is in tests/scenarios/store-*.txt.
"""

from collections.abc import Sequence
from typing import cast

from ballot.ledger.raft.log import Durable
from ballot.ledger.raft.messages import Conf, HardState, Record, Write
from tests.support.invariants import require


class Disk[R: Record]:
    """`synced` is what a power cut leaves of `hard`: a commit index written alone is not synced."""

    __slots__ = ("entries", "hard", "synced")

    def __init__(self, entries: Sequence[R], commit: int = 1) -> None:
        self.entries = list(entries)
        self.hard = self.synced = HardState(commit=commit)

    @property
    def last_index(self) -> int:
        return len(self.entries)

    def item(self, index: int) -> R:
        return self.entries[index - 1]

    def carry_out(self, write: Write) -> None:
        """Does all of the write. The real table refuses what breaks a rule here."""
        old, new = self.hard, write.hard
        require(new.term >= old.term, f"term {old.term} falls to {new.term}")
        require(not 0 < write.truncate_from <= old.commit, f"a truncation at {write.truncate_from}, below commit")
        last = write.truncate_from - 1 if write.truncate_from else len(self.entries)
        if write.entries:
            require(write.entries[0].index == last + 1, f"entry {write.entries[0].index} is written after {last}")
            last = write.entries[-1].index
        require(new.commit <= last, f"durable commit {new.commit} is beyond the log")
        if write.truncate_from:
            del self.entries[write.truncate_from - 1 :]
        self.entries += cast(Sequence[R], write.entries)
        self.hard = new if new.commit >= old.commit else HardState(new.term, new.vote, old.commit)
        if write.sync:
            self.synced = self.hard

    def lose_power(self) -> None:
        self.hard = self.synced

    def read(self) -> Durable:
        """What `LogTable.open` finds."""
        terms: list[tuple[int, int]] = []
        confs: list[tuple[int, Conf]] = []
        for entry in self.entries:
            if not terms or entry.term != terms[-1][1]:
                terms.append((entry.index, entry.term))
            if entry.conf is not None:
                confs.append((entry.index, entry.conf))
        return Durable(self.hard, terms, confs, self.entries[min(self.hard.commit, len(self.entries)) - 1 :])
