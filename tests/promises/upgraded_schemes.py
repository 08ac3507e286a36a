"""What must hold after an upgrade for the elections of `stored_schemes.py`."""

import asyncio

from ballot.client.wallet import MemoryStore
from ballot.demo.trustees import take_part
from ballot.schemes.blind.client.trustee import Trustee
from ballot.schemes.blind.commands.trustee_key import read_key
from ballot.schemes.mixnet.client.key_file import read_trustee_file
from ballot.schemes.mixnet.client.trustee import MixTrustee
from tests.promises.stored_schemes import MIX_TRUSTEES, elections_in, sign_in, vote_in_each, voter_with_wallet
from tests.support.town import PASSWORD
from tests.support.waiting import PATIENCE_S


async def release_blind_key(club, folder, election):
    await club.organiser.wait_for(election, ["published"], PATIENCE_S)
    trustee = Trustee(await sign_in(club, "tess"), club.log(MemoryStore()), read_key(folder / "tess.key", PASSWORD))
    await trustee.release(await trustee.board(election))


async def mix_and_decrypt(club, folder, election):
    trustees = []
    for name in MIX_TRUSTEES[:2]:
        seed = read_trustee_file(folder / f"{name}.key", PASSWORD).seed
        trustees.append(MixTrustee(await sign_in(club, name), club.log(MemoryStore()), election, seed))
    await asyncio.wait_for(asyncio.gather(*map(take_part, trustees)), 2 * PATIENCE_S)


async def check_receipts(club, folder, name):
    """Verifies the voter's stored receipt for each election."""
    voter = await voter_with_wallet(club, folder, name)
    for election in elections_in(folder).values():
        assert voter.recheck(await voter.fetch_election(election))


async def end_each_scheme(club, folder):
    """Has the others vote for Apple, and counts each election with the stored keys."""
    elections = elections_in(folder)
    for name in ("early", "lost"):
        await check_receipts(club, folder, name)
    for name in ("holder", "late"):
        await vote_in_each(club, folder, name, 0)
    for election in elections.values():
        await club.organiser.close(election)
    await release_blind_key(club, folder, elections["blind"])
    await mix_and_decrypt(club, folder, elections["mixnet"])
    for scheme, election in elections.items():
        await club.organiser.wait_for(election, ["tallied"], PATIENCE_S)
        [question] = (await club.organiser.results(election))["tally"]["questions"]
        assert question["rounds"][0]["votes"] == {"0": 2, "1": 1, "2": 1}, scheme
