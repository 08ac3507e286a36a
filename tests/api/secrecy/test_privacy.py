"""What an organiser learns of a person by an address: nothing that leads anywhere else in the public log."""

import re
from collections.abc import Iterable, Iterator
from typing import Any

import pytest

from ballot.client.organiser import Organiser
from ballot.ledger.format.base64url import unb64
from ballot.ledger.format.entry import Entry
from tests.support.town import FRUIT, Town

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

ID_BYTES = 16
ABOUT_PEOPLE = ("VotersKept", "AddressesKept", "PrivateErased")


def ids(value: Any) -> Iterator[bytes]:
    """Everything in a payload that could name somebody."""
    if isinstance(value, bytes) and len(value) == ID_BYTES:
        yield value
    elif isinstance(value, list | dict):
        for one in value.values() if isinstance(value, dict) else value:
            yield from ids(one)


def named(entries: Iterable[Entry]) -> set[bytes]:
    return {name for entry in entries for name in ids(entry.fields)}


async def shown(town: Town, organiser: Organiser, election: bytes) -> set[bytes]:
    """Every id in what the API says about an organiser's own election."""
    answers = [await organiser._ask("GET", election, more) for more in ("", "/roll", "/trustees", "/mail")]
    return {unb64(text) for text in re.findall(r"[\w-]{22}", repr(answers)) if re.fullmatch(r"[\w-]{21}[AQgw]", text)}


async def test_an_organiser_finds_an_address_nowhere_else_in_the_log(town: Town) -> None:
    voter, account = await town.voter(), await town.account()
    await town.cluster.grant(account.email, "organiser")
    elsewhere = await town.opened([voter])
    await town.organiser.invite_trustee(await town.draft([]), voter.account.email, "Ada")
    await town.ready_to_cast(voter, elsewhere)
    before = await town.entries()

    curious = Organiser(account.api)
    own = await curious.draft("Only to look", [FRUIT])
    await curious.upload_roll(own, [voter.account.email])
    await curious.invite_trustee(own, voter.account.email, "Ada")
    town.organiser_account.api.index = max(town.organiser_account.api.index, account.api.index)
    about = [one for one in await town.entries() if one.fields.get("election") == own]
    learnt = named(about) | await shown(town, curious, own)
    assert len(learnt) >= 3, "at least the election, its organiser and a voter"
    assert learnt & named(before) <= {account.id}, "what they say of the address leads elsewhere"


async def test_an_erasure_does_not_say_whose_it_is(town: Town) -> None:
    gone, other = await town.voter(password=True), await town.voter()
    for _ in range(2):
        election = await town.opened([gone, other])
        await town.ready_to_cast(other, election)
        await town.counted(election.id)
    before = await town.entries()
    gone.account.api.index = town.organiser_account.api.index
    await town.caught_up()
    await gone.account.erase()
    town.organiser_account.api.index = gone.account.api.index
    erasing = [one for one in (await town.entries())[len(before) :] if one.kind in ABOUT_PEOPLE]
    assert erasing and not named(erasing) & named(before)
