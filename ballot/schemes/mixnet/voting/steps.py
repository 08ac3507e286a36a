"""Long work as a generator, which yields after every few group operations and returns its result.

The caller decides when to pause, so the same function serves a command, a worker process and an event loop.
"""

from collections.abc import Generator
from hashlib import sha256

type Steps[T] = Generator[None, None, T]
Buffer = bytes | bytearray | memoryview

_HASHED_PER_STEP = 1 << 18


def finish[T](steps: Steps[T]) -> T:
    """Does all the work without a pause."""
    try:
        while True:
            next(steps)
    except StopIteration as stop:
        result: T = stop.value
        return result


def digest_of(*buffers: Buffer) -> Steps[bytes]:
    """The SHA-256 of the concatenated buffers."""
    state = sha256()
    for buffer in buffers:
        for start in range(0, len(buffer), _HASHED_PER_STEP):
            state.update(buffer[start : start + _HASHED_PER_STEP])
            yield
    return state.digest()
