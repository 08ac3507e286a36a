"""Lets a person say which log to trust: with --genesis, or by confirming the hash that a node shows."""

from collections.abc import Collection

from ..client.api import Connections
from ..client.log import Log
from ..client.log_memory import remembered_log
from ..client.wallet import Store
from ..replay.options import Pin
from .prompts import confirm, tell


async def trusted_log(
    connections: Connections, store: Store, genesis: str | None, accepted: Collection[bytes], *, ask: bool = True
) -> Log:
    """Calls `remembered_log` with the value of --genesis. Without one, a person confirms a new log, if it may `ask`."""
    return await remembered_log(connections, store, Pin(genesis).hash, accepted, _confirm_genesis if ask else None)


def _confirm_genesis(genesis: bytes) -> None:
    tell(f"The log of this node has the genesis {genesis.hex()}")
    confirm(False, "Is it the one that the organiser published?")
