"""A mail server that keeps no message: where the mail of a benchmark goes."""

import asyncio
import re
import time
from collections import deque
from collections.abc import AsyncIterator, Callable
from contextlib import asynccontextmanager
from typing import cast

Take = Callable[[str, bytes], None]
"""Is given each message: address, octets as they came over the line."""

_ANSWERS = {b"EHLO": b"250 sink", b"HELO": b"250 sink", b"DATA": b"354 go on", b"QUIT": b"221 bye"}
_END = b"\r\n.\r\n"
_CODE = re.compile(rb"^Your code: (\d+)\r$", re.MULTILINE)


def code_in(octets: bytes) -> str:
    """The mailed code in an English message, if it has one. Parsing the message would take a benchmark's time."""
    found = _CODE.search(octets)
    return found[1].decode() if found else ""


class RateLimit:
    """So many messages in any second, over all connections."""

    def __init__(self, rate: int) -> None:
        self._times, self.refused = deque([float("-inf")] * rate, maxlen=rate), 0

    def allows(self) -> bool:
        if (now := time.monotonic()) < self._times[0] + 1:
            self.refused += 1
            return False
        self._times.append(now)
        return True


class Sink(asyncio.Protocol):
    """One line from a sender. As much of RFC 5321 as an honest sender needs."""

    def __init__(self, take: Take, limit: RateLimit | None) -> None:
        self._limit = limit
        self._take, self._buffer, self._address, self._in_data = take, bytearray(), "", False

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self._transport = cast(asyncio.Transport, transport)
        self._transport.write(b"220 sink\r\n")

    def data_received(self, data: bytes) -> None:
        self._buffer += data
        while (end := self._buffer.find(_END if self._in_data else b"\r\n")) >= 0:
            part = bytes(self._buffer[:end])
            del self._buffer[: end + (len(_END) if self._in_data else 2)]
            self._transport.write((self._message if self._in_data else self._command)(part) + b"\r\n")

    def _message(self, octets: bytes) -> bytes:
        self._in_data = False
        if self._limit is not None and not self._limit.allows():
            return b"454 Throttling failure: Maximum sending rate exceeded."
        self._take(self._address, octets)
        return b"250 taken"

    def _command(self, line: bytes) -> bytes:
        verb = line[:4].upper()
        if verb == b"RCPT":
            self._address = line.partition(b"<")[2].partition(b">")[0].decode()
        self._in_data = verb == b"DATA"
        return _ANSWERS.get(verb, b"250 ok")


@asynccontextmanager
async def serve(take: Take, port: int, limit: RateLimit | None = None) -> AsyncIterator[None]:
    """Receives mail until the block ends, and then disconnects the senders, who may have more to send."""
    server = await asyncio.get_running_loop().create_server(lambda: Sink(take, limit), "127.0.0.1", port)
    try:
        yield
    finally:
        server.close()
        server.abort_clients()
