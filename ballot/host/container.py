"""`ballot host install` in the image of compose.yaml, where deploy/compose/serve.sh takes the place of systemd."""

import os
import select
import signal
from contextlib import suppress
from pathlib import Path

from ..http.views.host import HostView
from ..local.guard import open_pidfd, send_signal
from .config import PID_FILE, HostConfig, HostError, HostFolder
from .service import READY_S, await_status


def restart(folder: HostFolder, config: HostConfig) -> HostView:
    """Ends the server, and the script starts it again. Returns once it is ready or has a problem. Raises HostError."""
    with suppress(FileNotFoundError, ProcessLookupError, ValueError):  # It is not running.
        server = open_pidfd(int(Path(os.environ[PID_FILE]).read_text()))
        try:
            send_signal(server, signal.SIGTERM)
            select.select([server], [], [], READY_S)
        finally:
            os.close(server)
    if (status := await_status(folder, config, lambda: True)) is None:
        raise HostError("the server did not get ready: `docker compose logs` says why")
    return status
