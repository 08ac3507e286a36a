"""The demo's trustees in the mix-net. Three make the key, and two of them count."""

import asyncio
import secrets

from ..client.organiser import Organiser
from ..schemes.mixnet.client.trustee import POLL_S, MixTrustee
from .crowd import Crowd

NAMES = ("Tess Teller", "Kim Keeper", "Sam Scrutineer")
NEEDED = 2


async def appoint_trustees(crowd: Crowd, organiser: Organiser, election: bytes) -> list[MixTrustee]:
    """Returns when they have made their key."""
    addresses = [f"trustee{number}@example.org" for number in range(1, len(NAMES) + 1)]
    for address, name in zip(addresses, NAMES, strict=True):
        await organiser.invite_trustee(election, address, name)
    people = [await crowd.voter(address) for address in addresses]
    trustees = [MixTrustee(person.account, person.log, election, secrets.token_bytes(32)) for person in people]
    await asyncio.gather(*map(make_key, trustees))
    return trustees


async def make_key(trustee: MixTrustee) -> None:
    await trustee.enrol()
    while await trustee.advance_key() != "ready":  # noqa: ASYNC110 The others are seen only through the nodes.
        await asyncio.sleep(POLL_S)


async def take_part(trustee: MixTrustee) -> None:
    """Waits for the count to start, approves it, and takes part."""
    while (await trustee.status())["input"] is None:  # noqa: ASYNC110 As above.
        await asyncio.sleep(POLL_S)
    await trustee.count((await trustee.inspect()).input)
