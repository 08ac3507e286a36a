"""Passes TCP connections on to a server, and breaks them in the ways in which a network does."""

import asyncio
import ctypes
import socket
import struct
import threading
from collections.abc import Callable, Coroutine
from contextlib import suppress
from typing import Any, Self

from ballot.local.ports import HOST

SO_ATTACH_FILTER = 26
KEEP_NOTHING = ctypes.create_string_buffer(struct.pack("HBBI", 0x06, 0, 0, 0))
"""The packet filter `ret #0`, with which a socket does not even acknowledge what it is sent."""


class _End(asyncio.Protocol):
    """One of the two sockets of a relayed connection."""

    def __init__(self, other: _End | None = None) -> None:
        self.other = other
        self.early = bytearray()  # What came before the other socket was connected.

    def connection_made(self, transport: Any) -> None:
        self.transport = transport
        self.socket = transport.get_extra_info("socket")

    def data_received(self, data: bytes) -> None:
        if self.other is None:
            self.early += data
        elif not self.other.transport.is_closing():
            self.other.transport.write(data)

    def connection_lost(self, exc: Exception | None) -> None:
        if self.other:
            self.other.transport.close()


class TcpRelay:
    """Listens at `port` on loopback, in a thread of its own. `server` is (host, port), or the path of a Unix socket.

    The thread calls `prepare` first, for example to enter a network namespace.
    """

    def __init__(self, server: tuple[str, int] | str, prepare: Callable[[], None] = lambda: None) -> None:
        self._server = server
        self._prepare = prepare
        self._clients: list[_End] = []
        self._silenced: list[_End] = []
        self._loop = asyncio.SelectorEventLoop()
        self._thread = threading.Thread(target=self._loop.run_forever, daemon=True)
        self.is_refusing = False

    def __enter__(self) -> Self:
        self._thread.start()
        self._run(self._listen())
        return self

    def __exit__(self, *_: object) -> None:
        self._run(self._stop())
        self._loop.call_soon_threadsafe(self._loop.stop)
        self._thread.join()
        self._loop.close()

    def reset(self) -> None:
        """Ends every connection with RST."""
        self._run(self._break(self._reset))

    def close(self) -> None:
        """Ends every connection with FIN, as a server does that is restarted."""
        self._run(self._break(lambda client: client.transport.close()))

    def drop(self) -> None:
        """Loses every packet of the present connections, as a firewall does that has forgotten them."""
        self._run(self._break(self._drop))

    def swallow(self) -> None:
        """Acknowledges what the present connections send and passes nothing on, as a proxy does that hangs."""
        self._run(self._break(self._swallow))

    def _run(self, work: Coroutine[None, None, None]) -> None:
        asyncio.run_coroutine_threadsafe(work, self._loop).result()

    async def _listen(self) -> None:
        self._prepare()
        self._listener = socket.create_server((HOST, 0))
        self._listener.setblocking(False)
        self.port = self._listener.getsockname()[1]
        self._accepting = asyncio.create_task(self._accept())

    async def _accept(self) -> None:
        async with asyncio.TaskGroup() as group:
            while True:
                accepted, _ = await self._loop.sock_accept(self._listener)
                group.create_task(self._join(accepted))

    async def _join(self, accepted: socket.socket) -> None:
        accepted.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        _, client = await self._loop.connect_accepted_socket(_End, accepted)
        try:
            client.other = await self._connect(client)
        except OSError:
            client.transport.abort()
        else:
            self._clients.append(client)
            client.data_received(bytes(client.early))
            if client.transport.is_closing():
                client.connection_lost(None)

    async def _connect(self, client: _End) -> _End:
        if self.is_refusing:
            raise ConnectionRefusedError
        if isinstance(self._server, str):
            return (await self._loop.create_unix_connection(lambda: _End(client), self._server))[1]
        return (await self._loop.create_connection(lambda: _End(client), *self._server))[1]

    async def _break(self, how: Callable[[_End], None]) -> None:
        for client in self._clients:
            if not client.transport.is_closing():
                how(client)
        self._clients.clear()
        await asyncio.sleep(0)  # Transports close their sockets in the next turn.

    def _reset(self, client: _End) -> None:
        client.socket.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        client.transport.abort()

    def _drop(self, client: _End) -> None:
        program = struct.pack("HP", 1, ctypes.addressof(KEEP_NOTHING))
        client.socket.setsockopt(socket.SOL_SOCKET, SO_ATTACH_FILTER, program)
        self._swallow(client)

    def _swallow(self, client: _End) -> None:
        """The server's side is closed, as its own keepalives would do, which a Unix socket lacks."""
        server = client.other
        assert server is not None
        server.other = None
        server.transport.close()
        self._silenced.append(client)

    async def _stop(self) -> None:
        self._accepting.cancel()
        with suppress(asyncio.CancelledError):
            await self._accepting
        self._listener.close()
        self._clients += self._silenced
        await self._break(self._reset)
        await asyncio.sleep(0)
