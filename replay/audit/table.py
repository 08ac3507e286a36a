"""A map from random keys to numbers that needs little memory, whatever its size. An audit has some keys for every
voter.
"""

import struct
from collections.abc import Mapping

from .scratch import Scratch

MEMORY_KEYS = 1 << 15
FIRST_SLOTS = 256
BLOCK_SLOTS = 1024
_SLOT = struct.Struct("=QQQ")  # mark, the key's last eight bytes, value
_SLOT_BYTES = _SLOT.size
_AT_ONCE = 4 * _SLOT_BYTES
_WORD = 2**64 - 1

Slot = tuple[int, int, int]


class HashTable:
    """In memory up to MEMORY_KEYS keys, then in a temporary file. Values are below 2^64, keys have 8 bytes or more."""

    def __init__(self, scratch: Scratch) -> None:
        self._scratch = scratch
        self._memory: dict[bytes, int] | None = {}
        self._file = _Slots(scratch)

    def __len__(self) -> int:
        return self._file.count if self._memory is None else len(self._memory)

    def __contains__(self, key: bytes) -> bool:
        return self.get(key) is not None

    def get(self, key: bytes) -> int | None:
        return self._file.get(key) if self._memory is None else self._memory.get(key)

    def add(self, key: bytes) -> bool:
        """Adds a key, for use as a set. Returns whether it is new."""
        return self.put(key, 0) is None

    def put(self, key: bytes, value: int) -> int | None:
        """Sets a value and returns the old one, None for a new key."""
        memory = self._memory
        if memory is None:
            return self._file.put(key, value)
        before = memory.get(key)
        memory[key] = value
        if before is None and len(memory) > MEMORY_KEYS:
            self.spill()
        return before

    def spill(self) -> None:
        """Frees memory, because the table is large, or will hardly be used any more."""
        if self._memory:
            self._file.fill(self._memory)
            self._memory = None


class _Slots:
    """A hash table with open addressing in the temporary file, which the system keeps in memory if there is room.

    The mark is Python's own hash of the key: 64 bits that depend on a secret of this process. So nobody can make a log
    whose keys collide on purpose.
    """

    def __init__(self, scratch: Scratch) -> None:
        self._scratch = scratch
        self.count = self._slots = self._start = 0

    def get(self, key: bytes) -> int | None:
        return self._find(*_mark(key))[1] if self.count else None

    def put(self, key: bytes, value: int) -> int | None:
        if 5 * self.count >= 3 * self._slots:
            self._grow()
        mark, end = _mark(key)
        slot, before = self._find(mark, end)
        if before != value:
            self._write(slot, _SLOT.pack(mark, end, value))
        self.count += before is None
        return before

    def fill(self, known: Mapping[bytes, int]) -> None:
        """Takes the first keys, all at once."""
        while 5 * len(known) > 3 * self._slots:
            self._slots = 2 * self._slots or FIRST_SLOTS
        self._start = self._scratch.reserve(self._slots * _SLOT_BYTES)
        whole, displaced, mask = _Block(0, self._slots), list[Slot](), self._slots - 1
        for key, value in known.items():
            mark, end = _mark(key)
            if not whole.put(mark & mask, mark, end, value):
                displaced.append((mark, end, value))
        self._write(0, whole.data)
        self._put_all(displaced)
        self.count = len(known)

    def _find(self, mark: int, end: int) -> tuple[int, int | None]:
        """The key's slot and value, or a free slot and None."""
        slot = mark & self._slots - 1
        while True:
            for found, other, value in _SLOT.iter_unpack(self._read(slot, _AT_ONCE)):
                if not found:
                    return slot, None
                if found == mark and other == end:
                    return slot, value
                slot += 1
            slot &= self._slots - 1

    def _read(self, slot: int, size: int) -> bytes:
        """Reads from this slot on. Less than `size` at the end of the table."""
        place = slot * _SLOT_BYTES
        return self._scratch.read(self._start + place, min(size, self._slots * _SLOT_BYTES - place))

    def _write(self, slot: int, data: bytes | bytearray) -> None:
        self._scratch.write(self._start + slot * _SLOT_BYTES, data)

    def _grow(self) -> None:
        """Doubles the table, block by block."""
        old = _Slots(self._scratch)
        old._slots, old._start = self._slots, self._start
        self._slots = 2 * old._slots or FIRST_SLOTS
        self._start = self._scratch.reserve(self._slots * _SLOT_BYTES)
        displaced = list[Slot]()
        for first in range(0, old._slots, BLOCK_SLOTS):
            block = old._read(first, BLOCK_SLOTS * _SLOT_BYTES)
            size = len(block) // _SLOT_BYTES
            halves = _Block(first, size), _Block(old._slots + first, size)
            for one in _SLOT.iter_unpack(block):
                home = one[0] & self._slots - 1
                if one[0] and not halves[home - first >= old._slots].put(home, *one):
                    displaced.append(one)
            for half in halves:
                self._write(half.first, half.data)
        self._put_all(displaced)

    def _put_all(self, displaced: list[Slot]) -> None:
        """Adds keys that found no place in their own block."""
        for mark, end, value in displaced:
            self._write(self._find(mark, end)[0], _SLOT.pack(mark, end, value))


class _Block:
    """Some neighbouring slots, beginning with `first`, filled in memory."""

    def __init__(self, first: int, size: int) -> None:
        self.first = first
        self.data = bytearray(size * _SLOT_BYTES)
        self._taken = bytearray(size)

    def put(self, home: int, mark: int, end: int, value: int) -> bool:
        """Puts a key into the first free slot from `home` on. False if this block has none."""
        slot = home - self.first
        free = self._taken.find(0, slot) if slot >= 0 else -1
        if free < 0:
            return False
        self._taken[free] = 1
        _SLOT.pack_into(self.data, free * _SLOT_BYTES, mark, end, value)
        return True


def _mark(key: bytes) -> tuple[int, int]:
    """The mark of a key. It is never 0, which marks a free slot."""
    return hash(key) & _WORD or 1, int.from_bytes(key[-8:], "big")
