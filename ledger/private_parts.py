"""Reads the log for a running node, and fetches the private parts that it was not given, or has lost.

Every bad read gets one of two reactions. A private part is replaced by a peer's copy; if nobody has one, that raises an
alert and blocks only what needs the part. Any other damage is reported to the node, which stops serving.

The leader leaves out what is erased. A dishonest one could leave out a ballot, so that nobody but itself has it. So a
node takes an entry without its private part only if others have the entry already, and asks them for the part.
"""

import asyncio
import logging
import time
from collections.abc import Awaitable, Callable, Container, Sequence
from contextlib import suppress
from itertools import accumulate
from typing import Any, cast

from .format.entry import Entry, EntryError, parse
from .peers.transport import PeerLost, Transport
from .raft.core import RaftCore
from .raft.messages import Append, Message
from .status import parse_status
from .store.damage import LogDamaged, PartLost
from .store.table import MAX_READ_BYTES, MAX_READ_ENTRIES, LogTable, bare_indexes

log = logging.getLogger("ballot.node")

MAX_ANSWER_BYTES = 16 << 20
ASK_TIMEOUT_S = 1.0
SILENT_S = 10.0
"""How long a node that did not answer is not asked again."""
PATIENCE_S = 3.0
"""After this time, a leader that goes on with what nobody else has is not followed any more."""
RETRY_S = 5.0
"""How often the peers are asked again for a part that nobody had."""
CONNECTING_S = 5.0
"""For this long after its start, a node waits for its peers before it calls a part lost."""
POLL_S = 0.2


