"""Who is told by mail of a proxy, and whom that mail names."""

import pytest

from ballot.client.proxies import Proxies
from ballot.ledger.format.base64url import b64
from tests.support.api.proxies import agree, listed
from tests.support.links import link_login, mailed_link
from tests.support.mail import text_of
from tests.support.town import FRUIT
from tests.support.waiting import until

pytestmark = [pytest.mark.cluster, pytest.mark.in_process]


def mails(town, voter, subject):
    return [mail for mail in town.letters(to=voter.account.email) if subject in mail["Subject"]]


async def only_mail(town, voter, subject):
    await until(lambda: mails(town, voter, subject))
    [mail] = mails(town, voter, subject)
    return text_of(mail)


async def test_the_holder_is_asked_once_and_the_member_hears_of_the_acceptance(town):
    meeting = (await town.organiser.call_meeting("Owners", proxies=1)).meeting
    ann, bob = await listed(town, meeting, 2)
    await ann.proxies(meeting).give("2")
    await agree(town, meeting, ann, bob, "2")
    assert "Holder of your proxy: Member 2" in await only_mail(town, ann, "Your proxy is recorded")
    request = await only_mail(town, bob, "You are asked to hold a proxy")
    assert "Member: Member 1" in request
    assert f"/meeting/#{b64(meeting)}" in request
    assert "/link=" not in request


async def test_both_hear_once_of_a_proxy_that_the_committee_records_after_the_opening(town):
    election = await town.organiser.draft("Fruit", [FRUIT])
    await town.organiser.amend(election, {"proxies": 2})
    ann, bob, cy = await listed(town, election, 3)
    proxies = town.organiser.proxies(election)
    await proxies.record("3", "2")
    await town.organiser.open(election)
    await proxies.record("1", "2")
    await proxies.record("1", "2")
    assert "Holder of your proxy: Member 2" in await only_mail(town, ann, "Your proxy is recorded")
    assert f"/vote/#{b64(election)}" in await only_mail(town, bob, "You hold a proxy")
    assert not mails(town, cy, "Your proxy is recorded")


async def test_the_mail_does_not_tell_whose_an_id_is(town):
    meeting = (await town.organiser.call_meeting("Owners", proxies=1)).meeting
    ann, bob = await listed(town, meeting, 2)
    ids = {voter["number"]: voter["id"] async for voter in town.organiser.voters(meeting)}
    await ann.proxies(meeting).give(ids["2"])
    assert "Member 2" not in await only_mail(town, ann, "Your proxy is recorded")
    assert "Member: Member 1" in await only_mail(town, bob, "You hold a proxy")


async def test_the_request_and_the_confirmation_sign_their_readers_in(town):
    meeting = (await town.organiser.call_meeting("Owners", proxies=1, personal_links=True)).meeting
    ann, bob = await listed(town, meeting, 2)
    await ann.proxies(meeting).give("2")
    holder = await link_login(town, await mailed_link(town, meeting, bob.account.email, "asks you to vote"))
    proxies = Proxies(holder.api, meeting)
    [offer] = (await proxies.own())["offers"]
    await proxies.accept(offer["id"])
    member = await link_login(town, await mailed_link(town, meeting, ann.account.email, "Your proxy is recorded"))
    [proxy] = (await proxies.own())["proxies"]
    assert (b64(member.id), b64(holder.id)) == (proxy["member"]["id"], proxy["holder"]["id"])


@pytest.mark.parametrize("was_accepted", [False, True])
async def test_the_member_hears_that_nobody_votes_for_her(town, was_accepted):
    meeting = (await town.organiser.call_meeting("Owners", proxies=1)).meeting
    ann, bob = await listed(town, meeting, 2)
    await ann.proxies(meeting).give("2")
    [withdrawn] = (await ann.proxies(meeting).own())["offers"]
    await ann.proxies(meeting).decline_offer(withdrawn["id"])
    if was_accepted:
        await agree(town, meeting, ann, bob, "2")
        [proxy] = (await bob.proxies(meeting).own())["proxies"]
        await bob.proxies(meeting).decline(proxy["member"]["id"])
    else:
        await ann.proxies(meeting).give("2")
        [offer] = (await bob.proxies(meeting).own())["offers"]
        await bob.proxies(meeting).decline_offer(offer["id"])
    text = await only_mail(town, ann, "Your proxy was declined")
    assert "Nobody votes for you" in text and f"/meeting/#{b64(meeting)}" in text
