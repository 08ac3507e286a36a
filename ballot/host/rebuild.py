"""`ballot host rebuild`: recreates the server's tables from its log, or its state file."""

from contextlib import ExitStack

import click
import psycopg

from ..errors import in_one_line
from ..node.rebuild import rebuild_node
from ..node.state_file import replace_state_file
from ..replay.terminal import say
from .config import HostFolder
from .servers import host_servers, is_running, node_settings


def rebuild_host(folder: HostFolder, *, state_file: bool = False) -> None:
    """Rebuilds the tables or the state file. If the server does not run, only its PostgreSQL is started for that."""
    with in_one_line(OSError, psycopg.Error), ExitStack() as stack:
        folder.become_owner()
        config = folder.config()
        if is_running(folder):
            settings = node_settings(folder, config)
        else:
            settings = stack.enter_context(host_servers(folder, config)).node.settings
        say(replace_state_file(settings, click.confirm) if state_file else rebuild_node(settings))
