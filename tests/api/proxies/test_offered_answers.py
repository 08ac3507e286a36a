"""A member's answers wait with her offer, until that very holder accepts it."""

from dataclasses import dataclass
from unittest.mock import patch

import pytest
from redis.asyncio import Redis

from ballot.client.api import Refused
from ballot.http.actions import own_proxies
from ballot.http.actions.proxy_offers import Offers
from ballot.http.plumbing import problems
from ballot.ledger.format.base64url import b64, unb64
from tests.support.api.erasure import erase
from tests.support.contest_ballots import ballot
from tests.support.directions import answer_to, asking, contests, marking, motions
from tests.support.holders import Assembly, Owner
from tests.support.meetings import motion

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]

CONDITION = "Only with a guarantee."


@dataclass
class Neighbours:
    assembly: Assembly
    ada: Owner
    bo: Owner
    cy: Owner
    levy: bytes

    async def ask(self, owner, method, path="", body=None):
        await self.assembly.town.all_applied()
        account = await self.assembly.login(owner)
        return await asking(account.api)(method, f"/elections/{self.assembly.id}/proxy{path}", body)

    async def form(self):
        [levy] = await motions(self.assembly.ask, self.assembly.id)
        [board] = await contests(self.assembly.ask, self.assembly.id)
        return {"answers": [answer_to(levy, "no")], "contest_answers": [marking(board, "Jo")], "text": CONDITION}

    async def offer(self, holder, form=None):
        """Ada offers her proxy, and gives these answers. Returns the offer's path."""
        await self.ask(self.ada, "POST", "", {"holder": holder.email})
        [offer] = (await self.ask(self.ada, "GET"))["offers"]
        path = f"/offers/{offer['id']}"
        if form:
            await self.ask(self.ada, "PUT", f"{path}/directions", form)
        return path

    async def refusal(self, *request):
        with pytest.raises(Refused) as refused:
            await self.ask(*request)
        return refused.value.refusal

    async def ended(self):
        offers = (await self.ask(self.ada, "GET"))["ended_offers"]
        return [(offer["holder"]["name"], offer["cause"], offer["directed"]) for offer in offers]

    async def held_form(self, holder):
        [proxy] = (await self.ask(holder, "GET"))["proxies"]
        return proxy["directions"]

    async def record(self, holder):
        await self.assembly.organiser.proxies(self.assembly.chair.meeting).record(self.ada.id, holder.id)


async def neighbours(town):
    ada, bo, cy = map(Owner, ("Ada", "Bo", "Cy"))
    assembly = await Assembly.planned(town, bo, [ada, cy])
    levy = await assembly.chair.add_vote({"questions": [motion("That the levy be £900")]})
    await assembly.chair.add_vote({"questions": [ballot("plurality")]})
    return Neighbours(assembly, ada, bo, cy, levy)


async def test_the_holder_gets_the_answers_only_by_accepting(town):
    flats = await neighbours(town)
    form = await flats.form()
    offer = await flats.offer(flats.bo, form)
    [own] = (await flats.ask(flats.ada, "GET"))["offers"]
    assert (own["directions"]["own_text"], own["directions"]["answers"][0]["answer"]) == (CONDITION, "no")
    committee = await flats.assembly.ask("GET", f"/elections/{flats.assembly.id}/proxies")
    for shown in (await flats.ask(flats.bo, "GET"), committee):
        assert ([offer["directions"] for offer in shown["offers"]], shown["proxies"]) == ([None], [])
    for other in (flats.bo, flats.cy):
        assert await flats.refusal(other, "PUT", f"{offer}/directions", form) == "UnknownProxy"
    assert await flats.refusal(flats.ada, "POST", offer, {}) == "UnknownProxy"

    await flats.ask(flats.bo, "POST", offer, {})
    assert await flats.held_form(flats.bo) == own["directions"]
    assert await flats.ended() == []
    assert await flats.refusal(flats.ada, "PUT", f"{offer}/directions", form) == "UnknownProxy"


async def test_a_text_alone_waits_too(town):
    flats = await neighbours(town)
    await flats.ask(flats.bo, "POST", await flats.offer(flats.bo, {"answers": [], "text": CONDITION}), {})
    [proxy] = (await flats.ask(flats.bo, "GET"))["proxies"]
    assert (proxy["instructions"], proxy["directed"]) == (CONDITION, False)


