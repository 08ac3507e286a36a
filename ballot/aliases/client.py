"""What earlier programs call and today's `Voter` does by itself. `__init__.py` gives it its earlier names."""

import asyncio
from typing import Protocol

from cryptography.hazmat.primitives.asymmetric.rsa import RSAPrivateKey

from ..client.voter import NotReady
from ..ledger.format import rsa
from ..schemes.blind.client.ballot import claim_fields, sign_claim
from ..schemes.blind.client.scheme import claim_unused

__all__ = ["KeyMaker", "NotClaimable", "OwnKeys", "claim_fields", "claim_unused", "sign_claim"]

NotClaimable = NotReady


class KeyMaker(Protocol):
    async def make(self, bits: int) -> RSAPrivateKey: ...


class OwnKeys:
    async def make(self, bits: int) -> RSAPrivateKey:
        return await asyncio.to_thread(rsa.generate, bits)
