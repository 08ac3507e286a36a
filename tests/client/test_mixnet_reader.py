"""Several trustees in one process read the log in turns, because msgspec 0.22 can crash if they decode at once."""

import asyncio
import threading
from contextlib import suppress
from types import SimpleNamespace

from ballot.schemes.mixnet.client.reader import ElectionReader


async def test_two_readers_never_decode_at_the_same_time(monkeypatch):
    both_inside = threading.Barrier(2, timeout=0.5)
    calls = []

    def apply(reader, entries):
        calls.append("alone")
        with suppress(threading.BrokenBarrierError):
            both_inside.wait()
            calls.append("together")

    async def no_entries(newest, index):
        for entry in ():
            yield entry

    monkeypatch.setattr(ElectionReader, "_apply", apply)
    readers = [ElectionReader(SimpleNamespace(index=1), SimpleNamespace(after=no_entries), bytes(16)) for _ in range(2)]
    for reader in readers:
        reader._newest = SimpleNamespace(index=1)
    await asyncio.gather(*(reader.catch_up() for reader in readers))
    assert calls == ["alone", "alone"]
