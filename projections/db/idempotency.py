"""Reads which request an `Idempotency-Key` is bound to."""

from typing import NamedTuple

from .private import PrivateReader
from .rows import Connection, select


class Binding(NamedTuple):
    fingerprint: bytes
    salt: bytes
    """That of the entry's private part. It is empty if there is none, or if it was erased."""


async def binding_of(connection: Connection, private: PrivateReader, key: bytes) -> Binding | None:
    rows = await select(connection, "select fingerprint, at from idempotency_keys where tag = %b", (key,))
    if not rows:
        return None
    [(fingerprint, index)] = rows
    entry = (await private.entries(connection, [index])).get(index)
    return Binding(fingerprint, entry.salt if entry else b"")