async def test_a_rewording_neither_changes_waiting_answers_nor_hinders_the_acceptance(town):
    flats = await neighbours(town)
    form = await flats.form()
    offer = await flats.offer(flats.bo, form)
    await flats.assembly.organiser.amend(flats.levy, {"questions": [motion("That the levy be £500")]})
    stale = form | {"answers": [form["answers"][0] | {"wording": b64(bytes(32))}]}
    assert await flats.refusal(flats.ada, "PUT", f"{offer}/directions", stale) == "WordingChanged"
    await flats.ask(flats.bo, "POST", offer, {})
    assert (await flats.held_form(flats.bo))["answers"] == [form["answers"][0] | {"subject": "That the levy be £900"}]


@pytest.mark.parametrize("cause", ["declined", "withdrawn", "lapsed", "replaced"])
async def test_answers_end_with_their_offer(town, cause):
    flats = await neighbours(town)
    form = await flats.form()
    offer = await flats.offer(flats.bo, form)
    if cause == "lapsed":
        await flats.assembly.organiser.remove_voter(flats.assembly.chair.meeting, unb64(flats.bo.id))
    elif cause != "replaced":
        await flats.ask(flats.bo if cause == "declined" else flats.ada, "DELETE", offer)
    if cause != "replaced":
        assert [ended[1:] for ended in await flats.ended()] == [(cause, True)]
    next_offer = await flats.offer(flats.cy)
    assert await flats.refusal(flats.ada, "PUT", f"{offer}/directions", form) == "UnknownProxy"
    await flats.ask(flats.cy, "POST", next_offer, {})
    assert (await flats.held_form(flats.cy), await flats.ended()) == (None, [])


async def test_a_holder_whom_the_committee_records_instead_gets_no_answers(town):
    flats = await neighbours(town)
    offer = await flats.offer(flats.bo, await flats.form())
    await flats.record(flats.cy)
    assert (await flats.held_form(flats.cy), await flats.ended()) == (None, [("Bo", "lapsed", True)])
    assert await flats.refusal(flats.bo, "POST", offer, {}) == "UnknownProxy"
    assert (await flats.ask(flats.bo, "GET"))["ended_offers"] == []


async def test_after_the_committees_confirmation_the_answers_still_wait_for_the_holder(town):
    flats = await neighbours(town)
    offer = await flats.offer(flats.bo, await flats.form())
    await flats.record(flats.bo)
    assert await flats.held_form(flats.bo) is None
    assert [offer["confirmed"] for offer in (await flats.ask(flats.ada, "GET"))["offers"]] == [True]
    await flats.ask(flats.bo, "POST", offer, {})
    assert (await flats.held_form(flats.bo))["own_text"] == CONDITION


async def test_an_offer_does_not_tell_whether_an_id_is_its_holders(town):
    flats = await neighbours(town)
    await flats.offer(flats.bo, await flats.form())
    await flats.ask(flats.ada, "POST", "", {"holder": flats.bo.id})
    assert ((await flats.ask(flats.ada, "GET"))["offers"], await flats.ended()) == ([], [("Bo", "lapsed", True)])


async def test_an_acceptance_that_fails_halfway_can_be_repeated(town):
    flats = await neighbours(town)
    offer = await flats.offer(flats.bo, await flats.form())
    with patch.object(own_proxies, "record_offered_form", side_effect=problems.Refused("TooLate", "a fault")):
        assert await flats.refusal(flats.bo, "POST", offer, {}) == "TooLate"
    await flats.ask(flats.bo, "POST", offer, {})
    assert (await flats.held_form(flats.bo))["own_text"] == CONDITION


@pytest.mark.parametrize("erased", ["member", "everybody"])
async def test_an_erasure_takes_the_waiting_answers_with_it(town, erased):
    flats = await neighbours(town)
    await flats.offer(flats.bo, await flats.form())
    await flats.ask(flats.cy, "POST", "", {"holder": flats.bo.email})
    await flats.assembly.chair.begin()
    await flats.assembly.chair.end()
    if erased == "member":
        await erase(town, flats.ada.email)
    else:
        await flats.assembly.ask("POST", f"/elections/{flats.assembly.id}/erasure", {})
    settings = town.cluster.nodes[0].settings
    async with Redis.from_url(settings.redis_url) as redis:
        offers = await Offers(redis, settings.vault(), flats.assembly.chair.meeting).all()
    assert [b64(offer.voter) for offer in offers] == ([flats.cy.id] if erased == "member" else [])
