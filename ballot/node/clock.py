"""What is wrong with a node's time, and the operator's word that the machine's clock is right."""

import time
from contextlib import closing
from datetime import timedelta

import psycopg
from babel.dates import format_timedelta

from ..ledger.client import LedgerClient
from ..ledger.format.base64url import b64
from ..ledger.machine_clock import LARGE_JUMP_US
from ..ledger.status import ClockStatus
from ..projections.db.rows import column
from .config import Settings
from .operator import OperatorError

_OPEN_TOO_EARLY = "select election from elections where status = 'open' and opens_us > %b"


def trouble(clock: ClockStatus) -> str:
    """One sentence about the `clock` of a node's status, or nothing if all is well."""
    if jump_us := clock.jump_us:
        way = "ahead" if jump_us > 0 else "back"
        return f"the machine's clock jumped {_length(jump_us)} {way}, and the server counts on from the time before"
    if ahead_us := clock.ahead_us:
        return f"the log is dated {_length(ahead_us)} ahead of the clock, so no election can close before then"
    return ""


async def read(settings: Settings) -> ClockStatus:
    """The `clock` of this node's status. Raises Unavailable."""
    with closing(LedgerClient(settings.socket)) as client:
        return (await client.status()).clock


async def accept(settings: Settings) -> str:
    """Has a lone node follow the machine's clock, also backwards. Says what changed.

    Raises OperatorError, Unavailable.
    """
    with closing(LedgerClient(settings.socket)) as client:
        status = await client.status()
        if not trouble(status.clock):
            return "the server follows the machine's clock already"
        if len(status.voters) > 1:
            raise OperatorError("several nodes take their time from the majority, and cannot set their log back")
        await _require_none_open_too_early(settings)
        index = await client.accept_clock()
    return "the server follows the machine's clock again" + (f"; entry {index} sets the log back" if index else "")


async def _require_none_open_too_early(settings: Settings) -> None:
    """Voters' programs refuse the receipt of a vote that is dated before the opening."""
    async with await psycopg.AsyncConnection.connect(settings.dsn) as connection:
        early = await column(connection, _OPEN_TOO_EARLY, (time.time_ns() // 1000 + LARGE_JUMP_US,))
    if early:
        names = ", ".join(map(b64, early))
        raise OperatorError(f"close or cancel first what the wrong clock opened before its time: election {names}")


def _length(microseconds: int) -> str:
    return format_timedelta(timedelta(microseconds=abs(microseconds)), threshold=5, locale="en")
