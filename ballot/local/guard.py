"""Ends all child processes when this process ends, even by `kill -9`.

A guard process (this file, run as a program) knows every child, and lives a little longer than their parent. The kernel
could send a signal to the children instead, but it does that when the *thread* that started them ends. PostgreSQL and
Redis would not watch a pipe either.
"""

import ctypes
import os
import select
import signal
import socket
import subprocess
import sys
from contextlib import suppress
from pathlib import Path
from threading import Lock
from time import monotonic

PATIENCE_S = 10.0
POLL_S = 0.1
# Some builds of Python lack these two system calls. Their numbers are the same on every processor: syscalls(2).
PIDFD_SEND_SIGNAL, PIDFD_OPEN = 424, 434


def _system_call(*numbers: int) -> int:
    """Raises OSError."""
    result: int = ctypes.CDLL(None, use_errno=True).syscall(*map(ctypes.c_long, numbers))
    if result < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return result


def open_pidfd(pid: int) -> int:
    """Returns a file descriptor that names the process, and is readable once it has ended. Raises OSError."""
    return _system_call(PIDFD_OPEN, pid, 0)


def send_signal(pidfd: int, number: signal.Signals) -> None:
    """Signals the process, unless it has ended."""
    with suppress(ProcessLookupError):
        _system_call(PIDFD_SEND_SIGNAL, pidfd, number, 0, 0)


class ChildReaper:
    """The parent's side. A pidfd always names the same process, a number does not."""

    def __init__(self) -> None:
        self._lock = Lock()
        self._line: socket.socket | None = None
        self._program: subprocess.Popen[bytes] | None = None

    def watch(self, pid: int, ending: signal.Signals) -> None:
        """Watches a child that has not been waited for. `ending` is the signal that ends it at once."""
        with self._lock:
            line = self._line or self._start()
            try:
                child = open_pidfd(pid)
            except OSError:  # A kernel before 5.3, or a sandbox: children end only if this process ends in order.
                return
            try:
                # Somebody killed the guard. That is no reason to stop.
                with suppress(BrokenPipeError, ConnectionResetError):
                    socket.send_fds(line, [bytes([ending])], [child])
            finally:
                os.close(child)

    def _start(self) -> socket.socket:
        self._line, theirs = socket.socketpair()
        with theirs:
            # Its own session, so that Ctrl-C reaches only the parent, which stops its servers in order.
            argv = [sys.executable, "-I", str(Path(__file__))]
            self._program = subprocess.Popen(argv, stdin=theirs.fileno(), start_new_session=True)
        return self._line


def guard(line: socket.socket) -> None:
    """Collects children until the connection to the parent ends. Then ends those that are left."""
    children: dict[int, signal.Signals] = {}
    while True:
        data, received, _, _ = socket.recv_fds(line, 1, 1)
        if not data:
            break
        _forget_ended(children, 0.0)
        children |= {child: signal.Signals(data[0]) for child in received}
    for child, ending in children.items():
        send_signal(child, ending)
    deadline = monotonic() + PATIENCE_S
    while children and monotonic() < deadline:
        _forget_ended(children, POLL_S)
    for child in children:
        send_signal(child, signal.SIGKILL)


def _forget_ended(children: dict[int, signal.Signals], wait_s: float) -> None:
    """Forgets children that have ended: their pidfd is readable then."""
    for child in select.select(list(children), [], [], wait_s)[0]:
        del children[child]
        os.close(child)


CHILDREN = ChildReaper()
"""The child processes of this process."""

if __name__ == "__main__":
    guard(socket.socket(fileno=0))
