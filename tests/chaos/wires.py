"""Every connection that the nodes open runs over TCP and through a relay, where it can be broken."""

from collections import defaultdict
from collections.abc import Callable, Mapping
from contextlib import ExitStack
from mailbox import Maildir
from pathlib import Path
from typing import Any

from aiosmtpd.controller import UnixSocketController
from psycopg.conninfo import conninfo_to_dict, make_conninfo

from ballot.local.ports import HOST
from ballot.node.config import read_settings
from tests.support.relay import SOCKET
from tests.support.tcp_relay import TcpRelay
from tests.support.waiting import PATIENCE_S

SERVERS = ("Redis", "PostgreSQL", "the mail server", "peers")


class Wires(ExitStack):
    """`relays` has those of each node to each of the `SERVERS`. Its mail server delivers into `mailbox`."""

    def __init__(self, mailbox: Path) -> None:
        super().__init__()
        self.relays: dict[tuple[int, str], list[TcpRelay]] = defaultdict(list)
        self._mailbox = Maildir(mailbox)
        self._smtp_socket = str(mailbox.with_name("smtp"))
        server = UnixSocketController(self, self._smtp_socket, ready_timeout=PATIENCE_S, server_hostname="mail")
        server.start()
        self.callback(server.stop)

    async def handle_DATA(self, server: Any, session: Any, envelope: Any) -> str:  # noqa: N802
        self._mailbox.add(envelope.content.replace(b"\r\n", b"\n"))
        return "250 OK"

    def lay(self, environment: Mapping[str, str], enter: Callable[[], None] = lambda: None) -> dict[str, str]:
        """The variables that lead a process through new relays. `enter` takes a thread into that process's network."""
        settings = read_settings(environment)

        def port_to(server: str, address: tuple[str, int] | str) -> int:
            relay = self.enter_context(TcpRelay(address, enter))
            self.relays[settings.node, server].append(relay)
            return relay.port

        postgres = port_to("PostgreSQL", f"{conninfo_to_dict(settings.dsn)['host']}/{SOCKET}")
        redis = port_to("Redis", settings.redis_url.removeprefix("unix://"))
        peers = (f"{peer}={HOST}:{port_to('peers', address)}" for peer, address in settings.peers.items())
        return {
            "BALLOT_DSN": make_conninfo(settings.dsn, host=HOST, port=postgres),
            "BALLOT_REDIS_URL": f"redis://default@{HOST}:{redis}",
            "BALLOT_SMTP_URL": f"smtp+plain://{HOST}:{port_to('the mail server', self._smtp_socket)}",
            "BALLOT_MAILBOX": "",
            "BALLOT_PEERS": ",".join(peers),
        }
