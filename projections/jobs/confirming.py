"""A node confirms that the opening of an election counts.

A checkpoint proves only that an entry is in the log, and a dishonest leader can put a void one there. So voters and
trustees also ask for this word of a majority (docs/develop/design.md).
"""

import asyncio
from functools import lru_cache
from typing import Any

import msgspec
from psycopg import AsyncConnection

from ...ledger.format import rsa
from ...ledger.node import Node
from ...voting.attestation import OPENING, opening_message
from ...voting.events import Count, Id
from ...voting.scheme import DEFAULT_SCHEME
from ..db.rows import Connection, select
from ..scheme import node_scheme

BEHIND_S = 1.5
"""So long a node waits for the opening, if it is behind."""

_OPENED = "select eid, scheme from elections where election = %b and opened_at = %b"


class Confirming:
    def __init__(self, node: Node, connection: Connection) -> None:
        self._node, self._connection = node, connection
        self._signed = lru_cache(maxsize=512)(self._sign)

    @classmethod
    async def start(cls, node: Node, dsn: str) -> None:
        """From now on this node answers its HTTP workers and the other nodes."""
        node.answers[OPENING] = cls(node, await AsyncConnection.connect(dsn, autocommit=True)).answer

    async def answer(self, asked: Any) -> bytes:
        """For (election, entry): this node's signature, or nothing if that entry did not open the election here."""
        election, index = msgspec.convert(asked, tuple[Id, Count])
        if self._node.damage:
            return b""
        try:
            await asyncio.wait_for(self._node.applier.reached(index), BEHIND_S)
        except TimeoutError:
            return b""
        if index > self._node.cosigner.noted_size:
            self._node.cosigner.want(index)  # Whoever asks needs the entry proven too.
        for eid, scheme in await select(self._connection, _OPENED, (election, index)):
            if await node_scheme(scheme or DEFAULT_SCHEME).holds_keys(self._node, self._connection, election):
                return self._signed(election, eid, rsa.modulus(self._node.cosigner.keys.rsa))
        return b""

    def _sign(self, election: bytes, eid: bytes, _modulus: bytes) -> bytes:
        """The modulus is for the cache: the node's key may be replaced."""
        return rsa.sign(self._node.cosigner.keys.rsa, opening_message(election, eid))
