"""Tells a lost connection to PostgreSQL apart from other errors."""

from psycopg import OperationalError


class NothingSent(OperationalError):
    """The connection was lost before a write, so the outcome is known."""


def is_connection_lost(error: BaseException) -> bool:
    """Whether PostgreSQL went away or ended the session, as opposed to refusing a statement."""
    if isinstance(error, BaseExceptionGroup):
        return all(map(is_connection_lost, error.exceptions))
    return isinstance(error, OperationalError) and (error.sqlstate is None or error.sqlstate.startswith(("08", "57P")))
