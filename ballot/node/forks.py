"""Lets the operator acknowledge a fork of the log."""

from contextlib import closing

from psycopg import AsyncConnection

from ..ledger.client import LedgerClient
from ..ledger.format.base64url import b64
from ..projections.elections.forks import affected_elections, read_forks
from ..voting.election.forks import AcknowledgeFork
from .config import Settings
from .operator import OperatorError, record


async def acknowledge_fork(settings: Settings, name: str) -> list[str]:
    """Ends the alarm about the fork with this id, and returns what to print. Raises OperatorError, Unavailable."""
    with closing(LedgerClient(settings.socket)) as client:
        status = await client.status()
    if status.damage:
        raise OperatorError("this node does not serve: run this command on another one")
    async with await AsyncConnection.connect(settings.dsn, autocommit=True) as connection:
        forks = [row for row in await read_forks(connection) if row.fork.hex() == name]
        elections = await affected_elections(connection, forks)
    if not forks and name not in status.unacknowledged_forks:
        raise OperatorError("this node knows no such fork: copy the command from `ballot status`")
    index = await record(settings, AcknowledgeFork(bytes.fromhex(name)))
    if elections:
        outcome = "These elections may have lost ballots, and their results go on saying so. Tell their organisers:"
    elif any(fork.recorded_at for fork in forks):
        outcome = "It affects no election in this log. Other changes were lost, perhaps whole elections."
    else:
        outcome = "The log does not record its evidence, so results and audits do not show it. Tell all organisers."
    return [f"The fork is acknowledged, in entry {index}.", outcome, *map(b64, elections)]
