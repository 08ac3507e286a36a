"""One simulated node: the real core, queue and machine over a model disk and a model of the tables."""

import random
from collections.abc import Callable, Sequence
from typing import Any, cast

from ballot.ledger.clock import Clock
from ballot.ledger.commands.queue import CommandQueue, Request, Verdict
from ballot.ledger.decision import NewEvent
from ballot.ledger.format.entry import SALT_BYTES, Entry, check_link, encode_map, seal
from ballot.ledger.raft.config import Config
from ballot.ledger.raft.core import RaftCore
from ballot.ledger.raft.messages import NotLeader, Record, Write
from ballot.ledger.store.vault import Vault
from ballot.projections.engine.leader_view import LeaderView
from ballot.projections.engine.machine import ElectionMachine
from ballot.voting import tables as t
from ballot.voting.state import Place, Put, TableRow, merge
from tests.sim.opening import ELECTION, Opening, Rows
from tests.support.disk import Disk
from tests.support.invariants import Watched
from tests.world.log import START_US

TICK_US = 30_000


class Chance:
    """Faster than `random.Random.randrange`, which the core would otherwise call."""

    def __init__(self, draw: Callable[[], float]) -> None:
        self._draw = draw

    def randrange(self, start: int, stop: int, /) -> int:
        return start + int(self._draw() * (stop - start))


class SimView(LeaderView):
    """The leader's rows, loaded from the model tables one by one instead of in a query."""

    def __init__(self, rows: Rows) -> None:
        super().__init__()
        self._rows = rows

    def get(self, row, /, *key):
        place = row.table, key
        if place not in self._kept:
            self._kept[place] = self._rows.get(place)
        return super().get(row, *key)


class SimMachine(ElectionMachine):
    def __init__(self, rows: Rows) -> None:
        super().__init__("", Vault(bytes(32)))
        self._decider.view = SimView(rows)

    def folded(self, index: int, changes: Sequence[Put]) -> None:
        self._decider.view.applied(index, list(changes))

    @property
    def is_open(self) -> bool:
        """Whether people vote, as far as the log goes."""
        row = self._decider.view.get(t.Election, ELECTION.election)
        return row is not None and row.status == "open"


class SimQueue(CommandQueue):
    """The real queue without its queue: the simulator's events are the queue."""

    def __init__(self, core: RaftCore, machine: SimMachine, clock: Clock) -> None:
        super().__init__(core, machine, clock, lambda: None, lambda index: None, self._unconfirmed)

    @property
    def may_decide(self) -> bool:
        return self._may_decide()

    async def _unconfirmed(self) -> None:
        """Never awaited: what a deposed leader refuses is counted here (history.py) and not confirmed first."""

    def decide(self, command: bytes, *, forwarded: bool = False) -> Verdict:
        """Raises NotLeader, Overloaded."""
        if not self._may_decide():
            raise NotLeader(0)
        return self._decide_one(Request(command, False, forwarded))


class Tables:
    """The projections of one node and their digest, with what it takes to lose the last few transactions."""

    __slots__ = ("_hashes", "_undo", "applied", "digest", "rows")

    def __init__(self, opening: Opening) -> None:
        self.rows = dict(opening.rows)
        self.applied = len(opening.entries)
        self.digest = 0
        self._hashes: dict[Place, int] = {}
        self._undo: list[tuple[int, Place, TableRow | None, int]] = []

    def apply(self, index: int, changes: Sequence[Put]) -> None:
        for change in changes:
            place = (change.table, change.key)
            old = self.rows.get(place)
            row = self.rows[place] = merge(old, change, index)
            old_hash = self._hashes.get(place, 0)
            new_hash = self._hashes[place] = hash((place, row))
            self.digest ^= old_hash ^ new_hash
            self._undo.append((index, place, old, old_hash))
        self.applied = index

    def lose(self, count: int) -> None:
        """The last `count` entries' effects are gone, and with them the position (rule R4)."""
        self.applied -= count
        while self._undo and self._undo[-1][0] > self.applied:
            _, place, row, old_hash = self._undo.pop()
            self.digest ^= self._hashes[place] ^ old_hash
            self._hashes[place] = old_hash
            if row is None:
                del self.rows[place]
            else:
                self.rows[place] = row


class Node(Watched):
    """`epoch` tells the events of this process from those of one that crashed."""

    def __init__(self, node_id: int, opening: Opening, now: Callable[[], float], rng: random.Random) -> None:
        self.id, self._opening, self._now, self._rng = node_id, opening, now, rng
        self.disk = Disk(opening.entries, len(opening.entries))
        self.tables = Tables(opening)
        self.up = self.retired = self.waiting_turn = False
        self.epoch = 0
        self.lost_commit = 0  # How many entries were committed when its disk was last damaged.
        self.unreadable = 0  # The index of an entry that its disk no longer gives back, or 0.
        self.is_damaged = False  # Whether it has noticed that.
        self.paused_until = 0.0
        self.slow = 1.0
        self.drift, self.offset_us = 0.0, 0
        self.queue: SimQueue
        self.machine: SimMachine
        self.clock: Clock

    def start(self, config: dict[str, int]) -> None:
        """Recovers from the disk, as a new process does."""
        self.epoch += 1
        self.up, self.waiting_turn = True, False
        self.flight: Write | None = None
        self.applying = False
        self.target = 0
        self.ticks = 0
        self.waiters: list[Any] = []
        self.core = RaftCore(
            Config(self.id, self.epoch, **config),
            self.disk.read(),
            seal=self._seal,
            check=self._check,
            rng=Chance(self._rng.random),
        )
        self.clock = Clock(len(self.core.log.conf.voters), source=self._raw_us)
        self.machine = SimMachine(self.tables.rows)
        self.queue = SimQueue(self.core, self.machine, self.clock)
        self.core.apply_done(self.tables.applied)
        self.forget_seen()

    def _raw_us(self) -> int:
        return START_US + int(self._now() * TICK_US * (1 + self.drift)) + self.offset_us

    def _seal(self, last: Record, term: int, payload: object) -> Entry:
        """As `ledger/node.py` does, but for the salt's randomness (rule R8)."""
        before = cast(Entry, last)
        soonest = before.time_us + 1
        timed = payload is not None or self.clock.synchronised
        time_us = max(self.clock.now_us(), soonest) if timed else soonest
        draft = self._opened() if payload is None else cast(NewEvent, payload)
        return seal(
            prev_hash=before.hash,
            index=before.index + 1,
            term=term,
            time_us=time_us,
            kind=draft.kind,
            public=draft.public,
            private=draft.private,
            salt=b"" if draft.private is None else self._rng.randbytes(SALT_BYTES),
        )

    def _opened(self) -> NewEvent:
        return NewEvent("TermOpened", encode_map({"node": self.id}))

    @staticmethod
    def _check(before: Record, entry: Record) -> None:
        check_link(cast(Entry, before), cast(Entry, entry))
