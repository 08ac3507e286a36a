"""gunicorn's ASGI worker, with protection against slow and greedy clients (docs/develop/design.md).

gunicorn itself waits for ever for the first request, accepts any number of connections, and waits for clients that do
not read their answer.
"""

# gunicorn's master imports this file too, and would keep much of the API in memory without using it.
__lazy_modules__ = ["ballot.http.plumbing.problems", "ballot.http.plumbing.sse"]

import asyncio
import gc
import re
import resource
from http import HTTPStatus
from typing import Any
from urllib.parse import unquote_to_bytes

import msgspec
from gunicorn.asgi.parser import InvalidHeader
from gunicorn.asgi.protocol import ASGIProtocol
from gunicorn.workers import gasgi

from ..http.plumbing.problems import MEDIA_TYPE, RETRY_AFTER_S, Refused, problem_of
from ..http.plumbing.sse import STOPPING
from .acceptor import Acceptor

HEAD_S = 10.0
"""How many seconds the first request's headers may take. Later ones have gunicorn's keep-alive time."""
HEAD_BYTES = 256 * 1024
"""The limit for all headers together. gunicorn has one only for each, and that must leave room for cookies."""
STALL_S, STALL_BYTES = 20.0, 20_000
"""A client must read at least this many bytes of an answer in this many seconds. Otherwise it is disconnected."""
LINGER_S = 10.0
"""So many seconds remain to send the rest when a connection is closed."""
OPEN_FILES = 16_384
"""Docker and systemd begin with 1,024, which is less than a worker's connections need."""

_PAGE = re.compile(rb"/(?!/|api)", re.IGNORECASE)
_REFUSALS = {
    400: "MalformedRequest",
    408: "RequestTimeout",
    414: "AddressTooLong",
    431: "HeadersTooLarge",
    501: "UnknownTransferCoding",
    503: "TooManyConnections",
}


def _may_be_escaped_api_path(path: bytes) -> bool:
    """No address of the API needs an escape, and a gateway could read one differently. A page's address may have
    escapes, because mail filters rewrite links.
    """
    return b"%" in path and not _PAGE.match(unquote_to_bytes(path))


class Protocol(ASGIProtocol):  # type: ignore[misc]
    """One connection."""

    def __init__(self, worker: Any) -> None:
        super().__init__(worker)
        self._timer: asyncio.TimerHandle | None = None
        self._head_bytes: int | None = 0  # None while a body is read.

    def connection_made(self, transport: Any) -> None:
        super().connection_made(transport)
        self.worker.connections.add(self)
        if self.worker.nr_conns > self.worker.worker_connections:
            self._refuse(503)
        else:
            self._after(HEAD_S, self._refuse, 408)

    def data_received(self, data: bytes) -> None:
        # What comes while the previous request is being finished may be a body too. gunicorn limits how much it holds.
        is_held = self._callback_parser is not None and self._callback_parser.is_complete
        if self._head_bytes is not None and not is_held:
            self._head_bytes += len(data)
        super().data_received(data)
        if (self._head_bytes or 0) > HEAD_BYTES and not self.transport.is_closing():
            self._refuse(431)

    def _on_message_complete(self) -> None:
        self._head_bytes = 0
        super()._on_message_complete()

    def _on_headers_complete(self) -> bool:
        self._forget_timer()
        self._head_bytes = None
        parser = self._callback_parser
        if parser.http_version >= (1, 1) and not any(name.lower() == b"host" for name, _ in parser.headers):
            raise InvalidHeader("no Host (RFC 9112, section 3.2)")
        if _may_be_escaped_api_path(parser.path.partition(b"?")[0]):
            raise InvalidHeader("an escaped address")
        skip_body: bool = super()._on_headers_complete()
        return skip_body

    def pause_writing(self) -> None:
        super().pause_writing()
        self._watch_reader()

    def resume_writing(self) -> None:
        self._forget_timer()
        super().resume_writing()

    def connection_lost(self, exc: Exception | None) -> None:
        self._forget_timer()
        self.worker.connections.discard(self)
        super().connection_lost(exc)

    def close_if_idle(self) -> None:
        """Closes the connection if no request is being answered."""
        if self._awaiting_request and not self._finishing_calls:
            self._hang_up()

    def _watch_reader(self) -> None:
        waiting: int = self.transport.get_write_buffer_size()
        self._after(STALL_S, self._check_reader, waiting)

    def _check_reader(self, before: int) -> None:
        if before - self.transport.get_write_buffer_size() < STALL_BYTES:
            self.transport.abort()
        else:
            self._watch_reader()

    def _refuse(self, status: int) -> None:
        self._send_error_response(status, "")
        self._hang_up()

    def _hang_up(self) -> None:
        self._close_transport()
        # Stops waiting for a request.
        if self._request_ready is not None:
            self._request_ready.set()

    def _close_transport(self) -> None:
        super()._close_transport()
        if not self._conn_lost_handled:
            self._after(LINGER_S, self.transport.abort)

    def _send_error_response(self, status: int, message: str, extra_headers: Any = ()) -> None:
        """Answers with a problem document, like the app, and without any word of the request."""
        problem = problem_of(Refused(_REFUSALS.get(status, "InternalError")))
        body = msgspec.json.encode(problem)
        retry = f"Retry-After: {RETRY_AFTER_S}\r\n" if problem.status == 503 else ""
        head = (
            f"HTTP/1.1 {problem.status} {HTTPStatus(problem.status).phrase}\r\n"
            f"Content-Type: {MEDIA_TYPE}\r\nContent-Length: {len(body)}\r\nConnection: close\r\n"
            f"{retry}Cache-Control: no-store\r\nAccess-Control-Allow-Origin: *\r\n\r\n"
        )
        self._safe_write(head.encode() + body)

    def _after(self, seconds: float, work: Any, *arguments: Any) -> None:
        self._forget_timer()
        self._timer = self.worker.loop.call_later(seconds, work, *arguments)

    def _forget_timer(self) -> None:
        if self._timer is not None:
            self._timer.cancel()
            self._timer = None


def allow_open_files() -> None:
    """Raises this process's soft limit, as far as its hard limit allows."""
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (max(soft, min(OPEN_FILES, hard)), hard))


class Worker(gasgi.ASGIWorker):  # type: ignore[misc]
    """When the worker is about to end, it tells the app, so that endless streams end, and closes waiting connections.
    Otherwise it would wait for both.
    """

    def __init__(self, *arguments: Any) -> None:
        """Runs in the master, just before the fork. The collector would otherwise copy the memory that both share."""
        super().__init__(*arguments)
        gc.freeze()

    def init_process(self) -> None:
        allow_open_files()
        self.state[STOPPING] = asyncio.Event()
        self.connections: set[Protocol] = set()
        # gunicorn has no setting for this, and looks for the class here.
        gasgi.ASGIProtocol = Protocol
        super().init_process()

    def notify(self) -> None:
        """Sends the heartbeat. The first one also adds the acceptors, because gunicorn's servers exist only by then."""
        super().notify()
        if len(self.servers) == len(self.sockets):
            for listener in self.sockets:
                self.servers.append(Acceptor(listener.sock, lambda: Protocol(self), self.cfg.backlog))

    def handle_exit_signal(self) -> None:
        super().handle_exit_signal()
        self.state[STOPPING].set()
        for connection in list(self.connections):
            connection.close_if_idle()
