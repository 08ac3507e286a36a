"""`ballot host rebuild`: recreates the server's tables from its log."""

import psycopg

from ..errors import in_one_line
from ..node.rebuild import rebuild_node
from ..replay.terminal import say
from .config import HostFolder
from .servers import host_servers, is_running, node_settings


def rebuild_host(folder: HostFolder) -> None:
    """Where the server does not run, only its PostgreSQL is started for the time."""
    with in_one_line(OSError, psycopg.Error):
        folder.become_owner()
        config = folder.config()
        if is_running(folder):
            say(rebuild_node(node_settings(folder, config)))
            return
        with host_servers(folder, config) as servers:
            say(rebuild_node(servers.node.settings))
