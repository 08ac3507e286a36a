"""Remembers which log this machine trusts, by its genesis."""

from collections.abc import Callable, Collection

from ..ledger.format.entry import decode_map, encode_map
from .api import Connections, Public
from .log import Log, first_entry
from .trust import Trust, Untrusted, doubting
from .wallet import Store

RECORD = "genesis"


async def remembered_log(
    connections: Connections,
    store: Store,
    genesis: bytes | None,
    accepted: Collection[bytes],
    confirm: Callable[[bytes], None] | None = None,
) -> Log:
    """Returns the log with the remembered genesis. The first time, it asks a node for that.

    `genesis` is the hash that the log must have. Without one, `confirm` gets the hash of a log that is seen for the
    first time, and raises an exception to refuse it. `accepted` has the hashes of recoveries to accept.
    Raises Untrusted, Refused, NoAnswer.
    """
    public, kept = Public(connections), store.load(RECORD)
    if kept:
        with doubting("the remembered genesis does not parse"):
            fields = decode_map(kept)
            header, public_part = fields["header"], fields["public"]
    else:
        header, public_part = await first_entry(public)
    trust = Trust.in_genesis(header, public_part)
    found = trust.genesis_hash
    if kept and genesis not in (None, found):
        raise Untrusted("this machine remembers another log than the one named by --genesis")
    if not kept:
        if genesis is None and confirm:
            confirm(found)
        elif genesis not in (None, found):
            raise Untrusted(f"the node has another log: its genesis is {found.hex()}")
        store.save(RECORD, encode_map({"header": header, "public": public_part}))
    for recovery in accepted:
        trust.accept_recovery(recovery)
    return Log(public, trust, store)
