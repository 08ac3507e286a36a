"""The elections that would suffer if the server stopped."""

import psycopg

from ..voting.drafts.documents import decode_draft
from ..voting.life_cycle import CLOSED, OPEN, PUBLISHED, SCHEDULED
from .config import HostFolder
from .health import TIMEOUT_S
from .servers import is_running, node_settings

STATES = {SCHEDULED: "is scheduled", OPEN: "is open", CLOSED: "is not counted yet", PUBLISHED: "is not counted yet"}
_UNDER_WAY = "select draft, status from elections where status = any(%s) order by drafted_at"


def elections_under_way(folder: HostFolder) -> list[str]:
    """A sentence about each. A server that does not work has none. Raises HostError, OSError."""
    if not (folder.is_set_up and is_running(folder)):
        return []
    try:
        with psycopg.connect(node_settings(folder, folder.config()).dsn, connect_timeout=TIMEOUT_S) as connection:
            rows = connection.execute(_UNDER_WAY, ([status.value for status in STATES],)).fetchall()
    except psycopg.Error, FileNotFoundError:
        return []
    return [f'"{decode_draft(draft).title}" {STATES[status]}' for draft, status in rows]
