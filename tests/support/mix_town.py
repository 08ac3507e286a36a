"""Mix-net elections in a town: its trustees make their key, and count."""

import asyncio
import secrets

from ballot.demo.trustees import make_key, take_part
from ballot.schemes.mixnet.client.trustee import MixTrustee
from tests.support.mixnet import NAMES
from tests.support.town import FRUIT
from tests.support.waiting import PATIENCE_S


async def invite_trustees(town, election, n=3):
    """Trustees who are invited and signed in, each with a seed. None has enrolled."""
    trustees = []
    for name in NAMES[:n]:
        account = await town.account()
        await town.organiser.invite_trustee(election, account.email, name)
        account.api.index = town.organiser_account.api.index
        trustees.append(MixTrustee(account, town.log(), election, secrets.token_bytes(32)))
    return trustees


async def make_keys(town, trustees):
    """They enrol one after the other, so their numbers follow their order."""
    for trustee in trustees:
        await trustee.enrol()
    await asyncio.wait_for(asyncio.gather(*map(make_key, trustees)), PATIENCE_S)
    api = town.organiser_account.api
    api.index = max(api.index, *(trustee.account.api.index for trustee in trustees))


async def open_mixnet(town, emails, questions=(FRUIT,), n=3, title="", **more) -> tuple[bytes, list[MixTrustee]]:
    """An open election and its trustees, more than half of whom are needed."""
    election = await town.organiser.draft(title or f"Election {next(town.numbers)}", questions, scheme="mixnet", **more)
    await town.organiser.upload_roll(election, emails)
    trustees = await invite_trustees(town, election, n)
    await make_keys(town, trustees)
    await town.organiser.open(election)
    await town.caught_up()
    return election, trustees


async def count_mixnet(town, election, trustees):
    """Closes it, lets these trustees count, and returns the results."""
    await town.organiser.close(election)
    await asyncio.wait_for(asyncio.gather(*(take_part(one.in_election(election)) for one in trustees)), 2 * PATIENCE_S)
    await town.organiser.wait_for(election, ["tallied"], PATIENCE_S)
    return await town.organiser.results(election)
