"""Tells what only postpones a pass from what is a finding."""

import psycopg

from ....ledger.store.outages import is_connection_lost

# A conflict with another transaction, a lack of disk space, memory or connections, a lock, and a cancelled statement.
_POSTPONING_STATES = ("40", "53", "55P03", "55006", "57014")


class ScrubPostponed(Exception):
    """The pass has no result. The message says why."""


def postpones(error: psycopg.Error) -> bool:
    """Checks whether the error means contention or lack of room. A lost connection restarts the whole node."""
    return is_connection_lost(error) or (error.sqlstate or "").startswith(_POSTPONING_STATES)
