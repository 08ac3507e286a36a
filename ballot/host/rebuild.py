"""`ballot host rebuild`: recreates the server's tables from its log."""

from ..errors import in_one_line
from ..replay.terminal import say
from .config import HostFolder


def rebuild_host(folder: HostFolder) -> None:
    """Where the server does not run, only its PostgreSQL is started for the time."""
    import psycopg

    from ..node.rebuild import rebuild_node
    from .servers import host_servers, is_running, node_settings

    with in_one_line(OSError, psycopg.Error):
        folder.become_owner()
        config = folder.config()
        if is_running(folder):
            say(rebuild_node(node_settings(folder, config)))
            return
        with host_servers(folder, config) as servers:
            say(rebuild_node(servers.node.settings))
