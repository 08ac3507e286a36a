"""Reads a made-up log with the reader of a mix-net's commands."""

from types import SimpleNamespace
from unittest.mock import AsyncMock

from ballot.client.trust import UpdateNeeded
from ballot.schemes.mixnet.client.reader import ElectionReader
from tests.world.cluster import MemoryCluster, MemoryLine


async def follow(log, election, followed):
    """Reads the log as the commands of a mix-net's trustees and voters do. Returns the error, and the warnings."""
    cluster = MemoryCluster()
    for entry in log.entries[1:]:
        cluster.take(entry)
    reader = ElectionReader(SimpleNamespace(index=0), MemoryLine(cluster).log(), election)
    reader._related = AsyncMock(return_value=set(followed))
    try:
        await reader.catch_up()
    except UpdateNeeded:
        return "UpdateNeeded", reader.warnings
    assert reader.election.tally
    return "", reader.warnings
