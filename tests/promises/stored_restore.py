"""More for `stored.py`: a server that was restored from a backup, with a resumed election and a paused one.

Both use blind signatures. In each, `early` has a ballot for Banana in the backup, and the restore lost the ballot of
`holder` for Cherry, which her wallet still has. In the resumed one, `late` has since voted for Cherry.
"""

import json

from ballot.client.wallet import FolderStore
from ballot.ledger.format.base64url import b64, unb64
from tests.promises.cases import FAR_AWAY, VOTERS
from tests.support.drafting import Vote
from tests.support.pausing import Device
from tests.support.restoring import back_up_town, restore_town

TITLES = ("resumed", "paused")


async def device_of(cases, name):
    return Device(cases.town, await cases.account(name), store=FolderStore(cases.folder / name))


async def restore_and_resume(cases):
    town = cases.town
    early, holder, late = [await device_of(cases, name) for name in VOTERS]
    roll = [f"{name}@example.org" for name in VOTERS]
    elections = {title: await town.open_for(roll, title=title, closes_at=FAR_AWAY) for title in TITLES}
    for title, election in elections.items():
        cases[title] = Vote(cases.committee, b64(election))
        await early.vote(election, 1)
    backup = await back_up_town(town)
    for election in elections.values():
        await holder.vote(election, 2)
    await restore_town(town, backup)
    await town.organiser.resume(elections["resumed"])
    await late.vote(elections["resumed"], 2)
    (cases.folder / "recoveries.json").write_text(json.dumps(list(map(b64, town.recoveries))))
    (cases.folder / "export").write_bytes(await town.export(late.account.api.index))


def accept_recoveries(cases):
    """Lets the voters accept the recovery that the operator published."""
    cases.town.recoveries = list(map(unb64, json.loads((cases.folder / "recoveries.json").read_text())))


STEPS = (restore_and_resume,)