class PrivateParts:
    """`signed()` is the size of the largest checkpoint that a majority signed, as far as this node knows.

    `report(damage)` is called before any method raises LogDamaged.
    """

    def __init__(
        self,
        core: RaftCore,
        table: LogTable,
        transport: Callable[[], Transport],
        signed: Callable[[], int],
        report: Callable[[LogDamaged], None],
    ) -> None:
        self._core, self._table, self._transport, self._signed = core, table, transport, signed
        self._report = report
        self.fetched = 0  # How many parts other nodes have given since the start.
        self._lost: set[int] = set()
        self._connected_by = time.monotonic() + CONNECTING_S
        self._applied: dict[int, int] = {}
        self._silent: dict[int, float] = {}
        self._refused_since = 0.0
        self._asking: asyncio.Future[Any] | None = None

    def admits(self, message: Message) -> bool:
        """Whether to read this message. If not, an honest leader sends it again, and this node asks the others how far
        they are.

        A node that does not vote yet takes everything, because nothing depends on what it has.
        """
        if not isinstance(message, Append) or self._core.node not in self._core.log.conf.voters:
            return True
        last = max(bare_indexes(cast(Sequence[Entry], message.entries)), default=0)
        others = [applied for peer, applied in self._applied.items() if peer != message.sender]
        if last <= max([self._core.commit, self._signed(), *others]):
            self._refused_since = self._refused_since if last == 0 else 0.0
            return True
        self._refuse(message, bool(others))
        return False

    def _refuse(self, message: Append, others_lack_it: bool) -> None:
        now = time.monotonic()
        self._refused_since = self._refused_since or now
        if others_lack_it and now > self._refused_since + PATIENCE_S:
            log.error("the leader keeps private parts to itself", extra={"leader": message.sender})
            self._core.belief.refuse(message.sender, message.term)
            self._refused_since = 0.0
        if self._asking is None or self._asking.done():
            self._asking = asyncio.ensure_future(self._ask_all("status", None))

    def alert(self) -> str:
        return str(PartLost(self._lost)) if self._lost else ""

    async def run(self) -> None:
        """Keeps asking for lost parts, so that the alert ends when a peer returns or the part is erased."""
        while True:
            await asyncio.sleep(RETRY_S)
            with suppress(LogDamaged):
                await self.repair(sorted(self._lost)[:MAX_READ_ENTRIES])

    async def read(
        self, first: int, last: int, limit: int = MAX_READ_ENTRIES, max_bytes: int = MAX_READ_BYTES
    ) -> Sequence[Entry]:
        """Reads one batch of committed entries. A lost private part is left out. Raises LogDamaged."""
        return await self._read(self._table.read_batch(first, last, limit, max_bytes))

    async def read_some(self, indexes: Sequence[int]) -> Sequence[Entry]:
        """Reads these committed entries, sorted. Raises PartLost, LogDamaged."""
        entries = await self._read_listed(indexes)
        if lost := self._lost.intersection(indexes):
            raise PartLost(lost)
        return entries

    async def read_ballots(self, indexes: Sequence[int]) -> list[bytes]:
        """Reads the private parts of these casts, in this order. Raises PartLost even if one is erased."""
        entries = await self.read_some(indexes)
        if lost := bare_indexes(entries):
            raise PartLost(lost)
        ballots = {entry.index: entry.private or b"" for entry in entries}
        return [ballots[index] for index in indexes]

    async def repair(self, indexes: Sequence[int]) -> list[int]:
        """Replaces the damaged private parts of these entries, and returns those that stay lost. Raises LogDamaged."""
        await self._read_listed(indexes)
        return sorted(self._lost.intersection(indexes))

    async def find_withheld(self) -> int:
        """Returns the first entry whose private part never came although all other voters have it, or 0.

        A leader that had lost the part sent it so, and it passed for erased. Ballots are fetched on the way, because
        their erasures are all known. Raises LogDamaged.
        """
        peers = [voter for voter in self._core.log.conf.voters if voter != self._core.node]
        first = 0
        indexes = [0]
        with suppress(PeerLost):
            while len(peers) > 1 and (indexes := await self._table.absent_parts(indexes[-1])):
                unerased = indexes
                for peer in peers:
                    unerased = await self._kept_by(peer, unerased)
                withheld = bare_indexes(await self._read_listed(unerased))
                first = first or min(withheld, default=0)
        return first

    async def _kept_by(self, peer: int, indexes: list[int]) -> list[int]:
        """Returns those of the entries whose private part this peer has. Raises PeerLost."""
        answer = await self._transport().ask(peer, "private", indexes, SILENT_S) if indexes else []
        entries = await self._table.read_intact(indexes) if answer else []
        return [entry.index for entry in _parts(answer, {entry.index: entry for entry in entries})]

    async def _read_listed(self, indexes: Sequence[int]) -> Sequence[Entry]:
        committed = [index for index in indexes if 0 < index <= self._core.commit]
        return await self._read(self._table.read_intact(committed)) if committed else []

    async def _read(self, reading: Awaitable[Sequence[Entry]]) -> Sequence[Entry]:
        try:
            entries = await self.complete(await reading)
        except LogDamaged as damage:
            self._report(damage)
            raise
        self._lost -= {entry.index for entry in entries if entry.private is not None}
        return entries

    async def complete(self, entries: Sequence[Entry]) -> Sequence[Entry]:
        """Adds the private parts that these committed entries lack and another node has, unless they are erased."""
        while bare := bare_indexes(entries):
            entries = await self._restore(entries, await self._table.unerased_parts(bare))
            lost = await self._table.damaged_parts(entries)
            if not lost or time.monotonic() > self._connected_by or len(self._core.log.conf.voters) == 1:
                if not self._lost.issuperset(lost):
                    log.error(str(PartLost(lost)))
                self._lost = self._lost.difference(bare).union(lost)
                break
            await asyncio.sleep(POLL_S)
            self._silent.clear()
        return entries

    async def _restore(self, entries: Sequence[Entry], wanted: Container[int]) -> Sequence[Entry]:
        copies = await self._fetch({entry.index: entry for entry in entries if entry.index in wanted})
        if not copies:
            return entries
        await self._table.keep_private([*copies.values()])
        self.fetched += len(copies)
        log.warning("private parts were fetched from other nodes", extra={"count": len(copies), "first": min(copies)})
        return [copies.get(entry.index, entry) for entry in entries]

    async def _fetch(self, missing: dict[int, Entry]) -> dict[int, Entry]:
        """Asks the other nodes for the private parts of these entries. Returns the completed ones by index."""
        found: dict[int, Entry] = {}
        while missing:
            given = [part for parts in await self._ask_all("private", [*missing]) for part in _parts(parts, missing)]
            if not given:
                break
            found |= {entry.index: entry for entry in given}
            missing = {index: entry for index, entry in missing.items() if index not in found}
        return found

    async def answer(self, indexes: Any) -> list[tuple[int, bytes, bytes]]:
        """The private parts of these entries, as far as they still exist: (index, part, salt)."""
        if not isinstance(indexes, list) or not all(type(index) is int for index in indexes):
            raise ValueError("a list of indexes is needed")
        held = await self._table.read_private(indexes)
        sizes = accumulate(entry.size for entry in held)
        return [
            (entry.index, entry.private or b"", entry.salt)
            for entry, size in zip(held, sizes, strict=True)
            if size <= MAX_ANSWER_BYTES or entry is held[0]
        ]

    async def _ask_all(self, topic: str, body: Any) -> list[Any]:
        """What the other nodes answer. Also notes how far they are, if they say so."""
        now = time.monotonic()
        peers = [peer for peer in self._transport().connected() if self._silent.get(peer, now) <= now]
        asked = [self._transport().ask(peer, topic, body, ASK_TIMEOUT_S) for peer in peers]
        answers = await asyncio.gather(*asked, return_exceptions=True)
        for peer, answer in zip(peers, answers, strict=True):
            if isinstance(answer, BaseException):
                self._silent[peer] = now + SILENT_S
            elif status := parse_status(answer):
                self._applied[peer] = status.applied
        return answers


def _parts(answer: Any, missing: dict[int, Entry]) -> list[Entry]:
    """The entries with the parts that a node gave. What does not belong to its entry is left out."""
    found = []
    for given in answer if isinstance(answer, list) else ():
        match given:
            case [int(index), bytes(private), bytes(salt)] if index in missing:
                try:
                    found.append(parse(missing[index].header, missing[index].public, private, salt))
                except EntryError as error:
                    log.error("a peer sent another private part", extra={"error": str(error)})
    return found
