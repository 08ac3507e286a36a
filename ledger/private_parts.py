"""Private parts that a node was not given, or has lost.

The leader leaves out what is erased. A dishonest one could leave out a ballot, so that nobody but itself has it. So a
node takes an entry without its private part only if others have the entry already, and asks them for the part.
"""

import asyncio
import logging
import time
from collections.abc import Callable, Sequence
from itertools import accumulate
from typing import Any, cast

from .format.entry import Entry, EntryError, parse
from .peers.transport import Transport
from .raft.core import RaftCore
from .raft.messages import Append, Message
from .store.table import LogTable

log = logging.getLogger("ballot.node")

MAX_ANSWER_BYTES = 16 << 20
ASK_TIMEOUT_S = 1.0
SILENT_S = 10.0
"""How long a node that did not answer is not asked again."""
PATIENCE_S = 3.0
"""After this time, a leader that goes on with what nobody else has is not followed any more."""


class BallotLost(Exception):
    """A ballot cannot be published, because no node that answers can read it."""


class PrivateParts:
    """`signed()` is the size of the largest checkpoint that a majority signed, as far as this node knows."""

    def __init__(
        self, core: RaftCore, table: LogTable, transport: Callable[[], Transport], signed: Callable[[], int]
    ) -> None:
        self._core, self._table, self._transport, self._signed = core, table, transport, signed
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
        last = max((entry.index for entry in _bare(cast(Sequence[Entry], message.entries))), default=0)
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

    async def complete(self, entries: Sequence[Entry]) -> Sequence[Entry]:
        """These entries, with the private parts that any other node still has."""
        copies = await self._fetch(entries)
        if not copies:
            return entries
        await self._table.keep_private([*copies.values()])
        log.info("other nodes gave private parts that the leader left out", extra={"count": len(copies)})
        return [copies.get(entry.index, entry) for entry in entries]

    async def read_ballots(self, indexes: Sequence[int]) -> list[bytes]:
        """Reads the private parts of these casts, in this order, from another node where this one's are damaged.

        Such a copy is not stored, because casts are erased once they are published. Raises BallotLost.
        """
        entries = await self._table.read_intact(indexes) if indexes else []
        copies = await self._fetch(entries)
        if copies:
            log.error("ballots are damaged on this node's disk: using copies from others", extra={"count": len(copies)})
        if lost := [entry.index for entry in _bare(entries) if entry.index not in copies]:
            raise BallotLost(f"the ballot of entry {lost[0]} is damaged or missing, and no other node gave a copy")
        ballots = {entry.index: entry.private or b"" for entry in (*entries, *copies.values())}
        return [ballots[index] for index in indexes]

    async def _fetch(self, entries: Sequence[Entry]) -> dict[int, Entry]:
        """Asks the other nodes for the private parts that these entries lack. Returns the completed ones by index."""
        missing = {entry.index: entry for entry in _bare(entries)}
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
            elif isinstance(answer, dict) and type(answer.get("applied")) is int:
                self._applied[peer] = answer["applied"]
        return answers


def _bare(entries: Sequence[Entry]) -> list[Entry]:
    """The entries whose private part is missing."""
    return [entry for entry in entries if entry.private is None and entry.private_digest]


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
