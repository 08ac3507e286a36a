"""More for `stored_host.py`: an open election of each scheme, without a deadline or a code file.

In the backup, `early` has voted for Banana in each, and `holder` has an unused credential for the blind one. `lost`
votes for Cherry after the backup, so only the host's database and her wallet have those ballots. `late` has not begun.
Tess is the trustee of the blind election, and the mix-net needs two of its three trustees.

The folder has the voters' wallets with their receipts, and the trustees' key files, whose password is the tests' usual
one. Everybody signs in with a code that is mailed to NAME@example.org.
"""

import asyncio
import json

from ballot.client.voter import Voter
from ballot.client.wallet import FolderStore, MemoryStore
from ballot.demo import trustees as mixing
from ballot.ledger.format.base64url import b64, unb64
from ballot.schemes.blind.client.trustee import Trustee
from ballot.schemes.blind.commands.trustee_key import make_key
from ballot.schemes.mixnet.client.key_file import make_trustee_file
from ballot.schemes.mixnet.client.trustee import MixTrustee
from tests.support.town import FRUIT, PASSWORD
from tests.support.waiting import PATIENCE_S

SCHEMES = ("blind", "mixnet", "open")
VOTERS = ("early", "holder", "lost", "late")
MIX_TRUSTEES = ("kim", "sam", "zoe")


def elections_in(folder):
    """Returns the elections' ids by scheme."""
    return {scheme: unb64(election) for scheme, election in json.loads((folder / "elections.json").read_text()).items()}


async def sign_in(club, name):
    return await club.crowd.account(f"{name}@example.org")


async def voter_with_wallet(club, folder, name):
    store = FolderStore(folder / name)
    return Voter(await sign_in(club, name), club.log(store), store)


async def vote_in_each(club, folder, name, option):
    voter = await voter_with_wallet(club, folder, name)
    for election in elections_in(folder).values():
        await club.cast(voter, election, [[option]])


async def enrol_blind_trustee(club, folder, election):
    await club.organiser.invite_trustee(election, "tess@example.org", "Tess")
    trustee = Trustee(await sign_in(club, "tess"), club.log(MemoryStore()), make_key(folder / "tess.key", PASSWORD))
    await trustee.enrol(await trustee.invitation(election))


async def enrol_mix_trustees(club, folder, election):
    trustees = []
    for name in MIX_TRUSTEES:
        await club.organiser.invite_trustee(election, f"{name}@example.org", name.title())
        scope = (await club.organiser.mixnet(election))["scope"]
        file = make_trustee_file(folder / f"{name}.key", scope, PASSWORD)
        account = await sign_in(club, name)
        trustees.append(MixTrustee(account, club.log(MemoryStore()), election, file.seed, unb64(file.scope)))
    await asyncio.wait_for(asyncio.gather(*map(mixing.make_key, trustees)), PATIENCE_S)


async def open_each_scheme(club, folder):
    """Does all that comes before the backup."""
    organiser = club.organiser
    folder.mkdir()
    elections = {scheme: await organiser.draft(f"{scheme} scheme", [FRUIT], scheme=scheme) for scheme in SCHEMES}
    (folder / "elections.json").write_text(json.dumps({scheme: b64(elections[scheme]) for scheme in SCHEMES}))
    for election in elections.values():
        await organiser.upload_roll(election, [f"{name}@example.org" for name in VOTERS])
    await enrol_blind_trustee(club, folder, elections["blind"])
    await enrol_mix_trustees(club, folder, elections["mixnet"])
    for election in elections.values():
        await organiser.open(election)
    await vote_in_each(club, folder, "early", 1)
    holder = await voter_with_wallet(club, folder, "holder")
    await holder.ask_credential(await holder.fetch_election(elections["blind"]))
