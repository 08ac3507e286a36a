"""A member who has the log and an ordinary login learns nothing about another by what she types into a request."""

import secrets

import pytest

from ballot.client.proxies import Proxies
from ballot.ledger.format.base64url import unb64
from ballot.lists.members import RollMember
from tests.support.api.roll import change, roll
from tests.support.api.stored import stored
from tests.support.nominating import Society
from tests.support.town import refusal

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

SPELLINGS = ["{}", " {}\n", "{}\x01", "\x7f{}", "\u202a{}\u202c", "\u2066 {}", "{}\u200b", "{}==", "<{}>"]
"""An id, with what one reader of texts might drop and another keep."""


async def id_of(society, name):
    [voter] = [voter async for voter in society.town.organiser.voters(unb64(society.id), find=name)]
    return voter["id"]


async def test_a_proxy_does_not_name_the_owner_of_an_id_however_that_is_spelt(town):
    society = await Society().begin(town, {"title": "Chair"}, meeting=True, fields={"proxies": 1})
    proxies = Proxies((await society.account("Bo Muller")).api, unb64(society.id))
    ada = await id_of(society, "Ada")
    for spelling in SPELLINGS:
        refused = await refusal(proxies.give(spelling.format(ada)))
        assert refused in ("", "UnknownVoter")
        assert "Ada Berg" not in str(await proxies.own()), ascii(spelling)
        if not refused:
            await proxies.take_back(await id_of(society, "Muller"))
    await proxies.give(society.emails["Ada Berg"])
    assert "Ada Berg" in str(await proxies.own())


async def test_proposing_an_id_does_not_show_which_candidate_has_it(town):
    society = await Society().begin(town, {"title": "Chair"})
    await society.nominate("Ada Berg")
    curious = await society.account("Bo Muller")
    ada = await id_of(society, "Ada")

    async def seen_after_proposing(nominee):
        await refusal(society.nominations("POST", "/proposals", {"nominee": nominee}, curious))
        return (await society.nominations("GET", "/own", account=curious))["nominations"]

    before = await seen_after_proposing("A stranger")
    for spelling in SPELLINGS:
        assert await seen_after_proposing(spelling.format(ada)) == before, ascii(spelling)
    assert [entry["supported"] for entry in await seen_after_proposing("Ada Berg")] == [True]


@pytest.mark.parametrize("is_corrected_in_copy", [False, True])
@pytest.mark.parametrize("has_name", [False, True])
async def test_the_owner_of_a_mistyped_address_neither_sees_nor_erases_the_member(town, has_name, is_corrected_in_copy):
    stranger = await town.account(password=True)
    surname = secrets.token_hex(6)
    meant = f"{surname}@example.org"
    details = {"number": "7", "name": f"Ada {surname}"} if has_name else {}
    election = await town.draft([])
    await town.organiser.upload_roll(election, [RollMember(email=stranger.email, **details)])
    if is_corrected_in_copy:
        await town.organiser.cancel(election)
        election = unb64((await town.organiser.copy(election))["id"])
    await change(town, election, (await roll(town, election))[0], email=meant)
    await town.organiser.cancel(election)
    await town.all_applied()

    preview = (await town.ask("GET", "/api/auth/erase", stranger)).json["person"]
    assert (meant if is_corrected_in_copy else surname) not in str(preview)
    await stranger.erase()
    await town.all_applied()
    assert [voter["email"] for voter in await roll(town, election)] == [meant]

    await (await town.account(meant, password=True)).erase()
    await town.all_applied()
    assert stored(town, surname, stranger.email) == []
