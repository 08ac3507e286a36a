"""Lets the kernel notice a TCP connection that went silent, as when a firewall forgets it or a machine loses power.

Without this, a sender waits for a quarter of an hour, and a reader for ever.
"""

import socket

IDLE_S = 5
PROBE_EVERY_S = 5
PROBES = 3
GIVE_UP_MS = 1000 * (IDLE_S + PROBES * PROBE_EVERY_S)

POSTGRES_OPTIONS = {
    "keepalives_idle": IDLE_S,
    "keepalives_interval": PROBE_EVERY_S,
    "keepalives_count": PROBES,
    "tcp_user_timeout": GIVE_UP_MS,
    "connect_timeout": GIVE_UP_MS // 1000,
}


def tcp_options() -> dict[int, int]:
    return {
        socket.TCP_KEEPIDLE: IDLE_S,
        socket.TCP_KEEPINTVL: PROBE_EVERY_S,
        socket.TCP_KEEPCNT: PROBES,
        socket.TCP_USER_TIMEOUT: GIVE_UP_MS,
    }


def keep_alive(connection: socket.socket) -> None:
    """Raises OSError."""
    connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
    for option, value in tcp_options().items():
        connection.setsockopt(socket.IPPROTO_TCP, option, value)
