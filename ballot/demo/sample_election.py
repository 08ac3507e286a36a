"""The sample election of `ballot up`: real ballots from a real election, from the roll to the count.

It runs in the background with the lowest priority, and `GET /api/local` shows its progress. Newcomers then see and
check an election like any other.
"""

import asyncio
import logging
import os
from contextlib import suppress
from hashlib import sha256

import psycopg

from ..client.api import Connections, Refused
from ..client.organiser import Organiser
from ..http.actions.trial_cluster import SAMPLE_DOMAIN, LocalState, SampleProgress
from ..http.pages.static import own_manifest
from ..ledger.format.base64url import b64, unb64
from ..node.config import Settings, read_settings
from ..node.logs import configure
from ..node.operator import change_role, publish_pages
from .crowd import Crowd, Postbox, each
from .sample import draw, load_minneapolis

log = logging.getLogger("ballot.sample")

VOTERS, SEED, AT_ONCE = 100, 2017, 2
COUNT_TIMEOUT_S = 600.0
ORGANISER = f"organiser@{SAMPLE_DOMAIN}"
WORDS = {
    "organised_by": "Ballot Ledger",
    "contact": "This is a sample: look around, and check its result yourself.",
    "description": f"{VOTERS} ballots, drawn from the 105,928 that Minneapolis cast for its mayor in 2017.\n"
    "Each went through everything that a ballot of yours would: credential, envelope, receipt, publication and count.",
}


# The sample's organiser does not count.
_OTHERS = """
with sample as (select user_id from accounts where tag = %s)
select exists (select from elections where organiser not in (table sample)),
       exists (select from roles where withdrawn_at is null and user_id not in (table sample))"""


def real_use(settings: Settings) -> tuple[bool, bool]:
    """Whether real people have made an election on this cluster, and whether one of them has a role."""
    with psycopg.connect(settings.dsn) as connection:
        [(elections, roles)] = connection.execute(_OTHERS, (settings.vault().address_tag(ORGANISER),))
    return elections, roles


class SampleElection:
    def __init__(self, settings: Settings, state: LocalState, crowd: Crowd) -> None:
        self._settings, self._state, self._crowd = settings, state, crowd
        self._election, self._voted = b"", 0

    def _note(self, doing: str) -> None:
        self._state.note_sample(SampleProgress(b64(self._election), doing, self._voted, VOTERS))

    async def hold(self) -> None:
        """Holds the election, from the draft to the count. Raises Refused, NoAnswer, OperatorError."""
        sample, left = load_minneapolis(), self._state.sample.election
        # Remembered, in case this run is interrupted too.
        self._election = unb64(left)
        self._note("preparing")
        organiser = await self._organiser()
        self._election = await organiser.draft(
            f"Sample of {VOTERS} ballots: {sample.title}", [sample.question], **WORDS
        )
        await organiser.change_audience(self._election, "everyone")
        await organiser.upload_roll(self._election, [_address(number) for number in range(VOTERS)])
        await organiser.open(self._election)
        ballots = draw(sample, VOTERS, SEED)
        self._note("voting")
        await each(range(VOTERS), lambda number: self._vote(number, ballots[number]), AT_ONCE)
        self._note("counting")
        await organiser.close(self._election)
        await organiser.wait_for(self._election, ("tallied",), COUNT_TIMEOUT_S)
        self._state.note_sample(SampleProgress(b64(self._election)))

    async def _organiser(self) -> Organiser:
        """Signs in as the organiser, and cancels an election that an earlier run left unfinished."""
        account = await self._crowd.account(ORGANISER)
        await change_role(self._settings, ORGANISER, "organiser")
        organiser = Organiser(account.api)
        if self._election:
            with suppress(Refused):
                await organiser.cancel(self._election, mail=False)
        return organiser

    async def _vote(self, number: int, answer: list[int]) -> None:
        node = number % len(self._settings.public_urls)
        voter = await self._crowd.voter(_address(number), node)
        election = await voter.fetch_election(self._election)
        await voter.ask_credential(election)
        voter.fill_in(election, [answer])
        await voter.accept(election, (await voter.cast(election, node)).json())
        self._voted += 1
        self._note("voting")


def _address(number: int) -> str:
    return f"voter{number}@{SAMPLE_DOMAIN}"


async def hold(settings: Settings) -> None:
    """Publishes this version's pages in the log, and holds the election, but never in a log with real ones."""
    assert settings.local is not None and settings.mailbox is not None, "`ballot up` sets both"
    manifest = own_manifest(settings.public_urls, settings.casts_url, settings.accepted_recoveries)
    await publish_pages(settings, sha256(manifest).digest())
    state = LocalState(settings.local)
    if state.sample.election and not state.sample.doing:
        return
    if real_use(settings)[0]:
        state.note_sample(SampleProgress())
        return
    async with Connections([settings.public_urls[node] for node in sorted(settings.public_urls)]) as connections:
        await SampleElection(settings, state, Crowd(connections, settings.genesis(), Postbox(settings.mailbox))).hold()


def main() -> None:
    os.nice(19)
    settings = read_settings()
    configure(settings.log_level, node=settings.node, part="sample")
    asyncio.run(hold(settings))


if __name__ == "__main__":
    main()
