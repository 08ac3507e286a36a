"""The Redis in which logins outlast a restart of the host, a crash and a power cut.

It is a second server, because Redis writes all of its data to the disk or none, and the first one holds what must never
be there: the locks show in which order ballots came.
"""

import shutil
import socket
from pathlib import Path

from .embedded import EmbeddedRedis
from .programs import EmbeddedError

LOGIN_REDIS = "the Redis for logins"

# Every change is on the disk before it is answered, so a login that was ended cannot come back.
DURABLE = ("--appendonly", "yes", "--appendfsync", "always", "--auto-aof-rewrite-min-size", "1mb")


class LoginRedis(EmbeddedRedis):
    """Its folder belongs in no backup."""

    def __init__(self, home: Path) -> None:
        super().__init__(home, DURABLE)

    def start(self) -> None:
        """If its file is damaged, everybody signs in again. Raises EmbeddedError."""
        try:
            super().start()
        except EmbeddedError:
            shutil.rmtree(self._home, ignore_errors=True)
            super().start()

    def _connect(self) -> None:
        """Redis takes connections before it has read its file."""
        with socket.socket(socket.AF_UNIX) as probe:
            probe.settimeout(5)
            probe.connect(str(self._sockets / "redis"))
            probe.sendall(b"PING\r\n")
            if not probe.recv(64).startswith(b"+PONG"):
                raise ConnectionError("Redis is still reading its file")
